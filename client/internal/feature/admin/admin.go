// Package admin provides the secretaries' tools. MeetingService prepares a meeting's agenda, participants and
// documents. RoomService manages the room's people, suggestion lists, rules and devices.
package admin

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

// RoomService manages a room: its people and PINs, suggestion lists, voting rules, days off, devices and sign-in
// log.
type RoomService struct{ device device.Host }

// NewRoomService creates the service.
func NewRoomService(d device.Host) *RoomService { return &RoomService{device: d} }
