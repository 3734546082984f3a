package form

// UndoableChange holds the values before and after an undo step.
type UndoableChange[F any] struct{ Before, After F }

// AddEdit adds another edit to the change. For a newly edited field, Before gets the field's current value. If another
// user has changed a field meanwhile, After keeps this user's value, so that undo does not revert the other user's
// change.
func (c *UndoableChange[F]) AddEdit(current, base, edited F, merge func(current, from, to F, ifUnchanged bool) F) {
	c.Before, c.After = merge(current, c.After, c.Before, false), merge(merge(current, c.Before, c.After, false), base, edited, false)
}

// MergeField sets *current to edited if edited differs from original. If ifUnchanged is true, *current must also still
// equal original, or it is left as it is.
func MergeField[T comparable](current *T, original, edited T, ifUnchanged bool) {
	if original != edited && (!ifUnchanged || *current == original) {
		*current = edited
	}
}
