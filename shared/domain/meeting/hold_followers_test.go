package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

func showPageCommand(document string, page int) meeting.ShowPage {
	return meeting.ShowPage{Item: "alpha", PageRef: meeting.PageRef{Document: meeting.DocumentID(document), Page: page}}
}

// newMeetingWithReadAheadLimit returns an open meeting in which the member presents page 2 of the report and reading
// ahead is restricted.
func newMeetingWithReadAheadLimit(t testing.TB) *meetingFixture {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: member})
	w.mustDo(t, member, showPageCommand("report", 2))
	w.mustDo(t, chair, meeting.HoldFollowers{Item: "alpha", On: true})
	return w
}

// While reading ahead is restricted, the page limit is the furthest presented page of each document. The limit never
// decreases and applies only to delegates.
func TestReadAheadLimitRestrictsReadablePages(t *testing.T) {
	w := newMeetingWithReadAheadLimit(t)
	want := func(report, annex int) {
		t.Helper()
		r := w.state.LastReadablePage(delegate, "alpha", "report")
		a := w.state.LastReadablePage(delegate, "alpha", "annex")
		if r != report || a != annex {
			t.Errorf("bounds %d and %d, want %d and %d", r, a, report, annex)
		}
	}

	want(2, 0)
	w.mustDo(t, member, showPageCommand("report", 4))
	w.mustDo(t, member, showPageCommand("report", 3))
	want(4, 0)
	w.mustDo(t, member, showPageCommand("annex", 1))
	want(4, 1)

	for _, free := range []meeting.PersonID{member, chair, secondSecretary, secretary} {
		if n := w.state.LastReadablePage(free, "alpha", "report"); n != 0 {
			t.Errorf("%s is held at %d", free, n)
		}
	}

	if n := w.state.LastReadablePage(viceChair, "alpha", "report"); n != 4 {
		t.Errorf("who does not preside is held at %d", n)
	}
	if n := w.state.LastReadablePage(delegate, "gamma", "report"); n != 0 {
		t.Errorf("another item is held at %d", n)
	}

	w.mustDo(t, secretary, meeting.ReplaceDocument{
		Item:     "alpha",
		Document: "report",
		Hash:     fakeHash("d"),
		Name:     "d.pdf",
		Pages:    5,
		Bytes:    9,
	})

	w.mustDo(t, member, showPageCommand("report", 1))
	want(1, 1) // a new version resets the limit
	if events := w.mustDo(t, chair, meeting.HoldFollowers{Item: "alpha", On: true}); len(events) != 0 {
		t.Error("holding again is an event")
	}

	w.mustDo(t, chair, meeting.HoldFollowers{Item: "alpha"})
	want(0, 0)
	w.mustDo(t, secondSecretary, meeting.HoldFollowers{Item: "alpha", On: true})
	want(1, 0)
}

func TestReadAheadLimitEndsWithItem(t *testing.T) {
	for name, end := range map[string]meeting.Command{
		"done": meeting.SetItemState{Item: "alpha", To: meeting.Done}, "another": meeting.SetItemState{Item: "gamma", To: meeting.Running},
		"sitting": meeting.EndSitting{}, "closed": meeting.Close{},
	} {
		w := newMeetingWithReadAheadLimit(t)
		w.mustDo(t, chair, end)
		c := w.state.Contents["alpha"]
		if c.FollowersHeld || len(c.FurthestPages) > 0 || w.state.LastReadablePage(delegate, "alpha", "report") != 0 {
			t.Errorf("%s: %+v", name, c)
		}
	}

	w := newMeetingWithReadAheadLimit(t)
	w.mustDo(t, chair, meeting.PauseSitting{})
	if w.state.LastReadablePage(delegate, "alpha", "report") != 2 {
		t.Error("a break let everybody go")
	}

	wantRefusal(t, w, delegate, meeting.HoldFollowers{Item: "alpha"}, meeting.NotAllowed)
	wantRefusal(t, w, member, meeting.HoldFollowers{Item: "alpha"}, meeting.NotAllowed)
	wantRefusal(t, w, chair, meeting.HoldFollowers{Item: "gamma", On: true}, meeting.BadState)
	wantRefusal(t, w, outsider, meeting.HoldFollowers{Item: "alpha"}, meeting.NotFound)
}
