package device

import (
	"context"
	"sync"
	"syscall/js"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/session"
)

// instanceOutboxName creates a name for this tab's outbox (its saved list of unanswered commands) and locks the name
// until the tab closes. A reloaded tab gets a new outbox and takes over the commands of its previous outbox.
func instanceOutboxName() string {
	name := session.OutboxRecordName + "/" + uuid.NewString()
	claimOutbox(context.Background(), name, false)
	return name
}

// outboxLockTimeout limits how long a non-blocking lock request may take.
const outboxLockTimeout = 2 * time.Second

// acquiredWebLocks has one channel for each outbox lock that this page has requested. The channel is closed when the
// browser grants the lock, even if the caller has already timed out. The page must remember its requests: it never
// releases a lock, so a second request for that lock would block forever.
var acquiredWebLocks = struct {
	sync.Mutex
	locks map[string]chan struct{}
}{locks: map[string]chan struct{}{}}

// claimOutbox acquires the Web Lock of an outbox (a tab's saved list of unanswered commands). If wait is set, it blocks
// until the tab that holds the lock closes. Without Web Locks support it always succeeds. Two tabs may then send one
// command twice, but the server executes it only once.
func claimOutbox(ctx context.Context, name string, wait bool) (acquired bool) {
	locks := js.Global().Get("navigator").Get("locks")
	if !locks.Truthy() {
		return true
	}

	acquiredWebLocks.Lock()
	mine, asked := acquiredWebLocks.locks[name]
	if !asked {
		mine = make(chan struct{})
		acquiredWebLocks.locks[name] = mine
	}
	acquiredWebLocks.Unlock()

	select {
	case <-mine:
		return true
	default:
	}
	defer func() {
		if recover() != nil { // the page may not be allowed to use locks
			acquired = true
		}
	}()

	options := map[string]any{"ifAvailable": true}
	late := time.After(outboxLockTimeout)
	if wait {
		abort := js.Global().Get("AbortController").New()
		defer abort.Call("abort")
		options = map[string]any{"signal": abort.Get("signal")}
		late = nil
	}

	refused := requestLock(locks, name, options, mine)
	select {
	case <-mine:
		return true
	case <-refused:
	case <-late:
	case <-ctx.Done():
	}

	return false
}

// requestLock requests a Web Lock. It closes the granted channel on success, and the refused channel otherwise.
func requestLock(locks js.Value, name string, options map[string]any, granted chan struct{}) (refused chan struct{}) {
	refused = make(chan struct{})
	var held, broken js.Func
	release := func() {
		held.Release()
		broken.Release()
	}

	held = js.FuncOf(func(_ js.Value, args []js.Value) any {
		defer release()
		if len(args) == 0 || !args[0].Truthy() {
			close(refused)
			return nil
		}
		close(granted)
		return js.Global().Get("Promise").New(neverResolve) // hold the lock for the page's lifetime
	})

	broken = js.FuncOf(func(js.Value, []js.Value) any { // usually an aborted request
		release()
		close(refused)
		return nil
	})

	locks.Call("request", "phonghop "+name, options, held).Call("catch", broken)
	return refused
}

// neverResolve is the executor function of a JavaScript promise that is never resolved or rejected.
var neverResolve = js.FuncOf(func(js.Value, []js.Value) any { return nil })
