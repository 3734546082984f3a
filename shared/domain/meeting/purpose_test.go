package meeting_test

import (
	"errors"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

func TestPurposeIsFixedAndLimitsCommands(t *testing.T) {
	var s meeting.State
	send := func(c meeting.Command) meeting.Code {
		events, err := meeting.Decide(s, meeting.Actor{Person: "vp", IsRoomSecretary: true}, c, time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC))
		if refusal := (*meeting.Refusal)(nil); errors.As(err, &refusal) {
			return refusal.Code
		}
		for _, e := range events {
			s = meeting.Apply(s, e)
		}
		return ""
	}

	create := func(p meeting.Purpose) meeting.Command {
		return meeting.Create{
			Description: meeting.Description{Title: "Phiếu lấy ý kiến", Purpose: p},
			Creator:     meeting.Participant{Name: "Vân"},
		}
	}
	if code := send(create("party")); code != meeting.Invalid {
		t.Errorf("unknown purpose: %q", code)
	}

	send(create(meeting.ForMeeting))
	code := send(meeting.Describe{Description: meeting.Description{Title: "Văn bản", Purpose: meeting.ForOpinions}})
	if code != "" || s.Title != "Văn bản" || s.Purpose != meeting.ForMeeting {
		t.Errorf("after Describe: %q, %+v", code, s.Description)
	}

	s = meeting.State{}
	send(create(meeting.ForOpinions))
	if code := send(meeting.OpenSitting{}); code != meeting.BadState {
		t.Errorf("OpenSitting: %q", code)
	}

	s.Phase = meeting.Published
	s.RoomProjectors = []meeting.PersonID{"wall"}
	if s.MaySeeMeeting("wall") {
		t.Error("a projector sees a consultation")
	}
}
