package chair

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// ChairAbsence describes a meeting in progress in which everyone who can chair it is disconnected, so nobody can lead
// the meeting. The signed-in user is allowed to take over the chair's work.
type ChairAbsence struct {
	Meeting string
	// MeetingTitle and ItemNumber name the meeting and its running item. ItemNumber is "" between items.
	MeetingTitle, ItemNumber string
	ChairName                string // name of the presiding chair
	Since                    time.Time
	// UserCanPreside is true if the user may become the presiding chair. If it is false, the user is a secretary who
	// may act for the chair without the chair's consent.
	UserCanPreside bool
}

// ChairAbsence returns the first meeting that the user should be asked to take over. Its Meeting is "" if there is
// none.
func (svc *Service) ChairAbsence() ChairAbsence {
	v := svc.device.SessionView()
	if v.ConnState != session.ConnLive {
		return ChairAbsence{}
	}

	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		s := v.Meetings[id]
		me := v.Me.ID

		presides := s.People[me].HasRole(meeting.Chair)
		canStepIn := presides || s.People[me].HasRole(meeting.Secretary)
		if s.ChairAwaySince.IsZero() || s.MayChair(me) || !canStepIn || worksWithoutDevice(s) || svc.agenda.IsInOtherSitting(id) {
			continue
		}

		return ChairAbsence{
			Meeting:        id,
			MeetingTitle:   s.Title,
			ItemNumber:     s.ItemNumber(s.Current),
			ChairName:      s.People[s.Presiding].Name,
			Since:          s.ChairAwaySince,
			UserCanPreside: presides,
		}
	}

	return ChairAbsence{}
}

// worksWithoutDevice reports whether a secretary has entered the opening for a chair whose device has not been connected since, and no
// vote needs somebody to open it.
func worksWithoutDevice(s meeting.State) bool {
	const timeToNoticeAbsence = time.Minute
	key := secretariat.Key{Fact: secretariat.FactSitting, Subject: strconv.Itoa(len(s.Sittings)), Person: s.Presiding}
	needsDevices := func(v meeting.Voting) bool { return !v.Plan.Manual && !v.Plan.InAdvance && v.State == meeting.Prepared }

	return s.ChairAwaySince.Before(s.Secretariat[""].Entry(key).EnteredAt.Add(timeToNoticeAbsence)) &&
		!slices.ContainsFunc(s.Contents[s.Current].Votes, needsDevices)
}

// ContinueWithoutChair lets the user lead a meeting whose chair is disconnected. The user becomes either the presiding
// chair or a secretary who may give the chair's commands.
func (svc *Service) ContinueWithoutChair(a ChairAbsence) error {
	me := svc.device.SessionView().Me.ID
	if a.UserCanPreside {
		return svc.HandOverChair(a.Meeting, me)
	}
	return svc.device.Submit(a.Meeting, meeting.AllowActing{Person: me, On: true})
}
