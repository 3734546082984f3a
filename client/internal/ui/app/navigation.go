package app

import (
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// autoOpenMeeting opens the current meeting automatically. It does so only once; otherwise the user could never go back
// to the meeting list.
func (a *App) autoOpenMeeting() {
	if _, isHome := a.Shell.TopView().(*homescreen.Page); !isHome {
		a.skipAutoOpenIfAttending()
		return
	}

	if a.skipAutoOpen {
		a.skipAutoOpen = false
		a.autoOpenedMeetingID = a.meetingIDToAutoOpen() // counts as opened, so the user stays at home
	}

	if id := a.meetingIDToAutoOpen(); id != "" && id != a.autoOpenedMeetingID {
		a.autoOpenedMeetingID = id
		a.Agenda.Open(id)
	}
}

// skipAutoOpenIfAttending sets skipAutoOpen if a meeting that the user opened by hand is in session. The user may have
// entered that meeting before it began.
func (a *App) skipAutoOpenIfAttending() {
	if a.skipAutoOpen {
		return
	}

	for _, v := range a.Shell.Views() {
		page, ok := v.(*agendascreen.Page)
		if !ok || page.MeetingID == a.autoOpenedMeetingID {
			continue
		}
		if agenda.IsSittingInProgress(a.agenda.ListedMeeting(page.MeetingID).Phase) {
			a.skipAutoOpen = true
			return
		}
	}
}

// openOfficialTabAfterClosing takes a secretary to the meeting's documents when the meeting closes in front of them. On a
// screen where they may be reading or typing, it waits until they return to the meeting's page. It leaves them
// at their notes or in a form, where the page's button leads to the documents.
func (a *App) openOfficialTabAfterClosing() {
	page := a.topMeetingPage()
	if page == nil {
		a.servedMeetingID = ""
		return
	}

	m := a.agenda.ListedMeeting(page.MeetingID)
	if !slices.Contains(m.Roles, meeting.Secretary) {
		return
	}
	if agenda.IsSittingInProgress(m.Phase) {
		a.servedMeetingID = page.MeetingID
		return
	}

	hasJustClosed := a.servedMeetingID == page.MeetingID && m.Phase == meeting.Closed
	if !hasJustClosed {
		return
	}

	top := a.Shell.TopView()
	isOnMeetingPage := top == shell.View(page)
	if !isOnMeetingPage && !isConsoleOf(top, page.MeetingID) {
		return // servedMeetingID stays set, so a later call tries again
	}

	a.servedMeetingID = ""
	isAtNotesOrForm := isOnMeetingPage && (page.Tab() == agendascreen.TabProceedings || a.Shell.Host.Stack.Depth() != 0)
	if !isAtNotesOrForm {
		a.Official.Open(page.MeetingID)
	}
}

// topMeetingPage returns the topmost page of any meeting, or nil.
func (a *App) topMeetingPage() *agendascreen.Page {
	for _, v := range slices.Backward(a.Shell.Views()) {
		if page, ok := v.(*agendascreen.Page); ok {
			return page
		}
	}
	return nil
}

// meetingPage returns the topmost page of a meeting, or nil.
func (a *App) meetingPage(meetingID string) *agendascreen.Page {
	for _, v := range slices.Backward(a.Shell.Views()) {
		if page, ok := v.(*agendascreen.Page); ok && page.MeetingID == meetingID {
			return page
		}
	}
	return nil
}

// openDocumentsTab returns to the page of a meeting if it is open, and otherwise opens it.
func (a *App) openDocumentsTab(meetingID string) {
	if a.meetingPage(meetingID) == nil {
		a.Agenda.Open(meetingID)
	}

	page := a.meetingPage(meetingID)
	for a.Shell.TopView() != shell.View(page) {
		a.Shell.Pop()
	}

	a.Shell.Host.Stack.Clear()
	page.ShowTab(agendascreen.TabDocuments)
}

// hasDocumentsTab reports whether the meeting's page gives the user the secretary's tabs. The meeting need not be loaded.
func (a *App) hasDocumentsTab(meetingID string) bool {
	if a.Agenda.NewDesk == nil || a.Consultations.IsConsultation(meetingID) {
		return false
	}
	return a.agenda.Meeting(meetingID).IsSecretary || slices.Contains(a.agenda.ListedMeeting(meetingID).Roles, meeting.Secretary)
}

func (a *App) openSignDialog(t officialdocs.Target, role official.SignerRole, title string, onPaper func()) {
	doc := signing.Document{
		MeetingID:     t.Meeting,
		Ref:           t.Ref,
		SigningTarget: protocol.SigningTarget{Version: t.Version, Hash: t.Hash, Role: role},
	}
	a.Signing.Open(doc, title, onPaper)
}

// findItem returns an agenda item as the user sees it, or the zero value if there is none.
func (a *App) findItem(meetingID string, item meeting.ItemID) agenda.ItemRow {
	for _, i := range a.agenda.Meeting(meetingID).Items {
		if i.ID == item {
			return i
		}
	}
	return agenda.ItemRow{}
}

// openDocumentOrItem opens the agenda, and on top of it the document, or else the item. Both may be empty.
func (a *App) openDocumentOrItem(meetingID string, item meeting.ItemID, doc meeting.DocumentID) {
	a.Agenda.Open(meetingID)

	row := a.findItem(meetingID, item)
	at := slices.IndexFunc(row.Documents, func(d agenda.DocumentRow) bool { return d.ID == doc })
	if at < 0 {
		if row.CanReadDocuments {
			a.Agenda.OpenItem(meetingID, item)
		}
		return
	}

	if !a.Shell.IsCompact() { // on a phone, the item would be one more step back
		a.Agenda.OpenItem(meetingID, item)
	}
	a.Reader.OpenDocument(meetingID, row.Documents[at])
}

// openTaskOrigin opens the conclusion or the meeting from which a task originated.
func (a *App) openTaskOrigin(o tasks.Origin) {
	a.Agenda.Open(o.Meeting)
	if i := a.findItem(o.Meeting, o.Item); i.CanReadDocuments && i.Conclusion.Revision > 0 {
		a.Minutes.OpenConclusion(o.Meeting, o.Item)
	}
}

// openAllSearchHits opens the agenda and then the list of all hits for a phrase in the meeting's documents.
func (a *App) openAllSearchHits(meetingID, phrase string) {
	a.openMeetingOrShelf(meetingID)
	_ = a.reader.Search(meetingID, reader.SearchScope{}, phrase) // cannot fail: the search across meetings has accepted this phrase
	a.Reader.OpenSearchResults(meetingID)
}

// searchHitLoadTimeout is how long to wait for the data of a selected search hit.
const searchHitLoadTimeout = 15 * time.Second

// selectedSearchHit is a selected search hit whose meeting may still be loading.
type selectedSearchHit struct {
	meetingID string
	hit       protocol.MeetingHit
	deadline  time.Time // zero while the device is not connected
}

// openSearchHit opens the agenda and then the search hit on top of it, with the phrase highlighted.
func (a *App) openSearchHit(meetingID string, hit protocol.MeetingHit, phrase string) {
	_ = a.reader.Search(meetingID, reader.SearchScope{}, phrase) // cannot fail: the search across meetings has accepted this phrase
	a.openPage(meetingID, hit)
}

// openPage opens the agenda or the shelf, and then the page or item on top of it.
func (a *App) openPage(meetingID string, at protocol.MeetingHit) {
	a.pendingSearchHit = &selectedSearchHit{meetingID: meetingID, hit: at, deadline: time.Now().Add(searchHitLoadTimeout)}
	a.openMeetingOrShelf(meetingID)
	a.openPendingSearchHit()
}

// showInReader shows a box on a page, in the reader that is on top or else in a new one.
func (a *App) showInReader(meetingID string, at agenda.Position, box ink.Box) {
	if _, isOpen := a.Shell.TopView().(*readerscreen.Page); !isOpen {
		if err := a.reader.OpenDocument(meetingID, at.Item, at.Place.Document, at.Place.Version, at.Place.Page); err != nil {
			a.Shell.ShowCommandResult(err)
			return
		}
		a.Reader.Open(meetingID)
	}

	if r, ok := a.Shell.TopView().(*readerscreen.Page); ok {
		r.ShowArea(at, box)
	}
}

// openPendingSearchHit opens the search result that the user selected, as soon as the result's data has loaded. It
// gives up after a timeout, which runs only while connected, or if the user navigates elsewhere.
func (a *App) openPendingSearchHit() {
	pending := a.pendingSearchHit
	if pending == nil {
		return
	}
	if meetingOrShelfOf(a.Shell.TopView()) != pending.meetingID {
		a.pendingSearchHit = nil
		return
	}

	hit := pending.hit
	item := meeting.ItemID(hit.Item)
	if hit.Document == "" {
		if !a.findItem(pending.meetingID, item).CanReadDocuments {
			a.waitForSearchHit(pending)
			return
		}
		a.pendingSearchHit = nil
		a.openItemOrFolder(pending.meetingID, item)
		return
	}

	if err := a.reader.OpenDocument(pending.meetingID, item, meeting.DocumentID(hit.Document), hit.Version, hit.Page); err != nil {
		a.waitForSearchHit(pending)
		return
	}
	a.pendingSearchHit = nil
	a.Reader.OpenAtHit(pending.meetingID)
}

// waitForSearchHit runs the timeout of a search hit whose data has not loaded, and drops the hit when the time is up.
func (a *App) waitForSearchHit(pending *selectedSearchHit) {
	switch {
	case a.agenda.Meeting(pending.meetingID).Status.ConnState != session.ConnLive:
		pending.deadline = time.Time{}
	case pending.deadline.IsZero():
		pending.deadline = time.Now().Add(searchHitLoadTimeout)
		clock.UpdateAfter(searchHitLoadTimeout)
	case time.Now().After(pending.deadline):
		a.pendingSearchHit = nil
		a.Shell.ShowToast(i18n.Refusal(protocol.CodeNotFound))
	default:
		clock.UpdateAfter(time.Until(pending.deadline))
	}
}

// meetingIDToAutoOpen returns the meeting to open automatically. A meeting whose QR code was scanned has priority, if
// the user can access it.
func (a *App) meetingIDToAutoOpen() string {
	meetings := a.agenda.Meetings()
	scanned := a.Shell.Options.QRCodeTarget
	if scanned.MeetingID == "" {
		return meetings.AutoOpenID
	}

	candidates := slices.Concat(meetings.Running, meetings.Upcoming)
	if scanned.OpenEvenIfEnded {
		candidates = append(candidates, meetings.Past...)
	}

	isScanned := func(m agenda.MeetingRow) bool { return m.ID == scanned.MeetingID && m.IsInCurrentRoom() }
	if slices.ContainsFunc(candidates, isScanned) {
		return scanned.MeetingID
	}

	return meetings.AutoOpenID
}
