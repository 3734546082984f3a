// Package chair is the client side of running a meeting: the chair's console, the presenter role and the projector
// view.
package running

import (
	"sync"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/voting"
	"phonghop/client/internal/writing"
)

// ChairService provides the chair's commands and the console and projector views.
type ChairService struct {
	device      device.Host
	agenda      *agenda.AgendaService
	annotations *writing.AnnotationService
	votes       *voting.VoteService

	mu       sync.Mutex
	lastLeft itemUndoState
}

// New creates the service.
func New(d device.Host, a *agenda.AgendaService, w *writing.AnnotationService, v *voting.VoteService) *ChairService {
	return &ChairService{device: d, agenda: a, annotations: w, votes: v}
}
