package engine

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// Epoch identifies the history that a room serves. It is shared by all streams and is safe for concurrent use.
type Epoch struct {
	log  Log
	name atomic.Pointer[string]

	mu              sync.Mutex
	renewedByClient bool // a client has already triggered a renewal
	onRenew         func()
}

func openEpoch(ctx context.Context, log Log) (*Epoch, error) {
	name, err := log.Epoch(ctx)
	if err != nil {
		return nil, fmt.Errorf("epoch: %w", err)
	}
	e := &Epoch{log: log, onRenew: func() {}}
	e.name.Store(&name)
	return e, nil
}

// Name returns the name of the current epoch.
func (e *Epoch) Name() string { return *e.name.Load() }

// OnRenew sets the function called after a new epoch begins. It should close all connections, so that devices report
// their positions again.
func (e *Epoch) OnRenew(f func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.onRenew = f
}

// CommonPrefix returns, for a client positioned in another epoch, how much of the previous epoch's stream is part of
// the current one. It returns nil if position is in the current epoch or the answer is unknown. person is set only for
// private notes.
func (e *Epoch) CommonPrefix(person string, position protocol.Position) *protocol.Position {
	if position.Epoch == "" || position.Epoch == e.Name() {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	previous, err := e.log.PreviousEpoch(ctx, person, position.Stream)
	if err != nil {
		slog.Warn("cannot read the stream position of the previous epoch", "err", err) // the device then treats its history as lost, which is safe
		return nil
	}
	if previous.Epoch == "" {
		return nil
	}
	return &previous
}

// HandleClientAhead handles a client whose position is beyond the end of a stream. Clients receive only durable
// events, so the log must have been rolled back. A new epoch begins before the missing sequence numbers are reused.
//
// Any signed-in client can trigger this, so it happens at most once per server run. That is enough: a log is only
// rolled back while the server is stopped, and old positions mean nothing in the new epoch.
func (e *Epoch) HandleClientAhead(person string, position protocol.Position, logSeq uint64) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.renewedByClient || position.Epoch != e.Name() {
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
	e.renewedByClient = true
	e.name.Store(&name)
	e.onRenew()
}
