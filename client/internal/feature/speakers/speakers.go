// Package speakers is the client side of debate: requests to speak, the speaker queue, time limits, and questions to
// participants.
package speakers

import (
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/replica"
)

// Service provides the floor and question views and commands.
type Service struct {
	device device.Host

	mu sync.Mutex
	// speechLimitByMeeting maps a meeting ID to the speech time limit that was chosen on this device.
	speechLimitByMeeting map[string]time.Duration
}

// New creates the service and registers its hooks with d.
func New(d device.Host) *Service {
	svc := &Service{device: d}
	d.AddHooks(device.FeatureHooks{OnLoginStart: svc.onLoginStart, OnCommandRefused: svc.onCommandRefused})
	return svc
}

func (svc *Service) onLoginStart(*device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.speechLimitByMeeting = nil
}

// codeQuestionTooLate is the error code for a question that reached the server when it no longer accepted any.
const codeQuestionTooLate = "question_too_late"

func (svc *Service) onCommandRefused(r replica.RefusedCommand) (handled bool) {
	if _, ok := r.Command.(meeting.AskQuestion); !ok || r.Code != string(meeting.BadState) {
		return false
	}
	svc.device.PostNotice(device.UserNotice{ErrorCode: codeQuestionTooLate})
	return true
}
