package officialdocs

import (
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// InboxEntry is a document that waits for the user or was issued recently. Its Row has no version, file or item title.
type InboxEntry struct {
	Row
	MeetingTitle string
	// IsExternal is true if the user takes no part in the meeting. Such an entry stays when it IsOld, because no meeting leads to it.
	IsExternal, IsOld bool
}

// Inbox lists the entries of all meetings in this room: first those that need an action, then the issued ones, each
// with the latest meeting first. It uses only the meeting list, so the meetings need not be subscribed.
func (svc *Service) Inbox() []InboxEntry {
	v := svc.device.SessionView()
	return buildInbox(v, v.Now(svc.device.Now()))
}

func buildInbox(v session.View, now time.Time) []InboxEntry {
	var waiting, issued []InboxEntry
	for i, m := range slices.Concat(v.Received, v.MeetingList, v.NonMeetings) {
		for _, n := range m.Official {
			e := InboxEntry{MeetingTitle: m.Title, IsExternal: i < len(v.Received), IsOld: n.HasExpired(now),
				Row: Row{Target: Target{Meeting: m.ID, Ref: n.Ref()}, Subject: n.Subject,
					State: n.State, Step: n.Step, Returned: n.Returned, Number: n.Number.Text(n.Symbol), Date: n.Number.Day()}}
			if n.Step == official.StepComment {
				e.CommentsUntil = n.Until
			}
			switch {
			case e.IsOld && !e.IsExternal: // the list is not fetched again when a deadline passes
			case n.Step != official.StepRead:
				waiting = append(waiting, e)
			default:
				issued = append(issued, e)
			}
		}
	}
	return slices.Concat(waiting, issued)
}

// receivedNotice returns the notice about a document of a meeting in which the user takes no part, and that meeting's title. ok
// is false if there is none.
func receivedNotice(c agenda.MeetingContext, ref meeting.OfficialRef) (n protocol.OfficialNotice, title string, ok bool) {
	for _, m := range c.View.Received {
		for _, n := range m.Official {
			if m.ID == c.ID && n.Ref() == ref {
				return n, m.Title, true
			}
		}
	}
	return n, "", false
}
