package sortable

// Node is a row of a two-level list. A level-1 row is a child of the nearest level-0 row before it.
type Node struct {
	ID    string
	Level int
}

// Target is the destination of a moved row: under Parent ("" for the top level) and before the sibling Before (""
// for the end). index is the position among the remaining rows, and level is the row's new level.
type Target struct {
	Parent, Before string
	index, level   int
}

// findDropTarget returns where a row and its children go when dropped above index at of the remaining rows. The
// requested level is used if the position allows it. If keepParent is set, the row keeps its parent. ok is false if there
// is no such row.
func findDropTarget(rows []Node, id string, at, level int, keepParent bool) (target Target, ok bool) {
	block, rest := splitSubtree(rows, id)
	if len(block) == 0 {
		return target, false
	}
	at = min(max(at, 0), len(rest))
	if keepParent {
		return findSiblingDropTarget(rows, rest, block, at)
	}
	inside := at < len(rest) && rest[at].Level == 1 // between a parent and its last child
	if len(block) > 1 || at == 0 {
		level = 0
	} else if inside && level == 0 {
		level = 1 // a top-level row cannot go between a parent and its children
	}
	if level == 0 {
		for at < len(rest) && rest[at].Level == 1 {
			at++
		}
		return Target{Before: idAt(rest, at), index: at}, true
	}
	target = Target{Parent: parentAt(rest, at), index: at, level: 1}
	if inside {
		target.Before = rest[at].ID
	}
	return target, true
}

// findSiblingDropTarget is findDropTarget for a row that must keep its parent.
func findSiblingDropTarget(rows, rest, block []Node, at int) (Target, bool) {
	if block[0].Level == 0 {
		for at < len(rest) && rest[at].Level == 1 {
			at++
		}
		return Target{Before: idAt(rest, at), index: at}, true
	}
	parent := parentOf(rows, block[0].ID)
	first := 0
	for first < len(rest) && rest[first].ID != parent {
		first++
	}
	first++
	last := first
	for last < len(rest) && rest[last].Level == 1 {
		last++
	}
	at = min(max(at, first), last)
	target := Target{Parent: parent, index: at, level: 1}
	if at < last {
		target.Before = rest[at].ID
	}
	return target, true
}

// splitSubtree separates a row and its children (block) from the other rows (rest).
func splitSubtree(rows []Node, id string) (block, rest []Node) {
	for _, r := range rows {
		if r.ID == id || len(block) > 0 && isChildOfBlock(block, r, rows) {
			block = append(block, r)
		} else {
			rest = append(rest, r)
		}
	}
	return block, rest
}

// isChildOfBlock reports whether r is a child of the first row of block.
func isChildOfBlock(block []Node, r Node, rows []Node) bool {
	return block[0].Level == 0 && r.Level == 1 && parentOf(rows, r.ID) == block[0].ID
}

// parentOf returns the ID of a row's parent, or "" for a top-level row.
func parentOf(rows []Node, id string) string {
	parent := ""
	for _, r := range rows {
		switch {
		case r.ID == id && r.Level == 1:
			return parent
		case r.ID == id:
			return ""
		case r.Level == 0:
			parent = r.ID
		}
	}
	return ""
}

// parentAt returns the parent that a level-1 row would have if inserted at index at.
func parentAt(rest []Node, at int) string {
	for i := at - 1; i >= 0; i-- {
		if rest[i].Level == 0 {
			return rest[i].ID
		}
	}
	return ""
}

func idAt(rows []Node, at int) string {
	if at < len(rows) {
		return rows[at].ID
	}
	return ""
}

// Direction is a one-step move of a row by a key or button.
type Direction int

const (
	Up Direction = iota
	Down
	Indent  // becomes a child of the previous row
	Outdent // becomes the next sibling of its parent
)

// StepTarget returns where a row goes when moved one step. ok is false if it cannot move.
func StepTarget(rows []Node, id string, dir Direction, keepParent bool) (target Target, ok bool) {
	block, rest := splitSubtree(rows, id)
	if len(block) == 0 {
		return target, false
	}
	level, parent := block[0].Level, parentOf(rows, id)
	var siblings []string
	at, above := -1, ""
	for _, r := range rows {
		if r.Level == 0 {
			above = r.ID
		}
		if r.Level != level || level == 1 && above != parent {
			continue
		}
		if r.ID == id {
			at = len(siblings)
		}
		siblings = append(siblings, r.ID)
	}
	switch dir {
	case Up:
		if at == 0 {
			return target, false
		}
		return Target{Parent: parent, Before: siblings[at-1], level: level}, true
	case Down:
		if at == len(siblings)-1 {
			return target, false
		}
		target = Target{Parent: parent, level: level}
		if at+2 < len(siblings) {
			target.Before = siblings[at+2]
		}
		return target, true
	case Indent:
		if keepParent || level == 1 || len(block) > 1 || at == 0 {
			return target, false
		}
		return Target{Parent: siblings[at-1], level: 1}, true
	default:
		if keepParent || level == 0 {
			return target, false
		}
		return Target{Before: idAfter(rest, parent)}, true
	}
}

// idAfter returns the ID of the next top-level row after id, or "".
func idAfter(rest []Node, id string) string {
	seen := false
	for _, r := range rest {
		if r.Level == 0 && seen {
			return r.ID
		}
		seen = seen || r.ID == id
	}
	return ""
}

// PositionOf returns the current position of a row as a Target.
func PositionOf(rows []Node, id string) (target Target) {
	parent := parentOf(rows, id)
	seen := false
	for _, r := range rows {
		if r.ID == id {
			target = Target{Parent: parent, level: r.Level}
			seen = true
		} else if seen && r.Level <= target.level {
			if r.Level == target.level {
				target.Before = r.ID
			}
			return target
		}
	}
	return target
}
