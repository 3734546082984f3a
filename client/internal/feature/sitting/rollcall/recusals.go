package rollcall

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// RecusalItem is an agenda item for which the user can record a recusal.
type RecusalItem struct {
	ID            meeting.ItemID
	Number, Title string
	// People lists, by precedence, whom the user may recuse: every voter for a secretary or the
	// chair, and otherwise only the user.
	People []RecusalRow
}

// RecusalRow is a voter with the reason for their recusal, or "" if they are not recused.
type RecusalRow struct {
	device.PersonRow
	Reason string
}

// CanRecuse reports whether Recusals has any item. It is cheap enough to call on every update.
func (svc *Service) CanRecuse(meetingID string) bool {
	c := agenda.CurrentContext(svc.device, meetingID)
	return slices.ContainsFunc(c.State.Agenda, func(id meeting.ItemID) bool { return offersRecusal(c, id) })
}

func mayRecuseOthers(c agenda.MeetingContext) bool {
	return c.State.MayChair(c.Me) || c.State.People[c.Me].HasRole(meeting.Secretary)
}

func offersRecusal(c agenda.MeetingContext, id meeting.ItemID) bool {
	s := c.State
	isToBeDecided := func(item meeting.ItemID) bool {
		return s.Items[item].Kind == meeting.ItemDecide || s.Items[item].Kind == meeting.ItemVote
	}
	isVotedOn := isToBeDecided(id) || slices.ContainsFunc(s.SubItems(id), isToBeDecided) || len(s.Contents[id].Recusals) > 0 ||
		s.HasVoteCoveredBy(id, func(meeting.Voting) bool { return true })
	isOver := s.Phase == meeting.Closed || s.IsCancelled()
	if !isVotedOn || isOver || !s.MaySeeItem(c.Me, id) {
		return false
	}

	return mayRecuseOthers(c) || s.MayBeRecused(c.Me, id)
}

// Recusals lists the items whose matter is to be decided or has a vote, in agenda order.
func (svc *Service) Recusals(meetingID string) []RecusalItem {
	c := agenda.CurrentContext(svc.device, meetingID)
	in := c.WithoutBallots()
	in.State.Attendance = nil
	return recusals.Get(c.View.Memo, meetingID, in)
}

var recusals = memo.New("recusals", recusalItems)

func recusalItems(c agenda.MeetingContext) (out []RecusalItem) {
	people := []meeting.Participant{c.State.People[c.Me]}
	if mayRecuseOthers(c) {
		people = c.Participants()
	}

	for _, id := range c.State.Agenda {
		if !offersRecusal(c, id) {
			continue
		}
		item := RecusalItem{ID: id, Number: c.State.ItemNumber(id), Title: c.State.ItemDetails(id).Title}
		for _, p := range people {
			if reason := c.State.Contents[id].RecusalReason(p.Person); reason != "" || c.State.MayBeRecused(p.Person, id) {
				item.People = append(item.People, RecusalRow{agenda.PersonRowOf(p), reason})
			}
		}
		out = append(out, item)
	}

	return out
}
