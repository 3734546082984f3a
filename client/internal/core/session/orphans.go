package session

import (
	"errors"

	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// Several client instances of one user on one device (browser tabs) each have their own outbox, so none sends
// another's commands. When an instance exits, the next one to find its outbox adopts it. If two send the same command
// anyway, the server executes it once, because the command and device IDs are unchanged.

// adoptionState is the progress of adopting another instance's outbox.
type adoptionState int

const (
	_              adoptionState = iota
	ownerRunning                 // waiting for its owner to exit
	orphanClaimed                // its owner exited; the next connection includes its commands
	orphanDeferred               // our outbox is full; a later connection includes its commands
	orphanAdopted                // its commands were added to our outbox
	orphanDone                   // deleted, or not usable by this session
)

// orphanLoop checks for orphaned outboxes whenever it is woken, and reconnects to adopt them.
func (s *Session) orphanLoop() {
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-s.wakeOrphans:
		}
		if s.claimOrphans() {
			s.Redial()
		}
	}
}

// claimOrphans claims the outboxes that have no owner and reports whether it found any. It starts watching those whose
// owner is still running.
func (s *Session) claimOrphans() (found bool) {
	s.claimMu.Lock()
	defer s.claimMu.Unlock()
	s.opt.Area.Refresh()
	for _, name := range s.opt.Area.Records(RecordOutbox) {
		s.mu.Lock()
		known := name == s.opt.OutboxName || s.persist.otherOutboxes[name] != 0
		s.mu.Unlock()
		if known {
			continue
		}
		now := ownerRunning
		if s.opt.ClaimOutbox(s.ctx, name, false) {
			now, found = orphanClaimed, true
		}
		s.mu.Lock()
		s.persist.otherOutboxes[name] = now
		s.mu.Unlock()
		if now == ownerRunning {
			s.wg.Go(func() { s.awaitOwnerExit(name) })
		}
	}
	return found
}

// awaitOwnerExit waits until an outbox's owner exits, then claims the outbox if it still exists (usually it does not).
func (s *Session) awaitOwnerExit(name string) {
	if !s.opt.ClaimOutbox(s.ctx, name, true) {
		return
	}
	s.opt.Area.Refresh()
	_, exists := s.opt.Area.Load(name)
	s.mu.Lock()
	s.persist.otherOutboxes[name] = orphanDone
	if exists {
		s.persist.otherOutboxes[name] = orphanClaimed
	}
	s.mu.Unlock()
	if exists {
		s.Redial()
	}
}

var errNoOutbox = errors.New("outbox not found")

// importOutbox loads a saved outbox into the replica. An unreadable outbox is left for a version that can read it, and
// one that does not fit is left until there is space.
func (s *Session) importOutbox(name string) error {
	data, ok := s.opt.Area.Load(name)
	if !ok {
		return errNoOutbox
	}
	s.mu.Lock()
	_, err := s.replica.ImportOutbox(data)
	if err == nil {
		for _, p := range s.replica.Pending() {
			if name, ok := protocol.ParseStream(p.Stream); ok && !name.IsTasks() {
				s.knownMeetings[name.Meeting] = true
			}
		}
	}
	s.mu.Unlock()
	if errors.Is(err, replica.ErrOtherRoom) {
		_ = s.opt.Area.Delete(name)
	}
	return err
}

// adoptOrphans imports the claimed outboxes. It must be called while disconnected.
func (s *Session) adoptOrphans() {
	changed := false
	for _, name := range s.claimedOrphans() {
		now := orphanDone
		switch err := s.importOutbox(name); {
		case err == nil:
			now, changed = orphanAdopted, true
		case errors.Is(err, replica.ErrOutboxFull):
			now = orphanDeferred
		}
		s.mu.Lock()
		s.persist.otherOutboxes[name] = now
		s.mu.Unlock()
	}
	if !changed {
		return
	}
	s.mu.Lock()
	s.persist.markOutboxDirty()
	trySignal(s.wakePersist)
	s.rebuildView()
	s.mu.Unlock()
	s.notifyChanged()
}

// claimedOrphans lists the outboxes that are ready to be adopted.
func (s *Session) claimedOrphans() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append(s.persist.outboxesIn(orphanClaimed), s.persist.outboxesIn(orphanDeferred)...)
}

// deleteAdopted deletes adopted outboxes after their commands were saved in our own. Only persistLoop calls it.
func (s *Session) deleteAdopted(names []string) error {
	var errs []error
	for _, name := range names {
		errs = append(errs, s.opt.Area.Delete(name))
	}
	return errors.Join(errs...)
}
