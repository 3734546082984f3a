//go:build !js

package desk

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

func TestDocumentDeadline(t *testing.T) {
	hanoi := time.FixedZone("", 7*3600)
	at := func(month time.Month, d, h int) time.Time { return time.Date(2026, month, d, h, 0, 0, 0, hanoi) }
	for _, c := range []struct {
		kind         string
		starts, want time.Time
	}{
		{"Phiên họp thường kỳ", at(11, 26, 8), at(11, 20, 0)},         // Thursday -> Friday, because the 24th is a holiday
		{"Phiên họp thường kỳ", at(11, 23, 8), at(11, 18, 0)},         // Monday -> Wednesday
		{"Phiên họp thường kỳ", at(11, 22, 8), at(11, 18, 0)},         // Sunday
		{"Phiên họp đột xuất", at(11, 23, 14), at(11, 20, 0)},         // Monday -> Friday
		{"Kỳ họp bất thường", at(12, 1, 8), at(11, 30, 0)},            // across a month boundary
		{"", at(1, 2, 0), time.Date(2025, 12, 29, 0, 0, 0, 0, hanoi)}, // across New Year's Day, a holiday
	} {
		if got, _ := documentDeadline(nil, c.kind, c.starts); !got.Equal(c.want) {
			t.Errorf("%s %v: due %v, want %v", c.kind, c.starts, got, c.want)
		}
	}

	if day, _ := documentDeadline(nil, "", time.Time{}); !day.IsZero() || isAfterDay(time.Now(), day) {
		t.Error("an unscheduled meeting has a document deadline")
	}
	if day := at(11, 23, 0); isAfterDay(at(11, 23, 23), day) || !isAfterDay(at(11, 24, 0), day) {
		t.Error("the due day itself is in time, the next one is not")
	}
}

// Late documents and items without a reporter are warnings and do not block publishing.
func TestPublishChecksForDeadlineAndReporters(t *testing.T) {
	starts := time.Date(2026, 11, 19, 8, 0, 0, 0, time.Local)
	doc := func(id string, at ...time.Time) meeting.Document {
		d := meeting.Document{ID: meeting.DocumentID(id)}
		for n, t := range at {
			d.Versions = append(d.Versions, meeting.Version{Number: n + 1, Hash: id, At: t})
		}
		return d
	}

	intime := starts.AddDate(0, 0, -3)
	late := starts.AddDate(0, 0, -2)
	s := meeting.State{
		Description: meeting.Description{Title: "x", Starts: starts},
		Phase:       meeting.Draft,
		Agenda:      []meeting.ItemID{"1", "2", "3"},
		People: map[meeting.PersonID]meeting.Participant{
			"me":  {Person: "me", Roles: []meeting.Role{meeting.Secretary, meeting.Chair}},
			"you": {Person: "you", Member: true, Chairman: true},
		},
		Items: map[meeting.ItemID]meeting.AgendaItem{
			"1": {ID: "1", Kind: meeting.ItemReport, State: meeting.Waiting, Details: meeting.ItemDetails{Title: "a", Reporter: "you"}},
			"2": {ID: "2", Kind: meeting.ItemDiscuss, State: meeting.Waiting, Details: meeting.ItemDetails{Title: "b"}},
			"3": {ID: "3", Kind: meeting.ItemOther, State: meeting.Waiting, Details: meeting.ItemDetails{Title: "c"}}},
		Contents: map[meeting.ItemID]meeting.Content{
			"1": {Documents: []meeting.Document{doc("a", intime), doc("b", intime, late)}},
			"2": {Documents: []meeting.Document{doc("c", late)}},
			"3": {Documents: []meeting.Document{doc("d", intime)}},
		},
	}

	v := session.View{Meetings: map[string]meeting.State{"m": s}}
	v.Me.ID = "me"

	got := buildEditorView(v, "m", nil, starts)
	if !got.DocumentDeadlinePassed || got.WorkingDaysFromDeadlineToMeeting != 3 || !got.CanPublish {
		t.Errorf("overdue %t, %d days, can be sent %t", got.DocumentDeadlinePassed, got.WorkingDaysFromDeadlineToMeeting, got.CanPublish)
	}

	want := []PublishProblem{
		{MessageKey: "desk.lacking_reporter", Count: 1, Items: []meeting.ItemID{"2"}},
		{MessageKey: "desk.late_documents", Count: 2, Items: []meeting.ItemID{"1", "2"}},
		{MessageKey: "desk.lacking_issuing"},
	}
	if !slices.EqualFunc(got.PublishProblems, want, func(a, b PublishProblem) bool {
		return a.MessageKey == b.MessageKey &&
			a.Count == b.Count &&
			a.BlocksPublishing == b.BlocksPublishing &&
			slices.Equal(a.Items, b.Items)
	}) {
		t.Errorf("checks %+v, want %+v", got.PublishProblems, want)
	}
}

func TestProposedSubmissionDeadlineIsNeverInThePast(t *testing.T) {
	day := func(d int) time.Time { return time.Date(2026, 10, d, 0, 0, 0, 0, workday.VietnamTimeZone) }
	starts := day(20).Add(8 * time.Hour) // a Tuesday; documents are due on Thursday the 15th
	for today, want := range map[int]int{12: 15, 15: 15, 16: 19, 18: 19, 19: 19, 20: 20, 22: 22} {
		if got := proposeSubmissionDeadline(workday.Calendar{}, day(15), starts, day(today).Add(7*time.Hour)); !got.Equal(day(want)) {
			t.Errorf("on the %dth: %v, want the %dth", today, got, want)
		}
	}
}
