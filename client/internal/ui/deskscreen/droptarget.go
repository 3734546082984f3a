package deskscreen

// treeNode is a row of a two-level list. A level-1 row is a child of the nearest level-0 row before it.
type treeNode struct {
	id    string
	level int
}

// dropTarget is the destination of a moved row: under parent ("" for the top level) and before the sibling before (""
// for the end). index is the position among the remaining rows, and level is the row's new level.
type dropTarget struct {
	parent, before string
	index, level   int
}

// findDropTarget returns where a row and its children go when dropped above index at of the remaining rows. The
// requested level is used if the position allows it. If fixed is set, the row keeps its parent. ok is false if there
// is no such row.
func findDropTarget(rows []treeNode, id string, at, level int, fixed bool) (l dropTarget, ok bool) {
	block, rest := splitSubtree(rows, id)
	if len(block) == 0 {
		return l, false
	}
	at = min(max(at, 0), len(rest))
	if fixed {
		return findSiblingDropTarget(rows, rest, block, at)
	}
	inside := at < len(rest) && rest[at].level == 1 // between a parent and its last child
	if len(block) > 1 || at == 0 {
		level = 0
	} else if inside && level == 0 {
		level = 1 // a top-level row cannot go between a parent and its children
	}
	if level == 0 {
		for at < len(rest) && rest[at].level == 1 {
			at++
		}
		return dropTarget{before: idAt(rest, at), index: at}, true
	}
	l = dropTarget{parent: parentAt(rest, at), index: at, level: 1}
	if inside {
		l.before = rest[at].id
	}
	return l, true
}

// findSiblingDropTarget is findDropTarget for a row that must keep its parent.
func findSiblingDropTarget(rows, rest, block []treeNode, at int) (dropTarget, bool) {
	if block[0].level == 0 {
		for at < len(rest) && rest[at].level == 1 {
			at++
		}
		return dropTarget{before: idAt(rest, at), index: at}, true
	}
	parent := parentOf(rows, block[0].id)
	first := 0
	for first < len(rest) && rest[first].id != parent {
		first++
	}
	first++
	last := first
	for last < len(rest) && rest[last].level == 1 {
		last++
	}
	at = min(max(at, first), last)
	l := dropTarget{parent: parent, index: at, level: 1}
	if at < last {
		l.before = rest[at].id
	}
	return l, true
}

// splitSubtree separates a row and its children (block) from the other rows (rest).
func splitSubtree(rows []treeNode, id string) (block, rest []treeNode) {
	for _, r := range rows {
		if r.id == id || len(block) > 0 && isChildOfBlock(block, r, rows) {
			block = append(block, r)
		} else {
			rest = append(rest, r)
		}
	}
	return block, rest
}

// isChildOfBlock reports whether r is a child of the first row of block.
func isChildOfBlock(block []treeNode, r treeNode, rows []treeNode) bool {
	return block[0].level == 0 && r.level == 1 && parentOf(rows, r.id) == block[0].id
}

// parentOf returns the ID of a row's parent, or "" for a top-level row.
func parentOf(rows []treeNode, id string) string {
	parent := ""
	for _, r := range rows {
		switch {
		case r.id == id && r.level == 1:
			return parent
		case r.id == id:
			return ""
		case r.level == 0:
			parent = r.id
		}
	}
	return ""
}

// parentAt returns the parent that a level-1 row would have if inserted at index at.
func parentAt(rest []treeNode, at int) string {
	for i := at - 1; i >= 0; i-- {
		if rest[i].level == 0 {
			return rest[i].id
		}
	}
	return ""
}

func idAt(rows []treeNode, at int) string {
	if at < len(rows) {
		return rows[at].id
	}
	return ""
}

// moveDirection is a one-step move of a row by a key or button.
type moveDirection int

const (
	moveUp moveDirection = iota
	moveDown
	moveIndent  // becomes a child of the previous row
	moveOutdent // becomes the next sibling of its parent
)

// stepTarget returns where a row goes when moved one step. ok is false if it cannot move.
func stepTarget(rows []treeNode, id string, n moveDirection, fixed bool) (l dropTarget, ok bool) {
	block, rest := splitSubtree(rows, id)
	if len(block) == 0 {
		return l, false
	}
	level, parent := block[0].level, parentOf(rows, id)
	var siblings []string
	at, above := -1, ""
	for _, r := range rows {
		if r.level == 0 {
			above = r.id
		}
		if r.level != level || level == 1 && above != parent {
			continue
		}
		if r.id == id {
			at = len(siblings)
		}
		siblings = append(siblings, r.id)
	}
	switch n {
	case moveUp:
		if at == 0 {
			return l, false
		}
		return dropTarget{parent: parent, before: siblings[at-1], level: level}, true
	case moveDown:
		if at == len(siblings)-1 {
			return l, false
		}
		l = dropTarget{parent: parent, level: level}
		if at+2 < len(siblings) {
			l.before = siblings[at+2]
		}
		return l, true
	case moveIndent:
		if fixed || level == 1 || len(block) > 1 || at == 0 {
			return l, false
		}
		return dropTarget{parent: siblings[at-1], level: 1}, true
	default:
		if fixed || level == 0 {
			return l, false
		}
		return dropTarget{before: idAfter(rest, parent)}, true
	}
}

// idAfter returns the ID of the next top-level row after id, or "".
func idAfter(rest []treeNode, id string) string {
	seen := false
	for _, r := range rest {
		if r.level == 0 && seen {
			return r.id
		}
		seen = seen || r.id == id
	}
	return ""
}

// currentPosition returns the current position of a row as a dropTarget.
func currentPosition(rows []treeNode, id string) (l dropTarget) {
	parent := parentOf(rows, id)
	seen := false
	for _, r := range rows {
		if r.id == id {
			l = dropTarget{parent: parent, level: r.level}
			seen = true
		} else if seen && r.level <= l.level {
			if r.level == l.level {
				l.before = r.id
			}
			return l
		}
	}
	return l
}
