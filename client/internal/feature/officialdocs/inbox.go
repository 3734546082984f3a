package officialdocs

import (
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// InboxEntry is a document that waits for the user or was issued recently. Its Row has no version, file or item title.
type InboxEntry struct {
	Row
	MeetingTitle string
}

// Inbox lists the entries of all meetings in this room: first those that need an action, then the issued ones, each
// with the latest meeting first. It uses only the meeting list, so the meetings need not be subscribed.
func (svc *Service) Inbox() []InboxEntry {
	v := svc.device.SessionView()
	return buildInbox(v, v.Now(svc.device.Now()))
}

func buildInbox(v session.View, now time.Time) []InboxEntry {
	var waiting, issued []InboxEntry
	for _, m := range slices.Concat(v.MeetingList, v.NonMeetings) {
		for _, n := range m.Official {
			e := InboxEntry{MeetingTitle: m.Title, Row: Row{Target: Target{Meeting: m.ID, Ref: meeting.OfficialRef{Type: n.Kind, Item: meeting.ItemID(n.Item)}},
				State: n.State, Step: n.Step, Returned: n.Returned, Number: n.Number.Text(n.Symbol), Date: n.Number.Day()}}
			if n.Step == official.StepComment {
				e.CommentsUntil = n.Until
			}
			switch {
			case n.HasExpired(now): // the list is not fetched again when a deadline passes
			case n.Step.NeedsAction():
				waiting = append(waiting, e)
			default:
				issued = append(issued, e)
			}
		}
	}
	return slices.Concat(waiting, issued)
}
