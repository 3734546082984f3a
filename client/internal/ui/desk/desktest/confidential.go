package desktest

import (
	"phonghop/shared/protocol"
)

// FakeHandling holds the server's replies about confidential documents.
type FakeHandling struct {
	Devices  []protocol.Delivery
	Register []protocol.SecretRegisterEntry
	LAN      protocol.IndependentLAN
}
