package room

import (
	"iter"
	"slices"
)

// readers are those of one stream, in the order in which they came: a crowd that
// arrives is told after those who were there. The zero value has none.
type readers struct {
	order []Reader
	known map[Reader]struct{}
}

func (rs *readers) len() int { return len(rs.order) }

func (rs *readers) has(r Reader) bool {
	_, ok := rs.known[r]
	return ok
}

// all must not be running while one is added or removed.
func (rs *readers) all() iter.Seq[Reader] { return slices.Values(rs.order) }

func (rs *readers) add(r Reader) {
	if rs.has(r) {
		return
	}
	if rs.known == nil {
		rs.known = map[Reader]struct{}{}
	}
	rs.known[r] = struct{}{}
	rs.order = append(rs.order, r)
}

func (rs *readers) remove(r Reader) {
	if !rs.has(r) {
		return
	}
	delete(rs.known, r)
	i := slices.Index(rs.order, r)
	rs.order = slices.Delete(rs.order, i, i+1)
}
