package meeting_test

import (
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func TestReporterPresentsWhenItemStarts(t *testing.T) { // [C13]
	mark := func(as attendance.Presence) meeting.Command {
		return meeting.RecordPresence{People: []meeting.PersonID{member}, As: as}
	}
	declined := meeting.GiveRSVP{Person: member, Reply: meeting.Absent, Reason: "Đi công tác"}
	standIn := meeting.SetParticipant{Participant: meeting.Participant{Person: "deputy", Name: "Dự thay", StandInFor: member}}
	for name, c := range map[string]struct {
		reporter, want meeting.PersonID
		before         []meeting.Command
	}{
		"no reporter":       {"", chair, nil},
		"member":            {member, member, nil},
		"guest":             {guest, guest, nil},
		"absent":            {member, chair, []meeting.Command{mark(attendance.Absent)}},
		"declined":          {member, chair, []meeting.Command{declined}},
		"declined but came": {member, member, []meeting.Command{declined, mark(attendance.Present)}},
		"stand-in":          {member, "deputy", []meeting.Command{standIn, mark(attendance.Absent)}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newMeetingBeforeRollCall(t)
			w.mustDo(t, secretary, meeting.ChangeItem{
				ID:      "gamma",
				Type:    meeting.ItemReport,
				Details: meeting.ItemDetails{Title: "Gamma", Reporter: c.reporter},
			})

			for _, command := range c.before {
				w.mustDo(t, secretary, command)
			}

			w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
			if got := w.state.Contents["gamma"].Presenter; got != c.want {
				t.Errorf("%q presents, want %q", got, c.want)
			}
		})
	}
}

func TestStartingAnItemShowsItsFirstPage(t *testing.T) {
	w := newMeetingBeforeRollCall(t)
	c := w.state.Contents["alpha"]
	if want := (meeting.PageRef{Document: "report", Version: 1, Page: 1}); c.Shown != want || c.Presenter != chair {
		t.Errorf("shown %+v, presented by %s", c.Shown, c.Presenter)
	}

	// The presented page is kept when the item resumes.
	w.mustDo(t, chair, meeting.ShowPage{Item: "alpha", PageRef: meeting.PageRef{Document: "annex", Page: 2}})
	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running, Previous: meeting.Suspended})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	if got := w.state.Contents["alpha"].Shown; got.Document != "annex" || got.Page != 2 {
		t.Errorf("shown %+v", got)
	}
}

func TestReplacedDocumentStaysOnTheScreen(t *testing.T) {
	w := newMeetingBeforeRollCall(t)
	w.mustDo(t, secretary, meeting.ReplaceDocument{
		Item:     "alpha",
		Document: "report",
		Hash:     fakeHash("c"),
		Name:     "c.pdf",
		Pages:    1,
		Bytes:    9,
	})

	if got := w.state.Contents["alpha"].Shown; got.Version != 1 {
		t.Errorf("version %d is shown", got.Version)
	}

	w.mustDo(t, chair, meeting.ShowPage{Item: "alpha", PageRef: meeting.PageRef{Document: "report", Version: 1, Page: 5}})
	_, err := w.do(chair, meeting.ShowPage{Item: "alpha", PageRef: meeting.PageRef{Document: "report", Page: 5}})
	if refusalCode(err) != meeting.Invalid {
		t.Errorf("page 5 of the newest version, which has one: %v", err)
	}
	if _, err := w.do(secretary, meeting.RemoveDocument{Item: "alpha", Document: "report"}); refusalCode(err) != meeting.InUse {
		t.Errorf("the presented document was removed: %v", err)
	}
}

func TestRemovingParticipantClearsPresenter(t *testing.T) {
	w := newMeetingBeforeRollCall(t)
	w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: member})
	w.mustDo(t, delegate, meeting.RequestPresenter{Item: "alpha"})
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: member})
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: delegate})
	if c := w.state.Contents["alpha"]; c.Presenter != "" || len(c.PresenterRequests) > 0 {
		t.Errorf("presented by %q, wished by %v", c.Presenter, c.PresenterRequests)
	}
	if w.state.MaySeeItem(member, "beta") {
		t.Error("a removed person sees a restricted item")
	}
}

func TestStateCopiesDoNotSharePresenterRequests(t *testing.T) {
	ask := func(s meeting.State, who meeting.PersonID) meeting.State {
		return meeting.Apply(s, meeting.Event{Stream: meeting.ItemStream("alpha"), Body: meeting.PresenterRequested{Person: who}})
	}
	s := ask(ask(ask(newMeetingBeforeRollCall(t).state, "a"), "b"), "c")
	predicted := ask(s, member)
	ask(s, delegate) // the server's event in the meantime
	if got := predicted.Contents["alpha"].PresenterRequests[3]; got != member {
		t.Errorf("the predicted wish became %s's", got)
	}
}
