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
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// testingT lists the methods that both testing.T and the property-test type rapid.T have.
type testingT interface {
	Helper()
	Errorf(format string, args ...any)
	Error(args ...any)
	Fatalf(format string, args ...any)
	Fatal(args ...any)
	Cleanup(func())
}

// faultyLog is a Log whose writes can be blocked or made to fail.
type faultyLog struct {
	*sqlitetest.FaultyLog
	mu               sync.Mutex
	appendsUnblocked chan struct{}
	dropsSnapshots   bool // if set, snapshots are no longer saved
	onSave           func([]engine.Snapshot)
	receiptLookups   int  // calls of Receipt
	lostReceipts     bool // receipts of no-op commands were lost, because no later write carried them
}

func (d *faultyLog) SaveSnapshots(ctx context.Context, owner string, reducerVersion int, all []engine.Snapshot) error {
	d.mu.Lock()
	killed := d.dropsSnapshots
	saving := d.onSave
	d.mu.Unlock()
	if killed {
		return errors.New("killed")
	}
	if saving != nil {
		saving(all)
	}

	return d.FaultyLog.SaveSnapshots(ctx, owner, reducerVersion, all)
}

func (d *faultyLog) Receipt(ctx context.Context, owner string, k engine.CommandKey) (engine.Receipt, bool, error) {
	d.mu.Lock()
	d.receiptLookups++
	d.mu.Unlock()
	return d.FaultyLog.Receipt(ctx, owner, k)
}

// receiptLookupCount returns the number of receipt lookups in the log.
func (d *faultyLog) receiptLookupCount() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.receiptLookups
}

func (d *faultyLog) setDropSnapshots(enabled bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.dropsSnapshots = enabled
}

// blockAppends blocks every Append until release is called or its context ends.
func (d *faultyLog) blockAppends() (release func()) {
	d.mu.Lock()
	defer d.mu.Unlock()

	snapshot := make(chan struct{})
	d.appendsUnblocked = snapshot
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.appendsUnblocked = nil
		close(snapshot)
	}
}

func (d *faultyLog) Append(ctx context.Context, b engine.LogWriteBatch) error {
	d.mu.Lock()
	snapshot := d.appendsUnblocked
	d.mu.Unlock()

	if snapshot != nil {
		select {
		case <-snapshot:
		case <-ctx.Done():
			return ctx.Err()
		}
	}

	err := d.FaultyLog.Append(ctx, b)
	if err != nil && len(b.Entries) == 0 {
		d.mu.Lock()
		d.lostReceipts = true
		d.mu.Unlock()
	}

	return err
}

// hasLostReceipts reports whether the log failed to save the results (receipts) of commands that changed nothing. If
// so, a retry may execute such a command again.
func (d *faultyLog) hasLostReceipts() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.lostReceipts
}

// fakeFiles maps file hashes to the metadata of uploaded files. Each hash is one character repeated 64 times.
type fakeFiles map[string]engine.FileInfo

func (a fakeFiles) File(_ context.Context, hash string) (engine.FileInfo, bool, error) {
	f, ok := a[hash]
	return f, ok, nil
}

// WasUploadedBy reports that "desk" uploaded every file and "member" uploaded file e.
func (a fakeFiles) WasUploadedBy(_ context.Context, fileHash, person string) (bool, error) {
	return person == "desk" || (person == "member" && fileHash == fakeHash("e")), nil
}

func fakeHash(c string) string { return strings.Repeat(c, 64) }

// fixture is a room under test: its persistent stores and the registry running on them.
type fixture struct {
	firstEpoch   string
	t            testingT
	log          *faultyLog
	files        fakeFiles
	stats        engine.Stats
	ballotBox    *fakeBallotBox
	clockOffset  atomic.Int64     // nanoseconds that have passed without a sleep
	clock        *roomclock.Clock // nil for a simulated one
	registry     *engine.Registry
	commandCount int
	// encodeCountByMessage maps each message to the number of times that it was encoded as a frame shared by several
	// subscribers.
	encodeCountByMessage map[string]int
	mu                   sync.Mutex
}

// testPeople is the test roster: desk and clerk are the meeting's secretaries, head and deputy may chair, and guest is
// invited to individual items.
var testPeople = []roster.Person{
	{ID: "desk", Name: "Văn phòng", Admin: true}, {ID: "clerk", Name: "Thư ký", Order: 9}, {ID: "head", Name: "Chủ tịch", Order: 1},
	{ID: "deputy", Name: "Phó Chủ tịch", Order: 2}, {ID: "member", Name: "Ủy viên", Order: 3}, {ID: "guest", Name: "Khách mời", Order: 4},
	{ID: "wall", Name: "Màn hình", Kind: roster.KindProjector}, {ID: "outsider", Name: "Người ngoài", Order: 8},
}

func newFixture(t testingT) *fixture {
	p := &fixture{
		t:                    t,
		log:                  &faultyLog{FaultyLog: &sqlitetest.FaultyLog{Log: sqlitetest.New(t).Log()}},
		ballotBox:            &fakeBallotBox{},
		encodeCountByMessage: map[string]int{},
		files: fakeFiles{
			fakeHash("a"): {PageCount: 9, SizeBytes: 900}, fakeHash("b"): {PageCount: 4, SizeBytes: 400},
		},
	}

	p.open()
	p.firstEpoch = p.registry.Epoch().Name()
	for _, who := range testPeople {
		if err := p.registry.Roster().Do(context.Background(), roster.Actor{IsOwner: true}, roster.SetPerson{Person: who}); err != nil {
			t.Fatal(err)
		}
	}

	return p
}

func (fx *fixture) open() {
	fx.t.Helper()
	clock := fx.clock
	if clock == nil {
		clock = roomclock.Simulated(func() time.Time { return time.Now().Add(time.Duration(fx.clockOffset.Load())) })
	}

	registry, err := engine.Open(context.Background(), engine.Options{
		Log:       fx.log,
		Files:     fx.files,
		BallotBox: fx.ballotBox,
		Clock:     clock,
		Stats:     &fx.stats,
		PrepareFrame: func(data []byte) any {
			fx.mu.Lock()
			defer fx.mu.Unlock()
			fx.encodeCountByMessage[string(data)]++
			return len(data)
		},
	})
	if err != nil {
		fx.t.Fatal(err)
	}

	fx.registry = registry
}

// reopen simulates a clean restart.
func (fx *fixture) reopen() {
	fx.t.Helper()
	fx.registry.Close()
	fx.open()
}

// crash simulates a restart after a kill, with stale or missing snapshots.
func (fx *fixture) crash() {
	fx.t.Helper()
	fx.log.setDropSnapshots(true)
	fx.registry.Close()
	fx.log.setDropSnapshots(false)
	fx.open()
}

// send submits a command and returns the channel for its result.
func (fx *fixture) send(key engine.CommandKey, id string, c meeting.Command) <-chan engine.CommandResult {
	fx.t.Helper()
	return fx.sendAfter("", key, id, c)
}

// sendAfter submits a command that must run after an earlier one.
func (fx *fixture) sendAfter(afterCommandID string, key engine.CommandKey, id string, c meeting.Command) <-chan engine.CommandResult {
	fx.t.Helper()
	result := make(chan engine.CommandResult, 2)

	err := fx.registry.Submit(context.Background(), id, engine.Command{
		Key:            key,
		Actor:          meeting.Actor{Person: meeting.PersonID(key.PersonID)},
		Payload:        c,
		AfterCommandID: afterCommandID,
		OnResult:       func(r engine.CommandResult) { result <- r },
	})
	if err != nil {
		fx.t.Fatal(err)
	}

	return result
}

func (fx *fixture) nextCommandKey(person string) engine.CommandKey {
	fx.commandCount++
	return engine.CommandKey{PersonID: person, ClientID: "c-" + person, CommandID: fmt.Sprint("k", fx.commandCount)}
}

// submitAndWait submits a command and waits for its result.
func (fx *fixture) submitAndWait(person, id string, c meeting.Command) engine.CommandResult {
	fx.t.Helper()
	return <-fx.send(fx.nextCommandKey(person), id, c)
}

// mustSubmit runs a command and fails the test if it is rejected.
func (fx *fixture) mustSubmit(person, id string, c meeting.Command) engine.CommandResult {
	fx.t.Helper()
	r := fx.submitAndWait(person, id, c)
	if r.Code != "" {
		fx.t.Fatalf("%s by %s: %s %s", c.Kind(), person, r.Code, r.RefusalSubject)
	}
	return r
}

// createDraft creates the draft meeting "m1" with three items. Item i1 is visible to all, including the guest. Item i2
// is restricted to the deputy. Item i3 is visible to all except guests.
func (fx *fixture) createDraft() {
	fx.t.Helper()
	participant := func(who string, member bool, roles ...meeting.Role) meeting.Command {
		return meeting.SetParticipant{Participant: meeting.Participant{Person: meeting.PersonID(who), Member: member, Roles: roles}}
	}
	for _, c := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Phiên họp thường kỳ"}},
		participant("clerk", false, meeting.Secretary),
		participant("head", true, meeting.Chair),
		participant("deputy", true, meeting.Chair),
		participant("member", true),
		participant("guest", false, meeting.Guest),
		participant("wall", false, meeting.Projector),
		meeting.AddItem{
			ID:       "i1",
			Type:     meeting.ItemReport,
			Details:  meeting.ItemDetails{Title: "Một"},
			Audience: []meeting.PersonID{"guest"},
		},
		meeting.AddItem{
			ID:         "i2",
			Type:       meeting.ItemDecide,
			Details:    meeting.ItemDetails{Title: "Kín"},
			Restricted: true,
			Audience:   []meeting.PersonID{"deputy"},
		},
		meeting.AddItem{ID: "i3", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Ba"}},
		meeting.AttachDocument{Item: "i1", Document: "d1", Hash: fakeHash("a"), Name: "bao-cao.pdf"},
		meeting.AttachDocument{Item: "i2", Document: "d1", Hash: fakeHash("b"), Name: "kin.pdf"},
	} {
		fx.mustSubmit("desk", "m1", c)
	}
}

// openSitting opens the meeting's first sitting, with i1 running and presented by "head".
func (fx *fixture) openSitting() {
	fx.t.Helper()
	fx.createDraft()
	fx.mustSubmit("desk", "m1", meeting.Publish{})
	fx.mustSubmit("desk", "m1", meeting.RecordPresence{People: []meeting.PersonID{"head", "deputy", "member"}, As: attendance.Present})
	fx.mustSubmit("head", "m1", meeting.OpenSitting{})
	fx.mustSubmit("head", "m1", meeting.SetItemState{Item: "i1", To: meeting.Running})
}

func showPageCommand(page int) meeting.Command {
	return meeting.ShowPage{Item: "i1", PageRef: meeting.PageRef{Document: "d1", Page: page}}
}

// fakeSubscriber records every frame it receives.
type fakeSubscriber struct {
	personID string
	mu       sync.Mutex
	frames   []*engine.Frame
	closed   bool // simulates a slow subscriber that accepts no more frames
}

func (r *fakeSubscriber) Person() string { return r.personID }

func (r *fakeSubscriber) Deliver(f *engine.Frame) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.closed {
		r.frames = append(r.frames, f)
	}
}

// takeMessages is like takeFrames, but splits each batch of events into one message per event.
func (r *fakeSubscriber) takeMessages(t testingT) (out []protocol.Message) {
	t.Helper()
	for _, m := range r.takeFrames(t) {
		if m.Type != protocol.TypeEvents {
			out = append(out, m)
			continue
		}

		for _, e := range m.Events {
			out = append(out, protocol.Message{
				Type:    protocol.TypeEvent,
				Stream:  m.Stream,
				Seq:     e.Seq,
				Command: e.Command,
				At:      e.At,
				By:      e.By,
				For:     e.For,
				Body:    e.Body,
			})
		}
	}

	return out
}

// takeFrames returns the messages received since the last call.
func (r *fakeSubscriber) takeFrames(t testingT) []protocol.Message {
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

// newSubscriberTo subscribes a new reader to streams.
func (fx *fixture) newSubscriberTo(person string, streams ...string) *fakeSubscriber {
	fx.t.Helper()
	r := &fakeSubscriber{personID: person}
	for _, s := range streams {
		fx.subscribe(r, protocol.Position{Stream: s})
	}
	return r
}

func (fx *fixture) subscribe(subscriber *fakeSubscriber, position protocol.Position) {
	fx.t.Helper()
	if err := fx.registry.Subscribe(context.Background(), subscriber, position); err != nil {
		fx.t.Fatal(err)
	}
	if name, ok := protocol.ParseStream(position.Stream); ok && name.Meeting != "" {
		fx.waitIdle(name.Meeting)
	}
}

// describeMessages summarizes each message as its type, stream, and kind or code.
func describeMessages(messages []protocol.Message) []string {
	out := []string{}
	for _, m := range messages {
		var body struct {
			Kind string `json:"kind"`
		}
		_ = json.Unmarshal(m.Body, &body) // not every message has one
		out = append(out, strings.TrimSpace(m.Type+" "+m.Stream+" "+body.Kind+m.Code))
	}

	return out
}

func expectMessages(t testingT, description string, got []protocol.Message, want ...string) {
	t.Helper()
	if s := describeMessages(got); !slices.Equal(s, want) {
		t.Errorf("%s:\ngot  %q\nwant %q", description, s, want)
	}
}

// withoutPresence filters out presence messages.
func withoutPresence(messages []protocol.Message) []protocol.Message {
	return slices.DeleteFunc(messages, func(m protocol.Message) bool { return m.Type == protocol.TypePresence })
}

func (fx *fixture) view(person, id string) map[string]protocol.StreamView {
	fx.t.Helper()
	all, err := fx.registry.Meetings().View(context.Background(), person, id)
	if err != nil {
		fx.t.Fatal(err)
	}

	out := map[string]protocol.StreamView{}
	for _, v := range all {
		out[v.Stream] = v
	}

	return out
}

// withFixture runs a test in a synctest bubble, with fake time and goroutine leak detection.
func withFixture(t *testing.T, test func(t *testing.T, fx *fixture)) {
	synctest.Test(t, func(t *testing.T) {
		fx := newFixture(t)
		defer func() { fx.registry.Close() }()
		test(t, fx)
	})
}

func assertEqual(t testingT, description string, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s:\ngot  %+v\nwant %+v", description, got, want)
	}
}

// waitIdle waits until a meeting has handled all queued requests.
func (fx *fixture) waitIdle(id string) {
	fx.t.Helper()
	if _, err := fx.registry.Meetings().View(context.Background(), "desk", id); err != nil && !errors.As(err, new(*meeting.Refusal)) {
		fx.t.Fatal(err)
	}
}
