package storetest

import (
	"errors"
	"fmt"
	"reflect"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/engine/privatenotes"
)

// RunNotesStoreTests tests an implementation of privatenotes.Store. The parameter setup is described at
// RunEventLogTests.
func RunNotesStoreTests(t *testing.T, setup func(t *testing.T) (open func() privatenotes.Store)) {
	for _, c := range []struct {
		name string
		test func(t *testing.T, open func() privatenotes.Store)
	}{
		{"Order", testNotesOrder},
		{"Conflict", testNotesConflict},
		{"FindCommand", testNotesFindCommand},
		{"ResultsWithoutEntries", testNotesStoreSavesResultOfNoOpCommand},
		{"Isolation", testNotebooksAreKeptSeparate},
		{"Snapshots", testNotesSnapshots},
		{"Reopen", testNotesReopen},
		{"Concurrent", testNotesConcurrent},
		{"Compact", testNotesCompact},
		{"DeletePerson", testNotesDeletePerson},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, setup(t)) })
	}
}

var testNotebook = privatenotes.NotebookID{Person: "an", Meeting: "m1"}

func newNoteEntry(seq uint64) privatenotes.StoredEvent {
	return privatenotes.StoredEvent{
		Seq:     seq,
		Client:  "c",
		Command: fmt.Sprint("k", seq),
		At:      testTime,
		Body:    fmt.Appendf(nil, `{"n":%d}`, seq),
	}
}

func appendNotes(t *testing.T, s privatenotes.Store, notebook privatenotes.NotebookID, all ...privatenotes.StoredEvent) {
	t.Helper()
	for _, e := range all {
		if err := s.Append(t.Context(), notebook, e); err != nil {
			t.Fatalf("Append: %v", err)
		}
	}
}

func wantNotes(t *testing.T, s privatenotes.Store, notebook privatenotes.NotebookID, reducerVersion int, want privatenotes.StoredNotebook) {
	t.Helper()
	got, err := s.Load(t.Context(), notebook, reducerVersion)
	if err != nil {
		t.Fatal(err)
	}
	if len(got.Entries)+len(want.Entries) == 0 {
		got.Entries = nil
		want.Entries = nil
	}
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("notes:\n got %+v\nwant %+v", got, want)
	}
}

func testNotesOrder(t *testing.T, open func() privatenotes.Store) {
	s := open()
	wantNotes(t, s, testNotebook, 1, privatenotes.StoredNotebook{})
	local := newNoteEntry(2)
	local.At = testTime.In(time.FixedZone("", 7*3600))
	appendNotes(t, s, testNotebook, newNoteEntry(1), local, newNoteEntry(3))
	wantNotes(t, s, testNotebook, 1, privatenotes.StoredNotebook{
		Entries: []privatenotes.StoredEvent{newNoteEntry(1), newNoteEntry(2), newNoteEntry(3)},
	})
}

func testNotesConflict(t *testing.T, open func() privatenotes.Store) {
	s := open()
	appendNotes(t, s, testNotebook, newNoteEntry(1), newNoteEntry(2))
	duplicate := newNoteEntry(3)
	duplicate.Command = "k1"

	for name, e := range map[string]privatenotes.StoredEvent{
		"duplicate sequence number": newNoteEntry(2),
		"gap":                       newNoteEntry(4),
		"zero":                      newNoteEntry(0),
		"duplicate command":         duplicate,
	} {
		if err := s.Append(t.Context(), testNotebook, e); !errors.Is(err, privatenotes.ErrConflict) {
			t.Errorf("%s: %v", name, err)
		}
	}

	err := s.Append(t.Context(), privatenotes.NotebookID{Person: "new", Meeting: "m1"}, newNoteEntry(2))
	if !errors.Is(err, privatenotes.ErrConflict) {
		t.Errorf("Append to a new notebook at sequence 2: %v", err)
	}

	appendNotes(t, s, testNotebook, newNoteEntry(3))
	wantNotes(t, s, testNotebook, 1, privatenotes.StoredNotebook{
		Entries: []privatenotes.StoredEvent{newNoteEntry(1), newNoteEntry(2), newNoteEntry(3)},
	})
}

func testNotesFindCommand(t *testing.T, open func() privatenotes.Store) {
	s := open()
	appendNotes(t, s, testNotebook, newNoteEntry(1), newNoteEntry(2))
	for _, c := range []struct {
		book            privatenotes.NotebookID
		client, command string
		seq             uint64
		ok              bool
	}{
		{testNotebook, "c", "k2", 2, true},
		{testNotebook, "c", "k3", 0, false},
		{testNotebook, "other", "k2", 0, false},
		{privatenotes.NotebookID{Person: "an", Meeting: "m2"}, "c", "k2", 0, false},
		{privatenotes.NotebookID{Person: "binh", Meeting: "m1"}, "c", "k2", 0, false},
	} {
		if result, ok, err := s.Find(t.Context(), c.book, c.client, c.command); result.Seq != c.seq || ok != c.ok || err != nil {
			t.Errorf("Find %+v: %+v, %t, %v", c, result, ok, err)
		}
	}
}

// testNotesStoreSavesResultOfNoOpCommand checks that the store saves the result of a command that changed nothing.
// Such a result is saved either by Append, together with another command's entry, or by SaveResults.
func testNotesStoreSavesResultOfNoOpCommand(t *testing.T, open func() privatenotes.Store) {
	s := open()
	noChange := privatenotes.CommandResult{Client: "c", Command: "nothing"}
	refused := privatenotes.CommandResult{Client: "c", Command: "refused", Code: "not_found", What: "document"}

	if err := s.Append(t.Context(), testNotebook, newNoteEntry(1), noChange); err != nil {
		t.Fatal(err)
	}
	if err := s.SaveResults(t.Context(), testNotebook, refused); err != nil {
		t.Fatal(err)
	}
	if err := s.Append(t.Context(), testNotebook, newNoteEntry(2), noChange); !errors.Is(err, privatenotes.ErrConflict) {
		t.Errorf("Append with a duplicate result: %v", err)
	}

	s = open()
	for _, want := range []privatenotes.CommandResult{noChange, refused} {
		if result, ok, err := s.Find(t.Context(), testNotebook, want.Client, want.Command); result != want || !ok || err != nil {
			t.Errorf("Find: %+v, %t, %v", result, ok, err)
		}
		result, ok, err := s.Find(t.Context(), privatenotes.NotebookID{Person: "binh", Meeting: "m1"}, want.Client, want.Command)
		if ok || err != nil {
			t.Errorf("Find in another book: %+v, %v", result, err)
		}
	}

	wantNotes(t, s, testNotebook, 1, privatenotes.StoredNotebook{Entries: []privatenotes.StoredEvent{newNoteEntry(1)}})
}

// testNotebooksAreKeptSeparate checks that the entries of one notebook never appear in another notebook, even if the
// two have similar IDs.
func testNotebooksAreKeptSeparate(t *testing.T, open func() privatenotes.Store) {
	s := open()
	all := []privatenotes.NotebookID{
		{Person: "an", Meeting: "m1"}, {Person: "an", Meeting: "m2"}, {Person: "binh", Meeting: "m1"},
		{Person: "a", Meeting: "nm1"}, {Person: "anm", Meeting: "1"}, {Person: "An", Meeting: "m1"},
	}
	for i, b := range all {
		e := newNoteEntry(1)
		e.Command = fmt.Sprint("of ", i)
		appendNotes(t, s, b, e)
	}

	for i, b := range all {
		e := newNoteEntry(1)
		e.Command = fmt.Sprint("of ", i)
		wantNotes(t, s, b, 1, privatenotes.StoredNotebook{Entries: []privatenotes.StoredEvent{e}})
	}
}

func testNotesSnapshots(t *testing.T, open func() privatenotes.Store) {
	s := open()
	snap := func(seq uint64) privatenotes.Snapshot {
		return privatenotes.Snapshot{Seq: seq, State: fmt.Append(nil, "state ", seq)}
	}
	if err := s.SaveSnapshot(t.Context(), testNotebook, 1, snap(1)); err == nil {
		t.Error("a snapshot of a missing notebook was accepted")
	}

	appendNotes(t, s, testNotebook, newNoteEntry(1), newNoteEntry(2), newNoteEntry(3))
	if err := s.SaveSnapshot(t.Context(), testNotebook, 1, snap(4)); err == nil {
		t.Error("a snapshot ahead of the last entry was accepted")
	}

	for _, seq := range []uint64{1, 2} {
		if err := s.SaveSnapshot(t.Context(), testNotebook, 1, snap(seq)); err != nil {
			t.Fatal(err)
		}
	}

	want := snap(2)
	wantNotes(t, s, testNotebook, 1, privatenotes.StoredNotebook{Snapshot: &want, Entries: []privatenotes.StoredEvent{newNoteEntry(3)}})
	wantNotes(t, s, testNotebook, 2, privatenotes.StoredNotebook{
		Entries: []privatenotes.StoredEvent{newNoteEntry(1), newNoteEntry(2), newNoteEntry(3)},
	})
}

func testNotesReopen(t *testing.T, open func() privatenotes.Store) {
	s := open()
	appendNotes(t, s, testNotebook, newNoteEntry(1), newNoteEntry(2))
	if err := s.SaveSnapshot(t.Context(), testNotebook, 1, privatenotes.Snapshot{Seq: 1, State: []byte("s")}); err != nil {
		t.Fatal(err)
	}

	for range 2 {
		s = open()
		wantNotes(t, s, testNotebook, 1, privatenotes.StoredNotebook{
			Snapshot: &privatenotes.Snapshot{Seq: 1, State: []byte("s")},
			Entries:  []privatenotes.StoredEvent{newNoteEntry(2)},
		})
	}

	appendNotes(t, s, testNotebook, newNoteEntry(3))
}

func testNotesConcurrent(t *testing.T, open func() privatenotes.Store) {
	s := open()
	var wg sync.WaitGroup
	for w := range 4 {
		b := privatenotes.NotebookID{Person: fmt.Sprint("p", w), Meeting: "m"}
		wg.Go(func() {
			for n := range uint64(30) {
				if err := s.Append(t.Context(), b, newNoteEntry(n+1)); err != nil {
					t.Errorf("Append: %v", err)
					return
				}
			}
		})
	}

	wg.Wait()
	for w := range 4 {
		got, err := s.Load(t.Context(), privatenotes.NotebookID{Person: fmt.Sprint("p", w), Meeting: "m"}, 1)
		if err != nil || len(got.Entries) != 30 {
			t.Errorf("%d entries, %v", len(got.Entries), err)
		}
	}
}

// testNotesCompact checks Compact. Deleted entries must stay deleted, and their sequence numbers must not be reused.
// The newest entry, the entries of other notebooks and all command results must remain.
func testNotesCompact(t *testing.T, open func() privatenotes.Store) {
	s := open()
	other := privatenotes.NotebookID{Person: "an", Meeting: "m2"}
	appendNotes(t, s, testNotebook, newNoteEntry(1), newNoteEntry(2), newNoteEntry(3), newNoteEntry(4), newNoteEntry(5))
	appendNotes(t, s, other, newNoteEntry(1), newNoteEntry(2))

	if err := s.SaveSnapshot(t.Context(), testNotebook, 1, privatenotes.Snapshot{Seq: 2, State: []byte("s")}); err != nil {
		t.Fatal(err)
	}

	for range 2 {
		if err := s.Compact(t.Context(), testNotebook, []uint64{2, 4, 5, 77}); err != nil {
			t.Fatal(err)
		}
	}

	if err := s.Compact(t.Context(), privatenotes.NotebookID{Person: "none", Meeting: "m1"}, []uint64{1}); err != nil {
		t.Error(err)
	}

	s = open()
	wantNotes(t, s, testNotebook, 2, privatenotes.StoredNotebook{
		Entries: []privatenotes.StoredEvent{newNoteEntry(1), newNoteEntry(3), newNoteEntry(5)},
	})
	wantNotes(t, s, testNotebook, 1, privatenotes.StoredNotebook{
		Snapshot: &privatenotes.Snapshot{Seq: 2, State: []byte("s")},
		Entries:  []privatenotes.StoredEvent{newNoteEntry(3), newNoteEntry(5)},
	})
	wantNotes(t, s, other, 1, privatenotes.StoredNotebook{Entries: []privatenotes.StoredEvent{newNoteEntry(1), newNoteEntry(2)}})

	if result, ok, err := s.Find(t.Context(), testNotebook, "c", "k4"); !ok || err != nil || result.Seq != 4 || result.Code != "" {
		t.Errorf("Find for a compacted entry = %+v, %v, %v", result, ok, err)
	}
	if err := s.Append(t.Context(), testNotebook, newNoteEntry(4)); !errors.Is(err, privatenotes.ErrConflict) {
		t.Errorf("Append with the sequence number of a compacted entry: %v", err)
	}

	appendNotes(t, s, testNotebook, newNoteEntry(6))
}
