// Package annotations is the client side of writing on documents. It handles private and shared strokes, undo, moving
// annotations to new document versions, and downloading annotated copies.
package annotations

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/shared/domain/meeting"
)

// Service provides the annotation views and commands.
type Service struct {
	device device.Host
	agenda *agenda.Service
	reader *reader.Service

	mu  sync.Mutex
	pen PenSettings
	// sharedLayerPageByMeeting maps a meeting ID to the page on which the user switched to the shared annotation
	// layer.
	sharedLayerPageByMeeting map[string]agenda.Position
	undoHistories            map[undoHistoryKey]*undoHistory
	remappedLayers           map[remappedLayerKey]*remappedLayer // cache of re-anchored layers
	texts                    map[textKey]cachedText
	carryOvers               map[string]carryOver            // by meeting; see carryOverNotes
	notedPages               map[remappedLayerKey]notedPages // cache for Summary
}

// New creates the service and registers its hooks with d.
func New(d device.Host, agendaService *agenda.Service, readerService *reader.Service) *Service {
	svc := &Service{device: d, agenda: agendaService, reader: readerService, pen: loadPenSettings(d.DeviceCache())}
	d.AddHooks(device.FeatureHooks{
		OnLoginStart:     svc.onLoginStart,
		OnChange:         svc.onChange,
		Reconcile:        svc.carryOverNotes,
		OnCommandRefused: svc.onCommandRefused,
	})
	return svc
}

func (svc *Service) onLoginStart(login *device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.carryOvers = map[string]carryOver{}
	svc.texts = map[textKey]cachedText{}
	svc.notedPages = map[remappedLayerKey]notedPages{}
	svc.sharedLayerPageByMeeting = map[string]agenda.Position{}
	svc.undoHistories = map[undoHistoryKey]*undoHistory{}
	svc.remappedLayers = map[remappedLayerKey]*remappedLayer{}
}

// onChange switches back to the private layer if the user left the page or lost permission to share.
func (svc *Service) onChange(*device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	for id, pos := range svc.sharedLayerPageByMeeting {
		s := svc.currentContext(id)
		layer := s.State.Layers[meeting.LayerID{Item: pos.Item, Document: pos.Place.Document}]
		if pos != svc.reader.CurrentPosition(id) || s.sharingDeniedTranslationKey(pos.Item, layer) != "" {
			delete(svc.sharedLayerPageByMeeting, id)
		}
	}
}
