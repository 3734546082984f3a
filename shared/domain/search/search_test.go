package search_test

import (
	"reflect"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/search"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func mustParseQuery(t *testing.T, input string) text.Query {
	t.Helper()
	q, ok := text.ParseQuery(input)
	if !ok {
		t.Fatalf("%q is no query", input)
	}
	return q
}

// Hits are filtered by the visibility rules of the meeting state.
func TestFindRespectsVisibility(t *testing.T) { // [H24a]
	s := meeting.State{
		Description: meeting.Description{Title: "Phiên họp thường kỳ", Kind: "Thường kỳ"},
		Phase:       meeting.Published,
		People:      map[meeting.PersonID]meeting.Participant{"a": {Person: "a"}, "b": {Person: "b"}},
		Agenda:      []meeting.ItemID{"i1", "i2"},
		Items: map[meeting.ItemID]meeting.AgendaItem{"i1": {ID: "i1", Details: meeting.ItemDetails{Title: "Dự toán"}},
			"i2": {ID: "i2", Restricted: true, Audience: []meeting.PersonID{"a"}}},
		Contents: map[meeting.ItemID]meeting.Content{"i2": {
			Details:     meeting.ItemDetails{Title: "Nhân sự", Unit: "Sở Nội vụ"},
			Documents:   []meeting.Document{{ID: "d1", Title: "Tờ trình nhân sự", Versions: []meeting.Version{{Number: 1}, {Number: 2}}}},
			Conclusions: []meeting.Conclusion{{Text: "Chưa thống nhất."}, {Text: "Thống nhất phương án nhân sự."}},
		}},
	}

	index := search.New(s)
	count := func(who meeting.PersonID, typed string, limit int) int {
		return len(index.Find(s, who, mustParseQuery(t, typed), limit))
	}
	a := count("a", "nhan su", 9)
	b := count("b", "nhan su", 9)

	few := count("a", "nhan su", 2)
	if a != 3 || b != 0 || few != 2 {
		t.Errorf("found %d, %d and %d places", a, b, few)
	}
	if count("b", "thường kỳ", 9) != 2 || count("b", "thương kỳ", 9) != 0 || count("a", "chưa", 9) != 0 {
		t.Error("accents or an earlier conclusion")
	}
	if q := mustParseQuery(t, "noi vu"); !index.MatchesUnit(s, "a", q) || index.MatchesUnit(s, "b", q) {
		t.Error("the unit of an item is known to others than its audience")
	}

	got := index.Find(s, "a", mustParseQuery(t, "to trinh"), 9)
	if len(got) != 1 ||
		!reflect.DeepEqual(got[0], protocol.MeetingHit{
			In:       protocol.HitInDocument,
			Item:     "i2",
			Number:   "2",
			Title:    "Tờ trình nhân sự",
			Document: "d1",
			Version:  2,
			Excerpt:  protocol.Excerpt{Match: "Tờ trình", After: "nhân sự"},
		}) {
		t.Errorf("the place: %+v", got)
	}
}
