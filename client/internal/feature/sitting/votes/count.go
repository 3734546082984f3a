package votes

import (
	"maps"
	"slices"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// Count is a vote that was counted by hand and announced in the room, as a secretary records it (SPEC [C55]).
type Count struct {
	// VoteRef has no Vote if nobody has prepared one. It then is a show of hands on Question.
	agenda.VoteRef
	Question string
	// Date needs no Vote.
	Date    meeting.VoteDated
	Entered meeting.Entered
	// Unnamed is how many attendees without a name could vote.
	Unnamed int
}

// RecordedTally returns the form for the figures of a count.
func (svc *Service) RecordedTally(count Count) (ManualTallyView, error) {
	c := svc.currentContext(count.Meeting)
	v, err := c.voteOfCount(count)
	if err != nil {
		return ManualTallyView{}, err
	}

	roll := c.State.RollForCount(count.Item, v, count.Date)
	roll.Unnamed = count.Unnamed
	if count.Unnamed > c.State.MaxUnnamedVoters(v, count.Date.Sitting) {
		return ManualTallyView{}, device.NewError(meeting.MoreVotersThanAttendees)
	}

	view := c.buildTallyView(count.VoteRef, v, roll)
	if view.PresentCount == 0 {
		return view, device.NewError("nobody_present")
	}
	return view, nil
}

// UnnamedVoters proposes Count.Unnamed: that of an announced vote, and for a new one all unnamed attendees of the sitting. isPossible is
// false unless the meeting has no members, and the item is not restricted.
func (svc *Service) UnnamedVoters(count Count) (n int, isPossible bool) {
	c := svc.currentContext(count.Meeting)
	isPossible = !c.hasMembers() && !c.State.Items[count.Item].Restricted
	if v, exists := c.findVote(count.VoteRef); exists || !isPossible || count.Date.Sitting < 1 {
		return v.Roll.Unnamed, isPossible
	}
	return c.State.Sittings[count.Date.Sitting-1].Unnamed, true
}

func (c meetingContext) hasMembers() bool {
	return slices.ContainsFunc(c.Participants(), func(p meeting.Participant) bool { return p.Member })
}

// voteOfCount returns the prepared vote, or else a new one. In a meeting without members, that is decided by those who are present.
func (c meetingContext) voteOfCount(count Count) (meeting.Voting, error) {
	if count.Date.Sitting < 1 || count.Date.Sitting > len(c.State.Sittings) { // the opening was taken back
		return meeting.Voting{}, device.NewError(meeting.NotFound)
	}
	if count.Vote != "" {
		v, exists := c.findVote(count.VoteRef)
		if !exists {
			return v, device.NewError(meeting.NotFound)
		}
		return v, nil
	}

	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	if !c.hasMembers() {
		plan, _ = meeting.VoteTemplate(meeting.TemplateMajorityOfPresent)
		plan.Electors = meeting.NamedElectors
		attended := c.State.AttendanceAt(count.Date.Sitting)
		plan.Named = slices.DeleteFunc(slices.Sorted(maps.Keys(attended)), func(who meeting.PersonID) bool {
			return !attended[who].Attended || !c.State.MayBeNamedAsSpeaker(who, count.Item)
		})
	}

	plan.Question = count.Question
	plan.Kind = meeting.Approval
	plan.Manual = true
	return meeting.Voting{Plan: plan, State: meeting.Prepared}, nil
}

// RecordCount sends the figures of a count whose form was view. A correction has a reason, and the chair who has agreed.
func (svc *Service) RecordCount(count Count, view ManualTallyView, tally poll.ManualTally, reason string, chair meeting.PersonID) error {
	c := meeting.RecordCount{
		Entered:    count.Entered,
		Item:       count.Item,
		VoteDated:  count.Date,
		Tally:      tally,
		Unnamed:    count.Unnamed,
		PlanDigest: view.PlanDigest,
		Reason:     reason,
		ConsentOf:  chair,
	}
	c.Vote = count.Vote
	if count.Vote != "" {
		return svc.device.Submit(count.Meeting, c)
	}

	v, err := svc.currentContext(count.Meeting).voteOfCount(count)
	if err != nil {
		return err
	}

	c.Vote = meeting.VoteID(uuid.NewString())
	c.PlanDigest = "" // the server tidies the question
	if err := svc.device.Submit(count.Meeting, meeting.PrepareVote{Item: count.Item, Vote: c.Vote, Plan: v.Plan}); err != nil {
		return err
	}

	if err = svc.device.Submit(count.Meeting, c); err != nil {
		_ = svc.device.Submit(count.Meeting, meeting.RemoveVote{Item: count.Item, Vote: c.Vote}) // otherwise the review lists it
	}
	return err
}
