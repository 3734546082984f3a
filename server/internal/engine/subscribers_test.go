package engine

import (
	"slices"
	"testing"
)

type numberedSubscriber struct {
	Subscriber
	n int
}

func TestSubscriberSetKeepsArrivalOrder(t *testing.T) {
	var rs subscriberSet
	rs.remove(numberedSubscriber{n: 1})
	for _, n := range []int{1, 2, 3, 4, 2} {
		rs.add(numberedSubscriber{n: n})
	}

	rs.remove(numberedSubscriber{n: 1})
	rs.remove(numberedSubscriber{n: 3})
	rs.add(numberedSubscriber{n: 1})

	want := []Subscriber{numberedSubscriber{n: 2}, numberedSubscriber{n: 4}, numberedSubscriber{n: 1}}
	if got := slices.Collect(rs.all()); !slices.Equal(got, want) || rs.len() != 3 || rs.has(numberedSubscriber{n: 3}) {
		t.Errorf("%v, %d", got, rs.len())
	}
}
