package sortable

// TreeRow is a row of a two-level list. A row at level 1 is a child of the last level-0 row that precedes it.
type TreeRow struct {
	ID           string
	NestingLevel int
}

// DropTarget is the destination of a moved row. ParentID is the row's new parent, or "" for the top level. BeforeID is
// the sibling that will follow the row, or "" if the row will be last. index is the position among the rows that do not
// move, and level is the row's new level.
type DropTarget struct {
	ParentID, BeforeID string
	index, level       int
}

// findDropTarget returns the destination of the row with the given id when the row and its children are dropped at
// index. index is a position among the rows that do not move. The row gets the given level if that position allows it.
// If keepParent is true, the row keeps its parent. ok is false if the row does not exist.
func findDropTarget(rows []TreeRow, id string, index, level int, keepParent bool) (target DropTarget, ok bool) {
	block, rest := splitSubtree(rows, id)
	if len(block) == 0 {
		return target, false
	}

	index = min(max(index, 0), len(rest))
	if keepParent {
		return findSiblingDropTarget(rows, rest, block, index)
	}

	inside := index < len(rest) && rest[index].NestingLevel == 1 // between a parent and its last child
	if len(block) > 1 || index == 0 {
		level = 0
	} else if inside && level == 0 {
		level = 1 // a top-level row cannot go between a parent and its children
	}

	if level == 0 {
		for index < len(rest) && rest[index].NestingLevel == 1 {
			index++
		}
		return DropTarget{BeforeID: rowIDAt(rest, index), index: index}, true
	}

	target = DropTarget{ParentID: parentIDForInsertionAt(rest, index), index: index, level: 1}
	if inside {
		target.BeforeID = rest[index].ID
	}

	return target, true
}

// findSiblingDropTarget is findDropTarget for a row that must keep its parent.
func findSiblingDropTarget(rows, otherRows, subtree []TreeRow, index int) (DropTarget, bool) {
	if subtree[0].NestingLevel == 0 {
		for index < len(otherRows) && otherRows[index].NestingLevel == 1 {
			index++
		}
		return DropTarget{BeforeID: rowIDAt(otherRows, index), index: index}, true
	}

	parent := parentIDOf(rows, subtree[0].ID)
	first := 0
	for first < len(otherRows) && otherRows[first].ID != parent {
		first++
	}

	first++
	last := first
	for last < len(otherRows) && otherRows[last].NestingLevel == 1 {
		last++
	}

	index = min(max(index, first), last)
	target := DropTarget{ParentID: parent, index: index, level: 1}
	if index < last {
		target.BeforeID = otherRows[index].ID
	}

	return target, true
}

// splitSubtree separates a row and its children from the other rows.
func splitSubtree(rows []TreeRow, id string) (subtree, otherRows []TreeRow) {
	for _, r := range rows {
		if r.ID == id || (len(subtree) > 0 && isChildInSubtree(subtree, r, rows)) {
			subtree = append(subtree, r)
		} else {
			otherRows = append(otherRows, r)
		}
	}
	return subtree, otherRows
}

// isChildInSubtree reports whether r is a child of the first row of subtree.
func isChildInSubtree(subtree []TreeRow, r TreeRow, rows []TreeRow) bool {
	return subtree[0].NestingLevel == 0 && r.NestingLevel == 1 && parentIDOf(rows, r.ID) == subtree[0].ID
}

// parentIDOf returns the ID of a row's parent, or "" for a top-level row.
func parentIDOf(rows []TreeRow, id string) string {
	parent := ""
	for _, r := range rows {
		switch {
		case r.ID == id && r.NestingLevel == 1:
			return parent
		case r.ID == id:
			return ""
		case r.NestingLevel == 0:
			parent = r.ID
		}
	}

	return ""
}

// parentIDForInsertionAt returns the parent that a level-1 row would have if inserted at the given index.
func parentIDForInsertionAt(otherRows []TreeRow, index int) string {
	for i := index - 1; i >= 0; i-- {
		if otherRows[i].NestingLevel == 0 {
			return otherRows[i].ID
		}
	}
	return ""
}

func rowIDAt(rows []TreeRow, index int) string {
	if index < len(rows) {
		return rows[index].ID
	}
	return ""
}

// Direction is a one-step move of a row by a key or button.
type Direction int

// The directions in which a row can move.
const (
	Up Direction = iota
	Down
	Indent  // becomes a child of the previous row
	Outdent // becomes the next sibling of its parent
)

// TargetOneStepAway returns where a row goes when moved one step. ok is false if it cannot move.
func TargetOneStepAway(rows []TreeRow, id string, dir Direction, keepParent bool) (target DropTarget, ok bool) {
	block, rest := splitSubtree(rows, id)
	if len(block) == 0 {
		return target, false
	}

	level := block[0].NestingLevel
	parent := parentIDOf(rows, id)

	var siblings []string
	at := -1
	above := ""
	for _, r := range rows {
		if r.NestingLevel == 0 {
			above = r.ID
		}
		if r.NestingLevel != level || (level == 1 && above != parent) {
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
		return DropTarget{ParentID: parent, BeforeID: siblings[at-1], level: level}, true
	case Down:
		if at == len(siblings)-1 {
			return target, false
		}
		target = DropTarget{ParentID: parent, level: level}
		if at+2 < len(siblings) {
			target.BeforeID = siblings[at+2]
		}
		return target, true
	case Indent:
		if keepParent || level == 1 || len(block) > 1 || at == 0 {
			return target, false
		}
		return DropTarget{ParentID: siblings[at-1], level: 1}, true
	default:
		if keepParent || level == 0 {
			return target, false
		}
		return DropTarget{BeforeID: nextTopLevelRowID(rest, parent)}, true
	}
}

// nextTopLevelRowID returns the ID of the next top-level row after id, or "".
func nextTopLevelRowID(otherRows []TreeRow, id string) string {
	seen := false
	for _, r := range otherRows {
		if r.NestingLevel == 0 && seen {
			return r.ID
		}
		seen = seen || r.ID == id
	}
	return ""
}

// PositionOf returns the current position of a row as a DropTarget.
func PositionOf(rows []TreeRow, id string) (target DropTarget) {
	parent := parentIDOf(rows, id)
	seen := false
	for _, r := range rows {
		if r.ID == id {
			target = DropTarget{ParentID: parent, level: r.NestingLevel}
			seen = true
		} else if seen && r.NestingLevel <= target.level {
			if r.NestingLevel == target.level {
				target.BeforeID = r.ID
			}
			return target
		}
	}

	return target
}
