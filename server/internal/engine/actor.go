package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// ErrClosed is returned while the room is shutting down.
var ErrClosed = errors.New("the room is closing")

const (
	inboxSize           = 1024
	maxRequestsPerBatch = 256              // requests decided and committed together
	commitTimeout       = 10 * time.Second // a slower disk is considered broken
)

// MeetingActor runs one meeting. A single goroutine orders the events of all the meeting's streams. It turns the queued
// commands into events, commits the events as one batch, and only then publishes them.
type MeetingActor struct {
	id              string
	streamGroupName string
	options         Options
	encoder         frameEncoder

	inbox   chan request
	inboxMu sync.RWMutex // read-locked while sending to inbox
	closed  bool         // no more requests are accepted; guarded by inboxMu
	evicted bool         // closed by eviction; guarded by inboxMu
	quit    chan struct{}
	done    chan struct{}

	lastCommittedState committedState

	// The fields below are owned by the actor's goroutine.
	epoch               *LogEpochTracker
	state               meeting.State
	stateVersion        uint64            // changes with every committed batch; 0 after loading
	lastEventAt         time.Time         // of the newest event
	clockOffset         time.Duration     // compensates for a clock that was set back
	reading             roomclock.Reading // see eventTime
	feedByStream        map[string]*streamFeed
	sizeByStream        map[meeting.Stream]snapshotSize // includes the pending batch
	receipts            *receiptCache
	unsavedReceipts     []Receipt // of commands that changed nothing
	snapshotSaver       snapshotSaver
	idleTracker         idleTracker
	unbroadcastBallots  ballotBuffer
	mustLookUpReceipts  bool // look up every command's receipt in the log
	encodedSummary      []byte
	isSummaryStale      bool // the summary may have changed without an event
	presence            presence
	voteScheduler       voteScheduler
	pageSizesByFileHash map[string][][2]float64 // page sizes by file hash
	batch               pendingBatch
}

// request is a message in the actor's inbox.
type request interface{ handle(*MeetingActor) }

// startActor loads a meeting and starts its goroutine. The state is empty if the meeting does not exist yet.
func startActor(ctx context.Context, id string, epoch *LogEpochTracker, options Options) (*MeetingActor, error) {
	actor, err := loadActor(ctx, id, epoch, options)
	if err != nil {
		return nil, err
	}
	actor.encodedSummary = options.storedSummary(id)
	actor.isSummaryStale = true
	go actor.run()
	return actor, nil
}

// loadActor loads a meeting from the log without starting it.
func loadActor(ctx context.Context, id string, epoch *LogEpochTracker, options Options) (*MeetingActor, error) {
	actor := &MeetingActor{
		id:              id,
		streamGroupName: logOwnerOf(id),
		options:         options,
		encoder:         frameEncoder{options.PrepareFrame},
		inbox:           make(chan request, inboxSize),
		quit:            make(chan struct{}),
		done:            make(chan struct{}),
		epoch:           epoch,
		feedByStream:    map[string]*streamFeed{},
		sizeByStream:    map[meeting.Stream]snapshotSize{},
		receipts:        newReceiptCache(),
	}

	actor.snapshotSaver.done = make(chan struct{}, 1)
	actor.idleTracker.timer = time.NewTimer(idleCheckInterval)
	actor.presence.init()
	actor.unbroadcastBallots.init()
	actor.voteScheduler.init()

	saved, err := options.Log.Load(ctx, actor.streamGroupName, meeting.ReducerVersion)
	if err != nil {
		return nil, fmt.Errorf("load %s: %w", actor.streamGroupName, err)
	}
	if err := actor.restoreStateFromLog(ctx, saved); err != nil {
		return nil, fmt.Errorf("load %s: %w", actor.streamGroupName, err)
	}

	return actor, nil
}

// discard stops the timers of an actor that was loaded but not started, and returns its state.
func (a *MeetingActor) discard() meeting.State {
	a.presence.stop()
	a.voteScheduler.stop()
	a.idleTracker.timer.Stop()
	return a.state
}

// committedState returns the state as of the last commit. It may be called from any goroutine.
func (a *MeetingActor) committedState() meeting.State { return a.lastCommittedState.get() }

func logOwnerOf(id string) string { return protocol.MeetingStream(id) }

func (a *MeetingActor) restoreStateFromLog(ctx context.Context, saved LoadResult) error {
	for _, s := range saved.Snapshots {
		name, ok := protocol.ParseStoredStream(s.Stream)
		if !ok {
			return fmt.Errorf("snapshot of unknown stream %q", s.Stream)
		}

		var err error
		if a.state, err = a.state.Restore(name.Stream, s.State); err != nil {
			return fmt.Errorf("snapshot of %s: %w", s.Stream, err)
		}

		f := newFeed(s.Stream, a.epoch, s.Seq)
		f.storedSnapshot.seq = s.Seq
		f.snapshotBytes.Store(int64(len(s.State)))
		a.feedByStream[s.Stream] = f
	}

	events, err := decodeEntries(saved.Entries)
	if err != nil {
		return err
	}

	for i, e := range saved.Entries {
		f := a.feedFor(e.Stream)
		if e.Seq != f.seq+1 {
			return fmt.Errorf("%s: sequence number %d follows %d", e.Stream, e.Seq, f.seq)
		}
		a.state = meeting.Apply(a.state, events[i])
		a.keepEntryForReconnectingSubscribers(f, e, events[i])
	}

	if slices.ContainsFunc(events, meeting.Event.ChangesTimes) { // the snapshots may have the wrong times
		if a.state, err = a.replayLog(ctx, nil); err != nil {
			return err
		}
	}

	a.lastCommittedState.set(a.state)
	a.snapshotSaver.eventsSinceCheck = len(saved.Entries)
	a.lastEventAt = saved.LastEntryAt
	return nil
}

func decodeEntry(e LogEntry) (meeting.Event, error) {
	name, ok := protocol.ParseStoredStream(e.Stream)
	if !ok {
		return meeting.Event{}, fmt.Errorf("entry of unknown stream %q", e.Stream)
	}

	body, err := meeting.DecodeBody(e.Body)
	if err != nil {
		return meeting.Event{}, fmt.Errorf("%s %d: %w", e.Stream, e.Seq, err)
	}

	return meeting.Event{
		Stream: name.Stream,
		By:     meeting.PersonID(e.By),
		For:    meeting.PersonID(e.For),
		At:     e.At,
		Body:   body,
	}, nil
}

func (a *MeetingActor) feedFor(name string) *streamFeed {
	f, ok := a.feedByStream[name]
	if !ok {
		f = newFeed(name, a.epoch, 0)
		a.feedByStream[name] = f
	}
	return f
}

// keepEntryForReconnectingSubscribers stores a log entry so that it can be sent to subscribers who reconnect and ask
// for missed events. These subscribers never get events from before an agenda item became restricted. They also never
// get events from a period in which an annotation layer was hidden, or events whose times were corrected later.
func (a *MeetingActor) keepEntryForReconnectingSubscribers(feed *streamFeed, e LogEntry, event meeting.Event) {
	feed.storedSnapshot.eventBytesSinceSnapshot += int64(len(e.Body))
	if event.Stream.Kind == meeting.StreamSealed {
		feed.setSeq(e.Seq) // sealed streams have no subscribers
	} else {
		feed.addRecentEvent(e.wireEvent())
	}

	a.voteScheduler.needsCheck = a.voteScheduler.needsCheck || affectsVoteScheduler(event.Body)
	if body, ok := event.Body.(meeting.AudienceSet); ok && body.Restricted {
		feed.minResumeSeq = e.Seq
	}
	if hidden, ok := event.Body.(ink.LayerHidden); ok && !hidden.On {
		feed.minResumeSeq = e.Seq // strokes added and erased while hidden must not be replayed
	}
	if event.ChangesTimes() {
		feed.minResumeSeq = e.Seq
	}
}

func (a *MeetingActor) run() {
	defer close(a.done)

	for {
		if a.voteScheduler.needsCheck {
			a.checkVotes()
		}

		select {
		case r := <-a.inbox:
			a.handleQueuedRequests(r)
		case <-a.voteScheduler.timerChan():
			a.checkVotes()
		case <-a.presence.timerChan():
			a.flushPresence()
		case <-a.unbroadcastBallots.timer.C:
			a.onBallotTimer()
		case <-a.snapshotSaver.done:
			a.onSnapshotsSaved()
		case <-a.idleTracker.timer.C:
			if a.tryEvict() {
				a.shutDownAfterEviction()
				return
			}
		case <-a.quit:
			a.finishBeforeStop()
			return
		}
	}
}

// handleQueuedRequests handles the queued requests as one batch.
func (a *MeetingActor) handleQueuedRequests(first request) {
	a.refreshAccounts()
	a.handleRequestAndMarkUsed(first)
	for range maxRequestsPerBatch - 1 {
		select {
		case r := <-a.inbox:
			a.handleRequestAndMarkUsed(r)
			continue
		default:
		}
		break
	}

	a.commit()
	a.saveSnapshots()
}

// finishBeforeStop answers the remaining requests and saves snapshots.
func (a *MeetingActor) finishBeforeStop() {
	for {
		select {
		case r := <-a.inbox:
			r.handle(a)
			continue
		default:
		}
		break
	}

	a.commit()
	a.flushBallots()
	a.unbroadcastBallots.timer.Stop()
	a.flushReceipts()
	a.saveAllSnapshots()
	a.setCountdownRunning(false)
	a.presence.stop()
	a.idleTracker.timer.Stop()
}

// close stops the goroutine and waits for it. Queued requests are still handled; new ones are rejected.
func (a *MeetingActor) close() {
	a.inboxMu.Lock()
	a.closed = true
	a.inboxMu.Unlock()
	close(a.quit)
	<-a.done
	a.voteScheduler.stop()
}

// enqueueRequest queues a request. If it returns nil, the request will be handled.
func (a *MeetingActor) enqueueRequest(ctx context.Context, r request) error {
	a.inboxMu.RLock()
	defer a.inboxMu.RUnlock()

	if a.evicted {
		return errEvicted
	}
	if a.closed {
		return ErrClosed
	}

	select {
	case a.inbox <- r:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// runOnActorGoroutine runs f on the actor's goroutine, after committing all earlier commands, and waits for it.
func (a *MeetingActor) runOnActorGoroutine(ctx context.Context, f func()) error {
	answered := make(chan struct{})
	err := a.enqueueRequest(ctx, runFunctionRequest(func() {
		f()
		close(answered)
	}))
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

type runFunctionRequest func()

func (q runFunctionRequest) handle(actor *MeetingActor) {
	actor.commit()
	q()
}

// committedState is a meeting's state as of its last commit. Access checks read it outside the actor's goroutine,
// so that users can keep reading while a write waits for a slow disk or database.
type committedState struct {
	mu    sync.Mutex
	state meeting.State
}

// set stores the meeting's state after a commit. Call it before the committed events are sent to subscribers.
func (c *committedState) set(s meeting.State) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.state = s
}

func (c *committedState) get() meeting.State {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state
}
