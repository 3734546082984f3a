package engine_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// fakeBallotBox is a ballot box that tests can fill and make fail.
type fakeBallotBox struct {
	mu             sync.Mutex
	ballots        []poll.ListedBallot
	sealCount      int
	discardedVotes []string
	isFailing      bool
	onCount        func(n int) // called while n ballots are being counted
}

var errBallotBoxFailure = errors.New("the box is broken")

func (b *fakeBallotBox) put(all ...poll.ListedBallot) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.ballots = append(b.ballots, all...)
}

func (b *fakeBallotBox) setFailing(enabled bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.isFailing = enabled
}

func (b *fakeBallotBox) PublicKey(_ context.Context, vote string) ([]byte, error) {
	return []byte("key of " + vote), nil
}

func (b *fakeBallotBox) Seal(ctx context.Context, _ string) ([]poll.ListedBallot, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if err := ctx.Err(); err != nil || b.isFailing {
		return nil, errors.Join(err, errBallotBoxFailure)
	}
	b.sealCount++
	return slices.Clone(b.ballots), nil
}

func (b *fakeBallotBox) Count(context.Context, string) (int, error) {
	b.mu.Lock()
	n := len(b.ballots)
	meanwhile := b.onCount
	broken := b.isFailing
	b.mu.Unlock()
	if broken {
		return 0, errBallotBoxFailure
	}
	if meanwhile != nil {
		meanwhile(n)
	}

	return n, nil
}

func (b *fakeBallotBox) Discard(_ context.Context, vote string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.isFailing {
		return errBallotBoxFailure
	}
	b.discardedVotes = append(b.discardedVotes, vote)
	return nil
}

func listedBallot(token byte, mark int) poll.ListedBallot {
	return poll.ListedBallot{Token: [32]byte{token}, Marks: []int{mark}}
}

// openVote prepares and opens vote v1 of item i1. The voters are head, deputy and member.
func (fx *fixture) openVote(mode poll.Mode, change func(*meeting.VotePlan)) {
	fx.t.Helper()
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)

	plan := meeting.VotePlan{
		Question: "Thông qua?",
		Electors: meeting.Members,
		Poll:     poll.Poll{Method: poll.Approve, Mode: mode, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule},
	}
	if change != nil {
		change(&plan)
	}

	fx.mustSubmit("desk", "m1", meeting.PrepareVote{Item: "i1", Vote: "v1", Plan: plan})
	fx.mustSubmit("head", "m1", meeting.OpenVote{Item: "i1", Vote: "v1", Key: "forged"})
}

func (fx *fixture) castBallot(person string, mark int) {
	fx.t.Helper()
	fx.mustSubmit(person, "m1", meeting.CastVote{Item: "i1", Vote: "v1", Ballot: poll.Ballot{Marks: []int{mark}}})
}

func (fx *fixture) voteView(person string) engine.VoteView {
	fx.t.Helper()
	s, ok, err := fx.registry.Meetings().Vote(context.Background(), person, "m1", "i1", "v1")
	if err != nil || !ok {
		fx.t.Fatalf("the vote is not there for %s: %v", person, err)
	}
	return s
}

func withOneMinuteLimit(p *meeting.VotePlan) { p.Seconds = 60 }

func TestVoteClosesAtDeadline(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("member", "item/m1/i1")
		fx.openVote(poll.NamesShownAfterResult, withOneMinuteLimit)
		fx.castBallot("member", 0)
		time.Sleep(59 * time.Second)
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.AcceptingBallots {
			t.Fatalf("state = %s after 59 seconds, want polling", s.Voting.State)
		}

		time.Sleep(time.Second)
		synctest.Wait()

		s := fx.voteView("head")
		if s.Voting.State != meeting.Tallied || s.Voting.Cause != meeting.ClosedByDeadline || s.Result == nil || s.Result.For != 1 {
			t.Errorf("%+v", s)
		}
		if s := fx.voteView("member"); s.Result != nil || s.OwnBallot == nil || s.OwnBallot.Marks[0] != 0 {
			t.Errorf("the member, before the announcement: %+v", s)
		}
		if s := fx.voteView("deputy"); s.OwnBallot != nil || s.Voting.Choices.Len() > 0 {
			t.Errorf("the deputy: %+v", s)
		}

		last := withoutPresence(r.takeMessages(t))
		if n := len(last); n < 2 || !strings.Contains(string(last[n-2].Body), "vote.closed") || last[n-2].By != "" {
			t.Errorf("messages = %q, want vote.closed by the server", describeMessages(last))
		}

		fx.mustSubmit("head", "m1", meeting.AnnounceVote{Item: "i1", Vote: "v1"})
		if s := fx.voteView("deputy"); s.Result == nil || s.Voting.Choices.Len() != 1 {
			t.Errorf("the deputy, after it: %+v", s)
		}

		fx.checkSameAfterRestart(fx.crash)
	})
}

// The deadline keeps running while the server is down, and the vote ends without any client connecting.
func TestVoteEndsAfterARestart(t *testing.T) {
	for name, away := range map[string]time.Duration{"before the deadline": 10 * time.Second, "past the deadline": time.Hour} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.openSitting()
				fx.openVote(poll.NamesShownLive, withOneMinuteLimit)
				fx.castBallot("head", 0)
				fx.registry.Close()
				time.Sleep(away)
				before := fx.log.AppendCount() // expired votes end while the registry opens
				fx.open()

				if away < time.Minute {
					time.Sleep(time.Minute - away - time.Second)
					synctest.Wait()
					if fx.log.AppendCount() != before {
						t.Fatal("vote ended early")
					}
				}

				time.Sleep(9 * time.Second)
				synctest.Wait()
				if away > time.Minute {
					fx.castBallot("member", 0) // the ballot that the client queued while the server was down
				}

				time.Sleep(5 * time.Second)
				synctest.Wait()
				if fx.log.AppendCount() == before {
					t.Fatal("vote did not end")
				}
				if s := fx.voteView("head"); s.Voting.Cause != meeting.ClosedByDeadline || s.Result == nil {
					t.Errorf("%+v", s.Voting)
				}
			})
		})
	}
}

func TestExtendedVoteEndsLater(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.NamesShownLive, withOneMinuteLimit)
		fx.mustSubmit("head", "m1", meeting.ExtendVote{Item: "i1", Vote: "v1", Until: time.Now().Add(2 * time.Minute)})
		time.Sleep(119 * time.Second)
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.AcceptingBallots {
			t.Fatal("vote ended at its original deadline")
		}

		fx.mustSubmit("head", "m1", meeting.ExtendVote{Item: "i1", Vote: "v1"})
		time.Sleep(24 * time.Hour)
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.AcceptingBallots {
			t.Error("vote without a deadline ended")
		}
	})
}

// The vote stays open for a voter who is disconnected. It does not stay open for a connected voter who has not voted.
func TestVoteWaitsForDisconnectedVoters(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.newSubscriberTo("head", "item/m1/i1")
		deputy := fx.newSubscriberTo("deputy", "item/m1/i1")
		fx.newSubscriberTo("member", "item/m1/i1")
		fx.openVote(poll.NamesShownLive, func(plan *meeting.VotePlan) {
			plan.Seconds = 60
			plan.WaitForOffline = true
		})
		fx.castBallot("head", 0)
		fx.registry.UnsubscribeAll(deputy)
		time.Sleep(time.Hour)
		synctest.Wait()

		s := fx.voteView("head")
		if s.Voting.State != meeting.AcceptingBallots || !slices.Equal(s.Voting.OfflineVoters, []meeting.PersonID{"deputy"}) {
			t.Fatalf("%s, held for %v", s.Voting.State, s.Voting.OfflineVoters)
		}

		fx.newSubscriberTo("deputy", "item/m1/i1")
		fx.mustSubmit("head", "m1", meeting.ExtendVote{Item: "i1", Vote: "v1", Until: time.Now().Add(time.Minute)})
		time.Sleep(time.Minute)
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.Tallied {
			t.Errorf("state = %s with all voters connected, want tallied", s.Voting.State)
		}
	})
}

func TestVoteEndIsRetriedAfterFullDisk(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.NamesShownLive, withOneMinuteLimit)
		for range 3 {
			fx.log.FailNext(engine.ErrStorageFull)
		}

		time.Sleep(61 * time.Second)
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.AcceptingBallots {
			t.Fatalf("state = %s although the write failed, want polling", s.Voting.State)
		}

		time.Sleep(10 * time.Second)
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.Tallied {
			t.Errorf("%s", s.Voting.State)
		}
	})
}

func TestSecretVoteIsCounted(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.Secret, nil)
		if s := fx.voteView("head"); s.Voting.Key != "a2V5IG9mIG0xL2kxL3Yx" { // "key of m1/i1/v1"
			t.Errorf("the key is %q", s.Voting.Key)
		}

		for _, who := range []string{"head", "deputy", "member"} {
			fx.mustSubmit(who, "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		}

		fx.ballotBox.put(listedBallot(7, 0), listedBallot(3, 1))
		fx.ballotBox.setFailing(true)
		fx.mustSubmit("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
		synctest.Wait()
		if s := fx.voteView("head"); s.Voting.State != meeting.PollClosed {
			t.Fatalf("state = %s while the ballot box fails, want closed", s.Voting.State)
		}

		fx.crash() // it goes on after a restart
		fx.ballotBox.setFailing(false)
		time.Sleep(30 * time.Second) // one ballot never comes
		synctest.Wait()

		s := fx.voteView("head")
		if s.Voting.State != meeting.Tallied || s.Result.Cast != 2 || s.Result.NotVoted != 1 || s.Result.Reason != poll.TooFewVotes {
			t.Fatalf("%s %+v", s.Voting.State, s.Result)
		}
		if want := poll.BallotListDigest("m1/i1/v1", []poll.ListedBallot{listedBallot(3, 1), listedBallot(7, 0)}); s.Digest != want {
			t.Errorf("digest %s, want %s", s.Digest, want)
		}

		for stream, v := range fx.view("head", "m1") {
			if text := string(v.Snapshot); strings.Contains(text, "0700000000") || strings.Contains(text, `"cast":`) {
				t.Errorf("%s reveals the result before the announcement: %s", stream, text)
			}
		}

		fx.checkSameAfterRestart(fx.reopen)
		if fx.ballotBox.sealCount != 1 {
			t.Errorf("counted %d times", fx.ballotBox.sealCount)
		}
	})
}

// Two votes have different item IDs and vote IDs, but joining the two IDs gives one string for both votes. The server
// must still close and count each vote.
func TestVotesOfSimilarNamesAreAllCounted(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
		plan := meeting.VotePlan{
			Question: "Thông qua?",
			Electors: meeting.Members,
			Poll: poll.Poll{
				Method:  poll.Approve,
				Mode:    poll.Secret,
				Options: poll.StandardAnswers(poll.AnswerSetLaw, false),
				Rule:    rule,
			},
		}

		for _, at := range []struct {
			item meeting.ItemID
			vote meeting.VoteID
		}{{"a", "b-c"}, {"a-b", "c"}} {
			fx.mustSubmit("desk", "m1", meeting.AddItem{
				ID:      at.item,
				Type:    meeting.ItemDecide,
				Details: meeting.ItemDetails{Title: string(at.item)},
			})

			fx.mustSubmit("desk", "m1", meeting.PrepareVote{Item: at.item, Vote: at.vote, Plan: plan})
			fx.mustSubmit("head", "m1", meeting.SetItemState{Item: at.item, To: meeting.Running})
			fx.mustSubmit("head", "m1", meeting.OpenVote{Item: at.item, Vote: at.vote})
			fx.mustSubmit("head", "m1", meeting.CloseVote{Item: at.item, Vote: at.vote})
			synctest.Wait()

			s, _, err := fx.registry.Meetings().Vote(context.Background(), "head", "m1", string(at.item), string(at.vote))
			if err != nil || s.Voting.State != meeting.Tallied {
				t.Fatalf("the vote %s of %s is %s: %v", at.vote, at.item, s.Voting.State, err)
			}

			fx.mustSubmit("head", "m1", meeting.AnnounceVote{Item: at.item, Vote: at.vote})
		}
	})
}

// A device sends a secret ballot a random time after it gets its voting credential. The chair closes the vote during
// that delay. The late ballots are still counted, even if the server is killed in the meantime.
func TestCountWaitsForInFlightBallots(t *testing.T) { // [Q9]
	for name, meanwhile := range map[string]func(*fixture){"": func(*fixture) {}, "after a power cut": (*fixture).crash} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.openSitting()
				fx.openVote(poll.Secret, nil)
				for _, who := range []string{"head", "deputy", "member"} {
					fx.mustSubmit(who, "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
				}

				fx.ballotBox.put(listedBallot(1, 0))
				fx.ballotBox.setFailing(true) // a failed count must not end the wait
				fx.mustSubmit("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
				time.Sleep(2 * time.Second)
				fx.ballotBox.setFailing(false)
				meanwhile(fx)
				fx.ballotBox.put(listedBallot(2, 0))
				time.Sleep(2 * time.Second)
				synctest.Wait()
				if s := fx.voteView("head"); s.Voting.State != meeting.PollClosed {
					t.Fatalf("state = %s while a ballot is in flight", s.Voting.State)
				}

				fx.ballotBox.put(listedBallot(3, 0))
				time.Sleep(time.Second)
				synctest.Wait()
				if s := fx.voteView("head"); s.Voting.State != meeting.Tallied || s.Result.Cast != 3 {
					t.Errorf("%s %+v", s.Voting.State, s.Result)
				}
			})
		})
	}
}

func TestSecretVoteClosesWithItsLastBallot(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.Secret, func(plan *meeting.VotePlan) { plan.AutoClose = true })
		castBallot := func(token byte) {
			fx.ballotBox.put(listedBallot(token, 0))
			if err := fx.registry.NotifyBallotCast(context.Background(), "m1", "i1", "v1"); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}

		fx.mustSubmit("head", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		castBallot(1)
		fx.mustSubmit("deputy", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		fx.mustSubmit("member", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		castBallot(2) // one is still on its way
		if s := fx.voteView("head"); s.Voting.State != meeting.AcceptingBallots {
			t.Fatalf("state = %s while a ballot is in flight", s.Voting.State)
		}

		castBallot(3)
		if s := fx.voteView("head"); s.Voting.State != meeting.Tallied || s.Voting.Cause != meeting.ClosedAllVoted || s.Result.For != 3 {
			t.Errorf("%s %+v", s.Voting.State, s.Result)
		}
	})
}

// A member arrives while the server counts what was the last expected ballot. The vote stays open for the new
// voter and closes automatically after that voter's ballot.
func TestAutoCloseWaitsForLateVoter(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustSubmit("desk", "m1", meeting.SetParticipant{Participant: meeting.Participant{Person: "outsider", Member: true}})
		fx.openVote(poll.Secret, func(plan *meeting.VotePlan) { plan.AutoClose, plan.AllowLate = true, true })

		for _, who := range []string{"head", "deputy", "member"} {
			fx.mustSubmit(who, "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		}

		fx.ballotBox.onCount = func(n int) {
			if n == 3 {
				fx.mustSubmit("outsider", "m1", meeting.RecordPresence{As: attendance.Present})
				fx.mustSubmit("outsider", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
			}
		}

		for token := range byte(4) {
			if s := fx.voteView("head"); s.Voting.State != meeting.AcceptingBallots {
				t.Fatalf("%s with %d ballots of 4", s.Voting.State, token)
			}
			fx.ballotBox.put(listedBallot(token, 0))
			if err := fx.registry.NotifyBallotCast(context.Background(), "m1", "i1", "v1"); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}

		if s := fx.voteView("head"); s.Voting.Cause != meeting.ClosedAllVoted || s.Result == nil || s.Result.For != 4 {
			t.Errorf("%s %+v", s.Voting.State, s.Result)
		}
	})
}

func TestBallotsOfACancelledVoteAreDestroyed(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.Secret, nil)
		fx.ballotBox.setFailing(true)
		fx.mustSubmit("head", "m1", meeting.CancelVote{Item: "i1", Vote: "v1", Reason: "Nhầm câu hỏi"})
		time.Sleep(5 * time.Second)
		fx.ballotBox.setFailing(false)
		time.Sleep(5 * time.Second)
		synctest.Wait()
		if !slices.Equal(fx.ballotBox.discardedVotes, []string{"m1/i1/v1"}) {
			t.Errorf("destroyed %v", fx.ballotBox.discardedVotes)
		}
	})
}

// An agenda item has two event streams in the log. Clients can read one of them. The other is server-only ("sealed"),
// and subscribing to it must fail.
func TestSealedStreamRejectsSubscription(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.NamesShownAfterResult, nil)
		fx.castBallot("member", 1)

		r := fx.newSubscriberTo("head", "sealed/m1/i1", "item/sealed/m1", "sealed/m1")
		for _, m := range r.takeMessages(t) {
			if m.Code == "" || len(m.Snapshot) > 0 {
				t.Errorf("%s %s %s", m.Type, m.Stream, m.Snapshot)
			}
		}

		res := fx.submitAndWait("deputy", "m1", meeting.CastVote{Item: "i1", Vote: "v1", Ballot: poll.Ballot{Marks: []int{0}}})
		if len(res.Positions) != 1 || strings.HasPrefix(res.Positions[0].Stream, "sealed") {
			t.Errorf("Positions = %v, want one stream that is not sealed", res.Positions)
		}
	})
}

func TestOnlyAudienceReadsVote(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.NamesShownLive, nil)
		for who, want := range map[string]bool{"head": true, "guest": true, "outsider": false, "nobody": false} {
			if _, ok, err := fx.registry.Meetings().Vote(context.Background(), who, "m1", "i1", "v1"); ok != want || err != nil {
				t.Errorf("%s: %v, %v", who, ok, err)
			}
		}

		for _, at := range [][3]string{{"m1", "i1", "none"}, {"m1", "none", "v1"}, {"none", "i1", "v1"}, {"m 1", "i1", "v1"}} {
			if _, ok, err := fx.registry.Meetings().Vote(context.Background(), "head", at[0], at[1], at[2]); ok || err != nil {
				t.Errorf("%v: %v, %v", at, ok, err)
			}
		}

		if s := fx.voteView("guest"); (s.WhyMayNotVote == "") || s.CanManage {
			t.Errorf("%+v", s)
		}
	})
}

// Two chairs open and close a vote concurrently while members vote. Every acknowledged ballot is counted.
func TestConcurrentVoteOpenAndCloseLosesNoBallot(t *testing.T) {
	for range 20 {
		withFixture(t, func(t *testing.T, fx *fixture) {
			fx.openSitting()
			fx.openVote(poll.NamesShownAfterResult, nil)

			var wait []<-chan engine.CommandResult
			for _, who := range []string{"head", "deputy", "member"} {
				wait = append(wait, fx.send(fx.nextCommandKey(who), "m1", meeting.CastVote{
					Item:   "i1",
					Vote:   "v1",
					Ballot: poll.Ballot{Marks: []int{0}},
				}))
				fx.send(fx.nextCommandKey("head"), "m1", meeting.OpenVote{Item: "i1", Vote: "v1"})
				if who == "deputy" {
					fx.send(fx.nextCommandKey("head"), "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
					fx.send(fx.nextCommandKey("head"), "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
				}
			}

			counted := 0
			for _, w := range wait {
				if r := <-w; r.Code == "" {
					counted++
				}
			}

			if s := fx.voteView("head"); s.Result == nil || s.Result.Cast != counted || counted != 2 {
				t.Errorf("%d acknowledged, %+v", counted, s.Result)
			}
		})
	}
}
