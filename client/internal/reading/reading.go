// Package reading is where a person reads: the pages of documents, with the
// presenter or apart, the places he was at and marked, versions, and search.
package reading

import (
	"sync"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/shared/meeting"
)

// Reading is where a person reads: with the presenter or apart, on which page
// of which document, and where he was before.
type Reading struct {
	device device.Host
	agenda *agenda.Agenda

	keeping sync.Mutex // held while places are sent; taken before mu
	mu      sync.Mutex
	inside  *device.Stay
	follows map[string]Follow          // by meeting
	layers  map[string]meeting.LayerID // by meeting: the shared layer the session was told to follow
	docs    map[string]*opening
	looking map[string]*looking // searches, by meeting
	finding *finding            // the search over all meetings; nil: none
	places  map[string]*places  // where the person read, by meeting
	// carried has the meetings of which nothing is left of what earlier
	// programs kept.
	carried map[string]bool
	turns   map[string]int // how documents are turned, by hash; nil until they were read
}

// New has a person read on a device.
func New(d device.Host, a *agenda.Agenda) *Reading {
	c := &Reading{device: d, agenda: a}
	c.entered(nil)
	d.Join(device.Part{Entered: c.entered, Changed: c.changed, Settle: c.carryPlaces, Left: c.keepAllReading})
	return c
}

func (c *Reading) entered(in *device.Stay) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.inside = in
	c.follows, c.layers, c.docs = map[string]Follow{}, map[string]meeting.LayerID{}, map[string]*opening{}
	c.finding = nil
	c.looking, c.places, c.carried = map[string]*looking{}, map[string]*places{}, map[string]bool{}
}

// changed goes with the presenters, and tells the session what is read.
func (c *Reading) changed(in *device.Stay) {
	type place struct {
		id        string
		item      meeting.ItemID
		following bool
	}
	var told []place
	layers := map[string]meeting.LayerID{}
	c.mu.Lock()
	if c.inside != in {
		c.mu.Unlock()
		return
	}
	v := c.device.Seen()
	for id, m := range v.Meetings {
		f := c.follow(id)
		if at := agenda.SheetAt(f.At()); c.layers[id] != at {
			c.layers[id], layers[id] = at, at
		}
		if in.Shows(id) && m.Current != "" && m.MaySee(v.Me.ID, m.Current) {
			told = append(told, place{id, m.Current, f.Following()})
		}
	}
	c.mu.Unlock()
	for id, sheet := range layers {
		in.Session.FollowLayer(id, sheet)
	}
	for _, p := range told {
		in.Session.Reading(p.id, p.item, p.following)
	}
}

// follow brings up to date where the person is in a meeting. The caller holds
// the lock.
func (c *Reading) follow(id string) Follow {
	v := c.device.Seen()
	m, ok := v.Meetings[id]
	if !ok {
		return c.follows[id]
	}
	f := c.follows[id].See(m)
	f = f.Hold(ahead(v, id, f.At()))
	c.follows[id] = f
	return f
}

// At is the page that the person reads in a meeting.
func (c *Reading) At(id string) agenda.Spot {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.follow(id).At()
}

// move changes where the person reads, and notes where he was. From the
// presented place there is a way back of its own.
func (c *Reading) move(id string, step func(Follow) Follow) {
	c.mu.Lock()
	f := c.follows[id]
	from := f.At()
	if f.Following() {
		from = agenda.Spot{}
	}
	c.went(id, from, step(f).At())
	c.mu.Unlock()
	c.moveQuietly(id, step)
}

// moveQuietly changes where the person reads.
func (c *Reading) moveQuietly(id string, step func(Follow) Follow) {
	c.mu.Lock()
	c.follows[id] = step(c.follows[id])
	c.mu.Unlock()
	c.device.Renew()
}
