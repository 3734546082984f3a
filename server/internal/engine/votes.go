package engine

import (
	"context"
	"encoding/base64"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// BallotBox stores the ballots of secret votes. Votes are named "meeting/item/vote"; see VoteNameInBallotBox.
type BallotBox interface {
	// PublicKey returns the vote's public key, creating its ballot box on first use.
	PublicKey(ctx context.Context, vote string) ([]byte, error)
	// Seal ends a vote and returns its ballots. It is idempotent.
	Seal(ctx context.Context, vote string) ([]poll.ListedBallot, error)
	// Count returns the number of ballots in a vote.
	Count(ctx context.Context, vote string) (int, error)
	// Discard destroys a vote's ballots. It is idempotent.
	Discard(ctx context.Context, vote string) error
}

// VoteNameInBallotBox returns the name of a vote in the ballot box.
func VoteNameInBallotBox(id string, item meeting.ItemID, vote meeting.VoteID) string {
	return id + "/" + string(item) + "/" + string(vote)
}

const (
	// maxVoteDeadlineTimer is the longest time that the server waits before it checks a vote's deadline again. One long
	// timer could miss the deadline, because the room's time may be set.
	maxVoteDeadlineTimer = 30 * time.Second
	// failedWriteRetryDelay is the delay after a failed write.
	failedWriteRetryDelay = 2 * time.Second
	// lateBallotTimeout is how long a closed secret vote waits for ballots that have not arrived yet. Ballots can be
	// late because clients send them after a random delay, or because the network is down. The wait starts again after
	// a server restart.
	lateBallotTimeout = 20 * time.Second
	// lateBallotCheckInterval is how often the ballot box is polled while a closed secret vote waits for late ballots.
	lateBallotCheckInterval = 500 * time.Millisecond
)

// voteScheduler closes votes at their deadline and starts the counting of secret votes. Only the actor's goroutine uses
// it; ballot box calls run in other goroutines.
type voteScheduler struct {
	timer *time.Timer
	// needsCheck is true if votes or the chair changed since the last check.
	needsCheck bool
	// chairAbsentSince is when the last person who may chair disconnected, or zero.
	chairAbsentSince time.Time
	// hasBallotBoxCallByVote is the set of secret votes, by vote name, for which a call to the ballot box is in
	// progress.
	hasBallotBoxCallByVote map[string]bool
	// isCountdownRunning is true while a vote countdown runs.
	isCountdownRunning bool
	// nextCheckAt is the steady time at which the votes are checked next, or zero if no check is scheduled. Its initial value is far in the
	// past, so the first check appears overdue. A newly loaded meeting is thus treated as if the server had been
	// unresponsive.
	nextCheckAt time.Time
	// clockLead is the room's time minus the steady time at the last check, and wasInDoubt the clock's status then.
	clockLead  time.Duration
	wasInDoubt bool
	// lastStallEndedAt is when the server last became responsive again after a sleep, hang or restart.
	lastStallEndedAt time.Time
	// ballotWaitStartByVote maps the name of a closed secret vote to the time when the server began to wait for the
	// vote's last ballots.
	ballotWaitStartByVote map[string]time.Time
	// votesWithDestroyedBallots holds the cancelled votes whose ballots have been destroyed.
	votesWithDestroyedBallots map[string]bool

	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

func (t *voteScheduler) init() {
	t.timer = time.NewTimer(time.Hour)
	t.timer.Stop()
	t.needsCheck = true
	t.nextCheckAt = time.Unix(0, 0)
	t.hasBallotBoxCallByVote = map[string]bool{}
	t.votesWithDestroyedBallots = map[string]bool{}
	t.ballotWaitStartByVote = map[string]time.Time{}
	t.ctx, t.cancel = context.WithCancel(context.Background())
}

func (t *voteScheduler) timerChan() <-chan time.Time { return t.timer.C }

// stop cancels ballot box calls and waits for them. Their results are dropped, and the calls are repeated after a
// restart.
func (t *voteScheduler) stop() {
	t.cancel()
	t.timer.Stop()
	t.wg.Wait()
}

func affectsVoteScheduler(b meeting.Body) bool {
	switch b.(type) {
	case meeting.SittingStarted, meeting.ChairPassed, meeting.ActingEnded, // the chair's presence is checked too
		meeting.VoteOpened, meeting.VoteExtended, meeting.VoteHeldOpen, meeting.VoteClosed, meeting.VoteTallied, meeting.VoteCancelled:
		return true
	}
	return false
}

// checkVotes closes expired votes, starts counting closed secret votes, and sets the timer for the next deadline.
func (a *MeetingActor) checkVotes() {
	a.correctTimes()
	a.voteScheduler.needsCheck = false
	extended := a.extendVotesAfterStall()
	countingDown := hasCountdown(a.state)
	a.setCountdownRunning(countingDown)
	now := a.eventTime()
	next := time.Duration(-1)

	checkWithin := func(d time.Duration) {
		d = min(max(d, time.Millisecond), maxVoteDeadlineTimer)
		if next < 0 || d < next {
			next = d
		}
	}
	if countingDown {
		checkWithin(countdownInterval)
	}

	watchChair, issued := a.checkChairPresence()
	if watchChair {
		checkWithin(chairCheckInterval)
	}

	for item, c := range a.state.Contents {
		for _, v := range c.Votes {
			switch {
			case a.waitsForClock(v):
				checkWithin(maxVoteDeadlineTimer)
			case v.State == meeting.AcceptingBallots && !v.Deadline.IsZero() && len(v.OfflineVoters) == 0:
				if remaining := v.Deadline.Sub(now); remaining > 0 {
					checkWithin(remaining)
					continue
				}
				a.issueVoteCommand("end", item, v, meeting.EndVote{Item: item, Vote: v.ID, CutOff: a.disconnectedVoters(item, v)})
				issued = true
			case v.State == meeting.PollClosed && v.Plan.Poll.Mode == poll.Secret:
				checkWithin(a.countSecretVote(item, v))
			case v.State == meeting.Cancelled && v.Key != "":
				a.discardBallots(item, v)
			}
		}
	}

	if issued || extended {
		a.commit()
		checkWithin(failedWriteRetryDelay) // in case the commit failed
	}

	a.voteScheduler.nextCheckAt = time.Time{}
	if next >= 0 {
		a.voteScheduler.timer.Reset(next)
		a.voteScheduler.nextCheckAt = a.options.Clock.Steady().Add(next)
	}
}

// waitsForClock reports whether v is an open written poll, whose deadline cannot be judged while the time is in doubt.
func (a *MeetingActor) waitsForClock(v meeting.Voting) bool {
	return v.State == meeting.AcceptingBallots && v.Plan.InAdvance && a.isInDoubt()
}

// connectedPeople returns the people subscribed to a stream, except projectors.
func (a *MeetingActor) connectedPeople(stream string) map[meeting.PersonID]bool {
	connected := map[meeting.PersonID]bool{}
	if f, ok := a.feedByStream[stream]; ok {
		for sub := range f.subscribers.all() {
			if who := meeting.PersonID(sub.Person()); !a.state.IsProjector(who) {
				connected[who] = true
			}
		}
	}

	return connected
}

// ConnectedPeople returns the sorted IDs of the people who are subscribed to a meeting, or whose browser is still
// downloading the client. The caller checks access.
func (r *MeetingReader) ConnectedPeople(ctx context.Context, id string) ([]string, error) {
	var out []string
	err := r.actors.queryActor(ctx, id, func(actor *MeetingActor) {
		connected := actor.connectedPeople(protocol.MeetingStream(id))
		for _, who := range slices.AppendSeq(r.loading.loadingParticipants(actor.state, connected), maps.Keys(connected)) {
			out = append(out, string(who))
		}
	})
	if err != nil {
		return nil, err
	}

	slices.Sort(out)
	return out, nil
}

// disconnectedVoters lists the voters who have not voted and are not connected.
func (a *MeetingActor) disconnectedVoters(item meeting.ItemID, v meeting.Voting) (out []meeting.PersonID) {
	connected := a.connectedPeople(protocol.ItemStream(a.id, string(item)))
	for _, who := range v.PendingVoters() {
		if !connected[who] {
			out = append(out, who)
		}
	}
	return out
}

// issueVoteCommand issues a server command, at most once per vote and deadline.
func (a *MeetingActor) issueVoteCommand(action string, item meeting.ItemID, v meeting.Voting, cmd meeting.Command) {
	server := meeting.Actor{IsServer: true, Roster: a.options.room()}
	a.issueServerCommand(fmt.Sprintf("%s/%s/%s/%d", action, item, v.ID, v.Deadline.UnixMilli()), server, cmd) // IDs contain no slash
}

// issueServerCommand issues a command on behalf of the server. Clients cannot send these.
func (a *MeetingActor) issueServerCommand(name string, by meeting.Actor, cmd meeting.Command) {
	(&Command{Key: CommandKey{ClientID: "room", CommandID: name}, Actor: by, Payload: cmd, OnResult: func(r CommandResult) {
		if r.Code != "" {
			slog.Warn("the server's own command was rejected", "kind", cmd.Kind(), "owner", a.streamGroupName, "code", r.Code)
		}
	}}).handle(a)
}

// callBallotBox runs f, which calls the ballot box, in a new goroutine. Only one such call runs at a time for each
// vote. The request that f returns is then handled on the actor's goroutine.
func (a *MeetingActor) callBallotBox(name string, f func(ctx context.Context) request) {
	if a.options.BallotBox == nil || a.voteScheduler.hasBallotBoxCallByVote[name] {
		return
	}

	a.voteScheduler.hasBallotBoxCallByVote[name] = true
	a.voteScheduler.wg.Go(func() {
		r := f(a.voteScheduler.ctx)
		// Queuing fails only during shutdown. The error can be ignored, because the ballot box call is repeated after
		// the restart.
		_ = a.enqueueRequest(a.voteScheduler.ctx, runFunctionRequest(func() {
			delete(a.voteScheduler.hasBallotBoxCallByVote, name)
			r.handle(a)
		}))
	})
}

// countSecretVote counts a closed secret vote once all issued ballots have arrived or the wait has timed out. It
// returns the delay until the next check.
func (a *MeetingActor) countSecretVote(item meeting.ItemID, v meeting.Voting) time.Duration {
	name := VoteNameInBallotBox(a.id, item, v.ID)
	since, ok := a.voteScheduler.ballotWaitStartByVote[name]
	if !ok {
		since = time.Now()
		a.voteScheduler.ballotWaitStartByVote[name] = since
	}

	stillWaiting := time.Since(since) < lateBallotTimeout
	a.callBallotBox(name, func(ctx context.Context) request {
		if stillWaiting && v.Voted.Len() > 0 {
			if n, err := a.options.BallotBox.Count(ctx, name); err != nil || n < v.Voted.Len() {
				return runFunctionRequest(func() {})
			}
		}

		list, err := a.options.BallotBox.Seal(ctx, name)
		return runFunctionRequest(func() {
			if err != nil {
				a.logAndRetry("cannot count secret ballots", name, err)
				return
			}
			delete(a.voteScheduler.ballotWaitStartByVote, name)
			a.issueVoteCommand("count", item, v, meeting.CountVote{Item: item, Vote: v.ID, Name: name, List: list})
		})
	})

	if stillWaiting {
		return lateBallotCheckInterval
	}

	return failedWriteRetryDelay
}

// discardBallots destroys the ballots of a cancelled vote.
func (a *MeetingActor) discardBallots(item meeting.ItemID, v meeting.Voting) {
	name := VoteNameInBallotBox(a.id, item, v.ID)
	delete(a.voteScheduler.ballotWaitStartByVote, name) // stop waiting for ballots
	if a.voteScheduler.votesWithDestroyedBallots[name] {
		return
	}

	a.callBallotBox(name, func(ctx context.Context) request {
		err := a.options.BallotBox.Discard(ctx, name)
		return runFunctionRequest(func() {
			if err != nil {
				a.logAndRetry("cannot destroy the ballots of a cancelled vote", name, err)
				return
			}
			a.voteScheduler.votesWithDestroyedBallots[name] = true
		})
	})
}

func (a *MeetingActor) logAndRetry(message, name string, err error) {
	slog.Error(message, "vote", name, "err", err)
	a.voteScheduler.timer.Reset(failedWriteRetryDelay)
}

// hasPendingVote reports whether a meeting must keep running to close or count a vote, even without clients.
func hasPendingVote(s meeting.State) bool {
	for _, c := range s.Contents {
		for _, v := range c.Votes {
			awaitsDeadline := v.State == meeting.AcceptingBallots && !v.Deadline.IsZero() && len(v.OfflineVoters) == 0
			awaitsSecretTally := v.State == meeting.PollClosed && v.Plan.Poll.Mode == poll.Secret
			if awaitsDeadline || awaitsSecretTally {
				return true
			}
		}
	}

	return false
}

// VoteView is a vote as one person may see it.
type VoteView struct {
	Voting meeting.Voting
	// WhyMayNotVote is empty if the person holds a seat and may use it now.
	WhyMayNotVote meeting.Code
	// CanManage is true if the person runs the vote.
	CanManage bool
	// OwnBallot is the person's ballot in a non-secret vote, or nil.
	OwnBallot *poll.Ballot
	// ConnectedPeople lists, sorted, the people connected to the item. It is set only if CanManage is true.
	// LoadingPeople lists the other participants whose browser is still downloading the client.
	ConnectedPeople, LoadingPeople []meeting.PersonID
	// Result is nil until the person may see the result.
	Result *poll.Result
	Digest string
}

// Vote returns a vote as person may see it. ok is false if it does not exist or is hidden from them.
func (r *MeetingReader) Vote(ctx context.Context, person, id, item, vote string) (s VoteView, ok bool, err error) {
	var view VoteView
	var found bool

	err = r.actors.queryActor(ctx, id, func(actor *MeetingActor) {
		view, found = voteViewFor(actor.state, meeting.PersonID(person), meeting.ItemID(item), meeting.VoteID(vote))
		if view.CanManage {
			connected := actor.connectedPeople(protocol.ItemStream(id, item))
			view.ConnectedPeople = slices.Sorted(maps.Keys(connected))
			view.LoadingPeople = r.loading.loadingParticipants(actor.state, connected)
		}
	})
	if err != nil {
		return s, false, err
	}

	return view, found, nil
}

func voteViewFor(s meeting.State, person meeting.PersonID, item meeting.ItemID, vote meeting.VoteID) (out VoteView, ok bool) {
	if !s.MaySeeItem(person, item) {
		return out, false
	}
	if out.Voting, ok = s.Contents[item].FindVote(vote); !ok {
		return out, false
	}

	out.WhyMayNotVote = s.WhyMayNotVote(person, item, out.Voting)
	out.CanManage = s.MayChair(person) || (out.Voting.Plan.InAdvance && s.People[person].HasRole(meeting.Secretary))
	if b, voted := s.BallotOf(item, vote, person); voted {
		out.OwnBallot = &b
	}

	mayPreview := s.MayPreviewResult(person, out.Voting)
	if mayPreview {
		out.Voting = s.Sealed[item].Votes[vote].Preview(out.Voting)
	}

	if v := out.Voting; v.WasAnnounced() || (v.HasResult() && mayPreview) {
		out.Result = &v.Result
		out.Digest = v.Digest
	}

	return out, true
}

// NotifyBallotCast tells a meeting that an anonymous ballot has arrived in the ballot box. A vote that closes
// automatically can then close as soon as its last ballot arrives.
func (reg *Registry) NotifyBallotCast(ctx context.Context, id, item, vote string) error {
	return reg.actors.withActor(ctx, id, false, func(actor *MeetingActor) error { return reg.closeIfAllVoted(ctx, actor, item, vote) })
}

func (reg *Registry) closeIfAllVoted(ctx context.Context, actor *MeetingActor, item, vote string) error {
	var v meeting.Voting
	err := actor.runOnActorGoroutine(ctx, func() { v, _ = actor.state.Contents[meeting.ItemID(item)].FindVote(meeting.VoteID(vote)) })
	if err != nil || v.State != meeting.AcceptingBallots || !v.Plan.AutoClose || len(v.PendingVoters()) > 0 {
		return err
	}

	n, err := reg.options.BallotBox.Count(ctx, VoteNameInBallotBox(actor.id, meeting.ItemID(item), v.ID))
	if err != nil || n < v.Voted.Len() {
		return err
	}

	return actor.enqueueRequest(ctx, runFunctionRequest(func() {
		current, _ := actor.state.Contents[meeting.ItemID(item)].FindVote(v.ID)
		if current.Voted.Len() != v.Voted.Len() || len(current.PendingVoters()) > 0 {
			return // a voter arrived meanwhile; their ballot will close the vote
		}
		actor.issueVoteCommand("full", meeting.ItemID(item), v, meeting.EndVote{Item: meeting.ItemID(item), Vote: v.ID, Full: true})
	}))
}

// refuseSecretVoteWithoutKey returns a retryable refusal if c opens a secret vote but has no key. The key is missing
// if the vote was changed to secret after the server looked up the key.
func (a *MeetingActor) refuseSecretVoteWithoutKey(c meeting.Command) *meeting.Refusal {
	open, ok := c.(meeting.OpenVote)
	if !ok || open.Key != "" {
		return nil
	}

	v, ok := a.batch.state.Contents[open.Item].FindVote(open.Vote)
	if !ok || !isUnopenedSecretVote(v) {
		return nil
	}

	return &meeting.Refusal{Code: protocol.CodeUnavailable, What: "key"}
}

// isUnopenedSecretVote reports whether a vote is secret and can still be opened, which needs a key.
func isUnopenedSecretVote(v meeting.Voting) bool {
	return v.Plan.Poll.Mode == poll.Secret && (v.State == meeting.Prepared || v.State == meeting.QuestionDisplayed)
}

// fillSecretVoteKey fills in the key of a secret vote that is being opened. A client-supplied key is ignored.
func (reg *Registry) fillSecretVoteKey(
	ctx context.Context,
	actor *MeetingActor,
	c meeting.OpenVote,
	person meeting.PersonID,
) (meeting.OpenVote, error) {
	c.Key = ""
	var secret bool

	err := actor.runOnActorGoroutine(ctx, func() {
		s, _ := voteViewFor(actor.state, person, c.Item, c.Vote)
		secret = s.CanManage && isUnopenedSecretVote(s.Voting)
	})
	if err != nil || !secret {
		return c, err
	}
	if reg.options.BallotBox == nil {
		return c, &meeting.Refusal{Code: meeting.BadState, What: "ballot box"}
	}

	key, err := reg.options.BallotBox.PublicKey(ctx, VoteNameInBallotBox(actor.id, c.Item, c.Vote))
	c.Key = base64.StdEncoding.EncodeToString(key)
	return c, err
}
