package privatenotes_test

import (
	"context"
	"fmt"
	"testing"

	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

func saveReadingPosition(t testing.TB, s *privatenotes.Service, id, document string, page int) {
	t.Helper()
	_, err := s.Submit(t.Context(), privatenotes.Command{
		NotebookID: privatenotes.NotebookID{Person: "an", Meeting: "m1"},
		Client:     "c",
		Command:    id,
		Payload: meeting.SaveReadingPosition{
			Item:    "i",
			PageRef: meeting.PageRef{Document: meeting.DocumentID(document), Version: 1, Page: page},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
}

func lastPage(t testing.TB, s *privatenotes.Service, document string) int {
	t.Helper()
	all, err := s.Notes(t.Context(), "an", "m1")
	if err != nil {
		t.Fatal(err)
	}
	at, _ := all.ReadingPosition(meeting.LayerID{Item: "i", Document: meeting.DocumentID(document)})
	return at.Page
}

// Compaction deletes outdated reading positions from the log without changing the notebook's state. A client that
// missed deleted entries cannot catch up event by event.
func TestReadingPositionsAreCompacted(t *testing.T) {
	store := sqlitetest.New(t).Notes()
	s := newService(store)
	const turns = 2600
	for n := range turns {
		saveReadingPosition(t, s, fmt.Sprint("p", n), fmt.Sprint("d", n%3), n%500+1)
		if n%100 == 0 {
			if err := addStroke(t, s, "an", fmt.Sprint("s", n)); err != nil {
				t.Fatal(err)
			}
		}
	}

	s.Close()
	saved, err := store.Load(t.Context(), privatenotes.NotebookID{Person: "an", Meeting: "m1"}, notes.ReducerVersion+1)
	if err != nil || len(saved.Entries) > 26+3 {
		t.Fatalf("%d entries are left, %v", len(saved.Entries), err)
	}

	for name, s := range map[string]*privatenotes.Service{
		"started again":        newService(store),
		"without its snapshot": newService(noSnapshotStore{store}),
	} {
		for n := turns - 3; n < turns; n++ {
			if got := lastPage(t, s, fmt.Sprint("d", n%3)); got != n%500+1 {
				t.Errorf("%s: last at %d, want %d", name, got, n%500+1)
			}
		}

		last := turns + uint64(26)
		for _, back := range []uint64{100, 10} { // the last strokes are hundreds of entries back, the last positions three
			m := subscribe(t, s, &fakeSubscriber{person: "an"}, protocol.Position{Epoch: "e1", Seq: last - back})
			if m.Seq != last || len(m.Snapshot) == 0 || len(m.Events) > 0 {
				t.Errorf("%s, %d back: at %d of %d, %d events", name, back, m.Seq, last, len(m.Events))
			}
		}
	}

	s = newService(store)
	r := &fakeSubscriber{person: "an"}
	subscribe(t, s, r, protocol.Position{})
	saveReadingPosition(t, s, "one more", "d0", 499)
	if received := r.takeMessages(); len(received) != 1 || received[0].Seq != turns+26+1 {
		t.Errorf("messages = %+v, want one event with the next seq", received)
	}
}

// noSnapshotStore ignores all snapshots.
type noSnapshotStore struct{ privatenotes.Store }

func (b noSnapshotStore) Load(ctx context.Context, book privatenotes.NotebookID, reducerVersion int) (privatenotes.StoredNotebook, error) {
	return b.Store.Load(ctx, book, reducerVersion+1000)
}
