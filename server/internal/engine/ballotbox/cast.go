package ballotbox

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"phonghop/shared/domain/poll"
	"phonghop/shared/secretballot"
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

// Cast adds a ballot to the ballot box of its vote. If err is nil, the ballot is durably stored and counted, and
// duplicate reports whether the box already contained it. After a context error the ballot may or may not be stored,
// and it is safe to call Cast again.
func (s *Service) Cast(ctx context.Context, b Ballot) (duplicate bool, err error) {
	verifier, err := s.verifierFor(ctx, b.Vote)
	if err != nil {
		return false, err
	}
	if _, problem := verifier.poll.NormalizeBallot(poll.Ballot{Marks: b.Marks}); problem != "" {
		return false, fmt.Errorf("%w: %s", ErrInvalidBallot, problem)
	}
	if err := verifier.signatureVerifier.Verify(b.Token, b.Signature); err != nil {
		return false, err
	}

	c := pendingBallot{b, make(chan error, 1)}
	select {
	case s.pendingBallots <- c:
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
	verifier := s.verifierByVote[vote]
	s.mu.Unlock()

	if verifier != nil {
		return verifier, nil
	}

	b, err := s.store.Find(ctx, vote)
	if err != nil {
		return nil, err
	}
	if len(b.PollJSON) == 0 {
		return nil, ErrNoVote // no token has been claimed yet
	}

	verifier = &ballotVerifier{}
	if err := json.Unmarshal(b.PollJSON, &verifier.poll); err != nil {
		return nil, fmt.Errorf("parse poll of %s: %w", vote, err)
	}
	if verifier.signatureVerifier, err = secretballot.NewVerifier(vote, b.PublicKey); err != nil {
		return nil, err
	}
	if b.Sealed {
		return verifier, nil // the store rejects new ballots and recognizes duplicates
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if len(s.verifierByVote) >= maxCachedVotes {
		clear(s.verifierByVote)
	}

	s.verifierByVote[vote] = verifier
	return verifier, nil
}

// writeLoop writes waiting ballots in batches.
func (s *Service) writeLoop() {
	for {
		select {
		case c := <-s.pendingBallots:
			s.writeBatch(s.collectBatch(c))
		case <-s.quit:
			return
		}
	}
}

func (s *Service) collectBatch(first pendingBallot) []pendingBallot {
	batch := []pendingBallot{first}
	for len(batch) < maxBatchSize {
		select {
		case c := <-s.pendingBallots:
			batch = append(batch, c)
			continue
		default:
		}
		break
	}

	return batch
}

func (s *Service) writeBatch(batch []pendingBallot) {
	ballots := make([]Ballot, len(batch))
	for i, c := range batch {
		ballots[i] = c.ballot
	}

	ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
	defer cancel()

	results, err := s.store.Add(ctx, ballots)
	for i, c := range batch {
		if err != nil {
			c.result <- fmt.Errorf("save ballot: %w", err)
			continue
		}
		c.result <- results[i]
	}
}
