package a11y

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
)

// Screen identifies what a window shows. The focus moves to the title when the ID changes.
type Screen struct{ ID, Title string }

// Options connects a Mirror to a window and to the platform.
type Options struct {
	Canvas fyne.Canvas
	// ChildrenOf returns the objects of a widget's renderer, for which Fyne has no public function.
	ChildrenOf func(fyne.Widget) []fyne.CanvasObject
	Screen     func() Screen
	// Show receives the result of each Update.
	Show func(Tree)
	// RequestUpdate must call Update later. It may be nil if the caller updates the Mirror itself.
	RequestUpdate func()
}

// Mirror keeps a Tree, the browser's focus and the canvas's focus consistent.
type Mirror struct {
	options       Options
	nodes         []*Node // of the last Tree, in reading order
	lastID        int
	screenID      string
	dialogID      int   // 0 if no dialog is open
	focusID       int   // the node with the browser's focus, or 0
	canvasFocusID int   // the node that had the canvas's focus after the last update, or 0
	beforeDialog  *Node // the node that had the focus when the dialog opened, or nil
	statusKeys    map[string]bool
	announcements []string
	pageTextDueAt time.Time // see ExpectPageText
}

// NewMirror creates the Mirror that Announce and Invalidate use until Close is called.
func NewMirror(options Options) *Mirror {
	active = &Mirror{options: options}
	return active
}

// Close disconnects the Mirror from Announce and Invalidate.
func (m *Mirror) Close() {
	if active == m {
		active = nil
	}
}

func (m *Mirror) requestUpdate() {
	if m.options.RequestUpdate != nil {
		m.options.RequestUpdate()
	}
}

// ExpectPageText postpones updates until the text of a new page, which starts loading after delay, has probably arrived.
// A page turn then costs one update instead of two.
func ExpectPageText(delay time.Duration) {
	if active != nil {
		active.pageTextDueAt = time.Now().Add(delay + settleDelay)
	}
}

func (m *Mirror) isPageLoading() bool {
	return time.Now().Before(m.pageTextDueAt) || slices.ContainsFunc(m.nodes, func(n *Node) bool {
		if n.Role != RolePage {
			return false
		}
		l, ok := n.object.(Loader)
		return ok && l.IsLoading()
	})
}

// Update builds the Tree and passes it to Options.Show.
func (m *Mirror) Update() {
	c := m.options.Canvas
	screen := m.options.Screen()
	b := builder{childrenOf: m.options.ChildrenOf}
	title := &Node{Description: Description{Role: RoleHeading, Level: 1, Name: cmp.Or(screen.Title, i18n.T("app.title"))}}
	roots := append([]*Node{title}, b.walk([]fyne.CanvasObject{c.Content()}, placement{})...)

	if top := layer.TopObject(c); top != nil { // every layer is modal
		b.dialog = nil
		if children := b.walk([]fyne.CanvasObject{top}, placement{}); b.dialog == nil {
			b.setDialog(newNode(Description{Role: RoleDialog}, top, placement{}), children)
		}
	}

	if b.dialog != nil {
		roots = []*Node{title, b.dialog}
	}

	previous := m.nodes
	m.nodes = flatten(nil, roots)
	m.assignIDs(previous)

	if len(previous) > 0 && screen.ID == m.screenID && previous[0].Name != title.Name {
		// for example, the presenter opened another document
		m.announcements = append(m.announcements, title.Name)
	}

	tree := Tree{Language: i18n.T("language.code"), Nodes: roots, Announcements: m.takeAnnouncements(b.statuses)}
	if b.dialog != nil && m.dialogID == 0 {
		m.beforeDialog = find(previous, m.focusID)
	}

	if target := m.nextFocus(previous, screen.ID, b.dialog); target != nil {
		m.setFocus(target, previous)
		tree.MoveFocusTo = target.ID
	}

	m.screenID = screen.ID
	m.dialogID = idOf(b.dialog)
	m.canvasFocusID = idOf(m.canvasFocus())
	m.options.Show(tree)
}

// assignIDs gives each node the ID of its predecessor in the previous Tree: the node of the same widget, or else the
// first unused one with the same role and name.
func (m *Mirror) assignIDs(previous []*Node) {
	type key struct {
		role Role
		name string
	}

	byObject := make(map[fyne.CanvasObject]*Node, len(m.nodes))
	for _, n := range m.nodes {
		byObject[n.object] = n
	}

	unused := map[key][]int{}
	for i, old := range previous {
		switch n := byObject[old.object]; {
		case i == 0:
			m.nodes[0].ID = old.ID // the title
		case old.object != nil && n != nil && n.Role == old.Role:
			n.ID = old.ID
		default:
			unused[key{old.Role, old.Name}] = append(unused[key{old.Role, old.Name}], old.ID)
		}
	}

	for _, n := range m.nodes {
		switch ids := unused[key{n.Role, n.Name}]; {
		case n.ID != 0: // it has kept its ID
		case len(ids) > 0:
			n.ID = ids[0]
			unused[key{n.Role, n.Name}] = ids[1:]
		default:
			m.lastID++
			n.ID = m.lastID
		}
	}
}

func (m *Mirror) takeAnnouncements(statuses []status) []string {
	messages := m.announcements
	keys := map[string]bool{}
	for _, s := range statuses {
		if !m.statusKeys[s.key] && !keys[s.key] {
			messages = append(messages, s.message)
		}
		keys[s.key] = true
	}

	m.announcements = nil
	m.statusKeys = keys
	return messages
}

// Press activates a button. It does nothing if the button has disappeared or is covered by a dialog by now.
func (m *Mirror) Press(id int) {
	m.Update()
	n := find(m.nodes, id)
	if n == nil || n.Role != RoleButton || n.Disabled {
		return
	}

	switch o := n.object.(type) {
	case pressable:
		o.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	case fyne.Tappable:
		o.Tapped(&fyne.PointEvent{})
	}

	m.requestUpdate()
}

func indexOf(nodes []*Node, id int) int {
	return slices.IndexFunc(nodes, func(n *Node) bool { return n.ID == id })
}

// find returns the node with an ID, or nil.
func find(nodes []*Node, id int) *Node {
	if i := indexOf(nodes, id); i >= 0 {
		return nodes[i]
	}
	return nil
}

func idOf(n *Node) int {
	if n == nil {
		return 0
	}
	return n.ID
}
