package web_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/engine"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

func TestSocketDeliversPageTurns(t *testing.T) {
	r := servertest.New(t)
	prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	open := protocol.ItemStream("m1", "open")
	mine := protocol.MeetingStream("m1")

	s := delegate.connect(protocol.Position{Stream: mine}, protocol.Position{Stream: open},
		protocol.Position{Stream: protocol.ItemStream("m1", "closed")}, protocol.Position{Stream: "nonsense/x"})
	seq := map[string]uint64{}
	var epoch string
	for range 4 {
		m := s.readUntil(protocol.TypeStream)
		switch m.Stream {
		case mine, open:
			if m.Code != "" || len(m.Snapshot) == 0 || m.Seq == 0 {
				t.Errorf("%s: %+v", m.Stream, m)
			}
			seq[m.Stream] = m.Seq
			epoch = m.Epoch
		default:
			if m.Code != protocol.CodeNotFound || m.Snapshot != nil {
				t.Errorf("%s: %+v", m.Stream, m)
			}
		}
	}

	// The chair turns pages on a separate socket.
	c := chair.connect()
	for n, cmd := range []meeting.Command{meeting.OpenSitting{}, meeting.SetItemState{Item: "open", To: meeting.Running},
		meeting.ShowPage{Item: "open", PageRef: meeting.PageRef{Document: "d1", Page: 7}}} {
		stream := mine
		if n == 2 {
			stream = open
		}
		c.send(protocol.Message{Type: protocol.TypeCommand, Command: fmt.Sprintf("c%d", n), Stream: stream, Body: encodeCommand(t, cmd)})
		if m := c.readUntil(protocol.TypeCommandDone); m.Command != fmt.Sprintf("c%d", n) || len(m.PositionsAfterCommand) == 0 {
			t.Errorf("done: %+v", m)
		}
	}

	for {
		m := s.readUntil(protocol.TypeEvent)
		seq[m.Stream]++
		if m.Seq != seq[m.Stream] {
			t.Fatalf("%s: %d after %d", m.Stream, m.Seq, seq[m.Stream]-1)
		}
		if m.Stream == open && strings.Contains(string(m.Body), `"page":7`) {
			break
		}
	}

	// After reconnecting, the client receives only the missed events.
	again := delegate.connect(protocol.Position{Stream: open, Epoch: epoch, Seq: seq[open] - 1}, protocol.Position{
		Stream: open,
		Epoch:  "another",
		Seq:    seq[open],
	})
	if m := again.readUntil(protocol.TypeStream); m.Snapshot != nil || len(m.Events) != 1 || m.Events[0].Seq != seq[open] {
		t.Errorf("resumed with %+v", m)
	}
	if m := again.readUntil(protocol.TypeStream); m.Snapshot == nil {
		t.Errorf("resuming from another epoch: got %+v, want a snapshot", m)
	}
}

// The server closes all WebSockets when the epoch (the ID of the current event history) changes. The clients then
// reconnect and receive full snapshots.
func TestSocketsCloseWhenEventHistoryIDChanges(t *testing.T) { // [R1]
	r := servertest.New(t)
	prepareMeeting(t, r)
	at := protocol.Position{Stream: protocol.MeetingStream("m1")}
	other := newSignedInDevice(t, r, servertest.Chair).connect(at)
	d := newSignedInDevice(t, r, servertest.Delegate)
	first := d.connect(at).readUntil(protocol.TypeStream)
	at.Epoch = first.Epoch
	at.Seq = first.Seq + 1
	ahead := d.connect() // otherwise the close could overtake a queued welcome
	ahead.send(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{at}})

	for _, s := range []*testWebSocket{other, ahead} {
		if code := s.waitForClose(); code != protocol.CloseServerRestart {
			t.Errorf("closed with %d", code)
		}
	}

	at.Seq = first.Seq
	for { // a client that connects during the disconnect is disconnected too
		s := d.connect(at)
		var m protocol.Message
		err := s.ws.ReadJSON(&m)
		for err == nil && m.Type != protocol.TypeStream {
			m = protocol.Message{}
			err = s.ws.ReadJSON(&m)
		}

		if websocket.IsCloseError(err, protocol.CloseServerRestart) {
			continue
		}
		if err != nil || m.Snapshot == nil || m.Epoch == first.Epoch {
			t.Errorf("went on with %+v, %v", m, err)
		}

		return
	}
}

func TestSocketRefusesCommandsFromWrongRoles(t *testing.T) {
	r := servertest.New(t)
	prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand("m1", meeting.OpenSitting{})
	chair.runCommand("m1", meeting.SetItemState{Item: "open", To: meeting.Running})

	for _, who := range []string{servertest.Delegate, servertest.Guest, servertest.Screen} {
		s := newSignedInDevice(t, r, who).connect()
		for n, cmd := range []meeting.Command{
			meeting.EndSitting{},
			meeting.Close{},
			meeting.Publish{},
			meeting.ShowPage{Item: "open", PageRef: meeting.PageRef{Document: "d1", Page: 2}},
			meeting.RecallFollowers{Item: "open"},
			meeting.AddItem{ID: "x", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "x"}},
			meeting.SetItemState{Item: "open", To: meeting.Done},
			meeting.GivePresenter{Item: "open", To: meeting.PersonID(who)},
			meeting.AllowActing{Person: meeting.PersonID(who), On: true},
			meeting.AttachDocument{Item: "open", Document: "x", Title: "x", Hash: strings.Repeat("a", 64), Name: "x.pdf"},
		} {
			s.send(protocol.Message{
				Type:    protocol.TypeCommand,
				Command: fmt.Sprintf("r%d", n),
				Stream:  "meeting/m1",
				Body:    encodeCommand(t, cmd),
			})
			if m := s.readUntil(protocol.TypeCommandRefused); m.Code != protocol.CodeNotAllowed && m.Code != protocol.CodeNotFound {
				t.Errorf("%s by %s: %+v", cmd.Kind(), who, m)
			}
		}

		s.send(protocol.Message{
			Type:    protocol.TypeCommand,
			Command: "r",
			Stream:  "meeting/new",
			Body:    encodeCommand(t, meeting.Create{Description: meeting.Description{Title: "x"}}),
		})

		if m := s.readUntil(protocol.TypeCommandRefused); m.Code != protocol.CodeNotAllowed {
			t.Errorf("create by %s: %+v", who, m)
		}
	}
}

func TestSocketClosesOnInvalidMessage(t *testing.T) {
	r := servertest.New(t)
	prepareMeeting(t, r)

	d := newSignedInDevice(t, r, servertest.Delegate)
	hello := protocol.Message{Type: protocol.TypeHello, Version: protocol.Version, ClientID: "c"}
	for name, c := range map[string]struct {
		send func(s *testWebSocket)
		code int
	}{
		"not JSON": {func(s *testWebSocket) { _ = s.ws.WriteMessage(websocket.TextMessage, []byte("{")) }, protocol.CloseInvalidMessage},
		"binary":   {func(s *testWebSocket) { _ = s.ws.WriteMessage(websocket.BinaryMessage, []byte("{}")) }, protocol.CloseInvalidMessage},
		"10 MB": {
			func(s *testWebSocket) { _ = s.ws.WriteMessage(websocket.TextMessage, make([]byte, 10<<20)) },
			protocol.CloseInvalidMessage,
		},
		"no hello": {func(s *testWebSocket) { s.send(protocol.Message{Type: protocol.TypeSubscribe}) }, protocol.CloseInvalidMessage},
		"another version": {func(s *testWebSocket) {
			h := hello
			h.Version = 99
			s.send(h)
		}, protocol.CloseVersionMismatch},
		"client is no id": {func(s *testWebSocket) {
			h := hello
			h.ClientID = "a b"
			s.send(h)
		}, protocol.CloseInvalidMessage},
		"unknown kind": {func(s *testWebSocket) {
			s.send(hello)
			s.send(protocol.Message{Type: "surprise"})
		}, protocol.CloseInvalidMessage},
		"hello twice": {func(s *testWebSocket) {
			s.send(hello)
			s.send(hello)
		}, protocol.CloseInvalidMessage},
		"command is no id": {func(s *testWebSocket) {
			s.send(hello)
			s.send(protocol.Message{Type: protocol.TypeCommand, Command: "a/b"})
		}, protocol.CloseInvalidMessage},
		"presence": {func(s *testWebSocket) {
			s.send(hello)
			s.send(protocol.Message{Type: protocol.TypePresence, Body: []byte("3")})
		}, protocol.CloseInvalidMessage},
	} {
		s := d.dial()
		c.send(s)
		if code := s.waitForClose(); code != c.code {
			t.Errorf("%s: closed with %d, want %d", name, code, c.code)
		}
	}

	// Send a truncated frame.
	s := d.dial()
	if _, err := s.ws.NetConn().Write([]byte{0x81, 0xfe, 0x10}); err != nil {
		t.Fatal(err)
	}

	_ = s.ws.NetConn().Close()
	// The other clients are not affected.
	if m := d.connect(protocol.Position{Stream: "meeting/m1"}).readUntil(protocol.TypeStream); m.Code != "" {
		t.Errorf("%+v", m)
	}
}

func TestSocketTickets(t *testing.T) { // [M2]
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Delegate)

	var ticket struct{ Ticket string }
	if d.callJSON("POST", "/v1/socket-ticket", nil, &ticket) != http.StatusCreated || ticket.Ticket == "" {
		t.Fatal("no ticket")
	}

	s, err := d.tryDial("?ticket=" + ticket.Ticket)
	if err != nil {
		t.Fatal(err)
	}

	s.send(protocol.Message{Type: protocol.TypeHello, Version: protocol.Version, ClientID: "c"})
	if m := s.receive(); m.Type != protocol.TypeWelcome || m.Person != servertest.Delegate {
		t.Errorf("%+v", m)
	}

	// A server restart or pause does not sign anybody out.
	d.callJSON("POST", "/v1/socket-ticket", nil, &ticket)
	r.Stop()
	r.Start()

	for _, used := range []string{ticket.Ticket, "nonsense"} {
		d.expectError("GET", "/v1/socket?ticket="+used, nil, http.StatusServiceUnavailable, protocol.CodeUnavailable)
	}

	dialer := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(keypin.New(r.Fingerprint))}
	_, resp, err := dialer.Dial("wss"+r.URL[5:]+"/v1/socket", http.Header{
		"Authorization": {"Bearer " + d.token},
		"Origin":        {"https://evil.example"},
	})
	if err == nil || resp == nil || resp.StatusCode != http.StatusForbidden {
		t.Errorf("a foreign page opened a socket: %v", err)
	}
	if resp != nil {
		_ = resp.Body.Close()
	}
}

func TestRestrictingItemUnsubscribesOtherReaders(t *testing.T) {
	r := servertest.New(t)
	secretary, open, _ := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	s := delegate.connect(protocol.Position{Stream: protocol.ItemStream("m1", "open")})
	s.readUntil(protocol.TypeStream)
	secretary.runCommand("m1", meeting.SetAudience{
		ID:         "open",
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Chair, servertest.Secretary},
	})

	if m := s.readUntil(protocol.TypeStreamAccessLost); m.Stream != protocol.ItemStream("m1", "open") {
		t.Errorf("%+v", m)
	}

	delegate.expectError("GET", "/v1/meetings/m1/items/open/documents/"+open, nil, 404, protocol.CodeNotFound)
}

func TestFailedWriteIsNotAcknowledged(t *testing.T) {
	r := servertest.New(t)
	prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	s := delegate.connect(protocol.Position{Stream: "meeting/m1"})
	s.readUntil(protocol.TypeStream)

	c := chair.connect()
	for want, failure := range map[string]error{
		protocol.CodeStorageFull: engine.ErrStorageFull,
		protocol.CodeUnavailable: errors.New("the cable is out"),
	} {
		r.EventLog().FailNext(failure)
		c.send(protocol.Message{
			Type:    protocol.TypeCommand,
			Command: "x" + want,
			Stream:  "meeting/m1",
			Body:    encodeCommand(t, meeting.OpenSitting{}),
		})
		if m := c.readUntil(protocol.TypeCommandRefused); m.Code != want {
			t.Errorf("%v: %+v", failure, m)
		}
	}

	c.send(protocol.Message{Type: protocol.TypeCommand, Command: "y", Stream: "meeting/m1", Body: encodeCommand(t, meeting.OpenSitting{})})
	c.readUntil(protocol.TypeCommandDone)
	if m := s.readUntil(protocol.TypeEvent); !strings.Contains(string(m.Body), "sitting.started") {
		t.Errorf("the first that others see: %+v", m)
	}
}

func TestClientReconnectsAfterServerRestart(t *testing.T) {
	r := servertest.New(t)
	prepareMeeting(t, r)
	d := newSignedInDevice(t, r, servertest.Delegate)
	s := d.connect(protocol.Position{Stream: "meeting/m1"})
	at := s.readUntil(protocol.TypeStream)
	r.Stop()
	if code := s.waitForClose(); code != protocol.CloseServerRestart {
		t.Errorf("closed with %d", code)
	}

	r.Start()
	d.http.CloseIdleConnections()

	s = d.connect(protocol.Position{Stream: "meeting/m1", Epoch: at.Epoch, Seq: at.Seq})
	if m := s.readUntil(protocol.TypeStream); m.Seq != at.Seq || m.Snapshot != nil || len(m.Events) != 0 {
		t.Errorf("after the restart: %+v", m)
	}
}

// A client that reconnects before its old socket times out continues on the new socket only. [R8]
func TestReconnectReplacesOldSocket(t *testing.T) {
	r := servertest.New(t)
	prepareMeeting(t, r)
	d := newSignedInDevice(t, r, servertest.Delegate)
	old := d.connectAs("tablet")
	other := newSignedInDevice(t, r, servertest.Delegate).connectAs("phone")

	again := d.connectAs("tablet", protocol.Position{Stream: "meeting/m1"})
	if m := again.readUntil(protocol.TypeStream); m.Code != "" {
		t.Errorf("%+v", m)
	}
	if code := old.waitForClose(); code != protocol.CloseReplacedByNewConnection {
		t.Errorf("the old socket was closed with %d", code)
	}

	other.send(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{{Stream: "meeting/m1"}}})
	other.readUntil(protocol.TypeStream)
}

// A client that sends many requests and reads no responses does not block the presenter or other clients. A separate
// test checks that the server disconnects such a client.
func TestSlowReaderDoesNotBlockOthers(t *testing.T) {
	r := servertest.New(t)
	prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand("m1", meeting.OpenSitting{})
	chair.runCommand("m1", meeting.SetItemState{Item: "open", To: meeting.Running})
	open := protocol.ItemStream("m1", "open")

	slow := newSignedInDevice(t, r, servertest.Delegate).dial()
	if c, ok := slow.ws.NetConn().(interface{ NetConn() net.Conn }); ok {
		if tcp, ok := c.NetConn().(*net.TCPConn); ok {
			_ = tcp.SetReadBuffer(4 << 10)
		}
	}

	slow.send(protocol.Message{
		Type:            protocol.TypeHello,
		Version:         1,
		ClientID:        "slow",
		StreamPositions: []protocol.Position{{Stream: open}},
	})

	quick := newSignedInDevice(t, r, servertest.Screen).connect(protocol.Position{Stream: open})
	quick.readUntil(protocol.TypeStream)
	c := chair.connect(protocol.Position{Stream: open})
	c.readUntil(protocol.TypeStream)

	// Errors go only to the slow client, which never reads them.
	long, err := json.Marshal(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{{Stream: open}}})
	if err != nil {
		t.Fatal(err)
	}

	gone := make(chan struct{})
	go func() {
		defer close(gone)
		for {
			_ = slow.ws.SetWriteDeadline(time.Now().Add(20 * time.Second))
			if slow.ws.WriteMessage(websocket.TextMessage, long) != nil {
				return
			}
		}
	}()

	for n := range 40 {
		c.send(protocol.Message{
			Type:    protocol.TypeCommand,
			Command: fmt.Sprintf("p%d", n),
			Stream:  open,
			Body:    encodeCommand(t, meeting.ShowPage{Item: "open", PageRef: meeting.PageRef{Document: "d1", Page: n%20 + 1}}),
		})
		c.readUntil(protocol.TypeCommandDone)
	}

	for quick.readUntil(protocol.TypeEvent).Command != "p39" { // every page turn reaches the projector
	}

	_ = slow.ws.NetConn().Close()
	<-gone
}
