package meeting_test

import (
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
)

func TestSubmissionIsPlacedBeforeItsAnnex(t *testing.T) {
	w := newOpenMeeting(t)
	before := len(w.state.Contents["gamma"].Documents)
	attach := func(id meeting.DocumentID, kind string) meeting.Command {
		return meeting.AttachDocument{Item: "gamma", Document: id, Type: kind, Hash: fakeHash("c"), Name: "c.pdf", Pages: 1, Bytes: 9}
	}
	retitle := func(id meeting.DocumentID, title, kind string) meeting.Command {
		return meeting.RetitleDocument{Item: "gamma", Document: id, Title: title, Type: kind}
	}
	for _, step := range []struct {
		command meeting.Command
		want    string
	}{
		{attach("a1", "Phụ lục"), "a1"},
		{attach("a2", "Phụ lục"), "a1 a2"},
		{attach("s1", "Tờ trình"), "s1 a1 a2"},
		{attach("s2", "Tờ trình"), "s1 a1 a2 s2"}, // the annexes already have a submission
		{meeting.MoveDocument{Item: "gamma", Document: "a1", Before: "s1"}, "a1 s1 a2 s2"},
		{retitle("s1", "Tờ trình 12", "Tờ trình"), "a1 s1 a2 s2"}, // the secretary's order stays
		{attach("r", "Báo cáo"), "a1 s1 a2 s2 r"},
		{retitle("a1", "Biểu", ""), "a1 s1 a2 s2 r"},
		{retitle("a1", "Biểu", "Phụ lục"), "s1 a1 a2 s2 r"},
	} {
		w.mustDo(t, secretary, step.command)
		var got []string
		for _, d := range w.state.Contents["gamma"].Documents[before:] {
			got = append(got, string(d.ID))
		}
		if strings.Join(got, " ") != step.want {
			t.Fatalf("after %+v: %v, want %s", step.command, got, step.want)
		}
	}
}

func TestMoveDocumentToSamePosition(t *testing.T) {
	w := newDraftMeeting(t)
	for _, c := range []meeting.MoveDocument{
		{Item: "alpha", Document: "annex"},
		{Item: "alpha", Document: "report", Before: "annex"},
		{Item: "alpha", Document: "report", Before: "report"},
	} {
		if events := w.mustDo(t, secretary, c); len(events) > 0 {
			t.Errorf("%+v: %d events", c, len(events))
		}
	}

	if events := w.mustDo(t, secretary, meeting.MoveDocument{Item: "alpha", Document: "annex", Before: "report"}); len(events) != 1 {
		t.Errorf("a real move: %d events", len(events))
	}
}

func TestDocumentWithoutVersionsFromADamagedSnapshot(t *testing.T) {
	w := newOpenMeeting(t)
	s, err := w.state.Restore(meeting.ItemStream("gamma"), []byte(
		`{"details":{"title":"Gamma"},"documents":[{"id":"report","title":"x","versions":null}]}`,
	))
	if err != nil {
		t.Fatal(err)
	}

	events, err := meeting.Decide(s, actor(chair), meeting.SetItemState{Item: "gamma", To: meeting.Running}, meetingStartTime)
	if err != nil {
		t.Fatal(err)
	}

	for _, e := range events {
		s = meeting.Apply(s, e)
	}

	s = meeting.Apply(s, meeting.Event{
		Stream: meeting.ItemStream("gamma"),
		Body:   meeting.DocumentReplaced{Document: "report", Hash: fakeHash("c"), Pages: 2},
	})
	if d, _ := s.Contents["gamma"].Document("report"); d.LatestVersion().Number != 1 {
		t.Errorf("the first version became %d", d.LatestVersion().Number)
	}
}

func TestMoveDocumentToAnotherItem(t *testing.T) {
	w := newDraftMeeting(t)
	report, _ := w.state.Contents["alpha"].Document("report")
	away := meeting.MoveDocument{Item: "alpha", Document: "report", To: "gamma"}

	got := commandPermissionOutcome(w.state, secretary, meeting.MoveDocument{Item: "alpha", Document: "report", To: "removed"})
	if got != "not_found" {
		t.Errorf("to an item that is gone: %s", got)
	}

	w.mustDo(t, secretary, away)
	moved, _ := w.state.Contents["gamma"].Document("report")

	_, stays := w.state.Contents["alpha"].Document("report")
	if stays || len(moved.Versions) != len(report.Versions) || len(w.mustDo(t, secretary, away)) > 0 {
		t.Errorf("moved: %+v; it stays: %t, or the repetition has events", moved, stays)
	}

	w.mustDo(t, secretary, meeting.MoveDocument{Item: "gamma", Document: "report", To: "alpha", Before: "annex"})
	if w.state.Contents["alpha"].Documents[0].ID != "report" {
		t.Errorf("after moving back: %+v", w.state.Contents["alpha"].Documents)
	}

	w.mustDo(t, secretary, meeting.SetDocumentHandling{Item: "alpha", Document: "annex", Handling: meeting.Handling{NoDownload: true}})
	if got := commandPermissionOutcome(w.state, secretary, meeting.MoveDocument{
		Item:     "alpha",
		Document: "annex",
		To:       "gamma",
	}); got != "bad_state" {
		t.Errorf("a confidential document: %s", got)
	}

	w.mustDo(t, secretary, meeting.Publish{})
	if got := commandPermissionOutcome(w.state, secretary, away); got != "bad_state" {
		t.Errorf("after publication: %s", got)
	}
}
