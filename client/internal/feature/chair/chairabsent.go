package chair

import (
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
)

// Absence describes a sitting that nobody can run because all chairs are disconnected, and that the user can take
// over.
type Absence struct {
	Meeting   string
	ChairName string // name of the presiding chair
	Since     time.Time
	// CanPreside means that the user may take the chair. Otherwise the user is a secretary who can act without the
	// chair's consent.
	CanPreside bool
}

// ChairAbsence returns the first meeting that the user should be asked to take over. Its Meeting is "" if there is
// none.
func (svc *Service) ChairAbsence() Absence {
	v := svc.device.SessionView()
	if v.ConnState != session.Live {
		return Absence{}
	}
	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		s, me := v.Meetings[id], v.Me.ID
		presides := s.People[me].HasRole(meeting.Chair)
		if s.ChairAwaySince.IsZero() || s.MayChair(me) || !presides && !s.People[me].HasRole(meeting.Secretary) {
			continue
		}
		return Absence{Meeting: id, ChairName: s.People[s.Presiding].Name, Since: s.ChairAwaySince, CanPreside: presides}
	}
	return Absence{}
}

// ContinueWithoutChair makes the user the presiding chair or an acting secretary of the meeting.
func (svc *Service) ContinueWithoutChair(a Absence) error {
	me := svc.device.SessionView().Me.ID
	if a.CanPreside {
		return svc.PassChair(a.Meeting, me)
	}
	return svc.AllowActing(a.Meeting, me, true)
}
