package chair

import (
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
)

// ChairAbsence describes a sitting that nobody can run because all chairs are disconnected, and that the user can take
// over.
type ChairAbsence struct {
	Meeting string
	Chair   string // name of the presiding chair
	Since   time.Time
	// CanPreside means that the user may take the chair. Otherwise the user is a secretary who can act without the
	// chair's consent.
	CanPreside bool
}

// ChairAbsence returns the first meeting that the user should be asked to take over. Its Meeting is "" if there is
// none.
func (c *ChairService) ChairAbsence() ChairAbsence {
	v := c.device.SessionView()
	if v.ConnState != session.Live {
		return ChairAbsence{}
	}
	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		s, me := v.Meetings[id], v.Me.ID
		presides := s.People[me].Has(meeting.Chair)
		if s.ChairAway.IsZero() || s.MayChair(me) || !presides && !s.People[me].Has(meeting.Secretary) {
			continue
		}
		return ChairAbsence{Meeting: id, Chair: s.People[s.Presiding].Name, Since: s.ChairAway, CanPreside: presides}
	}
	return ChairAbsence{}
}

// ContinueWithoutChair makes the user the presiding chair or an acting secretary of the meeting.
func (c *ChairService) ContinueWithoutChair(a ChairAbsence) (code string) {
	me := c.device.SessionView().Me.ID
	if a.CanPreside {
		return c.PassChair(a.Meeting, me)
	}
	return c.AllowActing(a.Meeting, me, true)
}
