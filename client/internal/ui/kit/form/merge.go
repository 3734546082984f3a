package form

// Change holds the values before and after an undo step.
type Change[F any] struct{ Before, After F }

// Extend adds another edit to the change. A field that was not part of the change starts from its current value. A
// field that someone else has changed since is recorded with this user's value, so that undo leaves it alone.
func (c *Change[F]) Extend(current, base, edited F, merge func(current, from, to F, ifUnchanged bool) F) {
	c.Before, c.After = merge(current, c.After, c.Before, false), merge(merge(current, c.Before, c.After, false), base, edited, false)
}

// MergeField sets *current to edited if that differs from original. With ifUnchanged it does so only if *current still
// equals original.
func MergeField[T comparable](current *T, original, edited T, ifUnchanged bool) {
	if original != edited && (!ifUnchanged || *current == original) {
		*current = edited
	}
}
