package ink

// MapStrokes calls the function move for each stroke and returns a layer with the results, in the original order. A
// stroke is omitted if move returns false. The new layer shares unchanged strokes with l, so ChangesSince does not
// report them as changed.
func (l Layer) MapStrokes(move func(Stroke) (placed Stroke, there bool)) Layer {
	if l.buckets == nil {
		return l
	}
	out := Layer{Locked: l.Locked, Hidden: l.Hidden, nextZOrder: l.nextZOrder, buckets: new([bucketCount][]*strokeEntry), countByPage: map[int]int{}, countByAuthor: map[string]int{}}
	same := true
	for b, all := range l.buckets {
		fresh := make([]*strokeEntry, 0, len(all))
		changed := false
		for _, k := range all {
			s, there := move(k.Stroke)
			if !there || s != k.Stroke {
				changed = true
				k = &strokeEntry{s, k.zOrder, estimateSize(s)}
			}
			if there {
				fresh = append(fresh, k)
				out.strokeCount, out.sizeBytes = out.strokeCount+1, out.sizeBytes+k.sizeBytes
				out.countByPage[k.Page]++
				out.countByAuthor[k.Author]++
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
