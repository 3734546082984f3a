package meeting_test

import (
	"errors"
	"testing"

	"phonghop/shared/domain/meeting"
)

// refusalCode returns the code of a refusal, or "" for any other error.
func refusalCode(err error) meeting.Code {
	var r *meeting.Refusal
	if errors.As(err, &r) {
		return r.Code
	}
	return ""
}

func TestStateCopiesDoNotSharePresenterRequests(t *testing.T) {
	ask := func(s meeting.State, who meeting.PersonID) meeting.State {
		return meeting.Apply(s, meeting.Event{Item: "alpha", Body: meeting.PresenterRequested{Person: who}})
	}
	s := ask(ask(ask(newOpenMeeting(t).state, "a"), "b"), "c")
	predicted := ask(s, member)
	ask(s, delegate) // the server's event in the meantime
	if got := predicted.Contents["alpha"].PresenterRequests[3]; got != member {
		t.Errorf("the predicted wish became %s's", got)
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
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: chair, Name: "Nguyên Chủ tịch"}})
	if _, err := w.do(chair, meeting.Close{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("a delegate who presided once closes the meeting: %v", err)
	}
	if _, err := w.do(chair, meeting.OpenSitting{}); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("a delegate who presided once opens a sitting: %v", err)
	}
}

func TestRemovedItemsIDIsNotUsedAgain(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.RemoveItem{ID: "alpha"})
	if w.state.MaySeeItem(secretary, "alpha") {
		t.Error("a removed item is seen")
	}
	// The removed item's stream still exists, with its documents, so the ID cannot be reused.
	_, err := w.do(secretary, meeting.AddItem{ID: "alpha", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Khác"}})
	if refusalCode(err) != meeting.IDAlreadyUsed {
		t.Errorf("the id was taken again: %v", err)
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
	s, err := w.state.RestoreItem("gamma", []byte(`{"brief":{"title":"Gamma"},"documents":[{"id":"report","title":"x","versions":null}]}`))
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
	s = meeting.Apply(s, meeting.Event{Item: "gamma", Body: meeting.DocumentReplaced{Document: "report", Hash: fakeHash("c"), Pages: 2}})
	if d, _ := s.Contents["gamma"].Document("report"); d.LatestVersion().Number != 1 {
		t.Errorf("the first version became %d", d.LatestVersion().Number)
	}
}

func TestOrderOfPrecedenceIsBounded(t *testing.T) {
	w := newDraftMeeting(t)
	for _, order := range []int{-1, 1_000_001} {
		p := participants()[4]
		p.Order = order
		if _, err := w.do(secretary, meeting.SetParticipant{Participant: p}); refusalCode(err) != meeting.Invalid {
			t.Errorf("order %d: %v", order, err)
		}
	}
}

func TestRemovedReporterIsNotAddedToAudience(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: member}) // beta's reporter
	w.mustDo(t, secretary, meeting.SetAudience{ID: "beta", Restricted: true, Audience: []meeting.PersonID{chair}})
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: participants()[3]})
	if w.state.MaySeeItem(member, "beta") {
		t.Error("taking part again opened a restricted item")
	}
}
