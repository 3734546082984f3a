// Package writing is what a person writes on pages, for himself or for all,
// what he takes home of it, and words that are not sent yet.
package writing

import (
	"sync"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/reading"
	"phonghop/shared/meeting"
)

// Writing is what a person writes: strokes and notes on pages, for himself or
// for all, and words that are not sent yet.
type Writing struct {
	device  device.Host
	agenda  *agenda.Agenda
	reading *reading.Reading

	mu   sync.Mutex
	hand Hand
	// sharing has by meeting the page on which one chose the shared layer.
	sharing   map[string]agenda.Spot
	histories map[historyKey]*history
	laid      map[laidKey]*laid // the layers as they lie on a version
	texts     *typing
}

// New has a person write where he reads.
func New(d device.Host, a *agenda.Agenda, r *reading.Reading) *Writing {
	c := &Writing{device: d, agenda: a, reading: r, hand: keptHand(d.Own())}
	d.Join(device.Part{Entered: c.entered, Changed: c.changed, Refused: c.rescued, Left: c.left})
	return c
}

func (c *Writing) entered(in *device.Stay) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sharing, c.histories, c.laid = map[string]agenda.Spot{}, map[historyKey]*history{}, map[laidKey]*laid{}
	c.texts = &typing{area: in.Area}
}

func (c *Writing) left(in *device.Stay) {
	c.mu.Lock()
	t := c.texts
	c.mu.Unlock()
	if t.area == in.Area { // else somebody else is inside by now
		t.close()
	}
}

// changed goes back to one's own layer where the page was left or one may not
// write for all any more.
func (c *Writing) changed(*device.Stay) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, at := range c.sharing {
		s := sceneOf(c.device.Seen(), id, c.device.Now())
		layer := s.State.Layers[meeting.LayerID{Item: at.Item, Document: at.Place.Document}]
		if at != c.reading.At(id) || s.whyNot(at.Item, layer) != "" {
			delete(c.sharing, id)
		}
	}
}
