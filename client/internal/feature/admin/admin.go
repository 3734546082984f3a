// Package admin provides the secretaries' tools. MeetingAdminService prepares a meeting's agenda, participants and
// documents. RoomAdminService manages the room's people, suggestion lists, rules and devices.
package admin

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
)

// MeetingAdminService edits meetings and manages the queue of document uploads.
type MeetingAdminService struct {
	device device.Host

	mu      sync.Mutex
	uploads []*uploadJob
}

// New creates the service and registers its hooks with d.
func New(d device.Host) *MeetingAdminService {
	c := &MeetingAdminService{device: d}
	d.AddHooks(device.Hooks{OnEnter: c.onEnter, Reconcile: c.resumeUploads})
	return c
}

func (c *MeetingAdminService) onEnter(*device.Login) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.uploads = nil
}

// resumeUploads restarts the upload queue, e.g. after a reconnection.
func (c *MeetingAdminService) resumeUploads(*device.Login, session.View) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.startNextUpload()
}
