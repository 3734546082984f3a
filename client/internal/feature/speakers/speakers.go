// Package speakers is the client side of debate: requests to speak, the speaker queue, time limits, and questions to
// participants.
package speakers

import (
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
)

// SpeakerService provides the floor and question views and commands.
type SpeakerService struct {
	device device.Host

	mu sync.Mutex
	// timeLimits holds the speech time limit chosen on this device, by meeting.
	timeLimits map[string]time.Duration
}

// New creates the service and registers its hooks with d.
func New(d device.Host) *SpeakerService {
	c := &SpeakerService{device: d}
	d.AddHooks(device.Hooks{OnEnter: c.onEnter})
	return c
}

func (c *SpeakerService) onEnter(*device.Login) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.timeLimits = nil
}

// meetingContext wraps the shared meeting context.
type meetingContext struct{ agenda.MeetingContext }

func newMeetingContext(v session.View, id string, clock time.Time) meetingContext {
	return meetingContext{agenda.NewMeetingContext(v, id, clock)}
}
