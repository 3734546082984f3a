package web_test

import (
	"testing"
	"time"

	api "phonghop/server/internal/web/integration"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// replaceDocument adds a version with the given file name to a document of the test meeting.
func (d *testDevice) replaceDocument(item meeting.ItemID, document meeting.DocumentID, name string) {
	d.t.Helper()
	d.runCommand(testMeetingID, meeting.ReplaceDocument{
		Item:     item,
		Document: document,
		Name:     name,
		Hash:     d.upload(name, servertest.PDF(name, 1)).Hash,
	})
}

func TestMeetingListFindsWhatChangedSince(t *testing.T) { // [I6]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)

	s := newOtherSystem(secretary, "a")
	chair := newSignedInDevice(t, r, servertest.Chair)
	run := func(d *testDevice, c meeting.Command) func() { return func() { d.runCommand(testMeetingID, c) } }
	for _, step := range []struct {
		name     string
		do       func()
		isListed bool
	}{
		{"nothing", func() {}, false},
		{"a new date", run(secretary, meeting.Reschedule{Starts: r.Now().Add(time.Hour), Reason: "Bão"}), true},
		{"a new version", func() { secretary.replaceDocument("open", "d1", "a.pdf") }, true},
		{"a restart", func() {
			r.Stop()
			r.Start()
		}, false},
		{"a version in a restricted item", func() { secretary.replaceDocument("closed", "d2", "b.pdf") }, false},
		{"a document's title", run(secretary, meeting.RetitleDocument{Item: "open", Document: "d1", Title: "Mới"}), true},
		{
			"an item's title",
			run(secretary, meeting.ChangeItem{ID: "open", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Mới"}}),
			true,
		},
		{"the opening", run(chair, meeting.OpenSitting{}), true},
		{"the start of an item", run(chair, meeting.SetItemState{Item: "open", To: meeting.Running}), true},
		{"an unapproved conclusion", run(secretary, meeting.RecordConclusion{Item: "open", Text: "Thống nhất"}), false},
		{"its approval", run(chair, meeting.ApproveConclusion{Item: "open", Number: 1}), true},
	} {
		r.AdvanceClock(time.Minute)
		since := r.Now().Add(-time.Second).UTC().Format(time.RFC3339)
		step.do()
		if got := s.meetingIDs("updated_since=" + since); (got == testMeetingID) != step.isListed {
			t.Errorf("after %s: %q", step.name, got)
		}
	}

	if m := getAPI[api.MeetingPage](s, "/meetings").ok.Meetings[0]; r.Now().Sub(m.UpdatedAt).Abs() > time.Minute {
		t.Errorf("updated at %v", m.UpdatedAt)
	}
}
