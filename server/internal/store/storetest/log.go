// Package storetest provides conformance test suites that every implementation of the store interfaces must pass.
package storetest

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// RunEventLogTests tests an implementation of engine.Log. Each call of setup must prepare a new, empty store and return
// a function, open. The first call of open opens the store. Each later call closes the store and opens it again.
func RunEventLogTests(t *testing.T, setup func(t *testing.T) (open func() engine.Log)) {
	for _, c := range []struct {
		name string
		test func(t *testing.T, open func() engine.Log)
	}{
		{"Empty", testLogEmpty},
		{"Order", testLogOrder},
		{"Values", testLogPreservesUnusualValues},
		{"Conflict", testLogConflict},
		{"Atomic", testRejectedBatchStoresNothing},
		{"Receipts", testLogReceipts},
		{"ReceiptsWithoutEntries", testLogStoresCommandResultsWithoutEvents},
		{"DuplicateReceipt", testLogDuplicateReceipt},
		{"Snapshots", testLogSnapshots},
		{"SnapshotOfOtherReducer", testLogIgnoresSnapshotOfOtherReducerVersion},
		{"SnapshotsReplaced", testLogSnapshotsReplaced},
		{"SnapshotAhead", testLogRejectsSnapshotAheadOfStream},
		{"SnapshotLarge", testLogSnapshotLarge},
		{"StreamsWithFile", testLogFindsStreamsThatAttachFile},
		{"EntriesContaining", testLogFindsEntriesByText},
		{"Summaries", testLogSummaries},
		{"MultiOwnerBatch", testLogAppendsBatchForSeveralOwners},
		{"Tasks", testLogTasks},
		{"Length", testLogLength},
		{"Reopen", testLogReopen},
		{"Owners", testLogKeepsStreamOwnersSeparate},
		{"Cancelled", testLogCancelledContext},
		{"Concurrent", testLogConcurrent},
		{"AgainstModel", testLogMatchesInMemoryModel},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, setup(t)) })
	}
}

const (
	testStreamOwner    = "meeting/m1"
	meetingStream      = "meeting/m1"
	agendaItemStream   = "item/m1/i1"
	testReducerVersion = 3
)

var testTime = time.Date(2026, 3, 5, 12, 0, 0, 123_000_000, time.UTC)

func newEntry(stream string, seq uint64) engine.LogEntry {
	return engine.LogEntry{
		Stream:    stream,
		Seq:       seq,
		CommandID: fmt.Sprintf("command-%s-%d", stream, seq),
		At:        testTime,
		By:        "p1",
		Body:      fmt.Appendf(nil, `{"kind":"page-turned","v":1,"data":{"page":%d}}`, seq),
	}
}

func newBatch(entries ...engine.LogEntry) engine.LogWriteBatch {
	return engine.LogWriteBatch{Owner: testStreamOwner, Entries: entries}
}

func mustAppend(t *testing.T, l engine.Log, b engine.LogWriteBatch) {
	t.Helper()
	if err := l.Append(t.Context(), b); err != nil {
		t.Fatalf("Append: %v", err)
	}
}

func loadOwnerStreams(t *testing.T, l engine.Log, owner string, reducerVersion int) engine.LoadResult {
	t.Helper()
	saved, err := l.Load(t.Context(), owner, reducerVersion)
	if err != nil {
		t.Fatalf("Load: %v", err)
	}
	return saved
}

func wantEntries(t *testing.T, got engine.LoadResult, want ...engine.LogEntry) {
	t.Helper()
	if len(got.Entries) == 0 && len(want) == 0 {
		return
	}
	if !reflect.DeepEqual(got.Entries, want) {
		t.Fatalf("entries:\n got %v\nwant %v", describeEntries(got.Entries), describeEntries(want))
	}
}

func describeEntries(all []engine.LogEntry) (out []string) {
	for _, e := range all {
		out = append(out, fmt.Sprintf("%s:%d %s %s/%s %s %s", e.Stream, e.Seq, e.At, e.By, e.For, e.CommandID, e.Body))
	}
	return out
}

func testLogEmpty(t *testing.T, open func() engine.Log) {
	l := open()
	if saved := loadOwnerStreams(t, l, testStreamOwner, testReducerVersion); len(saved.Entries)+len(saved.Snapshots) != 0 {
		t.Errorf("Load of an unknown owner = %v, want nothing", saved)
	}

	_, ok, err := l.Receipt(t.Context(), testStreamOwner, engine.CommandKey{PersonID: "p", ClientID: "c", CommandID: "x"})
	if ok || err != nil {
		t.Errorf("Receipt of an unknown owner: %t, %v", ok, err)
	}
	if all, err := l.Summaries(t.Context()); len(all) != 0 || err != nil {
		t.Errorf("Summaries: %v, %v", all, err)
	}
	if epoch, err := l.Epoch(t.Context()); epoch == "" || err != nil {
		t.Errorf("Epoch: %q, %v", epoch, err)
	}

	mustAppend(t, l, engine.LogWriteBatch{Owner: testStreamOwner})
	if saved := loadOwnerStreams(t, l, testStreamOwner, testReducerVersion); len(saved.Entries) != 0 {
		t.Errorf("an empty batch left %v", saved.Entries)
	}
}

func testLogFindsStreamsThatAttachFile(t *testing.T, open func() engine.Log) {
	l := open()
	eventEntry := func(stream string, seq uint64, b meeting.Body) engine.LogEntry {
		e := newEntry(stream, seq)
		var err error
		if e.Body, err = meeting.EncodeBody(b); err != nil {
			t.Fatal(err)
		}
		return e
	}

	mustAppend(t, l, newBatch(
		eventEntry(agendaItemStream, 1, meeting.DocumentAttached{Document: "d1", Hash: fakeHash("a"), Title: "Tờ trình"}),
		eventEntry("item/m1/i2", 1, meeting.DocumentAttached{Document: "d1", Hash: fakeHash("b")}),
		eventEntry("item/m1/i2", 2, meeting.DocumentReplaced{Document: "d1", Hash: fakeHash("a")}),
		eventEntry("item/m1/i2", 3, meeting.DocumentRemoved{Document: "d1"}),
		eventEntry("item/m1/i2", 4, meeting.DocumentAttached{Document: "d1", Hash: fakeHash("a")}),
		eventEntry("item/m1/i3", 1, meeting.ItemDetailsSet{Details: meeting.ItemDetails{Title: fakeHash("a")}}),
	))

	for range 2 {
		for digit, want := range map[string]string{"a": "[item/m1/i2 item/m1/i1]", "b": "[item/m1/i2]", "c": "[]"} {
			if got, err := l.StreamsWithFile(t.Context(), fakeHash(digit)); fmt.Sprint(got) != want || err != nil {
				t.Errorf("StreamsWithFile(%s): %v, %v, want %s", digit, got, err, want)
			}
		}
		l = open()
	}
}

func testLogOrder(t *testing.T, open func() engine.Log) {
	l := open()
	want := []engine.LogEntry{
		newEntry(meetingStream, 1),
		newEntry(agendaItemStream, 1),
		newEntry(meetingStream, 2),
		newEntry(agendaItemStream, 2),
		newEntry(agendaItemStream, 3),
		newEntry(meetingStream, 3),
	}

	mustAppend(t, l, newBatch(want[:3]...))
	mustAppend(t, l, newBatch(want[3]))
	mustAppend(t, l, newBatch(want[4:]...))
	wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion), want...)
}

func testLogPreservesUnusualValues(t *testing.T, open func() engine.Log) {
	l := open()
	e := engine.LogEntry{
		Stream:    agendaItemStream,
		Seq:       1,
		CommandID: "lệnh “một”",
		At:        time.Date(1969, 7, 20, 20, 17, 40, 999_000_000, time.UTC),
		By:        "đồng chí'; --",
		For:       "ông/bà",
		Body:      []byte("{\"data\":\"\\u0000 ữ\"}\xff\x00"),
	}

	mustAppend(t, l, newBatch(e))
	wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion), e)

	local := newEntry(meetingStream, 1)
	local.At = testTime.In(time.FixedZone("", 7*3600))
	mustAppend(t, l, newBatch(local))
	wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion), e, newEntry(meetingStream, 1))
}

func testLogConflict(t *testing.T, open func() engine.Log) {
	l := open()
	mustAppend(t, l, newBatch(newEntry(meetingStream, 1), newEntry(meetingStream, 2)))
	for name, b := range map[string]engine.LogWriteBatch{
		"duplicate sequence number":      newBatch(newEntry(meetingStream, 2)),
		"gap":                            newBatch(newEntry(meetingStream, 4)),
		"zero":                           newBatch(newEntry(meetingStream, 0)),
		"huge":                           newBatch(newEntry(meetingStream, 1<<63)),
		"new stream starting at 2":       newBatch(newEntry(agendaItemStream, 2)),
		"duplicate within the batch":     newBatch(newEntry(meetingStream, 3), newEntry(meetingStream, 3)),
		"gap within the batch":           newBatch(newEntry(meetingStream, 3), newEntry(meetingStream, 5)),
		"backwards":                      newBatch(newEntry(meetingStream, 4), newEntry(meetingStream, 3)),
		"valid entry before a duplicate": newBatch(newEntry(agendaItemStream, 1), newEntry(meetingStream, 2)),
	} {
		if err := l.Append(t.Context(), b); !errors.Is(err, engine.ErrConflict) {
			t.Errorf("%s: %v, want ErrConflict", name, err)
		}
	}

	wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion), newEntry(meetingStream, 1), newEntry(meetingStream, 2))
	mustAppend(t, l, newBatch(newEntry(meetingStream, 3)))
}

// testRejectedBatchStoresNothing checks that a rejected batch stores nothing.
func testRejectedBatchStoresNothing(t *testing.T, open func() engine.Log) {
	l := open()
	key := engine.CommandKey{PersonID: "p", ClientID: "c", CommandID: "x"}

	bad := engine.LogWriteBatch{
		Owner:    testStreamOwner,
		Entries:  []engine.LogEntry{newEntry(agendaItemStream, 1), newEntry(agendaItemStream, 2), newEntry(meetingStream, 7)},
		Receipts: []engine.Receipt{{CommandKey: key, Positions: []protocol.Position{{Stream: agendaItemStream, Seq: 2}}}},
		Summary:  &engine.StoredMeetingSummary{MeetingID: "m1", ChangedAt: testTime, Body: []byte("{}")},
	}
	if err := l.Append(t.Context(), bad); !errors.Is(err, engine.ErrConflict) {
		t.Fatalf("Append: %v, want ErrConflict", err)
	}

	for range 2 {
		wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion))
		if _, ok, err := l.Receipt(t.Context(), testStreamOwner, key); ok || err != nil {
			t.Errorf("Receipt: %t, %v", ok, err)
		}
		if all, err := l.Summaries(t.Context()); len(all) != 0 || err != nil {
			t.Errorf("Summaries: %v, %v", all, err)
		}
		l = open()
	}
}

// testLogCancelledContext checks that Append writes nothing if its context is already cancelled. Cancelling the context
// after a batch was written must not affect that batch.
func testLogCancelledContext(t *testing.T, open func() engine.Log) {
	l := open()
	ctx, cancel := context.WithCancel(t.Context())
	if err := l.Append(ctx, newBatch(newEntry(meetingStream, 1))); err != nil {
		t.Fatalf("Append: %v", err)
	}

	cancel()
	if err := l.Append(ctx, newBatch(newEntry(meetingStream, 2))); !errors.Is(err, ctx.Err()) {
		t.Errorf("Append: %v, want %v", err, ctx.Err())
	}
	if _, err := l.Load(ctx, testStreamOwner, testReducerVersion); !errors.Is(err, ctx.Err()) {
		t.Errorf("Load: %v, want %v", err, ctx.Err())
	}

	wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion), newEntry(meetingStream, 1))
}

func testLogReopen(t *testing.T, open func() engine.Log) {
	l := open()
	epoch, err := l.Epoch(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	key := engine.CommandKey{PersonID: "p", ClientID: "c", CommandID: "x"}
	receipt := engine.Receipt{
		CommandKey: key,
		Positions:  []protocol.Position{{Stream: agendaItemStream, Seq: 1}, {Stream: meetingStream, Seq: 2}},
	}
	summary := engine.StoredMeetingSummary{MeetingID: "m1", ChangedAt: testTime, Body: []byte(`{"title":"Phiên họp"}`)}

	mustAppend(t, l, engine.LogWriteBatch{
		Owner:    testStreamOwner,
		Entries:  []engine.LogEntry{newEntry(meetingStream, 1), newEntry(agendaItemStream, 1), newEntry(meetingStream, 2)},
		Receipts: []engine.Receipt{receipt},
		Summary:  &summary,
	})

	err = l.SaveSnapshots(t.Context(), testStreamOwner, testReducerVersion, []engine.Snapshot{
		{Stream: meetingStream, Seq: 1, State: []byte("s")},
	})
	if err != nil {
		t.Fatal(err)
	}

	before := loadOwnerStreams(t, l, testStreamOwner, testReducerVersion)
	for range 2 {
		l = open()
		if after := loadOwnerStreams(t, l, testStreamOwner, testReducerVersion); !reflect.DeepEqual(before, after) {
			t.Fatalf("loaded after opening again:\n got %v\nwant %v", after, before)
		}
		if got, err := l.Epoch(t.Context()); got != epoch || err != nil {
			t.Errorf("Epoch: %q, %v, want %q", got, err, epoch)
		}
		if got, ok, err := l.Receipt(t.Context(), testStreamOwner, key); !ok || err != nil || !reflect.DeepEqual(got, receipt) {
			t.Errorf("Receipt: %v, %t, %v", got, ok, err)
		}
		if got, err := l.Summaries(t.Context()); err != nil || !reflect.DeepEqual(got, []engine.StoredMeetingSummary{summary}) {
			t.Errorf("Summaries: %v, %v", got, err)
		}
	}

	if err := l.Append(t.Context(), newBatch(newEntry(meetingStream, 2))); !errors.Is(err, engine.ErrConflict) {
		t.Errorf("Append with a used sequence number: %v", err)
	}

	mustAppend(t, l, newBatch(newEntry(meetingStream, 3)))
}

func testLogKeepsStreamOwnersSeparate(t *testing.T, open func() engine.Log) {
	l := open()
	mustAppend(t, l, newBatch(newEntry(meetingStream, 1)))
	mustAppend(t, l, engine.LogWriteBatch{Owner: "room", Entries: []engine.LogEntry{newEntry("room", 1), newEntry("room", 2)}})

	err := l.SaveSnapshots(t.Context(), "room", testReducerVersion, []engine.Snapshot{{Stream: "room", Seq: 1, State: []byte("r")}})
	if err != nil {
		t.Fatal(err)
	}
	if err := l.SaveSnapshots(t.Context(), testStreamOwner, testReducerVersion, nil); err != nil {
		t.Fatal(err)
	}

	wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion), newEntry(meetingStream, 1))
	saved := loadOwnerStreams(t, l, "room", testReducerVersion)
	wantEntries(t, saved, newEntry("room", 2))

	if len(saved.Snapshots) != 1 {
		t.Errorf("snapshots of the room: %v", saved.Snapshots)
	}
}

// testLogConcurrent checks that readers see only complete batches, without gaps, during concurrent writes.
func testLogConcurrent(t *testing.T, open func() engine.Log) {
	const writers, batches, size = 4, 25, 4
	l := open()

	ctx := t.Context()
	done := make(chan struct{})
	var writing, reading sync.WaitGroup
	for w := range writers {
		name := fmt.Sprintf("meeting/w%d", w)
		writing.Go(func() {
			for n := range batches {
				b := engine.LogWriteBatch{Owner: name}
				for i := range size {
					b.Entries = append(b.Entries, newEntry(name, uint64(n*size+i+1)))
				}
				if err := l.Append(ctx, b); err != nil {
					t.Errorf("Append: %v", err)
					return
				}
			}
		})

		reading.Go(func() {
			for last := 0; ; {
				saved, err := l.Load(ctx, name, testReducerVersion)
				if n := len(saved.Entries); err != nil || n < last || n%size != 0 {
					t.Errorf("Load: %d entries after %d, %v", n, last, err)
					return
				}

				last = len(saved.Entries)
				select {
				case <-done:
					return
				default:
				}
			}
		})
	}

	writing.Wait()
	close(done)
	reading.Wait()

	for w := range writers {
		name := fmt.Sprintf("meeting/w%d", w)
		if n := len(loadOwnerStreams(t, l, name, testReducerVersion).Entries); n != batches*size {
			t.Errorf("%s has %d entries, want %d", name, n, batches*size)
		}
	}
}
