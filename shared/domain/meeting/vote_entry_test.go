package meeting_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestSecretaryCorrectsAnEntryButNoVotersOwnBallot(t *testing.T) {
	for _, mode := range []poll.Mode{poll.NamesShownLive, poll.NamesShownAfterResult} {
		for _, allowsChanges := range []bool{false, true} {
			w := newOpenMeeting(t)
			id := liveResultsVoteID
			plan := w.voteByID(id).Plan
			plan.Poll.Mode = mode
			plan.Poll.AllowChanges = allowsChanges
			w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: id, Plan: plan})
			w.mustDo(t, chair, meeting.PoseVote{Item: "alpha", Vote: id})
			w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: id})
			enter := func(who meeting.PersonID, mark int) meeting.Command {
				return meeting.CastVote{Item: "alpha", Vote: id, Person: who, Ballot: ballotFor(mark)}
			}
			w.castVote(t, viceChair, id, 0)
			wantRefusal(t, w, secretary, enter(viceChair, 1), meeting.IDAlreadyUsed)
			w.mustDo(t, secretary, enter(member, 1))
			w.mustDo(t, secretary, enter(member, 0))
			if b, _ := w.state.BallotOf("alpha", id, member); b.Marks[0] != 0 || w.voteByID(id).Entered.Len() != 1 {
				t.Errorf("%s: ballot %v, entered %v", mode, b, w.voteByID(id).Entered.List())
			}

			w.castVote(t, member, id, 0) // the ballot that waited on the device
			wantRefusal(t, w, secretary, enter(member, 1), meeting.IDAlreadyUsed)
		}
	}
}

func TestSecretaryPreviewsOnlyCountsThatSecretariesEnter(t *testing.T) {
	s := newOpenMeeting(t).state
	byHand := meeting.Voting{Cause: meeting.ClosedByManualTally}
	if !s.MayPreviewResult(secretary, byHand) || s.MayPreviewResult(member, byHand) {
		t.Error("the counts must be open to the secretary, and closed to a member")
	}
	if s.MayPreviewResult(secretary, meeting.Voting{Cause: meeting.ClosedManually}) {
		t.Error("the secretary sees the result of the devices' ballots early")
	}
}

func TestPaperBallotsAreCountedInABreakAfterAVoterHasLeft(t *testing.T) {
	w := newOpenMeeting(t)
	for _, c := range []meeting.Command{
		meeting.RecordPresence{People: []meeting.PersonID{viceChair}, As: attendance.Left},
		meeting.PoseVote{Item: "alpha", Vote: secretVoteID},
		meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Left},
		meeting.PauseSitting{},
		meeting.EnterManualTally{Item: "alpha", Vote: secretVoteID, Tally: poll.ManualTally{Counts: []int{2, 0, 0}, Cast: 2, Chairman: -1}},
	} {
		w.now = w.now.Add(time.Minute)
		w.mustDo(t, secondSecretary, c)
	}

	if v := w.voteByID(secretVoteID); !slices.Equal(v.Roll.Absent, []meeting.PersonID{viceChair}) || !v.Opened.Equal(v.Posed) {
		t.Errorf("absent %v, posed %v, opened %v", v.Roll.Absent, v.Posed, v.Opened)
	}

	w.mustDo(t, secretary, meeting.EnterManualTally{
		Item:  "alpha",
		Vote:  secretVoteID,
		Tally: poll.ManualTally{Counts: []int{1, 0, 0}, Cast: 1, Chairman: -1},
	})

	if absent := w.voteByID(secretVoteID).Roll.Absent; len(absent) != 2 {
		t.Errorf("with one ballot, the absent are %v", absent)
	}
}

func TestPaperVoteCannotBeOpenedAndIsCountedAfterItsHeadTellerHasLeft(t *testing.T) {
	w := newOpenMeeting(t)
	id := secretVoteID
	plan := w.voteByID(id).Plan
	plan.Manual = true
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: id, Plan: plan})
	tellers := meeting.AppointTellers{Item: "alpha", Vote: id, People: []meeting.PersonID{member}}
	w.mustDo(t, secretary, tellers)
	tellers.Head = viceChair
	wantRefusal(t, w, secretary, tellers, meeting.Invalid)
	tellers.Head = member
	w.mustDo(t, secretary, tellers)
	w.mustDo(t, chair, meeting.PoseVote{Item: "alpha", Vote: id})
	wantRefusal(t, w, chair, meeting.OpenVote{Item: "alpha", Vote: id}, meeting.BadState)
	w.now = w.now.Add(time.Minute)
	w.mustDo(t, secretary, meeting.RecordPresence{People: tellers.People, As: attendance.Left})
	w.mustDo(t, secretary, meeting.EnterManualTally{
		Item:  "alpha",
		Vote:  id,
		Tally: poll.ManualTally{Counts: []int{3, 0, 0}, Cast: 3, Chairman: -1},
	})

	if head := w.voteByID(id).HeadTeller; head != member {
		t.Errorf("the head teller is %q", head)
	}
}

func TestDelayedAnnouncementDoesNotPublishARecount(t *testing.T) {
	w := newOpenMeeting(t)
	id := secretVoteID
	for _, counts := range [][]int{{2, 1, 0}, {1, 2, 0}} {
		w.mustDo(t, secretary, meeting.EnterManualTally{
			Item:  "alpha",
			Vote:  id,
			Tally: poll.ManualTally{Counts: counts, Cast: 3, Chairman: -1},
		})
	}

	wantRefusal(t, w, chair, meeting.AnnounceVote{Item: "alpha", Vote: id}, meeting.ChangedSinceRead)
	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: id, Recounts: 1})
}
