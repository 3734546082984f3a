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

// minimalProtocolClient is a test client that follows only the protocol specification. At random moments it starts to
// ignore the server's answers, sends more commands and drops the connection. It then resends all unanswered commands
// [C9].
type minimalProtocolClient struct {
	simulatedUser
	clientID string

	mu              sync.Mutex
	pendingCommands []pendingCommand // unanswered commands, in the order sent
}

type pendingCommand struct {
	id string
	userAction
}

func newMinimalProtocolClient(user simulatedUser) *minimalProtocolClient {
	return &minimalProtocolClient{simulatedUser: user, clientID: "raw-client-" + user.user.id}
}

func (rc *minimalProtocolClient) generateLoad(ctx context.Context, nextPause func() time.Duration) {
	for ctx.Err() == nil {
		if ws, err := rc.room.dial(rc.user, rc.clientID, rc.room.proxy.url()); err == nil {
			rc.runConnection(ctx, ws, nextPause)
		}
		time.Sleep(time.Duration(20+rc.random.IntN(200)) * time.Millisecond)
	}
}

// runConnection sends commands over one connection until it ends.
func (rc *minimalProtocolClient) runConnection(ctx context.Context, ws *websocket.Conn, nextPause func() time.Duration) {
	ended := make(chan struct{})
	welcome := make(chan struct{})
	ignoreAnswers := make(chan struct{})
	rc.room.openSocketCount.Add(1)
	go func() {
		defer close(ended)
		defer rc.room.openSocketCount.Add(-1)
		rc.readLoop(ws, welcome, ignoreAnswers)
	}()
	defer func() {
		_ = ws.Close()
		<-ended
	}()

	select {
	case <-welcome:
	case <-ended:
		return
	}

	if rc.resendPending(ws) != nil {
		return
	}

	left := -1 // commands to send before disconnecting; -1 while answers are still read
	for {
		select {
		case <-ctx.Done():
			return
		case <-ended:
			return
		case <-time.After(nextPause()):
		}

		switch {
		case left < 0 && rc.random.IntN(12) == 0:
			close(ignoreAnswers)
			left = 1 + rc.random.IntN(4)
		case left == 0:
			return
		case left > 0:
			left--
		}

		if rc.send(ws, rc.enqueue(rc.nextAction())) != nil {
			return
		}
	}
}

// resendPending resends all pending commands in order.
func (rc *minimalProtocolClient) resendPending(ws *websocket.Conn) error {
	rc.mu.Lock()
	again := slices.Clone(rc.pendingCommands)
	rc.mu.Unlock()

	for _, w := range again {
		if err := rc.send(ws, rc.encode(w)); err != nil {
			return err
		}
	}

	return nil
}

func (rc *minimalProtocolClient) enqueue(a userAction) []byte {
	w := pendingCommand{uuid.NewString(), a}
	rc.mu.Lock()
	rc.pendingCommands = append(rc.pendingCommands, w)
	rc.mu.Unlock()
	return rc.encode(w)
}

// encode returns the message for a command. The message's "previous_command_id" field contains the ID of the previous unanswered
// command [C6].
func (rc *minimalProtocolClient) encode(cmd pendingCommand) []byte {
	m := jsonObject{"type": "command", "command": cmd.id, "stream": cmd.streamName, "body": cmd.body}
	private := func(o pendingCommand) bool { return strings.HasPrefix(o.streamName, "private_notes/") }
	rc.mu.Lock()

	for _, o := range rc.pendingCommands {
		if o.id == cmd.id {
			break
		}
		if private(o) == private(cmd) {
			m["previous_command_id"] = o.id
		}
	}
	rc.mu.Unlock()

	data, err := json.Marshal(m)
	if err != nil {
		panic(err) // only strings and numbers: cannot fail
	}

	return data
}

func (rc *minimalProtocolClient) send(ws *websocket.Conn, data []byte) error {
	rc.room.ledger.RecordSent(rc.clientID, rc.user.id, data)
	_ = ws.SetWriteDeadline(time.Now().Add(5 * time.Second))
	return ws.WriteMessage(websocket.TextMessage, data)
}

// readLoop reads messages until the connection ends, and records every message in the ledger. After the ignoreAnswers
// channel is closed, the client no longer processes the messages.
func (rc *minimalProtocolClient) readLoop(ws *websocket.Conn, welcome, ignoreAnswers chan struct{}) {
	for {
		_ = ws.SetReadDeadline(time.Now().Add(12 * time.Second))
		_, data, err := ws.ReadMessage()
		if err != nil {
			return
		}

		rc.room.ledger.RecordReceived(rc.user.id, data)
		var m struct{ Type, Command, Code string }
		if err := json.Unmarshal(data, &m); err != nil {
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

		isFinalRefusal := m.Type == "refused" && m.Code != "unavailable" && m.Code != "storage_full"
		if m.Type == "done" || isFinalRefusal {
			rc.mu.Lock()
			rc.pendingCommands = slices.DeleteFunc(rc.pendingCommands, func(w pendingCommand) bool { return w.id == m.Command })
			rc.mu.Unlock()
		}
	}
}

// waitUntilAllAnswered resends the pending commands until none is left.
func (rc *minimalProtocolClient) waitUntilAllAnswered(deadline time.Time) string {
	never := func() time.Duration { return time.Hour }
	for timeout := time.Second; ; timeout *= 2 { // a slow machine needs a longer timeout
		if first := rc.oldestPendingCommandID(); first == "" || time.Now().After(deadline) {
			return first
		}

		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		go func() {
			for rc.oldestPendingCommandID() != "" && ctx.Err() == nil {
				time.Sleep(10 * time.Millisecond)
			}
			cancel()
		}()

		rc.generateLoad(ctx, never)
		cancel()
	}
}

// oldestPendingCommandID returns the ID of the oldest pending command, or "".
func (rc *minimalProtocolClient) oldestPendingCommandID() string {
	rc.mu.Lock()
	defer rc.mu.Unlock()
	if len(rc.pendingCommands) == 0 {
		return ""
	}
	return rc.pendingCommands[0].id
}
