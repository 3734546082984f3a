// Package annotations is the client side of writing on documents: private and shared strokes, undo, re-anchoring to
// new versions, and downloading annotated copies. It also saves unsent text drafts.
package annotations

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/shared/domain/meeting"
)

// AnnotationService provides the annotation views and commands, and stores text drafts.
type AnnotationService struct {
	device device.Host
	agenda *agenda.AgendaService
	reader *reader.ReaderService

	mu  sync.Mutex
	pen PenSettings
	// sharing holds the page on which the user selected the shared layer, by meeting.
	sharing   map[string]agenda.Position
	histories map[historyKey]*history
	anchored  map[anchoredKey]*anchoredLayer // cache of re-anchored layers
	drafts    *draftStore
}

// New creates the service and registers its hooks with d.
func New(d device.Host, a *agenda.AgendaService, r *reader.ReaderService) *AnnotationService {
	c := &AnnotationService{device: d, agenda: a, reader: r, pen: loadPenSettings(d.DeviceCache())}
	d.AddHooks(device.Hooks{OnEnter: c.onEnter, OnChange: c.onChange, OnRefused: c.onRefused, OnLeave: c.onLeave})
	return c
}

func (c *AnnotationService) onEnter(login *device.Login) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sharing, c.histories, c.anchored = map[string]agenda.Position{}, map[historyKey]*history{}, map[anchoredKey]*anchoredLayer{}
	c.drafts = &draftStore{area: login.Area}
}

func (c *AnnotationService) onLeave(login *device.Login) {
	c.mu.Lock()
	t := c.drafts
	c.mu.Unlock()
	if t.area == login.Area { // otherwise another user has signed in
		t.close()
	}
}

// onChange switches back to the private layer if the user left the page or lost permission to share.
func (c *AnnotationService) onChange(*device.Login) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, at := range c.sharing {
		s := newMeetingContext(c.device.SessionView(), id, c.device.Now())
		layer := s.State.Layers[meeting.LayerID{Item: at.Item, Document: at.Place.Document}]
		if at != c.reader.CurrentPosition(id) || s.shareDeniedKey(at.Item, layer) != "" {
			delete(c.sharing, id)
		}
	}
}
