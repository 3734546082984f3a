package storetest

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/server/internal/engine"
	"phonghop/shared/protocol"
)

func newReceipt(command string, positions ...protocol.Position) engine.Receipt {
	return engine.Receipt{CommandKey: engine.CommandKey{PersonID: "p1", ClientID: "c1", CommandID: command}, Positions: positions}
}

func testLogReceipts(t *testing.T, open func() engine.Log) {
	l := open()
	one := newReceipt("x", protocol.Position{Stream: meetingStream, Seq: 2}, protocol.Position{Stream: agendaItemStream, Seq: 1})
	two := newReceipt("y", protocol.Position{Stream: agendaItemStream, Seq: 1})
	b := newBatch(newEntry(meetingStream, 1), newEntry(meetingStream, 2), newEntry(agendaItemStream, 1))
	refused := newReceipt("no")
	refused.Code = "not_allowed"
	refused.RefusalSubject = "page.show"
	b.Receipts = []engine.Receipt{one, two, refused, newReceipt("nothing")}
	mustAppend(t, l, b)

	for _, want := range b.Receipts {
		got, ok, err := l.Receipt(t.Context(), testStreamOwner, want.CommandKey)
		if !ok || err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("Receipt: %v, %t, %v, want %v", got, ok, err, want)
		}
	}

	for _, k := range []engine.CommandKey{
		{PersonID: "p2", ClientID: "c1", CommandID: "x"}, {PersonID: "p1", ClientID: "c2", CommandID: "x"},
		{PersonID: "p1", ClientID: "c1", CommandID: "z"}, {PersonID: "p1", ClientID: "c1"},
	} {
		if got, ok, err := l.Receipt(t.Context(), testStreamOwner, k); ok || err != nil {
			t.Errorf("Receipt of %v: %v, %v", k, got, err)
		}
	}

	if _, ok, err := l.Receipt(t.Context(), "meeting/m2", one.CommandKey); ok || err != nil {
		t.Errorf("Receipt of another owner: %t, %v", ok, err)
	}
}

// testLogStoresCommandResultsWithoutEvents appends a batch that has receipts (command results) but no events. The
// receipts must be stored, and the batch must not create a meeting.
func testLogStoresCommandResultsWithoutEvents(t *testing.T, open func() engine.Log) {
	l := open()
	b := newBatch()
	b.Receipts = []engine.Receipt{newReceipt("x")}
	mustAppend(t, l, b)
	wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion))

	if _, ok, err := l.Receipt(t.Context(), testStreamOwner, b.Receipts[0].CommandKey); !ok || err != nil {
		t.Errorf("Receipt: %t, %v", ok, err)
	}

	mustAppend(t, l, newBatch(newEntry(meetingStream, 1)))
}

// testLogDuplicateReceipt checks that the log rejects a second receipt (stored result) for one command. A second
// receipt can only come from a second server that writes to this log.
func testLogDuplicateReceipt(t *testing.T, open func() engine.Log) {
	l := open()
	b := newBatch(newEntry(meetingStream, 1))
	b.Receipts = []engine.Receipt{newReceipt("x", protocol.Position{Stream: meetingStream, Seq: 1})}
	mustAppend(t, l, b)
	again := newBatch(newEntry(meetingStream, 2))
	again.Receipts = []engine.Receipt{newReceipt("x", protocol.Position{Stream: meetingStream, Seq: 2})}

	if err := l.Append(t.Context(), again); !errors.Is(err, engine.ErrConflict) {
		t.Errorf("Append: %v, want ErrConflict", err)
	}

	again.Receipts = []engine.Receipt{newReceipt("y"), newReceipt("y")}
	if err := l.Append(t.Context(), again); !errors.Is(err, engine.ErrConflict) {
		t.Errorf("Append of two receipts at once: %v, want ErrConflict", err)
	}

	wantEntries(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion), newEntry(meetingStream, 1))
	again.Receipts = []engine.Receipt{newReceipt("y", protocol.Position{Stream: meetingStream, Seq: 2})}
	mustAppend(t, l, again)
}

func testLogSnapshots(t *testing.T, open func() engine.Log) {
	l := open()
	mustAppend(t, l, newBatch(
		newEntry(meetingStream, 1),
		newEntry(agendaItemStream, 1),
		newEntry(meetingStream, 2),
		newEntry(meetingStream, 3),
		newEntry(agendaItemStream, 2),
	))

	snapshots := []engine.Snapshot{
		{Stream: meetingStream, Seq: 2, State: []byte("state\x00of the meeting")},
		{Stream: agendaItemStream, Seq: 0, State: []byte("empty")},
	}
	saveSnapshots(t, l, testReducerVersion, snapshots...)
	saved := loadOwnerStreams(t, l, testStreamOwner, testReducerVersion)
	wantSnapshots(t, saved, snapshots...)
	wantEntries(t, saved, newEntry(agendaItemStream, 1), newEntry(meetingStream, 3), newEntry(agendaItemStream, 2))

	// Saving a snapshot of one event stream must not delete the snapshots of other streams.
	saveSnapshots(t, l, testReducerVersion, engine.Snapshot{Stream: agendaItemStream, Seq: 2, State: []byte("i")})
	saved = loadOwnerStreams(t, l, testStreamOwner, testReducerVersion)
	wantSnapshots(t, saved, snapshots[0], engine.Snapshot{Stream: agendaItemStream, Seq: 2, State: []byte("i")})
	wantEntries(t, saved, newEntry(meetingStream, 3))
}

func saveSnapshots(t *testing.T, l engine.Log, reducerVersion int, all ...engine.Snapshot) {
	t.Helper()
	if err := l.SaveSnapshots(t.Context(), testStreamOwner, reducerVersion, all); err != nil {
		t.Fatalf("SaveSnapshots: %v", err)
	}
}

// wantSnapshots checks that got contains the snapshots in want, in any order.
func wantSnapshots(t *testing.T, got engine.LoadResult, want ...engine.Snapshot) {
	t.Helper()
	byStream := func(all []engine.Snapshot) map[string]engine.Snapshot {
		out := map[string]engine.Snapshot{}
		for _, s := range all {
			out[s.Stream] = s
		}
		return out
	}
	if len(got.Snapshots) != len(want) || !reflect.DeepEqual(byStream(got.Snapshots), byStream(want)) {
		t.Fatalf("snapshots:\n got %v\nwant %v", byStream(got.Snapshots), byStream(want))
	}
}

func testLogIgnoresSnapshotOfOtherReducerVersion(t *testing.T, open func() engine.Log) {
	l := open()
	mustAppend(t, l, newBatch(newEntry(meetingStream, 1), newEntry(agendaItemStream, 1)))
	saveSnapshots(t, l, testReducerVersion, engine.Snapshot{Stream: meetingStream, Seq: 1, State: []byte("s")})

	for _, other := range []int{testReducerVersion - 1, testReducerVersion + 1} {
		saved := loadOwnerStreams(t, l, testStreamOwner, other)
		wantSnapshots(t, saved)
		wantEntries(t, saved, newEntry(meetingStream, 1), newEntry(agendaItemStream, 1))
	}

	saveSnapshots(t, l, testReducerVersion+1, engine.Snapshot{Stream: agendaItemStream, Seq: 1, State: []byte("i")})
	saved := loadOwnerStreams(t, l, testStreamOwner, testReducerVersion)
	wantSnapshots(t, saved, engine.Snapshot{Stream: meetingStream, Seq: 1, State: []byte("s")})
	wantEntries(t, saved, newEntry(agendaItemStream, 1))
	saved = loadOwnerStreams(t, l, testStreamOwner, testReducerVersion+1)
	wantSnapshots(t, saved, engine.Snapshot{Stream: agendaItemStream, Seq: 1, State: []byte("i")})
	wantEntries(t, saved, newEntry(meetingStream, 1))
}

func testLogSnapshotsReplaced(t *testing.T, open func() engine.Log) {
	l := open()
	mustAppend(t, l, newBatch(newEntry(meetingStream, 1), newEntry(meetingStream, 2)))
	saveSnapshots(t, l, testReducerVersion, engine.Snapshot{Stream: meetingStream, Seq: 2, State: []byte("new")})
	saveSnapshots(t, l, testReducerVersion, engine.Snapshot{Stream: meetingStream, Seq: 1, State: []byte("old")})
	saved := loadOwnerStreams(t, l, testStreamOwner, testReducerVersion)
	wantSnapshots(t, saved, engine.Snapshot{Stream: meetingStream, Seq: 1, State: []byte("old")})
	wantEntries(t, saved, newEntry(meetingStream, 2))
	saveSnapshots(t, l, testReducerVersion) // an empty list changes nothing
	saved = loadOwnerStreams(t, l, testStreamOwner, testReducerVersion)
	wantSnapshots(t, saved, engine.Snapshot{Stream: meetingStream, Seq: 1, State: []byte("old")})
	wantEntries(t, saved, newEntry(meetingStream, 2))
}

// testLogSnapshotLarge checks snapshots of several megabytes. An annotation layer with thousands of pen strokes
// produces snapshots of this size.
func testLogSnapshotLarge(t *testing.T, open func() engine.Log) {
	l := open()
	mustAppend(t, l, newBatch(newEntry(meetingStream, 1), newEntry(agendaItemStream, 1), newEntry(meetingStream, 2)))

	state := make([]byte, 1<<20)
	for i := range state {
		state[i] = byte(i >> 10)
	}

	small := engine.Snapshot{Stream: agendaItemStream, Seq: 1, State: []byte("i")}
	for _, s := range []engine.Snapshot{
		{Stream: meetingStream, Seq: 1, State: state},
		{Stream: meetingStream, Seq: 2, State: state[100:]},
		{Stream: meetingStream, Seq: 2, State: state[:300<<10]},
		{Stream: meetingStream, Seq: 2, State: []byte("s")},
	} {
		saveSnapshots(t, l, testReducerVersion, s, small)
		wantSnapshots(t, loadOwnerStreams(t, l, testStreamOwner, testReducerVersion), s, small)
	}
}

// testLogRejectsSnapshotAheadOfStream checks that the log rejects a snapshot whose sequence number is beyond the
// stream's last entry. Such a snapshot would make Load skip entries that are appended later. Previously saved snapshots
// must remain.
func testLogRejectsSnapshotAheadOfStream(t *testing.T, open func() engine.Log) {
	l := open()
	mustAppend(t, l, newBatch(newEntry(meetingStream, 1), newEntry(meetingStream, 2)))
	saveSnapshots(t, l, testReducerVersion, engine.Snapshot{Stream: meetingStream, Seq: 1, State: []byte("s")})

	for _, s := range []engine.Snapshot{{Stream: meetingStream, Seq: 3}, {Stream: agendaItemStream, Seq: 1}} {
		if err := l.SaveSnapshots(t.Context(), testStreamOwner, testReducerVersion, []engine.Snapshot{s}); err == nil {
			t.Errorf("SaveSnapshots accepted a snapshot at %d, ahead of stream %s", s.Seq, s.Stream)
		}
	}

	saved := loadOwnerStreams(t, l, testStreamOwner, testReducerVersion)
	wantSnapshots(t, saved, engine.Snapshot{Stream: meetingStream, Seq: 1, State: []byte("s")})
	wantEntries(t, saved, newEntry(meetingStream, 2))
}

func testLogSummaries(t *testing.T, open func() engine.Log) {
	l := open()
	for _, s := range []engine.StoredMeetingSummary{
		{MeetingID: "m2", ChangedAt: testTime, Body: []byte("2")},
		{MeetingID: "m1", ChangedAt: testTime, Body: []byte("1")},
		{MeetingID: "m2", ChangedAt: testTime.AddDate(0, 0, 1), Body: []byte("2 again")},
	} {
		mustAppend(t, l, engine.LogWriteBatch{Owner: "meeting/" + s.MeetingID, Summary: &s})
	}

	mustAppend(t, l, newBatch(newEntry(meetingStream, 1))) // without a summary: unchanged
	got, err := l.Summaries(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	byMeeting := map[string]engine.StoredMeetingSummary{}
	for _, s := range got {
		byMeeting[s.MeetingID] = s
	}

	want := map[string]engine.StoredMeetingSummary{
		"m1": {MeetingID: "m1", ChangedAt: testTime, Body: []byte("1")},
		"m2": {MeetingID: "m2", ChangedAt: testTime.AddDate(0, 0, 1), Body: []byte("2 again")},
	}
	if len(got) != 2 || !reflect.DeepEqual(byMeeting, want) {
		t.Fatalf("Summaries: %v", got)
	}
}

// testLogMatchesInMemoryModel compares the log with an in-memory model over random sequences of operations.
func testLogMatchesInMemoryModel(t *testing.T, open func() engine.Log) {
	run := 0
	l := open()
	rapid.Check(t, func(r *rapid.T) {
		run++ // the log is reused across runs
		m := &inMemoryLogModel{owner: fmt.Sprintf("meeting/%d", run), lastSeqByStream: map[string]uint64{}}
		r.Repeat(map[string]func(*rapid.T){
			"append":   func(r *rapid.T) { m.append(r, t.Context(), l) },
			"snapshot": func(r *rapid.T) { m.saveSnapshot(r, t.Context(), l) },
			"reopen": func(r *rapid.T) {
				if rapid.IntRange(0, 9).Draw(r, "reopen if zero") == 0 {
					l = open()
				}
			},
			"": func(r *rapid.T) { m.compare(r, t.Context(), l) },
		})
	})
}

type inMemoryLogModel struct {
	owner               string
	lastSeqByStream     map[string]uint64
	entries             []engine.LogEntry
	snapshotSeqByStream map[string]uint64
}

var modelStreamNames = []string{"meeting/a", "item/a/1", "item/a/2"}

func (m *inMemoryLogModel) append(r *rapid.T, ctx context.Context, l engine.Log) {
	b := engine.LogWriteBatch{Owner: m.owner}
	heads := map[string]uint64{}
	valid := true
	for range rapid.IntRange(1, 6).Draw(r, "entries") {
		s := rapid.SampledFrom(modelStreamNames).Draw(r, "stream")
		if _, ok := heads[s]; !ok {
			heads[s] = m.lastSeqByStream[s]
		}

		step := uint64(1)
		if rapid.IntRange(0, 19).Draw(r, "wrong") == 0 {
			step = rapid.Uint64Range(0, 3).Draw(r, "step")
		}

		heads[s] += step
		valid = valid && step == 1
		e := newEntry(s, heads[s])
		e.At = testTime.Add(time.Duration(len(m.entries)+len(b.Entries)) * time.Millisecond)
		b.Entries = append(b.Entries, e)
	}

	err := l.Append(ctx, b)
	if valid != (err == nil) || (err != nil && !errors.Is(err, engine.ErrConflict)) {
		r.Fatalf("Append (valid batch: %t): %v", valid, err)
	}

	if err == nil {
		for s, seq := range heads {
			m.lastSeqByStream[s] = seq
		}
		m.entries = append(m.entries, b.Entries...)
	}
}

func (m *inMemoryLogModel) saveSnapshot(r *rapid.T, ctx context.Context, l engine.Log) {
	if m.snapshotSeqByStream == nil {
		m.snapshotSeqByStream = map[string]uint64{}
	}

	var all []engine.Snapshot
	for _, s := range modelStreamNames {
		if rapid.Bool().Draw(r, "with "+s) {
			m.snapshotSeqByStream[s] = rapid.Uint64Range(0, m.lastSeqByStream[s]).Draw(r, "seq")
			all = append(all, engine.Snapshot{Stream: s, Seq: m.snapshotSeqByStream[s], State: []byte(s)})
		}
	}

	if err := l.SaveSnapshots(ctx, m.owner, testReducerVersion, all); err != nil {
		r.Fatalf("SaveSnapshots: %v", err)
	}
}

func (m *inMemoryLogModel) compare(r *rapid.T, ctx context.Context, l engine.Log) {
	saved, err := l.Load(ctx, m.owner, testReducerVersion)
	if err != nil {
		r.Fatalf("Load: %v", err)
	}

	var want []engine.LogEntry
	for _, e := range m.entries {
		if e.Seq > m.snapshotSeqByStream[e.Stream] {
			want = append(want, e)
		}
	}

	if len(want)+len(saved.Entries) > 0 && !reflect.DeepEqual(want, saved.Entries) {
		r.Fatalf("entries:\n got %v\nwant %v", describeEntries(saved.Entries), describeEntries(want))
	}
	if n := len(m.entries); n > 0 && !saved.LastEntryAt.Equal(m.entries[n-1].At) {
		r.Fatalf("time of the last entry = %v, want %v", saved.LastEntryAt, m.entries[n-1].At)
	}
	if len(saved.Snapshots) != len(m.snapshotSeqByStream) {
		r.Fatalf("%d snapshots, want %d", len(saved.Snapshots), len(m.snapshotSeqByStream))
	}
}

// testLogLength checks that the length counts the entries of all streams of one owner, including those that a snapshot
// covers.
func testLogLength(t *testing.T, open func() engine.Log) {
	l := open()
	mustAppend(t, l, newBatch(newEntry(meetingStream, 1), newEntry(meetingStream, 2), newEntry(agendaItemStream, 1)))
	mustAppend(t, l, engine.LogWriteBatch{Owner: "room", Entries: []engine.LogEntry{newEntry("room", 1)}})

	err := l.SaveSnapshots(t.Context(), testStreamOwner, testReducerVersion, []engine.Snapshot{
		{Stream: meetingStream, Seq: 2, State: []byte("s")},
	})
	if err != nil {
		t.Fatal(err)
	}

	for owner, want := range map[string]int64{testStreamOwner: 3, "room": 1, "meeting/unknown": 0} {
		if got, err := l.Length(t.Context(), owner); got != want || err != nil {
			t.Errorf("the length of %s is %d, %v; want %d", owner, got, err, want)
		}
	}
}
