package session

import (
	"maps"
	"slices"
	"sync/atomic"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// OnlineOnly is the meeting.FileState.Withheld of a file that may be shown only while the device is connected.
const OnlineOnly meeting.Code = "online_only"

// fileStates holds what the device knows about the files that are not ordinary. It is never modified. A nil value knows of none.
type fileStates struct {
	byRef map[DocumentRef]meeting.FileState
	// elsewhereByHash has, for each file that is not ordinary in some place, the reason that applies in the places without rules.
	// It is "" if only a subscribed meeting says so, because the device may not have caught up with it yet.
	elsewhereByHash map[string]meeting.Code
}

// newFileStates combines the states that follow from the known meetings with those that the server has sent. The stricter one wins.
// A meeting that is not subscribed affects no other place, because the device would never learn that its rules have ended.
func newFileStates(ofMeetings, ofServer map[DocumentRef]meeting.FileState, isSubscribed func(meetingID string) bool) *fileStates {
	s := &fileStates{byRef: maps.Clone(ofMeetings), elsewhereByHash: map[string]meeting.Code{}}
	for ref := range ofMeetings {
		if isSubscribed(ref.Meeting) {
			s.elsewhereByHash[ref.Hash] = ""
		}
	}

	for ref, state := range ofServer {
		s.byRef[ref] = s.byRef[ref].Merge(state)
		if state.IsErased() || s.elsewhereByHash[ref.Hash] == meeting.DocumentErased {
			s.elsewhereByHash[ref.Hash] = meeting.DocumentErased
		} else {
			s.elsewhereByHash[ref.Hash] = meeting.ConfidentialElsewhere
		}
	}

	return s
}

func (s *fileStates) of(r DocumentRef) meeting.FileState {
	if s == nil {
		return meeting.FileState{}
	}

	state := s.byRef[r]
	if code := s.elsewhereByHash[r.Hash]; code == meeting.DocumentErased || state.IsOrdinary() {
		state.Withheld = code
	}
	return state
}

// isProtected reports whether a file is known not to be ordinary in any place.
func (s *fileStates) isProtected(hash string) bool {
	if s == nil {
		return false
	}
	_, ok := s.elsewhereByHash[hash]
	return ok
}

// watermarkedKey returns the cache name of a file's watermarked parts. The clean parts have the hash as their name.
func watermarkedKey(hash string) string { return hash + "-marked" }

// cacheKey returns the name under which the cache has a file's parts for a place, or "" if it may have none.
func (s *fileStates) cacheKey(r DocumentRef) string {
	switch state := s.of(r); {
	case !state.Allows(meeting.FormStored):
		return ""
	case state.Handling.IsConfidential():
		return watermarkedKey(r.Hash)
	case s.isProtected(r.Hash):
		return ""
	}
	return r.Hash
}

// changedFiles returns the hashes whose state differs in any place.
func (s *fileStates) changedFiles(old *fileStates) (hashes []string) {
	for _, refs := range []map[DocumentRef]meeting.FileState{s.byRef, old.byRef} {
		for r := range refs {
			isSameElsewhere := s.isProtected(r.Hash) == old.isProtected(r.Hash) && s.elsewhereByHash[r.Hash] == old.elsewhereByHash[r.Hash]
			isSame := isSameElsewhere && s.byRef[r] == old.byRef[r]
			if !isSame && !slices.Contains(hashes, r.Hash) {
				hashes = append(hashes, r.Hash)
			}
		}
	}
	return hashes
}

// fileStateTable holds the current states, as the server has confirmed them. It is safe for concurrent use, and its methods do not
// block. The cache reads and writes a file's parts only under the name that cacheKey gives.
type fileStateTable struct{ atomic.Pointer[fileStates] }

func (t *fileStateTable) of(r DocumentRef) meeting.FileState { return t.Load().of(r) }

func (t *fileStateTable) cacheKey(r DocumentRef) string { return t.Load().cacheKey(r) }

// FileState returns what applies to a file in a place now, including this device's pending commands. If Withheld is set, the session
// gives nothing of the file. For a file that the device has neither followed nor opened, the result may be out of date; see
// FileGate.Watch.
func (v View) FileState(r DocumentRef) meeting.FileState {
	state := v.Meetings[r.Meeting].FileState(r.Item, r.Hash).Merge(v.files.of(r))
	if state.Withheld == "" && state.Handling.NoOffline && v.ConnState.IsDisconnected() {
		state.Withheld = OnlineOnly
	}
	return state
}

// FileStatesIn returns FileState for the files of one meeting.
func (v View) FileStatesIn(meetingID string) meeting.FileStates {
	return func(item meeting.ItemID, hash string) meeting.FileState {
		return v.FileState(DocumentRef{Meeting: meetingID, Item: item, Hash: hash})
	}
}

// withHandlingParam adds the statement that this client enforces a confidential document's rules, if the endpoint
// asks for it.
func withHandlingParam(call protocol.Call) protocol.Call {
	if slices.Contains(call.Template.QueryNames(), protocol.HandlingParam) {
		return call.WithQuery(protocol.HandlingParam, "1")
	}
	return call
}
