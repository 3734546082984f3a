package ballotbox

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"phonghop/shared/ballot"
	"phonghop/shared/domain/poll"
)

const (
	maxBatchSize   = 512              // ballots per write
	maxCachedVotes = 64               // open votes with cached keys
	writeTimeout   = 10 * time.Second // a slower disk is considered failed
)

// pendingBallot is a verified ballot waiting to be written.
type pendingBallot struct {
	ballot Ballot
	result chan error
}

// Cast adds a ballot to its box. If err is nil, the ballot is durable and counted, and again reports whether it was
// already there. After a context error the outcome is unknown, and the same ballot may be cast again.
func (s *Service) Cast(ctx context.Context, b Ballot) (again bool, err error) {
	o, err := s.verifierFor(ctx, b.Vote)
	if err != nil {
		return false, err
	}
	if _, what := o.poll.NormalizeBallot(poll.Ballot{Marks: b.Marks}); what != "" {
		return false, fmt.Errorf("%w: %s", ErrInvalidBallot, what)
	}
	if err := o.checker.Verify(b.Token, b.Signature); err != nil {
		return false, err
	}
	c := pendingBallot{b, make(chan error, 1)}
	select {
	case s.casts <- c:
	case <-ctx.Done():
		return false, ctx.Err()
	case <-s.quit:
		return false, ErrClosed
	}
	select {
	case err = <-c.result:
	case <-ctx.Done():
		return false, ctx.Err()
	}
	if errors.Is(err, ErrDuplicate) {
		return true, nil
	}
	return false, err
}

// verifierFor returns the verifier of a vote, cached while the vote is open.
func (s *Service) verifierFor(ctx context.Context, vote string) (*ballotVerifier, error) {
	s.mu.Lock()
	o := s.verifiers[vote]
	s.mu.Unlock()
	if o != nil {
		return o, nil
	}
	b, err := s.store.Find(ctx, vote)
	if err != nil {
		return nil, err
	}
	if len(b.Poll) == 0 {
		return nil, ErrNoVote // no token has been claimed yet
	}
	o = &ballotVerifier{}
	if err := json.Unmarshal(b.Poll, &o.poll); err != nil {
		return nil, fmt.Errorf("parse poll of %s: %w", vote, err)
	}
	if o.checker, err = ballot.NewVerifier(vote, b.Public); err != nil {
		return nil, err
	}
	if b.Sealed {
		return o, nil // the store rejects new ballots and recognizes duplicates
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.verifiers) >= maxCachedVotes {
		clear(s.verifiers)
	}
	s.verifiers[vote] = o
	return o, nil
}

// writeLoop writes waiting ballots in batches.
func (s *Service) writeLoop() {
	for {
		select {
		case c := <-s.casts:
			s.writeBatch(s.collectBatch(c))
		case <-s.quit:
			return
		}
	}
}

func (s *Service) collectBatch(first pendingBallot) []pendingBallot {
	all := []pendingBallot{first}
	for len(all) < maxBatchSize {
		select {
		case c := <-s.casts:
			all = append(all, c)
			continue
		default:
		}
		break
	}
	return all
}

func (s *Service) writeBatch(all []pendingBallot) {
	ballots := make([]Ballot, len(all))
	for i, c := range all {
		ballots[i] = c.ballot
	}
	ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
	defer cancel()
	answers, err := s.store.Add(ctx, ballots)
	for i, c := range all {
		if err != nil {
			c.result <- fmt.Errorf("save ballot: %w", err)
			continue
		}
		c.result <- answers[i]
	}
}
