package session

import (
	"context"
	"errors"
	"slices"
	"sync"

	"phonghop/client/internal/core/cache"
	"phonghop/client/replica"
)

// Each client instance (browser tab) of a user has its own outbox of pending commands, so no instance sends another's
// commands. When an instance exits, its outbox is orphaned. The next instance that finds the outbox adopts it, that is,
// takes over its commands. If two instances send the same command anyway, the server executes it once, because the
// command and device IDs are unchanged.

// outboxAdoptionState is the progress of taking over the outbox of another client instance (browser tab).
type outboxAdoptionState int

const (
	_                      outboxAdoptionState = iota
	outboxOwnerRunning                         // waiting for its owner to exit
	outboxClaimed                              // its owner exited; the next connection includes its commands
	outboxAdoptionDeferred                     // our outbox is full; a later connection includes its commands
	outboxAdopted                              // its commands were added to our outbox
	outboxAdoptionDone                         // deleted, or not usable by this session
)

// orphanAdopter takes over the pending commands of client instances that have exited.
type orphanAdopter struct {
	background    *background
	area          *cache.Area
	ownOutboxName string
	claimOutbox   func(ctx context.Context, outbox string, wait bool) bool // see Options.ClaimOutbox; may be nil
	conn          *Connection
	replica       *localReplica
	wake          signal

	claimMu sync.Mutex // lock it before mu

	mu            *sync.Mutex                    // the session lock
	stateByOutbox map[string]outboxAdoptionState // outboxes of other client instances, by name
}

// check makes run look for orphaned outboxes.
func (a *orphanAdopter) check() { a.wake.send() }

// run looks for the outboxes (saved lists of unanswered commands) of closed tabs whenever it is woken.
// If it finds one, it forces a reconnect, because the session can import those commands only while disconnected.
func (a *orphanAdopter) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-a.wake:
		}
		if a.claim(ctx) {
			a.conn.Redial()
		}
	}
}

// claim locks the outboxes of closed tabs and reports whether it found any. For each tab that is still
// open, it starts waiting for the tab to close.
func (a *orphanAdopter) claim(ctx context.Context) (found bool) {
	a.claimMu.Lock()
	defer a.claimMu.Unlock()

	a.area.ReloadRecords()
	for _, name := range a.area.RecordNames(OutboxRecordName) {
		a.mu.Lock()
		known := name == a.ownOutboxName || a.stateByOutbox[name] != 0
		a.mu.Unlock()

		if known {
			continue
		}

		now := outboxOwnerRunning
		if a.claimOutbox(ctx, name, false) {
			now = outboxClaimed
			found = true
		}

		a.mu.Lock()
		a.stateByOutbox[name] = now
		a.mu.Unlock()

		if now == outboxOwnerRunning {
			a.background.Go(func(ctx context.Context) { a.awaitOwnerExit(ctx, name) })
		}
	}

	return found
}

// awaitOwnerExit waits until the browser tab that uses the given outbox (a saved list of unanswered commands)
// closes. Usually the outbox no longer exists by then. If it still exists, this session locks it.
func (a *orphanAdopter) awaitOwnerExit(ctx context.Context, name string) {
	if !a.claimOutbox(ctx, name, true) {
		return
	}

	a.area.ReloadRecords()
	_, exists := a.area.LoadRecord(name)
	a.mu.Lock()

	a.stateByOutbox[name] = outboxAdoptionDone
	if exists {
		a.stateByOutbox[name] = outboxClaimed
	}
	a.mu.Unlock()

	if exists {
		a.conn.Redial()
	}
}

// adopt takes over the unanswered commands of closed browser tabs, and reports whether it imported an outbox. It must be
// called while the session is disconnected.
func (a *orphanAdopter) adopt(ctx context.Context) (changed bool) {
	if a.claimOutbox == nil {
		return false
	}

	a.claim(ctx)
	for _, name := range a.claimedOutboxNames() {
		now := outboxAdoptionDone
		switch err := importOutbox(a.mu, a.replica, a.area, name); {
		case err == nil:
			now = outboxAdopted
			changed = true
		case errors.Is(err, replica.ErrOutboxFull):
			now = outboxAdoptionDeferred
		}

		a.mu.Lock()
		a.stateByOutbox[name] = now
		a.mu.Unlock()
	}

	return changed
}

// claimedOutboxNames lists the outboxes of closed tabs that this session has locked but not imported yet.
func (a *orphanAdopter) claimedOutboxNames() []string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return append(a.namesInState(outboxClaimed), a.namesInState(outboxAdoptionDeferred)...)
}

// hasClaimedOutbox reports whether an outbox waits for the next connection. The caller holds the session lock.
func (a *orphanAdopter) hasClaimedOutbox() bool { return len(a.namesInState(outboxClaimed)) > 0 }

// adoptedOutboxNames lists the outboxes that are imported but not deleted yet. The caller holds the session lock.
func (a *orphanAdopter) adoptedOutboxNames() []string { return a.namesInState(outboxAdopted) }

// deleteOutboxes deletes the outboxes of closed tabs, after their commands were saved in this session's outbox.
func (a *orphanAdopter) deleteOutboxes(names []string) error {
	var errs []error
	for _, name := range names {
		errs = append(errs, a.area.DeleteRecord(name))
	}
	return errors.Join(errs...)
}

// markDeleted records that deleteOutboxes succeeded. The caller holds the session lock.
func (a *orphanAdopter) markDeleted(names []string) {
	for _, name := range names {
		a.stateByOutbox[name] = outboxAdoptionDone
	}
}

// namesInState returns the sorted names of the outboxes of other browser tabs that are in the given adoption
// state. The caller holds the session lock.
func (a *orphanAdopter) namesInState(state outboxAdoptionState) (names []string) {
	for name, now := range a.stateByOutbox {
		if now == state {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
