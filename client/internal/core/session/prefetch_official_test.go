package session

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestOfficialDocumentsArePrefetchedAndKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer()
		hash := fakeHash(9)
		room := roster.State{Org: org.Apply(org.State{}, official.Office{Level: official.Commune, Place: "Tân Minh"}.Propose(org.State{}))}

		f.execute(meeting.Actor{Person: "van", IsServer: true, Roster: room}, meeting.SubmitOfficial{
			OfficialRef: meeting.OfficialRef{Type: official.Invitation},
			Version:     1,
			File:        official.File{Hash: hash, Pages: 2, Bytes: 1},
			TextDigest:  hash,
			Issuing:     org.Issuing{Issuer: official.CommitteeUnit, Symbol: "BB-UBND"},
			Signers:     official.Signers{Chair: official.Signer{Person: "van"}},
		})

		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)

		paths := f.requestedDocumentPaths()
		if !slices.ContainsFunc(paths, func(p string) bool { return strings.HasPrefix(p, "official/documents/"+hash+"/pages/2?") }) {
			t.Errorf("fetched: %v", paths)
		}

		s.UnsubscribeMeeting(testMeetingID)
		s.mu.Lock()
		defer s.mu.Unlock()

		if !slices.ContainsFunc(s.store.retention.documentsToRetain().all, func(r DocumentRef) bool { return r.Hash == hash }) {
			t.Error("the cache may not keep the document")
		}
	})
}
