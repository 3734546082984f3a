package replica_test

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// TestSimulationOfVotes is like TestSimulation, but exercises votes. Several devices cast ballots over unreliable
// connections. Votes are prepared, opened, extended, closed manually or by deadline, tallied, announced and corrected.
// As on the real server, hidden ballots go to a stream that only the server reads.
func TestSimulationOfVotes(t *testing.T) {
	n := 200
	if s, err := strconv.Atoi(os.Getenv("PHONGHOP_SEEDS")); err == nil {
		n = s
	}

	seen := map[string]int{}
	for seed := range uint64(n) {
		simulateWith(t, seed+1, func(w *simulation) { w.voteEventCounts = seen })
		if t.Failed() {
			return
		}
	}

	for _, kind := range []string{
		"vote.opened", "vote.cast", "vote.voter_participated", "vote.ballot_sealed", "vote.closed", "vote.counted",
		"vote.announced", "vote.corrected", "vote.cancelled",
	} {
		if seen[kind] == 0 {
			t.Errorf("no %s in %d runs: the simulation shows nothing of it", kind, n)
		}
	}
}

func FuzzSimulationOfVotes(f *testing.F) {
	f.Add(uint64(1))
	f.Fuzz(func(t *testing.T, seed uint64) {
		simulateWith(t, seed, func(w *simulation) { w.voteEventCounts = map[string]int{} })
	})
}

// prepareVotes connects everyone and prepares the initial votes.
func (sim *simulation) prepareVotes() {
	if sim.voteEventCounts == nil {
		return
	}

	for _, d := range sim.devices {
		sim.open(d, "m1")
		sim.connect(d)
	}

	for _, v := range []meeting.VoteID{"v1", "v2"} {
		sim.submit(sim.devices[2], "m1", meeting.PrepareVote{Item: "i1", Vote: v, Plan: sim.randomVotePlan()})
	}

	sim.deliverAll()
}

// randomVotePlan generates the plan of a non-secret vote. The simulation omits secret votes, because their ballots are
// not sent through streams.
func (sim *simulation) randomVotePlan() meeting.VotePlan {
	rule, _ := poll.BuiltinRule(pick(sim, []string{poll.RuleSetCommittee, poll.RuleSetMajorityOfPresent, poll.RuleSetStrawPoll}))
	rule.StandIns = sim.rnd.IntN(3) == 0
	p := meeting.VotePlan{
		Question:  fmt.Sprint("Thông qua ", sim.rnd.IntN(9), "?"),
		Electors:  pick(sim, []meeting.Electors{meeting.Members, meeting.Everybody}),
		AllowLate: sim.rnd.IntN(4) > 0,
		AutoClose: sim.rnd.IntN(4) == 0,
		InAdvance: sim.rnd.IntN(4) == 0,
		Poll: poll.Poll{
			Method:  poll.Approve,
			Mode:    pick(sim, []poll.Mode{poll.NamesShownLive, poll.NamesShownAfterResult}),
			Options: poll.StandardAnswers(poll.AnswerSetOpinion, true),
			Rule:    rule,
		},
	}

	p.Poll.AllowChanges = p.Poll.Mode == poll.NamesShownLive // a changed sealed ballot emits no event that a client could wait for
	if sim.rnd.IntN(3) == 0 {
		p.Seconds = 1 + sim.rnd.IntN(40)
	}

	return p
}

// randomVoteCommand generates a command on an item's votes.
func (sim *simulation) randomVoteCommand(d *device, item meeting.ItemID) meeting.Command {
	vote := pick(sim, []meeting.VoteID{"v1", "v2"})
	if c := sim.nextVoteCommand(d); c != nil && sim.rnd.IntN(3) > 0 {
		return c
	}

	figures := poll.ManualTally{Counts: []int{sim.rnd.IntN(2), sim.rnd.IntN(2), 0}, Chairman: -1}
	figures.Cast = figures.Counts[0] + figures.Counts[1]
	switch sim.rnd.IntN(20) {
	case 0, 1, 2:
		return meeting.PrepareVote{Item: item, Vote: vote, Plan: sim.randomVotePlan()}
	case 3, 4, 5:
		return meeting.OpenVote{Item: item, Vote: vote}
	case 6:
		return pick(sim, []meeting.Command{meeting.PoseVote{Item: item, Vote: vote}, meeting.RemoveVote{Item: item, Vote: vote}})
	case 7:
		return meeting.CastVote{
			Item:   item,
			Vote:   vote,
			Person: pick(sim, simulatedPeople),
			Ballot: poll.Ballot{Marks: []int{sim.rnd.IntN(3)}},
		}
	case 8:
		return meeting.RemindVoters{Item: item, Vote: vote}
	case 17, 18: // latecomers and stand-ins
		return meeting.SetParticipant{
			Participant: pick(sim, []meeting.Participant{
				{Person: "deputy", Member: true},
				{Person: "guest", Member: true},
				{Person: "deputy", StandInFor: "member"},
				{Person: "wall", Member: true},
			}),
		}
	case 9:
		return meeting.ExtendVote{Item: item, Vote: vote, Until: sim.server.now.Add(time.Duration(sim.rnd.IntN(60)) * time.Second)}
	case 10, 11:
		return meeting.CloseVote{Item: item, Vote: vote}
	case 12:
		return meeting.CancelVote{Item: item, Vote: vote, Reason: "vì"}
	case 13:
		return meeting.RepeatVote{Item: item, Vote: vote, NewID: pick(sim, []meeting.VoteID{"v1", "v2", "v3"})}
	case 14, 15:
		return meeting.AnnounceVote{Item: item, Vote: vote}
	case 16:
		return pick(sim, []meeting.Command{
			meeting.EnterManualTally{Item: item, Vote: vote, Tally: figures},
			meeting.CorrectManualTally{Item: item, Vote: vote, Tally: figures, Reason: "đếm lại"},
		})
	default:
		return meeting.CastVote{Item: item, Vote: vote, Ballot: poll.Ballot{Marks: []int{sim.rnd.IntN(3)}, Remark: ""}}
	}
}

// nextVoteCommand returns a command that continues one of the votes known to the device, for example by opening it,
// casting a ballot or closing it. It returns nil if there is no such command.
func (sim *simulation) nextVoteCommand(d *device) meeting.Command {
	s, _ := d.replica.Meeting("m1")
	for _, item := range simulatedItemIDs {
		for _, v := range s.Contents[item].Votes {
			switch v.State {
			case meeting.AcceptingBallots:
				if d.person == "desk" && sim.rnd.IntN(2) == 0 { // refused if it changes the base
					return meeting.SetParticipant{
						Participant: meeting.Participant{Person: pick(sim, []meeting.PersonID{"deputy", "guest"}), Member: true},
					}
				}

				if slices.Contains(v.Roll.Absent, d.person) {
					return meeting.RecordPresence{As: attendance.Present}
				}
				if sim.rnd.IntN(6) == 0 {
					return meeting.CloseVote{Item: item, Vote: v.ID}
				}

				return meeting.CastVote{Item: item, Vote: v.ID, Ballot: poll.Ballot{Marks: []int{sim.rnd.IntN(3)}}}
			case meeting.Tallied:
				return meeting.AnnounceVote{Item: item, Vote: v.ID}
			case meeting.Announced:
				if v.Cause == meeting.ClosedByManualTally && sim.rnd.IntN(2) == 0 {
					return meeting.CorrectManualTally{
						Item:   item,
						Vote:   v.ID,
						Tally:  poll.ManualTally{Counts: []int{0, 0, 0}, Chairman: -1},
						Reason: "đếm lại",
					}
				}
			case meeting.Prepared, meeting.QuestionDisplayed:
				if sim.rnd.IntN(2) == 0 {
					return pick(sim, []meeting.Command{meeting.OpenVote{Item: item, Vote: v.ID}, meeting.OpenVote{Item: item, Vote: v.ID},
						meeting.EnterManualTally{
							Item:  item,
							Vote:  v.ID,
							Tally: poll.ManualTally{Counts: []int{1, 0, 0}, Cast: 1, Chairman: -1},
						}})
				}
			case meeting.PollClosed, meeting.Cancelled:
			}
		}
	}

	return nil
}

// endExpiredVotes ends the votes whose deadline has passed, as the server does.
func (sim *simulation) endExpiredVotes() {
	var b unsentBatch
	for _, id := range simulatedMeetingIDs {
		for _, item := range simulatedItemIDs {
			v, ok := sim.server.meetings[id].Contents[item].ActiveVote()
			if !ok || v.Deadline.IsZero() || sim.server.now.Before(v.Deadline) {
				continue
			}

			events, err := meeting.Decide(
				sim.server.meetings[id],
				meeting.Actor{IsServer: true},
				meeting.EndVote{Item: item, Vote: v.ID},
				sim.server.now,
			)
			if err != nil {
				sim.failf("the end of %s: %v", v.ID, err)
			}

			sim.server.commit(id, "", events, &b)
		}
	}

	sim.server.flush(&b)
}
