package session

import (
	"encoding/json"
	"sync"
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

// socketWriter writes the messages of a send queue to one socket.
type socketWriter struct {
	mu            *sync.Mutex // the session lock
	socket        Socket
	queue         *sendQueue
	outbox        *outboxStore
	done          chan struct{}
	receivedCount atomic.Int64 // number of messages received
}

func newSocketWriter(mu *sync.Mutex, socket Socket, queue *sendQueue, outbox *outboxStore) *socketWriter {
	return &socketWriter{mu: mu, socket: socket, queue: queue, outbox: outbox, done: make(chan struct{})}
}

// run sends queued messages until the connection ends.
func (w *socketWriter) run() {
	var rest <-chan time.Time // non-nil while presence is throttled
	for {
		m, presence, ok := w.nextMessage(rest == nil)
		if !ok {
			select {
			case <-w.done:
				return
			case <-w.queue.changes():
			case <-rest:
				rest = nil
			}
			continue
		}

		if err := w.write(m); err != nil {
			w.socket.Close() // the read loop handles the failure
			return
		}

		if presence {
			rest = time.After(presenceInterval)
		}
		if m.Type == protocol.TypeCommand {
			w.startReplyTimer()
		}
	}
}

func (w *socketWriter) write(m protocol.Message) error {
	data, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return w.socket.Write(data)
}

// stop makes run return when it has nothing more to write.
func (w *socketWriter) stop() { close(w.done) }

func (w *socketWriter) nextMessage(includePresence bool) (m protocol.Message, isPresence, ok bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.queue.next(w.outbox.savedSeq(), includePresence)
}

// recordReply records that a message has arrived on the socket.
func (w *socketWriter) recordReply() { w.receivedCount.Add(1) }

// startReplyTimer probes the connection if no message arrives within replyTimeout.
func (w *socketWriter) startReplyTimer() {
	heard := w.receivedCount.Load()
	time.AfterFunc(replyTimeout, func() {
		if w.receivedCount.Load() == heard {
			w.socket.Probe()
		}
	})
}
