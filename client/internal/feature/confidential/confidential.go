// Package confidential lets secretaries set the rules of confidential documents and follow their recall, and lets
// administrators declare the independent LAN mode. Service is the main type. Package session enforces the rules on the
// device.
package confidential

import (
	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

// Service is safe for concurrent use. Each done callback is called once, on any goroutine.
type Service struct{ Device device.Host }

// SetHandling replaces the rules of a document.
func (svc Service) SetHandling(meetingID string, item meeting.ItemID, doc meeting.DocumentID, rules meeting.Handling) error {
	return svc.Device.Submit(meetingID, meeting.SetDocumentHandling{Item: item, Document: doc, Handling: rules})
}
