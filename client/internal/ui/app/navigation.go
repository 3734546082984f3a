package app

import (
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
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
		a.Shell.Go(route.Meeting{ID: id})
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
		if agenda.IsSittingInProgress(a.Agenda.ListedMeeting(page.MeetingID).Phase) {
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

	m := a.Agenda.ListedMeeting(page.MeetingID)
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
	isOnMeetingPage := top == pane.View(page)
	if !isOnMeetingPage && !readerscreen.IsConsoleOf(top, page.MeetingID) {
		return // servedMeetingID stays set, so a later call tries again
	}

	a.servedMeetingID = ""
	isAtNotesOrForm := isOnMeetingPage && (page.Tab() == agendascreen.TabProceedings || a.Shell.Host.Stack.Depth() != 0)
	if !isAtNotesOrForm {
		a.Shell.Go(route.OfficialDocuments{Meeting: page.MeetingID})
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

// autoOpenChairConsole takes the user who runs the sitting from the automatically opened meeting to its console, once the
// meeting has loaded.
func (a *App) autoOpenChairConsole() {
	id := a.autoOpenedMeetingID
	if id == "" || id == a.consoleCheckedFor || a.routeToRestore != nil {
		return
	}

	if meetingOrShelfOf(a.Shell.TopView()) == id {
		if a.Agenda.WaitingForChair().Meeting == id {
			a.Shell.Go(route.ChairConsole{Meeting: id})
		} else if m := a.Agenda.Meeting(id); !m.Exists || m.Phase != a.Agenda.ListedMeeting(id).Phase {
			return
		}
	}

	a.consoleCheckedFor = id
}

// findItem returns an agenda item as the user sees it, or the zero value if there is none.
func findItem(env shell.Env, meetingID string, item meeting.ItemID) agenda.ItemRow {
	for _, i := range env.Agenda.Meeting(meetingID).Items {
		if i.ID == item {
			return i
		}
	}
	return agenda.ItemRow{}
}

// These routes open the screens of more than one package.
var (
	_ = shell.Handle(openDocumentInAgenda)
	_ = shell.Handle(openItemDocument)
	_ = shell.Handle(openTaskOrigin)
	_ = shell.Handle(openSearchResults)
	_ = shell.Handle(openSearchHit)
)

func openDocumentInAgenda(env shell.Env, to route.DocumentInAgenda) {
	agendascreen.Open(env, route.Meeting{ID: to.Meeting})

	row := findItem(env, to.Meeting, to.Item)
	at := slices.IndexFunc(row.Documents, func(d agenda.DocumentRow) bool { return d.ID == to.Document })
	if at < 0 {
		if row.CanReadDocuments {
			agendascreen.Open(env, route.Meeting{ID: to.Meeting, Item: to.Item})
		}
		return
	}

	if !env.Shell.IsCompact() { // on a phone, the item would be one more step back
		agendascreen.Open(env, route.Meeting{ID: to.Meeting, Item: to.Item})
	}
	env.Shell.Go(route.Document{Meeting: to.Meeting, Row: row.Documents[at]})
}

func openItemDocument(env shell.Env, to route.ItemDocument) {
	env.Device.OpenMeeting(to.Meeting)
	at := env.Agenda.Meeting(to.Meeting).Presenting.Position
	switch {
	case to.Document != "":
		if err := env.Reader.OpenDocument(to.Meeting, to.Item, to.Document, 0, 1); err != nil {
			env.Shell.ShowCommandResult(err)
			return
		}
		env.Shell.Go(route.Reader{Meeting: to.Meeting})
	case at.Item == to.Item && !at.IsZero() && len(findItem(env, to.Meeting, to.Item).Documents) < 2:
		env.Shell.Go(route.PresentedPage{Meeting: to.Meeting})
	default:
		agendascreen.Open(env, route.Meeting{ID: to.Meeting, Item: to.Item})
	}
}

func openTaskOrigin(env shell.Env, to route.TaskOrigin) {
	agendascreen.Open(env, route.Meeting{ID: to.Meeting})
	if i := findItem(env, to.Meeting, to.Item); i.CanReadDocuments && i.Conclusion.Revision > 0 {
		env.Shell.Go(route.Conclusion(to))
	}
}

func openSearchResults(env shell.Env, to route.SearchResults) {
	env.Shell.Go(route.Meeting{ID: to.Meeting})
	_ = env.Reader.Search(to.Meeting, reader.SearchScope{}, to.Phrase) // cannot fail: the search across meetings has accepted this phrase
	readerscreen.OpenSearchResults(env, to.Meeting)
}

// openDocumentPageOfVote opens the document page that a vote refers to.
func (a *App) openDocumentPageOfVote(v votes.BallotView) {
	at := v.SubjectPage.Place
	if err := a.Reader.OpenDocument(v.Meeting, v.SubjectPage.Item, at.Document, at.Version, max(at.Page, 1)); err != nil {
		a.Shell.ShowCommandResult(err)
		return
	}

	if r, ok := a.Shell.TopView().(*readerscreen.Page); !ok || r.MeetingID() != v.Meeting {
		a.Shell.Go(route.Reader{Meeting: v.Meeting})
	}

	a.Shell.Update()
}

// searchHitLoadTimeout is how long to wait for the data of a selected search hit.
const searchHitLoadTimeout = 15 * time.Second

// selectedSearchHit is a selected search hit whose meeting may still be loading.
type selectedSearchHit struct {
	meetingID string
	hit       protocol.MeetingHit
	deadline  time.Time // zero while the device is not connected
}

func openSearchHit(env shell.Env, to route.SearchHit) {
	_ = env.Reader.Search(to.Meeting, reader.SearchScope{}, to.Phrase) // cannot fail: the search across meetings has accepted this phrase

	a := shell.State[App](env.Shell)
	a.pendingSearchHit = &selectedSearchHit{meetingID: to.Meeting, hit: to.Hit, deadline: time.Now().Add(searchHitLoadTimeout)}
	env.Shell.Go(route.Meeting{ID: to.Meeting})
	a.openPendingSearchHit()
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
		if !findItem(a.Env, pending.meetingID, item).CanReadDocuments {
			a.waitForSearchHit(pending)
			return
		}
		a.pendingSearchHit = nil
		a.Shell.Go(route.Meeting{ID: pending.meetingID, Item: item})
		return
	}

	if err := a.Reader.OpenDocument(pending.meetingID, item, meeting.DocumentID(hit.Document), hit.Version, hit.Page); err != nil {
		a.waitForSearchHit(pending)
		return
	}
	a.pendingSearchHit = nil
	readerscreen.OpenAtHit(a.Env, pending.meetingID)
}

// waitForSearchHit runs the timeout of a search hit whose data has not loaded, and drops the hit when the time is up.
func (a *App) waitForSearchHit(pending *selectedSearchHit) {
	switch {
	case a.Agenda.Meeting(pending.meetingID).Status.ConnState != session.ConnLive:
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
	meetings := a.Agenda.Meetings()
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
