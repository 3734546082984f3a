package meeting_test

import (
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func TestLeavingEndsSpeechAndPresenting(t *testing.T) { // [E11]
	for name, c := range map[string]struct {
		who  meeting.PersonID
		goes func(w *meetingFixture)
	}{
		"a guest is dismissed": {
			invitedPerson,
			func(w *meetingFixture) { w.mustDo(t, chair, setGuestPresence("alpha", attendance.Left, invitedPerson)) },
		},
		"all guests are":  {invitedPerson, func(w *meetingFixture) { w.mustDo(t, chair, setGuestPresence("alpha", attendance.Left)) }},
		"a member leaves": {member, func(w *meetingFixture) { w.mustDo(t, member, meeting.RecordPresence{As: attendance.Left}) }},
		"a secretary notes it": {member, func(w *meetingFixture) {
			w.mustDo(t, secretary, meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Present})
			w.mustDo(t, secretary, meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Left})
		}},
	} {
		w := newOpenMeeting(t)
		w.mustDo(t, secretary, setGuestPresence("alpha", attendance.Present))
		w.mustDo(t, c.who, meeting.RequestPresenter{Item: "alpha"})
		w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: c.who, Present: true})
		w.mustDo(t, delegate, requestFloor("", floor.NewPoint))
		c.goes(w)

		a := w.state.Contents["alpha"]
		if a.Floor.Speech.Person != "" || a.Presenter != chair || len(a.Floor.History) != 1 {
			t.Errorf("%s: %q speaks and %q presents, %d speeches", name, a.Floor.Speech.Person, a.Presenter, len(a.Floor.History))
		}

		wantWaitingSpeakers(t, w, delegate)
	}
}

func TestLeavingCancelsFloorRequest(t *testing.T) {
	w := newMeetingWithSpeaker(t) // the member and the guest wait
	w.mustDo(t, secretary, setGuestPresence("alpha", attendance.Present))
	w.mustDo(t, invitedPerson, meeting.RequestPresenter{Item: "alpha"})
	w.mustDo(t, chair, setGuestPresence("alpha", attendance.Left))
	wantWaitingSpeakers(t, w, member)
	if wishes := w.state.Contents["alpha"].PresenterRequests; len(wishes) != 0 {
		t.Errorf("%v ask to present", wishes)
	}

	for _, as := range []attendance.Presence{attendance.AttendsByPhone, attendance.Absent} {
		w.mustDo(t, secretary, meeting.RecordPresence{People: []meeting.PersonID{delegate}, As: as})
		wantWaitingSpeakers(t, w, member)
		if speaks := w.state.Contents["alpha"].Floor.Speech.Person == delegate; speaks != (as == attendance.AttendsByPhone) {
			t.Errorf("marked as %s, has the floor: %t", as, speaks)
		}
	}

	w.mustDo(t, member, meeting.RecordPresence{As: attendance.Left})
	wantWaitingSpeakers(t, w)
}

// A chair who has left stays the presenter until a new chair takes over.
func TestPresenterRolePassesWithChair(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.RecordPresence{As: attendance.Left})
	w.mustDo(t, viceChair, meeting.PassChair{To: viceChair})
	if got := w.state.Contents["alpha"].Presenter; got != viceChair {
		t.Errorf("%q presents", got)
	}
}

func TestPresenterLosesRoleAfterLosingAccess(t *testing.T) {
	for name, change := range map[string]meeting.Command{ // the chair becomes presenter if they may see the item
		"a guest who is invited no more": meeting.SetAudience{ID: "alpha"},
		"closed doors": meeting.SetAudience{
			ID:         "alpha",
			Restricted: true,
			Audience:   []meeting.PersonID{chair, secretary},
		},
		"not for the chair either": meeting.SetAudience{
			ID:         "alpha",
			Restricted: true,
			Audience:   []meeting.PersonID{secretary, member},
		},
	} {
		w := newOpenMeeting(t)
		w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: invitedPerson})
		w.mustDo(t, secretary, change)
		want := chair
		if !w.state.MaySeeItem(chair, "alpha") {
			want = ""
		}
		if got := w.state.Contents["alpha"].Presenter; got != want {
			t.Errorf("%s: %q presents, not %q", name, got, want)
		}
	}
}

// If an item continues in a later sitting under another chair, the new chair replaces the old one as presenter.
func TestNextSittingsChairBecomesPresenter(t *testing.T) {
	for presenter, want := range map[meeting.PersonID]meeting.PersonID{chair: viceChair, member: member} {
		w := newOpenMeeting(t)
		w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: presenter})
		w.mustDo(t, chair, meeting.EndSitting{})
		w.mustDo(t, viceChair, meeting.OpenSitting{})
		w.mustDo(t, viceChair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
		if got := w.state.Contents["alpha"].Presenter; got != want {
			t.Errorf("%q presented in the morning, %q in the afternoon, want %q", presenter, got, want)
		}
	}
}

func TestMarkingAbsentCancelsFloorRequest(t *testing.T) {
	w := newMeetingWithSpeaker(t) // the member and the guest wait
	w.mustDo(t, secretary, meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.AttendsByPhone})
	wantWaitingSpeakers(t, w, member, invitedPerson)
	w.mustDo(t, secretary, meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Absent})
	wantWaitingSpeakers(t, w, invitedPerson)
}

func TestPresidingChecksInButSpeakingDoesNot(t *testing.T) {
	register := newMeetingWithSpeaker(t).state.RollCall(0)
	for who, want := range map[meeting.PersonID]attendance.Presence{chair: attendance.Present, delegate: ""} {
		if got := register.LatestEntry(who).As; got != want {
			t.Errorf("presence of %s = %q, want %q", who, got, want)
		}
	}
}
