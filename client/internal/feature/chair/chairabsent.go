package chair

import (
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
)

// ChairAbsence describes a sitting in which all chairs are disconnected, so that nobody can lead it. The user is
// allowed to take over.
type ChairAbsence struct {
	Meeting   string
	ChairName string // name of the presiding chair
	Since     time.Time
	// CanPreside is true if the user may become the presiding chair. If it is false, the user is a secretary who may
	// act for the chair without the chair's consent.
	CanPreside bool
}

// ChairAbsence returns the first meeting that the user should be asked to take over. Its Meeting is "" if there is
// none.
func (svc *Service) ChairAbsence() ChairAbsence {
	v := svc.device.SessionView()
	if v.ConnState != session.Live {
		return ChairAbsence{}
	}
	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		s, me := v.Meetings[id], v.Me.ID
		presides := s.People[me].HasRole(meeting.Chair)
		if s.ChairAwaySince.IsZero() || s.MayChair(me) || !presides && !s.People[me].HasRole(meeting.Secretary) {
			continue
		}
		return ChairAbsence{Meeting: id, ChairName: s.People[s.Presiding].Name, Since: s.ChairAwaySince, CanPreside: presides}
	}
	return ChairAbsence{}
}

// ContinueWithoutChair makes the user the presiding chair or an acting secretary of the meeting.
func (svc *Service) ContinueWithoutChair(a ChairAbsence) error {
	me := svc.device.SessionView().Me.ID
	if a.CanPreside {
		return svc.HandOverChair(a.Meeting, me)
	}
	return svc.AllowActingForChair(a.Meeting, me, true)
}
