package desktest

import (
	"phonghop/client/internal/feature/admin"
	"phonghop/shared/protocol"
)

// SignatureTrust returns the fake's Trust.
func (r *Fake) SignatureTrust(done func(protocol.SignatureTrust, error)) {
	done(r.Trust, r.ErrToReturn)
}

// AddSignatureTrust records the call. Its pending callback responds with the fake's Trust.
func (r *Fake) AddSignatureTrust(file admin.File, done func(protocol.SignatureTrust, error)) {
	r.recordAsync(func(err error) { done(r.Trust, err) }, "add trust %s", file.Name)
}

// RemoveSignatureTrust records the call. Its pending callback responds with the fake's Trust.
func (r *Fake) RemoveSignatureTrust(id string, done func(protocol.SignatureTrust, error)) {
	r.recordAsync(func(err error) { done(r.Trust, err) }, "remove trust %s", id)
}
