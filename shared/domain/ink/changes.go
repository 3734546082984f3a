package ink

import "slices"

// ChangesSince compares one page of l with that page in the layer old. It returns the added and the removed strokes,
// oldest first, and ignores changes to a stroke's author or time. addedOnTop is true if all added strokes lie above all
// unchanged strokes. The cost depends on the size of the change, not of the layer.
func (l Layer) ChangesSince(old Layer, page int) (added, removed []Stroke, addedOnTop bool) {
	var none [bucketCount][]*storedStroke
	now := l.strokeBuckets
	was := old.strokeBuckets
	if now == nil {
		now = &none
	}
	if was == nil {
		was = &none
	}

	var in, out []*storedStroke
	for i := range now {
		in, out = diffBucket(now[i], was[i], page, in, out)
	}

	slices.SortFunc(in, compareZOrder)
	slices.SortFunc(out, compareZOrder)
	addedOnTop = len(in) == 0 || in[0].zOrder > old.nextZOrder
	return strokesOf(in), strokesOf(out), addedOnTop
}

// diffBucket compares two versions of a bucket. It appends the page's strokes that are only in current to added, and
// those that are only in previous to removed.
func diffBucket(current, previous []*storedStroke, page int, added, removed []*storedStroke) (allAdded, allRemoved []*storedStroke) {
	if len(current) == len(previous) && (len(current) == 0 || &current[0] == &previous[0]) {
		return added, removed
	}

	for len(current) > 0 && len(previous) > 0 && sameAppearance(current[0], previous[0]) {
		current = current[1:]
		previous = previous[1:]
	}

	for _, k := range current {
		if k.Page == page && !containsStroke(previous, k) {
			added = append(added, k)
		}
	}

	for _, k := range previous {
		if k.Page == page && !containsStroke(current, k) {
			removed = append(removed, k)
		}
	}

	return added, removed
}

func containsStroke(entries []*storedStroke, target *storedStroke) bool {
	return slices.ContainsFunc(entries, func(o *storedStroke) bool { return sameAppearance(o, target) })
}

// sameAppearance reports whether two strokes have the same appearance and z-order.
func sameAppearance(a, b *storedStroke) bool {
	if a == b {
		return true
	}
	if a.zOrder != b.zOrder {
		return false
	}

	s := a.Stroke
	s.Author = b.Author
	s.At = b.At
	return s == b.Stroke
}
