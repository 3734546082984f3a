package engine

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// LogEpochTracker identifies the current history of the room's event log with a random ID. A new epoch begins when the
// log may have lost events, for example after a restore from backup. Clients that see a new epoch discard their old
// sequence numbers. All streams of the log share one epoch. An Epoch is safe for concurrent use.
type LogEpochTracker struct {
	log  Log
	name atomic.Pointer[string]

	mu                          sync.Mutex
	wasRenewalTriggeredByClient bool // a client has already triggered a renewal
	onRenew                     func()
}

func openEpoch(ctx context.Context, log Log) (*LogEpochTracker, error) {
	name, err := log.Epoch(ctx)
	if err != nil {
		return nil, fmt.Errorf("epoch: %w", err)
	}
	e := &LogEpochTracker{log: log, onRenew: func() {}}
	e.name.Store(&name)
	return e, nil
}

// Name returns the random ID of the log's current history.
func (e *LogEpochTracker) Name() string { return *e.name.Load() }

// OnNewEpoch sets the function that is called when a new epoch (history of the log) begins. f should close all
// connections, so that devices report their stream positions again.
func (e *LogEpochTracker) OnNewEpoch(f func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.onRenew = f
}

// LastPositionSharedWithPreviousEpoch returns the last position up to which a stream is identical in the previous and
// the current history (epoch) of the log. It returns nil if the given position belongs to the current epoch, or if the
// shared position is unknown. The person argument is set only for a stream of private notes.
func (e *LogEpochTracker) LastPositionSharedWithPreviousEpoch(person string, position protocol.Position) *protocol.Position {
	if position.Epoch == "" || position.Epoch == e.Name() {
		return nil
	}

	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()

	previous, err := e.log.PreviousEpoch(ctx, person, position.Stream)
	if err != nil {
		// the device then treats its history as lost, which is safe
		slog.Warn("cannot read the stream position of the previous epoch", "err", err)
		return nil
	}

	if previous.Epoch == "" {
		return nil
	}

	return &previous
}

// HandleClientAheadOfLog handles a client whose position is beyond the end of a stream. Clients receive only durable
// events, so the log must have been rolled back. It starts a new epoch (history of the log) before the missing
// sequence numbers are reused.
//
// Any signed-in client can trigger this, so it starts at most one epoch per server run. One is enough, because a log
// is only rolled back while the server is stopped, and the new epoch invalidates all old positions.
func (e *LogEpochTracker) HandleClientAheadOfLog(person string, position protocol.Position, logSeq uint64) {
	e.mu.Lock()
	defer e.mu.Unlock()

	if e.wasRenewalTriggeredByClient || position.Epoch != e.Name() {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()

	name, err := e.log.RenewEpoch(ctx)
	if err != nil {
		slog.Error("a device is ahead of the log, and starting a new epoch failed", "err", err) // retried for the next such device
		return
	}

	slog.Warn("a device is ahead of the log: the data directory is an older copy; all devices will resync",
		"person", person, "stream", position.Stream, "device_has", position.Seq, "log_has", logSeq)
	e.wasRenewalTriggeredByClient = true
	e.name.Store(&name)
	e.onRenew()
}
