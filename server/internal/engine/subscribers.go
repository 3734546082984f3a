package engine

import (
	"iter"
	"slices"
)

// subscriberSet holds a stream's subscribers in arrival order, so that existing clients are served before a burst of
// new ones. The zero value is empty.
type subscriberSet struct {
	order []Subscriber
	known map[Subscriber]struct{}
}

func (rs *subscriberSet) len() int { return len(rs.order) }

func (rs *subscriberSet) has(r Subscriber) bool {
	_, ok := rs.known[r]
	return ok
}

// all iterates over the set, which must not change meanwhile.
func (rs *subscriberSet) all() iter.Seq[Subscriber] { return slices.Values(rs.order) }

func (rs *subscriberSet) add(r Subscriber) {
	if rs.has(r) {
		return
	}
	if rs.known == nil {
		rs.known = map[Subscriber]struct{}{}
	}
	rs.known[r] = struct{}{}
	rs.order = append(rs.order, r)
}

func (rs *subscriberSet) remove(r Subscriber) {
	if !rs.has(r) {
		return
	}
	delete(rs.known, r)
	i := slices.Index(rs.order, r)
	rs.order = slices.Delete(rs.order, i, i+1)
}
