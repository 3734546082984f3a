package engine_test

import (
	"context"
	"maps"
	"slices"
	"testing"
	"testing/synctest"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
)

// recordSnapshots records which streams' snapshots are saved, and can block the saves.
func (d *faultyLog) recordSnapshots(hold chan struct{}) (stored func() []string) {
	all := map[string]int{}
	d.mu.Lock()
	defer d.mu.Unlock()

	d.onSave = func(some []engine.Snapshot) {
		<-hold
		d.mu.Lock()
		defer d.mu.Unlock()
		for _, s := range some {
			all[s.Stream]++
		}
	}

	return func() []string {
		d.mu.Lock()
		defer d.mu.Unlock()
		out := slices.Sorted(maps.Keys(all))
		clear(all)
		return out
	}
}

func TestSnapshotsDoNotBlockCommands(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.reopen() // saves all snapshots
		hold := make(chan struct{})
		stored := fx.log.recordSnapshots(hold)

		for i := range 1100 {
			fx.mustSubmit("head", "m1", showPageCommand(2+i%2)) // including while a snapshot is being saved
		}

		if got := stored(); len(got) > 0 {
			t.Errorf("stored %q while the disk is busy", got)
		}

		close(hold)
		synctest.Wait()
		if got := stored(); !slices.Equal(got, []string{"item/m1/i1"}) {
			t.Errorf("saved snapshots = %q, want only item/m1/i1", got)
		}

		saved, err := fx.log.Load(context.Background(), "meeting/m1", meeting.ReducerVersion)
		must(t, err)
		if len(saved.Snapshots) < 2 || len(saved.Entries) > 1000 {
			t.Errorf("%d snapshots, %d entries", len(saved.Snapshots), len(saved.Entries))
		}

		fx.registry.Close()
		if got := stored(); !slices.Equal(got, []string{"item/m1/i1"}) {
			t.Errorf("at the end stored %q", got)
		}

		fx.open()
		fx.registry.Close()
		if got := stored(); len(got) > 0 {
			t.Errorf("saved snapshots = %q without changes, want none", got)
		}

		fx.open()
	})
}
