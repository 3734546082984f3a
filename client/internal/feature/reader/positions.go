package reader

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
)

const (
	maxNavigationHistory = 50 // entries in the back history
	// A reading position is sent to the user's other devices after the user has stayed on the page for
	// timeOnPageBeforeSync, but at most once per minPositionSyncInterval. It is also sent when the user leaves the
	// reader.
	timeOnPageBeforeSync    = 4 * time.Second
	minPositionSyncInterval = 10 * time.Second
)

// Bookmark is a bookmarked page.
type Bookmark struct {
	Position     agenda.Position
	ItemNumber   string
	Title        string // document title
	OnOldVersion bool   // the page has no certain match in the latest version
}

// navigationState is the local navigation state for one meeting. The service's mutex guards it.
type navigationState struct {
	backStack, forwardStack []agenda.Position
	// unsyncedPositions maps a document to the user's reading position in it. It holds only positions that have not
	// been sent to the user's other devices yet.
	unsyncedPositions map[meeting.LayerID]meeting.PageRef
	syncTimer         *time.Timer
	syncedAt          time.Time
}

// navigationOf returns a meeting's navigation state, creating it if needed. The caller holds svc.mu.
func (svc *Service) navigationOf(meetingID string) *navigationState {
	p := svc.navigationByMeeting[meetingID]
	if p == nil {
		p = &navigationState{unsyncedPositions: map[meeting.LayerID]meeting.PageRef{}}
		svc.navigationByMeeting[meetingID] = p
	}
	return p
}

// schedulePositionSync records the page that the user navigated to, and sends this reading position to the user's other
// devices after a delay. If the user switched to another document, it sends the position immediately. The caller holds
// svc.mu.
func (svc *Service) schedulePositionSync(meetingID string, to agenda.Position) {
	if to.IsZero() {
		return
	}

	p := svc.navigationOf(meetingID)
	wait := max(timeOnPageBeforeSync, minPositionSyncInterval-svc.device.Now().Sub(p.syncedAt))
	for layerID := range p.unsyncedPositions {
		if layerID != agenda.LayerAt(to) {
			wait = 0
		}
	}

	p.unsyncedPositions[agenda.LayerAt(to)] = to.Place
	if p.syncTimer != nil {
		p.syncTimer.Stop()
	}

	p.syncTimer = time.AfterFunc(wait, func() { svc.syncPositions(meetingID) })
}

// syncPositions sends the user's reading positions in a meeting to their other devices. Offline, they are queued like
// any command.
func (svc *Service) syncPositions(meetingID string) {
	svc.syncMu.Lock()
	defer svc.syncMu.Unlock()
	svc.mu.Lock()
	unsynced := svc.takeUnsyncedPositions(meetingID)
	svc.mu.Unlock()
	svc.submitPositions(meetingID, unsynced)
}

// takeUnsyncedPositions returns and clears the unsynced positions. The caller holds svc.mu.
func (svc *Service) takeUnsyncedPositions(meetingID string) map[meeting.LayerID]meeting.PageRef {
	p := svc.navigationByMeeting[meetingID]
	if p == nil || len(p.unsyncedPositions) == 0 {
		return nil
	}
	if p.syncTimer != nil {
		p.syncTimer.Stop()
	}

	out := p.unsyncedPositions
	p.unsyncedPositions = map[meeting.LayerID]meeting.PageRef{}
	p.syncedAt = svc.device.Now()
	return out
}

// submitPositions submits the reading positions as commands. It ignores errors, such as a full command queue or a
// removed document, because an error loses only a reading position. The caller holds syncMu, so that positions are sent
// in order.
func (svc *Service) submitPositions(meetingID string, unsynced map[meeting.LayerID]meeting.PageRef) {
	for layerID, at := range unsynced {
		_ = svc.device.SubmitInk(meetingID, layerID, true, meeting.SaveReadingPosition{Item: layerID.Item, PageRef: at})
	}
}

// syncAllPositions syncs the positions of all meetings when the user leaves the room.
func (svc *Service) syncAllPositions(login *device.Login) {
	svc.syncMu.Lock()
	defer svc.syncMu.Unlock()

	svc.mu.Lock()
	if svc.login != login { // another user has signed in
		svc.mu.Unlock()
		return
	}

	all := map[string]map[meeting.LayerID]meeting.PageRef{}
	for id := range svc.navigationByMeeting {
		all[id] = svc.takeUnsyncedPositions(id)
	}
	svc.mu.Unlock()

	for id, unsynced := range all {
		svc.submitPositions(id, unsynced)
	}
}

// LeaveReader syncs the reading position when the user leaves the reader.
func (svc *Service) LeaveReader(meetingID string) { svc.syncPositions(meetingID) }

// recordNavigation records that the user moved to another position. If the move was a jump rather than a turn to an
// adjacent page, it adds the previous position to the history for GoBack. The caller holds svc.mu.
func (svc *Service) recordNavigation(meetingID string, from, to agenda.Position) {
	if to.IsZero() || from == to {
		return
	}

	svc.schedulePositionSync(meetingID, to)
	if from.IsZero() || areAdjacentPages(from, to) {
		return
	}

	p := svc.navigationOf(meetingID)
	p.backStack = append(p.backStack, from)
	p.backStack = p.backStack[max(len(p.backStack)-maxNavigationHistory, 0):]
	p.forwardStack = nil
}

// areAdjacentPages reports whether two positions are in the same document version and at most one page apart.
func areAdjacentPages(a, b agenda.Position) bool {
	step := a.Place.Page - b.Place.Page
	a.Place.Page = b.Place.Page
	return a == b && step >= -1 && step <= 1
}

// LastReadPage returns the page at which the user should continue in the document's latest version. It takes the page
// that the user last read, on any device and in any version, and maps it to the latest version. If that page was
// removed, it returns the preceding page. If the user never read the document, it returns 1.
func (svc *Service) LastReadPage(meetingID string, item meeting.ItemID, doc meeting.DocumentID) int {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	layerID := meeting.LayerID{Item: item, Document: doc}
	at, ok := svc.navigationOf(meetingID).unsyncedPositions[layerID]
	if !ok {
		last, _ := svc.device.SessionView().Notes[meetingID].ReadingPosition(layerID)
		at.Version = last.Version
		at.Page = last.Page
	}

	if at.Page == 0 {
		return 1
	}

	d, _ := svc.device.SessionView().Meetings[meetingID].Contents[item].Document(doc)
	_, near := svc.agenda.MapPageToVersion(meetingID, layerID, at.Version, at.Page, d.LatestVersion().Number)
	return max(near, 1)
}

// OpenLatestVersion switches to the latest version of the open document, at the corresponding page.
func (svc *Service) OpenLatestVersion(meetingID string) error {
	pos := svc.positionInLatestVersion(meetingID, svc.View(meetingID).Position)
	return svc.OpenDocument(meetingID, pos.Item, pos.Place.Document, pos.Place.Version, pos.Place.Page)
}

// positionInLatestVersion returns the position in the document's latest version that corresponds to pos.
func (svc *Service) positionInLatestVersion(meetingID string, pos agenda.Position) agenda.Position {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	d, _ := svc.device.SessionView().Meetings[meetingID].Contents[pos.Item].Document(pos.Place.Document)
	_, near := svc.agenda.MapPageToVersion(meetingID, agenda.LayerAt(pos), pos.Place.Version, pos.Place.Page, d.LatestVersion().Number)
	pos.Place.Version = 0
	pos.Place.Page = min(max(near, 1), d.LatestVersion().Pages)
	return pos
}

// GoBack returns to the position before the last jump. A jump is any move except turning to an adjacent page. If the
// user is the presenter and the earlier position is in the same agenda item as the current one, that page is also
// presented to everyone.
func (svc *Service) GoBack(meetingID string) error {
	return svc.navigateHistory(meetingID, func(p *navigationState) (from, to *[]agenda.Position) { return &p.backStack, &p.forwardStack })
}

// GoForward is the reverse of GoBack.
func (svc *Service) GoForward(meetingID string) error {
	return svc.navigateHistory(meetingID, func(p *navigationState) (from, to *[]agenda.Position) { return &p.forwardStack, &p.backStack })
}

func (svc *Service) navigateHistory(meetingID string, selectStacks func(*navigationState) (from, to *[]agenda.Position)) error {
	v := svc.View(meetingID)
	svc.mu.Lock()

	from, to := selectStacks(svc.navigationOf(meetingID))
	var pos agenda.Position
	for pos.IsZero() && len(*from) > 0 { // skip positions that no longer exist
		last := len(*from) - 1
		pos = agenda.ResolvePosition(svc.device.SessionView().Meetings[meetingID], (*from)[last])
		*from = (*from)[:last]
	}

	if !pos.IsZero() && !v.Position.IsZero() {
		*to = append(*to, v.Position)
	}

	svc.schedulePositionSync(meetingID, pos)
	svc.mu.Unlock()
	switch {
	case pos.IsZero():
		return nil
	case v.CanTurnPageForAll && pos.Item == v.Position.Item:
		return svc.device.Submit(meetingID, pos.ShowCommand())
	}

	svc.navigateWithoutHistory(meetingID, func(f PresenterFollowState) PresenterFollowState { return f.OpenPosition(pos) })
	return nil
}

// ToggleBookmark adds or removes a bookmark on a page, on all the user's devices. It fails with too_many if
// the limit is reached.
func (svc *Service) ToggleBookmark(meetingID string, pos agenda.Position) (err error) {
	if pos.IsZero() {
		return device.NewError(meeting.NotFound)
	}

	svc.mu.Lock()
	there := svc.bookmarksByPage(meetingID, agenda.LayerAt(pos), pos.Place.Version)[pos.Place.Page]
	svc.mu.Unlock()

	if len(there) == 0 {
		return svc.SetBookmark(meetingID, pos, true)
	}

	for _, mark := range there { // remove each bookmark from the version it was set on
		pos.Place.Version = mark.Version
		pos.Place.Page = mark.Page
		err = cmp.Or(err, svc.SetBookmark(meetingID, pos, false))
	}

	return err
}

// SetBookmark adds or removes a bookmark.
func (svc *Service) SetBookmark(meetingID string, pos agenda.Position, bookmarked bool) error {
	return svc.device.SubmitInk(meetingID, agenda.LayerAt(pos), true, meeting.BookmarkPage{
		Item:    pos.Item,
		PageRef: pos.Place,
		On:      bookmarked,
	})
}

// bookmarksByPage groups a document's bookmarks, including those set in earlier versions. The map key is the bookmark's
// page number in the given version. Key 0 holds the bookmarks whose page has no reliable match in that version. The
// caller holds svc.mu.
func (svc *Service) bookmarksByPage(meetingID string, layerID meeting.LayerID, version int) map[int][]notes.Position {
	out := map[int][]notes.Position{}
	for _, mark := range svc.device.SessionView().Notes[meetingID].Bookmarks(layerID) {
		if mark.Version <= version {
			page, _ := svc.agenda.MapPageToVersion(meetingID, layerID, mark.Version, mark.Page, version)
			out[page] = append(out[page], mark)
		}
	}
	return out
}

// Bookmarks lists, in agenda order, the bookmarks in documents that the user may read. Each bookmark refers to the
// matching page in the document's latest version. If that version has no reliable match, the bookmark refers to the
// earlier version in which it was set.
func (svc *Service) Bookmarks(meetingID string) []Bookmark {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	m := svc.device.SessionView().Meetings[meetingID]
	var out []Bookmark
	for _, item := range m.Agenda {
		for _, d := range m.Contents[item].Documents {
			marks := svc.bookmarksByPage(meetingID, meeting.LayerID{Item: item, Document: d.ID}, d.LatestVersion().Number)
			add := func(place meeting.PageRef, old bool) {
				place.Document = d.ID
				if pos := (agenda.Position{Item: item, Place: place}); agenda.ResolvePosition(m, pos) == pos {
					out = append(out, Bookmark{
						Position:     pos,
						ItemNumber:   m.ItemNumber(item),
						Title:        d.Title,
						OnOldVersion: old,
					})
				}
			}

			for _, page := range slices.Sorted(maps.Keys(marks)) {
				if page > 0 {
					add(meeting.PageRef{Version: d.LatestVersion().Number, Page: page}, false)
				}
			}

			for _, mark := range marks[0] {
				add(meeting.PageRef{Version: mark.Version, Page: mark.Page}, true)
			}
		}
	}

	return out
}

// withBookmarks adds the bookmark state to a reader view.
func (svc *Service) withBookmarks(meetingID string, v View) View {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	if v.Position.IsZero() {
		return v
	}

	marks := svc.bookmarksByPage(meetingID, agenda.LayerAt(v.Position), v.Position.Place.Version)
	v.Bookmarked = len(marks[v.Position.Place.Page]) > 0
	for _, page := range slices.Sorted(maps.Keys(marks)) {
		if page > 0 {
			v.BookmarkedPages = append(v.BookmarkedPages, page)
		}
	}

	return v
}
