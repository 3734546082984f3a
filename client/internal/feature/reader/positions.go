package reader

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
)

const (
	maxHistory = 50 // entries in the back history
	// A reading position is synced to the user's other devices after syncDwellTime on the page, at most once per
	// minSyncInterval, and when the user leaves.
	syncDwellTime   = 4 * time.Second
	minSyncInterval = 10 * time.Second
)

// recordLegacyPositions is the record prefix under which earlier versions stored reading positions locally.
const recordLegacyPositions = "places/"

// Bookmark is a bookmarked page.
type Bookmark struct {
	Position     agenda.Position
	Number       string // item number
	Title        string // document title
	OnOldVersion bool   // the page has no certain match in the latest version
}

// navigation is the local navigation state for one meeting. The service's mutex guards it.
type navigation struct {
	back, forward []agenda.Position
	// unsynced holds the positions that are not synced yet, by document.
	unsynced  map[meeting.LayerID]meeting.PageRef
	syncTimer *time.Timer
	syncedAt  time.Time
}

// navigationOf returns a meeting's navigation state, creating it if needed. The caller holds c.mu.
func (c *ReaderService) navigationOf(id string) *navigation {
	p := c.navigation[id]
	if p == nil {
		p = &navigation{unsynced: map[meeting.LayerID]meeting.PageRef{}}
		c.navigation[id] = p
	}
	return p
}

// schedulePositionSync records a page that the user navigated to and syncs it after a delay, or immediately if the
// user changed documents. The caller holds c.mu.
func (c *ReaderService) schedulePositionSync(id string, to agenda.Position) {
	if to.IsZero() {
		return
	}
	p := c.navigationOf(id)
	wait := max(syncDwellTime, minSyncInterval-c.device.Now().Sub(p.syncedAt))
	for sheet := range p.unsynced {
		if sheet != agenda.LayerAt(to) {
			wait = 0
		}
	}
	p.unsynced[agenda.LayerAt(to)] = to.Place
	if p.syncTimer != nil {
		p.syncTimer.Stop()
	}
	p.syncTimer = time.AfterFunc(wait, func() { c.syncPositions(id) })
}

// syncPositions sends the user's reading positions in a meeting to their other devices. Offline, they are queued like
// any command.
func (c *ReaderService) syncPositions(id string) {
	c.syncMu.Lock()
	defer c.syncMu.Unlock()
	c.mu.Lock()
	unsynced := c.takeUnsynced(id)
	c.mu.Unlock()
	c.submitPositions(id, unsynced)
}

// takeUnsynced returns and clears the unsynced positions. The caller holds c.mu.
func (c *ReaderService) takeUnsynced(id string) map[meeting.LayerID]meeting.PageRef {
	p := c.navigation[id]
	if p == nil || len(p.unsynced) == 0 {
		return nil
	}
	if p.syncTimer != nil {
		p.syncTimer.Stop()
	}
	out := p.unsynced
	p.unsynced, p.syncedAt = map[meeting.LayerID]meeting.PageRef{}, c.device.Now()
	return out
}

// submitPositions submits the positions and ignores errors (full outbox, removed document), since only a reading
// position is lost. The caller holds syncMu, so that positions are sent in order.
func (c *ReaderService) submitPositions(id string, unsynced map[meeting.LayerID]meeting.PageRef) {
	for sheet, at := range unsynced {
		_ = c.device.SubmitInk(id, sheet, true, meeting.SaveReadingPosition{Item: sheet.Item, PageRef: at})
	}
}

// syncAllPositions syncs the positions of all meetings when the user leaves the room.
func (c *ReaderService) syncAllPositions(in *device.Login) {
	c.syncMu.Lock()
	defer c.syncMu.Unlock()
	c.mu.Lock()
	if c.login != in { // another user has signed in
		c.mu.Unlock()
		return
	}
	all := map[string]map[meeting.LayerID]meeting.PageRef{}
	for id := range c.navigation {
		all[id] = c.takeUnsynced(id)
	}
	c.mu.Unlock()
	for id, unsynced := range all {
		c.submitPositions(id, unsynced)
	}
}

// LeaveReader syncs the reading position when the user leaves the reader.
func (c *ReaderService) LeaveReader(id string) { c.syncPositions(id) }

// recordNavigation records a move by the user, and adds jumps to the back history. The caller holds c.mu.
func (c *ReaderService) recordNavigation(id string, from, to agenda.Position) {
	if to.IsZero() || from == to {
		return
	}
	c.schedulePositionSync(id, to)
	if from.IsZero() || isAdjacent(from, to) {
		return
	}
	p := c.navigationOf(id)
	p.back = append(p.back, from)
	p.back = p.back[max(len(p.back)-maxHistory, 0):]
	p.forward = nil
}

// isAdjacent reports whether two positions are in the same document version and at most one page apart.
func isAdjacent(a, b agenda.Position) bool {
	step := a.Place.Page - b.Place.Page
	a.Place.Page = b.Place.Page
	return a == b && step >= -1 && step <= 1
}

// LastPage returns the page of the latest version that corresponds to where the user last read, on any device and in
// any version. If that page was removed, it returns the preceding one. The default is 1.
func (c *ReaderService) LastPage(id string, item meeting.ItemID, doc meeting.DocumentID) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	sheet := meeting.LayerID{Item: item, Document: doc}
	at, ok := c.navigationOf(id).unsynced[sheet]
	if !ok {
		last, _ := c.device.SessionView().Notes[id].Position(sheet)
		at.Version, at.Page = last.Version, last.Page
	}
	if at.Page == 0 {
		return 1
	}
	d, _ := c.device.SessionView().Meetings[id].Contents[item].Document(doc)
	_, near := c.agenda.MapPage(id, sheet, at.Version, at.Page, d.Latest().Number)
	return max(near, 1)
}

// OpenNewest switches to the latest version of the open document, at the corresponding page.
func (c *ReaderService) OpenNewest(id string) (code string) {
	at := c.mapToLatest(id, c.Reader(id).Position)
	return c.OpenDocument(id, at.Item, at.Place.Document, at.Place.Version, at.Place.Page)
}

// mapToLatest returns the corresponding position in the latest version.
func (c *ReaderService) mapToLatest(id string, at agenda.Position) agenda.Position {
	c.mu.Lock()
	defer c.mu.Unlock()
	d, _ := c.device.SessionView().Meetings[id].Contents[at.Item].Document(at.Place.Document)
	_, near := c.agenda.MapPage(id, agenda.LayerAt(at), at.Place.Version, at.Place.Page, d.Latest().Number)
	at.Place.Version, at.Place.Page = 0, min(max(near, 1), d.Latest().Pages)
	return at
}

// GoBack returns to the position before the last jump. Turning to an adjacent page is not a jump. If the user is
// presenting and stays within the item, the page is shown to everyone.
func (c *ReaderService) GoBack(id string) (code string) {
	return c.navigateHistory(id, func(p *navigation) (from, to *[]agenda.Position) { return &p.back, &p.forward })
}

// GoForward is the reverse of GoBack.
func (c *ReaderService) GoForward(id string) (code string) {
	return c.navigateHistory(id, func(p *navigation) (from, to *[]agenda.Position) { return &p.forward, &p.back })
}

func (c *ReaderService) navigateHistory(id string, which func(*navigation) (from, to *[]agenda.Position)) string {
	v := c.Reader(id)
	c.mu.Lock()
	from, to := which(c.navigationOf(id))
	var at agenda.Position
	for at.IsZero() && len(*from) > 0 { // skip positions that no longer exist
		last := len(*from) - 1
		at = agenda.ResolvePosition(c.device.SessionView().Meetings[id], (*from)[last])
		*from = (*from)[:last]
	}
	if !at.IsZero() && !v.Position.IsZero() {
		*to = append(*to, v.Position)
	}
	c.schedulePositionSync(id, at)
	c.mu.Unlock()
	switch {
	case at.IsZero():
		return ""
	case v.CanTurnForAll && at.Item == v.Position.Item:
		return c.device.Submit(id, at.Item, meeting.ShowPage{Item: at.Item, PageRef: at.Place})
	}
	c.navigateWithoutHistory(id, func(f FollowState) FollowState { return f.Open(at) })
	return ""
}

// ToggleBookmark adds or removes a bookmark on the current page, on all the user's devices. It returns too_many if the
// limit is reached.
func (c *ReaderService) ToggleBookmark(id string) (code string) {
	at := c.Reader(id).Position
	if at.IsZero() {
		return string(meeting.NotFound)
	}
	c.mu.Lock()
	there := c.bookmarksByPage(id, agenda.LayerAt(at), at.Place.Version)[at.Place.Page]
	c.mu.Unlock()
	if len(there) == 0 {
		return c.SetBookmark(id, at, true)
	}
	for _, mark := range there { // remove each from the version it was set on
		at.Place.Version, at.Place.Page = mark.Version, mark.Page
		code = cmp.Or(code, c.SetBookmark(id, at, false))
	}
	return code
}

// SetBookmark adds or removes a bookmark.
func (c *ReaderService) SetBookmark(id string, at agenda.Position, on bool) (code string) {
	return c.device.SubmitInk(id, agenda.LayerAt(at), true, meeting.BookmarkPage{Item: at.Item, PageRef: at.Place, On: on})
}

// bookmarksByPage groups a document's bookmarks by their page in the given version, including those mapped from
// earlier versions. Key 0 holds those without a certain match. The caller holds c.mu.
func (c *ReaderService) bookmarksByPage(id string, sheet meeting.LayerID, version int) map[int][]notes.Position {
	out := map[int][]notes.Position{}
	for _, mark := range c.device.SessionView().Notes[id].Bookmarks(sheet) {
		if mark.Version <= version {
			page, _ := c.agenda.MapPage(id, sheet, mark.Version, mark.Page, version)
			out[page] = append(out[page], mark)
		}
	}
	return out
}

// Bookmarks lists the accessible bookmarks in agenda order. They refer to the latest version, or to their own version
// if the page has no certain match.
func (c *ReaderService) Bookmarks(id string) []Bookmark {
	c.mu.Lock()
	defer c.mu.Unlock()
	m := c.device.SessionView().Meetings[id]
	var out []Bookmark
	for _, item := range m.Agenda {
		for _, d := range m.Contents[item].Documents {
			marks := c.bookmarksByPage(id, meeting.LayerID{Item: item, Document: d.ID}, d.Latest().Number)
			add := func(place meeting.PageRef, old bool) {
				place.Document = d.ID
				if at := (agenda.Position{Item: item, Place: place}); agenda.ResolvePosition(m, at) == at {
					out = append(out, Bookmark{Position: at, Number: m.Number(item), Title: d.Title, OnOldVersion: old})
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

// withNavigation adds the history and bookmark state to a reader view.
func (c *ReaderService) withNavigation(id string, v ReaderView) ReaderView {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.navigationOf(id)
	v.CanGoBack, v.CanGoForward = len(p.back) > 0, len(p.forward) > 0
	if v.Position.IsZero() {
		return v
	}
	marks := c.bookmarksByPage(id, agenda.LayerAt(v.Position), v.Position.Place.Version)
	v.Bookmarked = len(marks[v.Position.Place.Page]) > 0
	for _, page := range slices.Sorted(maps.Keys(marks)) {
		if page > 0 {
			v.BookmarkedPages = append(v.BookmarkedPages, page)
		}
	}
	return v
}

// legacyPositions is the local-only format of earlier versions.
type legacyPositions struct {
	Pages map[string]int   `json:"pages,omitempty"` // last page, by item and document
	Marks []legacyBookmark `json:"marks,omitempty"`
}

type legacyBookmark struct {
	Item     meeting.ItemID     `json:"item"`
	Document meeting.DocumentID `json:"document"`
	Page     int                `json:"page"`
}

// migrateLegacyPositions moves positions and bookmarks from the legacy local record to the user's stream once the
// meeting is fully loaded, then deletes the record. Corrupt or obsolete entries are ignored.
func (c *ReaderService) migrateLegacyPositions(in *device.Login, v session.View) {
	if v.ConnState != session.Live {
		return
	}
	for id, m := range v.Meetings {
		if !isFullyLoaded(m, v.Me.ID) || !c.beginMigration(in, id) {
			continue
		}
		data, ok := in.Area.Load(recordLegacyPositions + id)
		var old legacyPositions
		if !ok {
			continue
		}
		if json.Unmarshal(data, &old) == nil {
			submitLegacyPositions(in, id, m, v.Notes[id], old)
		}
		_ = in.Area.Delete(recordLegacyPositions + id) // on failure the migration repeats, which is harmless
	}
}

// beginMigration returns true only on the first call for each meeting.
func (c *ReaderService) beginMigration(in *device.Login, id string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.login != in || c.migrated[id] {
		return false
	}
	c.migrated[id] = true
	return true
}

// isFullyLoaded reports whether all items that the person may see are loaded.
func isFullyLoaded(m meeting.State, who meeting.PersonID) bool {
	return !slices.ContainsFunc(m.Agenda, func(item meeting.ItemID) bool {
		_, here := m.Contents[item]
		return !here && m.MaySee(who, item)
	})
}

func submitLegacyPositions(in *device.Login, id string, m meeting.State, known notes.State, old legacyPositions) {
	for _, k := range old.Marks[:min(len(old.Marks), notes.MaxMarks)] {
		if at := agenda.ResolvePosition(m, agenda.Position{Item: k.Item, Place: meeting.PageRef{Document: k.Document, Page: k.Page}}); at.Place.Page == k.Page && !at.IsZero() {
			_ = in.Session.SubmitInk(id, agenda.LayerAt(at), true, meeting.BookmarkPage{Item: at.Item, PageRef: at.Place, On: true})
		}
	}
	for item, content := range maps.All(m.Contents) {
		for _, d := range content.Documents {
			at := agenda.ResolvePosition(m, agenda.Position{Item: item, Place: meeting.PageRef{Document: d.ID, Page: old.Pages[string(item)+"/"+string(d.ID)]}})
			if _, ok := known.Position(agenda.LayerAt(at)); !ok && !at.IsZero() {
				_ = in.Session.SubmitInk(id, agenda.LayerAt(at), true, meeting.SaveReadingPosition{Item: at.Item, PageRef: at.Place})
			}
		}
	}
}
