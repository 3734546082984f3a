package engine

import (
	"cmp"
	"context"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// maxUrgentMeetings limits the meetings that UrgentFiles loads.
const maxUrgentMeetings = 5

// UrgentFiles returns the hashes of the documents that will be read soonest: first those of the meetings in progress,
// from the current item on, and then those of the next meetings. It skips meetings that cannot be loaded.
func (r *MeetingReader) UrgentFiles(ctx context.Context) (hashes []string) {
	for _, id := range r.catalog.urgentMeetingIDs() {
		s, err := r.actors.committedStateOf(ctx, id)
		if err != nil {
			continue
		}
		at := max(slices.Index(s.Agenda, s.Current), 0)
		for _, item := range slices.Concat(s.Agenda[at:], s.Agenda[:at]) {
			for _, d := range s.Contents[item].Documents {
				hashes = append(hashes, d.LatestVersion().Hash)
			}
		}
	}

	return hashes
}

func (c *Catalog) urgentMeetingIDs() (ids []string) {
	yesterday := c.clock.Now().Add(-24 * time.Hour) // a meeting may start late, or continue the next day
	var running, upcoming []protocol.MeetingSummary

	for _, s := range c.all() {
		m := s.body.MeetingSummary
		isCurrent := m.Starts.After(yesterday) || m.Since.After(yesterday)
		switch {
		case m.IsInSession():
			running = append(running, m)
		case m.Phase != string(meeting.Closed) && m.Discarded == "" && isCurrent:
			upcoming = append(upcoming, m)
		}
	}

	slices.SortFunc(running, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(b.Since.Compare(a.Since), cmp.Compare(a.ID, b.ID))
	})
	slices.SortFunc(upcoming, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(a.Starts.Compare(b.Starts), cmp.Compare(a.ID, b.ID))
	})

	for _, m := range slices.Concat(running, upcoming) {
		ids = append(ids, m.ID)
	}

	return ids[:min(len(ids), maxUrgentMeetings)]
}
