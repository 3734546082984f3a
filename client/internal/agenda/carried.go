package agenda

import (
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/carry"
	"phonghop/shared/meeting"
)

// carriedMap is where the places of an earlier version are on a later one, as
// far as it is known here.
type carriedMap struct {
	carry.Map
	known, asked bool
	again        time.Time // when to ask again, after it was not to be had
}

// carriedAgain is after how long a map that was not to be had is asked for
// again.
const carriedAgain = 5 * time.Second

// Carried gives where the places of one version of a document are on another,
// from the device, or has it fetched.
func (c *Agenda) Carried(id string, sheet meeting.LayerID, from, to int) (m carry.Map, known bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	in := c.device.Stay()
	doc, _ := c.device.Seen().Meetings[id].Contents[sheet.Item].Document(sheet.Document)
	old, there := doc.Version(from)
	now, here := doc.Version(to)
	if !there || !here || in == nil {
		return m, false
	}
	key := [2]string{old.Hash, now.Hash}
	k := c.maps[key]
	ref := session.Ref{Meeting: id, Item: sheet.Item, Hash: now.Hash}
	if k == nil {
		k = &carriedMap{}
		c.maps[key] = k
		if k.Map, k.known = in.Session.KeptCarried(ref, old.Hash); k.known {
			c.came++
		}
	}
	if !k.known && !k.asked && !c.device.Now().Before(k.again) {
		k.asked = true
		c.device.Go(func() { c.fetchCarried(in, ref, old.Hash, k) })
	}
	return k.Map, k.known
}

func (c *Agenda) fetchCarried(in *device.Stay, ref session.Ref, from string, k *carriedMap) {
	m, err := in.Session.Carried(in.Context, ref, from)
	c.mu.Lock()
	if k.asked = false; err != nil {
		k.again = c.device.Now().Add(carriedAgain)
	} else {
		k.Map, k.known = m, true
		c.came++
	}
	c.mu.Unlock()
	if err == nil {
		c.device.Touch()
	}
}

// CarriedCount grows with what is known of where places are.
func (c *Agenda) CarriedCount() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.came
}

// PageOn is where a page of one version is on another: 0 where that is not
// sure, or not known yet. near is where to go on reading.
func (c *Agenda) PageOn(id string, sheet meeting.LayerID, from, page, to int) (sure, near int) {
	if from == to {
		return page, page
	}
	if c.device.Stay() == nil {
		return 0, 1
	}
	m, _ := c.Carried(id, sheet, from, to)
	return m.Page(page), m.NearestPage(page)
}

// PageAbout is a page on the version that was the newest at some time, or with
// the zero time is now; where it has no sure place there, on the version for
// which it was chosen.
func (c *Agenda) PageAbout(id string, at Spot, when time.Time) Spot {
	d, ok := c.device.Seen().Meetings[id].Contents[at.Item].Document(at.Place.Document)
	if !ok || at.Place.Page == 0 || at.Place.Version == 0 {
		return at
	}
	newest := at.Place.Version
	for _, v := range d.Versions {
		if v.Number > newest && (when.IsZero() || !v.At.After(when)) {
			newest = v.Number
		}
	}
	if page, _ := c.PageOn(id, SheetAt(at), at.Place.Version, at.Place.Page, newest); page > 0 {
		at.Place.Version, at.Place.Page = newest, page
	}
	return at
}
