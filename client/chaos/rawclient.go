package main

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"
	"github.com/gorilla/websocket"
)

// rawClient is a client written only from the protocol specification. At random it ignores the answers, sends more
// commands, drops the connection and resends everything pending [C9].
type rawClient struct {
	simUser
	client string

	mu      sync.Mutex
	pending []pendingCommand // commands whose answer it has not seen, in order
}

type pendingCommand struct {
	id string
	action
}

func newRawClient(p simUser) *rawClient {
	return &rawClient{simUser: p, client: "raw-client-" + p.me.id}
}

func (s *rawClient) generateLoad(ctx context.Context, pace func() time.Duration) {
	for ctx.Err() == nil {
		if ws, err := s.room.dial(s.me, s.client, s.room.proxy.url()); err == nil {
			s.runConnection(ctx, ws, pace)
		}
		time.Sleep(time.Duration(20+s.random.IntN(200)) * time.Millisecond)
	}
}

// runConnection sends commands over one connection until it ends.
func (s *rawClient) runConnection(ctx context.Context, ws *websocket.Conn, pace func() time.Duration) {
	ended, welcome := make(chan struct{}), make(chan struct{})
	ignoreAnswers := make(chan struct{})
	s.room.openSockets.Add(1)
	go func() {
		defer close(ended)
		defer s.room.openSockets.Add(-1)
		s.readLoop(ws, welcome, ignoreAnswers)
	}()
	defer func() { _ = ws.Close(); <-ended }()
	select {
	case <-welcome:
	case <-ended:
		return
	}
	if s.resendPending(ws) != nil {
		return
	}
	left := -1 // commands until it disconnects; -1 while it still reads answers
	for {
		select {
		case <-ctx.Done():
			return
		case <-ended:
			return
		case <-time.After(pace()):
		}
		switch {
		case left < 0 && s.random.IntN(12) == 0:
			close(ignoreAnswers)
			left = 1 + s.random.IntN(4)
		case left == 0:
			return
		case left > 0:
			left--
		}
		if s.send(ws, s.enqueue(s.nextAction())) != nil {
			return
		}
	}
}

// resendPending resends all pending commands in order.
func (s *rawClient) resendPending(ws *websocket.Conn) error {
	s.mu.Lock()
	again := slices.Clone(s.pending)
	s.mu.Unlock()
	for _, w := range again {
		if err := s.send(ws, s.encode(w)); err != nil {
			return err
		}
	}
	return nil
}

func (s *rawClient) enqueue(a action) []byte {
	w := pendingCommand{uuid.NewString(), a}
	s.mu.Lock()
	s.pending = append(s.pending, w)
	s.mu.Unlock()
	return s.encode(w)
}

// encode returns the message for a command, with "after" set to the previous pending one [C6].
func (s *rawClient) encode(w pendingCommand) []byte {
	m := object{"type": "command", "command": w.id, "stream": w.stream, "body": w.body}
	private := func(o pendingCommand) bool { return strings.HasPrefix(o.stream, "person/") }
	s.mu.Lock()
	for _, o := range s.pending {
		if o.id == w.id {
			break
		}
		if private(o) == private(w) {
			m["after"] = o.id
		}
	}
	s.mu.Unlock()
	data, err := json.Marshal(m)
	if err != nil {
		panic(err) // only strings and numbers: cannot fail
	}
	return data
}

func (s *rawClient) send(ws *websocket.Conn, data []byte) error {
	s.room.ledger.RecordSent(s.client, s.me.id, data)
	_ = ws.SetWriteDeadline(time.Now().Add(5 * time.Second))
	return ws.WriteMessage(websocket.TextMessage, data)
}

// readLoop reads until the connection ends. The ledger gets every message; the client ignores them once ignoreAnswers
// is closed.
func (s *rawClient) readLoop(ws *websocket.Conn, welcome, ignoreAnswers chan struct{}) {
	for {
		_ = ws.SetReadDeadline(time.Now().Add(12 * time.Second))
		_, data, err := ws.ReadMessage()
		if err != nil {
			return
		}
		s.room.ledger.RecordReceived(s.me.id, data)
		var m struct{ Type, Command, Code string }
		if json.Unmarshal(data, &m) != nil {
			continue
		}
		if m.Type == "welcome" {
			close(welcome)
		}
		select {
		case <-ignoreAnswers:
			continue
		default:
		}
		if m.Type == "done" || m.Type == "refused" && m.Code != "unavailable" && m.Code != "storage_full" {
			s.mu.Lock()
			s.pending = slices.DeleteFunc(s.pending, func(w pendingCommand) bool { return w.id == m.Command })
			s.mu.Unlock()
		}
	}
}

// drain resends the pending commands until none is left.
func (s *rawClient) drain(until time.Time) string {
	never := func() time.Duration { return time.Hour }
	for timeout := time.Second; ; timeout *= 2 { // a slow machine needs longer
		if first := s.oldestPending(); first == "" || time.Now().After(until) {
			return first
		}
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		go func() {
			for s.oldestPending() != "" && ctx.Err() == nil {
				time.Sleep(10 * time.Millisecond)
			}
			cancel()
		}()
		s.generateLoad(ctx, never)
		cancel()
	}
}

// oldestPending returns the ID of the oldest pending command, or "".
func (s *rawClient) oldestPending() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.pending) == 0 {
		return ""
	}
	return s.pending[0].id
}
