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
