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

	"phonghop/shared/meeting"
	"phonghop/shared/pin"
	"phonghop/shared/protocol"
)

// within is how long anything may take, also on a machine that does much else.
const within = 2 * time.Minute

// device is a client that keeps nothing: it counts what it hears, and knows the
// answers to its own commands.
type device struct {
	ws      *websocket.Conn
	answers chan []byte   // to commands
	ready   chan struct{} // closed when every stream has answered
	ended   chan error
}

func (c *crowd) dial(ctx context.Context, p person) (*websocket.Conn, error) {
	d := websocket.Dialer{TLSClientConfig: pin.ClientConfig(c.key), HandshakeTimeout: within, EnableCompression: true}
	ws, resp, err := d.DialContext(ctx, strings.Replace(c.office.At.URL(), "https:", "wss:", 1)+"/v1/socket", http.Header{"Authorization": {"Bearer " + p.token}})
	if err != nil {
		return nil, err
	}
	_ = resp.Body.Close()
	ws.EnableWriteCompression(false)
	return ws, nil
}

// connect opens a socket that follows streams from their beginning.
// Everything that comes is given to hear, if there is one.
func (c *crowd) connect(ctx context.Context, p person, hear func([]byte), streams ...string) (*device, error) {
	ws, err := c.dial(ctx, p)
	if err != nil {
		return nil, err
	}
	hello := protocol.Message{Type: protocol.TypeHello, Version: protocol.Version, Revision: protocol.Revision, Client: cmp.Or(p.client, uuid.NewString()), Program: "load"}
	for _, s := range streams {
		hello.Streams = append(hello.Streams, protocol.Position{Stream: s})
	}
	if err := ws.WriteJSON(hello); err != nil {
		return nil, errors.Join(err, ws.Close())
	}
	out := &device{ws: ws, answers: make(chan []byte, 16), ready: make(chan struct{}), ended: make(chan error, 1)}
	go func() { out.ended <- out.listen(hear, len(streams)) }()
	return out, nil
}

// The server writes the type first: devices by the thousand need not read the
// rest of what they only count.
func is(data []byte, kind string) bool {
	return bytes.HasPrefix(data, []byte(`{"type":"`+kind+`"`))
}

// head is how much of a stream's first message tells what it is.
const head = 200

// read takes the next message. Of a snapshot that nobody looks at only the head is
// unpacked: a real device does the rest with a processor of its own.
func (d *device) read(whole bool) ([]byte, error) {
	if whole { // as the devices of the other programs read
		_, data, err := d.ws.ReadMessage()
		return data, err
	}
	_, r, err := d.ws.NextReader()
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(r, head))
	if err != nil || len(data) < head || is(data, protocol.TypeStream) {
		return data, err
	}
	rest, err := io.ReadAll(r)
	return append(data, rest...), err
}

func (d *device) listen(hear func([]byte), waits int) error {
	for {
		data, err := d.read(hear != nil || waits == 1) // with the last one, all have come whole
		if err != nil {
			return err
		}
		switch {
		case is(data, protocol.TypeWelcome) && waits == 0:
			close(d.ready)
		case is(data, protocol.TypeStream):
			if bytes.Contains(data[:min(len(data), head)], []byte(`"code":`)) {
				return fmt.Errorf("refused: %s", data)
			}
			if waits--; waits == 0 {
				close(d.ready)
			}
		case is(data, protocol.TypeDone), is(data, protocol.TypeRefused):
			d.answers <- data
		}
		if hear != nil {
			hear(data)
		}
	}
}

// current waits until the device has everything that it asked for.
func (d *device) current() error {
	select {
	case <-d.ready:
		return nil
	case err := <-d.ended:
		return fmt.Errorf("the connection has ended: %w", err)
	case <-time.After(within):
		return errors.New("the server does not tell where the streams are")
	}
}

// command is the message that gives a command.
func command(stream string, c meeting.Command) (protocol.Message, error) {
	body, err := meeting.EncodeCommand(c)
	return protocol.Message{Type: protocol.TypeCommand, Command: uuid.NewString(), Stream: stream, Body: body}, err
}

// send gives a command, whose answer is to be waited for.
func (d *device) send(stream string, c meeting.Command) error {
	m, err := command(stream, c)
	if err != nil {
		return err
	}
	return d.ws.WriteJSON(m)
}

// answered waits until a command is durable.
func (d *device) answered() error {
	select {
	case data := <-d.answers:
		if is(data, protocol.TypeRefused) {
			return fmt.Errorf("%s", data)
		}
		return nil
	case err := <-d.ended:
		return fmt.Errorf("the connection has ended: %w", err)
	case <-time.After(within):
		return errors.New("a command has no answer")
	}
}

// do gives a command and tells how long it took until it was durable.
func (d *device) do(stream string, c meeting.Command) (time.Duration, error) {
	at := time.Now()
	if err := d.send(stream, c); err != nil {
		return 0, err
	}
	err := d.answered()
	return time.Since(at), err
}

func (d *device) close() { _ = d.ws.Close() }

// arrive does what an app does that comes to a meeting for the first time: it
// asks which room this is and which meetings there are, and follows one. Without
// a meeting it makes the same connections to the bare server.
func (c *crowd) arrive(ctx context.Context, p person, id string, hear func([]byte)) (*device, error) {
	web := &http.Client{Transport: leftPacked{&http.Transport{TLSClientConfig: pin.ClientConfig(c.key)}}}
	defer web.CloseIdleConnections()
	for _, path := range []string{"/v1/room", "/v1/meetings"} {
		if _, err := c.ask(ctx, web, p, http.MethodGet, path, nil); err != nil {
			return nil, err
		}
	}
	if id == "" {
		ws, err := c.dial(ctx, p)
		if err != nil {
			return nil, err
		}
		_, _, err = ws.ReadMessage()
		return &device{ws: ws}, err
	}
	d, err := c.connect(ctx, p, hear, "room", protocol.MeetingStream(id), protocol.ItemStream(id, theItem), "person/"+id)
	if err != nil {
		return nil, err
	}
	return d, d.current()
}

// leftPacked asks for packed answers, as an app does, and leaves them so.
type leftPacked struct{ *http.Transport }

// RoundTrip implements http.RoundTripper.
func (t leftPacked) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Accept-Encoding", "gzip")
	return t.Transport.RoundTrip(r)
}
