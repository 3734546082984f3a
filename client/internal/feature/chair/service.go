// Package chair is the client side of running a meeting: the chair's console, the presenter role and the projector
// view.
package chair

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/feature/votes"
)

// ChairService provides the chair's commands and the console and projector views.
type ChairService struct {
	device      device.Host
	agenda      *agenda.AgendaService
	annotations *annotations.AnnotationService
	votes       *votes.VoteService

	mu       sync.Mutex
	lastLeft itemUndoState
}

// New creates the service.
func New(d device.Host, a *agenda.AgendaService, w *annotations.AnnotationService, v *votes.VoteService) *ChairService {
	return &ChairService{device: d, agenda: a, annotations: w, votes: v}
}
