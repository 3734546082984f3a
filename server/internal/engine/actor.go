package engine

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// ErrClosed is returned while the room is shutting down.
var ErrClosed = errors.New("the room is closing")

const (
	inboxSize     = 1024
	batchSize     = 256              // requests decided and committed together
	commitTimeout = 10 * time.Second // a slower disk is considered broken
)

// MeetingActor runs one meeting. A single goroutine orders all of the meeting's streams: it decides the queued
// commands in turn, commits them as one batch, and only then publishes them.
type MeetingActor struct {
	id      string
	owner   string
	opt     Options
	encoder frameEncoder

	inbox   chan request
	inboxMu sync.RWMutex // read-locked while sending to inbox
	closed  bool         // no more requests are accepted; guarded by inboxMu
	evicted bool         // closed by eviction; guarded by inboxMu
	quit    chan struct{}
	done    chan struct{}

	committed committedState

	// The fields below are owned by the actor's goroutine.
	epoch           *Epoch
	state           meeting.State
	stateVersion    uint64        // changes with every committed batch; 0 after loading
	lastAt          time.Time     // of the newest event
	clockOffset     time.Duration // compensates for a clock that was set back
	feeds           map[string]*feed
	receipts        *receiptCache
	unsavedReceipts []Receipt // of commands that changed nothing
	saver           snapshotSaver
	idle            idleTracker
	ballots         ballotBuffer
	checkReceipts   bool // look up every command's receipt in the log
	summary         []byte
	summaryStale    bool // the summary may have changed without an event
	presence        presence
	votes           voteScheduler
	sizes           map[string][][2]float64 // page sizes by file hash
	batch           pendingBatch
}

// request is a message in the actor's inbox.
type request interface{ handle(*MeetingActor) }

// startActor loads a meeting and starts its goroutine. The state is empty if the meeting does not exist yet.
func startActor(ctx context.Context, id string, epoch *Epoch, opt Options) (*MeetingActor, error) {
	l, err := loadActor(ctx, id, epoch, opt)
	if err != nil {
		return nil, err
	}
	l.summary, l.summaryStale = opt.storedSummary(id), true
	if len(l.state.UnmigratedReasons()) > 0 {
		l.issueServerCommand(fmt.Sprintf("reasons-%d", l.eventTime().UnixMilli()), meeting.Actor{Server: true}, meeting.MigrateReasons{})
		l.commit() // if it fails, it is tried again at the next load
	}
	go l.run()
	return l, nil
}

// loadActor loads a meeting from the log without starting it.
func loadActor(ctx context.Context, id string, epoch *Epoch, opt Options) (*MeetingActor, error) {
	l := &MeetingActor{
		id: id, owner: ownerOf(id), opt: opt, encoder: frameEncoder{opt.Prepare},
		inbox: make(chan request, inboxSize), quit: make(chan struct{}), done: make(chan struct{}),
		epoch: epoch, feeds: map[string]*feed{}, receipts: newReceiptCache(),
	}
	l.saver.done = make(chan struct{}, 1)
	l.idle.timer = time.NewTimer(idleCheckInterval)
	l.presence.init()
	l.ballots.init()
	l.votes.init()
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

func (l *MeetingActor) restore(saved LoadResult) error {
	for _, s := range saved.Snapshots {
		name, sealed, ok := parseLogStream(s.Stream)
		if !ok {
			return fmt.Errorf("snapshot of unknown stream %q", s.Stream)
		}
		var err error
		if l.state, err = restoreSnapshot(l.state, name, sealed, s.State); err != nil {
			return fmt.Errorf("snapshot of %s: %w", s.Stream, err)
		}
		f := newFeed(s.Stream, l.epoch, s.Seq)
		f.stored.seq = s.Seq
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
			return fmt.Errorf("%s: sequence number %d follows %d", e.Stream, e.Seq, f.seq)
		}
		l.state = meeting.Apply(l.state, event)
		l.recordEntry(f, e, event)
	}
	l.committed.set(l.state)
	l.saver.unsaved = len(saved.Entries)
	l.lastAt = latest(l.lastAt, saved.Last)
	return nil
}

func decodeEntry(e Entry) (meeting.Event, error) {
	name, sealed, ok := parseLogStream(e.Stream)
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

func (l *MeetingActor) feed(name string) *feed {
	f, ok := l.feeds[name]
	if !ok {
		f = newFeed(name, l.epoch, 0)
		l.feeds[name] = f
	}
	return f
}

// recordEntry records an entry for resuming subscribers. Resuming never replays the period before an item became
// restricted, or the period when a layer was hidden.
func (l *MeetingActor) recordEntry(f *feed, e Entry, event meeting.Event) {
	f.stored.bytes += int64(len(e.Body))
	if event.Sealed {
		f.setSeq(e.Seq) // sealed streams have no subscribers
	} else {
		f.addRecent(protocol.Event{Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body})
	}
	l.votes.stale = l.votes.stale || affectsVoteScheduler(event.Body)
	if a, ok := event.Body.(meeting.AudienceSet); ok && a.Restricted {
		f.minResumeSeq = e.Seq
	}
	if a, ok := event.Body.(meeting.RSVPGiven); ok && a.Reason != "" {
		f.minResumeSeq = e.Seq // an earlier version wrote a private reason into it
	}
	if h, ok := event.Body.(ink.LayerHidden); ok && !h.On {
		f.minResumeSeq = e.Seq // strokes added and erased while hidden must not be replayed
	}
	l.lastAt = latest(l.lastAt, e.At)
}

func (l *MeetingActor) run() {
	defer close(l.done)
	for {
		if l.votes.stale {
			l.checkVotes()
		}
		select {
		case r := <-l.inbox:
			l.drain(r)
		case <-l.votes.due():
			l.checkVotes()
		case <-l.presence.due():
			l.flushPresence()
		case <-l.ballots.timer.C:
			l.onBallotTimer()
		case <-l.saver.done:
			l.onSnapshotsSaved()
		case <-l.idle.timer.C:
			if l.tryEvict() {
				l.stopEvicted()
				return
			}
		case <-l.quit:
			l.finish()
			return
		}
	}
}

// drain handles the queued requests as one batch.
func (l *MeetingActor) drain(first request) {
	l.refreshProjectors()
	l.dispatch(first)
	for range batchSize - 1 {
		select {
		case r := <-l.inbox:
			l.dispatch(r)
			continue
		default:
		}
		break
	}
	l.commit()
	l.saveSnapshots()
}

// finish answers the remaining requests and saves snapshots.
func (l *MeetingActor) finish() {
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
	l.flushBallots()
	l.ballots.timer.Stop()
	l.flushReceipts()
	l.saveAllSnapshots()
	l.setCountdown(false)
	l.presence.stop()
	l.idle.timer.Stop()
}

// close stops the goroutine and waits for it. Queued requests are still handled; new ones are rejected.
func (l *MeetingActor) close() {
	l.inboxMu.Lock()
	l.closed = true
	l.inboxMu.Unlock()
	close(l.quit)
	<-l.done
	l.votes.stop()
}

// send queues a request. If it returns nil, the request will be handled.
func (l *MeetingActor) send(ctx context.Context, r request) error {
	l.inboxMu.RLock()
	defer l.inboxMu.RUnlock()
	if l.evicted {
		return errEvicted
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

// call runs f on the actor's goroutine, after committing all earlier commands, and waits for it.
func (l *MeetingActor) call(ctx context.Context, f func()) error {
	answered := make(chan struct{})
	err := l.send(ctx, funcRequest(func() { f(); close(answered) }))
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

type funcRequest func()

func (q funcRequest) handle(l *MeetingActor) {
	l.commit()
	q()
}
