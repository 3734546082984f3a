// Package votes is the client side of voting: preparing and running votes, casting named and secret ballots, and
// showing results.
package votes

import (
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// VoteService provides the vote views and commands, and sends secret ballots in the background.
type VoteService struct {
	device device.Host
	agenda *agenda.AgendaService
	// castDelay returns how long a secret ballot waits before it is cast.
	castDelay func() time.Duration

	mu    sync.Mutex
	state *loginState
}

// loginState is the voting state of one login that is not in the streams. The service's mutex guards it.
type loginState struct {
	*device.Login
	ballots       map[agenda.VoteRef]ballotRecord
	wake          chan struct{}
	senderStarted bool
	statuses      map[agenda.VoteRef]voteStatus
	// absentOverrides holds the people marked absent or present manually before a vote opens.
	absentOverrides map[agenda.VoteRef]map[meeting.PersonID]bool
	connState       session.ConnState // last observed
}

// New creates the service and registers its hooks with d. delay returns how long a secret ballot waits before it is
// cast; nil means a random time of up to three seconds.
func New(d device.Host, a *agenda.AgendaService, delay func() time.Duration) *VoteService {
	if delay == nil {
		delay = randomDelay
	}
	c := &VoteService{device: d, agenda: a, castDelay: delay}
	d.AddHooks(device.Hooks{OnEnter: c.onEnter, Reconcile: c.reconcile, OnRefused: c.onRefused, UnsentRecords: pendingBallotRecords})
	return c
}

func (c *VoteService) onEnter(in *device.Login) {
	p := &loginState{Login: in, ballots: loadBallots(in.Area), wake: make(chan struct{}, 1), statuses: map[agenda.VoteRef]voteStatus{}, absentOverrides: map[agenda.VoteRef]map[meeting.PersonID]bool{}}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.state = p
}

// currentState returns the current login's state, or nil if nobody is signed in. The caller holds c.mu.
func (c *VoteService) currentState() *loginState {
	if c.state == nil || c.device.CurrentLogin() != c.state.Login {
		return nil
	}
	return c.state
}

// onRefused records a rejected ballot. It returns false, so the user also gets the usual notice.
func (c *VoteService) onRefused(r replica.Refused) (taken bool) {
	name, _ := protocol.ParseStream(r.Stream)
	if cast, ok := r.Command.(meeting.CastVote); ok {
		c.onBallotRefused(name.Meeting, cast, r.Code)
	}
	return false
}

// pendingBallotRecords lists the cache records of secret ballots that have not been cast yet.
func pendingBallotRecords(area *cache.Area) (names []string) {
	for _, name := range area.Records(recordBallot) {
		if b, ok := loadBallot(area, name); ok && b.isPendingSecret() {
			names = append(names, name)
		}
	}
	return names
}
