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
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// fakeBallotBox is a ballot box that a test fills, and that fails when it is told to.
type fakeBallotBox struct {
	mu        sync.Mutex
	ballots   []poll.ListedBallot
	sealed    int
	discarded []string
	broken    bool
	counting  func(n int) // runs while n ballots are counted
}

var errBroken = errors.New("the box is broken")

func (b *fakeBallotBox) put(all ...poll.ListedBallot) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.ballots = append(b.ballots, all...)
}

func (b *fakeBallotBox) fail(on bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.broken = on
}

func (b *fakeBallotBox) Key(_ context.Context, vote string) ([]byte, error) {
	return []byte("key of " + vote), nil
}

func (b *fakeBallotBox) Seal(ctx context.Context, _ string) ([]poll.ListedBallot, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if err := ctx.Err(); err != nil || b.broken {
		return nil, errors.Join(err, errBroken)
	}
	b.sealed++
	return slices.Clone(b.ballots), nil
}

func (b *fakeBallotBox) Count(context.Context, string) (int, error) {
	b.mu.Lock()
	n, meanwhile, broken := len(b.ballots), b.counting, b.broken
	b.mu.Unlock()
	if broken {
		return 0, errBroken
	}
	if meanwhile != nil {
		meanwhile(n)
	}
	return n, nil
}

func (b *fakeBallotBox) Discard(_ context.Context, vote string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.broken {
		return errBroken
	}
	b.discarded = append(b.discarded, vote)
	return nil
}

func affectsSummary(token byte, mark int) poll.ListedBallot {
	return poll.ListedBallot{Token: [32]byte{token}, Marks: []int{mark}}
}

// openVote prepares and opens the vote v1 of i1, of the members head, deputy and member.
func (p *fixture) openVote(mode poll.Mode, change func(*meeting.VotePlan)) {
	p.t.Helper()
	rule, _ := poll.BuiltinRule(poll.SetCommittee)
	plan := meeting.VotePlan{Question: "Thông qua?", Electors: meeting.Members,
		Poll: poll.Poll{Method: poll.Approve, Mode: mode, Options: poll.Answers(poll.AnswersLaw, false), Rule: rule}}
	if change != nil {
		change(&plan)
	}
	p.must("desk", "m1", meeting.PrepareVote{Item: "i1", Vote: "v1", Plan: plan})
	p.must("head", "m1", meeting.OpenVote{Item: "i1", Vote: "v1", Key: "forged"})
}

func (p *fixture) cast(who string, mark int) {
	p.t.Helper()
	p.must(who, "m1", meeting.CastVote{Item: "i1", Vote: "v1", Ballot: poll.Ballot{Marks: []int{mark}}})
}

func (p *fixture) voteView(who string) engine.VoteView {
	p.t.Helper()
	s, ok, err := p.registry.Vote(context.Background(), who, "m1", "i1", "v1")
	if err != nil || !ok {
		p.t.Fatalf("the vote is not there for %s: %v", who, err)
	}
	return s
}

func minute(p *meeting.VotePlan) { p.Seconds = 60 }

func TestVoteEndsByItself(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		r := p.join("member", "item/m1/i1")
		p.openVote(poll.NamedAfterResult, minute)
		p.cast("member", 0)
		time.Sleep(59 * time.Second)
		synctest.Wait()
		if s := p.voteView("head"); s.Voting.State != meeting.Polling {
			t.Fatalf("%s after 59 seconds", s.Voting.State)
		}
		time.Sleep(time.Second)
		synctest.Wait()
		s := p.voteView("head")
		if s.Voting.State != meeting.Tallied || s.Voting.Cause != meeting.ClosedByDeadline || s.Result == nil || s.Result.For != 1 {
			t.Errorf("%+v", s)
		}
		if s := p.voteView("member"); s.Result != nil || s.OwnBallot == nil || s.OwnBallot.Marks[0] != 0 {
			t.Errorf("the member, before the announcement: %+v", s)
		}
		if s := p.voteView("deputy"); s.OwnBallot != nil || s.Voting.Choices.Len() > 0 {
			t.Errorf("the deputy: %+v", s)
		}
		last := withoutPresence(r.take(t))
		if n := len(last); n < 2 || !strings.Contains(string(last[n-2].Body), "vote.closed") || last[n-2].By != "" {
			t.Errorf("the room was told %q", describe(last))
		}
		p.must("head", "m1", meeting.AnnounceVote{Item: "i1", Vote: "v1"})
		if s := p.voteView("deputy"); s.Result == nil || s.Voting.Choices.Len() != 1 {
			t.Errorf("the deputy, after it: %+v", s)
		}
		p.checkSameAfterRestart(p.crash)
	})
}

// The time goes on while the server is down, and nobody has to come for the
// vote to end.
func TestVoteEndsAfterARestart(t *testing.T) {
	for name, away := range map[string]time.Duration{"in time": 10 * time.Second, "over it": time.Hour} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, p *fixture) {
				p.openSitting()
				p.openVote(poll.NamedLive, minute)
				p.cast("head", 0)
				p.registry.Close()
				time.Sleep(away)
				before := p.log.Appends() // what is over ends while the hall opens
				p.open()
				if away < time.Minute {
					time.Sleep(time.Minute - away - time.Second)
					synctest.Wait()
					if p.log.Appends() != before {
						t.Fatal("it ended early")
					}
				}
				time.Sleep(9 * time.Second)
				synctest.Wait()
				if away > time.Minute {
					p.cast("member", 0) // what his device kept while there was no server
				}
				time.Sleep(5 * time.Second)
				synctest.Wait()
				if p.log.Appends() == before {
					t.Fatal("nothing ended it")
				}
				if s := p.voteView("head"); s.Voting.Cause != meeting.ClosedByDeadline || s.Result == nil {
					t.Errorf("%+v", s.Voting)
				}
			})
		})
	}
}

func TestExtendedVoteEndsLater(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.NamedLive, minute)
		p.must("head", "m1", meeting.ExtendVote{Item: "i1", Vote: "v1", Until: time.Now().Add(2 * time.Minute)})
		time.Sleep(119 * time.Second)
		synctest.Wait()
		if s := p.voteView("head"); s.Voting.State != meeting.Polling {
			t.Fatal("it ended at its old time")
		}
		p.must("head", "m1", meeting.ExtendVote{Item: "i1", Vote: "v1"})
		time.Sleep(24 * time.Hour)
		synctest.Wait()
		if s := p.voteView("head"); s.Voting.State != meeting.Polling {
			t.Error("it ended without a limit")
		}
	})
}

// A voter who is cut off holds the vote open; one whose device is there and
// who does not vote does not.
func TestVoteWaitsForDisconnectedVoters(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.join("head", "item/m1/i1")
		deputy := p.join("deputy", "item/m1/i1")
		p.join("member", "item/m1/i1")
		p.openVote(poll.NamedLive, func(plan *meeting.VotePlan) { plan.Seconds, plan.WaitForOffline = 60, true })
		p.cast("head", 0)
		p.registry.UnsubscribeAll(deputy)
		time.Sleep(time.Hour)
		synctest.Wait()
		s := p.voteView("head")
		if s.Voting.State != meeting.Polling || !slices.Equal(s.Voting.OfflineVoters, []meeting.PersonID{"deputy"}) {
			t.Fatalf("%s, held for %v", s.Voting.State, s.Voting.OfflineVoters)
		}
		p.join("deputy", "item/m1/i1")
		p.must("head", "m1", meeting.ExtendVote{Item: "i1", Vote: "v1", Until: time.Now().Add(time.Minute)})
		time.Sleep(time.Minute)
		synctest.Wait()
		if s := p.voteView("head"); s.Voting.State != meeting.Tallied {
			t.Errorf("%s with everybody there", s.Voting.State)
		}
	})
}

// A full disk at the end of the time: the vote ends when there is room.
func TestVoteEndIsRetriedAfterFullDisk(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.NamedLive, minute)
		for range 3 {
			p.log.FailNext(engine.ErrFull)
		}
		time.Sleep(61 * time.Second)
		synctest.Wait()
		if s := p.voteView("head"); s.Voting.State != meeting.Polling {
			t.Fatalf("%s, and nothing of it is kept", s.Voting.State)
		}
		time.Sleep(10 * time.Second)
		synctest.Wait()
		if s := p.voteView("head"); s.Voting.State != meeting.Tallied {
			t.Errorf("%s", s.Voting.State)
		}
	})
}

func TestSecretVoteIsCounted(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.Secret, nil)
		if s := p.voteView("head"); s.Voting.Key != "a2V5IG9mIG0xL2kxL3Yx" { // "key of m1/i1/v1"
			t.Errorf("the key is %q", s.Voting.Key)
		}
		for _, who := range []string{"head", "deputy", "member"} {
			p.must(who, "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		}
		p.box.put(affectsSummary(7, 0), affectsSummary(3, 1))
		p.box.fail(true)
		p.must("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
		synctest.Wait()
		if s := p.voteView("head"); s.Voting.State != meeting.PollClosed {
			t.Fatalf("%s of a broken box", s.Voting.State)
		}
		p.crash() // it goes on after a restart
		p.box.fail(false)
		time.Sleep(30 * time.Second) // one ballot never comes
		synctest.Wait()
		s := p.voteView("head")
		if s.Voting.State != meeting.Tallied || s.Result.Cast != 2 || s.Result.Silent != 1 || s.Result.Reason != poll.TiedSecret {
			t.Fatalf("%s %+v", s.Voting.State, s.Result)
		}
		if want := poll.Digest("m1/i1/v1", []poll.ListedBallot{affectsSummary(3, 1), affectsSummary(7, 0)}); s.Digest != want {
			t.Errorf("digest %s, want %s", s.Digest, want)
		}
		for stream, v := range p.view("head", "m1") {
			if text := string(v.Snapshot); strings.Contains(text, "0700000000") || strings.Contains(text, `"cast":`) {
				t.Errorf("%s tells too early: %s", stream, text)
			}
		}
		p.checkSameAfterRestart(p.reopen)
		if p.box.sealed != 1 {
			t.Errorf("counted %d times", p.box.sealed)
		}
	})
}

// The ids of item and vote of two votes read the same when they are put together:
// each is closed and counted all the same.
func TestVotesOfSimilarNamesAreAllCounted(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		rule, _ := poll.BuiltinRule(poll.SetCommittee)
		plan := meeting.VotePlan{Question: "Thông qua?", Electors: meeting.Members,
			Poll: poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.Answers(poll.AnswersLaw, false), Rule: rule}}
		for _, at := range []struct {
			item meeting.ItemID
			vote meeting.VoteID
		}{{"a", "b-c"}, {"a-b", "c"}} {
			p.must("desk", "m1", meeting.AddItem{ID: at.item, Type: meeting.ItemDecision, Details: meeting.ItemDetails{Title: string(at.item)}})
			p.must("desk", "m1", meeting.PrepareVote{Item: at.item, Vote: at.vote, Plan: plan})
			p.must("head", "m1", meeting.SetItemState{Item: at.item, To: meeting.Running})
			p.must("head", "m1", meeting.OpenVote{Item: at.item, Vote: at.vote})
			p.must("head", "m1", meeting.CloseVote{Item: at.item, Vote: at.vote})
			synctest.Wait()
			s, _, err := p.registry.Vote(context.Background(), "head", "m1", string(at.item), string(at.vote))
			if err != nil || s.Voting.State != meeting.Tallied {
				t.Fatalf("the vote %s of %s is %s: %v", at.vote, at.item, s.Voting.State, err)
			}
			p.must("head", "m1", meeting.AnnounceVote{Item: at.item, Vote: at.vote})
		}
	})
}

// The chair closes a secret vote while ballots are on their way: each comes a
// random while after its voter was given it. They count, also where the server
// is killed meanwhile.
func TestCountWaitsForInFlightBallots(t *testing.T) { // [Q9]
	for name, meanwhile := range map[string]func(*fixture){"": func(*fixture) {}, "after a power cut": (*fixture).crash} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, p *fixture) {
				p.openSitting()
				p.openVote(poll.Secret, nil)
				for _, who := range []string{"head", "deputy", "member"} {
					p.must(who, "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
				}
				p.box.put(affectsSummary(1, 0))
				p.box.fail(true) // that says nothing of what is on its way
				p.must("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
				time.Sleep(2 * time.Second)
				p.box.fail(false)
				meanwhile(p)
				p.box.put(affectsSummary(2, 0))
				time.Sleep(2 * time.Second)
				synctest.Wait()
				if s := p.voteView("head"); s.Voting.State != meeting.PollClosed {
					t.Fatalf("%s with a ballot on its way", s.Voting.State)
				}
				p.box.put(affectsSummary(3, 0))
				time.Sleep(time.Second)
				synctest.Wait()
				if s := p.voteView("head"); s.Voting.State != meeting.Tallied || s.Result.Cast != 3 {
					t.Errorf("%s %+v", s.Voting.State, s.Result)
				}
			})
		})
	}
}

func TestSecretVoteClosesWithItsLastBallot(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.Secret, func(plan *meeting.VotePlan) { plan.AutoClose = true })
		come := func(token byte) {
			p.box.put(affectsSummary(token, 0))
			if err := p.registry.NotifyBallotCast(context.Background(), "m1", "i1", "v1"); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		p.must("head", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		come(1)
		p.must("deputy", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		p.must("member", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		come(2) // one is still on its way
		if s := p.voteView("head"); s.Voting.State != meeting.Polling {
			t.Fatalf("%s with a ballot on its way", s.Voting.State)
		}
		come(3)
		if s := p.voteView("head"); s.Voting.State != meeting.Tallied || s.Voting.Cause != meeting.ClosedAllVoted || s.Result.For != 3 {
			t.Errorf("%s %+v", s.Voting.State, s.Result)
		}
	})
}

// Who is let in while the last ballot is counted has his vote, and closes it.
func TestAutoCloseWaitsForLateVoter(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.Secret, func(plan *meeting.VotePlan) { plan.AutoClose, plan.AllowLate = true, true })
		for _, who := range []string{"head", "deputy", "member"} {
			p.must(who, "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		}
		p.must("desk", "m1", meeting.SetParticipant{Participant: meeting.Participant{Person: "outsider", Member: true}})
		p.box.counting = func(n int) {
			if n == 3 {
				p.must("outsider", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
			}
		}
		for token := range byte(4) {
			if s := p.voteView("head"); s.Voting.State != meeting.Polling {
				t.Fatalf("%s with %d ballots of 4", s.Voting.State, token)
			}
			p.box.put(affectsSummary(token, 0))
			if err := p.registry.NotifyBallotCast(context.Background(), "m1", "i1", "v1"); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		if s := p.voteView("head"); s.Voting.Cause != meeting.ClosedAllVoted || s.Result == nil || s.Result.For != 4 {
			t.Errorf("%s %+v", s.Voting.State, s.Result)
		}
	})
}

func TestBallotsOfACancelledVoteAreDestroyed(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.Secret, nil)
		p.box.fail(true)
		p.must("head", "m1", meeting.CancelVote{Item: "i1", Vote: "v1", Reason: "Nhầm câu hỏi"})
		time.Sleep(5 * time.Second)
		p.box.fail(false)
		time.Sleep(5 * time.Second)
		synctest.Wait()
		if !slices.Equal(p.box.discarded, []string{"m1/i1/v1"}) {
			t.Errorf("destroyed %v", p.box.discarded)
		}
	})
}

// The two streams of an item in the log: one that is read, and one that has no
// name to ask for.
func TestSealedStreamCannotBeAskedFor(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.NamedAfterResult, nil)
		p.cast("member", 1)
		r := p.join("head", "sealed/m1/i1", "item/sealed/m1", "sealed/m1")
		for _, m := range r.take(t) {
			if m.Code == "" || len(m.Snapshot) > 0 {
				t.Errorf("%s %s %s", m.Type, m.Stream, m.Snapshot)
			}
		}
		if res := p.do("deputy", "m1", meeting.CastVote{Item: "i1", Vote: "v1", Ballot: poll.Ballot{Marks: []int{0}}}); len(res.Positions) != 1 || strings.HasPrefix(res.Positions[0].Stream, "sealed") {
			t.Errorf("the client is to wait for %v", res.Positions)
		}
	})
}

func TestVoteIsForItsAudience(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.NamedLive, nil)
		for who, want := range map[string]bool{"head": true, "guest": true, "outsider": false, "nobody": false} {
			if _, ok, err := p.registry.Vote(context.Background(), who, "m1", "i1", "v1"); ok != want || err != nil {
				t.Errorf("%s: %v, %v", who, ok, err)
			}
		}
		for _, at := range [][3]string{{"m1", "i1", "none"}, {"m1", "none", "v1"}, {"none", "i1", "v1"}, {"m 1", "i1", "v1"}} {
			if _, ok, err := p.registry.Vote(context.Background(), "head", at[0], at[1], at[2]); ok || err != nil {
				t.Errorf("%v: %v, %v", at, ok, err)
			}
		}
		if s := p.voteView("guest"); s.MayVote || s.CanManage {
			t.Errorf("%+v", s)
		}
	})
}

// Two chairs tap open and close at once, and all members vote in between:
// every ballot that was acknowledged is counted.
func TestOpenAndCloseAtOnce(t *testing.T) {
	for range 20 {
		withFixture(t, func(t *testing.T, p *fixture) {
			p.openSitting()
			p.openVote(poll.NamedAfterResult, nil)
			var wait []<-chan engine.Result
			for _, who := range []string{"head", "deputy", "member"} {
				wait = append(wait, p.send(p.key(who), "m1", meeting.CastVote{Item: "i1", Vote: "v1", Ballot: poll.Ballot{Marks: []int{0}}}))
				p.send(p.key("head"), "m1", meeting.OpenVote{Item: "i1", Vote: "v1"})
				if who == "deputy" {
					p.send(p.key("head"), "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
					p.send(p.key("head"), "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
				}
			}
			counted := 0
			for _, w := range wait {
				if r := <-w; r.Code == "" {
					counted++
				}
			}
			if s := p.voteView("head"); s.Result == nil || s.Result.Cast != counted || counted != 2 {
				t.Errorf("%d acknowledged, %+v", counted, s.Result)
			}
		})
	}
}
