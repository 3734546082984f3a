// Package erasures asks the server to erase files for good. Service is the main type. It needs a connection.
package erasures

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Service has no state of its own and is safe for concurrent use. Each done callback is called once, on any goroutine.
type Service struct{ device device.Host }

// New creates a Service.
func New(host device.Host) *Service { return &Service{host} }

// Me returns the signed-in person.
func (svc *Service) Me() roster.Person { return svc.device.SessionView().Me }

// NameOf returns the name of a person, or their ID if they are no longer on the roster.
func (svc *Service) NameOf(person string) string {
	if p, ok := svc.device.SessionView().Roster.People[roster.PersonID(person)]; ok {
		return p.Name
	}
	return person
}

// FindFiles fetches the files that the user may ask to erase, and whose names match query.
func (svc *Service) FindFiles(query string, done func(protocol.ErasableFiles, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.ErasableFiles, error) {
		return s.ErasableFiles(ctx, query)
	})
}

// List fetches the erasures.
func (svc *Service) List(done func(protocol.Erasures, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Erasures, error) { return s.Erasures(ctx) })
}

// Request asks to erase a file from all its places. done receives the new list of erasures.
func (svc *Service) Request(file protocol.ErasableFile, reason string, done func(protocol.Erasures, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Erasures, error) {
		return s.RequestErasure(ctx, file.Hash, protocol.EraseFileRequest{Reason: reason, Places: file.Places})
	})
}

// Review approves or withdraws a waiting request. done receives the new list of erasures.
func (svc *Service) Review(hash string, approve bool, done func(protocol.Erasures, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Erasures, error) {
		return s.ReviewErasure(ctx, hash, approve)
	})
}
