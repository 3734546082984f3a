package chair

import (
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
)

// meetingContext wraps agenda.MeetingContext, the snapshot of a meeting as one user sees it, so that this package can
// define methods on it.
type meetingContext struct{ agenda.MeetingContext }

func newMeetingContext(v session.View, meetingID string, deviceTime time.Time) meetingContext {
	return meetingContext{agenda.NewMeetingContext(v, meetingID, deviceTime)}
}

func (svc *Service) currentContext(meetingID string) meetingContext {
	return meetingContext{agenda.CurrentContext(svc.device, meetingID)}
}
