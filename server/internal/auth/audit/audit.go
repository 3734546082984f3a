// Package audit is a room's audit log: sign-ins, rights, settings, and who received, opened, printed or exported which
// document. It never stores a PIN, a document's content or anything about casting a ballot.
//
// Log writes Entry values to a Store, which keeps them in a hash chain. A Source in the context supplies the account,
// device and address of the current request. Records are deleted by age only, so an attacker cannot push one out. To
// bound the size, frequent sign-in records are aggregated, and repeated deliveries of a file are recorded once an hour.
package audit

import (
	"context"
	"errors"
	"log/slog"
	"strconv"
	"sync"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/shared/protocol"
)

// Query selects records. Zero filter fields match everything; Limit is the maximum number of results.
type Query struct {
	PersonID    string
	OnlyRefused bool // only refused sign-ins
	Categories  []protocol.AuditCategory
	Text        string // words that must all occur in SearchText, regardless of case and accents
	From, Until time.Time
	BeforeID    int64 // only records with smaller IDs, for paging
	AfterID     int64 // only records with larger IDs
	OldestFirst bool
	Limit       int
}

// Store persists the records in a hash chain.
type Store interface {
	// Add durably appends records and assigns their IDs. It skips a record whose person and ReportID are already stored.
	Add(ctx context.Context, records ...protocol.AuditRecord) error
	// Find returns the matching records, newest first unless the query says otherwise.
	Find(ctx context.Context, q Query) ([]protocol.AuditRecord, error)
	// Head returns the hash of the newest record, or "" if there is none.
	Head(ctx context.Context) (string, error)
	// Prune deletes some records from the start of the log that are older than before, and returns their number. Call
	// it until it returns 0. It never deletes the newest record, and the remaining chain stays verifiable.
	Prune(ctx context.Context, before time.Time) (int, error)
}

const (
	// queueDelay is how long queued records wait, so that many share one transaction. A crash loses them.
	queueDelay = time.Second
	// maxQueuedRecords bounds the memory used while the database cannot be written.
	maxQueuedRecords = 100_000
	// maxRecordsPerWrite keeps a transaction short, because meetings use the same database writer.
	maxRecordsPerWrite = 500
	writeTimeout       = 15 * time.Second
)

// Log writes and reads audit records. It is safe for concurrent use.
type Log struct {
	// NameOf returns the name of a person or "". Logger receives alerts and write errors. OnAlert is called when a
	// result of HasUnreadAlert may have changed. Set these fields before the first use.
	NameOf  func(personID string) string
	Logger  *slog.Logger
	OnAlert func()

	store     Store
	now       func() time.Time
	writeLock chan struct{} // held while the queue is written

	mu           sync.Mutex
	groups       map[similarEntryKey]*similarEntryCounter
	queue        []protocol.AuditRecord
	lostCount    int         // records that did not fit into the queue
	queueTimer   *time.Timer // nil unless a write is scheduled
	closed       bool
	repeatUntil  map[RepeatKey]time.Time
	bulk         bulkDetector
	alertReaders map[string]bool // who has seen the latest alert; nil before the first
}

// New returns a Log.
func New(store Store, now func() time.Time) *Log {
	return &Log{
		NameOf:      func(string) string { return "" },
		Logger:      slog.New(slog.DiscardHandler),
		OnAlert:     func() {},
		store:       store,
		now:         now,
		writeLock:   make(chan struct{}, 1),
		groups:      map[similarEntryKey]*similarEntryCounter{},
		repeatUntil: map[RepeatKey]time.Time{},
		bulk:        bulkDetector{},
	}
}

// Record writes entries durably, even if ctx is cancelled. If that fails, it returns the error and tries again in the
// background.
func (l *Log) Record(ctx context.Context, entries ...Entry) error {
	l.Enqueue(ctx, entries...)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), writeTimeout)
	defer cancel()
	return l.WriteQueue(ctx)
}

// Enqueue is like Record, but returns at once and writes the entries within about a second. Use it where waiting for
// the database would hold up a meeting.
func (l *Log) Enqueue(ctx context.Context, entries ...Entry) {
	for _, e := range entries {
		record := l.newRecord(ctx, e)
		l.mu.Lock()
		l.addToQueue(record)

		alert, isBulk := l.bulk.observe(record)
		if isBulk {
			l.addToQueue(alert)
		}
		l.mu.Unlock()

		if isBulk {
			l.Logger.Warn("one account took many documents in a short time; see the audit log", "account", alert.Person)
		}
		if isBulk || record.Category == protocol.AuditAlerts {
			l.noteAlert()
		}
	}
}

// addToQueue queues a record and schedules its write. The caller must hold l.mu.
func (l *Log) addToQueue(record protocol.AuditRecord) {
	if len(l.queue) >= maxQueuedRecords {
		l.lostCount++
		return
	}
	l.queue = append(l.queue, record)
	l.scheduleWrite()
}

// scheduleWrite starts the timer for the queue. The caller must hold l.mu.
func (l *Log) scheduleWrite() {
	if l.queueTimer != nil || l.closed {
		return
	}

	l.queueTimer = time.AfterFunc(queueDelay, func() {
		ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
		defer cancel()

		if err := l.WriteQueue(ctx); err != nil {
			l.Logger.Error("cannot write the audit log; trying again", "err", err)
		}

		l.mu.Lock()
		defer l.mu.Unlock()

		l.queueTimer = nil
		if len(l.queue) > 0 {
			l.scheduleWrite()
		}
	})
}

// WriteQueue writes the records that are queued now. Those that it cannot write stay in the queue.
func (l *Log) WriteQueue(ctx context.Context) error {
	select {
	case l.writeLock <- struct{}{}:
		defer func() { <-l.writeLock }()
	case <-ctx.Done():
		return ctx.Err()
	}

	l.mu.Lock()
	records := l.queue // other goroutines only append
	l.mu.Unlock()

	for len(records) > 0 {
		n := min(len(records), maxRecordsPerWrite)
		if err := l.store.Add(ctx, records[:n]...); err != nil {
			return err
		}

		records = records[n:]
		l.mu.Lock()
		l.queue = l.queue[n:]

		if l.lostCount > 0 {
			lost := protocol.AuditRecord{
				At:       l.timestamp(),
				What:     protocol.AuditRecordsLost,
				Category: protocol.AuditAlerts,
				Times:    l.lostCount,
			}
			l.lostCount = 0
			l.addToQueue(lost)
		}
		l.mu.Unlock()
	}

	return nil
}

// Flush writes the records that so far exist only in memory.
func (l *Log) Flush(ctx context.Context) error {
	return errors.Join(l.WriteQueue(ctx), l.writeAggregatedCounts(ctx))
}

// Close writes the records that so far exist only in memory, and stops writing in the background.
func (l *Log) Close() error {
	l.mu.Lock()
	l.closed = true
	if l.queueTimer != nil {
		l.queueTimer.Stop()
	}
	l.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
	defer cancel()

	return l.Flush(ctx)
}

// Find returns the matching records, after calling Flush.
func (l *Log) Find(ctx context.Context, q Query) ([]protocol.AuditRecord, error) {
	if err := l.Flush(ctx); err != nil {
		return nil, err
	}
	return l.store.Find(ctx, q)
}

// Stored returns up to limit stored records that follow the record afterID, oldest first. It does not call Flush, so
// frequent calls do not defeat aggregation.
func (l *Log) Stored(ctx context.Context, afterID int64, limit int) ([]protocol.AuditRecord, error) {
	return l.store.Find(ctx, Query{AfterID: afterID, OldestFirst: true, Limit: limit})
}

// Head returns the hash of the newest record, or "" if there is none.
func (l *Log) Head(ctx context.Context) (string, error) { return l.store.Head(ctx) }

// Prune deletes the records that are older than retention, and records that it did so.
func (l *Log) Prune(ctx context.Context, retention time.Duration) error {
	before := l.now().Add(-retention)
	total := 0
	for {
		n, err := l.store.Prune(ctx, before)
		total += n
		if err == nil && n > 0 {
			continue
		}
		if total == 0 {
			return err
		}
		detail := strconv.Itoa(total) + " < " + before.UTC().Format(time.DateOnly)
		return errors.Join(err, l.Record(ctx, Entry{Action: protocol.AuditLogPruned, Detail: detail}))
	}
}

// RetentionJob returns the job that calls Prune daily. retention returns the current period.
func (l *Log) RetentionJob(retention func() time.Duration) jobs.Job {
	return jobs.Job{
		Name:  "audit-retention",
		Every: 24 * time.Hour,
		Needs: jobs.DeletionByAge,
		Run:   func(ctx context.Context) error { return l.Prune(ctx, retention()) },
	}
}

func (l *Log) timestamp() time.Time { return l.now().UTC().Truncate(time.Millisecond) }
