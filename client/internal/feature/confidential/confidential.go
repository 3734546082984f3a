// Package confidential lets secretaries set the rules of confidential documents and follow their recall, and lets
// administrators declare the independent LAN mode. Service is the main type. Package session enforces the rules on the
// device.
package confidential

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Service is safe for concurrent use. Each done callback is called once, on any goroutine.
type Service struct{ Device device.Host }

// SetHandling replaces the rules of a document.
func (svc Service) SetHandling(meetingID string, item meeting.ItemID, doc meeting.DocumentID, rules meeting.Handling) error {
	return svc.Device.Submit(meetingID, meeting.SetDocumentHandling{Item: item, Document: doc, Handling: rules})
}

// Deliveries fetches the devices that received a document.
func (svc Service) Deliveries(meetingID string, item meeting.ItemID, doc meeting.DocumentID, done func(protocol.Deliveries, error)) {
	device.FetchInBackground(svc.Device, done, func(ctx context.Context, s *session.Server) (protocol.Deliveries, error) {
		return s.Deliveries(ctx, meetingID, item, doc)
	})
}

// SecretRegister fetches the register of state secrets.
func (svc Service) SecretRegister(done func(protocol.SecretRegister, error)) {
	device.FetchInBackground(svc.Device, done, func(ctx context.Context, s *session.Server) (protocol.SecretRegister, error) {
		return s.SecretRegister(ctx)
	})
}

// IndependentLAN lets the server check its network, and fetches the result.
func (svc Service) IndependentLAN(done func(protocol.IndependentLAN, error)) {
	device.FetchInBackground(svc.Device, done, func(ctx context.Context, s *session.Server) (protocol.IndependentLAN, error) {
		return s.IndependentLAN(ctx)
	})
}

// DeclareIndependentLAN switches the independent LAN mode on or off.
func (svc Service) DeclareIndependentLAN(declared bool, done func(protocol.IndependentLAN, error)) {
	device.FetchInBackground(svc.Device, done, func(ctx context.Context, s *session.Server) (protocol.IndependentLAN, error) {
		return s.DeclareIndependentLAN(ctx, declared)
	})
}
