package session

import (
	"slices"
	"sync"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
)

// documentRetention tells the cache which documents it may keep.
type documentRetention struct {
	area    *cache.Area
	me      meeting.PersonID
	replica *localReplica
	rules   *fileRuleTable
	shelves *ShelfSelection

	pruneMu sync.Mutex  // lock it before mu
	mu      *sync.Mutex // the session lock
}

// prune deletes the cached documents that the user is no longer allowed to read. Calls run one at a time, so
// that an older list of allowed documents never overwrites a newer list.
func (r *documentRetention) prune() {
	r.pruneMu.Lock()
	defer r.pruneMu.Unlock()

	r.mu.Lock()
	docs := r.documentsToRetain()
	docs.all = slices.DeleteFunc(docs.all, r.replica.isErased)
	docs.all = r.rules.cacheKeys(docs.all)
	docs.open = r.rules.cacheKeys(docs.open)
	r.mu.Unlock()
	slices.Sort(docs.all)
	_ = r.area.RetainOnlyDocuments(slices.Compact(docs.all)) // the cache retries a failed deletion
	r.area.ProtectFromEviction(docs.open)
}

type documentHashes struct{ all, open []string }

// documentsToRetain lists the documents that are allowed to stay in the user's cache: every version of every document
// in every known meeting. The caller holds the session lock.
func (r *documentRetention) documentsToRetain() (docs documentHashes) {
	for id := range r.replica.knownMeetingIDs() {
		confirmed, _ := r.replica.ConfirmedMeeting(id)
		predicted, _ := r.replica.Meeting(id)
		for _, m := range []meeting.State{confirmed, predicted} {
			hashes := fileHashes(m, r.me)
			docs.all = append(docs.all, hashes...)
			if r.replica.isSubscribed(id) && !meeting.IsShelfID(id) {
				docs.open = append(docs.open, hashes...)
			}
		}

		if meeting.IsShelfID(id) {
			docs.open = append(docs.open, fileHashes(r.shelves.prefetchedPart(id), r.me)...)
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
