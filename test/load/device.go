package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/gorilla/websocket"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// stepTimeout limits every step of a benchmark. It is long so that runs also succeed on busy machines.
const stepTimeout = 2 * time.Minute

// device is a minimal client without state. It only counts messages and waits for the answers to its own commands.
type device struct {
	ws               *websocket.Conn
	responses        chan []byte   // answers to its commands
	allStreamsLoaded chan struct{} // closed when the first message of every stream has arrived
	readLoopResult   chan error
}

func (c *testRoom) dial(ctx context.Context, p person) (*websocket.Conn, error) {
	d := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(c.keyPin), HandshakeTimeout: stepTimeout, EnableCompression: true}
	ws, resp, err := d.DialContext(
		ctx,
		strings.Replace(c.api.Address.URL(), "https:", "wss:", 1)+"/v1/socket",
		http.Header{"Authorization": {"Bearer " + p.token}},
	)
	if err != nil {
		return nil, err
	}

	_ = resp.Body.Close()
	ws.EnableWriteCompression(false)
	return ws, nil
}

// connect opens a socket and subscribes to streams from their start. onMessage, if not nil, receives every message.
func (c *testRoom) connect(ctx context.Context, p person, onMessage func([]byte), streams ...string) (*device, error) {
	ws, err := c.dial(ctx, p)
	if err != nil {
		return nil, err
	}

	hello := protocol.Message{
		Type:     protocol.TypeHello,
		Version:  protocol.Version,
		ClientID: cmp.Or(p.clientID, uuid.NewString()),
		Program:  "load",
	}

	for _, s := range streams {
		hello.StreamPositions = append(hello.StreamPositions, protocol.Position{Stream: s})
	}

	if err := ws.WriteJSON(hello); err != nil {
		return nil, errors.Join(err, ws.Close())
	}

	out := &device{
		ws:               ws,
		responses:        make(chan []byte, 16),
		allStreamsLoaded: make(chan struct{}),
		readLoopResult:   make(chan error, 1),
	}

	go func() { out.readLoopResult <- out.readLoop(onMessage, len(streams)) }()
	return out, nil
}

// messageHasType reports whether a JSON message has the given type. The server writes the type field first, so
// messageHasType checks only the start of the message. This saves CPU time with thousands of devices.
func messageHasType(data []byte, kind string) bool {
	return bytes.HasPrefix(data, []byte(`{"type":"`+kind+`"`))
}

// messagePrefixBytes is how many bytes at the start of a message are enough to recognise it as the first message of a
// subscribed stream.
const messagePrefixBytes = 200

// read returns the next message. Unless decompressAll is set, it decompresses only the start of a snapshot. This saves
// CPU time on the benchmark host; a real device would use its own CPU.
func (d *device) read(decompressAll bool) ([]byte, error) {
	if decompressAll { // the same way as the clients of the compared programs
		_, data, err := d.ws.ReadMessage()
		return data, err
	}

	_, r, err := d.ws.NextReader()
	if err != nil {
		return nil, err
	}

	data, err := io.ReadAll(io.LimitReader(r, messagePrefixBytes))
	if err != nil || len(data) < messagePrefixBytes || messageHasType(data, protocol.TypeStream) {
		return data, err
	}

	rest, err := io.ReadAll(r)
	return append(data, rest...), err
}

func (d *device) readLoop(onMessage func([]byte), pending int) error {
	for {
		data, err := d.read(onMessage != nil || pending == 1) // read the last one fully, so that all have arrived
		if err != nil {
			return err
		}

		switch {
		case messageHasType(data, protocol.TypeWelcome) && pending == 0:
			close(d.allStreamsLoaded)
		case messageHasType(data, protocol.TypeStream):
			if bytes.Contains(data[:min(len(data), messagePrefixBytes)], []byte(`"code":`)) {
				return fmt.Errorf("refused: %s", data)
			}
			pending--
			if pending == 0 {
				close(d.allStreamsLoaded)
			}
		case messageHasType(data, protocol.TypeCommandDone), messageHasType(data, protocol.TypeCommandRefused):
			d.responses <- data
		}

		if onMessage != nil {
			onMessage(data)
		}
	}
}

// waitReady waits until the device has received all streams that it subscribed to.
func (d *device) waitReady() error {
	select {
	case <-d.allStreamsLoaded:
		return nil
	case err := <-d.readLoopResult:
		return fmt.Errorf("connection closed: %w", err)
	case <-time.After(stepTimeout):
		return errors.New("timed out waiting for the streams")
	}
}

// commandMessage wraps a command in a socket message with a new ID.
func commandMessage(stream string, c meeting.Command) (protocol.Message, error) {
	body, err := meeting.EncodeCommand(c)
	return protocol.Message{Type: protocol.TypeCommand, Command: uuid.NewString(), Stream: stream, Body: body}, err
}

// send sends a command. The caller must then call waitAnswer.
func (d *device) send(stream string, c meeting.Command) error {
	m, err := commandMessage(stream, c)
	if err != nil {
		return err
	}
	return d.ws.WriteJSON(m)
}

// waitAnswer waits until a command is acknowledged as durable.
func (d *device) waitAnswer() error {
	select {
	case data := <-d.responses:
		if messageHasType(data, protocol.TypeCommandRefused) {
			return fmt.Errorf("%s", data)
		}
		return nil
	case err := <-d.readLoopResult:
		return fmt.Errorf("connection closed: %w", err)
	case <-time.After(stepTimeout):
		return errors.New("timed out waiting for the answer to a command")
	}
}

// sendAndWait sends a command and returns the time until it was durable.
func (d *device) sendAndWait(stream string, c meeting.Command) (time.Duration, error) {
	at := time.Now()
	if err := d.send(stream, c); err != nil {
		return 0, err
	}
	err := d.waitAnswer()
	return time.Since(at), err
}

func (d *device) close() { _ = d.ws.Close() }

// join does what a client does when it first joins a meeting: it fetches the room and the meeting list, then subscribes
// to the meeting. If meetingID is empty, join opens equivalent connections to the baseline server instead.
func (c *testRoom) join(ctx context.Context, p person, meetingID string, onMessage func([]byte)) (*device, error) {
	web := &http.Client{Transport: rawGzipTransport{&http.Transport{TLSClientConfig: keypin.ClientConfig(c.keyPin)}}}
	defer web.CloseIdleConnections()

	for _, path := range []string{"/v1/room", "/v1/meetings"} {
		if _, err := c.request(ctx, web, p, http.MethodGet, path, nil); err != nil {
			return nil, err
		}
	}

	if meetingID == "" {
		ws, err := c.dial(ctx, p)
		if err != nil {
			return nil, err
		}
		_, _, err = ws.ReadMessage()
		return &device{ws: ws}, err
	}

	d, err := c.connect(
		ctx,
		p,
		onMessage,
		"room",
		protocol.MeetingStream(meetingID),
		protocol.ItemStream(meetingID, itemID),
		"private_notes/"+meetingID,
	)
	if err != nil {
		return nil, err
	}

	return d, d.waitReady()
}

// rawGzipTransport requests gzip responses, like the real client, but does not decompress them.
type rawGzipTransport struct{ *http.Transport }

// RoundTrip implements http.RoundTripper.
func (t rawGzipTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Accept-Encoding", "gzip")
	return t.Transport.RoundTrip(r)
}
