package ballotbox_test

import (
	"context"
	"errors"
	"testing"

	"phonghop/server/internal/engine/ballotbox"
)

// fullDiskStore is a Store whose Add always fails.
type fullDiskStore struct{ ballotbox.Store }

var errDiskFull = errors.New("the disk is full")

func (fullDiskStore) Add(context.Context, []ballotbox.Ballot) ([]error, error) {
	return nil, errDiskFull
}

func TestDiskIsFull(t *testing.T) {
	fx := openFixtureInDir(t, t.TempDir())
	b := withMarks(obtainSignedBallot(t, fx, testVoteName, "an", 1), 0)

	s := ballotbox.Open(fullDiskStore{fx.store})
	if _, err := s.Cast(context.Background(), b); !errors.Is(err, errDiskFull) {
		t.Errorf("%v", err)
	}

	s.Close()
	if _, err := s.Cast(context.Background(), b); !errors.Is(err, ballotbox.ErrClosed) {
		t.Errorf("Cast() after Close: error = %v, want ErrClosed", err)
	}

	castAndCheck(t, fx, b, false, nil) // a retry succeeds
	fx.close(t)
}

func TestCancelledContext(t *testing.T) {
	fx := openFixtureInDir(t, t.TempDir())
	defer fx.close(t)

	b := withMarks(obtainSignedBallot(t, fx, testVoteName, "an", 1), 0)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := fx.Cast(ctx, b); err != nil && !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
	if _, err := fx.Cast(context.Background(), b); err != nil {
		t.Errorf("%v", err)
	}
}
