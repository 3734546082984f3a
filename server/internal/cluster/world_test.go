package cluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// world has servers, their register and the network between them in memory, so that
// time is the test's.
type world struct {
	t *testing.T

	mu    sync.Mutex
	view  View
	came  []net.Conn // devices
	away  bool       // the database does not answer
	wires map[string]*wire
}

func newWorld(t *testing.T, rooms int) *world {
	w := &world{t: t, view: View{Secret: "s"}, wires: map[string]*wire{}}
	for i := range rooms {
		w.view.Rooms = append(w.view.Rooms, Room{Name: fmt.Sprint("r", i), Port: 9000 + i})
	}
	return w
}

var errAway = errors.New("the database does not answer")

// register is the common one as one server reaches it.
type register struct {
	*world
	still atomic.Pointer[chan struct{}] // closed when the server goes on
	cut   atomic.Bool                   // this server alone does not reach it
}

// stand has the server stand still until it is told to go on.
func (r *register) stand() (on func()) {
	until := make(chan struct{})
	r.still.Store(&until)
	return func() { r.still.Store(nil); close(until) }
}

// ask is one question. Who stands still hears of its end when he goes on.
func (r *register) ask(ctx context.Context, f func()) error {
	if until := r.still.Load(); until != nil {
		<-*until
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if r.away || r.cut.Load() {
		return errAway
	}
	f()
	return nil
}

func (r *register) Beat(ctx context.Context, s Server) (v View, err error) {
	return v, errors.Join(r.ask(ctx, func() {
		for i, o := range r.view.Servers {
			switch {
			case o.Address != s.Address:
			case o.Run != s.Run && s.Beats != 1:
				err = ErrReplaced
				return
			default:
				r.view.Servers = append(r.view.Servers[:i:i], r.view.Servers[i+1:]...)
			}
		}
		r.view.Servers = append(r.view.Servers[:len(r.view.Servers):len(r.view.Servers)], s)
		v = View{Servers: r.view.Servers, Rooms: append([]Room(nil), r.view.Rooms...), Secret: r.view.Secret}
	}), err)
}

func (r *register) Take(ctx context.Context, room Room, heard Server, owner string) (ok bool, err error) {
	err = r.ask(ctx, func() {
		for _, s := range r.view.Servers {
			if s.Address == heard.Address && s.Run == heard.Run && s.Beats != heard.Beats {
				return
			}
		}
		for i, o := range r.view.Rooms {
			if o.Name == room.Name && o.Term == room.Term {
				r.view.Rooms[i].Owner, r.view.Rooms[i].Term, ok = owner, o.Term+1, true
			}
		}
	})
	return ok, err
}

func (r *register) Leave(ctx context.Context, room, owner string) error {
	return r.ask(ctx, func() {
		for i, o := range r.view.Rooms {
			if o.Name == room && o.Owner == owner {
				r.view.Rooms[i].Owner = ""
			}
		}
	})
}

func (r *register) End(ctx context.Context, s Server) error {
	return r.ask(ctx, func() {
		for i, o := range r.view.Servers {
			if o.ID() == s.ID() {
				r.view.Servers = append(r.view.Servers[:i:i], r.view.Servers[i+1:]...)
				return
			}
		}
	})
}

// wire is a listener in memory.
type wire struct {
	address string
	come    chan net.Conn
	once    sync.Once
	closed  chan struct{}
}

func (l *wire) Accept() (net.Conn, error) {
	select {
	case c := <-l.come:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *wire) Close() error   { l.once.Do(func() { close(l.closed) }); return nil }
func (l *wire) Addr() net.Addr { return at(l.address) }

func at(address string) net.Addr {
	host, port, _ := net.SplitHostPort(address)
	n, _ := strconv.Atoi(port)
	return &net.TCPAddr{IP: net.ParseIP(host), Port: n}
}

// end is one of a connection.
type end struct {
	net.Conn
	local, remote net.Addr
}

func (e end) LocalAddr() net.Addr  { return e.local }
func (e end) RemoteAddr() net.Addr { return e.remote }

func (w *world) listen(address string) net.Listener {
	l := &wire{address: address, come: make(chan net.Conn), closed: make(chan struct{})}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.wires[address] = l
	return l
}

func (w *world) dial(_ context.Context, to string) (net.Conn, error) {
	w.mu.Lock()
	l := w.wires[to]
	w.mu.Unlock()
	if l == nil {
		return nil, syscall.ECONNREFUSED
	}
	near, far := net.Pipe()
	from := at("10.1.1.1:5000")
	select {
	case l.come <- end{far, at(to), from}:
		return end{near, from, at(to)}, nil
	case <-l.closed:
		return nil, syscall.ECONNREFUSED
	}
}

// server is one of the world's.
type server struct {
	*Host
	register *register
	run      func() error // waits for its end
	end      context.CancelFunc
	broken   string      // how the rooms begin that it cannot open; "": it can open all
	apart    atomic.Bool // it reaches no other server
	noisy    bool        // somebody is in each of its rooms
}

func (w *world) start(number int, change ...func(*server)) *server {
	host := fmt.Sprint("10.0.0.", number)
	s := &server{register: &register{world: w}}
	for _, c := range change {
		c(s)
	}
	s.Host = New(Config{
		Register: s.register, Inner: w.listen(host + ":7"), Address: host + ":7", Log: slog.New(slog.DiscardHandler),
		Listen: func(_ context.Context, port int) (net.Listener, error) {
			return w.listen(net.JoinHostPort(host, strconv.Itoa(port))), nil
		},
		Open: func(_ context.Context, r Room, l net.Listener) (House, error) {
			if s.broken != "" && strings.HasPrefix(r.Name, s.broken) {
				return nil, errors.New("no room on the disk")
			}
			time.Sleep(200 * time.Millisecond) // of the test's time
			return &house{s, r.Name, l}, nil
		},
	})
	s.dial = func(ctx context.Context, to string) (net.Conn, error) {
		if s.apart.Load() {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return w.dial(ctx, to)
	}
	ctx, cancel := context.WithCancel(w.t.Context())
	s.end = cancel
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	s.run = sync.OnceValue(func() error { return <-ended })
	return s
}

// house answers each line with its server's address.
type house struct {
	of   *server
	room string
	l    net.Listener
}

func (h *house) Quiet() bool { return !h.of.noisy }

func (h *house) Run(ctx context.Context) error {
	stop := context.AfterFunc(ctx, func() { _ = h.l.Close() })
	defer stop()
	var all sync.WaitGroup
	defer all.Wait()
	for {
		c, err := h.l.Accept()
		if err != nil {
			return nil
		}
		gone := context.AfterFunc(ctx, func() { _ = c.Close() })
		all.Go(func() {
			defer gone()
			defer func() { _ = c.Close() }()
			for lines := bufio.NewScanner(c); lines.Scan(); {
				if _, err := fmt.Fprintln(c, h.of.Address, h.room, c.RemoteAddr()); err != nil {
					return
				}
			}
		})
	}
}

// device is somebody's at a room.
type device struct {
	net.Conn
	lines *bufio.Reader
}

func (w *world) come(server, room int) *device {
	w.t.Helper()
	c, err := w.dial(w.t.Context(), fmt.Sprintf("10.0.0.%d:%d", server, 9000+room))
	if err != nil {
		w.t.Fatal(err)
	}
	w.came = append(w.came, c)
	return &device{c, bufio.NewReader(c)}
}

// find comes again until somebody answers, as devices do, and returns who.
func (w *world) find(server, room int) string {
	for range 100 {
		d := w.come(server, room)
		if who := d.ask(); who != "" {
			return who
		}
		time.Sleep(lookAgain)
	}
	return ""
}

// ask returns the address of the server that answers, "" for none.
func (d *device) ask() string {
	_ = d.SetDeadline(time.Now().Add(time.Minute))
	if _, err := fmt.Fprintln(d, "who?"); err != nil {
		return ""
	}
	line, err := d.lines.ReadString('\n')
	if err != nil {
		return ""
	}
	who, _, _ := strings.Cut(line, " ")
	return who
}

// shares are the rooms that each server has open, and the sum of all terms.
func (w *world) shares(all ...*server) (counts []int, terms int64) {
	for _, s := range all {
		counts = append(counts, len(s.Rooms()))
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, r := range w.view.Rooms {
		terms += r.Term
	}
	return counts, terms
}

// inWorld runs a test with a time of its own, and ends its servers.
func inWorld(t *testing.T, rooms int, f func(t *testing.T, w *world, start func(number int, change ...func(*server)) *server)) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, rooms)
		var all []*server
		f(t, w, func(number int, change ...func(*server)) *server {
			all = append(all, w.start(number, change...))
			return all[len(all)-1]
		})
		for _, c := range w.came {
			_ = c.Close()
		}
		for _, s := range all {
			s.end()
		}
		for _, s := range all {
			if err := s.run(); err != nil && !errors.Is(err, ErrReplaced) {
				t.Error(err)
			}
		}
	})
}
