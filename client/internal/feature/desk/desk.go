// Package desk prepares a meeting for its secretaries: the agenda, the participants and the documents. MeetingService is
// the main type.
package desk

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
)

// MeetingService edits meetings and manages the queue of document uploads.
type MeetingService struct {
	device device.Host

	mu      sync.Mutex
	uploads []*uploadJob
}

// NewMeetingService creates the service and registers its hooks with d.
func NewMeetingService(d device.Host) *MeetingService {
	svc := &MeetingService{device: d}
	d.AddHooks(device.FeatureHooks{OnLoginStart: svc.onLoginStart, Reconcile: svc.resumeUploads})
	return svc
}

func (svc *MeetingService) onLoginStart(*device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.uploads = nil
}

// resumeUploads restarts the upload queue, e.g. after a reconnection.
func (svc *MeetingService) resumeUploads(*device.Login, session.View) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.startNextUpload()
}
