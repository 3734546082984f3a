package session

import (
	"context"
	"sync"
	"time"

	"phonghop/shared/protocol"
)

// Connection is the session's current link to the server: its socket, if there is one, and its status. The connector
// opens the sockets.
type Connection struct {
	dialer  Dialer
	replica *localReplica
	wake    signal // ends the wait before the next attempt

	mu     *sync.Mutex // the session lock
	socket Socket      // nil while disconnected
	queue  *sendQueue  // nil while disconnected
	// cancelDial cancels the connection attempt in progress; nil if there is none.
	cancelDial     context.CancelFunc
	state          ConnState
	endReason      *Error
	isLocked       bool   // see IsLocked
	address        string // advertised address from the last welcome message
	standbyAddress string // standby address from the last welcome message
}

func newConnection(mu *sync.Mutex, dialer Dialer, r *localReplica) *Connection {
	return &Connection{dialer: dialer, replica: r, wake: newSignal(), mu: mu, state: ConnConnecting}
}

// Redial abandons the current connection or attempt and reconnects. Call it after the device has slept.
func (c *Connection) Redial() {
	c.mu.Lock()
	if c.socket != nil {
		c.socket.Close()
	}
	if c.cancelDial != nil {
		c.cancelDial()
	}
	c.mu.Unlock()
	c.wake.send()
}

// IsLocked reports whether the last attempt to connect found the session locked as idle.
func (c *Connection) IsLocked() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.isLocked
}

// NoteUnlocked makes a locked session connect at once. Call it when the server has lifted the lock.
func (c *Connection) NoteUnlocked() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isLocked {
		c.isLocked = false
		c.wake.send()
	}
}

// check probes the socket if there is one, and ends the wait before the next attempt.
func (c *Connection) check() {
	c.mu.Lock()
	if c.socket != nil {
		c.socket.Probe()
	}
	c.mu.Unlock()
	c.wake.send()
}

func (c *Connection) closeSocket() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.socket != nil {
		c.socket.Close()
	}
}

// handleUnauthorized closes the socket after an HTTP request found that the sign-in has ended. The connector then
// handles the sign-out.
func (c *Connection) handleUnauthorized() {
	c.closeSocket()
	c.wake.send()
}

func (c *Connection) isConnected() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.socket != nil
}

// dial opens a socket to the server. A call to Redial cancels an attempt that is still in progress.
func (c *Connection) dial(ctx context.Context) (Socket, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	c.mu.Lock()
	c.cancelDial = cancel
	c.mu.Unlock()
	socket, err := c.dialer(ctx)
	c.mu.Lock()
	c.cancelDial = nil
	c.mu.Unlock()

	return socket, err
}

// waitToRetry sleeps for the given duration and reports whether the session is still open. If wait is negative, it
// sleeps until Session.CheckConnection is called.
func (c *Connection) waitToRetry(ctx context.Context, wait time.Duration) bool {
	if wait == 0 {
		return ctx.Err() == nil
	}

	var timer <-chan time.Time
	if wait > 0 {
		t := time.NewTimer(wait)
		defer t.Stop()
		timer = t.C
	}

	select {
	case <-ctx.Done():
		return false
	case <-timer:
	case <-c.wake:
	}

	return true
}

// attach makes a new socket the current one, and returns its send queue, which starts with the replica's greeting. The
// caller holds the session lock.
func (c *Connection) attach(socket Socket, now time.Time) *sendQueue {
	c.socket = socket
	c.queue = newSendQueue()
	c.isLocked = false
	c.queue.add(0, c.replica.HandleConnected(now)...)
	return c.queue
}

// detach drops the socket and its unsent messages. It reports whether the server had sent its welcome message. The
// caller holds the session lock.
func (c *Connection) detach() (wasAccepted bool) {
	wasAccepted = c.replica.IsReady()
	c.socket = nil
	c.queue = nil
	c.replica.HandleDisconnected()
	return wasAccepted
}

// recordWelcome keeps the addresses in the server's welcome message. The caller holds the session lock.
func (c *Connection) recordWelcome(m protocol.Message) {
	c.address = m.Address
	c.standbyAddress = m.StandbyAddress
}

// currentState returns the connection's state. The caller holds the session lock.
func (c *Connection) currentState() ConnState { return c.state }

// becomeLiveIfReady changes the state to ConnLive once the server has answered every subscription. It reports whether
// the state changed. The caller holds the session lock.
func (c *Connection) becomeLiveIfReady() bool {
	isWaiting := c.state == ConnConnecting || c.state == ConnOffline
	if !isWaiting || !c.replica.IsReady() || !c.replica.allSubscriptionsAnswered() {
		return false
	}

	c.state = ConnLive
	return true
}

// setOffline records a failure after which the session reconnects automatically. The caller holds the session lock.
func (c *Connection) setOffline(isLocked bool) {
	c.isLocked = isLocked
	if c.state != ConnEnded {
		c.state = ConnOffline
	}
}

// setEndReason records why the session does not reconnect automatically. nil means that it does again. The caller holds
// the session lock.
func (c *Connection) setEndReason(reason *Error) {
	c.endReason = reason
	c.state = ConnEnded
	if reason == nil {
		c.state = ConnOffline
	}
}

// addToView fills in the connection's status. The caller holds the session lock.
func (c *Connection) addToView(v *View) {
	v.ConnState = c.state
	v.EndErr = c.endReason
	v.Address = c.address
	v.StandbyAddress = c.standbyAddress
}

// send queues messages if there is a socket; see sendQueue.add. The caller holds the session lock.
func (c *Connection) send(outboxSeq uint64, messages ...protocol.Message) {
	if c.queue != nil && len(messages) > 0 {
		c.queue.add(outboxSeq, messages...)
	}
}

// isReady reports whether the server has accepted the current socket. The caller holds the session lock.
func (c *Connection) isReady() bool { return c.socket != nil && c.replica.IsReady() }

// sendPresence queues a presence message if the connection is ready. The caller holds the session lock.
func (c *Connection) sendPresence(stream string, p protocol.Presence) {
	if c.isReady() {
		c.queue.addPresence(stream, p)
	}
}

// sendStrokeSegment queues a segment if the connection is ready, and reports whether it is. The caller holds the
// session lock.
func (c *Connection) sendStrokeSegment(stream string, segment StrokeSegment) bool {
	if !c.isReady() {
		return false
	}

	c.queue.addStrokeSegment(stream, segment)
	return true
}

// sendSavedCommands sends the commands that waited for the outbox to be saved. The caller holds the session lock.
func (c *Connection) sendSavedCommands() {
	if c.queue != nil {
		c.queue.wakeWriter()
	}
}
