package ink

// Relocate returns the layer with each stroke mapped by place, omitting those for which it reports false. The order is
// kept and unchanged strokes are shared with l, so Changes between two such layers yields only visible differences.
func (l Layer) Relocate(place func(Stroke) (placed Stroke, there bool)) Layer {
	if l.buckets == nil {
		return l
	}
	out := Layer{Locked: l.Locked, Hidden: l.Hidden, next: l.next, buckets: new([bucketCount][]*entry), pages: map[int]int{}, people: map[string]int{}}
	same := true
	for b, all := range l.buckets {
		fresh := make([]*entry, 0, len(all))
		changed := false
		for _, k := range all {
			s, there := place(k.Stroke)
			if !there || s != k.Stroke {
				changed = true
				k = &entry{s, k.order, estimateSize(s)}
			}
			if there {
				fresh = append(fresh, k)
				out.count, out.weight = out.count+1, out.weight+k.weight
				out.pages[k.Page]++
				out.people[k.Author]++
			}
		}
		if out.buckets[b] = all; changed {
			out.buckets[b], same = fresh, false
		}
	}
	if same {
		return l
	}
	return out
}
