package engine

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// maxBookings limits the size of the meeting list.
const maxBookings = 500

// Bookings lists the time, venue and chairs of the unfinished meetings that have not ended, earliest first. It returns
// nil unless the person prepares meetings. Only room secretaries get the titles of meetings that they may not see.
func (c *Catalog) Bookings(person string) (out []protocol.Booking) {
	if !c.MayPrepareMeetings(person) {
		return nil
	}

	now := c.clock.Now()
	isRoomSecretary := c.room().People[roster.PersonID(person)].IsSecretary()

	for id, s := range c.all() {
		b := protocol.Booking{Meeting: id, Place: s.body.Place, Starts: s.body.Starts, Ends: s.body.Ends}
		if !s.body.isMeeting() || isClosed(s.body.Phase) || s.body.Discarded != "" || b.EndOrDefault().Before(now) {
			continue
		}
		if _, visible := s.body.summaryForPerson(person, s.StoredMeetingSummary); visible || isRoomSecretary {
			b.Title = s.body.Title
		}

		for who, roles := range s.body.RolesByPerson {
			if slices.Contains(roles, string(meeting.Chair)) {
				b.Chairs = append(b.Chairs, roster.PersonID(who))
			}
		}

		slices.Sort(b.Chairs)
		out = append(out, b)
	}

	slices.SortFunc(out, func(a, b protocol.Booking) int {
		return cmp.Or(a.Starts.Compare(b.Starts), cmp.Compare(a.Meeting, b.Meeting))
	})
	return out[:min(len(out), maxBookings)]
}
