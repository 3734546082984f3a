package votes

import (
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
)

// meetingContext extends the shared meeting context with this package's methods.
type meetingContext struct{ agenda.MeetingContext }

func newMeetingContext(v session.View, meetingID string, deviceTime time.Time) meetingContext {
	return meetingContext{agenda.NewMeetingContext(v, meetingID, deviceTime)}
}

func (svc *Service) currentContext(meetingID string) meetingContext {
	return meetingContext{agenda.CurrentContext(svc.device, meetingID)}
}
