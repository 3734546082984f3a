package engine

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
)

func TestOfficialNoticesReachOnlyTheAudienceAndExpire(t *testing.T) {
	const day = 24 * time.Hour
	closed := time.Date(2026, 11, 23, 10, 0, 0, 0, time.UTC)
	minutes := official.Version{Version: 1, State: official.Submitted, CommentsUntil: closed.Add(2 * day)}
	issued := official.Version{Version: 1, State: official.Issued, Issued: official.Action{At: closed}}

	s := meeting.State{
		Phase:    meeting.Closed,
		Sittings: []meeting.Sitting{{Started: closed.Add(-time.Hour), Ended: closed}},
		People: map[meeting.PersonID]meeting.Participant{
			"secretary": {Person: "secretary", Roles: []meeting.Role{meeting.Secretary}},
			"chair":     {Person: "chair", Roles: []meeting.Role{meeting.Chair}},
			"insider":   {Person: "insider"},
			"member":    {Person: "member"},
			"guest":     {Person: "guest", Roles: []meeting.Role{meeting.Guest}},
		},
		Agenda: []meeting.ItemID{"closed"},
		Items:  map[meeting.ItemID]meeting.AgendaItem{"closed": {Restricted: true, Audience: []meeting.PersonID{"chair", "insider"}}},
		Contents: map[meeting.ItemID]meeting.Content{
			"closed": {Official: official.Documents{{Kind: official.Minutes, Versions: []official.Version{minutes}}}},
		},
		Official: official.Documents{{Kind: official.Notice, Versions: []official.Version{issued}}},
	}

	var body meetingSummaryBody
	stored, err := summaryOf("m", s)
	if err != nil || json.Unmarshal(stored, &body) != nil {
		t.Fatalf("summary %s: %v", stored, err)
	}

	for _, c := range []struct {
		person string
		after  time.Duration
		want   string
	}{
		{"secretary", day, "[minutes//submit notice//read]"},
		{"secretary", 8 * day, "[minutes//submit notice//read]"},
		{"secretary", 15 * day, "[notice//read]"},
		{"chair", 100 * day, "[notice//read minutes/closed/approve]"},
		{"insider", day, "[notice//read minutes/closed/comment]"},
		{"insider", 2 * day, "[notice//read]"},
		{"member", day, "[notice//read]"},
		{"guest", day, "[]"},
		{"stranger", day, "[]"},
	} {
		var got []string
		for _, n := range body.officialNoticesFor(c.person, roster.State{}, "", closed.Add(c.after)) {
			got = append(got, fmt.Sprintf("%s/%s/%s", n.Kind, n.Item, n.Step))
		}
		if fmt.Sprint(got) != c.want {
			t.Errorf("%s after %s: got %s, want %s", c.person, c.after, got, c.want)
		}
	}
}

func TestNoticeOfConclusionsWaitsAfterTheMinutesAreIssued(t *testing.T) {
	closed := time.Date(2026, 11, 23, 10, 0, 0, 0, time.UTC)
	s := meeting.State{
		Phase:    meeting.Closed,
		Sittings: []meeting.Sitting{{Started: closed.Add(-time.Hour), Ended: closed}},
		People:   map[meeting.PersonID]meeting.Participant{"secretary": {Roles: []meeting.Role{meeting.Secretary}}},
		Agenda:   []meeting.ItemID{"road"},
		Items:    map[meeting.ItemID]meeting.AgendaItem{"road": {State: meeting.Done}},
		Official: official.Documents{{Kind: official.Minutes, Versions: []official.Version{{Version: 1, State: official.Issued}}}},
	}

	for conclusions, want := range []int{0, 1} {
		s.Contents = map[meeting.ItemID]meeting.Content{"road": {Conclusions: []meeting.Conclusion{{Text: "Thống nhất"}}[:conclusions]}}
		got := unsubmittedNoticesOf(s, closed)
		if len(got) != want || (want == 1 && (got[0].Type != official.Notice || len(got[0].Groups[0].People) != 1)) {
			t.Errorf("with %d conclusions: %+v", conclusions, got)
		}
	}
}
