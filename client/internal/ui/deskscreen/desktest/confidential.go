package desktest

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// FakeHandling implements handling.Service. It answers at once.
type FakeHandling struct {
	Saved    []meeting.SetDocumentHandling // the calls of SetHandling
	Devices  []protocol.Delivery
	Register []protocol.SecretRegisterEntry
	LAN      protocol.IndependentLAN
}

// SetHandling records the call.
func (f *FakeHandling) SetHandling(_ string, item meeting.ItemID, doc meeting.DocumentID, rules meeting.Handling) error {
	f.Saved = append(f.Saved, meeting.SetDocumentHandling{Item: item, Document: doc, Handling: rules})
	return nil
}
