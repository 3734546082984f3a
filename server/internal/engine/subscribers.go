package engine

import (
	"iter"
	"slices"
)

// subscriberSet contains a stream's subscribers in the order in which they subscribed. When many new clients connect at
// once, the earlier clients therefore still get each message first. The zero value is an empty set.
type subscriberSet struct {
	inArrivalOrder []Subscriber
	members        map[Subscriber]struct{}
}

func (rs *subscriberSet) len() int { return len(rs.inArrivalOrder) }

func (rs *subscriberSet) has(sub Subscriber) bool {
	_, ok := rs.members[sub]
	return ok
}

// all iterates over the set, which must not change meanwhile.
func (rs *subscriberSet) all() iter.Seq[Subscriber] { return slices.Values(rs.inArrivalOrder) }

func (rs *subscriberSet) add(sub Subscriber) {
	if rs.has(sub) {
		return
	}
	if rs.members == nil {
		rs.members = map[Subscriber]struct{}{}
	}
	rs.members[sub] = struct{}{}
	rs.inArrivalOrder = append(rs.inArrivalOrder, sub)
}

func (rs *subscriberSet) remove(sub Subscriber) {
	if !rs.has(sub) {
		return
	}
	delete(rs.members, sub)
	i := slices.Index(rs.inArrivalOrder, sub)
	rs.inArrivalOrder = slices.Delete(rs.inArrivalOrder, i, i+1)
}
