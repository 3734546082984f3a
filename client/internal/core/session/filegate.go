package session

import (
	"context"
	"encoding/json"
	"errors"
	"iter"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const (
	fileStatesRecordName = "file-states"
	fileStatesRetryDelay = 5 * time.Second
)

// savedFileStates is the cache record that keeps the server's answers in force after a restart without a connection.
type savedFileStates struct {
	// ReportedEpoch is the server's epoch in which the device has reported its stored copies. A restored server may lack their deliveries.
	ReportedEpoch string               `json:"reported_epoch"`
	States        []protocol.FileState `json:"states,omitempty"`
}

// FileGate keeps the states of the device's files up to date, whichever meetings it follows. It deletes the copies that the server
// recalls, and confirms that. See SPEC [A25].
type FileGate struct {
	server      *Server
	area        *cache.Area
	me          meeting.PersonID
	conn        *Connection
	replica     *localReplica
	meetingList *MeetingList
	states      *fileStateTable
	parts       *partCache
	pdfs        *DevicePDFs
	downloads   *downloadCoordinator
	failures    *saveFailures
	update      updateFunc
	onChanged   func() // called with the session lock held, after a state has changed
	onDeleting  func() // see Options.DeletePicture
	wake        signal

	mu       *sync.Mutex // the session lock
	ofServer map[DocumentRef]meeting.FileState
	watched  map[DocumentRef]bool
	// version is the protocol.FileStates.Version whose deletions are all confirmed. answered has the files that were asked about in it.
	version       string
	answered      map[DocumentRef]bool
	listVersion   string // as last seen in the meeting list
	isOutdated    bool   // the server is to be asked about everything again
	reportedEpoch string
	reported      map[protocol.FileCopy]bool // in the report that is under way, or watermarked and reported since
	isUnsaved     bool
}

// MayExport reports whether a part of a file may be kept outside the cache, because nothing restricts the file in any place that the
// device knows. It does not block.
func (g *FileGate) MayExport(hash string) bool { return !g.states.Load().isProtected(hash) }

// Watch keeps the state of a file up to date for the rest of the session. That happens by itself for the files of the subscribed
// meetings, and for those whose info was read.
func (g *FileGate) Watch(r DocumentRef) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.watched[r] {
		g.watched[r] = true
		g.wake.send()
	}
}

// handleRefusal asks for the states again, if the server has refused a file because of a state that the device did not know.
func (g *FileGate) handleRefusal(r DocumentRef, err error) {
	switch meeting.Code(CodeOf(err)) {
	case meeting.DocumentErased, meeting.Recalled, meeting.HeldAfterRestore, meeting.ConfidentialElsewhere,
		meeting.Confidential, protocol.CodeHandlingNotConfirmed:
		g.mu.Lock()
		defer g.mu.Unlock()
		g.watched[r] = true
		g.isOutdated = true
		g.wake.send()
	}
}

// load loads what the previous session saved. Call it before the first derive.
func (g *FileGate) load() {
	var saved savedFileStates
	if !g.area.LoadJSON(fileStatesRecordName, &saved) {
		return
	}

	g.reportedEpoch = saved.ReportedEpoch
	for _, s := range saved.States {
		g.ofServer[DocumentRef(s.FileRef)] = s.FileState
	}
}

// derive recomputes the states after a change of the replica or of the server's answers. The caller holds the session lock.
func (g *FileGate) derive() {
	ofMeetings := map[DocumentRef]meeting.FileState{}
	for id := range g.replica.knownMeetingIDs() {
		m, _ := g.replica.ConfirmedMeeting(id)
		for item := range m.Contents {
			for f := range m.ConfidentialFiles(item) {
				ref := DocumentRef{Meeting: id, Item: item, Hash: f.Hash}
				ofMeetings[ref] = f.FileState.Merge(ofMeetings[ref])
			}
		}
	}

	current := newFileStates(ofMeetings, g.ofServer, g.replica.isSubscribed)
	old := g.states.Load()
	if old == nil {
		g.states.Store(current)
		return
	}

	hashes := current.changedFiles(old)
	if len(hashes) == 0 {
		return
	}

	g.states.Store(current)
	for _, hash := range hashes {
		g.downloads.forgetFile(hash)
		g.pdfs.forgetFailure(hash)
	}
	maps.DeleteFunc(g.reported, func(c protocol.FileCopy, _ bool) bool { return slices.Contains(hashes, c.Hash) })
	g.pdfs.closeAll()
	g.onChanged()
}

// addToView fills in the states. The caller holds the session lock.
func (g *FileGate) addToView(v *View) { v.files = g.states.Load() }

// run asks the server whenever a state may have changed, or the device shows further files.
func (g *FileGate) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-g.wake:
		}

		for g.synchronize(ctx) != nil {
			select {
			case <-ctx.Done():
				return
			case <-time.After(fileStatesRetryDelay):
			}
		}
	}
}

func (g *FileGate) synchronize(ctx context.Context) error {
	for {
		request, ok := g.nextRequest()
		if !ok {
			g.save()
			return nil
		}

		reply, err := Fetch(ctx, g.server, protocol.GetFileStates.With(request))
		if err == nil {
			g.apply(request, reply)
			g.save()
			err = g.deleteAndConfirm(ctx, reply.Delete)
		}
		if err != nil {
			return err
		}

		g.finish(request, reply)
	}
}

// nextRequest returns what the device has to ask. ok is false if that is nothing, or the device is not connected.
func (g *FileGate) nextRequest() (r protocol.FileStatesRequest, ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()

	list := g.meetingList.list
	if !g.replica.IsReady() || list.FileStatesVersion == "" { // the cached list has no version
		return r, false
	}

	isNewVersion := list.FileStatesVersion != g.listVersion && list.FileStatesVersion != g.version
	g.listVersion = list.FileStatesVersion
	if g.isOutdated || isNewVersion {
		g.isOutdated = false
		g.version = ""
		clear(g.answered)
	}

	r.Version = g.version
	for _, ref := range g.wantedFiles() {
		if len(r.Files) < protocol.MaxFilesPerRequest && !g.answered[ref] {
			r.Files = append(r.Files, protocol.FileRef(ref))
		}
	}

	// Before the connection is live, the device may not know the meetings of its stored files.
	if g.reportedEpoch != list.Epoch && g.conn.currentState() == ConnLive {
		if r.Stored = g.unreportedCopies(); len(r.Stored) == 0 {
			g.reportedEpoch = list.Epoch
			g.isUnsaved = true
			maps.DeleteFunc(g.reported, func(c protocol.FileCopy, _ bool) bool { return c.Kind == protocol.CopyClean })
		}
	}
	if len(r.Stored) == 0 && g.conn.currentState() == ConnLive {
		r.Stored = g.unreportedWatermarkedCopies()
	}

	return r, r.Version == "" || len(r.Files) > 0 || len(r.Stored) > 0
}

// wantedFiles lists the files to ask about: those that the device shows, and their other places whose states it has. The server adds
// those that the device has received. The caller holds the session lock.
func (g *FileGate) wantedFiles() []DocumentRef {
	refs := g.watchedFilesAndThoseOf(g.replica.subscribedMeetingIDs())
	if len(g.ofServer) == 0 {
		return refs
	}

	isShown := hashesOf(refs)
	for ref := range g.ofServer {
		if isShown[ref.Hash] {
			refs = append(refs, ref)
		}
	}

	return refs
}

func (g *FileGate) watchedFilesAndThoseOf(meetingIDs iter.Seq[string]) []DocumentRef {
	refs := slices.Collect(maps.Keys(g.watched))
	for id := range meetingIDs {
		m, _ := g.replica.ConfirmedMeeting(id)
		refs = append(refs, filesOf(id, m, g.me)...)
	}
	return refs
}

func hashesOf(refs []DocumentRef) map[string]bool {
	hashes := map[string]bool{}
	for _, ref := range refs {
		hashes[ref.Hash] = true
	}
	return hashes
}

// unreportedCopies lists the next stored copies for the report. The caller holds the session lock.
func (g *FileGate) unreportedCopies() (copies []protocol.FileCopy) {
	isStored := g.area.StoredDocuments()
	for id := range g.replica.knownMeetingIDs() {
		m, _ := g.replica.ConfirmedMeeting(id)
		for _, ref := range filesOf(id, m, g.me) {
			key := g.states.cacheKey(ref)
			c := protocol.FileCopy{FileRef: protocol.FileRef(ref), Kind: protocol.CopyKindUnder(g.states.of(ref).Handling)}
			if isStored(key) && !g.reported[c] && len(copies) < protocol.MaxFilesPerRequest {
				copies = append(copies, c)
			}
		}
	}
	return copies
}

// unreportedWatermarkedCopies lists further places in which a stored watermarked copy can be read. All places of a file share that
// copy, but each has its own recall, and the server knows only the one that it was fetched from. The caller holds the session lock.
func (g *FileGate) unreportedWatermarkedCopies() (copies []protocol.FileCopy) {
	for ref := range g.states.Load().byRef {
		c := protocol.FileCopy{FileRef: protocol.FileRef(ref), Kind: protocol.CopyWatermarked}
		if !g.reported[c] && len(copies) < protocol.MaxFilesPerRequest && g.parts.hasPart(documentInfoPart(ref)) {
			copies = append(copies, c)
		}
	}
	return copies
}

// apply puts the server's answers into force.
func (g *FileGate) apply(request protocol.FileStatesRequest, reply protocol.FileStates) {
	g.mu.Lock()
	states := maps.Clone(g.ofServer)
	for _, ref := range request.Files {
		delete(states, DocumentRef(ref))
	}
	for _, s := range reply.States {
		states[DocumentRef(s.FileRef)] = s.FileState
	}
	if len(states) > 0 { // a file that the device no longer knows is asked about when it appears again
		isKnown := hashesOf(g.watchedFilesAndThoseOf(g.replica.knownMeetingIDs()))
		maps.DeleteFunc(states, func(ref DocumentRef, _ meeting.FileState) bool { return !isKnown[ref.Hash] })
	}
	maps.DeleteFunc(g.answered, func(ref DocumentRef, _ bool) bool { return states[ref] != g.ofServer[ref] })
	isSame := maps.Equal(states, g.ofServer)
	g.mu.Unlock()

	if !isSame {
		g.update(func(*followUpActions) {
			g.ofServer = states
			g.isUnsaved = true
			g.derive()
		})
	}
}

// finish records what a request has settled.
func (g *FileGate) finish(request protocol.FileStatesRequest, reply protocol.FileStates) {
	g.mu.Lock()
	defer g.mu.Unlock()

	if reply.Version != g.version {
		clear(g.answered)
	}
	g.version = reply.Version
	g.isOutdated = g.isOutdated || len(reply.Delete) >= protocol.MaxFilesPerRequest

	for _, ref := range request.Files {
		g.answered[DocumentRef(ref)] = true
	}
	for _, s := range reply.States {
		if _, isKept := g.ofServer[DocumentRef(s.FileRef)]; isKept {
			g.answered[DocumentRef(s.FileRef)] = true
		}
	}
	for _, c := range request.Stored {
		g.reported[c] = true
	}
}

// save stores the answers if they have changed. After a failure the next call tries again; the copies are deleted in any case.
func (g *FileGate) save() {
	g.mu.Lock()
	isUnsaved := g.isUnsaved
	saved := savedFileStates{ReportedEpoch: g.reportedEpoch}
	for ref, state := range g.ofServer {
		saved.States = append(saved.States, protocol.FileState{FileRef: protocol.FileRef(ref), FileState: state})
	}
	g.mu.Unlock()

	if !isUnsaved {
		return
	}

	data, _ := json.Marshal(saved) // only strings and flags, so it cannot fail
	err := g.area.SaveRecord(fileStatesRecordName, data)

	g.mu.Lock()
	defer g.mu.Unlock()
	g.failures.record(fileStatesRecordName, err)
	g.isUnsaved = err != nil
}

// deleteAndConfirm deletes all parts of the files, with and without a watermark, and confirms those of which nothing remains.
func (g *FileGate) deleteAndConfirm(ctx context.Context, copies []protocol.FileCopy) (errs error) {
	if len(copies) == 0 {
		return nil
	}

	if g.onDeleting != nil {
		g.onDeleting()
	}

	var deleted []protocol.FileCopy
	for _, c := range copies {
		if err := g.parts.deleteFile(c.Hash); err != nil {
			errs = errors.Join(errs, err)
		} else {
			deleted = append(deleted, c)
		}
	}

	g.pdfs.closeAll()
	g.mu.Lock()
	for _, c := range copies {
		g.downloads.forgetFile(c.Hash)
	}
	g.mu.Unlock()
	g.downloads.wakePrefetcher()

	if len(deleted) == 0 {
		return errs
	}

	return errors.Join(errs, g.server.Send(ctx, protocol.ConfirmRecall.With(protocol.RecallConfirmation{Deleted: deleted}).Call, nil))
}
