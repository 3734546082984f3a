package form

// Change holds the values before and after an undo step.
type Change[F any] struct{ Before, After F }

// Extend adds another edit to the change. A field that was not part of the change starts from its current value. A
// field that someone else has changed since is recorded with this user's value, so that undo leaves it alone.
func (c *Change[F]) Extend(now, base, edited F, merged func(now, from, to F, ifUnchanged bool) F) {
	c.Before, c.After = merged(now, c.After, c.Before, false), merged(merged(now, c.Before, c.After, false), base, edited, false)
}

// MergeField sets *now to to if from and to differ. With ifUnchanged it does so only if *now still equals from.
func MergeField[T comparable](now *T, from, to T, ifUnchanged bool) {
	if from != to && (!ifUnchanged || *now == from) {
		*now = to
	}
}
