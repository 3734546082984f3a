package main

import (
	"context"
	"fmt"
	"path/filepath"
	"time"
)

// serverFaults injects faults into a single server.
type serverFaults struct {
	faultSchedule
	server *server
}

func (s *server) backupPath() string { return filepath.Join(s.dir, "room.backup") }

// inject injects faults until the deadline, makes a backup halfway, and leaves the server running.
func (w *serverFaults) inject(ctx context.Context, until time.Time) error {
	half := time.Now().Add(time.Until(until) / 2)
	votes, err := w.room.startSecretVote(ctx, time.Until(half), w.random)
	if err != nil {
		return err
	}
	w.kinds = []func() error{w.kill, w.kill, w.kill, w.freeze, w.skewRandomClock, w.fillDisk, w.resetConnections, w.resetConnections, w.resetConnections, w.resetConnections}
	return w.injectUntil(ctx, until, func() error {
		if !w.backupTime.IsZero() || time.Now().Before(half) {
			return nil
		}
		if err := votes.closeAndVerify(ctx); err != nil { // a backup must not contain an open secret vote
			return err
		}
		w.record("backups", "a backup starts")
		w.backupTime = time.Now()
		return w.server.run("backup", "--data", w.server.data, w.server.backupPath())
	})
}

func (w *serverFaults) kill() error {
	w.counts["kills"]++
	w.server.kill()
	w.room.waitSocketsClosed()
	w.room.ledger.RecordKill()
	if err := w.server.start(); err != nil {
		return err
	}
	return w.room.waitHealthy()
}

func (w *serverFaults) freeze() error {
	duration := time.Duration(100+w.random.IntN(1500)) * time.Millisecond
	w.record("pauses", "the server is paused for %s", duration)
	if err := pause(w.server.process, true); err != nil {
		return fmt.Errorf("pause the server: %w", err)
	}
	time.Sleep(duration)
	return pause(w.server.process, false)
}

func (w *serverFaults) skewRandomClock() error { return w.skewClock(w.server) }

func (w *serverFaults) fillDisk() error {
	duration := time.Duration(100+w.random.IntN(700)) * time.Millisecond
	disk := w.server.disk
	if disk == nil {
		return nil
	}
	w.record("full disks", "the disk is full")
	if err := disk.fill(); err != nil {
		return fmt.Errorf("fill the disk: %w", err)
	}
	time.Sleep(duration)
	w.room.ledger.Note("the disk has free space again")
	return disk.free()
}
