package ws

import (
	"context"
	"encoding/json"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// extendReadDeadline restarts the read timeout.
func (c *conn) extendReadDeadline() error { return c.ws.SetReadDeadline(time.Now().Add(readTimeout)) }

// readMessage reads and decodes one message. It does not extend the read deadline.
func (c *conn) readMessage() (m protocol.Message, err error) {
	kind, r, err := c.ws.NextReader()
	if err != nil {
		return m, err
	}

	data, err := io.ReadAll(io.LimitReader(r, protocol.MaxClientMessage+1))
	switch {
	case err != nil:
		return m, err
	case kind != websocket.TextMessage || len(data) > protocol.MaxClientMessage || json.Unmarshal(data, &m) != nil:
		return m, closeError(protocol.CloseInvalidMessage)
	}

	return m, nil
}

// minCompressBytes is the size from which a broadcast message is compressed, if the client supports it.
const minCompressBytes = 2 << 10

// WebSocket timeouts.
const (
	closeTimeout = time.Second // for sending the close frame
	readTimeout  = 3 * protocol.PingInterval
)

// maxProgramNameRunes is the maximum length of the program name and version that a client reports. Longer values are
// not stored.
const maxProgramNameRunes = 80

// conn is one WebSocket connection. Frames wait in its queue until a goroutine of the sender pool writes them. It
// implements engine.Subscriber.
type conn struct {
	ws                *websocket.Conn
	netConn           *writeMergingConn // the underlying connection
	personID          string
	sessionID         string
	sessionCloseCode  func() int // the close code if the session has expired or is locked, or 0
	isOnServerHost    bool
	clientID          string // set by the hello; guarded by the hub
	userAgent         string
	advertisedAddress string // for join links, see httpx.AdvertisedAddressFunc
	isBrowser         bool
	readDone          chan struct{} // closed when reading has ended
	removedFromHub    chan struct{} // closed when the hub has released the connection
	personQuota       *personQuota  // the person's; set by hub.join
	senderPool        *senderPool   // set by hub.join
	writeQueuedFrames func()        // c.write

	queuedBytes atomic.Int64 // size of the queued frames that are not shared with other connections

	mu             sync.Mutex
	queue          fifo[*engine.Frame]
	isPingDue      bool
	writeScheduled bool // a sender has been scheduled
	isWriting      bool // a sender is writing; there is only one at a time
	closeCode      int  // non-zero once the connection is closing

	ctx       context.Context // cancelled when the connection starts closing
	stop      context.CancelFunc
	writeDone chan struct{} // closed when writing has ended
}

func newConn(ws *websocket.Conn, caller httpx.Caller, sessionCloseCode func() int) *conn {
	c := &conn{
		ws:               ws,
		personID:         caller.ID(),
		sessionID:        caller.Session.ID,
		sessionCloseCode: sessionCloseCode,
		writeDone:        make(chan struct{}),
		removedFromHub:   make(chan struct{}),
		readDone:         make(chan struct{}),
	}

	c.ctx, c.stop = context.WithCancel(context.Background())
	c.writeQueuedFrames = c.write
	c.netConn, _ = ws.NetConn().(*writeMergingConn) // upgrade always creates this type
	c.netConn.ignoreDeadlines = true

	return c
}

// recordClientInfo records the client's program and operating system.
func (c *conn) recordClientInfo(record *DeviceRecord, program string) {
	program, ok := text.CleanLine(program, 0, maxProgramNameRunes)
	if !ok {
		program = ""
	}

	record.IsBrowser = c.isBrowser
	record.ProgramVersion, record.OperatingSystem = parseProgramAndOS(program)
	if c.isBrowser {
		record.OperatingSystem = operatingSystemOf(c.userAgent)
	}
}

// Person implements engine.Subscriber.
func (c *conn) Person() string { return c.personID }

// Deliver implements engine.Subscriber by queuing f for sending. If the queue is full or the person has too many queued
// bytes, Deliver closes the connection; the client then reconnects and fetches what it missed. An empty queue accepts a
// frame of any size.
func (c *conn) Deliver(f *engine.Frame) { c.queueFrame(f, false) }

// queueFrame queues a frame for sending. If urgent is true, the sender pool serves this connection before connections
// that have only broadcast frames queued.
func (c *conn) queueFrame(f *engine.Frame, urgent bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.closeCode != 0 {
		return // it would never be sent
	}

	size := f.QueuedSizeBytes()
	queued := c.queue.len()
	if (c.addQueuedBytesToQuota(size) > maxQueuedBytes && queued > 0) || queued >= protocol.MaxQueuedMessages {
		c.subtractFrameFromQuota(f)
		c.closeWithLocked(protocol.CloseClientTooSlow)
		return
	}

	c.queue.push(f)
	c.scheduleWrite(urgent)
}

// scheduleWrite asks the sender pool to flush the connection. The caller must hold c.mu.
func (c *conn) scheduleWrite(urgent bool) {
	if !c.isWriting && (!c.writeScheduled || urgent) {
		c.writeScheduled = true
		c.senderPool.add(c.writeQueuedFrames, urgent)
	}
}

// subtractFrameFromQuota subtracts the size of f from the number of bytes queued for the person. That number is limited
// per person.
func (c *conn) subtractFrameFromQuota(f *engine.Frame) { c.addQueuedBytesToQuota(-f.QueuedSizeBytes()) }

// addQueuedBytesToQuota adds n to the number of bytes queued for the person and returns the new total. If n is 0, it
// returns 0 instead. This happens for frames shared by many connections, which do not count toward the quota.
func (c *conn) addQueuedBytesToQuota(n int64) int64 {
	if n == 0 {
		return 0
	}
	c.queuedBytes.Add(n)
	return c.personQuota.queuedBytes.Add(n)
}

// Send implements privatenotes.Subscriber. It sends an urgent message to this connection only.
func (c *conn) Send(m protocol.Message) {
	data, err := json.Marshal(m)
	if err != nil {
		c.closeWith(websocket.CloseInternalServerErr) // cannot happen: all bodies are valid JSON
		return
	}
	c.queueFrame(engine.NewFrame(data, nil), true)
}

// closeWith starts closing the connection with a WebSocket close code. If closeWith is called more than once, the code
// from the first call is used.
func (c *conn) closeWith(code int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closeWithLocked(code)
}

// closeWithLocked is closeWith for callers that hold c.mu.
func (c *conn) closeWithLocked(code int) {
	if c.closeCode != 0 {
		return
	}
	c.closeCode = code
	c.stop()
	c.netConn.setCloseDeadline() // unblock a pending write
	c.scheduleWrite(false)
}

// startPings pings the client periodically. It closes the connection when the session expires, or when the previous
// ping has still not been sent.
func (c *conn) startPings() {
	c.mu.Lock()
	defer c.mu.Unlock()

	var timer *time.Timer
	timer = time.AfterFunc(protocol.PingInterval, func() {
		if code := c.sessionCloseCode(); code != 0 {
			c.closeWith(code)
		}

		c.mu.Lock()
		defer c.mu.Unlock()

		if c.isPingDue {
			c.closeWithLocked(websocket.CloseGoingAway)
		}

		if c.closeCode == 0 {
			c.isPingDue = true
			c.scheduleWrite(false)
			timer.Reset(protocol.PingInterval)
		}
	})

	context.AfterFunc(c.ctx, func() { timer.Stop() })
}

// write writes the queued frames. If the connection is closing, it sends the close frame and closes it.
func (c *conn) write() {
	if !c.beginWrite() {
		return
	}

	for {
		f, more, closing := c.nextFrame()
		c.netConn.moreMessagesFollow.Store(more)

		var err error
		switch {
		case closing:
			c.sendClose()
			_ = c.ws.Close()
			close(c.writeDone)
			return
		case f == nil:
			return
		case f == pingFrame:
			err = c.ws.WriteControl(websocket.PingMessage, nil, time.Time{})
		default:
			err = c.writeFrame(f)
			c.subtractFrameFromQuota(f)
		}

		if err != nil {
			c.closeWith(websocket.CloseGoingAway)
		}
	}
}

// beginWrite marks the connection as being written. It returns false if another goroutine is already writing.
func (c *conn) beginWrite() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	first := c.writeScheduled
	if first {
		c.writeScheduled = false
		c.isWriting = true
	}
	return first
}

// pingFrame is a sentinel that stands for a ping.
var pingFrame = new(engine.Frame)

// nextFrame returns the next frame to write; a pending ping has priority. The result more is true if another frame is
// ready. If f is nil and closing is false, the caller can stop writing, because the next Deliver call schedules a new
// write.
func (c *conn) nextFrame() (f *engine.Frame, more, closing bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	switch {
	case c.closeCode != 0:
		return nil, false, true
	case c.isPingDue:
		c.isPingDue = false
		return pingFrame, false, false
	case c.queue.len() == 0:
		c.isWriting = false
		return nil, false, false
	}

	f = c.queue.pop()
	return f, c.queue.len() > 0 && c.queue.items[0].IsEncoded(), false
}

func (c *conn) writeFrame(f *engine.Frame) error {
	data, prepared := f.Content() // may block while encoding
	if c.ctx.Err() != nil {
		c.netConn.setCloseDeadline() // renew the deadline: a timed-out write would also lose the close frame
	}

	if p, ok := prepared.(*websocket.PreparedMessage); ok {
		c.ws.EnableWriteCompression(len(data) >= minCompressBytes)
		return c.ws.WritePreparedMessage(p)
	}

	c.ws.EnableWriteCompression(false)
	return c.ws.WriteMessage(websocket.TextMessage, data)
}

// sendClose sends the WebSocket close frame and drops the queued frames. The client fetches the missed events after it
// reconnects.
func (c *conn) sendClose() {
	c.netConn.setCloseDeadline() // the deadline may have passed while waiting for a sender
	data := websocket.FormatCloseMessage(c.closeCode, "")

	err := c.ws.WriteControl(websocket.CloseMessage, data, time.Now().Add(closeTimeout))
	if err != nil || c.closeCode == protocol.CloseClientTooSlow || c.closeCode == protocol.CloseReplacedByNewConnection {
		return // the peer is not reading
	}

	// Wait for the peer's close frame. If the TCP connection closed earlier, the peer might never read the close code.
	select {
	case <-c.readDone:
	case <-time.After(closeTimeout):
	}
}

// PrepareMessage encodes a WebSocket frame once for all connections. Use it as engine.Options.PrepareFrame.
func PrepareMessage(data []byte) any {
	p, err := websocket.NewPreparedMessage(websocket.TextMessage, data)
	if err != nil {
		return nil // the data is then sent unprepared
	}
	return p
}
