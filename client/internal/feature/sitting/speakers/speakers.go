// Package speakers is the client side of debate: requests to speak, the speaker queue, time limits, and questions to
// participants.
package speakers

import (
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Service provides the floor and question views and commands.
type Service struct {
	device device.Host

	mu sync.Mutex
	// speechLimitByMeeting maps a meeting ID to the speech time limit that was chosen on this device.
	speechLimitByMeeting map[string]time.Duration
	// refusedByMeeting holds the questions that the server refused, oldest first.
	refusedByMeeting map[string][]meeting.AskQuestion
	login            *device.Login
}

// Records in the user's cache that hold the maps of Service.
const (
	speechLimitRecord = "speech-limits"
	refusedRecord     = "refused-questions"
)

// New creates the service and registers its hooks with d.
func New(d device.Host) *Service {
	svc := &Service{device: d}
	d.AddHooks(device.FeatureHooks{OnLoginStart: svc.onLoginStart, OnCommandRefused: svc.onCommandRefused})
	return svc
}

func (svc *Service) onLoginStart(login *device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.login = login
	svc.speechLimitByMeeting = map[string]time.Duration{}
	svc.refusedByMeeting = map[string][]meeting.AskQuestion{}
	login.UserCache.LoadJSON(speechLimitRecord, &svc.speechLimitByMeeting)
	login.UserCache.LoadJSON(refusedRecord, &svc.refusedByMeeting)
}

// saveRefused replaces a meeting's refused questions. The caller holds mu.
func (svc *Service) saveRefused(meetingID string, questions []meeting.AskQuestion) {
	svc.refusedByMeeting[meetingID] = questions
	svc.login.UserCache.SaveJSON(refusedRecord, svc.refusedByMeeting) // after a failure they are still in memory
}

// codeQuestionTooLate is the error code for a question that reached the server when it no longer accepted any.
const codeQuestionTooLate = "question_too_late"

func (svc *Service) onCommandRefused(r replica.RefusedCommand) (handled bool) {
	question, ok := r.Command.(meeting.AskQuestion)
	if !ok {
		return false
	}

	stream, _ := protocol.ParseStream(r.Stream)
	svc.mu.Lock()
	svc.saveRefused(stream.Meeting, append(svc.refusedByMeeting[stream.Meeting], question))
	svc.mu.Unlock()

	if r.Code != string(meeting.BadState) {
		return false
	}

	svc.device.PostNotice(device.UserNotice{ErrorCode: codeQuestionTooLate})
	return true
}
