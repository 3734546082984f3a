package session

import (
	"context"
	"errors"
	"maps"
	"strings"
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Cache records of the replica.
const (
	roomRecordName      = "room"
	meetingRecordPrefix = "meeting/" // followed by the meeting ID
)

// IsMeetingCached reports whether the cache area contains the meeting.
func IsMeetingCached(a *cache.Area, meetingID string) bool {
	_, ok := a.LoadRecord(meetingRecordPrefix + meetingID)
	return ok
}

// stateSaveDelay is the longest delay before the meeting state is saved. A delay is safe, because the server can send
// the state again.
const stateSaveDelay = time.Second

// stateStore keeps the session's state in the cache, so that the next session can start offline.
type stateStore struct {
	area        *cache.Area
	replica     *localReplica
	conn        *Connection
	meetingList *MeetingList
	restore     *RestoreTracker
	outbox      *outboxStore
	retention   *documentRetention
	failures    *saveFailures
	wake        signal

	mu *sync.Mutex // the session lock
	// dirtyMeetings holds the IDs of changed meetings; "" stands for the room.
	dirtyMeetings    map[string]bool
	meetingListDirty bool // the meeting list or the restore report needs saving
	// saveImmediately means that the next save must not be delayed, because cached data has to be deleted.
	saveImmediately bool
	// deferDocumentDeletion means that some cached meeting state was unreadable, for example because another client
	// version wrote it. Without that state the session cannot tell which documents are still needed, so it deletes none
	// until the server has sent the state again.
	deferDocumentDeletion bool
}

// load loads what the previous session saved. All of it is optional: unreadable records are discarded.
func (s *stateStore) load() {
	for _, name := range append([]string{roomRecordName}, s.area.RecordNames(meetingRecordPrefix)...) {
		data, ok := s.area.LoadRecord(name)
		if !ok {
			continue
		}

		if _, err := s.replica.Import(data); err != nil {
			_ = s.area.DeleteRecord(name)
			s.deferDocumentDeletion = true
			continue
		}

		if id, ok := strings.CutPrefix(name, meetingRecordPrefix); ok {
			s.replica.addKnownMeeting(id)
		}
	}

	s.outbox.load()
	s.meetingList.loadRecords(s.area)
	s.restore.loadRecords(s.area)
}

// pruneAfterLoad deletes the cached documents that the loaded state does not allow. Derive the rules of the files first,
// because a watermarked file is cached under another name.
func (s *stateStore) pruneAfterLoad() {
	if !s.deferDocumentDeletion {
		s.retention.prune()
	}
}

// requestSave wakes run, which saves what has changed and updates which documents the cache keeps.
func (s *stateStore) requestSave() { s.wake.send() }

// markDirty records that a stream's state needs saving. The caller holds the session lock.
func (s *stateStore) markDirty(stream string) {
	// Shared annotation layers are not saved in the cache. The server sends them again at the next subscription.
	if name, ok := protocol.ParseStream(stream); ok && name.Kind != meeting.StreamInk {
		s.dirtyMeetings[name.Meeting] = true
	}
}

// markUrgent makes the next save happen without a delay. The caller holds the session lock.
func (s *stateStore) markUrgent() { s.saveImmediately = true }

// requestMeetingListSave records that the meeting list or the restore report changed. The caller holds the session lock.
func (s *stateStore) requestMeetingListSave() {
	s.meetingListDirty = true
	s.requestSave()
}

// addToView fills in whether saving fails. The caller holds the session lock.
func (s *stateStore) addToView(v *View) { v.CacheFailing = s.failures.isFailing() }

// run writes changes to the cache: commands immediately, everything else after a short delay.
func (s *stateStore) run(ctx context.Context) {
	var soon <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			s.outbox.save(false)
			s.saveStates()
			s.outbox.save(true)
			return
		case <-s.wake:
		case <-soon:
			soon = nil
			s.saveStates()
			s.outbox.save(true)
			continue
		}

		s.outbox.save(false)
		s.mu.Lock()
		urgent := s.saveImmediately
		dirty := len(s.dirtyMeetings) > 0 || s.meetingListDirty || s.outbox.needsCleanup()
		s.saveImmediately = false
		s.deferDocumentDeletion = s.deferDocumentDeletion && s.conn.currentState() != ConnLive
		hold := s.deferDocumentDeletion
		s.mu.Unlock()

		if !hold {
			s.retention.prune()
		}

		if urgent {
			s.saveStates()
			s.outbox.save(true)
		} else if dirty && soon == nil {
			soon = time.After(stateSaveDelay)
		}
	}
}

// saveStates saves the room, meetings and meeting list if they changed.
func (s *stateStore) saveStates() {
	s.mu.Lock()
	records := map[string][]byte{}
	var errs []error
	dirty := s.dirtyMeetings
	listed := s.meetingListDirty
	of := s.replica.current()

	for id := range dirty {
		name, data, err := s.encodeStateRecord(id)
		records[name] = data
		errs = append(errs, err)
	}

	if s.meetingListDirty {
		errs = append(errs, s.meetingList.encodeRecords(records), s.restore.encodeRecords(records))
	}

	s.dirtyMeetings = map[string]bool{}
	s.meetingListDirty = false
	settled := s.replica.CompletedCommandCount()
	s.mu.Unlock()

	for name, data := range records {
		if data == nil {
			errs = append(errs, s.area.DeleteRecord(name))
		} else {
			errs = append(errs, s.area.SaveRecord(name, data))
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if err := errors.Join(errs...); err == nil || errors.Is(err, cache.ErrNotRetained) {
		if s.replica.current() == of {
			of.DiscardCompletedCommands(settled)
		}
	} else { // retry on the next change
		maps.Copy(s.dirtyMeetings, dirty)
		s.meetingListDirty = s.meetingListDirty || listed
	}

	if len(records) > 0 {
		s.failures.record(dataKindMeetingStates, errors.Join(errs...))
	}
}

// encodeStateRecord returns the cache record of a meeting, or of the room if meetingID is "". data is nil if there is
// no state.
func (s *stateStore) encodeStateRecord(meetingID string) (name string, data []byte, err error) {
	if meetingID == "" {
		data, err = s.replica.ExportRoom()
		return roomRecordName, data, err
	}
	if _, ok := s.replica.ConfirmedMeeting(meetingID); ok {
		data, err = s.replica.ExportMeeting(meetingID)
	}
	return meetingRecordPrefix + meetingID, data, err
}
