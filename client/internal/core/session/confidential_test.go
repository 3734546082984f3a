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

func TestUnansweredCheckOfRulesIsDueAgainAfterADelay(t *testing.T) { // [A23]
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		s, ref := startWithStoredDocument(t, f, t.TempDir())
		f.configure(func() { f.infoErrorCode = protocol.CodeUnavailable })
		before := s.MeetingList.FetchCount()

		for range 3 {
			s.AccessRules.CheckRules(t.Context(), ref)
		}

		synctest.Wait()
		if s.MeetingList.FetchCount() != before {
			t.Error("the check is due again without a delay")
		}

		time.Sleep(time.Minute)
		if n := s.MeetingList.FetchCount() - before; n != 1 {
			t.Errorf("the check became due %d times, want 1", n)
		}
	})
}

func TestBlockEndsAfterAnUnansweredCheck(t *testing.T) { // [A23]
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		s, ref := startWithStoredDocument(t, f, t.TempDir())
		f.configure(func() { f.infoErrorCode = string(meeting.ConfidentialElsewhere) })
		s.AccessRules.CheckRules(t.Context(), ref)
		time.Sleep(time.Minute)
		f.configure(func() { f.infoErrorCode = protocol.CodeUnavailable })
		s.MeetingList.Refresh()
		time.Sleep(time.Minute)
		if !s.View().WithheldDocuments[ref] {
			t.Fatal("the block ended without an answer")
		}

		f.configure(func() { f.infoErrorCode = "" })
		time.Sleep(time.Minute)
		if s.View().WithheldDocuments[ref] {
			t.Error("the block remains")
		}
	})
}

func TestFailedDeletionOfBlockedFileIsRetried(t *testing.T) { // [A23]
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		dir := t.TempDir()
		s, ref := startWithStoredDocument(t, f, dir)
		part, allow := preventDeletion(t, dir)
		f.configure(func() { f.infoErrorCode = string(meeting.ConfidentialElsewhere) })
		s.AccessRules.CheckRules(t.Context(), ref)
		time.Sleep(time.Minute)
		if !s.View().WithheldDocuments[ref] {
			t.Error("the document is not blocked")
		}

		lists := s.MeetingList.FetchCount()
		allow()
		time.Sleep(time.Minute)
		if s.MeetingList.FetchCount() != lists {
			t.Error("the retry asked the server")
		}
		if _, err := os.Stat(part); err == nil {
			t.Error("the part is still on the disk")
		}
	})
}

func TestRecallIsNotConfirmedWhileAPartRemains(t *testing.T) {
	for name, isPrunedFirst := range map[string]bool{"meeting list only": false, "new rules arrive first": true} {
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

				f.configure(func() { f.recalledHashes = []string{ref.Hash, fakeHash(2)} })
				s.MeetingList.Refresh()
				wantUnconfirmed := func(want ...string) {
					t.Helper()
					time.Sleep(time.Minute)
					f.configure(func() {
						if !slices.Equal(f.recalledHashes, want) {
							t.Errorf("unconfirmed: %q, want %q", f.recalledHashes, want)
						}
					})
				}

				wantUnconfirmed(ref.Hash)
				allow()
				wantUnconfirmed()
			})
		})
	}
}

func TestRecallDoesNotWaitForChecksOfBlockedDocuments(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		s, ref := startWithStoredDocument(t, f, t.TempDir())
		f.configure(func() { f.infoErrorCode = string(meeting.ConfidentialElsewhere) })
		s.AccessRules.CheckRules(t.Context(), ref)
		time.Sleep(time.Minute)
		f.configure(func() {
			f.recalledHashes = []string{fakeHash(2)}
			f.requestedPaths = nil
		})
		s.MeetingList.Refresh()
		time.Sleep(time.Minute)
		if got := f.requestedDocumentPaths(); !slices.Equal(got, []string{"recall", "info"}) {
			t.Errorf("requests: %q", got)
		}
	})
}
