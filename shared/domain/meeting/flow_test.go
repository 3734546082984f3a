package meeting_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

func TestStartingAnItemShowsItsFirstPage(t *testing.T) {
	w := newOpenMeeting(t)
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
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.ReplaceDocument{Item: "alpha", Document: "report", Hash: fakeHash("c"), Name: "c.pdf", Pages: 1, Bytes: 9})
	if got := w.state.Contents["alpha"].Shown; got.Version != 1 {
		t.Errorf("version %d is shown", got.Version)
	}
	w.mustDo(t, chair, meeting.ShowPage{Item: "alpha", PageRef: meeting.PageRef{Document: "report", Version: 1, Page: 5}})
	if _, err := w.do(chair, meeting.ShowPage{Item: "alpha", PageRef: meeting.PageRef{Document: "report", Page: 5}}); refusalCode(err) != meeting.Invalid {
		t.Errorf("page 5 of the newest version, which has one: %v", err)
	}
	if _, err := w.do(secretary, meeting.RemoveDocument{Item: "alpha", Document: "report"}); refusalCode(err) != meeting.InUse {
		t.Errorf("the presented document was removed: %v", err)
	}
}

func TestItemTimerStopsDuringBreaks(t *testing.T) {
	w := newOpenMeeting(t)
	began := w.now
	wait := func(d time.Duration) { w.now = w.now.Add(d - time.Second) }
	wait(10 * time.Minute)
	w.mustDo(t, chair, meeting.PauseSitting{})
	wait(time.Hour)
	w.mustDo(t, chair, meeting.ResumeSitting{})
	wait(5 * time.Minute)
	if got := w.state.Items["alpha"].ElapsedTime(w.now.Add(time.Second)); got != 15*time.Minute {
		t.Errorf("%v used, since %v", got, began)
	}
	w.mustDo(t, chair, meeting.EndSitting{})
	if got := w.state.Items["alpha"]; got.ElapsedTime(w.now.Add(24*time.Hour)) != 15*time.Minute || got.State != meeting.Suspended {
		t.Errorf("%v used, %s", got.TimeSpent, got.State)
	}
}

func TestItemTimerIgnoresClockSetBack(t *testing.T) {
	i := meeting.AgendaItem{TimeSpent: time.Minute, RunningSince: meetingStartTime}
	if got := i.ElapsedTime(meetingStartTime.Add(-time.Hour)); got != time.Minute {
		t.Errorf("%v used", got)
	}
}

func TestItemNumbersAfterPublication(t *testing.T) {
	w := newOpenMeeting(t)
	add := func(id, before meeting.ItemID) string {
		w.mustDo(t, secretary, meeting.AddItem{ID: id, Before: before, Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Thêm"}})
		return w.state.ItemNumber(id)
	}
	for _, c := range []struct{ id, before, want string }{
		{"first", "alpha", "0a"}, {"second", "beta", "1a"}, {"third", "second", "1b"}, {"last", "", "7"},
	} {
		if got := add(meeting.ItemID(c.id), meeting.ItemID(c.before)); got != c.want {
			t.Errorf("%s before %q is number %s, want %s", c.id, c.before, got, c.want)
		}
	}
	w.mustDo(t, secretary, meeting.MoveItem{ID: "gamma", Before: "first"})
	if got := w.state.ItemNumber("gamma"); got != "3" {
		t.Errorf("a moved item became %s", got)
	}
	if got := w.state.Agenda[0]; got != "gamma" {
		t.Errorf("first is %s", got)
	}
}

func TestDraftItemNumbersFollowAgendaOrder(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.MoveItem{ID: "gamma", Before: "alpha"})
	w.mustDo(t, secretary, meeting.Publish{})
	for id, want := range map[meeting.ItemID]string{"gamma": "1", "alpha": "2", "beta": "3"} {
		if got := w.state.ItemNumber(id); got != want {
			t.Errorf("%s is number %s, want %s", id, got, want)
		}
	}
}

func TestSecretaryActsOnBehalfOfChair(t *testing.T) {
	w := newOpenMeeting(t)
	events := w.mustDo(t, secondSecretary, meeting.ShowPage{Item: "alpha", PageRef: meeting.PageRef{Document: "report", Page: 2}})
	if len(events) != 1 || events[0].By != secondSecretary || events[0].For != chair {
		t.Errorf("%+v", events)
	}
	w.mustDo(t, chair, meeting.AllowActing{Person: secondSecretary})
	if _, err := w.do(secondSecretary, meeting.EndSitting{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("acts on after it was ended: %v", err)
	}
}

func TestPassingTheChair(t *testing.T) {
	w := newOpenMeeting(t)
	events := w.mustDo(t, secondSecretary, meeting.PassChair{To: viceChair})
	if w.state.Presiding != viceChair || w.state.Contents["alpha"].Presenter != viceChair || events[0].For != chair {
		t.Errorf("presided by %s, presented by %s, for %s", w.state.Presiding, w.state.Contents["alpha"].Presenter, events[0].For)
	}
	if _, err := w.do(chair, meeting.EndSitting{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("the former chair ends the sitting: %v", err)
	}
	w.mustDo(t, chair, meeting.PassChair{To: chair}) // and takes it back
	if got := w.state.Sittings[0].Presided; len(got) != 3 {
		t.Errorf("presided: %v", got)
	}
}

func TestRemovingParticipantClearsPresenter(t *testing.T) {
	w := newOpenMeeting(t)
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

func TestReporterIsAddedToAudience(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.ChangeItem{ID: "beta", Type: meeting.ItemDecision, Details: meeting.ItemDetails{Title: "Beta", Reporter: delegate}})
	if !w.state.MaySeeItem(delegate, "beta") {
		t.Error("the reporter of a restricted item does not see it")
	}
	w.mustDo(t, secretary, meeting.ChangeItem{ID: "gamma", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Gamma", Reporter: guest}})
	if !w.state.MaySeeItem(guest, "gamma") || w.state.Items["gamma"].Details.Title != "Gamma" {
		t.Error("a guest who reports does not see his item, or the others lost its title")
	}
}

func TestTextLimits(t *testing.T) {
	w := newDraftMeeting(t)
	for _, c := range []meeting.Command{
		meeting.Describe{Description: meeting.Description{Title: strings.Repeat("ộ", meeting.MaxTitle+1)}},
		meeting.Describe{Description: meeting.Description{Title: "\u202e\u200b "}},
		meeting.Describe{Description: meeting.Description{Title: "x", Starts: meetingStartTime, Ends: meetingStartTime.Add(-time.Second)}},
		meeting.Describe{Description: meeting.Description{Title: "x", Starts: meetingStartTime.AddDate(500, 0, 0)}},
		meeting.AddItem{ID: "a/b", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "x"}},
		meeting.AddItem{ID: "delta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "x"}, Minutes: meeting.MaxMinutes + 1},
		meeting.AttachDocument{Item: "alpha", Document: "draft", Hash: strings.ToUpper(fakeHash("a")), Name: "x", Pages: 1, Bytes: 1},
		meeting.AttachDocument{Item: "alpha", Document: "draft", Hash: fakeHash("a"), Name: "x", Pages: meeting.MaxPages + 1, Bytes: 1},
		meeting.AttachDocument{Item: "alpha", Document: "draft", Hash: fakeHash("a"), Name: "x", Pages: 1, Bytes: meeting.MaxBytes + 1},
	} {
		if _, err := w.do(secretary, c); refusalCode(err) != meeting.Invalid {
			t.Errorf("%+v: %v", c, err)
		}
	}
	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "  Phie\u0302n   ho\u0323p\n"}})
	if w.state.Title != "Phiên họp" {
		t.Errorf("title %q", w.state.Title)
	}
}
