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

// Deliveries returns Devices.
func (f *FakeHandling) Deliveries(_ string, _ meeting.ItemID, _ meeting.DocumentID, done func(protocol.Deliveries, error)) {
	done(protocol.Deliveries{Devices: f.Devices}, nil)
}

// SecretRegister returns Register.
func (f *FakeHandling) SecretRegister(done func(protocol.SecretRegister, error)) {
	done(protocol.SecretRegister{Entries: f.Register}, nil)
}

// IndependentLAN returns LAN.
func (f *FakeHandling) IndependentLAN(done func(protocol.IndependentLAN, error)) { done(f.LAN, nil) }

// DeclareIndependentLAN changes and returns LAN.
func (f *FakeHandling) DeclareIndependentLAN(declared bool, done func(protocol.IndependentLAN, error)) {
	f.LAN.Declared = declared
	done(f.LAN, nil)
}
