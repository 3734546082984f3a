package storetest

import (
	"reflect"
	"slices"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/notify/sendqueue"
)

func testLogFindsEntriesByText(t *testing.T, open func() engine.Log) {
	l := open()
	var entries []engine.LogEntry
	for _, body := range []string{`{"hash":"a%"}`, `{"HASH":"a%"}`, `{"hash":"ab"}`, `{"n":"é","hash":"a%_"}`} {
		entries = append(entries, engine.LogEntry{
			Stream:    "meeting/m",
			Seq:       uint64(len(entries)) + 1,
			CommandID: "c",
			At:        testTime,
			By:        "an",
			Body:      []byte(body),
		})
	}

	mustAppend(t, l, engine.LogWriteBatch{Owner: "meeting/m", Entries: entries})
	found, err := l.EntriesContaining(t.Context(), `"hash":"a%`)
	if err != nil {
		t.Fatal(err)
	}

	wantEntries(t, engine.LoadResult{Entries: found}, entries[0], entries[3])
	if found, err = l.EntriesWithFiles(t.Context()); err != nil {
		t.Fatal(err)
	}

	wantEntries(t, engine.LoadResult{Entries: found}, entries[0], entries[2], entries[3])
}

func testDocumentHashesAfterScrub(t *testing.T, open func() document.Store) {
	s := open()
	for _, digit := range []string{"3", "2", "1"} {
		putDocument(t, s, newDocument(digit, 1))
	}

	if err := s.DeleteDocument(t.Context(), fakeHash("2")); err != nil {
		t.Fatal(err)
	}
	if err := s.Scrub(t.Context()); err != nil {
		t.Fatal(err)
	}

	putText(t, s, fakeHash("1"), 1, pageText("a"))
	if got, err := open().ListHashes(t.Context()); err != nil || !slices.Equal(got, []string{fakeHash("1"), fakeHash("3")}) {
		t.Errorf("ListHashes() = %q, %v", got, err)
	}
}

func testNotesDeletePerson(t *testing.T, open func() privatenotes.Store) {
	s := open()
	other := privatenotes.NotebookID{Person: "binh", Meeting: testNotebook.Meeting}
	appendNotes(t, s, testNotebook, newNoteEntry(1))
	appendNotes(t, s, other, newNoteEntry(1))

	if err := s.SaveSnapshot(t.Context(), testNotebook, 1, privatenotes.Snapshot{Seq: 1, State: []byte("{}")}); err != nil {
		t.Fatal(err)
	}
	if err := s.DeletePerson(t.Context(), testNotebook.Person); err != nil {
		t.Fatal(err)
	}

	wantNotes(t, s, testNotebook, 1, privatenotes.StoredNotebook{})
	wantNotes(t, s, other, 1, privatenotes.StoredNotebook{Entries: []privatenotes.StoredEvent{newNoteEntry(1)}})
}

// wantAddressForgotten checks ForgetAddresses. Of the deliveries, the first must be the only finished one of its person.
func wantAddressForgotten(t *testing.T, s sendqueue.Store, deliveries []sendqueue.Delivery) {
	t.Helper()
	if err := s.ForgetAddresses(t.Context(), deliveries[0].Person); err != nil {
		t.Fatal(err)
	}

	deliveries[0].Address = ""
	deliveries[0].ServerReply = ""
	if got, err := s.Deliveries(t.Context(), "m"); err != nil || !reflect.DeepEqual(got, deliveries) {
		t.Errorf("%v, %+v\nwant\n%+v", err, got, deliveries)
	}
}
