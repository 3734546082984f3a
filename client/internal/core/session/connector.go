package session

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/protocol"
)

// Reconnect delays. The delays are short because the server is on the local network. They are randomised because all
// devices of a room may reconnect at once.
const (
	minBackoff     = 200 * time.Millisecond
	maxBackoff     = 2 * time.Second // when the network is down
	maxBusyBackoff = 5 * time.Second // when the server reports that it is busy
	// lockedRetryDelay applies while the session is locked. The attempts only look for an order to wipe, or an unlock in another tab.
	lockedRetryDelay = 30 * time.Second
	// minStableConnDuration is how long a connection must last to reset the backoff.
	minStableConnDuration = 3 * time.Second
)

// backoff computes the delay before the next connection attempt.
type backoff struct{ attempts int }

// nextDelay returns the delay before the next attempt. The first retry is immediate unless the server is busy.
func (b *backoff) nextDelay(retry protocol.ReconnectPolicy) time.Duration {
	b.attempts++
	limit := maxBackoff
	if retry == retryWhenServerBusy {
		limit = maxBusyBackoff
	} else if b.attempts == 1 {
		return 0
	}

	wait := min(minBackoff<<min(max(b.attempts-2, 0), 10), limit)
	return wait/2 + rand.N(wait/2+1) //nolint:gosec // jitter, not security-sensitive
}

// recordConnection adjusts the reconnect delay after a connection ends. A long-lived connection resets the delay. After
// a short connection, the delay is reduced if the network failed, but not if the server closed the connection.
func (b *backoff) recordConnection(accepted bool, duration time.Duration, err error) {
	if !accepted {
		return
	}

	var closed *CloseError
	switch {
	case duration >= minStableConnDuration:
		b.attempts = 0
	case !errors.As(err, &closed):
		b.attempts = min(b.attempts, 1)
	}
}

// errOrphanedOutboxPending aborts a connection attempt if the session took over the outbox of a closed tab during the
// attempt. The next attempt then includes that outbox's commands.
var errOrphanedOutboxPending = errors.New("session: another program's outbox must be adopted before connecting")

// retryWhenServerBusy is the retry policy for a server that cannot accept this device right now.
const retryWhenServerBusy protocol.ReconnectPolicy = -1

// connector keeps the session connected to the server, with one socket after another.
type connector struct {
	mu         *sync.Mutex // the session lock
	background *background
	server     *Server
	now        func() time.Time
	conn       *Connection
	replica    *localReplica
	outbox     *outboxStore
	orphans    *orphanAdopter
	presence   *Presence

	// onMessage handles a message from the server. An error ends the connection.
	onMessage     func(protocol.Message) error
	rebuildView   func() // called with the session lock held
	notifyChanged func()
}

// run keeps reconnecting until the session is closed.
func (c *connector) run(ctx context.Context) {
	var wait backoff
	broken := 0
	for ctx.Err() == nil {
		start := time.Now()
		welcome, err := c.connectAndServe(ctx)
		if ctx.Err() != nil {
			return
		}

		wait.recordConnection(welcome, time.Since(start), err)
		if errors.Is(err, replica.ErrProtocol) {
			// The connection has failed repeatedly, and invalid cached state may be the cause. Discard all state except
			// the pending commands.
			broken++
			if broken >= 3 {
				c.resetReplica()
				broken = 0
			}
		} else if welcome {
			broken = 0
		}

		retry, problem := classifyDisconnect(err)
		if hasCode(problem, protocol.CodeSignInRequired) && errors.As(err, new(*CloseError)) {
			problem = c.fetchSignOutReason(ctx)
		}

		if problem != nil {
			c.setEndReason(problem)
			if !c.conn.waitToRetry(ctx, -1) {
				return
			}
			c.setEndReason(nil)
			continue
		}

		delay := wait.nextDelay(retry)
		if IsLocked(err) && !welcome {
			delay = lockedRetryDelay
		}

		c.setOffline(IsLocked(err))
		if !c.conn.waitToRetry(ctx, delay) {
			return
		}
	}
}

func hasCode(e *Error, code string) bool { return e != nil && e.Code == code }

// fetchSignOutReason asks the server whether the device must wipe its data; the WebSocket close code does not say so.
// It returns nil if the server did not confirm the sign-out, and the caller then retries.
func (c *connector) fetchSignOutReason(ctx context.Context) *Error {
	err := c.server.Send(ctx, protocol.GetMe.At().Call, nil)
	var e *Error
	if errors.As(err, &e) && e.Code == protocol.CodeSignInRequired {
		return e
	}
	return nil
}

// classifyDisconnect returns the retry policy after a connection ends. If it returns an error, the session does not
// reconnect until CheckConnection is called.
func classifyDisconnect(err error) (protocol.ReconnectPolicy, *Error) {
	var closed *CloseError
	var e *Error
	switch {
	case errors.As(err, &closed):
		retry := protocol.ReconnectPolicyAfterClose(closed.Code)
		if retry == protocol.RetryNever {
			return retry, closeCodeError(closed.Code)
		}
		if closed.Code == protocol.CloseServerBusy {
			retry = retryWhenServerBusy
		}
		return retry, nil
	case errors.Is(err, replica.ErrOtherRoom):
		return protocol.RetryNever, &Error{Code: codeWrongUser, Detail: "another room or person", Err: err}
	case errors.As(err, &e):
		switch e.Code {
		case CodeKeyChanged, protocol.CodeSignInRequired, protocol.CodeVersionMismatch, CodeClientTooOld,
			CodeServerTooOld, protocol.CodeNotAllowed:
			return protocol.RetryNever, e
		case protocol.CodeUnavailable, protocol.CodeTooManyAttempts:
			return retryWhenServerBusy, nil
		}
	}

	return protocol.RetryLater, nil
}

func (c *connector) setOffline(isLocked bool) {
	c.mu.Lock()
	c.conn.setOffline(isLocked)
	c.rebuildView()
	c.mu.Unlock()

	c.server.closeIdleConnections()
	c.notifyChanged()
}

// setEndReason publishes why the session waits for CheckConnection, or with nil that it no longer does.
func (c *connector) setEndReason(reason *Error) {
	c.mu.Lock()
	c.conn.setEndReason(reason)
	c.rebuildView()
	c.mu.Unlock()

	c.notifyChanged()
}

func (c *connector) resetReplica() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.replica.reset() == nil {
		c.rebuildView()
	}
}

// adoptOrphanedOutboxes adds the commands of closed tabs to those that the next connection sends.
func (c *connector) adoptOrphanedOutboxes(ctx context.Context) {
	if !c.orphans.adopt(ctx) {
		return
	}

	c.mu.Lock()
	c.outbox.requestSave()
	c.rebuildView()
	c.mu.Unlock()

	c.notifyChanged()
}

// connectAndServe opens one connection and serves it until it ends. accepted reports whether the server sent its
// welcome message.
func (c *connector) connectAndServe(ctx context.Context) (accepted bool, err error) {
	c.adoptOrphanedOutboxes(ctx)

	socket, err := c.conn.dial(ctx)
	if err != nil {
		return false, err
	}

	queue, err := c.attach(ctx, socket)
	if err != nil {
		socket.Close()
		return false, err
	}

	writer := newSocketWriter(c.mu, socket, queue, c.outbox)
	c.background.Go(func(context.Context) { writer.run() })

	for err == nil {
		err = c.readOneMessage(socket, writer)
	}

	c.mu.Lock()
	accepted = c.conn.detach()
	c.presence.clearFollowerCounts()
	writer.stop()
	c.mu.Unlock()
	socket.Close()

	return accepted, err
}

// attach starts to use a new socket. After an error, the caller closes the socket.
func (c *connector) attach(ctx context.Context, socket Socket) (*sendQueue, error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if ctx.Err() != nil { // closed while dialing, so nothing else will close this socket
		return nil, ctx.Err()
	}
	if c.orphans.hasClaimedOutbox() { // claimed while dialing, when Redial had no socket to close
		return nil, errOrphanedOutboxPending
	}

	return c.conn.attach(socket, c.now()), nil
}

func (c *connector) readOneMessage(socket Socket, writer *socketWriter) error {
	data, err := socket.Read()
	if err != nil {
		return err
	}

	writer.recordReply()
	var m protocol.Message
	if err := json.Unmarshal(data, &m); err != nil {
		return fmt.Errorf("%w: %w", replica.ErrProtocol, err)
	}

	return c.onMessage(m)
}
