package agenda

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
)

// maxReadingListLen limits each list of a ReadingListView.
const maxReadingListLen = 60

// UpdateKind is the kind of change to a meeting.
type UpdateKind string

// Update kinds.
const (
	UpdateSchedule UpdateKind = "time"     // the time or place changed
	UpdateItem     UpdateKind = "item"     // an item was added
	UpdateDocument UpdateKind = "document" // a document was added
	UpdateVersion  UpdateKind = "version"  // a document was replaced
)

// ReadingListEntry is a link to a meeting, item or document that needs the user's attention.
type ReadingListEntry struct {
	MeetingID    string // meeting ID
	MeetingTitle string // meeting title
	Starts       time.Time
	// Item and Document are empty if the entry concerns the whole meeting. ItemNumber and ItemTitle describe the item,
	// and are "" if the user may not see them.
	Item                  meeting.ItemID
	ItemNumber, ItemTitle string
	Document              DocumentRow
	// Kind and ChangedAt are set for updates.
	Kind      UpdateKind
	ChangedAt time.Time
	// Duty is the reason why a document has priority.
	Duty Duty
}

// Duty is the user's responsibility for an item.
type Duty string

// Duties that a user can have for an agenda item.
const (
	DutyReport Duty = "report" // the user is the item's reporter
	DutyVote   Duty = "vote"   // the user votes on the item
	DutyDecide Duty = "decide" // the user takes part in deciding the item
)

// ReadingListView lists what is new to the user in all loaded upcoming meetings, and what to read first.
type ReadingListView struct {
	// Updates lists the changes since the user last viewed each meeting, earliest meeting first.
	Updates []ReadingListEntry
	// Priority lists unfinished documents of items on which the user reports, decides or votes. They are sorted by
	// meeting start, with unopened latest versions first.
	Priority []ReadingListEntry
}

// ReadingList returns the user's reading list for upcoming meetings.
func (svc *Service) ReadingList() ReadingListView {
	return readingListView(svc.device.SessionView(), svc.device.Now())
}

// MarkMeetingSeen records, for all the user's devices, that they have viewed the meeting's current state. It sends
// nothing if nothing was new.
func (svc *Service) MarkMeetingSeen(meetingID string) {
	v := svc.device.SessionView()
	at := NewMeetingContext(v, meetingID, svc.device.Now())
	if v.NotesLoaded[meetingID] && at.isUpcoming() && (at.lastViewed().IsZero() || len(at.updates()) > 0) {
		// This fails only if the outbox is full. The updates then stay marked as new.
		_ = svc.device.SubmitInk(meetingID, meeting.LayerID{}, true, meeting.MarkMeetingSeen{})
	}
}

func readingListView(v session.View, deviceTime time.Time) ReadingListView {
	var out ReadingListView
	for _, m := range v.MeetingList {
		c := NewMeetingContext(v, m.ID, deviceTime)
		if !c.isUpcoming() {
			continue
		}
		out.Updates = append(out.Updates, c.updates()...)
		out.Priority = append(out.Priority, c.priorityDocuments()...)
	}
	byMeeting := func(a, b ReadingListEntry) int {
		return cmp.Or(a.Starts.Compare(b.Starts), cmp.Compare(a.MeetingID, b.MeetingID))
	}
	slices.SortStableFunc(out.Updates, byMeeting)
	slices.SortStableFunc(out.Priority, func(a, b ReadingListEntry) int {
		return cmp.Or(byMeeting(a, b), cmp.Compare(a.Document.openedRank(), b.Document.openedRank()))
	})
	out.Updates, out.Priority = out.Updates[:min(len(out.Updates), maxReadingListLen)], out.Priority[:min(len(out.Priority), maxReadingListLen)]
	return out
}

// isUpcoming reports whether the meeting is published and not over.
func (c MeetingContext) isUpcoming() bool {
	return c.State.Exists() && c.State.Phase != meeting.Draft && c.State.Phase != meeting.Closed && !isMissed(MeetingRow{Phase: c.State.Phase, Starts: c.State.Starts, Ends: c.State.Ends}, c.Now)
}

// lastViewed returns when the user last viewed the meeting, or zero if never.
func (c MeetingContext) lastViewed() time.Time { return c.View.Notes[c.ID].LastSeenAt() }

// updates lists the changes since the user last viewed the meeting. It returns nil for a meeting that was never
// viewed, because the whole meeting is then marked as new.
func (c MeetingContext) updates() []ReadingListEntry {
	since := c.lastViewed()
	if since.IsZero() {
		return nil
	}
	var out []ReadingListEntry
	add := func(kind UpdateKind, when time.Time, e ReadingListEntry) {
		e.Kind, e.ChangedAt = kind, when
		out = append(out, e)
	}
	if c.State.Rescheduled.At.After(since) {
		add(UpdateSchedule, c.State.Rescheduled.At, c.newEntry(""))
	}
	for _, id := range c.State.Agenda {
		i := c.State.Items[id]
		if i.State == meeting.Postponed || i.State == meeting.Withdrawn {
			continue
		}
		if i.AddedAt.After(since) {
			add(UpdateItem, i.AddedAt, c.newEntry(id))
			continue // the entry covers the item's documents too
		}
		if !c.State.MaySeeItem(c.Me, id) {
			continue
		}
		for _, d := range c.State.Contents[id].Documents {
			row := c.Document(id, d)
			if !d.LatestVersion().At.After(since) || row.HasOpenedLatest() {
				continue
			}
			e := c.newEntry(id)
			e.Document = row
			kind := UpdateVersion
			if v, _ := d.Version(1); v.At.After(since) && row.LastReadPage == 0 {
				kind = UpdateDocument
			}
			add(kind, d.LatestVersion().At, e)
		}
	}
	return out
}

func (c MeetingContext) newEntry(item meeting.ItemID) ReadingListEntry {
	e := ReadingListEntry{MeetingID: c.ID, MeetingTitle: c.State.Title, Starts: c.State.Starts}
	if item != "" {
		e.Item, e.ItemNumber, e.ItemTitle = item, c.State.ItemNumber(item), c.State.ItemDetails(item).Title
	}
	return e
}

// priorityDocuments lists the unfinished documents that the user needs for their duties in the meeting.
func (c MeetingContext) priorityDocuments() []ReadingListEntry {
	var out []ReadingListEntry
	for _, id := range c.State.Agenda {
		i := c.State.Items[id]
		duty := c.duty(id)
		if duty == "" || !c.State.MaySeeItem(c.Me, id) || i.State != meeting.Waiting && i.State != meeting.Running && i.State != meeting.Suspended {
			continue
		}
		for _, d := range c.State.Contents[id].Documents {
			row := c.Document(id, d)
			if row.HasOpenedLatest() && row.LastReadPage >= row.Pages-1 { // the last two pages may be shown side by side
				continue
			}
			e := c.newEntry(id)
			e.Document, e.Duty = row, duty
			out = append(out, e)
		}
	}
	return out
}

func (c MeetingContext) duty(item meeting.ItemID) Duty {
	i, me := c.State.Items[item], c.State.People[c.Me]
	switch {
	case c.State.ItemDetails(item).Reporter == c.Me && c.Me != "":
		return DutyReport
	case !me.Member && !me.HasRole(meeting.Chair):
		return ""
	case i.Kind == meeting.ItemVote:
		return DutyVote
	case i.Kind == meeting.ItemDecision:
		return DutyDecide
	}
	return ""
}
