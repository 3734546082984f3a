package ink

// MapStrokes calls the function move for each stroke and returns a layer with the results, in the original order. A
// stroke is omitted if move returns false. The new layer shares unchanged strokes with l, so ChangesSince does not
// report them as changed.
func (l Layer) MapStrokes(move func(Stroke) (placed Stroke, there bool)) Layer {
	if l.strokeBuckets == nil {
		return l
	}

	out := Layer{
		Locked:              l.Locked,
		Hidden:              l.Hidden,
		nextZOrder:          l.nextZOrder,
		strokeBuckets:       new([bucketCount][]*storedStroke),
		strokeCountByPage:   map[int]int{},
		strokeCountByAuthor: map[string]int{},
	}

	same := true
	for b, all := range l.strokeBuckets {
		fresh := make([]*storedStroke, 0, len(all))
		changed := false
		for _, k := range all {
			s, there := move(k.Stroke)
			if !there || s != k.Stroke {
				changed = true
				k = &storedStroke{Stroke: s, zOrder: k.zOrder, sizeBytes: estimateSize(s)}
			}

			if there {
				fresh = append(fresh, k)
				out.strokeCount++
				out.sizeBytes += k.sizeBytes
				out.strokeCountByPage[k.Page]++
				out.strokeCountByAuthor[k.Author]++
			}
		}

		out.strokeBuckets[b] = all
		if changed {
			out.strokeBuckets[b] = fresh
			same = false
		}
	}

	if same {
		return l
	}

	return out
}

// JoinVersions returns one layer with the strokes of several, of which there is at least one. If there are more, each stroke gets the
// number of its layer, from 1, as its Version.
func JoinVersions(layers []Layer) Layer {
	out := layers[len(layers)-1]
	if len(layers) == 1 {
		return out
	}

	out = out.MapStrokes(func(s Stroke) (Stroke, bool) {
		s.Version = len(layers)
		return s, true
	})
	for i, l := range layers[:len(layers)-1] {
		for _, s := range l.StrokesOnPage(0) {
			s.Version = i + 1
			out = out.Apply(StrokeAdded{Stroke: s}, s.Author, s.Time())
		}
	}
	return out
}
