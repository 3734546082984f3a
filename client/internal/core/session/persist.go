package session

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// RecordOutbox is the name of the cache record with the pending commands. The record exists only while commands are
// pending. When several client instances share a device, it is the prefix of their outbox names.
const RecordOutbox = "outbox"

// Cache record names.
const (
	recordRoom           = "room"
	recordMeetingList    = "list"
	recordSubmissionsDue = "hand-in"
	recordOtherRooms     = "elsewhere"
	recordRestoreReport  = "restored"
	recordMeeting        = "meeting/" // followed by the meeting ID
)

// IsMeetingCached reports whether the cache area contains the meeting.
func IsMeetingCached(a *cache.Area, meetingID string) bool {
	_, ok := a.Load(recordMeeting + meetingID)
	return ok
}

// restoreRecord is the saved form of the meeting list's epoch and the restore report.
type restoreRecord struct {
	Epoch string `json:"epoch"`
	RestoreReport
}

// stateSaveDelay is the longest delay before saving state that the server could send again.
const stateSaveDelay = time.Second

// persistState tracks what still has to be written to the cache.
type persistState struct {
	outboxSeq uint64 // sequence number of the last outbox change
	savedSeq  uint64 // sequence number of the last saved change
	// hasFinishedCommands means that the saved outbox still contains completed or rejected commands. Completed ones
	// are removed once the states with their effects are saved.
	hasFinishedCommands bool
	// dirtyMeetings holds the IDs of changed meetings; "" stands for the room.
	dirtyMeetings map[string]bool
	listDirty     bool // the meeting list needs saving
	// saveImmediately means that the next save must not be delayed, because cached data has to be deleted.
	saveImmediately bool
	failedSaves     map[string]bool          // kinds of data whose last save failed
	otherOutboxes   map[string]adoptionState // outboxes of other client instances, by name
	// deferCleanup means that some cached state was unreadable (e.g. written by another version). Documents are not
	// deleted until the server has sent the state again.
	deferCleanup bool
}

func newPersistState() persistState {
	return persistState{dirtyMeetings: map[string]bool{}, failedSaves: map[string]bool{}, otherOutboxes: map[string]adoptionState{}}
}

// outboxesIn returns the sorted names of the other outboxes that are in the given state.
func (k *persistState) outboxesIn(state adoptionState) (names []string) {
	for name, now := range k.otherOutboxes {
		if now == state {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func (k *persistState) markOutboxDirty() { k.outboxSeq++ }

func (k *persistState) markDirty(stream string) {
	// Shared layers are not cached; the server sends them again.
	if name, ok := protocol.ParseStream(stream); ok && name.Document == "" {
		k.dirtyMeetings[name.Meeting] = true
	}
}

// loadFromCache loads what the previous session saved. All of it is optional: unreadable records are discarded.
func (s *Session) loadFromCache() {
	for _, name := range append([]string{recordRoom}, s.opt.Area.Records(recordMeeting)...) {
		data, ok := s.opt.Area.Load(name)
		if !ok {
			continue
		}
		if _, err := s.replica.Import(data); err != nil {
			_ = s.opt.Area.Delete(name)
			s.persist.deferCleanup = true
			continue
		}
		if id, ok := strings.CutPrefix(name, recordMeeting); ok {
			s.knownMeetings[id] = true
		}
	}
	s.persist.hasFinishedCommands = s.importOutbox(s.opt.OutboxName) == nil // other instances' outboxes are adopted before the first connection
	if data, ok := s.opt.Area.Load(recordMeetingList); ok {
		s.listLoaded = json.Unmarshal(data, &s.meetingList) == nil
	}
	if data, ok := s.opt.Area.Load(recordSubmissionsDue); ok {
		_ = json.Unmarshal(data, &s.submissionsDue) // errors are ignored, because the server sends this list again
	}
	if data, ok := s.opt.Area.Load(recordOtherRooms); ok {
		_ = json.Unmarshal(data, &s.otherRooms) // the server sends this list again too
	}
	if data, ok := s.opt.Area.Load(recordRestoreReport); ok {
		var saved restoreRecord
		if json.Unmarshal(data, &saved) == nil {
			s.listEpoch, s.restoreReport = saved.Epoch, saved.RestoreReport
		}
	}
	if data, ok := s.opt.Area.Load(recordEdition); ok {
		s.editions.restore(data)
	}
	if !s.persist.deferCleanup {
		s.pruneDocuments()
	}
}

// persistLoop writes changes to the cache: commands immediately, everything else after a short delay.
func (s *Session) persistLoop() {
	var soon <-chan time.Time
	for {
		select {
		case <-s.ctx.Done():
			s.saveOutbox(false)
			s.saveStates()
			s.saveOutbox(true)
			return
		case <-s.wakePersist:
		case <-soon:
			soon = nil
			s.saveStates()
			s.saveOutbox(true)
			continue
		}
		s.saveOutbox(false)
		s.mu.Lock()
		urgent, dirty := s.persist.saveImmediately, len(s.persist.dirtyMeetings) > 0 || s.persist.listDirty || s.persist.hasFinishedCommands
		s.persist.saveImmediately = false
		s.persist.deferCleanup = s.persist.deferCleanup && s.connState != Live
		hold := s.persist.deferCleanup
		s.mu.Unlock()
		if !hold {
			s.pruneDocuments()
		}
		if urgent {
			s.saveStates()
			s.saveOutbox(true)
		} else if dirty && soon == nil {
			soon = time.After(stateSaveDelay)
		}
	}
}

// saveOutbox saves the pending commands and releases them for sending, even if the save fails. With includeRemovals
// set, it also saves when commands were only removed.
func (s *Session) saveOutbox(includeRemovals bool) {
	s.mu.Lock()
	n, count := s.persist.outboxSeq, s.replica.PendingCount()+s.replica.CompletedCommandCount()
	if n == s.persist.savedSeq && !(includeRemovals && s.persist.hasFinishedCommands) {
		s.mu.Unlock()
		return
	}
	s.persist.hasFinishedCommands = s.replica.CompletedCommandCount() > 0 // removed once the states are saved
	data, err := s.replica.ExportOutbox()
	adopted := s.persist.outboxesIn(orphanAdopted)
	s.mu.Unlock()
	if count == 0 {
		err = s.opt.Area.Delete(s.opt.OutboxName)
	} else if err == nil {
		err = s.opt.Area.Save(s.opt.OutboxName, data)
	}
	if err == nil {
		err = s.deleteAdopted(adopted)
	}
	s.mu.Lock()
	if err == nil {
		for _, name := range adopted {
			s.persist.otherOutboxes[name] = orphanDone
		}
	} else {
		s.persist.hasFinishedCommands = true // the saved outbox may be stale; retry on the next change
	}
	s.persist.savedSeq = n
	s.recordSaveResult(dataKindOutbox, err)
	if s.conn != nil {
		trySignal(s.conn.wake)
	}
	again := s.persist.outboxSeq != n
	s.mu.Unlock()
	if again {
		trySignal(s.wakePersist)
	}
}

// Kinds of data whose save failures are tracked separately.
const (
	dataKindOutbox = "outbox"
	dataKindStates = "states"
	dataKindParts  = "parts"
)

// recordSaveResult records whether saving one kind of data succeeded. The caller holds s.mu.
func (s *Session) recordSaveResult(dataKind string, err error) {
	failure := err != nil && !errors.Is(err, cache.ErrNotRetained)
	if failure == s.persist.failedSaves[dataKind] {
		return
	}
	if failure {
		s.persist.failedSaves[dataKind] = true
	} else {
		delete(s.persist.failedSaves, dataKind)
	}
	s.rebuildView()
	s.wg.Go(s.notifyChanged) // asynchronous, because the caller may hold other locks
}

// saveStates saves the room, meetings and meeting list if they changed.
func (s *Session) saveStates() {
	s.mu.Lock()
	records := map[string][]byte{}
	var errs []error
	dirty, listed, of := s.persist.dirtyMeetings, s.persist.listDirty, s.replica
	for id := range dirty {
		name, data, err := s.export(id)
		records[name] = data
		errs = append(errs, err)
	}
	if s.persist.listDirty {
		data, err := json.Marshal(s.meetingList)
		records[recordMeetingList] = data
		if records[recordSubmissionsDue] = nil; len(s.submissionsDue) > 0 {
			records[recordSubmissionsDue], _ = json.Marshal(s.submissionsDue) // only strings and times, so it cannot fail
		}
		if records[recordOtherRooms] = nil; len(s.otherRooms) > 0 {
			records[recordOtherRooms], _ = json.Marshal(s.otherRooms)
		}
		before, bad := json.Marshal(restoreRecord{s.listEpoch, s.restoreReport})
		records[recordRestoreReport] = before
		errs = append(errs, err, bad)
	}
	s.persist.dirtyMeetings, s.persist.listDirty = map[string]bool{}, false
	settled := s.replica.CompletedCommandCount()
	s.mu.Unlock()
	for name, data := range records {
		if data == nil {
			errs = append(errs, s.opt.Area.Delete(name))
		} else {
			errs = append(errs, s.opt.Area.Save(name, data))
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := errors.Join(errs...); err == nil || errors.Is(err, cache.ErrNotRetained) {
		if s.replica == of {
			of.DiscardCompletedCommands(settled)
		}
	} else { // retry on the next change
		maps.Copy(s.persist.dirtyMeetings, dirty)
		s.persist.listDirty = s.persist.listDirty || listed
	}
	if len(records) > 0 {
		s.recordSaveResult(dataKindStates, errors.Join(errs...))
	}
}

// export returns the cache record of a meeting, or of the room if meetingID is "". data is nil if there is no state.
func (s *Session) export(meetingID string) (name string, data []byte, err error) {
	if meetingID == "" {
		data, err = s.replica.ExportRoom()
		return recordRoom, data, err
	}
	if _, ok := s.replica.ConfirmedMeeting(meetingID); ok {
		data, err = s.replica.ExportMeeting(meetingID)
	}
	return recordMeeting + meetingID, data, err
}

// resetReplica replaces the replica with an empty one that retains only the pending commands.
func (s *Session) resetReplica() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.replica.DiscardCompletedCommands(s.replica.CompletedCommandCount())
	outbox, err := s.replica.ExportOutbox()
	fresh := replica.New(replica.Options{Person: s.opt.Me.ID, Client: s.opt.DeviceID, Program: s.opt.ClientVersion})
	if err == nil {
		_, err = fresh.ImportOutbox(outbox)
	}
	if err != nil {
		return
	}
	s.replica = fresh
	for id := range s.subscribed {
		fresh.Open(id)
		fresh.OpenNotes(id)
	}
	for id, layerID := range s.ink.layers {
		fresh.OpenLayer(id, layerID)
	}
	if s.tasksSubscribed {
		fresh.OpenTasks()
	}
	s.rebuildView()
}

// wantedDocuments lists the documents that the user may have cached: every version of every document in every known
// meeting.
func (s *Session) wantedDocuments() (docs documentHashes) {
	for id := range s.knownMeetings {
		confirmed, _ := s.replica.ConfirmedMeeting(id)
		predicted, _ := s.replica.Meeting(id)
		for _, m := range []meeting.State{confirmed, predicted} {
			for _, content := range m.Contents {
				for _, d := range content.Documents {
					for _, v := range d.Versions {
						docs.all = append(docs.all, v.Hash)
						if s.subscribed[id] {
							docs.open = append(docs.open, v.Hash)
						}
					}
				}
			}
		}
	}
	return docs
}

type documentHashes struct{ all, open []string }

// pruneDocuments deletes cached documents that the user may no longer have. Calls are serialised, so an older list
// never overwrites a newer one.
func (s *Session) pruneDocuments() {
	s.pruneMu.Lock()
	defer s.pruneMu.Unlock()
	s.mu.Lock()
	docs := s.wantedDocuments()
	s.mu.Unlock()
	slices.Sort(docs.all)
	err := s.opt.Area.Retain(slices.Compact(docs.all))
	s.opt.Area.Protect(docs.open)
	if err != nil {
		s.mu.Lock()
		s.persist.saveImmediately = true // retry on the next change
		s.mu.Unlock()
	}
}

// storePart caches a document part. If the cache does not know the document yet, it updates the retained list and
// retries.
func (s *Session) storePart(p docPart, edition int64, data []byte) error {
	err := s.opt.Area.Put(p.ref.Hash, p.cacheName(edition), data)
	if errors.Is(err, cache.ErrNotRetained) {
		s.pruneDocuments()
		err = s.opt.Area.Put(p.ref.Hash, p.cacheName(edition), data)
	}
	if before := s.editions.previous.Load(); err == nil && before != edition {
		_ = s.opt.Area.DeletePart(p.ref.Hash, p.cacheName(before)) // the new edition replaces this part
	}
	return err
}
