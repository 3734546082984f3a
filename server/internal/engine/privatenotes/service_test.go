package privatenotes_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

type fakeMeetings struct{}

func (fakeMeetings) PageBounds(_ context.Context, _, id, _, _ string) (ink.PageBounds, bool, error) {
	return ink.PageBounds{}, id == "m1", nil
}

type fakeSubscriber struct {
	person   string
	mu       sync.Mutex
	messages []protocol.Message
}

func (r *fakeSubscriber) Person() string { return r.person }

func (r *fakeSubscriber) Send(m protocol.Message) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.messages = append(r.messages, m)
}

func (r *fakeSubscriber) takeMessages() []protocol.Message {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := r.messages
	r.messages = nil
	return out
}

type fakeEpoch string

func (e fakeEpoch) Name() string                                           { return string(e) }
func (fakeEpoch) HandleClientAheadOfLog(string, protocol.Position, uint64) {}
func (fakeEpoch) LastPositionSharedWithPreviousEpoch(string, protocol.Position) *protocol.Position {
	return nil
}

func newService(store privatenotes.Store) *privatenotes.Service {
	return privatenotes.New(privatenotes.Config{Store: store, Meetings: fakeMeetings{}, Epoch: fakeEpoch("e1"), Now: time.Now})
}

func addStroke(t testing.TB, s *privatenotes.Service, person, id string) error {
	t.Helper()
	packed, err := ink.Pack([]ink.Point{{X: 1, Y: 1}}, false)
	if err != nil {
		t.Fatal(err)
	}

	_, err = s.Submit(t.Context(), privatenotes.Command{
		NotebookID: privatenotes.NotebookID{Person: person, Meeting: "m1"},
		Client:     "c",
		Command:    "k-" + id,
		Payload: meeting.AddStroke{
			Item:     "i",
			Document: "d",
			Stroke:   ink.Stroke{ID: id, Page: 1, Version: 1, Tool: ink.Pen, Ink: packed},
		},
	})

	return err
}

func subscribe(t testing.TB, s *privatenotes.Service, r *fakeSubscriber, position protocol.Position) protocol.Message {
	t.Helper()
	position.Stream = "private_notes/m1"
	if err := s.Subscribe(t.Context(), r, position); err != nil {
		t.Fatal(err)
	}

	all := r.takeMessages()
	if len(all) != 1 {
		t.Fatalf("%d messages", len(all))
	}

	return all[0]
}

// A note that cannot be stored is neither applied nor sent, and may be submitted again.
func TestFailedWriteIsNotBroadcast(t *testing.T) {
	store := &sqlitetest.FaultyNotes{Store: sqlitetest.New(t).Notes()}
	s := newService(store)
	r := &fakeSubscriber{person: "an"}
	subscribe(t, s, r, protocol.Position{})
	store.FailNext(engine.ErrStorageFull)
	if err := addStroke(t, s, "an", "s1"); !errors.Is(err, engine.ErrStorageFull) {
		t.Fatal(err)
	}
	if got := r.takeMessages(); len(got) != 0 {
		t.Errorf("unexpected messages %+v", got)
	}

	store.FailNext(privatenotes.ErrConflict)
	if err := addStroke(t, s, "an", "s1"); !errors.Is(err, privatenotes.ErrConflict) {
		t.Fatal(err)
	}
	if err := addStroke(t, s, "an", "s1"); err != nil {
		t.Fatal(err)
	}
	if got := r.takeMessages(); len(got) != 1 || got[0].Seq != 1 {
		t.Errorf("unexpected messages %+v", got)
	}
}

func TestSubscriptionResumesFromPosition(t *testing.T) {
	store := sqlitetest.New(t).Notes()
	s := newService(store)
	const all = 1100 // more than one snapshot interval and the resume limit
	for n := range all {
		if err := addStroke(t, s, "an", fmt.Sprint("s", n)); err != nil {
			t.Fatal(err)
		}
	}

	for name, s := range map[string]*privatenotes.Service{"live": s, "started again": newService(store)} {
		for _, c := range []struct {
			at     protocol.Position
			events int // -1 expects a snapshot
		}{
			{protocol.Position{Epoch: "e1", Seq: all - 7}, 7},
			{protocol.Position{Epoch: "e1", Seq: all}, 0},
			{protocol.Position{Epoch: "e1", Seq: 3}, -1},
			{protocol.Position{Epoch: "e0", Seq: all - 7}, -1},
			{protocol.Position{}, -1},
			{protocol.Position{Epoch: "e1", Seq: all + 5}, -1},
			{protocol.Position{Epoch: "e1", Seq: 1 << 63}, -1},
		} {
			m := subscribe(t, s, &fakeSubscriber{person: "an"}, c.at)
			if m.Seq != all || (c.events >= 0 && (len(m.Events) != c.events || len(m.Snapshot) > 0)) ||
				(c.events < 0 && len(m.Snapshot) == 0) {
				t.Errorf("%s, from %+v: %d events to %d, snapshot of %d bytes", name, c.at, len(m.Events), m.Seq, len(m.Snapshot))
			}
		}

		got, err := s.Notes(t.Context(), "an", "m1")
		if err != nil || got.Layer(meeting.LayerID{Item: "i", Document: "d"}).Len() != all {
			t.Errorf("%s: %v, %v", name, got.LayerIDs(), err)
		}
	}
}

// Even a few missed events can exceed the message size limit. Sending them in one message would disconnect the client
// on every reconnect.
func TestMissedNotesFitIntoAMessage(t *testing.T) {
	s := newService(sqlitetest.New(t).Notes())
	var points []ink.Point
	for i := range ink.MaxStrokePoints {
		points = append(points, ink.Point{X: float64(i * 7919 % 397), Y: float64(i * 7907 % 397), Millis: i * 100})
	}

	long, err := ink.Pack(points, false)
	if err != nil {
		t.Fatal(err)
	}

	last := 0
	submit := func(c meeting.Command) {
		last++
		_, err := s.Submit(t.Context(), privatenotes.Command{
			NotebookID: privatenotes.NotebookID{Person: "an", Meeting: "m1"},
			Client:     "c",
			Command:    fmt.Sprint("k", last),
			Payload:    c,
		})
		if err != nil {
			t.Fatal(err)
		}
	}

	for size := 0; size < protocol.MaxResumeSize; size += len(long) {
		id := fmt.Sprint("s", size)
		submit(meeting.AddStroke{Item: "i", Document: "d", Stroke: ink.Stroke{ID: id, Page: 1, Version: 1, Tool: ink.Pen, Ink: long}})
		submit(meeting.EraseStrokes{Item: "i", Document: "d", IDs: []string{id}})
	}

	for from, wantSnapshot := range map[int]bool{1: true, last - 10: false} {
		m := subscribe(t, s, &fakeSubscriber{person: "an"}, protocol.Position{Epoch: "e1", Seq: uint64(from)}) //nolint:gosec // small test value
		if (len(m.Snapshot) > 0) != wantSnapshot ||
			int(m.Seq) != last { //nolint:gosec // small test value
			t.Errorf("from %d: %d events to %d of %d, snapshot of %d bytes", from, len(m.Events), m.Seq, last, len(m.Snapshot))
		}
	}
}

// A repeated command runs once and gets the same result, even after a restart or after its stroke was erased.
func TestCommandsAreIdempotent(t *testing.T) {
	store := sqlitetest.New(t).Notes()
	s := newService(store)
	erase := privatenotes.Command{
		NotebookID: privatenotes.NotebookID{Person: "an", Meeting: "m1"},
		Client:     "c",
		Command:    "erase",
		Payload:    meeting.EraseStrokes{Item: "i", Document: "d", IDs: []string{"s1"}},
	}

	if err := addStroke(t, s, "an", "s1"); err != nil {
		t.Fatal(err)
	}

	first, err := s.Submit(t.Context(), erase)
	if err != nil || len(first) != 1 || first[0] != (protocol.Position{Stream: "private_notes/m1", Epoch: "e1", Seq: 2}) {
		t.Fatalf("%+v, %v", first, err)
	}

	for name, s := range map[string]*privatenotes.Service{"live": s, "started again": newService(store)} {
		if err := addStroke(t, s, "an", "s1"); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if again, err := s.Submit(t.Context(), erase); err != nil || len(again) != 1 || again[0] != first[0] {
			t.Errorf("%s: %+v, %v", name, again, err)
		}
		if got, err := s.Notes(t.Context(), "an", "m1"); err != nil || len(got.LayerIDs()) != 0 {
			t.Errorf("%s: erased layers %v reappeared (error %v)", name, got.LayerIDs(), err)
		}
	}
}

func TestUnsubscribe(t *testing.T) {
	s := newService(sqlitetest.New(t).Notes())
	disconnected := &fakeSubscriber{person: "an"}
	unsubscribed := &fakeSubscriber{person: "an"}
	stays := &fakeSubscriber{person: "an"}
	for _, r := range []*fakeSubscriber{disconnected, unsubscribed, stays} {
		subscribe(t, s, r, protocol.Position{})
	}

	s.UnsubscribeAll(disconnected)
	s.Unsubscribe(unsubscribed, "m1")
	s.Unsubscribe(unsubscribed, "never")
	if err := addStroke(t, s, "an", "s1"); err != nil {
		t.Fatal(err)
	}
	if len(disconnected.takeMessages())+len(unsubscribed.takeMessages()) != 0 || len(stays.takeMessages()) != 1 {
		t.Error("event went to the wrong subscribers")
	}

	for _, stream := range []string{"private_notes/none", "meeting/m1", "nonsense"} {
		r := &fakeSubscriber{person: "an"}
		if err := s.Subscribe(t.Context(), r, protocol.Position{Stream: stream}); err != nil {
			t.Fatal(err)
		}
		if got := r.takeMessages(); len(got) != 1 || got[0].Code != protocol.CodeNotFound {
			t.Errorf("%s: %+v", stream, got)
		}
	}
}

// loadCountingStore counts the calls to Load.
type loadCountingStore struct {
	privatenotes.Store
	loads *int
}

func (c loadCountingStore) Load(
	ctx context.Context,
	book privatenotes.NotebookID,
	reducerVersion int,
) (privatenotes.StoredNotebook, error) {
	*c.loads++
	return c.Store.Load(ctx, book, reducerVersion)
}

func TestNotebooksWithoutSubscribersAreEvicted(t *testing.T) {
	const people = 1000
	loads := 0
	s := newService(loadCountingStore{sqlitetest.New(t).Notes(), &loads})

	subscribeAll := func(name string) (all []*fakeSubscriber) {
		for i := range people {
			all = append(all, &fakeSubscriber{person: fmt.Sprint(name, i)})
			subscribe(t, s, all[i], protocol.Position{})
		}
		return all
	}

	all := append(subscribeAll("a"), subscribeAll("a")...)
	if loads != people {
		t.Fatalf("got %d loads for %d subscribed people, want one each", loads, people)
	}

	for _, r := range all {
		s.UnsubscribeAll(r)
	}

	subscribeAll("b")
	loads = 0
	subscribeAll("a")
	if loads < people*3/4 {
		t.Errorf("%d notebooks without subscribers were not evicted", people-loads)
	}
}

func TestConcurrentNotebooks(t *testing.T) {
	store := sqlitetest.New(t).Notes()
	s := newService(store)
	var wait sync.WaitGroup
	for w := range 8 {
		wait.Go(func() {
			for n := range 120 {
				if err := addStroke(t, s, fmt.Sprintf("p%d", n*8+w), fmt.Sprint("s", w)); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}

	wait.Wait()
	s.Close()
	for n := range 960 {
		got, err := newService(store).Notes(t.Context(), fmt.Sprintf("p%d", n), "m1")
		if err != nil || got.Layer(meeting.LayerID{Item: "i", Document: "d"}).Len() != 1 {
			t.Fatalf("p%d: %v, %v", n, got.LayerIDs(), err)
		}
	}
}
