package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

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

func TestFormerSecretaryCannotActForChair(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: secondSecretary, Name: "Thư ký Hai"}})
	if _, err := w.do(secondSecretary, meeting.PauseSitting{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("a former secretary pauses the sitting: %v", err)
	}

	// Becoming a secretary again does not restore the right to act for the chair.
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: participants()[0]})
	if _, err := w.do(secondSecretary, meeting.PauseSitting{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("a secretary whose leave to act had ended pauses the sitting: %v", err)
	}
}

func TestFormerChairCannotCloseMeeting(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.EndSitting{})
	w.state = meeting.Apply(w.state, meeting.Event{ // as in 0.1.0, where a secretary could do this
		Stream: meeting.MeetingStream(),
		Body:   meeting.ParticipantSet{Participant: meeting.Participant{Person: chair, Name: "Nguyên Chủ tịch"}},
	})
	if _, err := w.do(chair, meeting.Close{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("a delegate who presided once closes the meeting: %v", err)
	}
	if _, err := w.do(chair, meeting.OpenSitting{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("a delegate who presided once opens a sitting: %v", err)
	}
}

// Two deputies try to become the presiding chair at the same time. The first succeeds and the second is refused.
func TestSecondConcurrentChairHandoverIsRefused(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.SetParticipant{
		Participant: meeting.Participant{Person: delegate, Name: "Đại biểu", Roles: []meeting.Role{meeting.Chair}},
	})
	w.mustDo(t, viceChair, meeting.PassChair{To: viceChair, ExpectedChair: chair})
	if _, err := w.do(delegate, meeting.PassChair{To: delegate, ExpectedChair: chair}); refusalCode(err) != meeting.BadState {
		t.Errorf("taken from who had just taken it: %v", err)
	}
	if events := w.mustDo(t, secretary, meeting.PassChair{To: viceChair, ExpectedChair: chair}); len(events) != 0 {
		t.Error("handed over twice")
	}

	w.mustDo(t, delegate, meeting.PassChair{To: delegate, ExpectedChair: viceChair})
}
