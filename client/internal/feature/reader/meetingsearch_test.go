package reader

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// If an agenda item becomes hidden after a search, the number of matching pages must no longer include that item's
// pages. This applies even if the result list showed no hit from that item.
func TestPageCountExcludesHiddenItems(t *testing.T) { // [H24a]
	state := func(restricted bool) meeting.State {
		return meeting.State{
			Phase:  meeting.Published,
			People: map[meeting.PersonID]meeting.Participant{"a": {Person: "a"}},
			Agenda: []meeting.ItemID{"i1", "i2"},
			Items:  map[meeting.ItemID]meeting.AgendaItem{"i1": {}, "i2": {Restricted: restricted}},
		}
	}

	page := func(n int) protocol.MeetingHit {
		return protocol.MeetingHit{In: protocol.HitInPage, Item: "i1", Page: n}
	}

	found := protocol.MeetingMatch{Hits: []protocol.MeetingHit{page(1), page(2), page(3)}, Pages: 7}
	for _, c := range []struct {
		name      string
		then, now meeting.State
		pages     int
	}{
		{"closed since", state(false), state(true), 3},
		{"closed before", state(true), state(true), 7},
		{"never closed", state(false), state(false), 7},
		{"closed, nobody knows when", meeting.State{}, state(true), 3},
		{"not closed, nothing known of then", meeting.State{}, state(false), 7},
	} {
		if left := removeHiddenHits(c.then, c.now, "a", found); left.Pages != c.pages || len(left.Hits) != 3 {
			t.Errorf("%s: %d pages and %d hits", c.name, left.Pages, len(left.Hits))
		}
	}
}
