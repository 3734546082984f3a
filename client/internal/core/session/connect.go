package session

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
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
	var closed *CloseError
	switch {
	case !accepted:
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

// connectLoop keeps reconnecting until the session is closed.
func (s *Session) connectLoop() {
	var wait backoff
	broken := 0
	for s.ctx.Err() == nil {
		start := time.Now()
		welcome, err := s.connectAndServe()
		if s.ctx.Err() != nil {
			return
		}

		wait.recordConnection(welcome, time.Since(start), err)
		if errors.Is(err, replica.ErrProtocol) {
			// The connection has failed repeatedly, and invalid cached state may be the cause. Discard all state except
			// the pending commands.
			broken++
			if broken >= 3 {
				s.resetReplica()
				broken = 0
			}
		} else if welcome {
			broken = 0
		}

		retry, problem := classifyDisconnect(err)
		if hasCode(problem, protocol.CodeSignInRequired) && errors.As(err, new(*CloseError)) {
			problem = s.fetchSignOutReason()
		}

		if problem != nil {
			s.stopReconnecting(problem)
			if !s.waitToRetry(-1) {
				return
			}
			s.allowReconnecting()
			continue
		}

		delay := wait.nextDelay(retry)
		if IsLocked(err) && !welcome {
			delay = lockedRetryDelay
		}

		s.setOffline(IsLocked(err))
		if !s.waitToRetry(delay) {
			return
		}
	}
}

func hasCode(e *Error, code string) bool { return e != nil && e.Code == code }

// fetchSignOutReason asks the server whether the device must wipe its data; the WebSocket close code does not say so.
// It returns nil if the server did not confirm the sign-out, and the caller then retries.
func (s *Session) fetchSignOutReason() *Error {
	err := s.opt.Server.Send(s.ctx, protocol.GetMe.At().Call, nil)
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

// waitToRetry sleeps for the given duration and reports whether the session is still open. If wait is negative, it
// sleeps until CheckConnection is called.
func (s *Session) waitToRetry(wait time.Duration) bool {
	if wait == 0 {
		return s.ctx.Err() == nil
	}

	var timer <-chan time.Time
	if wait > 0 {
		t := time.NewTimer(wait)
		defer t.Stop()
		timer = t.C
	}

	select {
	case <-s.ctx.Done():
		return false
	case <-timer:
	case <-s.wakeConnectLoop:
	}

	return true
}

func (s *Session) setOffline(isLocked bool) {
	s.mu.Lock()
	s.isLocked = isLocked
	if s.connState != ConnEnded {
		s.connState = ConnOffline
	}

	s.rebuildView()
	s.mu.Unlock()
	s.opt.Server.closeIdleConnections()
	s.notifyChanged()
}

// IsLocked reports whether the last attempt to connect found the session locked as idle.
func (s *Session) IsLocked() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.isLocked
}

// NoteUnlocked makes a locked session connect at once. Call it when the server has lifted the lock.
func (s *Session) NoteUnlocked() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isLocked {
		s.isLocked = false
		trySignal(s.wakeConnectLoop)
	}
}

// stopReconnecting stops automatic reconnection until CheckConnection is called.
func (s *Session) stopReconnecting(e *Error) {
	s.mu.Lock()
	s.connState = ConnEnded
	s.sessionEndReason = e
	s.rebuildView()
	s.mu.Unlock()
	s.notifyChanged()
}

func (s *Session) allowReconnecting() {
	s.mu.Lock()
	s.connState = ConnOffline
	s.sessionEndReason = nil
	s.rebuildView()
	s.mu.Unlock()
	s.notifyChanged()
}

// onUnauthorized closes the socket after an HTTP request found that the sign-in has ended. The connect loop then
// handles the sign-out.
func (s *Session) onUnauthorized() {
	s.mu.Lock()
	if s.conn != nil {
		s.conn.socket.Close()
	}
	s.mu.Unlock()
	trySignal(s.wakeConnectLoop)
}

// connectAndServe opens one connection and serves it until it ends. accepted reports whether the server sent its
// welcome message.
func (s *Session) connectAndServe() (accepted bool, err error) {
	if s.opt.ClaimOutbox != nil {
		s.claimOrphanedOutboxes()
		s.adoptOrphanedOutboxes()
	}

	socket, err := s.dial()
	if err != nil {
		return false, err
	}

	c := newServerConnection(socket)
	s.mu.Lock()
	if s.ctx.Err() != nil { // closed while dialing, so nothing else will close this socket
		s.mu.Unlock()
		socket.Close()
		return false, s.ctx.Err()
	}

	if len(s.cacheSaveState.outboxNamesInState(outboxClaimed)) > 0 { // claimed while dialing, when Redial had no socket to close
		s.mu.Unlock()
		socket.Close()
		return false, errOrphanedOutboxPending
	}

	s.conn = c
	s.isLocked = false
	for _, m := range s.replica.HandleConnected(s.opt.Now()) {
		c.queue = append(c.queue, queuedMessage{message: m})
	}
	s.mu.Unlock()
	s.wg.Go(func() { s.writeLoop(c) })

	for err == nil {
		err = s.readOneMessage(c)
	}

	s.mu.Lock()
	accepted = s.replica.IsReady()
	s.conn = nil
	s.replica.HandleDisconnected()
	s.followerCountsByStream = map[string]FollowerCounts{}
	clear(s.ink.unsentSegmentByStream)
	close(c.done)
	s.mu.Unlock()
	socket.Close()

	return accepted, err
}

// dial opens a socket to the server. A call to Redial cancels an attempt that is still in progress.
func (s *Session) dial() (Socket, error) {
	ctx, cancel := context.WithCancel(s.ctx)
	defer cancel()

	s.mu.Lock()
	s.cancelDial = cancel
	s.mu.Unlock()
	socket, err := s.opt.Dial(ctx)
	s.mu.Lock()
	s.cancelDial = nil
	s.mu.Unlock()

	return socket, err
}

func (s *Session) readOneMessage(c *serverConnection) error {
	data, err := c.socket.Read()
	if err != nil {
		return err
	}

	c.receivedCount.Add(1)
	var m protocol.Message
	if err := json.Unmarshal(data, &m); err != nil {
		return fmt.Errorf("%w: %w", replica.ErrProtocol, err)
	}

	s.update(func(e *followUpActions) {
		var got replica.Effects
		got, err = s.replica.Receive(s.opt.Now(), m)
		e.add(got)

		if err == nil && m.Type == protocol.TypeWelcome {
			s.address = m.Address
			s.standbyAddress = m.StandbyAddress
			s.documentDownloads.resetPrefetchAttempts() // parts that failed earlier may be available now
			s.resumeRecognitionPolling()
			trySignal(s.wakeMeetingListLoop)
			trySignal(s.wakePrefetchLoop)
		}
	})

	if err == nil {
		s.updateRendererVersion(m)
	}

	return err
}
