package room

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"phonghop/shared/ink"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// ErrClosed is returned for a meeting whose server is going down.
var ErrClosed = errors.New("the room is closing")

const (
	inboxSize    = 1024
	batchSize    = 256              // requests decided and committed together
	commitWithin = 10 * time.Second // a disk slower than that is broken
)

// Live is a live meeting: one goroutine owns the order of its own stream and
// of its items' streams. What waits in the inbox is decided one after the
// other, committed once, and only then spoken of.
type Live struct {
	id    string
	owner string
	opt   Options
	make  maker

	inbox  chan request
	gate   sync.RWMutex // held while something is put into the inbox
	closed bool         // nothing is taken any more; guarded by gate
	left   bool         // because it was let go; guarded by gate
	quit   chan struct{}
	done   chan struct{}

	durable durable

	// Everything below belongs to the goroutine.
	epoch    *Epoch
	state    meeting.State
	edition  uint64        // of the state: another one after each batch of events, 0 as it was read
	lastAt   time.Time     // of the newest event
	ahead    time.Duration // of the room's clock, which was set back
	feeds    map[string]*feed
	receipts *receiptCache
	quiet    []Receipt // of commands that changed nothing, and are not yet kept
	saver    saver
	rest     rest
	unheard  unheard
	careful  bool // the log is asked for the answer of each command
	summary  []byte
	relist   bool // the summary may be another one without an event
	presence presence
	teller   teller
	sizes    map[string][][2]float64 // of the pages of files, by hash
	batch    batch
}

// request is what waits in the inbox.
type request interface{ handle(*Live) }

// loadLive reads a meeting from the log and starts its goroutine. It is empty
// when the meeting does not exist yet.
func loadLive(ctx context.Context, id string, epoch *Epoch, opt Options) (*Live, error) {
	l, err := readLive(ctx, id, epoch, opt)
	if err != nil {
		return nil, err
	}
	l.summary, l.relist = opt.listedAs(id), true
	if len(l.state.UnmigratedReasons()) > 0 {
		l.order(fmt.Sprintf("reasons-%d", l.time().UnixMilli()), meeting.Actor{Server: true}, meeting.MigrateReasons{})
		l.commit() // if it fails, it is tried again at the next load
	}
	go l.run()
	return l, nil
}

// readLive reads a meeting from the log.
func readLive(ctx context.Context, id string, epoch *Epoch, opt Options) (*Live, error) {
	l := &Live{
		id: id, owner: ownerOf(id), opt: opt, make: maker{opt.Prepare},
		inbox: make(chan request, inboxSize), quit: make(chan struct{}), done: make(chan struct{}),
		epoch: epoch, feeds: map[string]*feed{}, receipts: newReceiptCache(),
	}
	l.saver.done = make(chan struct{}, 1)
	l.rest.timer = time.NewTimer(restLook)
	l.presence.init()
	l.unheard.init()
	l.teller.init()
	saved, err := opt.Log.Load(ctx, l.owner, meeting.ReducerVersion)
	if err != nil {
		return nil, fmt.Errorf("load %s: %w", l.owner, err)
	}
	if err := l.restore(saved); err != nil {
		return nil, fmt.Errorf("load %s: %w", l.owner, err)
	}
	return l, nil
}

func ownerOf(id string) string { return protocol.MeetingStream(id) }

func (l *Live) restore(saved Saved) error {
	for _, s := range saved.Snapshots {
		name, sealed, ok := parseKept(s.Stream)
		if !ok {
			return fmt.Errorf("snapshot of unknown stream %q", s.Stream)
		}
		var err error
		if l.state, err = restored(l.state, name, sealed, s.State); err != nil {
			return fmt.Errorf("snapshot of %s: %w", s.Stream, err)
		}
		f := newFeed(s.Stream, l.epoch, s.Seq)
		f.keep.seq = s.Seq
		f.size.Store(int64(len(s.State)))
		l.feeds[s.Stream] = f
	}
	for _, e := range saved.Entries {
		event, err := decodeEntry(e)
		if err != nil {
			return err
		}
		f := l.feed(e.Stream)
		if e.Seq != f.seq+1 {
			return fmt.Errorf("%s: number %d after %d", e.Stream, e.Seq, f.seq)
		}
		l.state = meeting.Apply(l.state, event)
		l.remember(f, e, event)
	}
	l.durable.set(l.state)
	l.saver.unsaved = len(saved.Entries)
	l.lastAt = latest(l.lastAt, saved.Last)
	return nil
}

func decodeEntry(e Entry) (meeting.Event, error) {
	name, sealed, ok := parseKept(e.Stream)
	if !ok {
		return meeting.Event{}, fmt.Errorf("entry of unknown stream %q", e.Stream)
	}
	body, err := meeting.DecodeBody(e.Body)
	if err != nil {
		return meeting.Event{}, fmt.Errorf("%s %d: %w", e.Stream, e.Seq, err)
	}
	return meeting.Event{
		Item: meeting.ItemID(name.Item), Document: meeting.DocumentID(name.Document), Sealed: sealed, Secretariat: name.Desk, Absence: name.Absence, To: meeting.PersonID(name.Person),
		By: meeting.PersonID(e.By), For: meeting.PersonID(e.For), At: e.At, Body: body,
	}, nil
}

func (l *Live) feed(name string) *feed {
	f, ok := l.feeds[name]
	if !ok {
		f = newFeed(name, l.epoch, 0)
		l.feeds[name] = f
	}
	return f
}

// remember keeps an entry for resuming readers. Once an item is restricted,
// nobody is resumed across the time when its title was still public; nor is
// anybody across the time when a layer was hidden.
func (l *Live) remember(f *feed, e Entry, event meeting.Event) {
	f.keep.bytes += int64(len(e.Body))
	if event.Sealed {
		f.moves(e.Seq) // nobody resumes it
	} else {
		f.remember(protocol.Event{Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body})
	}
	l.teller.stale = l.teller.stale || forTeller(event.Body)
	if a, ok := event.Body.(meeting.AudienceSet); ok && a.Restricted {
		f.horizon = e.Seq
	}
	if a, ok := event.Body.(meeting.RSVPGiven); ok && a.Reason != "" {
		f.horizon = e.Seq // an earlier version wrote a private reason into it
	}
	if h, ok := event.Body.(ink.LayerHidden); ok && !h.On {
		f.horizon = e.Seq // what came and went while it was hidden stays so
	}
	l.lastAt = latest(l.lastAt, e.At)
}

func (l *Live) run() {
	defer close(l.done)
	for {
		if l.teller.stale {
			l.tend()
		}
		select {
		case r := <-l.inbox:
			l.drain(r)
		case <-l.teller.due():
			l.tend()
		case <-l.presence.due():
			l.speakPresence()
		case <-l.unheard.timer.C:
			l.ballotsDue()
		case <-l.saver.done:
			l.snapshotsSaved()
		case <-l.rest.timer.C:
			if l.letGo() {
				l.leave()
				return
			}
		case <-l.quit:
			l.finish()
			return
		}
	}
}

// drain handles what waits now, as one group.
func (l *Live) drain(first request) {
	l.lookAtScreens()
	l.take(first)
	for range batchSize - 1 {
		select {
		case r := <-l.inbox:
			l.take(r)
			continue
		default:
		}
		break
	}
	l.commit()
	l.saveSnapshots()
}

// finish answers what still waits and stores the snapshots.
func (l *Live) finish() {
	for {
		select {
		case r := <-l.inbox:
			r.handle(l)
			continue
		default:
		}
		break
	}
	l.commit()
	l.catchUp()
	l.unheard.timer.Stop()
	l.keepQuiet()
	l.saveAll()
	l.keepTime(false)
	l.presence.stop()
	l.rest.timer.Stop()
}

// close stops the goroutine and waits for it. What is in the inbox by then is
// still handled; nothing comes in after it.
func (l *Live) close() {
	l.gate.Lock()
	l.closed = true
	l.gate.Unlock()
	close(l.quit)
	<-l.done
	l.teller.stop()
}

// send puts a request into the inbox. With nil it will be handled.
func (l *Live) send(ctx context.Context, r request) error {
	l.gate.RLock()
	defer l.gate.RUnlock()
	if l.left {
		return errLetGo
	}
	if l.closed {
		return ErrClosed
	}
	select {
	case l.inbox <- r:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// ask runs f in the meeting's goroutine, after everything decided before it
// is durable, and waits for it.
func (l *Live) ask(ctx context.Context, f func()) error {
	answered := make(chan struct{})
	err := l.send(ctx, question(func() { f(); close(answered) }))
	if err != nil {
		return err
	}
	select {
	case <-answered:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

type question func()

func (q question) handle(l *Live) {
	l.commit()
	q()
}
