package room

import (
	"context"
	"encoding/base64"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/protocol"
)

// Box keeps the ballots of secret votes. The name of a vote is that of its
// meeting, its item and itself, with slashes between them.
type Box interface {
	// Key returns the vote's public key, making its box the first time.
	Key(ctx context.Context, vote string) ([]byte, error)
	// Seal ends a vote and returns its ballots. Again, it returns the same.
	Seal(ctx context.Context, vote string) ([]poll.ListedBallot, error)
	// Count counts the ballots of a vote.
	Count(ctx context.Context, vote string) (int, error)
	// Discard forgets a vote. Again, it does nothing.
	Discard(ctx context.Context, vote string) error
}

// VoteName names a vote for its ballots.
func VoteName(id string, item meeting.ItemID, vote meeting.VoteID) string {
	return id + "/" + string(item) + "/" + string(vote)
}

const (
	// lookEvery bounds the wait for the end of a vote: the clock may be set.
	lookEvery = 30 * time.Second
	// retryEvery is the wait after something could not be kept.
	retryEvery = 2 * time.Second
	// ballotsWithin is how long a secret vote that is closed waits for ballots:
	// each comes a random while after its voter was given it, and the network may
	// have torn. A restart gives them as long once more.
	ballotsWithin = 20 * time.Second
	// ballotsLook is how often it is looked whether they are all in.
	ballotsLook = 500 * time.Millisecond
)

// teller ends votes whose time is over and has the secret ones counted. It
// belongs to the meeting's goroutine, but for what waits for the box.
type teller struct {
	timer *time.Timer
	// stale says that votes, or who runs the meeting, have changed since the teller last looked.
	stale bool
	// alone is since when nobody is there who may run the meeting; zero: somebody is.
	alone time.Time
	// busy has the secret votes that a goroutine is at the box for.
	busy map[string]bool
	// counts says that a vote of the room counts down.
	counts bool
	// look is when the teller is to look again; zero: when something changes. A
	// meeting that was just loaded should have been looked at long ago.
	look time.Time
	// back is when the server was last there again after it was not.
	back time.Time
	// closed has since when secret votes wait for their last ballots.
	closed map[string]time.Time
	// gone has the cancelled votes whose ballots are known to be destroyed.
	gone map[string]bool

	ctx    context.Context
	cancel context.CancelFunc
	wait   sync.WaitGroup
}

func (t *teller) init() {
	t.timer = time.NewTimer(time.Hour)
	t.timer.Stop()
	t.stale, t.look = true, time.Unix(0, 0)
	t.busy, t.gone, t.closed = map[string]bool{}, map[string]bool{}, map[string]time.Time{}
	t.ctx, t.cancel = context.WithCancel(context.Background())
}

func (t *teller) due() <-chan time.Time { return t.timer.C }

// stop waits for whoever is at the box; what he brings is too late then, and
// is asked for again after the restart.
func (t *teller) stop() {
	t.cancel()
	t.timer.Stop()
	t.wait.Wait()
}

func forTeller(b meeting.Body) bool {
	switch b.(type) {
	case meeting.SittingStarted, meeting.ChairPassed, meeting.ActingEnded, // who runs it is looked at too
		meeting.VoteOpened, meeting.VoteExtended, meeting.VoteHeldOpen, meeting.VoteClosed, meeting.VoteTallied, meeting.VoteCancelled:
		return true
	}
	return false
}

// tend looks at all votes: it closes those whose time is over, has closed
// secret ones counted, and sets the timer for the next end.
func (l *Live) tend() {
	l.teller.stale = false
	waits := l.awake()
	counts := countsDown(l.state)
	l.keepTime(counts)
	now := l.time()
	next := time.Duration(-1)
	soon := func(d time.Duration) {
		if d = min(max(d, time.Millisecond), lookEvery); next < 0 || d < next {
			next = d
		}
	}
	if counts {
		soon(beat)
	}
	again, tried := l.watchChair()
	if again {
		soon(chairLook)
	}
	for item, c := range l.state.Contents {
		for _, v := range c.Votes {
			switch {
			case v.State == meeting.Polling && !v.Deadline.IsZero() && len(v.OfflineVoters) == 0:
				if left := v.Deadline.Sub(now); left > 0 {
					soon(left)
					continue
				}
				l.serve("end", item, v, meeting.EndVote{Item: item, Vote: v.ID, CutOff: l.cutOff(item, v)})
				tried = true
			case v.State == meeting.PollClosed && v.Plan.Poll.Mode == poll.Secret:
				soon(l.count(item, v))
			case v.State == meeting.Cancelled && v.Key != "":
				l.discard(item, v)
			}
		}
	}
	if tried || waits {
		l.commit()
		soon(retryEvery) // for what could not be kept
	}
	l.teller.look = time.Time{}
	if next >= 0 {
		l.teller.timer.Reset(next)
		l.teller.look = l.opt.Now().Add(next)
	}
}

// here has the people with a device that follows an item.
func (l *Live) here(item meeting.ItemID) map[meeting.PersonID]bool {
	here := map[meeting.PersonID]bool{}
	if f, ok := l.feeds[protocol.ItemStream(l.id, string(item))]; ok {
		for r := range f.readers.all() {
			if who := meeting.PersonID(r.Person()); !l.state.IsProjector(who) {
				here[who] = true
			}
		}
	}
	return here
}

// cutOff lists the voters who are waited for and have no connection.
func (l *Live) cutOff(item meeting.ItemID, v meeting.Voting) (out []meeting.PersonID) {
	here := l.here(item)
	for _, who := range v.PendingVoters() {
		if !here[who] {
			out = append(out, who)
		}
	}
	return out
}

// serve gives a command of the server itself, once for each end of a vote.
func (l *Live) serve(what string, item meeting.ItemID, v meeting.Voting, wish meeting.Command) {
	l.order(fmt.Sprintf("%s/%s/%s/%d", what, item, v.ID, v.Deadline.UnixMilli()), meeting.Actor{Server: true}, wish) // no id has a slash
}

// order gives a command that no connection can give.
func (l *Live) order(name string, by meeting.Actor, wish meeting.Command) {
	(&Command{Key: Key{Client: "room", Command: name}, Actor: by, Wish: wish, Answer: func(r Result) {
		if r.Code != "" {
			slog.Warn("the server's own command was not carried out", "kind", wish.Kind(), "owner", l.owner, "code", r.Code)
		}
	}}).handle(l)
}

// atBox runs f in a goroutine of its own, once at a time for each vote; what
// f returns comes back into the meeting's.
func (l *Live) atBox(name string, f func(ctx context.Context) request) {
	if l.opt.Box == nil || l.teller.busy[name] {
		return
	}
	l.teller.busy[name] = true
	l.teller.wait.Go(func() {
		r := f(l.teller.ctx)
		// An error means that the server is going down; it asks again later.
		_ = l.send(l.teller.ctx, question(func() {
			delete(l.teller.busy, name)
			r.handle(l)
		}))
	})
}

// count fetches the ballots of a closed secret vote and counts them, once there
// is one of everybody who was given one, or no more time. It returns when to
// look again.
func (l *Live) count(item meeting.ItemID, v meeting.Voting) time.Duration {
	name := VoteName(l.id, item, v.ID)
	since, ok := l.teller.closed[name]
	if !ok {
		since = time.Now()
		l.teller.closed[name] = since
	}
	waits := time.Since(since) < ballotsWithin
	l.atBox(name, func(ctx context.Context) request {
		if waits && v.Voted.Len() > 0 {
			if n, err := l.opt.Box.Count(ctx, name); err != nil || n < v.Voted.Len() {
				return question(func() {})
			}
		}
		list, err := l.opt.Box.Seal(ctx, name)
		return question(func() {
			if err != nil {
				l.failed("secret ballots not counted", name, err)
				return
			}
			delete(l.teller.closed, name)
			l.serve("count", item, v, meeting.CountVote{Item: item, Vote: v.ID, Name: name, List: list})
		})
	})
	if waits {
		return ballotsLook
	}
	return retryEvery
}

// discard destroys the ballots of a cancelled vote.
func (l *Live) discard(item meeting.ItemID, v meeting.Voting) {
	name := VoteName(l.id, item, v.ID)
	delete(l.teller.closed, name) // they are waited for no more
	if l.teller.gone[name] {
		return
	}
	l.atBox(name, func(ctx context.Context) request {
		err := l.opt.Box.Discard(ctx, name)
		return question(func() {
			if err != nil {
				l.failed("the ballots of a cancelled vote are still there", name, err)
				return
			}
			l.teller.gone[name] = true
		})
	})
}

func (l *Live) failed(what, name string, err error) {
	slog.Error(what, "vote", name, "err", err)
	l.teller.timer.Reset(retryEvery)
}

// due reports whether a meeting has to run for its votes, also when nobody
// asks for it.
func due(s meeting.State) bool {
	for _, c := range s.Contents {
		for _, v := range c.Votes {
			if v.State == meeting.Polling && !v.Deadline.IsZero() && len(v.OfflineVoters) == 0 ||
				v.State == meeting.PollClosed && v.Plan.Poll.Mode == poll.Secret {
				return true
			}
		}
	}
	return false
}

// Sight is what a person may know of a vote.
type Sight struct {
	Voting meeting.Voting
	// MayVote says that he may vote now, or could be let in late.
	MayVote bool
	// Runs says that he runs the vote, and sees the result first.
	Runs bool
	// Mine is his open ballot, if he has cast one.
	Mine *poll.Ballot
	// Here lists, for whoever runs the vote, who of the item's audience has a
	// device connected; sorted.
	Here []meeting.PersonID
	// Result is there when it may be shown to him.
	Result *poll.Result
	Digest string
}

// Vote tells what a person may know of a vote; ok is false where there is none
// for him.
func (h *Hall) Vote(ctx context.Context, person, id, item, vote string) (s Sight, ok bool, err error) {
	var seen Sight
	var found bool
	err = h.read(ctx, id, func(l *Live) {
		seen, found = sight(l.state, meeting.PersonID(person), meeting.ItemID(item), meeting.VoteID(vote))
		if seen.Runs {
			seen.Here = slices.Sorted(maps.Keys(l.here(meeting.ItemID(item))))
		}
	})
	if err != nil {
		return s, false, err
	}
	return seen, found, nil
}

func sight(s meeting.State, who meeting.PersonID, item meeting.ItemID, vote meeting.VoteID) (out Sight, ok bool) {
	if !s.MaySee(who, item) {
		return out, false
	}
	if out.Voting, ok = s.Contents[item].FindVote(vote); !ok {
		return out, false
	}
	out.MayVote = s.MayVote(who, item, out.Voting)
	out.Runs = s.MayChair(who) || out.Voting.Plan.InAdvance && s.People[who].Has(meeting.Secretary)
	if b, voted := s.Choice(item, vote, who); voted {
		out.Mine = &b
	}
	kept := s.Sealed[item].Votes[vote]
	switch {
	case out.Voting.State == meeting.Announced:
		r := out.Voting.Result
		out.Result, out.Digest = &r, out.Voting.Digest
	case out.Voting.State == meeting.Tallied && out.Runs:
		out.Result, out.Digest = &kept.Result, kept.Digest
		if out.Voting.Plan.InAdvance && out.Voting.Plan.Poll.Mode == poll.NamedAfterResult {
			out.Voting.Choices = kept.Choices // the opinions are summed up from their words
		}
	}
	return out, true
}

// BallotIn tells a meeting that a secret ballot has come in, of nobody in
// particular: a vote that closes when all have voted closes with the last.
func (h *Hall) BallotIn(ctx context.Context, id, item, vote string) error {
	return h.with(ctx, id, false, func(l *Live) error { return h.ballotIn(ctx, l, item, vote) })
}

func (h *Hall) ballotIn(ctx context.Context, l *Live, item, vote string) error {
	var v meeting.Voting
	err := l.ask(ctx, func() { v, _ = l.state.Contents[meeting.ItemID(item)].FindVote(meeting.VoteID(vote)) })
	if err != nil || v.State != meeting.Polling || !v.Plan.AutoClose || len(v.PendingVoters()) > 0 {
		return err
	}
	n, err := h.opt.Box.Count(ctx, VoteName(l.id, meeting.ItemID(item), v.ID))
	if err != nil || n < v.Voted.Len() {
		return err
	}
	return l.send(ctx, question(func() {
		now, _ := l.state.Contents[meeting.ItemID(item)].FindVote(v.ID)
		if now.Voted.Len() != v.Voted.Len() || len(now.PendingVoters()) > 0 {
			return // somebody was let in meanwhile: his ballot closes the vote
		}
		l.serve("full", meeting.ItemID(item), v, meeting.EndVote{Item: meeting.ItemID(item), Vote: v.ID, Full: true})
	}))
}

// withoutKey refuses to open a secret vote whose key is not there: it became
// secret after the key was asked for. The next try has one.
func (l *Live) withoutKey(c meeting.Command) *meeting.Refusal {
	open, ok := c.(meeting.OpenVote)
	if !ok || open.Key != "" {
		return nil
	}
	v, ok := l.batch.state.Contents[open.Item].FindVote(open.Vote)
	if !ok || v.Plan.Poll.Mode != poll.Secret || v.State != meeting.Prepared && v.State != meeting.Posed {
		return nil
	}
	return &meeting.Refusal{Code: protocol.CodeUnavailable, What: "key"}
}

// withKey fills in the key of a secret vote that is about to be opened. A
// client is not believed.
func (h *Hall) withKey(ctx context.Context, l *Live, c meeting.OpenVote, who meeting.PersonID) (meeting.OpenVote, error) {
	c.Key = ""
	var secret bool
	err := l.ask(ctx, func() {
		s, _ := sight(l.state, who, c.Item, c.Vote)
		v := s.Voting
		secret = s.Runs && v.Plan.Poll.Mode == poll.Secret && (v.State == meeting.Prepared || v.State == meeting.Posed)
	})
	if err != nil || !secret {
		return c, err
	}
	if h.opt.Box == nil {
		return c, &meeting.Refusal{Code: meeting.BadState, What: "ballot box"}
	}
	key, err := h.opt.Box.Key(ctx, VoteName(l.id, c.Item, c.Vote))
	c.Key = base64.StdEncoding.EncodeToString(key)
	return c, err
}
