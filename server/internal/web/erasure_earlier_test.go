package web_test

import (
	"testing"

	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// restartWithoutSources restarts the room with the data that release 0.1.0 would have left.
func restartWithoutSources(t *testing.T, r *servertest.Room) {
	t.Helper()
	const all kvstore.Prefix[struct{}] = "file-source" // the sources, and the marker
	ids, err := all.IDs(t.Context(), r.Services().KV)
	if err != nil || len(ids) < 2 {
		t.Fatalf("sources: %q, %v", ids, err)
	}

	for _, id := range ids {
		if err := all.Key(id).Delete(t.Context(), r.Services().KV); err != nil {
			t.Fatal(err)
		}
	}

	r.Stop()
	r.Start()
}

func TestEarlierFairCopyGetsItsSource(t *testing.T) { // [H60a]
	f, v := submitOwnText(t)
	restartWithoutSources(t, f.room)
	f.secretary.erase(v.Source.Hash, 1)
	wantErased(t, f.room, v.Source.Hash, v.File.Hash)
}

func TestEarlierTurnedCopyGetsASourceOnlyWithoutDoubt(t *testing.T) { // [H60a]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	upload, once := secretary.attachAndTurn()
	twice := secretary.addVersion("wrong", secretary.turn("open", once))
	corrected := secretary.addVersion("wrong", secretary.upload("nham.pdf", servertest.PDF("corrected", 1)).Hash)
	overtaken := secretary.addVersion("wrong", secretary.turn("open", twice)) // not made from the version before it

	// The audit log has neither upload, as if it had been pruned.
	old := r.Upload(servertest.Secretary, "a.pdf", servertest.PDF("old", 1))
	secretary.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "old", Hash: old, Name: "a.pdf"})
	oldCorrection := secretary.addVersion("old", r.Upload(servertest.Secretary, "a.pdf", servertest.PDF("old, corrected", 1)))

	restartWithoutSources(t, r)
	for _, hash := range []string{corrected, overtaken, oldCorrection} {
		if source, ok := r.Services().Gate.SourceOf(hash); ok {
			t.Errorf("%s has the source %+v", hash, source)
		}
	}
	if source, _ := r.Services().Gate.SourceOf(twice); source != (gate.Source{Hash: once, By: gate.TurnedCopy}) {
		t.Errorf("the second turn has the source %+v", source)
	}

	secretary.erase(twice, 1)
	wantErased(t, r, upload, once, twice)
}
