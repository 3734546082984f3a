package meeting_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func callGuestsIn(item meeting.ItemID, who ...meeting.PersonID) meeting.SetGuestPresence {
	return meeting.SetGuestPresence{Item: item, People: who, As: attendance.CalledIntoRoom}
}

func setGuestPresence(item meeting.ItemID, presence attendance.Presence, who ...meeting.PersonID) meeting.SetGuestPresence {
	return meeting.SetGuestPresence{Item: item, People: who, As: presence}
}

// guestHistory returns the recorded presences of an item's guest, in order.
func guestHistory(w *meetingFixture, item meeting.ItemID, who meeting.PersonID) (out []attendance.Presence) {
	for _, m := range w.state.Items[item].Guests[who] {
		out = append(out, m.As)
	}
	return out
}

func wantGuestHistory(t *testing.T, w *meetingFixture, item meeting.ItemID, who meeting.PersonID, want ...attendance.Presence) {
	t.Helper()
	if got := guestHistory(w, item, who); !slices.Equal(got, want) {
		t.Errorf("%s on %s: %v, want %v", who, item, got, want)
	}
}

func TestCalledGuestArrivesAndLeavesWhenItemEnds(t *testing.T) { // [C23]
	w := newOpenMeeting(t)
	events := w.mustDo(t, chair, callGuestsIn("alpha"))

	want := meeting.GuestPresenceSet{ID: "alpha", People: []meeting.PersonID{invitedPerson}, As: attendance.CalledIntoRoom}
	if len(events) != 1 || events[0].Item != "" || !cmp.Equal(events[0].Body, meeting.Body(want)) {
		t.Errorf("called: %+v", events)
	}
	if again := w.mustDo(t, chair, callGuestsIn("alpha")); len(again) != 0 {
		t.Errorf("called twice: %+v", again)
	}

	w.now = w.now.Add(2 * time.Minute)
	w.mustDo(t, invitedPerson, setGuestPresence("alpha", attendance.Present, invitedPerson))
	came := w.now
	if again := w.mustDo(t, chair, callGuestsIn("alpha", invitedPerson)); len(again) != 0 {
		t.Errorf("called while he is in: %+v", again)
	}

	w.now = w.now.Add(20 * time.Minute)
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Done})
	wantGuestHistory(t, w, "alpha", invitedPerson, attendance.CalledIntoRoom, attendance.Present, attendance.Left)

	marks := w.state.Items["alpha"].Guests[invitedPerson]
	if !marks[1].At.Equal(came) || !marks[2].At.Equal(w.now) {
		t.Errorf("in at %v and out at %v, want %v and %v", marks[1].At, marks[2].At, came, w.now)
	}
	if late, err := w.do(invitedPerson, setGuestPresence("alpha", attendance.Present, invitedPerson)); err != nil || len(late) != 0 {
		t.Errorf("a tap that was on its way: %v, %v", late, err)
	}
}

// A guest is dismissed whenever the item, or their invitation to it, ends.
func TestGuestIsDismissedWhenItemOrInvitationEnds(t *testing.T) {
	for name, do := range map[string]func(w *meetingFixture){
		"the chair": func(w *meetingFixture) { w.mustDo(t, secondSecretary, setGuestPresence("alpha", attendance.Left)) },
		"suspending": func(w *meetingFixture) {
			w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Suspended})
		},
		"the next item":    func(w *meetingFixture) { w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running}) },
		"the sitting":      func(w *meetingFixture) { w.mustDo(t, chair, meeting.EndSitting{}) },
		"the meeting":      func(w *meetingFixture) { w.mustDo(t, chair, meeting.Close{}) },
		"being taken off":  func(w *meetingFixture) { w.mustDo(t, secretary, meeting.RemoveParticipant{Person: invitedPerson}) },
		"another audience": func(w *meetingFixture) { w.mustDo(t, secretary, meeting.SetAudience{ID: "alpha"}) },
		"postponing": func(w *meetingFixture) {
			w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Postponed, Reason: "Chưa đủ hồ sơ"})
		},
	} {
		w := newOpenMeeting(t)
		w.mustDo(t, secretary, setGuestPresence("alpha", attendance.Present))
		do(w)
		if got := guestHistory(w, "alpha", invitedPerson); !slices.Equal(got, []attendance.Presence{attendance.Present, attendance.Left}) {
			t.Errorf("%s: %v", name, got)
		}
	}

	w := newOpenMeeting(t)
	w.mustDo(t, secretary, setGuestPresence("alpha", attendance.Present))
	w.mustDo(t, chair, meeting.PauseSitting{})
	wantGuestHistory(t, w, "alpha", invitedPerson, attendance.Present)
}

func TestGuestOfConsecutiveItemsStays(t *testing.T) {
	w := newOpenMeeting(t)
	both := []meeting.PersonID{guest, invitedPerson}
	for _, item := range []meeting.ItemID{"alpha", "gamma"} {
		w.mustDo(t, secretary, meeting.SetAudience{ID: item, Audience: both})
	}

	w.mustDo(t, chair, callGuestsIn("alpha"))
	w.mustDo(t, invitedPerson, setGuestPresence("alpha", attendance.Present, invitedPerson))
	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	wantGuestHistory(t, w, "alpha", invitedPerson, attendance.CalledIntoRoom, attendance.Present, attendance.Left)
	wantGuestHistory(t, w, "gamma", invitedPerson, attendance.Present)
	wantGuestHistory(t, w, "gamma", guest, attendance.CalledIntoRoom)
}

func TestInvalidGuestCallsAreRefused(t *testing.T) {
	w := newOpenMeeting(t)
	for name, c := range map[string]struct {
		who  meeting.PersonID
		c    meeting.SetGuestPresence
		want meeting.Code
	}{
		"by a member":               {member, callGuestsIn("alpha"), meeting.NotAllowed},
		"by a secretary, unallowed": {secretary, callGuestsIn("alpha"), meeting.NotAllowed},
		"by the guest himself":      {invitedPerson, callGuestsIn("alpha", invitedPerson), meeting.NotAllowed},
		"in without being called":   {invitedPerson, setGuestPresence("alpha", attendance.Present, invitedPerson), meeting.BadState},
		"in for another":            {invitedPerson, setGuestPresence("alpha", attendance.Present, guest), meeting.NotAllowed},
		"no such item":              {chair, callGuestsIn("nothing"), meeting.NotFound},
		"no such person":            {chair, callGuestsIn("alpha", "nobody"), meeting.NotFound},
		"a member called in":        {chair, callGuestsIn("alpha", member), meeting.NotFound},
		"a guest of nothing":        {chair, callGuestsIn("alpha", guest), meeting.NotFound},
		"on the telephone":          {chair, setGuestPresence("alpha", attendance.AttendsByPhone), meeting.Invalid},
		"too many": {
			chair,
			callGuestsIn("alpha", slices.Repeat([]meeting.PersonID{invitedPerson}, meeting.MaxParticipants+1)...),
			meeting.TooMany,
		},
	} {
		if events, err := w.do(c.who, c.c); refusalCode(err) != c.want || len(events) > 0 {
			t.Errorf("%s: %v, %v, want %s", name, events, err, c.want)
		}
	}

	w.mustDo(t, secretary, meeting.SetAudience{ID: "gamma", Audience: []meeting.PersonID{invitedPerson}})
	if _, err := w.do(chair, callGuestsIn("gamma")); refusalCode(err) != meeting.BadState {
		t.Errorf("to an item that does not run: %v", err)
	}

	for n := range attendance.MaxPresences {
		w.mustDo(t, chair, setGuestPresence("alpha", []attendance.Presence{attendance.CalledIntoRoom, attendance.Left}[n%2]))
	}

	if _, err := w.do(chair, callGuestsIn("alpha")); refusalCode(err) != meeting.TooMany {
		t.Errorf("in and out for ever: %v", err)
	}
}

// findBrokenGuestInvariant returns the first guest invariant that the state violates, or "".
func findBrokenGuestInvariant(s meeting.State) string {
	for id, i := range s.Items {
		for who, marks := range i.Guests {
			switch last := i.Guests.LatestEntry(who).As; {
			case marks[0].As == attendance.Left:
				return "a guest left who never came"
			case len(marks) > attendance.MaxPresences+1:
				return "a guest comes and goes for ever"
			case last == attendance.Left:
			case s.Current != id || (s.Phase != meeting.Open && s.Phase != meeting.Paused):
				return "a guest is in while the item does not run"
			case !slices.Contains(s.GuestsOf(id), who):
				return "somebody is in who is no guest of the item"
			}
		}
	}

	return ""
}
