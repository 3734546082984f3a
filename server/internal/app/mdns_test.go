package app

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestRenamedRoomIsAnnouncedAgain(t *testing.T) { // [D1]
	synctest.Test(t, func(t *testing.T) {
		var name atomic.Value
		var steps []string
		var running sync.WaitGroup
		name.Store("Phòng A")
		ctx, cancel := context.WithCancel(t.Context())

		running.Go(func() {
			_ = followRoomName(ctx, func() string { return name.Load().(string) }, func(ctx context.Context, name string) error {
				steps = append(steps, "announce "+name)
				<-ctx.Done()
				steps = append(steps, "goodbye "+name)
				return nil
			})
		})

		time.Sleep(time.Minute)
		name.Store("Phòng B")
		time.Sleep(time.Minute)
		cancel()
		running.Wait()
		if want := []string{"announce Phòng A", "goodbye Phòng A", "announce Phòng B", "goodbye Phòng B"}; !slices.Equal(steps, want) {
			t.Errorf("got %q, want %q", steps, want)
		}
	})
}

func TestFailedAnnouncementEndsTheJob(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		failure := errors.New("invalid name")
		err := followRoomName(t.Context(), func() string { return "" }, func(context.Context, string) error { return failure })
		if !errors.Is(err, failure) {
			t.Error(err)
		}
	})
}
