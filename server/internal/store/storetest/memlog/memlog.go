// Package memlog implements engine.Log in memory for tests. It enforces the same rules as the real stores and supports
// fault injection.
package memlog

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Log implements engine.Log in memory. It is safe for concurrent use. Create one with New.
type Log struct {
	mu                             sync.Mutex
	epoch                          string
	previousEpoch                  string
	lastSeqByStreamInPreviousEpoch map[string]uint64 // stream positions at the end of previousEpoch
	logByOwner                     map[string]*ownerLog
	summaries                      map[string]engine.StoredMeetingSummary
	tasks                          map[string]engine.TaskRow
	injectedErrors                 []error
	appendCount                    int
}

type ownerLog struct {
	streamNames     []string // in creation order
	lastSeqByStream map[string]uint64
	entries         []engine.LogEntry
	receipts        map[engine.CommandKey]engine.Receipt
	snapshots       map[string]snapshot
}

type snapshot struct {
	engine.Snapshot
	reducerVersion int
}

// New returns an empty log with the given epoch (history ID).
func New(epoch string) *Log {
	return &Log{epoch: epoch, logByOwner: map[string]*ownerLog{}, summaries: map[string]engine.StoredMeetingSummary{}, tasks: map[string]engine.TaskRow{}}
}

// FailNext makes the next call of Append write nothing and return an error that wraps err. Each call of FailNext makes
// one more Append fail. A nil err lets one Append succeed before the next failure.
func (l *Log) FailNext(err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.injectedErrors = append(l.injectedErrors, err)
}

// AppendCount returns how many batches were written.
func (l *Log) AppendCount() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.appendCount
}

// Length implements engine.Log.
func (l *Log) Length(ctx context.Context, owner string) (n int64, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if o := l.logByOwner[owner]; o != nil {
		n = int64(len(o.entries))
	}
	return n, ctx.Err()
}

// Append implements engine.Log.
func (l *Log) Append(ctx context.Context, b engine.LogWriteBatch) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.injectedErrors) > 0 {
		err := l.injectedErrors[0]
		l.injectedErrors = l.injectedErrors[1:]
		if err != nil {
			return fmt.Errorf("append to %s: %w", b.Owner, err)
		}
	}
	all := append([]engine.LogWriteBatch{b}, b.OtherOwners...)
	for _, b := range all {
		if err := l.logByOwner[b.Owner].checkConflicts(b); err != nil {
			return fmt.Errorf("append to %s: %w", b.Owner, err)
		}
	}
	for _, b := range all {
		l.write(b)
	}
	l.appendCount++
	return nil
}

// write stores a validated batch.
func (l *Log) write(b engine.LogWriteBatch) {
	o := l.logByOwner[b.Owner]
	if o == nil {
		o = newOwnerLog()
		l.logByOwner[b.Owner] = o
	}
	for _, e := range b.Entries {
		o.addStream(e.Stream)
		o.lastSeqByStream[e.Stream] = e.Seq
		e.At = truncateToMillis(e.At)
		e.Body = bytes.Clone(e.Body)
		o.entries = append(o.entries, e)
	}
	for _, r := range b.Receipts {
		r.Positions = slices.Clone(r.Positions)
		o.receipts[r.CommandKey] = r
	}
	if s := b.Summary; s != nil {
		l.summaries[s.MeetingID] = engine.StoredMeetingSummary{MeetingID: s.MeetingID, ChangedAt: truncateToMillis(s.ChangedAt), Body: bytes.Clone(s.Body)}
	}
	for _, t := range b.Tasks {
		t.ChangedAt, t.Body, t.People = truncateToMillis(t.ChangedAt), bytes.Clone(t.Body), slices.Clone(t.People)
		l.tasks[t.TaskID] = t
	}
}

// Tasks implements engine.Log.
func (l *Log) Tasks(ctx context.Context, filter engine.TaskFilter) ([]engine.TaskRow, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	matches := func(want, got string) bool { return want == "" || want == got }
	var out []engine.TaskRow
	for _, id := range slices.Sorted(maps.Keys(l.tasks)) {
		t := l.tasks[id]
		if matches(filter.Task, t.TaskID) && matches(filter.Assigner, t.AssignerID) && matches(filter.Meeting, t.MeetingID) && (!filter.OnlyOpen || !t.Finished) &&
			(filter.Person == "" || slices.Contains(t.People, filter.Person)) {
			t.Body, t.People = bytes.Clone(t.Body), slices.Clone(t.People)
			out = append(out, t)
		}
	}
	return out, nil
}

func newOwnerLog() *ownerLog {
	return &ownerLog{lastSeqByStream: map[string]uint64{}, receipts: map[engine.CommandKey]engine.Receipt{}, snapshots: map[string]snapshot{}}
}

// checkConflicts returns ErrConflict if the batch b conflicts with the stored data. The receiver may be nil.
func (o *ownerLog) checkConflicts(b engine.LogWriteBatch) error {
	heads := map[string]uint64{}
	for _, e := range b.Entries {
		last, ok := heads[e.Stream]
		if !ok && o != nil {
			last = o.lastSeqByStream[e.Stream]
		}
		if e.Seq != last+1 {
			return fmt.Errorf("%w: %s is at %d, got %d", engine.ErrConflict, e.Stream, last, e.Seq)
		}
		heads[e.Stream] = e.Seq
	}
	seen := map[engine.CommandKey]bool{}
	for _, r := range b.Receipts {
		known := false
		if o != nil {
			_, known = o.receipts[r.CommandKey]
		}
		if known || seen[r.CommandKey] {
			return fmt.Errorf("%w: duplicate command %s", engine.ErrConflict, r.CommandID)
		}
		seen[r.CommandKey] = true
	}
	return nil
}

func (o *ownerLog) addStream(stream string) {
	if !slices.Contains(o.streamNames, stream) {
		o.streamNames = append(o.streamNames, stream)
	}
}

// Load implements engine.Log.
func (l *Log) Load(ctx context.Context, name string, reducerVersion int) (engine.LoadResult, error) {
	if err := ctx.Err(); err != nil {
		return engine.LoadResult{}, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	var out engine.LoadResult
	o := l.logByOwner[name]
	if o == nil {
		return out, nil
	}
	snapshotSeq := map[string]uint64{}
	for _, stream := range o.streamNames {
		if s, ok := o.snapshots[stream]; ok && s.reducerVersion == reducerVersion {
			snapshotSeq[stream] = s.Seq
			s.State = bytes.Clone(s.State)
			out.Snapshots = append(out.Snapshots, s.Snapshot)
		}
	}
	for _, e := range o.entries {
		if e.At.After(out.LastEntryAt) {
			out.LastEntryAt = e.At
		}
		if e.Seq > snapshotSeq[e.Stream] {
			e.Body = bytes.Clone(e.Body)
			out.Entries = append(out.Entries, e)
		}
	}
	return out, nil
}

// Receipt implements engine.Log.
func (l *Log) Receipt(ctx context.Context, name string, k engine.CommandKey) (engine.Receipt, bool, error) {
	if err := ctx.Err(); err != nil {
		return engine.Receipt{}, false, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	o := l.logByOwner[name]
	if o == nil {
		return engine.Receipt{}, false, nil
	}
	r, ok := o.receipts[k]
	r.Positions = append([]protocol.Position(nil), r.Positions...)
	return r, ok, nil
}

// EntriesContaining implements engine.Log.
func (l *Log) EntriesContaining(ctx context.Context, text string) (out []engine.LogEntry, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, o := range l.logByOwner {
		for _, e := range o.entries {
			if bytes.Contains(e.Body, []byte(text)) {
				out = append(out, e)
			}
		}
	}
	return out, ctx.Err()
}

// StreamsWithFile implements engine.Log.
func (l *Log) StreamsWithFile(ctx context.Context, hash string) ([]string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var out []string
	for _, o := range l.logByOwner {
		for _, e := range slices.Backward(o.entries) {
			if attachesFile(e.Body, hash) && !slices.Contains(out, e.Stream) {
				out = append(out, e.Stream)
			}
		}
	}
	return out, ctx.Err()
}

func attachesFile(body []byte, hash string) bool {
	b, err := meeting.DecodeBody(body)
	if err != nil {
		return false
	}
	switch b := b.(type) {
	case meeting.DocumentAttached:
		return b.Hash == hash
	case meeting.DocumentReplaced:
		return b.Hash == hash
	}
	return false
}

// SaveSnapshots implements engine.Log.
func (l *Log) SaveSnapshots(ctx context.Context, ownerID string, reducerVersion int, snapshots []engine.Snapshot) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	o := l.logByOwner[ownerID]
	if o == nil {
		o = newOwnerLog()
	}
	for _, s := range snapshots {
		if s.Seq > o.lastSeqByStream[s.Stream] {
			return fmt.Errorf("save snapshots of %s: stream %s is at seq %d, but the snapshot is at %d", ownerID, s.Stream, o.lastSeqByStream[s.Stream], s.Seq)
		}
	}
	for _, s := range snapshots {
		s.State = bytes.Clone(s.State)
		o.addStream(s.Stream)
		o.snapshots[s.Stream] = snapshot{s, reducerVersion}
	}
	l.logByOwner[ownerID] = o
	return nil
}

// Summaries implements engine.Log. The summaries are ordered by meeting ID.
func (l *Log) Summaries(ctx context.Context) ([]engine.StoredMeetingSummary, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	var out []engine.StoredMeetingSummary
	for _, s := range l.summaries {
		s.Body = bytes.Clone(s.Body)
		out = append(out, s)
	}
	slices.SortFunc(out, func(a, b engine.StoredMeetingSummary) int { return cmp.Compare(a.MeetingID, b.MeetingID) })
	return out, nil
}

// Epoch implements engine.Log.
func (l *Log) Epoch(ctx context.Context) (string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.epoch, ctx.Err()
}

// RenewEpoch implements engine.Log.
func (l *Log) RenewEpoch(ctx context.Context) (string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := ctx.Err(); err != nil {
		return "", err
	}
	l.previousEpoch, l.lastSeqByStreamInPreviousEpoch = l.epoch, map[string]uint64{}
	for _, o := range l.logByOwner {
		maps.Copy(l.lastSeqByStreamInPreviousEpoch, o.lastSeqByStream)
	}
	l.epoch = rand.Text()
	return l.epoch, nil
}

// PreviousEpoch implements engine.Log. It ignores the person parameter, because this in-memory log stores no private
// notes.
func (l *Log) PreviousEpoch(ctx context.Context, _, stream string) (protocol.Position, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return protocol.Position{Stream: stream, Epoch: l.previousEpoch, Seq: l.lastSeqByStreamInPreviousEpoch[stream]}, ctx.Err()
}

// truncateToMillis truncates t to milliseconds, the precision with which the database logs store times.
func truncateToMillis(t time.Time) time.Time { return time.UnixMilli(t.UnixMilli()).UTC() }
