package session

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// OutboxRecordName is the name of the cache record that contains the pending commands. The record exists only while
// commands are pending. When several client instances (browser tabs) share a device, each has a separate record whose
// name starts with OutboxRecordName.
const OutboxRecordName = "outbox"

// Cache record names.
const (
	roomRecordName           = "room"
	meetingListRecordName    = "meeting-list"
	submissionsDueRecordName = "submissions-due"
	nonMeetingsRecordName    = "non-meetings"
	otherRoomsRecordName     = "other-rooms"
	restoreReportRecordName  = "restore-report"
	meetingRecordPrefix      = "meeting/" // followed by the meeting ID
)

// IsMeetingCached reports whether the cache area contains the meeting.
func IsMeetingCached(a *cache.Area, meetingID string) bool {
	_, ok := a.LoadRecord(meetingRecordPrefix + meetingID)
	return ok
}

// savedRestoreReport is the cache record that stores two values: the report of data lost in a restore from backup, and
// the server's epoch. The epoch is an ID that changes whenever the server is restored from a backup.
type savedRestoreReport struct {
	Epoch string `json:"epoch"`
	RestoreReport
}

// stateSaveDelay is the longest delay before the meeting state is saved. A delay is safe, because the server can send
// the state again.
const stateSaveDelay = time.Second

// unsavedChanges tracks what still has to be written to the cache.
type unsavedChanges struct {
	outboxSeq      uint64 // sequence number of the last outbox change
	savedOutboxSeq uint64 // sequence number of the last saved change
	// hasFinishedCommands is true if the saved outbox still contains commands that the server has completed or
	// rejected. A completed command is removed from the outbox only after the meeting state that contains its effect
	// has been saved.
	hasFinishedCommands bool
	// dirtyMeetings holds the IDs of changed meetings; "" stands for the room.
	dirtyMeetings    map[string]bool
	meetingListDirty bool // the meeting list needs saving
	// saveImmediately means that the next save must not be delayed, because cached data has to be deleted.
	saveImmediately       bool
	saveFailedByDataKind  map[string]bool                // kinds of data whose last save failed
	adoptionStateByOutbox map[string]outboxAdoptionState // outboxes of other client instances, by name
	// deferDocumentDeletion means that some cached meeting state was unreadable, for example because another client
	// version wrote it. Without that state the session cannot tell which documents are still needed, so it deletes none
	// until the server has sent the state again.
	deferDocumentDeletion bool
}

func newUnsavedChanges() unsavedChanges {
	return unsavedChanges{
		dirtyMeetings:         map[string]bool{},
		saveFailedByDataKind:  map[string]bool{},
		adoptionStateByOutbox: map[string]outboxAdoptionState{},
	}
}

// outboxNamesInState returns the sorted names of the outboxes of other browser tabs that are in the given adoption
// state.
func (k *unsavedChanges) outboxNamesInState(state outboxAdoptionState) (names []string) {
	for name, now := range k.adoptionStateByOutbox {
		if now == state {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func (k *unsavedChanges) markOutboxDirty() { k.outboxSeq++ }

func (k *unsavedChanges) markDirty(stream string) {
	// Shared annotation layers are not saved in the cache. The server sends them again at the next subscription.
	if name, ok := protocol.ParseStream(stream); ok && name.Kind != meeting.StreamInk {
		k.dirtyMeetings[name.Meeting] = true
	}
}

// loadFromCache loads what the previous session saved. All of it is optional: unreadable records are discarded.
func (s *Session) loadFromCache() {
	for _, name := range append([]string{roomRecordName}, s.opt.UserCache.RecordNames(meetingRecordPrefix)...) {
		data, ok := s.opt.UserCache.LoadRecord(name)
		if !ok {
			continue
		}

		if _, err := s.replica.Import(data); err != nil {
			_ = s.opt.UserCache.DeleteRecord(name)
			s.cacheSaveState.deferDocumentDeletion = true
			continue
		}

		if id, ok := strings.CutPrefix(name, meetingRecordPrefix); ok {
			s.knownMeetingIDs[id] = true
		}
	}

	// other instances' outboxes are adopted before the first connection
	s.cacheSaveState.hasFinishedCommands = s.importOutbox(s.opt.OutboxName) == nil
	// The server sends these lists again, so an unreadable record does no harm.
	s.meetingListLoaded = s.opt.UserCache.LoadJSON(meetingListRecordName, &s.meetingList)
	s.opt.UserCache.LoadJSON(submissionsDueRecordName, &s.submissionsDue)
	s.opt.UserCache.LoadJSON(nonMeetingsRecordName, &s.nonMeetings)
	s.opt.UserCache.LoadJSON(otherRoomsRecordName, &s.otherRoomMeetings)

	var saved savedRestoreReport
	if s.opt.UserCache.LoadJSON(restoreReportRecordName, &saved) {
		s.meetingListEpoch = saved.Epoch
		s.restoreReport = saved.RestoreReport
	}

	s.opt.UserCache.LoadJSON(offlineFoldersRecordName, &s.offlineFolders) // if it is unreadable, the user can choose again
	if data, ok := s.opt.UserCache.LoadRecord(rendererVersionRecordName); ok {
		s.rendererVersions.restore(data)
	}
	if !s.cacheSaveState.deferDocumentDeletion {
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
		case <-s.wakePersistLoop:
		case <-soon:
			soon = nil
			s.saveStates()
			s.saveOutbox(true)
			continue
		}

		s.saveOutbox(false)
		s.mu.Lock()
		urgent := s.cacheSaveState.saveImmediately
		dirty := len(s.cacheSaveState.dirtyMeetings) > 0 || s.cacheSaveState.meetingListDirty || s.cacheSaveState.hasFinishedCommands
		s.cacheSaveState.saveImmediately = false
		s.cacheSaveState.deferDocumentDeletion = s.cacheSaveState.deferDocumentDeletion && s.connState != ConnLive
		hold := s.cacheSaveState.deferDocumentDeletion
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

// saveOutbox saves the pending commands and then allows them to be sent, even if the save fails. If the only change is
// that commands were removed, it saves the outbox only when includeRemovals is set.
func (s *Session) saveOutbox(includeRemovals bool) {
	s.mu.Lock()
	n := s.cacheSaveState.outboxSeq
	count := s.replica.PendingCount() + s.replica.CompletedCommandCount()

	if n == s.cacheSaveState.savedOutboxSeq && !(includeRemovals && s.cacheSaveState.hasFinishedCommands) {
		s.mu.Unlock()
		return
	}

	s.cacheSaveState.hasFinishedCommands = s.replica.CompletedCommandCount() > 0 // removed once the states are saved
	data, err := s.replica.ExportOutbox()
	adopted := s.cacheSaveState.outboxNamesInState(outboxAdopted)
	s.mu.Unlock()

	if count == 0 {
		err = s.opt.UserCache.DeleteRecord(s.opt.OutboxName)
	} else if err == nil {
		err = s.opt.UserCache.SaveRecord(s.opt.OutboxName, data)
	}

	if err == nil {
		err = s.deleteAdoptedOutboxes(adopted)
	}

	s.mu.Lock()
	if err == nil {
		for _, name := range adopted {
			s.cacheSaveState.adoptionStateByOutbox[name] = outboxAdoptionDone
		}
	} else {
		s.cacheSaveState.hasFinishedCommands = true // the saved outbox may be stale; retry on the next change
	}

	s.cacheSaveState.savedOutboxSeq = n
	s.recordSaveResult(dataKindOutbox, err)
	if s.conn != nil {
		trySignal(s.conn.messageQueued)
	}

	again := s.cacheSaveState.outboxSeq != n
	s.mu.Unlock()
	if again {
		trySignal(s.wakePersistLoop)
	}
}

// Kinds of data whose save failures are tracked separately.
const (
	dataKindOutbox        = "outbox"
	dataKindMeetingStates = "states"
	dataKindDocumentParts = "parts"
)

// recordSaveResult records whether saving one kind of data succeeded. The caller holds s.mu.
func (s *Session) recordSaveResult(dataKind string, err error) {
	failure := err != nil && !errors.Is(err, cache.ErrNotRetained)
	if failure == s.cacheSaveState.saveFailedByDataKind[dataKind] {
		return
	}

	if failure {
		s.cacheSaveState.saveFailedByDataKind[dataKind] = true
	} else {
		delete(s.cacheSaveState.saveFailedByDataKind, dataKind)
	}

	s.rebuildView()
	s.wg.Go(s.notifyChanged) // asynchronous, because the caller may hold other locks
}

// saveStates saves the room, meetings and meeting list if they changed.
func (s *Session) saveStates() {
	s.mu.Lock()
	records := map[string][]byte{}
	var errs []error
	dirty := s.cacheSaveState.dirtyMeetings
	listed := s.cacheSaveState.meetingListDirty
	of := s.replica

	for id := range dirty {
		name, data, err := s.encodeStateRecord(id)
		records[name] = data
		errs = append(errs, err)
	}

	if s.cacheSaveState.meetingListDirty {
		data, err := json.Marshal(s.meetingList)
		records[meetingListRecordName] = data

		records[submissionsDueRecordName] = nil
		if len(s.submissionsDue) > 0 {
			records[submissionsDueRecordName], _ = json.Marshal(s.submissionsDue) // only strings and times, so it cannot fail
		}

		records[nonMeetingsRecordName] = nil
		if len(s.nonMeetings) > 0 {
			records[nonMeetingsRecordName], _ = json.Marshal(s.nonMeetings)
		}

		records[otherRoomsRecordName] = nil
		if len(s.otherRoomMeetings) > 0 {
			records[otherRoomsRecordName], _ = json.Marshal(s.otherRoomMeetings)
		}

		before, bad := json.Marshal(savedRestoreReport{s.meetingListEpoch, s.restoreReport})
		records[restoreReportRecordName] = before
		errs = append(errs, err, bad)
	}

	s.cacheSaveState.dirtyMeetings = map[string]bool{}
	s.cacheSaveState.meetingListDirty = false
	settled := s.replica.CompletedCommandCount()
	s.mu.Unlock()

	for name, data := range records {
		if data == nil {
			errs = append(errs, s.opt.UserCache.DeleteRecord(name))
		} else {
			errs = append(errs, s.opt.UserCache.SaveRecord(name, data))
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if err := errors.Join(errs...); err == nil || errors.Is(err, cache.ErrNotRetained) {
		if s.replica == of {
			of.DiscardCompletedCommands(settled)
		}
	} else { // retry on the next change
		maps.Copy(s.cacheSaveState.dirtyMeetings, dirty)
		s.cacheSaveState.meetingListDirty = s.cacheSaveState.meetingListDirty || listed
	}

	if len(records) > 0 {
		s.recordSaveResult(dataKindMeetingStates, errors.Join(errs...))
	}
}

// encodeStateRecord returns the cache record of a meeting, or of the room if meetingID is "". data is nil if there is
// no state.
func (s *Session) encodeStateRecord(meetingID string) (name string, data []byte, err error) {
	if meetingID == "" {
		data, err = s.replica.ExportRoom()
		return roomRecordName, data, err
	}
	if _, ok := s.replica.ConfirmedMeeting(meetingID); ok {
		data, err = s.replica.ExportMeeting(meetingID)
	}
	return meetingRecordPrefix + meetingID, data, err
}

// resetReplica discards the device's copy of the server's state (the replica) and starts with an empty copy. Only the
// pending commands are kept.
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
	for id := range s.subscribedMeetingIDs {
		fresh.OpenMeeting(id)
		fresh.OpenNotes(id)
	}

	for id, layerID := range s.ink.subscribedLayerByMeeting {
		fresh.OpenLayer(id, layerID)
	}

	if s.tasksSubscribed {
		fresh.OpenTasks()
	}

	s.rebuildView()
}

// documentsToRetain lists the documents that are allowed to stay in the user's cache: every version of every document
// in every known meeting.
func (s *Session) documentsToRetain() (docs documentHashes) {
	for id := range s.knownMeetingIDs {
		confirmed, _ := s.replica.ConfirmedMeeting(id)
		predicted, _ := s.replica.Meeting(id)
		for _, m := range []meeting.State{confirmed, predicted} {
			hashes := fileHashes(m, s.opt.Me.ID)
			docs.all = append(docs.all, hashes...)
			if s.subscribedMeetingIDs[id] && !meeting.IsShelfID(id) {
				docs.open = append(docs.open, hashes...)
			}
		}

		if meeting.IsShelfID(id) {
			docs.open = append(docs.open, fileHashes(s.prefetchedPartOfShelf(id), s.opt.Me.ID)...)
		}
	}

	return docs
}

// fileHashes lists the files of a meeting's loaded items, and of the official documents that the person may read.
func fileHashes(m meeting.State, who meeting.PersonID) (out []string) {
	for _, content := range m.Contents {
		for _, d := range content.Documents {
			for _, v := range d.Versions {
				out = append(out, v.Hash)
			}
		}
	}

	for _, v := range m.ReadableOfficialVersions(who) {
		for _, f := range v.Files() {
			out = append(out, f.Hash)
		}
	}

	return out
}

type documentHashes struct{ all, open []string }

// pruneDocuments deletes the cached documents that the user is no longer allowed to read. Calls run one at a time, so
// that an older list of allowed documents never overwrites a newer list.
func (s *Session) pruneDocuments() {
	s.pruneMu.Lock()
	defer s.pruneMu.Unlock()

	s.mu.Lock()
	docs := s.documentsToRetain()
	docs.all = slices.DeleteFunc(docs.all, s.isErased)
	docs.all = s.cacheKeys(docs.all)
	docs.open = s.cacheKeys(docs.open)
	s.mu.Unlock()
	slices.Sort(docs.all)
	_ = s.opt.UserCache.RetainOnlyDocuments(slices.Compact(docs.all)) // the cache retries a failed deletion
	s.opt.UserCache.ProtectFromEviction(docs.open)
}

// cacheDocumentPart caches a document part. If the cache rejects the document as unknown, cacheDocumentPart updates
// the cache's list of allowed documents and retries.
func (s *Session) cacheDocumentPart(p documentPart, renderVersion int64, data []byte) error {
	err := s.opt.UserCache.PutDocumentPart(p.rules.cacheKey(p.ref.Hash), p.cacheName(renderVersion), data)
	if errors.Is(err, cache.ErrNotRetained) {
		s.pruneDocuments()
		err = s.opt.UserCache.PutDocumentPart(p.rules.cacheKey(p.ref.Hash), p.cacheName(renderVersion), data)
	}

	if before := s.rendererVersions.previous.Load(); err == nil && p.cacheName(before) != p.cacheName(renderVersion) {
		// the part from the new renderer version replaces this one
		_ = s.opt.UserCache.DeleteDocumentPart(p.rules.cacheKey(p.ref.Hash), p.cacheName(before))
	}

	return err
}
