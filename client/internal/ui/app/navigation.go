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
	if _, list := a.Shell.TopView().(*homescreen.Page); !list {
		for _, v := range a.Shell.Views() { // the user may have entered the meeting before it began
			if p, ok := v.(*agendascreen.Page); ok && !a.skipAutoOpen && p.MeetingID != a.autoOpenedMeetingID {
				a.skipAutoOpen = agenda.IsSittingInProgress(a.agenda.ListedMeeting(p.MeetingID).Phase)
			}
		}
		return
	}

	if a.skipAutoOpen {
		a.skipAutoOpen = false
		a.autoOpenedMeetingID = a.meetingIDToAutoOpen()
	}

	if id := a.meetingIDToAutoOpen(); id != "" && id != a.autoOpenedMeetingID {
		a.autoOpenedMeetingID = id
		a.Agenda.Open(id)
	}
}

// openOfficialTabAfterClosing takes a secretary to the meeting's documents when the meeting closes in front of them. On a
// screen where they may be reading or typing, it waits until they return to the meeting's page. It leaves them
// at their notes or in a form, where the page's button leads to the documents.
func (a *App) openOfficialTabAfterClosing() {
	var page *agendascreen.Page
	for _, v := range a.Shell.Views() {
		if p, ok := v.(*agendascreen.Page); ok {
			page = p
		}
	}

	if page == nil {
		a.servedMeetingID = ""
		return
	}

	m := a.agenda.ListedMeeting(page.MeetingID)
	switch top := a.Shell.TopView(); {
	case !slices.Contains(m.Roles, meeting.Secretary):
	case agenda.IsSittingInProgress(m.Phase):
		a.servedMeetingID = page.MeetingID
	case a.servedMeetingID == page.MeetingID && m.Phase == meeting.Closed && (top == shell.View(page) || isConsoleOf(top, page.MeetingID)):
		a.servedMeetingID = ""
		if top != shell.View(page) || (page.Tab() != agendascreen.TabProceedings && a.Shell.Host.Stack.Depth() == 0) {
			a.Official.Open(page.MeetingID)
		}
	}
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
	return a.Agenda.NewDesk != nil && !a.Consultations.IsConsultation(meetingID) &&
		(a.agenda.Meeting(meetingID).IsSecretary || slices.Contains(a.agenda.ListedMeeting(meetingID).Roles, meeting.Secretary))
}

func (a *App) openSignDialog(t officialdocs.Target, role official.SignerRole, title string, onPaper func()) {
	a.Signing.Open(
		signing.Document{
			MeetingID:     t.Meeting,
			Ref:           t.Ref,
			SigningTarget: protocol.SigningTarget{Version: t.Version, Hash: t.Hash, Role: role},
		},
		title,
		onPaper,
	)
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
	if at := slices.IndexFunc(row.Documents, func(d agenda.DocumentRow) bool { return d.ID == doc }); at >= 0 {
		if !a.Shell.IsCompact() { // on a phone, the item would be one more step back
			a.Agenda.OpenItem(meetingID, item)
		}
		a.Reader.OpenDocument(meetingID, row.Documents[at])
	} else if row.CanReadDocuments {
		a.Agenda.OpenItem(meetingID, item)
	}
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
	t := a.pendingSearchHit
	if t == nil {
		return
	}

	item := meeting.ItemID(t.hit.Item)
	doc := meeting.DocumentID(t.hit.Document)
	switch {
	case meetingOrShelfOf(a.Shell.TopView()) != t.meetingID:
		a.pendingSearchHit = nil
	case doc != "" && a.reader.OpenDocument(t.meetingID, item, doc, t.hit.Version, t.hit.Page) == nil:
		a.pendingSearchHit = nil
		a.Reader.OpenAtHit(t.meetingID)
	case doc == "" && a.findItem(t.meetingID, item).CanReadDocuments:
		a.pendingSearchHit = nil
		a.openItemOrFolder(t.meetingID, item)
	case a.agenda.Meeting(t.meetingID).Status.ConnState != session.ConnLive:
		t.deadline = time.Time{}
	case t.deadline.IsZero():
		t.deadline = time.Now().Add(searchHitLoadTimeout)
		clock.UpdateAfter(searchHitLoadTimeout)
	case time.Now().After(t.deadline):
		a.pendingSearchHit = nil
		a.Shell.ShowToast(i18n.Refusal(protocol.CodeNotFound))
	default:
		clock.UpdateAfter(time.Until(t.deadline))
	}
}

// meetingIDToAutoOpen returns the meeting to open automatically. A meeting whose QR code was scanned has priority, if
// the user can access it.
func (a *App) meetingIDToAutoOpen() string {
	v := a.agenda.Meetings()
	to := a.Shell.Options.QRCodeTarget
	if to.MeetingID == "" {
		return v.AutoOpenID
	}

	among := slices.Concat(v.Running, v.Upcoming)
	if to.OpenEvenIfEnded {
		among = append(among, v.Past...)
	}
	if slices.ContainsFunc(among, func(m agenda.MeetingRow) bool { return m.ID == to.MeetingID && m.IsInCurrentRoom() }) {
		return to.MeetingID
	}

	return v.AutoOpenID
}
