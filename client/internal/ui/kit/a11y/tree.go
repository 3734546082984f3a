package a11y

import (
	"iter"
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// Tree is the accessible content of a window. Its JSON form is the input of mirror.js.
type Tree struct {
	Language string  `json:"language"`
	Nodes    []*Node `json:"nodes"` // in reading order, which is also the Tab order
	// MoveFocusTo is the ID of the node that must get the browser's focus, or 0 to leave the focus alone.
	MoveFocusTo int `json:"move_focus_to,omitempty"`
	// Announcements are the messages for the live region since the previous Tree.
	Announcements []string `json:"announcements,omitempty"`
}

// Node is one element of a Tree.
type Node struct {
	Description
	// ID is positive, and stays the same when a screen rebuilds the widget.
	ID int `json:"id"`
	// Bounds is x, y, width and height in canvas units. It is zero for text that has no place of its own, and lies
	// outside the window for a widget that is scrolled out of view.
	Bounds   [4]int  `json:"bounds,omitzero"`
	Children []*Node `json:"children,omitempty"`

	object fyne.CanvasObject // nil for the title and for the text of a page
	scroll *widget.Scroll    // the innermost one around object, or nil
}

// All returns all nodes in reading order.
func (t Tree) All() iter.Seq[*Node] { return slices.Values(flatten(nil, t.Nodes)) }

func flatten(out, nodes []*Node) []*Node {
	for _, n := range nodes {
		out = flatten(append(out, n), n.Children)
	}
	return out
}

// Object returns the widget that n describes, or nil for the title and for the text of a page.
func (n *Node) Object() fyne.CanvasObject { return n.object }

func (n *Node) isText() bool { return n.Role == RoleText || n.Role == RoleHeading }

// status is a message that is announced if its key was absent from the previous update.
type status struct{ key, message string }

// builder collects the nodes of one update.
type builder struct {
	childrenOf func(fyne.Widget) []fyne.CanvasObject
	dialog     *Node // the topmost one
	statuses   []status
}

// placement is the position of an object's parent on the canvas, and the scroll container around it.
type placement struct {
	origin fyne.Position
	scroll *widget.Scroll
}

func newNode(d Description, o fyne.CanvasObject, at placement) *Node {
	p := at.origin.Add(o.Position())
	size := o.Size()
	return &Node{
		Description: d,
		Bounds:      [4]int{int(p.X), int(p.Y), int(size.Width), int(size.Height)},
		object:      o,
		scroll:      at.scroll,
	}
}

// walk returns the nodes of the visible objects. Adjacent lines of plain canvas text become one node.
func (b *builder) walk(objects []fyne.CanvasObject, at placement) (nodes []*Node) {
	var paragraph *Node
	for _, o := range objects {
		if !IsReachable(o) {
			continue
		}

		switch o := o.(type) {
		case *canvas.Text:
			if paragraph != nil {
				paragraph.Name += " " + o.Text
			} else if strings.TrimSpace(o.Text) != "" {
				paragraph = newNode(Description{Role: RoleText, Name: o.Text}, o, at)
				nodes = append(nodes, paragraph)
			}
		case *fyne.Container:
			inside := placement{at.origin.Add(o.Position()), at.scroll}
			nodes = append(nodes, b.walk(topToBottom(o.Objects), inside)...)
			paragraph = nil
		case fyne.Widget:
			nodes = append(nodes, b.walkWidget(o, at)...)
			paragraph = nil
		}
	}

	return nodes
}

// topToBottom moves each object before those that lie entirely below it. Containers list their objects in paint order,
// in which a top bar comes after the content that scrolls under it.
func topToBottom(objects []fyne.CanvasObject) []fyne.CanvasObject {
	sorted := make([]fyne.CanvasObject, 0, len(objects))
	for _, o := range objects {
		if !IsReachable(o) {
			continue
		}
		i := len(sorted)
		bottom := o.Position().Y + o.Size().Height
		for i > 0 && o.Size().Height > 0 && bottom <= sorted[i-1].Position().Y+0.5 {
			i--
		}
		sorted = slices.Insert(sorted, i, o)
	}

	return sorted
}

func (b *builder) walkChildren(w fyne.Widget, at placement) []*Node {
	at.origin = at.origin.Add(w.Position())
	if s, ok := w.(*widget.Scroll); ok {
		at.scroll = s
	}
	return b.walk(b.childrenOf(w), at)
}

func (b *builder) walkWidget(w fyne.Widget, at placement) []*Node {
	d := describe(w)
	if d.Status != "" {
		b.statuses = append(b.statuses, status{d.Status, d.Status})
	}
	if _, ok := w.(*widget.ShortMessage); ok {
		b.statuses = append(b.statuses, status{withoutDigits(d.Name), d.Name})
	}

	if d.Role == "" {
		children := b.walkChildren(w, at)
		if _, ok := w.(*widget.Banner); ok && len(children) > 0 {
			// The key has no digits, so that a countdown is announced only once.
			b.statuses = append(b.statuses, status{withoutDigits(children[0].Name), children[0].Name})
		}
		return children
	}

	n := newNode(d, w, at)
	switch d.Role {
	case RoleDialog:
		b.setDialog(n, b.walkChildren(w, at))
	case RoleKeyboardArea:
		n.Children = b.walkChildren(w, at)
	case RoleKeypad:
		n.Bounds[3] = min(n.Bounds[3], n.Bounds[2]/5) // only the field above the keys
		return append([]*Node{n}, b.walkChildren(w, at)...)
	case RolePage:
		for _, c := range d.Content {
			n.Children = append(n.Children, &Node{Description: c})
		}
		return append([]*Node{n}, slices.DeleteFunc(b.walkChildren(w, at), (*Node).isText)...) // the retry button
	case RoleButton, RoleText, RoleHeading:
		if n.Name == "" {
			return nameByContent(n, b.walkChildren(w, at))
		}
	case RoleTextBox, RolePassword:
	}

	return []*Node{n}
}

func (b *builder) setDialog(n *Node, children []*Node) {
	n.Children = children
	b.dialog = n
	if n.Name != "" {
		return
	}

	n.Name = i18n.T("a11y.dialog")
	if h := firstHeadingOrText(children); h != nil {
		n.Name = h.Name
	}
}

func firstHeadingOrText(nodes []*Node) *Node {
	for _, role := range []Role{RoleHeading, RoleText} {
		if i := slices.IndexFunc(nodes, func(n *Node) bool { return n.Role == role }); i >= 0 {
			return nodes[i]
		}
	}
	return nil
}

// nameByContent names n after the texts inside it. It returns n, unless it has no text, followed by the controls inside
// it, because HTML does not allow nested controls.
func nameByContent(n *Node, children []*Node) []*Node {
	var texts []string
	var controls []*Node
	for _, c := range children {
		if c.isText() {
			texts = append(texts, c.Name)
		} else {
			controls = append(controls, c)
		}
	}

	n.Name = joinNames(texts)
	if n.Name == "" {
		return controls
	}

	return append([]*Node{n}, controls...)
}

func withoutDigits(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return -1
		}
		return r
	}, s)
}
