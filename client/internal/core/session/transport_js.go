package session

import (
	"context"
	"errors"
	"strings"
	"sync"
	"syscall/js"
	"time"

	"phonghop/shared/protocol"
)

// Connection timing in a browser. Browsers do not expose WebSocket pings, so a separate HTTP request checks that the
// server is alive.
const (
	handshakeTimeout = 15 * time.Second
	pingInterval     = protocol.PingInterval
	probeTimeout     = 5 * time.Second
)

// Dial opens the WebSocket. Browsers cannot set HTTP headers on a WebSocket request, so Dial first requests a ticket
// from the server and authenticates with that ticket.
func (s *Server) Dial(ctx context.Context) (Socket, error) {
	ctx, cancel := context.WithTimeout(ctx, handshakeTimeout)
	defer cancel()

	ticket, err := Fetch(ctx, s, protocol.IssueSocketTicket.At()) // a browser cannot add headers to a WebSocket
	if err != nil {
		return nil, err
	}

	b := &browserSocket{
		server:       s,
		messageReady: make(chan struct{}, 1),
		opened:       make(chan struct{}),
		done:         make(chan struct{}),
	}

	url := "ws" + strings.TrimPrefix(s.BaseURL(), "http") + protocol.OpenSocket.At().Query("ticket", ticket.Ticket).Path
	if err := b.open(url); err != nil {
		return nil, wrapTransportError(ctx, err)
	}

	select {
	case <-b.opened:
		go b.pingLoop()
		return b, nil
	case <-b.done:
		err = errors.New("WebSocket failed to open")
	case <-ctx.Done():
		err = ctx.Err()
	}

	b.Close()
	return nil, wrapTransportError(ctx, err)
}

// browserSocket implements Socket with the browser's WebSocket.
type browserSocket struct {
	server       *Server
	jsSocket     js.Value
	cleanups     []func() // remove the event listeners
	opened       chan struct{}
	done         chan struct{}
	messageReady chan struct{} // signalled when a message arrives

	mu       sync.Mutex
	messages [][]byte
	err      error // why the connection ended
}

// open creates the WebSocket. The browser throws an exception if the URL is invalid.
func (b *browserSocket) open(url string) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = errors.New("browser cannot create WebSocket")
		}
	}()

	b.jsSocket = js.Global().Get("WebSocket").New(url)
	b.addEventListener("open", func(js.Value) { close(b.opened) })
	b.addEventListener("message", func(e js.Value) {
		data := e.Get("data")
		if data.Type() != js.TypeString {
			b.end(errors.New("unexpected binary message"))
			return
		}
		b.mu.Lock()
		b.messages = append(b.messages, []byte(data.String()))
		b.mu.Unlock()
		b.signalReady()
	})

	b.addEventListener("close", func(e js.Value) { b.end(&CloseError{e.Get("code").Int()}) })
	return nil
}

func (b *browserSocket) addEventListener(name string, f func(js.Value)) {
	fn := js.FuncOf(func(_ js.Value, args []js.Value) any {
		f(args[0])
		return nil
	})
	b.jsSocket.Call("addEventListener", name, fn)
	b.cleanups = append(b.cleanups, func() {
		b.jsSocket.Call("removeEventListener", name, fn) // the close event may fire after Release
		fn.Release()
	})
}

func (b *browserSocket) signalReady() {
	select {
	case b.messageReady <- struct{}{}:
	default:
	}
}

func (b *browserSocket) end(err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.err == nil {
		b.err = err
		close(b.done)
	}
}

// pingLoop periodically checks that the server is reachable.
func (b *browserSocket) pingLoop() {
	t := time.NewTicker(pingInterval)
	defer t.Stop()

	for {
		select {
		case <-b.done:
			return
		case <-t.C:
			b.checkAlive()
		}
	}
}

func (b *browserSocket) checkAlive() {
	ctx, cancel := context.WithTimeout(context.Background(), probeTimeout)
	defer cancel()
	if err := b.server.Send(ctx, protocol.GetHealth.At().Call, nil); err != nil && CodeOf(err) == CodeNetwork {
		b.end(err)
		b.jsSocket.Call("close")
	}
}

// Read implements Socket.
func (b *browserSocket) Read() ([]byte, error) {
	for {
		b.mu.Lock()
		if len(b.messages) > 0 {
			m := b.messages[0]
			b.messages = b.messages[1:]
			b.mu.Unlock()
			return m, nil
		}

		err := b.err
		b.mu.Unlock()
		if err != nil {
			return nil, err
		}

		select {
		case <-b.messageReady:
		case <-b.done:
		}
	}
}

// Write implements Socket.
func (b *browserSocket) Write(data []byte) error {
	b.mu.Lock()
	err := b.err
	b.mu.Unlock()
	if err != nil {
		return err
	}
	b.jsSocket.Call("send", string(data))
	return nil
}

// Probe implements Socket.
func (b *browserSocket) Probe() { go b.checkAlive() }

// Close implements Socket.
func (b *browserSocket) Close() {
	b.end(errors.New("closed"))
	b.jsSocket.Call("close")
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, forget := range b.cleanups {
		forget()
	}
	b.cleanups = nil
}
