package engine_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/memlog"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// tester is the part of testing.T that a property test also provides.
type tester interface {
	Helper()
	Errorf(format string, args ...any)
	Error(args ...any)
	Fatalf(format string, args ...any)
	Fatal(args ...any)
}

// faultyLog is a Log whose writes can be blocked or made to fail.
type faultyLog struct {
	*memlog.Log
	mu             sync.Mutex
	held           chan struct{}
	killed         bool // if set, snapshots are no longer saved
	saving         func([]engine.Snapshot)
	receiptLookups int  // for receipts
	lost           bool // receipts of no-op commands were lost, because no later write carried them
}

func (d *faultyLog) SaveSnapshots(ctx context.Context, owner string, reducer int, all []engine.Snapshot) error {
	d.mu.Lock()
	killed, saving := d.killed, d.saving
	d.mu.Unlock()
	if killed {
		return errors.New("killed")
	}
	if saving != nil {
		saving(all)
	}
	return d.Log.SaveSnapshots(ctx, owner, reducer, all)
}

func (d *faultyLog) Receipt(ctx context.Context, owner string, k engine.CommandKey) (engine.Receipt, bool, error) {
	d.mu.Lock()
	d.receiptLookups++
	d.mu.Unlock()
	return d.Log.Receipt(ctx, owner, k)
}

// receiptLookupCount returns the number of receipt lookups in the log.
func (d *faultyLog) receiptLookupCount() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.receiptLookups
}

func (d *faultyLog) kill(on bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.killed = on
}

// hold blocks every Append until release is called or its context ends.
func (d *faultyLog) hold() (release func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	held := make(chan struct{})
	d.held = held
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.held = nil
		close(held)
	}
}

func (d *faultyLog) Append(ctx context.Context, b engine.Batch) error {
	d.mu.Lock()
	held := d.held
	d.mu.Unlock()
	if held != nil {
		select {
		case <-held:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	err := d.Log.Append(ctx, b)
	if err != nil && len(b.Entries) == 0 {
		d.mu.Lock()
		d.lost = true
		d.mu.Unlock()
	}
	return err
}

// hasLostReceipts reports whether receipts of no-op commands could not be saved. Those commands may be decided again.
func (d *faultyLog) hasLostReceipts() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.lost
}

// fakeFiles holds the uploaded files. Each hash is one character repeated 64 times.
type fakeFiles map[string]engine.FileInfo

func (a fakeFiles) File(_ context.Context, hash string) (engine.FileInfo, bool, error) {
	f, ok := a[hash]
	return f, ok, nil
}

// HasSent reports that "desk" uploaded every file and "member" uploaded file e.
func (a fakeFiles) HasSent(_ context.Context, of, person string) (bool, error) {
	return person == "desk" || person == "member" && of == hash("e"), nil
}

func hash(c string) string { return strings.Repeat(c, 64) }

// fixture is a room under test: its persistent stores and the registry running on them.
type fixture struct {
	t           tester
	log         *faultyLog
	files       fakeFiles
	stats       engine.Stats
	box         *fakeBallotBox
	clockOffset atomic.Int64 // clock offset in nanoseconds
	registry    *engine.Registry
	ids         int
	// prepared counts the messages encoded as shared frames.
	prepared map[string]int
	mu       sync.Mutex
}

// testPeople is the test roster: desk and clerk are the meeting's secretaries, head and deputy may chair, and guest is
// invited to individual items.
var testPeople = []roster.Person{
	{ID: "desk", Name: "Văn phòng", Admin: true}, {ID: "clerk", Name: "Thư ký", Order: 9}, {ID: "head", Name: "Chủ tịch", Order: 1},
	{ID: "deputy", Name: "Phó Chủ tịch", Order: 2}, {ID: "member", Name: "Ủy viên", Order: 3}, {ID: "guest", Name: "Khách mời", Order: 4},
	{ID: "wall", Name: "Màn hình", Kind: roster.KindProjector}, {ID: "outsider", Name: "Người ngoài", Order: 8},
}

func newFixture(t tester) *fixture {
	p := &fixture{t: t, log: &faultyLog{Log: memlog.New("epoch-1")}, box: &fakeBallotBox{}, prepared: map[string]int{}, files: fakeFiles{
		hash("a"): {Pages: 9, Bytes: 900}, hash("b"): {Pages: 4, Bytes: 400},
	}}
	p.open()
	for _, who := range testPeople {
		if err := p.registry.Roster().Do(context.Background(), roster.Actor{Owner: true}, roster.SetPerson{Person: who}); err != nil {
			t.Fatal(err)
		}
	}
	return p
}

func (p *fixture) open() {
	p.t.Helper()
	hall, err := engine.Open(context.Background(), engine.Options{
		Log: p.log, Files: p.files, BallotBox: p.box, Now: func() time.Time { return time.Now().Add(time.Duration(p.clockOffset.Load())) }, Stats: &p.stats,
		Prepare: func(data []byte) any {
			p.mu.Lock()
			defer p.mu.Unlock()
			p.prepared[string(data)]++
			return len(data)
		},
	})
	if err != nil {
		p.t.Fatal(err)
	}
	p.registry = hall
}

// reopen simulates a clean restart.
func (p *fixture) reopen() {
	p.t.Helper()
	p.registry.Close()
	p.open()
}

// crash simulates a restart after a kill, with stale or missing snapshots.
func (p *fixture) crash() {
	p.t.Helper()
	p.log.kill(true)
	p.registry.Close()
	p.log.kill(false)
	p.open()
}

// send submits a command and returns the channel for its result.
func (p *fixture) send(key engine.CommandKey, id string, c meeting.Command) <-chan engine.Result {
	p.t.Helper()
	return p.sendAfter("", key, id, c)
}

// sendAfter submits a command that must run after an earlier one.
func (p *fixture) sendAfter(before string, key engine.CommandKey, id string, c meeting.Command) <-chan engine.Result {
	p.t.Helper()
	answer := make(chan engine.Result, 2)
	err := p.registry.Submit(context.Background(), id, engine.Command{
		Key: key, Actor: meeting.Actor{Person: meeting.PersonID(key.Person)}, Payload: c, After: before,
		OnResult: func(r engine.Result) { answer <- r },
	})
	if err != nil {
		p.t.Fatal(err)
	}
	return answer
}

func (p *fixture) key(who string) engine.CommandKey {
	p.ids++
	return engine.CommandKey{Person: who, Client: "c-" + who, Command: fmt.Sprint("k", p.ids)}
}

// do submits a command and waits for its result.
func (p *fixture) do(who, id string, c meeting.Command) engine.Result {
	p.t.Helper()
	return <-p.send(p.key(who), id, c)
}

// mustDo runs a command and fails the test if it is rejected.
func (p *fixture) mustDo(who, id string, c meeting.Command) engine.Result {
	p.t.Helper()
	r := p.do(who, id, c)
	if r.Code != "" {
		p.t.Fatalf("%s by %s: %s %s", c.Kind(), who, r.Code, r.What)
	}
	return r
}

// createDraft prepares the meeting "m1": i1 is open and the guest is invited, i2 is restricted to the deputy, i3 is
// open to all but guests.
func (p *fixture) createDraft() {
	p.t.Helper()
	in := func(who string, member bool, f ...meeting.Role) meeting.Command {
		return meeting.SetParticipant{Participant: meeting.Participant{Person: meeting.PersonID(who), Member: member, Roles: f}}
	}
	for _, c := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Phiên họp thường kỳ"}},
		in("clerk", false, meeting.Secretary), in("head", true, meeting.Chair), in("deputy", true, meeting.Chair),
		in("member", true), in("guest", false, meeting.Guest), in("wall", false, meeting.Projector),
		meeting.AddItem{ID: "i1", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Một"}, Audience: []meeting.PersonID{"guest"}},
		meeting.AddItem{ID: "i2", Type: meeting.ItemDecision, Details: meeting.ItemDetails{Title: "Kín"}, Restricted: true, Audience: []meeting.PersonID{"deputy"}},
		meeting.AddItem{ID: "i3", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Ba"}},
		meeting.AttachDocument{Item: "i1", Document: "d1", Hash: hash("a"), Name: "bao-cao.pdf"},
		meeting.AttachDocument{Item: "i2", Document: "d1", Hash: hash("b"), Name: "kin.pdf"},
	} {
		p.mustDo("desk", "m1", c)
	}
}

// openSitting opens the meeting's first sitting, with i1 running and presented by "head".
func (p *fixture) openSitting() {
	p.t.Helper()
	p.createDraft()
	p.mustDo("desk", "m1", meeting.Publish{})
	p.mustDo("head", "m1", meeting.OpenSitting{})
	p.mustDo("head", "m1", meeting.SetItemState{Item: "i1", To: meeting.Running})
}

func show(page int) meeting.Command {
	return meeting.ShowPage{Item: "i1", PageRef: meeting.PageRef{Document: "d1", Page: page}}
}

// fakeSubscriber records every frame it receives.
type fakeSubscriber struct {
	who      string
	revision int
	mu       sync.Mutex
	frames   []*engine.Frame
	closed   bool // simulates a slow subscriber that accepts no more frames
}

func (r *fakeSubscriber) Person() string { return r.who }

func (r *fakeSubscriber) Revision() int { return r.revision }

func (r *fakeSubscriber) Deliver(f *engine.Frame) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.closed {
		r.frames = append(r.frames, f)
	}
}

// take returns the messages received since the last call.
func (r *fakeSubscriber) take(t tester) []protocol.Message {
	t.Helper()
	r.mu.Lock()
	frames := r.frames
	r.frames = nil
	r.mu.Unlock()
	var out []protocol.Message
	for _, f := range frames {
		var m protocol.Message
		data, _ := f.Content()
		if err := json.Unmarshal(data, &m); err != nil {
			t.Fatalf("frame %s: %v", data, err)
		}
		out = append(out, m)
	}
	return out
}

// join subscribes a new reader to streams.
func (p *fixture) join(who string, streams ...string) *fakeSubscriber {
	p.t.Helper()
	r := &fakeSubscriber{who: who}
	for _, s := range streams {
		p.subscribe(r, protocol.Position{Stream: s})
	}
	return r
}

func (p *fixture) subscribe(r *fakeSubscriber, at protocol.Position) {
	p.t.Helper()
	if err := p.registry.Subscribe(context.Background(), r, at); err != nil {
		p.t.Fatal(err)
	}
	if name, ok := protocol.ParseStream(at.Stream); ok && name.Meeting != "" {
		p.waitIdle(name.Meeting)
	}
}

// describe summarizes each message as its type, stream, and kind or code.
func describe(all []protocol.Message) []string {
	out := []string{}
	for _, m := range all {
		var body struct {
			Kind string `json:"kind"`
		}
		_ = json.Unmarshal(m.Body, &body) // not every message has one
		out = append(out, strings.TrimSpace(m.Type+" "+m.Stream+" "+body.Kind+m.Code))
	}
	return out
}

func expect(t tester, what string, got []protocol.Message, want ...string) {
	t.Helper()
	if s := describe(got); !slices.Equal(s, want) {
		t.Errorf("%s:\ngot  %q\nwant %q", what, s, want)
	}
}

// withoutPresence filters out presence messages.
func withoutPresence(all []protocol.Message) []protocol.Message {
	return slices.DeleteFunc(all, func(m protocol.Message) bool { return m.Type == protocol.TypePresence })
}

func (p *fixture) view(who, id string) map[string]protocol.StreamView {
	p.t.Helper()
	all, err := p.registry.View(context.Background(), who, id)
	if err != nil {
		p.t.Fatal(err)
	}
	out := map[string]protocol.StreamView{}
	for _, v := range all {
		out[v.Stream] = v
	}
	return out
}

// withFixture runs a test in a synctest bubble, with fake time and goroutine leak detection.
func withFixture(t *testing.T, test func(t *testing.T, p *fixture)) {
	synctest.Test(t, func(t *testing.T) {
		p := newFixture(t)
		defer func() { p.registry.Close() }()
		test(t, p)
	})
}

func assertEqual(t tester, what string, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s:\ngot  %+v\nwant %+v", what, got, want)
	}
}

// waitIdle waits until a meeting has handled all queued requests.
func (p *fixture) waitIdle(id string) {
	p.t.Helper()
	if _, err := p.registry.View(context.Background(), "desk", id); err != nil && !errors.As(err, new(*meeting.Refusal)) {
		p.t.Fatal(err)
	}
}
