package app

import (
	"slices"
	"time"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/agendascreen"
	"phonghop/client/internal/ui/homescreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// autoOpenMeeting opens the current meeting automatically, but only once, so that the user can return to the list.
func (a *App) autoOpenMeeting() {
	if _, list := a.Shell.Top().(*homescreen.Page); !list {
		return
	}
	if id := a.autoOpenMeetingID(); id != "" && id != a.autoOpened {
		a.autoOpened = id
		a.Agenda.Open(id)
	}
}

// findItem returns an agenda item as the user sees it, or the zero value if there is none.
func (a *App) findItem(id string, item meeting.ItemID) agenda.ItemRow {
	for _, i := range a.agenda.Meeting(id).Items {
		if i.ID == item {
			return i
		}
	}
	return agenda.ItemRow{}
}

// openToReadEntry opens the agenda and then the entry's document or item on top of it.
func (a *App) openToReadEntry(e agenda.ToReadEntry) {
	a.Agenda.Open(e.Meeting)
	if e.Document.ID != "" {
		a.Reader.OpenDocument(e.Meeting, e.Document)
	} else if a.findItem(e.Meeting, e.Item).Readable {
		a.Agenda.OpenItem(e.Meeting, e.Item)
	}
}

// openTaskOrigin opens the conclusion or the meeting from which a task originated.
func (a *App) openTaskOrigin(o tasks.Origin) {
	a.Agenda.Open(o.Meeting)
	if i := a.findItem(o.Meeting, o.Item); i.Readable && i.Conclusion.Number > 0 {
		a.Minutes.OpenConclusion(o.Meeting, o.Item)
	}
}

// openAllHits opens the agenda and then the list of all hits for a phrase in the meeting's documents.
func (a *App) openAllHits(id, phrase string) {
	a.Agenda.Open(id)
	_ = a.reader.Search(id, reader.SearchScope{}, phrase) // the meeting search has accepted this phrase
	a.Reader.OpenSearchResults(id)
}

// searchTargetTimeout is how long to wait for the data of a selected search hit.
const searchTargetTimeout = 15 * time.Second

// searchTarget is a selected search hit whose meeting may still be loading.
type searchTarget struct {
	meeting  string
	hit      protocol.MeetingHit
	deadline time.Time
}

// openSearchHit opens the agenda and then the search hit on top of it, with the phrase highlighted.
func (a *App) openSearchHit(id string, hit protocol.MeetingHit, phrase string) {
	a.pendingTarget = &searchTarget{id, hit, time.Now().Add(searchTargetTimeout)}
	_ = a.reader.Search(id, reader.SearchScope{}, phrase) // the meeting search has accepted this phrase
	a.Agenda.Open(id)
	a.openPendingTarget()
}

// openPendingTarget opens the pending search hit once its data has loaded. It gives up on timeout or if the user
// navigates elsewhere.
func (a *App) openPendingTarget() {
	t := a.pendingTarget
	if t == nil {
		return
	}
	top, onAgenda := a.Shell.Top().(*agendascreen.Page)
	item, doc := meeting.ItemID(t.hit.Item), meeting.DocumentID(t.hit.Document)
	switch {
	case !onAgenda || top.MeetingID != t.meeting || time.Now().After(t.deadline):
		a.pendingTarget = nil
	case doc != "" && a.reader.OpenDocument(t.meeting, item, doc, t.hit.Version, t.hit.Page) == nil:
		a.pendingTarget = nil
		a.Reader.Open(t.meeting)
	case doc == "" && a.findItem(t.meeting, item).Readable:
		a.pendingTarget = nil
		a.Agenda.OpenItem(t.meeting, item)
	}
}

// autoOpenMeetingID returns the meeting to open automatically. A meeting whose QR code was scanned has priority, if
// the user can access it.
func (a *App) autoOpenMeetingID() string {
	v, to := a.agenda.Meetings(), a.Shell.Options.Arrival
	among := slices.Concat(v.Running, v.Coming)
	if to.Chosen {
		among = append(among, v.Past...)
	}
	if to.Meeting != "" && slices.ContainsFunc(among, func(m agenda.MeetingRow) bool { return m.ID == to.Meeting && m.IsInCurrentRoom() }) {
		return to.Meeting
	}
	return v.AutoOpen
}
