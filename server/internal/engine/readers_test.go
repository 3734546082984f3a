package engine

import (
	"slices"
	"testing"
)

type numbered struct {
	Subscriber
	n int
}

func TestSubscriberSetKeepsArrivalOrder(t *testing.T) {
	var rs subscriberSet
	rs.remove(numbered{n: 1})
	for _, n := range []int{1, 2, 3, 4, 2} {
		rs.add(numbered{n: n})
	}
	rs.remove(numbered{n: 1})
	rs.remove(numbered{n: 3})
	rs.add(numbered{n: 1})
	want := []Subscriber{numbered{n: 2}, numbered{n: 4}, numbered{n: 1}}
	if got := slices.Collect(rs.all()); !slices.Equal(got, want) || rs.len() != 3 || rs.has(numbered{n: 3}) {
		t.Errorf("%v, %d", got, rs.len())
	}
}
