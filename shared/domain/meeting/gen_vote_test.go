package meeting_test

import (
	"reflect"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// IDs of the votes prepared on alpha.
const (
	live   = meeting.VoteID("live")
	after  = meeting.VoteID("after") // ballots may be changed; closes when all have voted
	secret = meeting.VoteID("secret")
	ahead  = meeting.VoteID("ahead") // written opinions before the meeting
)

func approvalPoll(mode poll.Mode) poll.Poll {
	r, _ := poll.BuiltinRule(poll.SetCommittee)
	return poll.Poll{Method: poll.Approve, Mode: mode, Options: poll.Answers(poll.AnswersLaw, false), Rule: r}
}

func plan(mode poll.Mode) meeting.VotePlan {
	return meeting.VotePlan{Question: "Thông qua nội dung trình Hội đồng nhân dân", Poll: approvalPoll(mode), Electors: meeting.Members}
}

// plans returns the plans of alpha's votes by ID.
func plans() map[meeting.VoteID]meeting.VotePlan {
	all := map[meeting.VoteID]meeting.VotePlan{live: plan(poll.NamedLive), after: plan(poll.NamedAfterResult), secret: plan(poll.Secret), ahead: plan(poll.NamedLive)}
	p := all[after]
	p.Poll.AllowChanges, p.AutoClose, p.Seconds = true, true, 60
	all[after] = p
	p = all[ahead]
	p.InAdvance = true
	all[ahead] = p
	p = all[live]
	p.About = meeting.PageRef{Document: "report", Page: 2}
	all[live] = p
	return all
}

func prepareVotes(t testing.TB, w *fixture) {
	for _, id := range []meeting.VoteID{live, after, secret, ahead} {
		w.must(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: id, Plan: plans()[id]})
	}
}

// ballotFor returns a ballot with a single mark.
func ballotFor(m int) poll.Ballot { return poll.Ballot{Marks: []int{m}} }

// drawVote generates vote values, mostly valid ones.
func drawVote(t *rapid.T, typ reflect.Type, field string) (v any) {
	switch typ {
	case reflect.TypeFor[meeting.VoteID]():
		v = rapid.SampledFrom([]meeting.VoteID{"", live, live, after, after, secret, secret, ahead, "new", "newer"}).Draw(t, field)
	case reflect.TypeFor[meeting.VoteState]():
		v = rapid.SampledFrom([]meeting.VoteState{meeting.Prepared, meeting.Polling, "odd"}).Draw(t, field)
	case reflect.TypeFor[meeting.VotePlan]():
		if rapid.IntRange(0, 4).Draw(t, field) == 0 {
			return nil // arbitrary values in every field
		}
		v = drawPlan(t)
	case reflect.TypeFor[poll.Ballot]():
		v = rapid.SampledFrom([]poll.Ballot{ballotFor(0), ballotFor(0), ballotFor(1), ballotFor(1), ballotFor(2), ballotFor(3), {}, {Marks: []int{0, 1}}, {Marks: []int{1}, Remark: "Lý do"}}).Draw(t, field)
	case reflect.TypeFor[poll.ManualTally]():
		v = rapid.SampledFrom([]poll.ManualTally{showOfHands(2, 1, 0), showOfHands(1, 2, 0), showOfHands(3, 0, 0), showOfHands(9, 9, 9), {}}).Draw(t, field)
	case reflect.TypeFor[meeting.Electors]():
		v = rapid.SampledFrom([]meeting.Electors{"", meeting.Members, meeting.Everybody, meeting.Named, "odd"}).Draw(t, field)
	case reflect.TypeFor[meeting.CloseCause]():
		v = rapid.SampledFrom([]meeting.CloseCause{meeting.ClosedManually, meeting.ClosedByDeadline, "odd"}).Draw(t, field)
	case reflect.TypeFor[poll.Method]():
		v = rapid.SampledFrom([]poll.Method{poll.Approve, poll.ChooseOne, poll.ChooseMany, poll.Grade, "odd"}).Draw(t, field)
	case reflect.TypeFor[poll.Mode]():
		v = rapid.SampledFrom([]poll.Mode{poll.NamedLive, poll.NamedAfterResult, poll.Secret, "odd"}).Draw(t, field)
	}
	return v
}

func drawPlan(t *rapid.T) meeting.VotePlan {
	p := plans()[rapid.SampledFrom([]meeting.VoteID{live, after, secret, ahead}).Draw(t, "like")]
	p.Electors = rapid.SampledFrom([]meeting.Electors{meeting.Members, meeting.Members, meeting.Everybody, meeting.Named}).Draw(t, "electors")
	if p.Electors == meeting.Named {
		p.Named = []meeting.PersonID{member, delegate}
	}
	p.AllowLate = rapid.Bool().Draw(t, "late")
	p.WaitForOffline = rapid.Bool().Draw(t, "hold")
	return p
}

// showOfHands returns a manual tally in which every voter chose an answer.
func showOfHands(counts ...int) poll.ManualTally {
	f := poll.ManualTally{Counts: counts, Chairman: -1}
	for _, n := range counts {
		f.Cast += n
	}
	return f
}

// voteSamples returns one valid command of each kind on a vote of alpha.
func voteSamples(id meeting.VoteID) []meeting.Command {
	return []meeting.Command{
		meeting.PrepareVote{Item: "alpha", Vote: id, Plan: plan(poll.NamedAfterResult)},
		meeting.RemoveVote{Item: "alpha", Vote: id},
		meeting.PoseVote{Item: "alpha", Vote: id},
		meeting.OpenVote{Item: "alpha", Vote: id},
		meeting.CastVote{Item: "alpha", Vote: id, Ballot: ballotFor(0)},
		meeting.CastVote{Item: "alpha", Vote: id, Ballot: ballotFor(0), Person: vice},
		meeting.TakeBallot{Item: "alpha", Vote: id},
		meeting.RemindVoters{Item: "alpha", Vote: id},
		meeting.ExtendVote{Item: "alpha", Vote: id, Until: start.Add(24 * time.Hour)},
		meeting.CloseVote{Item: "alpha", Vote: id},
		meeting.CancelVote{Item: "alpha", Vote: id, Reason: "Chưa đủ hồ sơ"},
		meeting.RepeatVote{Item: "alpha", Vote: id, NewID: "again"},
		meeting.AnnounceVote{Item: "alpha", Vote: id},
		meeting.EnterManualTally{Item: "alpha", Vote: id, Figures: showOfHands(2, 1, 0)},
		meeting.CorrectManualTally{Item: "alpha", Vote: id, Figures: showOfHands(1, 2, 0), Reason: "Đếm lại"},
	}
}
