package engine_test

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// fakeHost is a host without a time server. The true time is time.Now.
type fakeHost struct {
	fx          *fixture
	store       kvstore.Store
	systemError atomic.Int64 // nanoseconds
}

// withHostClock runs a test with a real room clock, which starts with the right time.
func withHostClock(t *testing.T, test func(*testing.T, *fixture, *fakeHost)) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		host := &fakeHost{fx: fx, store: sqlitetest.New(t).KVStore()}
		host.restart(26*365*24*time.Hour, 0) // from the fake clock's start, so that a clock can be years behind
		defer func() { fx.clock.Close() }()
		test(t, fx, host)
	})
}

// restart stops the server, and starts it after downtime with a system clock that is ahead by systemError.
func (h *fakeHost) restart(downtime, systemError time.Duration) {
	if h.fx.clock != nil {
		h.fx.clock.Close()
	}

	h.fx.registry.Close()
	time.Sleep(downtime)
	h.systemError.Store(int64(systemError))
	source := roomclock.Host()
	source.System = func() time.Time { return time.Now().Add(time.Duration(h.systemError.Load())) }
	source.IsSynced = func() bool { return false }

	var err error
	if h.fx.clock, err = roomclock.Open(context.Background(), source, h.store, slog.New(slog.DiscardHandler)); err != nil {
		h.fx.t.Fatal(err)
	}

	h.fx.open()
}

// correct sets the true time. Unless the meetings are told, they notice it with their next command.
func (h *fakeHost) correct(tellMeetings bool) {
	if _, err := h.fx.clock.Set(time.Now()); err != nil {
		h.fx.t.Fatal(err)
	}
	if tellMeetings {
		h.fx.registry.FollowClock(context.Background())
	}
}

// checkTimesAreTrue checks that the meeting's events are in order, and between from and the present.
func (fx *fixture) checkTimesAreTrue(from time.Time) {
	fx.t.Helper()
	events, err := fx.registry.Meetings().Events(context.Background(), "m1")
	if err != nil {
		fx.t.Fatal(err)
	}

	for _, e := range events[1:] { // a meeting that does not exist yet has no period of doubt
		if _, isCreator := e.Body.(meeting.ParticipantSet); !isCreator && (e.At.Before(from) || e.At.After(time.Now())) {
			fx.t.Errorf("%s at %v, want from %v to %v", e.Body.Kind(), e.At, from, time.Now())
		} else if !isCreator {
			from = e.At
		}
	}
}

func TestCorrectionDuringAVoteKeepsItsDuration(t *testing.T) { // [E15] [Q17]
	for name, systemError := range map[string]time.Duration{"ahead": 7 * time.Hour, "behind": -365 * 24 * time.Hour} {
		t.Run(name, func(t *testing.T) {
			withHostClock(t, func(t *testing.T, fx *fixture, host *fakeHost) {
				host.restart(14*time.Hour, systemError)
				start := time.Now()
				fx.openSitting()
				fx.openVote(poll.NamesShownLive, withOneMinuteLimit)
				time.Sleep(20 * time.Second)
				host.correct(true)
				time.Sleep(39 * time.Second)
				fx.castBallot("member", 0)
				time.Sleep(time.Second)
				synctest.Wait()

				v := fx.voteView("head").Voting
				if v.State != meeting.Tallied || !v.Opened.Equal(start) || v.Closed.Sub(start) != time.Minute {
					t.Errorf("%s from %v to %v, want one minute from %v", v.State, v.Opened, v.Closed, start)
				}

				fx.checkTimesAreTrue(start)
			})
		})
	}
}

// Devices work over unreliable connections while the clock is wrong. The correction may meet a failing disk, or a crash.
func TestReplicasAndSnapshotsConvergeAfterACorrection(t *testing.T) { // [E15]
	cmds := rapid.Custom(generateRandomCommand)
	for seed := range 12 {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			withHostClock(t, func(t *testing.T, fx *fixture, host *fakeHost) {
				rnd := rand.New(rand.NewPCG(uint64(seed), 5))
				start := time.Now()
				fx.openSitting()
				host.restart(time.Hour, 7*time.Hour)

				all := []*testClient{fx.newClient("desk"), fx.newClient("head"), fx.newClient("member"), fx.newClient("wall")}
				for n := range 160 {
					randomStep(fx, rnd, all, n, cmds.Example(seed*1000+n))
					if n != 100 {
						continue
					}
					runUntilClientsAreIdle(fx, all)
					if seed%3 == 0 {
						fx.log.FailNext(errBallotBoxFailure)
					}
					host.correct(seed%2 == 0)
				}

				runUntilClientsAreIdle(fx, all)
				fx.registry.FollowClock(t.Context())
				runUntilClientsAreIdle(fx, all)
				checkConverged(fx, all)
				fx.checkTimesAreTrue(start)
				fx.checkSameAfterRestart(fx.crash)
				fx.checkSameAfterRestart(fx.reopen)
				fx.checkMatchesReplay()
			})
		})
	}
}
