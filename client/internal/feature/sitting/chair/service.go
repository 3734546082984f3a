// Package chair is the client side of running a meeting: the chair's console, the presenter role and the projector
// view.
package chair

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
)

// Service provides the chair's commands and the console and projector views.
type Service struct {
	device      device.Host
	agenda      *agenda.Service
	annotations *annotations.Service

	mu        sync.Mutex
	undoState itemUndoState
}

// New creates the service.
func New(d device.Host, agendaService *agenda.Service, annotationService *annotations.Service) *Service {
	return &Service{device: d, agenda: agendaService, annotations: annotationService}
}
