package session

import (
	"encoding/json"
	"slices"
	"sync/atomic"
	"time"

	"phonghop/shared/protocol"
)

// presenceInterval is the minimum time between two presence messages (transient updates such as the laser pointer
// position).
const presenceInterval = 40 * time.Millisecond

// replyTimeout is how long the session waits for any message from the server after sending a command. If nothing
// arrives, the session probes the connection. A silent network failure is therefore detected within replyTimeout plus
// the probe's timeout.
const replyTimeout = 2 * time.Second

// serverConnection is one connection and its send queues.
type serverConnection struct {
	socket        Socket
	done          chan struct{}
	messageQueued chan struct{}
	receivedCount atomic.Int64 // number of messages received
	// Session.mu guards the following fields.
	queue         []queuedMessage
	presenceQueue []protocol.Message // newest message per kind and stream
}

// queuedMessage is a message that waits to be sent. It may be sent only after all pending commands up to sequence
// number outboxSeqToSaveBeforeSending have been saved on the device.
type queuedMessage struct {
	message                      protocol.Message
	outboxSeqToSaveBeforeSending uint64
}

func newServerConnection(socket Socket) *serverConnection {
	return &serverConnection{socket: socket, done: make(chan struct{}), messageQueued: make(chan struct{}, 1)}
}

// send queues messages. A command is sent only after it is saved, so the device never forgets a command that the
// server may have seen. The caller holds s.mu.
func (s *Session) send(messages ...protocol.Message) {
	if s.conn == nil || len(messages) == 0 {
		return
	}

	for _, m := range messages {
		out := queuedMessage{message: m}
		if m.Type == protocol.TypeCommand {
			out.outboxSeqToSaveBeforeSending = s.cacheSaveState.outboxSeq
		}
		s.conn.queue = append(s.conn.queue, out)
	}

	trySignal(s.conn.messageQueued)
}

// sendPresence queues a presence message (a transient update such as the laser pointer position). If an unsent message
// for this stream and of this kind is already queued, the new message replaces it. The caller holds s.mu.
func (s *Session) sendPresence(stream string, p protocol.Presence) {
	if s.conn == nil || !s.replica.IsReady() {
		return
	}

	body, err := json.Marshal(p)
	if err != nil {
		return // NaN coordinates; nothing to show
	}

	m := protocol.Message{Type: protocol.TypePresence, Stream: stream, Body: body}
	kind := func(o protocol.Message) bool {
		var other protocol.Presence
		return o.Stream == stream && json.Unmarshal(o.Body, &other) == nil && other.Kind == p.Kind
	}
	s.conn.presenceQueue = append(slices.DeleteFunc(s.conn.presenceQueue, kind), m)
	trySignal(s.conn.messageQueued)
}

// writeLoop sends queued messages until the connection ends.
func (s *Session) writeLoop(c *serverConnection) {
	var rest <-chan time.Time // non-nil while presence is throttled
	for {
		m, presence, ok := s.nextOutgoingMessage(c, rest == nil)
		if !ok {
			select {
			case <-c.done:
				return
			case <-c.messageQueued:
			case <-rest:
				rest = nil
			}
			continue
		}

		data, err := json.Marshal(m)
		if err == nil {
			err = c.socket.Write(data)
		}

		if err != nil {
			c.socket.Close() // the read loop handles the failure
			return
		}

		if presence {
			rest = time.After(presenceInterval)
		}
		if m.Type == protocol.TypeCommand {
			c.startReplyTimer()
		}
	}
}

// startReplyTimer probes the connection if no message arrives within replyTimeout.
func (c *serverConnection) startReplyTimer() {
	heard := c.receivedCount.Load()
	time.AfterFunc(replyTimeout, func() {
		if c.receivedCount.Load() == heard {
			c.socket.Probe()
		}
	})
}

// nextOutgoingMessage dequeues the next message to send.
func (s *Session) nextOutgoingMessage(c *serverConnection, includePresence bool) (m protocol.Message, isPresence, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if len(c.queue) > 0 && c.queue[0].outboxSeqToSaveBeforeSending <= s.cacheSaveState.savedOutboxSeq {
		m = c.queue[0].message
		c.queue = c.queue[1:]
		return m, false, true
	}

	if includePresence {
		if stream, p, ok := s.nextStrokeSegment(); ok {
			if body, err := json.Marshal(p); err == nil {
				return protocol.Message{Type: protocol.TypePresence, Stream: stream, Body: body}, true, true
			}
		}
	}

	// Send viewport and pointer updates only after all queued commands. Such an update refers to the page that an
	// earlier command selected, and the server drops an update that arrives before that command.
	if includePresence && len(c.presenceQueue) > 0 && len(c.queue) == 0 {
		m = c.presenceQueue[0]
		c.presenceQueue = c.presenceQueue[1:]
		return m, true, true
	}

	return m, false, false
}
