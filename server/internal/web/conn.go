package web

import (
	"context"
	"encoding/json"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/room"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// longMessage is from how many bytes on a message that many get is compressed,
// where the other side takes that.
const longMessage = 2 << 10

// Times of a socket.
const (
	closeWithin = time.Second // for the last words to leave
	silence     = 3 * protocol.PingInterval
)

// maxProgram bounds a client program's name and version, in runes: a longer one is not remembered.
const maxProgram = 80

// conn is one socket: what is to be sent waits in its queue, until one of the
// senders writes it. It implements room.Reader.
type conn struct {
	ws       *websocket.Conn
	line     *line // under it
	person   string
	session  string
	expires  time.Time
	now      func() time.Time
	client   string        // from the hello on; guarded by the hub
	agent    string        // what a browser says of itself
	address  string        // for join links, see Server.elsewhere
	page     bool          // it is a browser's
	revision int           // of the protocol; set by the hello
	quiet    chan struct{} // closed when nothing more is read
	gone     chan struct{} // closed when nothing of the socket is left
	share    *share        // of the person; from the join on
	senders  *senders      // from the join on
	flush    func()        // c.write

	waiting atomic.Int64 // bytes in the queue that are for this socket alone

	mu      sync.Mutex
	queue   fifo[*room.Frame]
	pinging bool // a ping is due
	called  bool // a sender will come
	writing bool // one is here, and no other writes
	code    int  // the close code; not 0: the socket is to end

	ctx  context.Context // ends when the socket is to
	stop context.CancelFunc
	done chan struct{} // closed when nothing more is written
}

func newConn(ws *websocket.Conn, who caller, now func() time.Time) *conn {
	c := &conn{
		ws: ws, person: who.id(), session: who.session.ID, expires: who.session.Expires, now: now,
		done: make(chan struct{}), gone: make(chan struct{}), quiet: make(chan struct{}),
	}
	c.ctx, c.stop = context.WithCancel(context.Background())
	c.flush = c.write
	c.line, _ = ws.NetConn().(*line) // as upgrade makes it
	c.line.watched = true
	return c
}

// introduce notes by what program somebody is here.
func (c *conn) introduce(to *contact, program string) {
	program, ok := text.CleanLine(program, 0, maxProgram)
	if !ok {
		program = ""
	}
	to.Browser = c.page
	if to.Program, to.System = toldBy(program); c.page {
		to.System = systemOf(c.agent)
	}
}

// Person implements room.Reader.
func (c *conn) Person() string { return c.person }

// Revision implements room.Reader.
func (c *conn) Revision() int { return c.revision }

// Deliver implements room.Reader. A socket whose queue is full, or whose person
// has too much waiting, is closed: the client connects again and goes on from
// where it is. What waits first is taken whatever its size.
func (c *conn) Deliver(f *room.Frame) { c.deliver(f, false) }

// deliver queues a frame. With an urgent one the socket does not wait for its turn among
// all to whom something is being told.
func (c *conn) deliver(f *room.Frame, urgent bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.code != 0 {
		return // it would never be sent
	}
	n, before := f.Weight(), c.queue.len()
	if c.weigh(n) > maxWaiting && before > 0 || before >= protocol.MaxQueuedMessages {
		c.sent(f)
		c.ending(protocol.CloseSlow)
		return
	}
	c.queue.push(f)
	c.wake(urgent)
}

// wake has a sender look at the socket. The caller holds the lock.
func (c *conn) wake(urgent bool) {
	if !c.writing && (!c.called || urgent) {
		c.called = true
		c.senders.add(c.flush, urgent)
	}
}

// sent gives back what a frame took of the person's share.
func (c *conn) sent(f *room.Frame) { c.weigh(-f.Weight()) }

// weigh adds to what waits for the person, and tells how much that is; 0 for a frame
// that is there once for all.
func (c *conn) weigh(n int64) int64 {
	if n == 0 {
		return 0
	}
	c.waiting.Add(n)
	return c.share.waiting.Add(n)
}

// Send implements notebook.Subscriber: a message for this socket, for which somebody waits.
func (c *conn) Send(m protocol.Message) {
	data, err := json.Marshal(m)
	if err != nil {
		c.end(websocket.CloseInternalServerErr) // of a body that is no JSON, which nothing here makes
		return
	}
	c.deliver(room.NewFrame(data, nil), true)
}

// end lets the socket end with a close code, soon. The first code counts.
func (c *conn) end(code int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.ending(code)
}

// ending is end for who holds the lock.
func (c *conn) ending(code int) {
	if c.code != 0 {
		return
	}
	c.code = code
	c.stop()
	c.line.cutSoon() // a write may hang on it
	c.wake(false)
}

// ping asks the peer for a sign of life again and again, until the socket ends. That
// it does with its session, and when a ping has found no way out until the next is due.
func (c *conn) ping() {
	c.mu.Lock()
	defer c.mu.Unlock()
	var again *time.Timer
	again = time.AfterFunc(protocol.PingInterval, func() {
		if c.now().After(c.expires) {
			c.end(protocol.CloseSignIn)
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.pinging {
			c.ending(websocket.CloseGoingAway)
		}
		if c.code == 0 {
			c.pinging = true
			c.wake(false)
			again.Reset(protocol.PingInterval)
		}
	})
	context.AfterFunc(c.ctx, func() { again.Stop() })
}

// write sends what waits. If the socket is to end, it is the last to do so.
func (c *conn) write() {
	if !c.begin() {
		return
	}
	for {
		f, more, ended := c.take()
		c.line.more.Store(more)
		var err error
		switch {
		case ended:
			c.bye()
			_ = c.ws.Close()
			close(c.done)
			return
		case f == nil:
			return
		case f == aPing:
			err = c.ws.WriteControl(websocket.PingMessage, nil, time.Time{})
		default:
			err = c.send(f)
			c.sent(f)
		}
		if err != nil {
			c.end(websocket.CloseGoingAway)
		}
	}
}

// begin gives the socket to the first of the senders that were called for it.
func (c *conn) begin() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	first := c.called
	if first {
		c.called, c.writing = false, true
	}
	return first
}

// aPing stands for one among the frames.
var aPing = new(room.Frame)

// take gives what is to be written next, a ping before all else, and whether more can
// follow at once. With nil and not ended, the next Deliver calls another sender.
func (c *conn) take() (f *room.Frame, more, ended bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.code != 0:
		return nil, false, true
	case c.pinging:
		c.pinging = false
		return aPing, false, false
	case c.queue.len() == 0:
		c.writing = false
		return nil, false, false
	}
	f = c.queue.pop()
	return f, c.queue.len() > 0 && c.queue.all[0].Ready(), false
}

func (c *conn) send(f *room.Frame) error {
	data, prepared := f.Content() // this may take a while
	if c.ctx.Err() != nil {
		c.line.cutSoon() // anew: a write that comes too late would take the close code with it
	}
	if p, ok := prepared.(*websocket.PreparedMessage); ok {
		c.ws.EnableWriteCompression(len(data) >= longMessage)
		return c.ws.WritePreparedMessage(p)
	}
	c.ws.EnableWriteCompression(false)
	return c.ws.WriteMessage(websocket.TextMessage, data)
}

// bye sends the close code. What is still queued is left: the client asks for
// it when it is back.
func (c *conn) bye() {
	c.line.cutSoon() // it may have waited for its turn
	data := websocket.FormatCloseMessage(c.code, "")
	err := c.ws.WriteControl(websocket.CloseMessage, data, time.Now().Add(closeWithin))
	if err != nil || c.code == protocol.CloseSlow || c.code == protocol.CloseReplaced {
		return // nobody is there who reads
	}
	// The other side answers the close. Until it has read so far, closing the
	// line could tear away the code before it is seen.
	select {
	case <-c.quiet:
	case <-time.After(closeWithin):
	}
}

// Prepare encodes a frame once for all sockets; it is room.Options.Prepare.
func Prepare(data []byte) any {
	p, err := websocket.NewPreparedMessage(websocket.TextMessage, data)
	if err != nil {
		return nil // sent as it is
	}
	return p
}
