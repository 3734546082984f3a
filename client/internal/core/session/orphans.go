package session

import (
	"errors"

	"phonghop/client/replica"
	"phonghop/shared/protocol"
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

// orphanedOutboxLoop looks for the outboxes (saved lists of unanswered commands) of closed tabs whenever it is woken.
// If it finds one, it forces a reconnect, because the session can import those commands only while disconnected.
func (s *Session) orphanedOutboxLoop() {
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-s.wakeOrphanedOutboxLoop:
		}
		if s.claimOrphanedOutboxes() {
			s.Redial()
		}
	}
}

// claimOrphanedOutboxes locks the outboxes of closed tabs and reports whether it found any. For each tab that is still
// open, it starts waiting for the tab to close.
func (s *Session) claimOrphanedOutboxes() (found bool) {
	s.claimMu.Lock()
	defer s.claimMu.Unlock()

	s.opt.UserCache.ReloadRecords()
	for _, name := range s.opt.UserCache.RecordNames(OutboxRecordName) {
		s.mu.Lock()
		known := name == s.opt.OutboxName || s.cacheSaveState.adoptionStateByOutbox[name] != 0
		s.mu.Unlock()

		if known {
			continue
		}

		now := outboxOwnerRunning
		if s.opt.ClaimOutbox(s.ctx, name, false) {
			now = outboxClaimed
			found = true
		}

		s.mu.Lock()
		s.cacheSaveState.adoptionStateByOutbox[name] = now
		s.mu.Unlock()

		if now == outboxOwnerRunning {
			s.wg.Go(func() { s.awaitOutboxOwnerExit(name) })
		}
	}

	return found
}

// awaitOutboxOwnerExit waits until the browser tab that uses the given outbox (a saved list of unanswered commands)
// closes. Usually the outbox no longer exists by then. If it still exists, this session locks it.
func (s *Session) awaitOutboxOwnerExit(name string) {
	if !s.opt.ClaimOutbox(s.ctx, name, true) {
		return
	}

	s.opt.UserCache.ReloadRecords()
	_, exists := s.opt.UserCache.LoadRecord(name)
	s.mu.Lock()

	s.cacheSaveState.adoptionStateByOutbox[name] = outboxAdoptionDone
	if exists {
		s.cacheSaveState.adoptionStateByOutbox[name] = outboxClaimed
	}
	s.mu.Unlock()

	if exists {
		s.Redial()
	}
}

var errNoOutbox = errors.New("outbox not found")

// importOutbox adds the commands of a saved outbox to the session's pending commands. An unreadable outbox stays in the
// cache, because another client version may be able to read it. An outbox with too many commands also stays in the
// cache, until the session has room for them.
func (s *Session) importOutbox(name string) error {
	data, ok := s.opt.UserCache.LoadRecord(name)
	if !ok {
		return errNoOutbox
	}

	s.mu.Lock()
	_, err := s.replica.ImportOutbox(data)
	if err == nil {
		for _, p := range s.replica.PendingCommands() {
			if name, ok := protocol.ParseStream(p.Stream); ok && name.Kind != protocol.StreamTasks {
				s.knownMeetingIDs[name.Meeting] = true
			}
		}
	}
	s.mu.Unlock()

	if errors.Is(err, replica.ErrOtherRoom) {
		_ = s.opt.UserCache.DeleteRecord(name)
	}

	return err
}

// adoptOrphanedOutboxes takes over the unanswered commands of closed browser tabs. It imports each outbox of such a tab
// that this session has locked. It must be called while the session is disconnected.
func (s *Session) adoptOrphanedOutboxes() {
	changed := false
	for _, name := range s.claimedOutboxNames() {
		now := outboxAdoptionDone
		switch err := s.importOutbox(name); {
		case err == nil:
			now = outboxAdopted
			changed = true
		case errors.Is(err, replica.ErrOutboxFull):
			now = outboxAdoptionDeferred
		}

		s.mu.Lock()
		s.cacheSaveState.adoptionStateByOutbox[name] = now
		s.mu.Unlock()
	}

	if !changed {
		return
	}

	s.mu.Lock()
	s.cacheSaveState.markOutboxDirty()
	trySignal(s.wakePersistLoop)
	s.rebuildView()
	s.mu.Unlock()
	s.notifyChanged()
}

// claimedOutboxNames lists the outboxes of closed tabs that this session has locked but not imported yet.
func (s *Session) claimedOutboxNames() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append(s.cacheSaveState.outboxNamesInState(outboxClaimed), s.cacheSaveState.outboxNamesInState(outboxAdoptionDeferred)...)
}

// deleteAdoptedOutboxes deletes the outboxes of closed tabs, after their commands were saved in this session's outbox.
// Only persistLoop calls it.
func (s *Session) deleteAdoptedOutboxes(names []string) error {
	var errs []error
	for _, name := range names {
		errs = append(errs, s.opt.UserCache.DeleteRecord(name))
	}
	return errors.Join(errs...)
}
