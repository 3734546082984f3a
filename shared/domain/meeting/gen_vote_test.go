package meeting_test

import (
	"reflect"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// IDs of the votes prepared on the test item "alpha".
const (
	liveResultsVoteID = meeting.VoteID("live")
	hiddenVoteID      = meeting.VoteID("after") // ballots may be changed; closes when all have voted
	secretVoteID      = meeting.VoteID("secret")
	advanceVoteID     = meeting.VoteID("ahead") // written opinions before the meeting
)

func approvalPoll(mode poll.Mode) poll.Poll {
	r, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	return poll.Poll{Method: poll.Approve, Mode: mode, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: r}
}

func newVotePlan(mode poll.Mode) meeting.VotePlan {
	return meeting.VotePlan{Question: "Thông qua nội dung trình Hội đồng nhân dân", Poll: approvalPoll(mode), Electors: meeting.Members}
}

// testVotePlans returns the plans of the votes on the test item "alpha", by vote ID.
func testVotePlans() map[meeting.VoteID]meeting.VotePlan {
	all := map[meeting.VoteID]meeting.VotePlan{
		liveResultsVoteID: newVotePlan(poll.NamesShownLive),
		hiddenVoteID:      newVotePlan(poll.NamesShownAfterResult),
		secretVoteID:      newVotePlan(poll.Secret),
		advanceVoteID:     newVotePlan(poll.NamesShownLive),
	}

	p := all[hiddenVoteID]
	p.Poll.AllowChanges = true
	p.AutoClose = true
	p.Seconds = 60
	all[hiddenVoteID] = p
	p = all[advanceVoteID]
	p.InAdvance = true
	all[advanceVoteID] = p
	p = all[liveResultsVoteID]
	p.About = meeting.PageRef{Document: "report", Page: 2}
	all[liveResultsVoteID] = p

	return all
}

func prepareVotes(t testing.TB, w *meetingFixture) {
	for _, id := range []meeting.VoteID{liveResultsVoteID, hiddenVoteID, secretVoteID, advanceVoteID} {
		w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: id, Plan: testVotePlans()[id]})
	}
}

// ballotFor returns a ballot with a single mark.
func ballotFor(mark int) poll.Ballot { return poll.Ballot{Marks: []int{mark}} }

// genVoteField generates a random, usually valid, value for a field of a vote command or event.
func genVoteField(t *rapid.T, typ reflect.Type, field string) (v any) {
	switch typ {
	case reflect.TypeFor[meeting.VoteID]():
		v = rapid.SampledFrom([]meeting.VoteID{
			"", liveResultsVoteID, liveResultsVoteID, hiddenVoteID, hiddenVoteID, secretVoteID, secretVoteID,
			advanceVoteID, "new", "newer",
		}).Draw(t, field)
	case reflect.TypeFor[meeting.VoteState]():
		v = rapid.SampledFrom([]meeting.VoteState{meeting.Prepared, meeting.AcceptingBallots, "odd"}).Draw(t, field)
	case reflect.TypeFor[meeting.VotePlan]():
		if rapid.IntRange(0, 4).Draw(t, field) == 0 {
			return nil // arbitrary values in every field
		}
		v = genVotePlan(t)
	case reflect.TypeFor[poll.Ballot]():
		v = rapid.SampledFrom([]poll.Ballot{
			ballotFor(0),
			ballotFor(0),
			ballotFor(1),
			ballotFor(1),
			ballotFor(2),
			ballotFor(3),
			{},
			{Marks: []int{0, 1}},
			{Marks: []int{1}, Remark: "Lý do"},
		}).Draw(t, field)
	case reflect.TypeFor[poll.ManualTally]():
		v = rapid.SampledFrom([]poll.ManualTally{
			newShowOfHandsTally(2, 1, 0),
			newShowOfHandsTally(1, 2, 0),
			newShowOfHandsTally(3, 0, 0),
			newShowOfHandsTally(9, 9, 9),
			{},
		}).Draw(t, field)
	case reflect.TypeFor[meeting.Electors]():
		v = rapid.SampledFrom([]meeting.Electors{"", meeting.Members, meeting.Everybody, meeting.NamedElectors, "odd"}).Draw(t, field)
	case reflect.TypeFor[meeting.CloseCause]():
		v = rapid.SampledFrom([]meeting.CloseCause{meeting.ClosedManually, meeting.ClosedByDeadline, "odd"}).Draw(t, field)
	case reflect.TypeFor[poll.Method]():
		v = rapid.SampledFrom([]poll.Method{poll.Approve, poll.ChooseOne, poll.ChooseMany, poll.Grade, "odd"}).Draw(t, field)
	case reflect.TypeFor[poll.Mode]():
		v = rapid.SampledFrom([]poll.Mode{poll.NamesShownLive, poll.NamesShownAfterResult, poll.Secret, "odd"}).Draw(t, field)
	}

	return v
}

func genVotePlan(t *rapid.T) meeting.VotePlan {
	p := testVotePlans()[rapid.SampledFrom([]meeting.VoteID{liveResultsVoteID, hiddenVoteID, secretVoteID, advanceVoteID}).Draw(t, "like")]
	p.Electors = rapid.SampledFrom([]meeting.Electors{meeting.Members, meeting.Members, meeting.Everybody, meeting.NamedElectors}).
		Draw(t, "electors")
	if p.Electors == meeting.NamedElectors {
		p.Named = []meeting.PersonID{member, delegate}
	}

	p.AllowLate = rapid.Bool().Draw(t, "late")
	p.Kind = rapid.SampledFrom(meeting.VoteKinds()).Draw(t, "kind")
	p.WaitForOffline = rapid.Bool().Draw(t, "hold")
	return p
}

// newShowOfHandsTally returns a manual tally in which every voter chose an answer.
func newShowOfHandsTally(counts ...int) poll.ManualTally {
	f := poll.ManualTally{Counts: counts, Chairman: -1}
	for _, n := range counts {
		f.Cast += n
	}
	return f
}

// sampleVoteCommands returns one valid command of each kind for a vote on the test item "alpha".
func sampleVoteCommands(id meeting.VoteID) []meeting.Command {
	return []meeting.Command{
		meeting.PrepareVote{Item: "alpha", Vote: id, Plan: newVotePlan(poll.NamesShownAfterResult)},
		meeting.RemoveVote{Item: "alpha", Vote: id},
		meeting.DeclareRecusal{Item: "alpha", Person: member, Reason: "Có lợi ích liên quan"},
		meeting.WithdrawRecusal{Item: "alpha", Person: member},
		meeting.PoseVote{Item: "alpha", Vote: id},
		meeting.OpenVote{Item: "alpha", Vote: id},
		meeting.CastVote{Item: "alpha", Vote: id, Ballot: ballotFor(0)},
		meeting.CastVote{Item: "alpha", Vote: id, Ballot: ballotFor(0), Person: viceChair},
		meeting.TakeBallot{Item: "alpha", Vote: id},
		meeting.RemindVoters{Item: "alpha", Vote: id},
		meeting.ExtendVote{Item: "alpha", Vote: id, Until: meetingStartTime.Add(24 * time.Hour)},
		meeting.CloseVote{Item: "alpha", Vote: id},
		meeting.CancelVote{Item: "alpha", Vote: id, Reason: "Chưa đủ hồ sơ"},
		meeting.AnnulVote{Item: "alpha", Vote: id, Reason: "Sai thủ tục"},
		meeting.AppointTellers{Item: "alpha", Vote: id, People: []meeting.PersonID{member}},
		meeting.RepeatVote{Item: "alpha", Vote: id, NewID: "again"},
		meeting.AnnounceVote{Item: "alpha", Vote: id},
		meeting.EnterManualTally{Item: "alpha", Vote: id, Tally: newShowOfHandsTally(2, 1, 0)},
		meeting.CorrectManualTally{Item: "alpha", Vote: id, Tally: newShowOfHandsTally(1, 2, 0), Reason: "Đếm lại"},
	}
}
