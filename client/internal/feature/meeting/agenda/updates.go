package agenda

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// maxReadingListEntries limits the updates and the priority documents.
const maxReadingListEntries = 60

// UpdateKind is the kind of change to a meeting.
type UpdateKind string

// Update kinds.
const (
	UpdateKindSchedule UpdateKind = "time"     // the time or place changed
	UpdateKindItem     UpdateKind = "item"     // an item was added
	UpdateKindDocument UpdateKind = "document" // a document was added
	UpdateKindVersion  UpdateKind = "version"  // a document was replaced
)

// ReadingListEntry is a link to a meeting, item or document that needs the user's attention.
type ReadingListEntry struct {
	MeetingID    string
	MeetingTitle string
	Starts       time.Time
	// Item and Document are empty if the entry concerns the whole meeting. ItemNumber and ItemTitle describe the item,
	// and are "" if the user may not see them.
	Item                  meeting.ItemID
	ItemNumber, ItemTitle string
	Document              DocumentRow
	// NotedPages counts the pages with private notes. It is set only in ReadingListView.Started.
	NotedPages int
	// Kind is the kind of change, and ChangedAt is its time. In ReadingListView.Started, it is the time of reading.
	Kind      UpdateKind
	ChangedAt time.Time
	// UserResponsibility is the user's responsibility for the item, which explains why the user should read the
	// document first.
	UserResponsibility ItemResponsibility
}

// ItemResponsibility is the user's responsibility for an item.
type ItemResponsibility string

// Duties that a user can have for an agenda item.
const (
	ResponsibilityToReport ItemResponsibility = "report" // the user is the item's reporter
	ResponsibilityToVote   ItemResponsibility = "vote"   // the user votes on the item
	ResponsibilityToDecide ItemResponsibility = "decide" // the user takes part in deciding the item
)

// ReadingListView lists the user's unfinished documents in all loaded upcoming meetings.
type ReadingListView struct {
	// Started lists the documents that the user has opened and not finished, the last read first.
	Started []ReadingListEntry
	// PriorityDocuments lists the documents that the user has not finished reading and that belong to items on which
	// the user reports, decides or votes. They are sorted by the meeting's start time. Within a meeting, documents
	// whose latest version the user has not opened come first.
	PriorityDocuments []ReadingListEntry
}

// ReadingList returns the user's reading list for upcoming meetings.
func (svc *Service) ReadingList() ReadingListView {
	return readingListView(svc.device.SessionView(), svc.device.Now())
}

// Updates lists the changes since the user last viewed each loaded upcoming meeting, earliest meeting first. A document
// or version that came after their first view stays until they open it.
func (svc *Service) Updates() (out []ReadingListEntry) {
	v := svc.device.SessionView()
	now := svc.device.Now()
	for _, m := range slices.Backward(v.List.Meetings) {
		if meeting.Phase(m.Phase) == meeting.Closed {
			continue
		}
		if c := NewMeetingContext(v, m.ID, now); c.isUpcoming() {
			out = append(out, c.updatesSinceLastView()...)
		}
	}

	return out[:min(len(out), maxReadingListEntries)]
}

// MarkMeetingSeen records, for all the user's devices, that they have viewed the meeting's current state. It sends
// nothing if nothing was new.
func (svc *Service) MarkMeetingSeen(meetingID string) {
	v := svc.device.SessionView()
	at := NewMeetingContext(v, meetingID, svc.device.Now())
	if through := at.shownThrough(); v.NotesLoaded[meetingID] && at.isUpcoming() && through.After(at.lastViewedAt()) {
		// This call fails only if the queue of pending commands is full. The meeting's changes then stay marked as new.
		_ = svc.device.SubmitInk(meetingID, meeting.LayerID{}, true, meeting.MarkMeetingSeen{Through: through})
	}
}

// shownThrough returns the time of the latest change that viewing the meeting marks as seen. After the first view,
// documents do not count: their entries stay until they are opened.
func (c MeetingContext) shownThrough() time.Time {
	isFirstView := c.lastViewedAt().IsZero()
	times := []time.Time{time.Unix(0, 0).UTC(), c.State.Rescheduled.At}
	if isFirstView && c.View.ConnState == session.ConnLive { // some documents may still be loading
		times = append(times, c.Now.UTC())
	}

	for id, i := range c.State.Items {
		times = append(times, i.AddedAt)
		for _, d := range c.State.Contents[id].Documents {
			if isFirstView {
				times = append(times, d.LatestVersion().At)
			}
		}
	}

	return slices.MaxFunc(times, time.Time.Compare)
}

func readingListView(v session.View, deviceTime time.Time) ReadingListView {
	var out ReadingListView
	for id := range v.Meetings {
		c := NewMeetingContext(v, id, deviceTime)
		if !c.isUpcoming() || !slices.ContainsFunc(v.List.Meetings, func(m protocol.MeetingSummary) bool { return m.ID == id }) {
			continue
		}
		out.Started = append(out.Started, c.startedDocuments()...)
		out.PriorityDocuments = append(out.PriorityDocuments, c.priorityDocuments()...)
	}

	byMeeting := func(a, b ReadingListEntry) int {
		return cmp.Or(a.Starts.Compare(b.Starts), cmp.Compare(a.MeetingID, b.MeetingID))
	}
	slices.SortStableFunc(out.Started, func(a, b ReadingListEntry) int { return cmp.Or(b.ChangedAt.Compare(a.ChangedAt), byMeeting(b, a)) })
	slices.SortStableFunc(out.PriorityDocuments, func(a, b ReadingListEntry) int {
		return cmp.Or(byMeeting(a, b), cmp.Compare(a.Document.sortKeyUnopenedFirst(), b.Document.sortKeyUnopenedFirst()))
	})
	out.PriorityDocuments = out.PriorityDocuments[:min(len(out.PriorityDocuments), maxReadingListEntries)]

	return out
}

// isUpcoming reports whether the meeting is published and not over.
func (c MeetingContext) isUpcoming() bool {
	return c.State.Exists() &&
		c.State.Phase != meeting.Draft &&
		c.State.Phase != meeting.Closed &&
		!wasNeverOpened(MeetingRow{Phase: c.State.Phase, Starts: c.State.Starts, Ends: c.State.Ends}, c.Now)
}

// lastViewedAt returns when the user last viewed the meeting, or zero if never.
func (c MeetingContext) lastViewedAt() time.Time { return c.View.Notes[c.ID].LastSeenAt() }

// updatesSinceLastView lists the changes since the user last viewed the meeting. It returns nil for a meeting that was
// never viewed, because the whole meeting is then marked as new.
func (c MeetingContext) updatesSinceLastView() []ReadingListEntry {
	since := c.lastViewedAt()
	firstView := c.View.Notes[c.ID].FirstSeenAt()
	if since.IsZero() {
		return nil
	}

	var out []ReadingListEntry
	add := func(kind UpdateKind, when time.Time, e ReadingListEntry) {
		e.Kind = kind
		e.ChangedAt = when
		out = append(out, e)
	}

	numbers := c.State.ItemNumbers()
	if c.State.Rescheduled.At.After(since) {
		add(UpdateKindSchedule, c.State.Rescheduled.At, c.newReadingListEntry("", nil))
	}

	for _, id := range c.State.Agenda {
		i := c.State.Items[id]
		if i.State == meeting.Postponed || i.State == meeting.Withdrawn {
			continue
		}

		if i.AddedAt.After(since) {
			add(UpdateKindItem, i.AddedAt, c.newReadingListEntry(id, numbers))
			continue // the entry covers the item's documents too
		}

		if !c.State.MaySeeItem(c.Me, id) {
			continue
		}

		for _, d := range c.State.Contents[id].Documents {
			row := c.BuildDocumentRow(id, d)
			if row.HasOpenedLatest() || (!row.UploadedAt.After(firstView) && !row.HasUnreadVersion()) {
				continue
			}

			e := c.newReadingListEntry(id, numbers)
			e.Document = row

			kind := UpdateKindVersion
			if v, _ := d.Version(1); v.At.After(firstView) && row.LastReadPage == 0 {
				kind = UpdateKindDocument
			}

			add(kind, d.LatestVersion().At, e)
		}
	}

	return out
}

func (c MeetingContext) newReadingListEntry(item meeting.ItemID, numbers map[meeting.ItemID]string) ReadingListEntry {
	e := ReadingListEntry{MeetingID: c.ID, MeetingTitle: c.State.Title, Starts: c.State.Starts}
	if item != "" {
		e.Item = item
		e.ItemNumber = numbers[item]
		e.ItemTitle = c.State.ItemDetails(item).Title
	}
	return e
}

// priorityDocuments lists the documents that the user has not finished reading, for the items on which the user
// reports, decides or votes.
func (c MeetingContext) priorityDocuments() []ReadingListEntry {
	var out []ReadingListEntry
	numbers := c.State.ItemNumbers()
	for _, id := range c.State.Agenda {
		i := c.State.Items[id]
		duty := c.userResponsibilityForItem(id)
		isUnfinished := i.State == meeting.Waiting || i.State == meeting.Running || i.State == meeting.Suspended
		if duty == "" || !c.State.MaySeeItem(c.Me, id) || !isUnfinished {
			continue
		}

		for _, d := range c.State.Contents[id].Documents {
			row := c.BuildDocumentRow(id, d)
			if row.isReadToEnd() {
				continue
			}
			e := c.newReadingListEntry(id, numbers)
			e.Document = row
			e.UserResponsibility = duty
			out = append(out, e)
		}
	}

	return out
}

func (c MeetingContext) userResponsibilityForItem(item meeting.ItemID) ItemResponsibility {
	i := c.State.Items[item]
	me := c.State.People[c.Me]
	switch {
	case c.State.ItemDetails(item).Reporter == c.Me && c.Me != "":
		return ResponsibilityToReport
	case !me.Member && !me.HasRole(meeting.Chair):
		return ""
	case i.Kind == meeting.ItemVote:
		return ResponsibilityToVote
	case i.Kind == meeting.ItemDecide:
		return ResponsibilityToDecide
	}

	return ""
}

func (c MeetingContext) startedDocuments() (out []ReadingListEntry) {
	notes := c.View.Notes[c.ID]
	numbers := c.State.ItemNumbers()
	for _, id := range c.State.Agenda {
		for _, d := range c.State.Contents[id].Documents {
			layer := meeting.LayerID{Item: id, Document: d.ID}
			position, isOpened := notes.ReadingPosition(layer)
			if !isOpened || !c.State.MaySeeItem(c.Me, id) {
				continue
			}

			if row := c.BuildDocumentRow(id, d); row.HasOpenedLatest() && !row.isReadToEnd() && row.File.Allows(meeting.FormEntry) {
				e := c.newReadingListEntry(id, numbers)
				e.Document = row
				e.ChangedAt = position.At
				e.NotedPages = len(notes.Layer(layer).PagesWithStrokes())
				out = append(out, e)
			}
		}
	}

	return out
}
