package sqlitetest

import (
	"context"
	"sync"
	"sync/atomic"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/shared/domain/roster"
)

// failures is a queue of errors for the next writes. It is safe for concurrent use.
type failures struct {
	mu   sync.Mutex
	errs []error
}

// FailNext makes one more write store nothing and return err. A nil err lets one write succeed before the next failure.
func (f *failures) FailNext(err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.errs = append(f.errs, err)
}

func (f *failures) next() (err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.errs) > 0 {
		err = f.errs[0]
		f.errs = f.errs[1:]
	}
	return err
}

// FaultyLog is an event log in which FailNext makes Append fail.
type FaultyLog struct {
	engine.Log
	failures
	appendCount  atomic.Int64
	beforeAppend atomic.Value
}

// BeforeAppend sets a function that every later Append calls first. It may block.
func (l *FaultyLog) BeforeAppend(f func(engine.LogWriteBatch)) { l.beforeAppend.Store(f) }

// Append implements engine.Log.
func (l *FaultyLog) Append(ctx context.Context, b engine.LogWriteBatch) error {
	if f, ok := l.beforeAppend.Load().(func(engine.LogWriteBatch)); ok {
		f(b)
	}
	if err := l.next(); err != nil {
		return err
	}
	if err := l.Log.Append(ctx, b); err != nil {
		return err
	}

	l.appendCount.Add(1)
	return nil
}

// AppendCount returns how many batches were written.
func (l *FaultyLog) AppendCount() int { return int(l.appendCount.Load()) }

// FaultyAccounts is an account store in which FailNext makes RemoveSecret fail.
type FaultyAccounts struct {
	account.Store
	failures
}

// RemoveSecret implements account.Store.
func (a *FaultyAccounts) RemoveSecret(ctx context.Context, person roster.PersonID) ([]account.StoredSession, error) {
	if err := a.next(); err != nil {
		return nil, err
	}
	return a.Store.RemoveSecret(ctx, person)
}

// FaultyNotes is a store of private notes in which FailNext makes Append fail.
type FaultyNotes struct {
	privatenotes.Store
	failures
}

// Append implements privatenotes.Store.
func (n *FaultyNotes) Append(
	ctx context.Context,
	id privatenotes.NotebookID,
	e privatenotes.StoredEvent,
	results ...privatenotes.CommandResult,
) error {
	if err := n.next(); err != nil {
		return err
	}
	return n.Store.Append(ctx, id, e, results...)
}
