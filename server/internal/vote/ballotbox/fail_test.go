package ballotbox_test

import (
	"context"
	"errors"
	"testing"

	"phonghop/server/internal/vote/ballotbox"
)

// fullDiskStore is a Store whose Add always fails.
type fullDiskStore struct{ ballotbox.Store }

var errFull = errors.New("the disk is full")

func (fullDiskStore) Add(context.Context, []ballotbox.Ballot) ([]error, error) { return nil, errFull }

func TestDiskIsFull(t *testing.T) {
	d := openAt(t, t.TempDir())
	b := withMarks(credential(t, d, vote, "an", 1), 0)
	s := ballotbox.Open(fullDiskStore{d.store})
	if _, err := s.Cast(context.Background(), b); !errors.Is(err, errFull) {
		t.Errorf("%v", err)
	}
	s.Close()
	if _, err := s.Cast(context.Background(), b); !errors.Is(err, ballotbox.ErrClosed) {
		t.Errorf("after the end: %v", err)
	}
	castAndCheck(t, d, b, false, nil) // a retry succeeds
	d.close(t)
}

func TestCancelledContext(t *testing.T) {
	d := openAt(t, t.TempDir())
	defer d.close(t)
	b := withMarks(credential(t, d, vote, "an", 1), 0)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := d.Cast(ctx, b); err != nil && !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
	if _, err := d.Cast(context.Background(), b); err != nil {
		t.Errorf("%v", err)
	}
}
