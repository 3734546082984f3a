//go:build !js

package session

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// startWithStoredDocument returns a session that has stored its only document in dir.
func startWithStoredDocument(t *testing.T, f *fakeServer, dir string) (*Session, DocumentRef) {
	t.Helper()
	s := startSession(t, f, cache.Open(dir, 0).Area("a"), nil)
	s.SubscribeMeetings(testMeetingID)
	time.Sleep(time.Minute)
	return s, DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}
}

// preventDeletion makes the removal of one stored part fail until allow is called.
func preventDeletion(t *testing.T, dir string) (part string, allow func()) {
	t.Helper()
	part = must(filepath.Glob(filepath.Join(dir, "*/*/page/*/*")))[0]

	inner := filepath.Join(part, "inner") // os.Remove refuses a directory that is not empty
	if err := errors.Join(os.Remove(part), os.MkdirAll(inner, 0o700)); err != nil {
		t.Fatal(err)
	}

	return part, func() {
		if err := os.Remove(inner); err != nil {
			t.Fatal(err)
		}
	}
}

// announce gives the server new states, and tells the session that the meeting list has changed.
func announce(f *fakeServer, s *Session, states protocol.FileStates) {
	f.configure(func() { f.fileStates = states })
	s.MeetingList.Refresh()
	time.Sleep(time.Minute)
}

func withheld(version string, ref DocumentRef, reason meeting.Code) protocol.FileStates {
	state := protocol.FileState{FileRef: protocol.FileRef(ref), FileState: meeting.FileState{Withheld: reason}}
	return protocol.FileStates{Version: version, States: []protocol.FileState{state}}
}

func TestStatesAreAskedOnceForEachVersion(t *testing.T) { // [A25]
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		s, _ := startWithStoredDocument(t, f, t.TempDir())
		for _, version := range []string{"1", "1", "2", "2"} {
			announce(f, s, protocol.FileStates{Version: version})
		}

		f.configure(func() {
			if got := f.fileStatesRequests; len(got) != 2 || len(got[1].Files) != 1 {
				t.Errorf("requests: %+v", got)
			}
		})
	})
}

func TestStateChangesOnlyWithAnAnswer(t *testing.T) { // [A25]
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		s, ref := startWithStoredDocument(t, f, t.TempDir())
		announce(f, s, withheld("1", ref, meeting.ConfidentialElsewhere))
		f.configure(func() { f.areFileStatesUnavailable = true })
		announce(f, s, protocol.FileStates{Version: "2"})
		if s.View().FileState(ref).IsOrdinary() {
			t.Fatal("the block ended without an answer")
		}

		f.configure(func() { f.areFileStatesUnavailable = false })
		time.Sleep(time.Minute)
		if !s.View().FileState(ref).IsOrdinary() || s.Documents.CachedImageWidth(ref, 1) == 0 {
			t.Error("the block remains, or the document was not downloaded again")
		}
	})
}

func TestWithheldFileIsNotShownWhileItsDeletionIsRetried(t *testing.T) { // [A23]
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		dir := t.TempDir()
		s, ref := startWithStoredDocument(t, f, dir)
		part, allow := preventDeletion(t, dir)
		announce(f, s, withheld("1", ref, meeting.ConfidentialElsewhere))
		if _, err := s.Documents.PageImage(t.Context(), ref, 1, protocol.WidthLarge); CodeOf(err) != string(meeting.ConfidentialElsewhere) {
			t.Errorf("the page: %v", err)
		}

		allow()
		time.Sleep(time.Minute)
		if _, err := os.Stat(part); err == nil {
			t.Error("the part is still on the disk")
		}
	})
}

func TestRecallIsNotConfirmedWhileAPartRemains(t *testing.T) { // [A25]
	for name, isPrunedFirst := range map[string]bool{"server's answer only": false, "new rules arrive first": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := newFakeServer(1)
				dir := t.TempDir()
				s, ref := startWithStoredDocument(t, f, dir)
				_, allow := preventDeletion(t, dir)

				if isPrunedFirst {
					f.executeAsSecretary(meeting.SetDocumentHandling{
						Item:     ref.Item,
						Document: "doc",
						Handling: meeting.Handling{NoOffline: true},
					})
					time.Sleep(time.Minute)
				}

				stored := protocol.FileCopy{FileRef: protocol.FileRef(ref)}
				states := withheld("1", ref, meeting.Recalled)
				states.Delete = []protocol.FileCopy{stored, {FileRef: protocol.FileRef{Hash: fakeHash(2)}}}
				announce(f, s, states)
				wantUnconfirmed := func(want ...protocol.FileCopy) {
					t.Helper()
					time.Sleep(time.Minute)
					f.configure(func() {
						if !slices.Equal(f.fileStates.Delete, want) {
							t.Errorf("unconfirmed: %v, want %v", f.fileStates.Delete, want)
						}
					})
				}

				wantUnconfirmed(stored)
				allow()
				wantUnconfirmed()
			})
		})
	}
}
