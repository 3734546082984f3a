package session

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// A library shelf may hold far more than a device's cache. The session therefore prefetches only the folders that the
// user keeps offline on this device, and the documents that the user read last.

const (
	offlineFoldersRecordName = "offline-folders"
	// recentShelfDocuments is the number of recently read documents of a shelf that are prefetched.
	recentShelfDocuments = 10
)

// ShelfSelection selects which documents of the library shelves are prefetched.
type ShelfSelection struct {
	area        *cache.Area
	replica     *localReplica
	update      updateFunc
	prefetchDue signal
	saveDue     signal

	offlineFolders map[string]bool // guarded by the session lock, and never modified; see View.OfflineFolders
}

// load loads the folders that the user chose in earlier sessions. If they are unreadable, the user can choose again.
func (s *ShelfSelection) load() { s.area.LoadJSON(offlineFoldersRecordName, &s.offlineFolders) }

// KeepFolderOffline sets whether this device downloads all documents of a library folder and its subfolders.
func (s *ShelfSelection) KeepFolderOffline(shelfID string, folder meeting.ItemID, keep bool) error {
	var folders map[string]bool
	s.update(func(*followUpActions) {
		folders = copyMapWithEntry(s.offlineFolders, protocol.ItemStream(shelfID, string(folder)), keep)
		maps.DeleteFunc(folders, func(_ string, kept bool) bool { return !kept })
		s.offlineFolders = folders
	})

	s.prefetchDue.send()
	s.saveDue.send() // protects the documents from eviction

	data, err := json.Marshal(folders)
	if err != nil {
		return err
	}

	return s.area.SaveRecord(offlineFoldersRecordName, data)
}

// prefetchLookup returns a lookup in which the shelves have only the documents to prefetch. The caller holds the
// session lock.
func (s *ShelfSelection) prefetchLookup() meetingLookup {
	shelves := map[string]meeting.State{}
	for id := range s.replica.subscribedMeetingIDs() {
		if meeting.IsShelfID(id) {
			shelves[id] = s.prefetchedPart(id)
		}
	}

	return func(id string) (meeting.State, bool) {
		if shelf, ok := shelves[id]; ok {
			return shelf, shelf.Exists()
		}
		return s.replica.ConfirmedMeeting(id)
	}
}

// prefetchedPart returns a shelf without the documents that are not prefetched. The caller holds the session lock.
func (s *ShelfSelection) prefetchedPart(id string) meeting.State {
	shelf, _ := s.replica.ConfirmedMeeting(id)
	own, _ := s.replica.Notes(id)
	contents := make(map[meeting.ItemID]meeting.Content, len(shelf.Contents))
	type readDocument struct {
		folder   meeting.ItemID
		document meeting.Document
		at       time.Time
	}

	var read []readDocument
	for _, folder := range shelf.Agenda {
		if s.offlineFolders[protocol.ItemStream(id, string(folder))] ||
			s.offlineFolders[protocol.ItemStream(id, string(shelf.Items[folder].Parent))] {
			contents[folder] = shelf.Contents[folder]
			continue
		}
		for _, d := range shelf.Contents[folder].Documents {
			if p, ok := own.ReadingPosition(meeting.LayerID{Item: folder, Document: d.ID}); ok {
				read = append(read, readDocument{folder: folder, document: d, at: p.At})
			}
		}
	}

	slices.SortStableFunc(read, func(a, b readDocument) int { return b.at.Compare(a.at) })
	for _, r := range read[:min(len(read), recentShelfDocuments)] {
		contents[r.folder] = meeting.Content{Documents: append(contents[r.folder].Documents, r.document)}
	}

	shelf.Contents = contents
	return shelf
}

// addToView fills in the offline folders. The caller holds the session lock.
func (s *ShelfSelection) addToView(v *View) { v.OfflineFolders = s.offlineFolders }

// Shelves lists the library shelves that exist and that the user may read.
func (v View) Shelves() []protocol.MeetingSummary {
	return slices.DeleteFunc(slices.Clone(v.List.NonMeetings), func(m protocol.MeetingSummary) bool {
		return !meeting.Purpose(m.Purpose).IsShelf()
	})
}
