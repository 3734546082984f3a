package reading

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/notes"
)

const (
	maxTrail = 50 // places to go back to
	// A page that somebody turned to is kept for his other devices once it was
	// looked at for restBefore, at most once in keepEvery, and when he leaves.
	restBefore = 4 * time.Second
	keepEvery  = 10 * time.Second
)

// recordPlaces is where earlier programs kept the places of a meeting on the
// device alone.
const recordPlaces = "places/"

// Bookmark is a page that a person wants to find again.
type Bookmark struct {
	Spot   agenda.Spot
	Number string // the item's
	Title  string // the document's
	Old    bool   // Spot is on an earlier version: the page has no sure place on the newest
}

// places is where somebody read in a meeting, as far as only this device
// knows it. The room's lock guards it.
type places struct {
	back, forward []agenda.Spot
	// turned has by document the place that is still to be kept.
	turned map[meeting.LayerID]meeting.PageRef
	rest   *time.Timer // until they are kept
	keptAt time.Time
}

// placesOf gives the places of a meeting. The caller holds the lock.
func (c *Reading) placesOf(id string) *places {
	p := c.places[id]
	if p == nil {
		p = &places{turned: map[meeting.LayerID]meeting.PageRef{}}
		c.places[id] = p
	}
	return p
}

// turnedTo notes the page that somebody went to by his own wish, to be kept
// when he rests there; the document he leaves is kept at once. The caller
// holds the lock.
func (c *Reading) turnedTo(id string, to agenda.Spot) {
	if to.IsZero() {
		return
	}
	p := c.placesOf(id)
	wait := max(restBefore, keepEvery-c.device.Now().Sub(p.keptAt))
	for sheet := range p.turned {
		if sheet != agenda.SheetAt(to) {
			wait = 0
		}
	}
	p.turned[agenda.SheetAt(to)] = to.Place
	if p.rest != nil {
		p.rest.Stop()
	}
	p.rest = time.AfterFunc(wait, func() { c.keepReading(id) })
}

// keepReading sends where somebody reads in a meeting to his other devices.
// Without the server it waits on the device, like every wish.
func (c *Reading) keepReading(id string) {
	c.keeping.Lock()
	defer c.keeping.Unlock()
	c.mu.Lock()
	turned := c.takeTurned(id)
	c.mu.Unlock()
	c.sendTurned(id, turned)
}

// takeTurned gives what is to be kept. The caller holds the lock.
func (c *Reading) takeTurned(id string) map[meeting.LayerID]meeting.PageRef {
	p := c.places[id]
	if p == nil || len(p.turned) == 0 {
		return nil
	}
	if p.rest != nil {
		p.rest.Stop()
	}
	out := p.turned
	p.turned, p.keptAt = map[meeting.LayerID]meeting.PageRef{}, c.device.Now()
	return out
}

// sendTurned gives the wishes. A refusal (the outbox is full, or the document
// is gone) is not worth a word: nothing is lost but where one was. The caller
// holds keeping, so that the last place is the last to be sent.
func (c *Reading) sendTurned(id string, turned map[meeting.LayerID]meeting.PageRef) {
	for sheet, at := range turned {
		_ = c.device.SubmitInk(id, sheet, true, meeting.SaveReadingPosition{Item: sheet.Item, PageRef: at})
	}
}

// keepAllReading keeps what is to be kept of all meetings, when somebody goes.
func (c *Reading) keepAllReading(in *device.Stay) {
	c.keeping.Lock()
	defer c.keeping.Unlock()
	c.mu.Lock()
	if c.inside != in { // somebody else is inside by now
		c.mu.Unlock()
		return
	}
	all := map[string]map[meeting.LayerID]meeting.PageRef{}
	for id := range c.places {
		all[id] = c.takeTurned(id)
	}
	c.mu.Unlock()
	for id, turned := range all {
		c.sendTurned(id, turned)
	}
}

// LeaveReader says that the page is not looked at any more: where it was read
// is kept.
func (c *Reading) LeaveReader(id string) { c.keepReading(id) }

// went notes that somebody went from one place to another by his own wish. The
// caller holds the lock.
func (c *Reading) went(id string, from, to agenda.Spot) {
	if to.IsZero() || from == to {
		return
	}
	c.turnedTo(id, to)
	if from.IsZero() || beside(from, to) {
		return
	}
	p := c.placesOf(id)
	p.back = append(p.back, from)
	p.back = p.back[max(len(p.back)-maxTrail, 0):]
	p.forward = nil
}

// beside reports whether one place is the page before or after the other.
func beside(a, b agenda.Spot) bool {
	step := a.Place.Page - b.Place.Page
	a.Place.Page = b.Place.Page
	return a == b && step >= -1 && step <= 1
}

// LastPage is the page of a document's newest version that this person read
// last, on any of his devices, whatever version he read then; where that page
// is gone it is the one before it, and 1 where there is none.
func (c *Reading) LastPage(id string, item meeting.ItemID, doc meeting.DocumentID) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	sheet := meeting.LayerID{Item: item, Document: doc}
	at, ok := c.placesOf(id).turned[sheet]
	if !ok {
		last, _ := c.device.Seen().Notes[id].Position(sheet)
		at.Version, at.Page = last.Version, last.Page
	}
	if at.Page == 0 {
		return 1
	}
	d, _ := c.device.Seen().Meetings[id].Contents[item].Document(doc)
	_, near := c.agenda.PageOn(id, sheet, at.Version, at.Page, d.Latest().Number)
	return max(near, 1)
}

// OpenNewest goes on reading the newest version of the document that is read,
// on the page that has what is on this one.
func (c *Reading) OpenNewest(id string) (code string) {
	at := c.inNewest(id, c.Reader(id).Spot)
	return c.OpenDocument(id, at.Item, at.Place.Document, at.Place.Version, at.Place.Page)
}

// inNewest is the place in the newest version that has what is at a place.
func (c *Reading) inNewest(id string, at agenda.Spot) agenda.Spot {
	c.mu.Lock()
	defer c.mu.Unlock()
	d, _ := c.device.Seen().Meetings[id].Contents[at.Item].Document(at.Place.Document)
	_, near := c.agenda.PageOn(id, agenda.SheetAt(at), at.Place.Version, at.Place.Page, d.Latest().Number)
	at.Place.Version, at.Place.Page = 0, min(max(near, 1), d.Latest().Pages)
	return at
}

// GoBack goes to the place that was left by the last jump, GoForward returns
// from there. Turning to the next page is no jump. A presenter who goes back
// within the document shows that page to everybody.
func (c *Reading) GoBack(id string) (code string) {
	return c.retrace(id, func(p *places) (from, to *[]agenda.Spot) { return &p.back, &p.forward })
}

// GoForward is the reverse of GoBack.
func (c *Reading) GoForward(id string) (code string) {
	return c.retrace(id, func(p *places) (from, to *[]agenda.Spot) { return &p.forward, &p.back })
}

func (c *Reading) retrace(id string, which func(*places) (from, to *[]agenda.Spot)) string {
	v := c.Reader(id)
	c.mu.Lock()
	from, to := which(c.placesOf(id))
	var at agenda.Spot
	for at.IsZero() && len(*from) > 0 { // what is gone meanwhile is passed over
		last := len(*from) - 1
		at = agenda.Readable(c.device.Seen().Meetings[id], (*from)[last])
		*from = (*from)[:last]
	}
	if !at.IsZero() && !v.Spot.IsZero() {
		*to = append(*to, v.Spot)
	}
	c.turnedTo(id, at)
	c.mu.Unlock()
	switch {
	case at.IsZero():
		return ""
	case v.CanTurnForAll && at.Item == v.Spot.Item:
		return c.device.Submit(id, at.Item, meeting.ShowPage{Item: at.Item, PageRef: at.Place})
	}
	c.moveQuietly(id, func(f Follow) Follow { return f.Open(at) })
	return ""
}

// ToggleBookmark marks the page that is read, or takes its mark away, on all
// of this person's devices. It is refused with too_many where there are very
// many.
func (c *Reading) ToggleBookmark(id string) (code string) {
	at := c.Reader(id).Spot
	if at.IsZero() {
		return string(meeting.NotFound)
	}
	c.mu.Lock()
	there := c.marksOn(id, agenda.SheetAt(at), at.Place.Version)[at.Place.Page]
	c.mu.Unlock()
	if len(there) == 0 {
		return c.SetBookmark(id, at, true)
	}
	for _, mark := range there { // on the versions where they were set
		at.Place.Version, at.Place.Page = mark.Version, mark.Page
		code = cmp.Or(code, c.SetBookmark(id, at, false))
	}
	return code
}

// SetBookmark marks a page, or takes its mark away.
func (c *Reading) SetBookmark(id string, at agenda.Spot, on bool) (code string) {
	return c.device.SubmitInk(id, agenda.SheetAt(at), true, meeting.BookmarkPage{Item: at.Item, PageRef: at.Place, On: on})
}

// marksOn are the marks of a document by the page on which they are on one of
// its versions: those of that version, and those of earlier ones whose page has
// a sure place there; under 0 the others of earlier ones. The caller holds the
// lock.
func (c *Reading) marksOn(id string, sheet meeting.LayerID, version int) map[int][]notes.Position {
	out := map[int][]notes.Position{}
	for _, mark := range c.device.Seen().Notes[id].Bookmarks(sheet) {
		if mark.Version <= version {
			page, _ := c.agenda.PageOn(id, sheet, mark.Version, mark.Page, version)
			out[page] = append(out[page], mark)
		}
	}
	return out
}

// Bookmarks lists the marked pages that can be read now, in the order of the
// agenda: on the newest version, and those that have no sure place there on
// their own.
func (c *Reading) Bookmarks(id string) []Bookmark {
	c.mu.Lock()
	defer c.mu.Unlock()
	m := c.device.Seen().Meetings[id]
	var out []Bookmark
	for _, item := range m.Agenda {
		for _, d := range m.Contents[item].Documents {
			marks := c.marksOn(id, meeting.LayerID{Item: item, Document: d.ID}, d.Latest().Number)
			add := func(place meeting.PageRef, old bool) {
				place.Document = d.ID
				if at := (agenda.Spot{Item: item, Place: place}); agenda.Readable(m, at) == at {
					out = append(out, Bookmark{Spot: at, Number: m.Number(item), Title: d.Title, Old: old})
				}
			}
			for _, page := range slices.Sorted(maps.Keys(marks)) {
				if page > 0 {
					add(meeting.PageRef{Version: d.Latest().Number, Page: page}, false)
				}
			}
			for _, mark := range marks[0] {
				add(meeting.PageRef{Version: mark.Version, Page: mark.Page}, true)
			}
		}
	}
	return out
}

// withPlaces adds to the reader what is known of where somebody has been.
func (c *Reading) withPlaces(id string, v ReaderView) ReaderView {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.placesOf(id)
	v.CanGoBack, v.CanGoForward = len(p.back) > 0, len(p.forward) > 0
	if v.Spot.IsZero() {
		return v
	}
	marks := c.marksOn(id, agenda.SheetAt(v.Spot), v.Spot.Place.Version)
	v.Bookmarked = len(marks[v.Spot.Place.Page]) > 0
	for _, page := range slices.Sorted(maps.Keys(marks)) {
		if page > 0 {
			v.Marked = append(v.Marked, page)
		}
	}
	return v
}

// oldPlaces is what earlier programs kept on the device alone.
type oldPlaces struct {
	Pages map[string]int `json:"pages,omitempty"` // last page, by item and document
	Marks []oldMark      `json:"marks,omitempty"`
}

type oldMark struct {
	Item     meeting.ItemID     `json:"item"`
	Document meeting.DocumentID `json:"document"`
	Page     int                `json:"page"`
}

// carryPlaces gives what an earlier program kept on the device to the person's
// own stream, once the server was heard of the meeting, and forgets it here.
// What is damaged, or is not there any more, counts as nothing.
func (c *Reading) carryPlaces(in *device.Stay, v session.View) {
	if v.Link != session.Live {
		return
	}
	for id, m := range v.Meetings {
		if !complete(m, v.Me.ID) || !c.toCarry(in, id) {
			continue
		}
		data, ok := in.Area.Kept(recordPlaces + id)
		var old oldPlaces
		if !ok {
			continue
		}
		if json.Unmarshal(data, &old) == nil {
			carryOld(in, id, m, v.Notes[id], old)
		}
		_ = in.Area.Drop(recordPlaces + id) // else it is given again, which changes nothing
	}
}

// toCarry reports once for each meeting that it is to be looked at.
func (c *Reading) toCarry(in *device.Stay, id string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.inside != in || c.carried[id] {
		return false
	}
	c.carried[id] = true
	return true
}

// complete reports whether everything of a meeting that somebody may see is
// here.
func complete(m meeting.State, who meeting.PersonID) bool {
	return !slices.ContainsFunc(m.Agenda, func(item meeting.ItemID) bool {
		_, here := m.Contents[item]
		return !here && m.MaySee(who, item)
	})
}

func carryOld(in *device.Stay, id string, m meeting.State, known notes.State, old oldPlaces) {
	for _, k := range old.Marks[:min(len(old.Marks), notes.MaxMarks)] {
		if at := agenda.Readable(m, agenda.Spot{Item: k.Item, Place: meeting.PageRef{Document: k.Document, Page: k.Page}}); at.Place.Page == k.Page && !at.IsZero() {
			_ = in.Session.SubmitInk(id, agenda.SheetAt(at), true, meeting.BookmarkPage{Item: at.Item, PageRef: at.Place, On: true})
		}
	}
	for item, content := range maps.All(m.Contents) {
		for _, d := range content.Documents {
			at := agenda.Readable(m, agenda.Spot{Item: item, Place: meeting.PageRef{Document: d.ID, Page: old.Pages[string(item)+"/"+string(d.ID)]}})
			if _, ok := known.Position(agenda.SheetAt(at)); !ok && !at.IsZero() {
				_ = in.Session.SubmitInk(id, agenda.SheetAt(at), true, meeting.SaveReadingPosition{Item: at.Item, PageRef: at.Place})
			}
		}
	}
}
