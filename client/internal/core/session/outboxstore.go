package session

import (
	"errors"
	"sync"

	"phonghop/client/internal/core/cache"
	"phonghop/client/replica"
)

// OutboxRecordName is the name of the cache record that contains the pending commands. The record exists only while
// commands are pending. When several client instances (browser tabs) share a device, each has a separate record whose
// name starts with OutboxRecordName.
const OutboxRecordName = "outbox"

// outboxStore keeps the pending commands in the cache. The goroutine of the stateStore calls save.
type outboxStore struct {
	area       *cache.Area
	recordName string
	replica    *localReplica
	conn       *Connection
	orphans    *orphanAdopter
	failures   *saveFailures
	saveDue    signal

	mu              *sync.Mutex // the session lock
	lastChange      uint64      // sequence number of the last outbox change
	lastSavedChange uint64      // sequence number of the last saved change
	// hasFinishedCommands is true if the saved outbox still contains commands that the server has completed or
	// rejected. A completed command is removed from the outbox only after the meeting state that contains its effect
	// has been saved.
	hasFinishedCommands bool
}

// load imports the commands that the previous session saved. Other instances' outboxes are adopted before the first
// connection.
func (o *outboxStore) load() {
	o.hasFinishedCommands = importOutbox(o.mu, o.replica, o.area, o.recordName) == nil
}

// seq returns the sequence number of the last change. The caller holds the session lock.
func (o *outboxStore) seq() uint64 { return o.lastChange }

// savedSeq returns the sequence number of the last saved change. The caller holds the session lock.
func (o *outboxStore) savedSeq() uint64 { return o.lastSavedChange }

// needsCleanup reports whether the saved outbox may contain finished commands. The caller holds the session lock.
func (o *outboxStore) needsCleanup() bool { return o.hasFinishedCommands }

// requestSave records that commands were added. The caller holds the session lock.
func (o *outboxStore) requestSave() {
	o.lastChange++
	o.saveDue.send()
}

// recordEffects records how a change of the replica affects the outbox. The caller holds the session lock.
func (o *outboxStore) recordEffects(e replica.Effects) {
	if len(e.DoneCommandIDs)+len(e.RefusedCommands) > 0 || o.replica.CompletedCommandCount() > 0 {
		o.hasFinishedCommands = true
	}
	if e.SaveOutbox {
		o.lastChange++
	}
}

// save saves the pending commands and then allows them to be sent, even if the save fails. If the only change is
// that commands were removed, it saves the outbox only when includeRemovals is set.
func (o *outboxStore) save(includeRemovals bool) {
	o.mu.Lock()
	n := o.lastChange
	count := o.replica.PendingCount() + o.replica.CompletedCommandCount()

	if n == o.lastSavedChange && !(includeRemovals && o.hasFinishedCommands) {
		o.mu.Unlock()
		return
	}

	o.hasFinishedCommands = o.replica.CompletedCommandCount() > 0 // removed once the states are saved
	data, err := o.replica.ExportOutbox()
	adopted := o.orphans.adoptedOutboxNames()
	o.mu.Unlock()

	if count == 0 {
		err = o.area.DeleteRecord(o.recordName)
	} else if err == nil {
		err = o.area.SaveRecord(o.recordName, data)
	}

	if err == nil {
		err = o.orphans.deleteOutboxes(adopted)
	}

	o.mu.Lock()
	if err == nil {
		o.orphans.markDeleted(adopted)
	} else {
		o.hasFinishedCommands = true // the saved outbox may be stale; retry on the next change
	}

	o.lastSavedChange = n
	o.failures.record(dataKindOutbox, err)
	o.conn.sendSavedCommands()

	again := o.lastChange != n
	o.mu.Unlock()
	if again {
		o.saveDue.send()
	}
}

var errNoOutbox = errors.New("outbox not found")

// importOutbox adds the commands of a saved outbox to the session's pending commands. An unreadable outbox stays in the
// cache, because another client version may be able to read it. An outbox with too many commands also stays in the
// cache, until the session has room for them.
func importOutbox(sessionLock *sync.Mutex, r *localReplica, area *cache.Area, name string) error {
	data, ok := area.LoadRecord(name)
	if !ok {
		return errNoOutbox
	}

	sessionLock.Lock()
	err := r.addSavedCommands(data)
	sessionLock.Unlock()

	if errors.Is(err, replica.ErrOtherRoom) {
		_ = area.DeleteRecord(name)
	}

	return err
}
