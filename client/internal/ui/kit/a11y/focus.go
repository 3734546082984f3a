package a11y

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
)

// Focus reports that the user has moved the browser's focus to a node. The node's widget gets the canvas's focus and is
// scrolled into view. The ID 0 reports that the user has switched to a pointer, and changes nothing on the canvas.
func (m *Mirror) Focus(id int) {
	if id == 0 {
		m.focusID = 0
		return
	}

	m.focusID = id
	m.Update() // the widget may have been rebuilt

	n := find(m.nodes, id)
	if n == nil {
		return
	}

	m.setFocus(n, nil)
	if n.focusable() == nil {
		m.options.Canvas.Unfocus()
	}
	if n.scroll != nil {
		n.scroll.KeepVisible(n.object)
	}

	m.canvasFocusID = idOf(m.canvasFocus())
	m.requestUpdate()
}

// focusable returns the widget that takes the canvas's focus for n, or nil. A page does not take it, because the screen
// handles more keys than the page view does.
func (n *Node) focusable() fyne.Focusable {
	if n.isText() || n.Role == RolePage || n.Disabled {
		return nil
	}
	f, _ := n.object.(fyne.Focusable)
	return f
}

// canvasFocus returns the node whose widget has the canvas's focus, or nil.
func (m *Mirror) canvasFocus() *Node {
	if focused, ok := m.options.Canvas.Focused().(fyne.CanvasObject); ok {
		if i := slices.IndexFunc(m.nodes, func(n *Node) bool { return n.object == focused }); i >= 0 {
			return m.nodes[i]
		}
	}
	return nil
}

// setFocus records that n has the browser's focus. previous is the Tree before this update, if any.
func (m *Mirror) setFocus(n *Node, previous []*Node) {
	c := m.options.Canvas
	m.focusID = n.ID
	if f := n.focusable(); f != nil {
		if c.Focused() != f {
			c.Focus(f)
		}
		return
	}

	// Fyne leaves the focus on a removed widget, which would keep receiving the keys.
	if old := find(previous, m.canvasFocusID); old != nil && old.focusable() == c.Focused() && m.canvasFocus() == nil {
		c.Unfocus()
	}
}

// nextFocus returns the node that must get the focus after an update, or nil if nothing is to be done. Unless the user
// works with the keyboard, it returns only text or what the screen has focused itself, so that no focus ring appears.
func (m *Mirror) nextFocus(previous []*Node, screenID string, dialog *Node) *Node {
	focused := m.canvasFocus()
	current := find(m.nodes, m.focusID)
	switch {
	case focused != nil && focused.ID != m.canvasFocusID:
		return focused
	case dialog == nil && m.dialogID != 0 && screenID == m.screenID:
		return cmp.Or(focused, m.afterDialog())
	case idOf(dialog) != m.dialogID || screenID != m.screenID:
		return cmp.Or(focused, m.start(dialog))
	case m.focusID == 0:
		return nil
	case current == nil:
		return cmp.Or(focused, m.replacement(previous), m.firstNewText(previous, dialog))
	case focused == nil && current.Role == RoleButton && !current.Disabled:
		return current // the screen has rebuilt the button
	}

	return nil
}

// start returns the title of the screen, or of the dialog if one is open.
func (m *Mirror) start(dialog *Node) *Node {
	if dialog == nil {
		return m.nodes[0]
	}
	return cmp.Or(firstHeadingOrText(dialog.Children), dialog)
}

// afterDialog returns the node from which the user opened the dialog that has now closed, or else the title. The screen
// may have been rebuilt in the meantime.
func (m *Mirror) afterDialog() *Node {
	old := m.beforeDialog
	if old == nil || m.focusID == 0 {
		return m.nodes[0]
	}
	if old.Role != RoleButton && old.focusable() != nil { // a field would open the keyboard
		return m.nodes[0]
	}

	for _, n := range m.nodes {
		isSameObject := old.object != nil && n.object == old.object
		if n.Role == old.Role && (n.Name == old.Name || isSameObject) {
			return n
		}
	}

	return m.nodes[0]
}

// replacement returns the button that has taken the place of the focused one between the same neighbours, or nil. This
// is how a rebuilt button with a new label appears. Of several new buttons it is the last, because a row of actions ends
// with its main one.
func (m *Mirror) replacement(previous []*Node) *Node {
	was := indexOf(previous, m.focusID)
	if was < 1 || previous[was].Role != RoleButton {
		return nil
	}

	from := indexOf(m.nodes, previous[was-1].ID) + 1
	to := len(m.nodes)
	if was+1 < len(previous) {
		to = indexOf(m.nodes, previous[was+1].ID)
	}

	isOther := func(n *Node) bool { return n.Role != RoleButton || find(previous, n.ID) != nil }
	if from == 0 || to <= from || slices.ContainsFunc(m.nodes[from:to], isOther) {
		return nil
	}

	return m.nodes[to-1]
}

// firstNewText returns the text from which to continue after the focused node has disappeared. In a dialog that is always
// the title, because the new text of a ballot is the voter's choice, and focusing it would have it spoken.
func (m *Mirror) firstNewText(previous []*Node, dialog *Node) *Node {
	if dialog != nil {
		return m.start(dialog)
	}

	known := make(map[int]bool, len(previous))
	for _, n := range previous {
		known[n.ID] = true
	}

	for _, n := range m.nodes {
		if n.isText() && !known[n.ID] {
			return n
		}
	}

	return m.nodes[0]
}
