package engine_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// checkTimeMonotonic checks that no event of the meeting is earlier than the one before it.
func (fx *fixture) checkTimeMonotonic() {
	fx.t.Helper()
	saved, err := fx.log.Load(context.Background(), protocol.MeetingStream("m1"), -1)
	if err != nil || len(saved.Entries) == 0 {
		fx.t.Fatalf("%d events, %v", len(saved.Entries), err)
	}

	last := saved.Entries[0].At
	for _, e := range saved.Entries {
		if e.At.Before(last) {
			fx.t.Errorf("%s %d at %v, after %v", e.Stream, e.Seq, e.At, last)
		}
		last = e.At
	}
}

// The system clock jumps during a vote. The vote still lasts one minute, and clients that connect meanwhile get the right
// remaining time.
func TestSystemClockJumpDoesNotChangeVoteDuration(t *testing.T) { // [E4] [Q17]
	for name, by := range map[string]time.Duration{"forward": 3 * time.Hour, "back": -3 * time.Hour, "a little": 2 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			withHostClock(t, func(t *testing.T, fx *fixture, host *fakeHost) {
				fx.openSitting()
				fx.openVote(poll.NamesShownLive, withOneMinuteLimit)
				time.Sleep(20 * time.Second)
				synctest.Wait()
				host.systemError.Store(int64(by))
				time.Sleep(39 * time.Second)
				synctest.Wait()
				fx.castBallot("member", 0)

				s := fx.voteView("head")
				if left := s.Voting.Deadline.Sub(fx.registry.Now()); s.Voting.State != meeting.AcceptingBallots || left != time.Second {
					t.Fatalf("%s after 59 seconds, with %v left", s.Voting.State, left)
				}

				time.Sleep(time.Second)
				synctest.Wait()

				s = fx.voteView("head")
				if s.Voting.State != meeting.Tallied || s.Voting.Closed.Sub(s.Voting.Opened) != time.Minute {
					t.Errorf("%s, closed %v after its opening", s.Voting.State, s.Voting.Closed.Sub(s.Voting.Opened))
				}

				fx.mustSubmit("head", "m1", meeting.AnnounceVote{Item: "i1", Vote: "v1"})
				fx.checkTimeMonotonic()
			})
		})
	}
}

// A vote opened after the clock was set back a little still lasts one minute.
func TestVoteAfterTheClockWasSetBack(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.clockOffset.Store(int64(-4 * time.Minute))
		time.Sleep(time.Minute)
		fx.openVote(poll.NamesShownLive, withOneMinuteLimit)
		time.Sleep(59 * time.Second)
		synctest.Wait()
		fx.castBallot("member", 0)
		time.Sleep(time.Second)
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.Tallied || s.Result.Cast != 1 {
			t.Errorf("state = %s after a minute, want tallied with one ballot", s.Voting.State)
		}

		fx.checkTimeMonotonic()
	})
}

// A disk write blocks until after a vote's deadline. Ballots cast during that time are still counted, even if the
// device must reconnect to send them.
func TestVoteIsExtendedAfterStall(t *testing.T) { // [Q17]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.NamesShownLive, withOneMinuteLimit)
		time.Sleep(55 * time.Second)
		cast := func(who string) <-chan engine.CommandResult {
			return fx.send(fx.nextCommandKey(who), "m1", meeting.CastVote{Item: "i1", Vote: "v1", Ballot: poll.Ballot{Marks: []int{0}}})
		}

		for range 2 { // the first attempt to save the extension fails too
			fx.log.FailNext(errBallotBoxFailure)
		}

		release := fx.log.blockAppends()
		first := cast("head")
		time.Sleep(3 * time.Second)
		second := cast("deputy")
		time.Sleep(5 * time.Second)
		release()

		for _, r := range []engine.CommandResult{<-first, <-second} {
			if r.Code != "" && !protocol.IsTransient(r.Code) {
				t.Errorf("got permanent refusal %s %s, want a retryable one", r.Code, r.RefusalSubject)
			}
		}

		fx.castBallot("head", 0)
		fx.castBallot("deputy", 0)
		time.Sleep(8 * time.Second)
		fx.castBallot("member", 0)
		time.Sleep(3 * time.Second)
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.Tallied || s.Result.Cast != 3 {
			t.Errorf("%s %+v", s.Voting.State, s.Result)
		}
	})
}

// A written opinion poll closes at its deadline. If the server was down at the deadline, or the clock jumped past the
// deadline, the poll stays open for a grace period.
func TestOpinionPollEndsAtDeadline(t *testing.T) { // [Q17]
	const day = 24 * time.Hour
	for name, c := range map[string]struct {
		meanwhile func(*fixture)
		open      time.Duration // after its date
	}{
		"server keeps running": {func(*fixture) { time.Sleep(day) }, 0},
		"the server was off": {func(fx *fixture) {
			fx.registry.Close()
			time.Sleep(day)
			fx.open()
		}, opinionPollGracePeriod},
		"clock jumps past the deadline": {func(fx *fixture) {
			fx.clockOffset.Store(int64(day))
			time.Sleep(time.Minute)
		}, opinionPollGracePeriod - time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.createDraft()
				fx.mustSubmit("desk", "m1", meeting.Publish{})
				rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)

				plan := meeting.VotePlan{
					Question:  "Thông qua?",
					Electors:  meeting.Members,
					InAdvance: true,
					Until:     time.Now().Add(day),
					Poll: poll.Poll{
						Method:  poll.Approve,
						Mode:    poll.NamesShownAfterResult,
						Options: poll.StandardAnswers(poll.AnswerSetLaw, false),
						Rule:    rule,
					},
				}

				fx.mustSubmit("desk", "m1", meeting.PrepareVote{Item: "i1", Vote: "v1", Plan: plan})
				fx.mustSubmit("desk", "m1", meeting.OpenVote{Item: "i1", Vote: "v1"})
				synctest.Wait()
				c.meanwhile(fx)
				synctest.Wait()

				if c.open > 0 {
					fx.castBallot("member", 0)
					time.Sleep(c.open - time.Minute)
					synctest.Wait()
					fx.castBallot("deputy", 0)
					time.Sleep(time.Minute + 2*maxVoteDeadlineTimer)
					synctest.Wait()
				}

				if s := fx.voteView("head"); s.Voting.State != meeting.Tallied {
					t.Errorf("%s, until %v", s.Voting.State, s.Voting.Deadline)
				}

				fx.checkTimeMonotonic()
			})
		})
	}
}

// These mirror the engine's unexported constants.
const (
	opinionPollGracePeriod = 10 * time.Minute
	maxVoteDeadlineTimer   = 30 * time.Second
)
