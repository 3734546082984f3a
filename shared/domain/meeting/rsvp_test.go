package meeting_test

import (
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
)

// newPublishedMeeting returns a published meeting with no RSVPs.
func newPublishedMeeting(t *testing.T) *meetingFixture {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Publish{})
	return w
}

func TestRSVPs(t *testing.T) {
	w := newPublishedMeeting(t)
	got := w.state.PendingRSVPs()

	want := []meeting.PersonID{chair, delegate, guest, invitedPerson, member, viceChair}
	if !slices.Equal(got, want) {
		t.Fatalf("asked are %v, want %v", got, want)
	}

	w.mustDo(t, member, meeting.GiveRSVP{Reply: meeting.Coming, Reason: "dropped", Name: "dropped"})
	w.mustDo(t, invitedPerson, meeting.GiveRSVP{Person: invitedPerson, Reply: meeting.Absent, Reason: "  Đi   công tác "})
	w.mustDo(t, viceChair, meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Name: "Nguyễn Thị Ưỡn", Position: "Phó Chánh Văn phòng"})

	events := w.mustDo(t, secondSecretary, meeting.GiveRSVP{Person: delegate, Reply: meeting.Absent})
	if e := events[0]; e.By != secondSecretary || e.For != delegate || e.Item != "" {
		t.Errorf("a secretary's note is %+v", e)
	}

	for who, want := range map[meeting.PersonID]meeting.RSVP{
		member:        {Reply: meeting.Coming, By: member},
		invitedPerson: {Reply: meeting.Absent, Reason: "Đi công tác", By: invitedPerson},
		viceChair:     {Reply: meeting.SendsSubstitute, Name: "Nguyễn Thị Ưỡn", Position: "Phó Chánh Văn phòng", By: viceChair},
		delegate:      {Reply: meeting.Absent, By: secondSecretary},
	} {
		got := w.state.InvitationAnswerOf(who)
		if got.At.IsZero() {
			t.Errorf("%s answered at no time", who)
		}
		want.At = got.At
		if got != want {
			t.Errorf("%s: %+v, want %+v", who, got, want)
		}
	}

	if got := w.state.PendingRSVPs(); !slices.Equal(got, []meeting.PersonID{chair, guest}) {
		t.Errorf("still to answer: %v", got)
	}

	// An RSVP can change during the meeting, is idempotent, and is refused after closing.
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, member, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Ốm"})
	if again := w.mustDo(t, member, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Ốm"}); len(again) != 0 {
		t.Errorf("the same answer made %v", again)
	}

	w.mustDo(t, chair, meeting.Close{})
	if _, err := w.do(member, meeting.GiveRSVP{Reply: meeting.Coming}); refusalCode(err) != meeting.BadState {
		t.Errorf("after the end: %v", err)
	}
}

func TestInvalidRSVPsAreRefused(t *testing.T) {
	w := newPublishedMeeting(t)
	for name, c := range map[string]struct {
		who  meeting.PersonID
		c    meeting.GiveRSVP
		want meeting.Code
	}{
		"for somebody else": {member, meeting.GiveRSVP{Person: viceChair, Reply: meeting.Coming}, meeting.NotAllowed},
		"the screen":        {meetingProjector, meeting.GiveRSVP{Reply: meeting.Coming}, meeting.NotAllowed},
		"of the screen":     {secretary, meeting.GiveRSVP{Person: meetingProjector, Reply: meeting.Coming}, meeting.NotAllowed},
		"of nobody":         {secretary, meeting.GiveRSVP{Person: "nobody", Reply: meeting.Coming}, meeting.NotFound},
		"a plain secretary": {secondSecretary, meeting.GiveRSVP{Reply: meeting.Coming}, meeting.NotAllowed},
		"no reason":         {member, meeting.GiveRSVP{Reply: meeting.Absent, Reason: " \t"}, meeting.NeedsReason},
		"long reason": {
			member,
			meeting.GiveRSVP{Reply: meeting.Absent, Reason: strings.Repeat("ữ", meeting.MaxRSVPReasonLen+1)},
			meeting.Invalid,
		},
		"a stand-in not named": {member, meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Position: "Trưởng phòng"}, meeting.Invalid},
		"long name": {
			member,
			meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Name: strings.Repeat("Ễ", meeting.MaxName+1)},
			meeting.Invalid,
		},
		"no such reply":          {member, meeting.GiveRSVP{Reply: "perhaps"}, meeting.Invalid},
		"who is not in it":       {outsider, meeting.GiveRSVP{Reply: meeting.Coming}, meeting.NotFound},
		"nothing said":           {member, meeting.GiveRSVP{}, meeting.Invalid},
		"bytes that are no text": {member, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "\xff\xfe"}, meeting.Invalid},
	} {
		if _, err := w.do(c.who, c.c); refusalCode(err) != c.want {
			t.Errorf("%s: %v, want %s", name, err, c.want)
		}
	}

	if w := newDraftMeeting(t); true {
		if _, err := w.do(secretary, meeting.GiveRSVP{Person: member, Reply: meeting.Coming}); refusalCode(err) != meeting.BadState {
			t.Errorf("in a draft: %v", err)
		}
	}
}

func TestRSVPRemindersAndRemovedInvitees(t *testing.T) {
	w := newPublishedMeeting(t)
	if _, err := w.do(member, meeting.RemindInvited{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("a member reminded: %v", err)
	}

	w.mustDo(t, secretary, meeting.RemindInvited{})
	if !w.state.RemindedAt.Equal(w.now) {
		t.Errorf("reminded at %v", w.state.RemindedAt)
	}

	for _, who := range w.state.PendingRSVPs() {
		w.mustDo(t, secretary, meeting.GiveRSVP{Person: who, Reply: meeting.Coming})
	}

	if events := w.mustDo(t, secretary, meeting.RemindInvited{}); len(events) != 0 {
		t.Errorf("nobody is left to remind: %v", events)
	}

	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: member})
	if _, ok := w.state.RSVPs[member]; ok {
		t.Error("who left the meeting still answers")
	}
}

func TestStandInOnlyForInviteesExpectedToRSVP(t *testing.T) {
	w := newPublishedMeeting(t)
	stand := func(of meeting.PersonID) error {
		_, err := w.do(secretary, meeting.SetParticipant{
			Participant: meeting.Participant{Person: "substitute", Name: "Người dự thay", StandInFor: of},
		})
		return err
	}

	for _, of := range []meeting.PersonID{member, delegate, invitedPerson} {
		if err := stand(of); err != nil {
			t.Errorf("for %s: %v", of, err)
		}
		if p, ok := w.state.StandIns()[of]; !ok || p.Person != "substitute" {
			t.Errorf("who stands in for %s: %+v", of, p)
		}
	}

	for _, of := range []meeting.PersonID{meetingProjector, secondSecretary, "substitute", "nobody"} {
		if err := stand(of); refusalCode(err) != meeting.Invalid {
			t.Errorf("for %s: %v", of, err)
		}
	}
}

func TestTakingBackAStandInEndsTheSubstitution(t *testing.T) {
	for _, reply := range []meeting.RSVPReply{meeting.Coming, meeting.Absent} {
		w := newPublishedMeeting(t)
		for _, who := range []meeting.PersonID{member, delegate} {
			w.mustDo(t, secretary, meeting.GiveRSVP{Person: who, Reply: meeting.SendsSubstitute, Name: "Người dự thay"})
			w.mustDo(t, secretary, meeting.SetParticipant{
				Participant: meeting.Participant{Person: "for-" + who, Name: "Người dự thay", StandInFor: who},
			})
		}

		w.mustDo(t, member, meeting.GiveRSVP{Reply: reply, Reason: "Đổi lịch công tác"})
		if _, stays := w.state.People["for-"+member]; stays || len(w.state.StandIns()) != 1 {
			t.Errorf("after %q: %+v", reply, w.state.StandIns())
		}
	}
}

func TestAbsenceReasonIsReplacedAndCleared(t *testing.T) {
	w := newPublishedMeeting(t)
	for _, reason := range []string{"Ốm", "Đi công tác", ""} {
		w.mustDo(t, secretary, meeting.GiveRSVP{Person: member, Reply: meeting.Absent, Reason: reason})
		own := w.state
		own.AbsenceReasons = nil // as on the person's device
		if w.state.InvitationAnswerOf(member).Reason != reason || own.InvitationAnswerOf(member).Reason != reason {
			t.Errorf("%+v and %+v, want %q", w.state.InvitationAnswerOf(member), own.InvitationAnswerOf(member), reason)
		}
	}
}

func TestStandInWithAnInvitationOfTheirOwnStaysInTheMeeting(t *testing.T) {
	itemGuest := meeting.Participant{Person: "x", Name: "Người dự thay", Roles: []meeting.Role{meeting.Guest}, StandInFor: member}
	for _, p := range []meeting.Participant{itemGuest, {Person: "x", Name: "Người dự thay", WholeMeetingGuest: true, StandInFor: member}} {
		w := newPublishedMeeting(t)
		w.mustDo(t, member, meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Name: p.Name})
		w.mustDo(t, secretary, meeting.SetParticipant{Participant: p})
		if !p.WholeMeetingGuest {
			w.mustDo(t, secretary, meeting.SetAudience{ID: "gamma", Audience: []meeting.PersonID{p.Person}})
		}
		w.mustDo(t, member, meeting.GiveRSVP{Reply: meeting.Coming})
		if got, ok := w.state.People[p.Person]; !ok || got.StandInFor != "" {
			t.Errorf("%+v became %+v", p, got)
		}
	}
}
