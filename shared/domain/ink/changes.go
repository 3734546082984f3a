package ink

import "slices"

// Changes returns the strokes added to and removed from a page since old, oldest first. Its cost is proportional to
// the change, not to the layer's size. A stroke whose only change is its author or time is in neither list. top is
// true if all added strokes lie above all remaining ones.
func (l Layer) Changes(old Layer, page int) (added, removed []Stroke, top bool) {
	var none [bucketCount][]*entry
	now, was := l.buckets, old.buckets
	if now == nil {
		now = &none
	}
	if was == nil {
		was = &none
	}
	var in, out []*entry
	for i := range now {
		in, out = diffBucket(now[i], was[i], page, in, out)
	}
	slices.SortFunc(in, byOrder)
	slices.SortFunc(out, byOrder)
	top = len(in) == 0 || in[0].order > old.next
	return strokes(in), strokes(out), top
}

// diffBucket appends to in the page's strokes that only now has, and to out those that only was has.
func diffBucket(now, was []*entry, page int, in, out []*entry) (moreIn, moreOut []*entry) {
	if len(now) == len(was) && (len(now) == 0 || &now[0] == &was[0]) {
		return in, out
	}
	for len(now) > 0 && len(was) > 0 && looksSame(now[0], was[0]) {
		now, was = now[1:], was[1:]
	}
	for _, k := range now {
		if k.Page == page && !containsStroke(was, k) {
			in = append(in, k)
		}
	}
	for _, k := range was {
		if k.Page == page && !containsStroke(now, k) {
			out = append(out, k)
		}
	}
	return in, out
}

func containsStroke(all []*entry, k *entry) bool {
	return slices.ContainsFunc(all, func(o *entry) bool { return looksSame(o, k) })
}

// looksSame reports whether two strokes have the same appearance and z-order.
func looksSame(a, b *entry) bool {
	if a == b {
		return true
	}
	if a.order != b.order {
		return false
	}
	s := a.Stroke
	s.Author, s.At = b.Author, b.At
	return s == b.Stroke
}
