package replica_test

import (
	"fmt"
	"os"
	"strconv"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// TestSimulationOfVotes is TestSimulation with votes: prepared, opened, cast by several devices over lossy
// connections, extended, closed manually and by deadline, tallied, announced and corrected. Hidden ballots go to a
// sealed stream, as on the real server.
func TestSimulationOfVotes(t *testing.T) {
	n := 200
	if s, err := strconv.Atoi(os.Getenv("PHONGHOP_SEEDS")); err == nil {
		n = s
	}
	seen := map[string]int{}
	for seed := range uint64(n) {
		simulateWith(t, seed+1, func(w *simulation) { w.votes = seen })
		if t.Failed() {
			return
		}
	}
	for _, kind := range []string{"vote.opened", "vote.cast", "vote.taken", "vote.sealed", "vote.closed", "vote.counted", "vote.announced", "vote.corrected", "vote.cancelled"} {
		if seen[kind] == 0 {
			t.Errorf("no %s in %d runs: the simulation shows nothing of it", kind, n)
		}
	}
}

func FuzzSimulationOfVotes(f *testing.F) {
	f.Add(uint64(1))
	f.Fuzz(func(t *testing.T, seed uint64) {
		simulateWith(t, seed, func(w *simulation) { w.votes = map[string]int{} })
	})
}

// prepareVotes connects everyone and prepares the initial votes.
func (w *simulation) prepareVotes() {
	if w.votes == nil {
		return
	}
	for _, d := range w.devices {
		w.open(d, "m1")
		w.connect(d)
	}
	for _, v := range []meeting.VoteID{"v1", "v2"} {
		w.submit(w.devices[2], "m1", meeting.PrepareVote{Item: "i1", Vote: v, Plan: w.plan()})
	}
	w.settle()
}

// plan generates a named vote. Secret ballots do not travel in streams.
func (w *simulation) plan() meeting.VotePlan {
	rule, _ := poll.BuiltinRule(pick(w, []string{poll.SetCommittee, poll.SetPresent, poll.SetStraw}))
	rule.StandIns = w.rnd.IntN(3) == 0
	p := meeting.VotePlan{Question: fmt.Sprint("Thông qua ", w.rnd.IntN(9), "?"), Electors: pick(w, []meeting.Electors{meeting.Members, meeting.Everybody}),
		AllowLate: w.rnd.IntN(4) > 0, AutoClose: w.rnd.IntN(4) == 0, InAdvance: w.rnd.IntN(4) == 0,
		Poll: poll.Poll{Method: poll.Approve, Mode: pick(w, []poll.Mode{poll.NamedLive, poll.NamedAfterResult}), Options: poll.Answers(poll.AnswersOpinion, true), Rule: rule}}
	p.Poll.AllowChanges = p.Poll.Mode == poll.NamedLive // a changed sealed ballot emits no event that a client could wait for
	if w.rnd.IntN(3) == 0 {
		p.Seconds = 1 + w.rnd.IntN(40)
	}
	return p
}

// voteCommand generates a command on an item's votes.
func (w *simulation) voteCommand(d *device, item meeting.ItemID) meeting.Command {
	vote := pick(w, []meeting.VoteID{"v1", "v2"})
	if c := w.nextVoteCommand(d); c != nil && w.rnd.IntN(3) > 0 {
		return c
	}
	figures := poll.ManualTally{Counts: []int{w.rnd.IntN(2), w.rnd.IntN(2), 0}, Chairman: -1}
	figures.Cast = figures.Counts[0] + figures.Counts[1]
	switch w.rnd.IntN(20) {
	case 0, 1, 2:
		return meeting.PrepareVote{Item: item, Vote: vote, Plan: w.plan()}
	case 3, 4, 5:
		return meeting.OpenVote{Item: item, Vote: vote, Absent: []meeting.PersonID{pick(w, people)}}
	case 6:
		return pick(w, []meeting.Command{meeting.PoseVote{Item: item, Vote: vote}, meeting.RemoveVote{Item: item, Vote: vote}})
	case 7:
		return meeting.CastVote{Item: item, Vote: vote, Person: pick(w, people), Ballot: poll.Ballot{Marks: []int{w.rnd.IntN(3)}}}
	case 8:
		return meeting.RemindVoters{Item: item, Vote: vote}
	case 17, 18: // latecomers and stand-ins
		return meeting.SetParticipant{Participant: pick(w, []meeting.Participant{{Person: "deputy", Member: true}, {Person: "guest", Member: true}, {Person: "deputy", StandInFor: "member"}, {Person: "wall", Member: true}})}
	case 9:
		return meeting.ExtendVote{Item: item, Vote: vote, Until: w.server.now.Add(time.Duration(w.rnd.IntN(60)) * time.Second)}
	case 10, 11:
		return meeting.CloseVote{Item: item, Vote: vote}
	case 12:
		return meeting.CancelVote{Item: item, Vote: vote, Reason: "vì"}
	case 13:
		return meeting.RepeatVote{Item: item, Vote: vote, NewID: pick(w, []meeting.VoteID{"v1", "v2", "v3"})}
	case 14, 15:
		return meeting.AnnounceVote{Item: item, Vote: vote}
	case 16:
		return pick(w, []meeting.Command{meeting.EnterManualTally{Item: item, Vote: vote, Figures: figures}, meeting.CorrectManualTally{Item: item, Vote: vote, Figures: figures, Reason: "đếm lại"}})
	default:
		return meeting.CastVote{Item: item, Vote: vote, Ballot: poll.Ballot{Marks: []int{w.rnd.IntN(3)}, Remark: ""}}
	}
}

// nextVoteCommand returns a command that advances a vote known to the device, or nil.
func (w *simulation) nextVoteCommand(d *device) meeting.Command {
	s, _ := d.replica.Meeting("m1")
	for _, item := range items {
		for _, v := range s.Contents[item].Votes {
			switch v.State {
			case meeting.Polling:
				if d.person == "desk" && w.rnd.IntN(2) == 0 { // somebody comes late
					return meeting.SetParticipant{Participant: meeting.Participant{Person: pick(w, []meeting.PersonID{"deputy", "guest"}), Member: true}}
				}
				if w.rnd.IntN(6) == 0 {
					return meeting.CloseVote{Item: item, Vote: v.ID}
				}
				return meeting.CastVote{Item: item, Vote: v.ID, Ballot: poll.Ballot{Marks: []int{w.rnd.IntN(3)}}}
			case meeting.Tallied:
				return meeting.AnnounceVote{Item: item, Vote: v.ID}
			case meeting.Announced:
				if v.Cause == meeting.ClosedByManualTally && w.rnd.IntN(2) == 0 {
					return meeting.CorrectManualTally{Item: item, Vote: v.ID, Figures: poll.ManualTally{Counts: []int{0, 0, 0}, Chairman: -1}, Reason: "đếm lại"}
				}
			case meeting.Prepared, meeting.Posed:
				if w.rnd.IntN(2) == 0 {
					return pick(w, []meeting.Command{meeting.OpenVote{Item: item, Vote: v.ID}, meeting.OpenVote{Item: item, Vote: v.ID},
						meeting.EnterManualTally{Item: item, Vote: v.ID, Figures: poll.ManualTally{Counts: []int{1, 0, 0}, Cast: 1, Chairman: -1}}})
				}
			case meeting.PollClosed, meeting.Cancelled:
			}
		}
	}
	return nil
}

// endVotes ends the votes whose deadline has passed, as the server does.
func (w *simulation) endVotes() {
	var b batch
	for _, id := range meetings {
		for _, item := range items {
			v, ok := w.server.meetings[id].Contents[item].ActiveVote()
			if !ok || v.Deadline.IsZero() || w.server.now.Before(v.Deadline) {
				continue
			}
			events, err := meeting.Decide(w.server.meetings[id], meeting.Actor{Server: true}, meeting.EndVote{Item: item, Vote: v.ID}, w.server.now)
			if err != nil {
				w.failf("the end of %s: %v", v.ID, err)
			}
			w.server.commit(id, "", events, &b)
		}
	}
	w.server.flush(&b)
}
