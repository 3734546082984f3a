package harness

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"github.com/gorilla/websocket"

	"phonghop/shared/discovery"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// programName identifies the harness to the server.
const programName = "phonghop-demo"

// Client calls the server's public API as one user, like any other client.
type Client struct {
	Address      discovery.Address
	keyPin       *keypin.Pin // trusts the key seen on first use
	http         *http.Client
	sessionToken string
	clientID     string
}

// NewClient returns a client for the server at an address. It trusts the first key that it sees.
func NewClient(addr discovery.Address) *Client {
	r := &Client{Address: addr, keyPin: keypin.New(keypin.Fingerprint{}), clientID: uuid.NewString()}
	r.http = &http.Client{
		Timeout:   time.Minute,
		Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(r.keyPin), ForceAttemptHTTP2: true},
	}
	return r
}

// NewSession returns a new, signed-out client for the server that r uses.
func (r *Client) NewSession() *Client { return NewClient(r.Address) }

// Call sends one request with JSON bodies; reqBody and respBody may be nil. To upload a PDF pass a []byte, and to
// download a file pass a *[]byte.
func (r *Client) Call(ctx context.Context, method, path string, reqBody, respBody any) (err error) {
	kind := "application/pdf"
	sent, isFile := reqBody.([]byte)
	if !isFile {
		kind = "application/json"
	}

	if !isFile && reqBody != nil {
		if sent, err = json.Marshal(reqBody); err != nil {
			return err
		}
	}

	req, err := http.NewRequestWithContext(ctx, method, r.Address.URL()+path, bytes.NewReader(sent))
	if err != nil {
		return err
	}

	req.Header.Set("Content-Type", kind)
	req.Header.Set("Accept-Language", "en")
	if r.sessionToken != "" {
		req.Header.Set("Authorization", "Bearer "+r.sessionToken)
	}

	res, err := r.http.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }()

	answer, err := io.ReadAll(io.LimitReader(res.Body, protocol.MaxServerMessage))
	if err != nil {
		return err
	}

	if res.StatusCode >= http.StatusBadRequest {
		var p protocol.Problem
		if json.Unmarshal(answer, &p) == nil && p.Code != "" {
			return fmt.Errorf("%s %s: %s %s (%s)", method, path, p.Code, p.What, p.Message)
		}
		return fmt.Errorf("%s %s: %s", method, path, res.Status)
	}

	switch out := respBody.(type) {
	case nil:
	case *[]byte:
		*out = answer
	default:
		err = json.Unmarshal(answer, out)
	}

	return err
}

// SignIn signs p in with a new device ID.
func (r *Client) SignIn(ctx context.Context, p Person) error {
	var s protocol.Session
	err := r.Call(ctx, http.MethodPost, "/v1/sessions", protocol.SignInRequest{
		Person: p.ID,
		PIN:    p.PIN,
		Device: protocol.Device{ID: uuid.NewString(), Name: programName},
	}, &s)
	r.sessionToken = s.Token
	return err
}

// PublishedMeeting returns the ID of the first meeting that is published but not yet opened.
func (r *Client) PublishedMeeting(ctx context.Context) (string, error) {
	var all protocol.Meetings
	if err := r.Call(ctx, http.MethodGet, "/v1/meetings", nil, &all); err != nil {
		return "", err
	}

	for _, m := range all.Meetings {
		if m.Phase == string(meeting.Published) {
			return m.ID, nil
		}
	}

	return "", fmt.Errorf("none of the %d meetings is in the published phase", len(all.Meetings))
}

// MeetingState returns the parts of a meeting that the signed-in user may read.
func (r *Client) MeetingState(ctx context.Context, meetingID string) (meeting.State, error) {
	var s meeting.State
	var view protocol.MeetingView
	if err := r.Call(ctx, http.MethodGet, "/v1/meetings/"+meetingID, nil, &view); err != nil {
		return s, err
	}

	for _, v := range view.Streams {
		name, ok := protocol.ParseStream(v.Stream)
		if !ok || name.Meeting != meetingID {
			continue
		}
		var err error
		if s, err = s.Restore(name.Stream, v.Snapshot); err != nil {
			return s, fmt.Errorf("%s: %w", v.Stream, err)
		}
	}

	return s, nil
}

// SendCommand sends a command to a meeting. If Do returns nil, the server has stored the command's effect durably.
func (r *Client) SendCommand(ctx context.Context, meetingID string, c meeting.Command) error {
	body, err := meeting.EncodeCommand(c)
	if err != nil {
		return err
	}

	err = r.Call(ctx, http.MethodPost, "/v1/meetings/"+meetingID+"/commands", protocol.CommandRequest{
		Client:  r.clientID,
		Command: uuid.NewString(),
		Body:    body,
	}, nil)
	if err != nil {
		return fmt.Errorf("%s: %w", c.Kind(), err)
	}

	return nil
}

// StartPresenting opens the meeting's session (sitting) and starts the agenda item. It then makes the chair the item's
// presenter and presents the given document position. The client must be signed in as the chair.
func (r *Client) StartPresenting(ctx context.Context, meetingID string, item meeting.ItemID, chair Person, page meeting.PageRef) error {
	return r.SendCommands(ctx, meetingID,
		meeting.OpenSitting{},
		meeting.SetItemState{Item: item, To: meeting.Running},
		meeting.GivePresenter{Item: item, To: meeting.PersonID(chair.ID)},
		meeting.ShowPage{Item: item, PageRef: page},
	)
}

// SendCommands sends commands in order and stops at the first error.
func (r *Client) SendCommands(ctx context.Context, meetingID string, commands ...meeting.Command) error {
	for _, c := range commands {
		if err := r.SendCommand(ctx, meetingID, c); err != nil {
			return err
		}
	}
	return nil
}

// FollowerWatcher tracks how many people follow the presenter of an item.
type FollowerWatcher struct {
	ws    *websocket.Conn
	Count atomic.Int64
	wg    sync.WaitGroup
}

// dial opens a socket and subscribes to the streams.
func (r *Client) dial(ctx context.Context, streams ...protocol.Position) (*websocket.Conn, error) {
	d := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(r.keyPin), HandshakeTimeout: protocol.HelloTimeout}
	ws, res, err := d.DialContext(ctx, strings.Replace(r.Address.URL(), "https:", "wss:", 1)+"/v1/socket",
		http.Header{"Authorization": {"Bearer " + r.sessionToken}})
	if res != nil {
		defer func() { _ = res.Body.Close() }()
	}
	if err != nil {
		return nil, fmt.Errorf("socket: %w", err)
	}

	hello := protocol.Message{
		Type:            protocol.TypeHello,
		Version:         protocol.Version,
		ClientID:        r.clientID,
		Program:         programName,
		StreamPositions: streams,
	}
	if err := ws.WriteJSON(hello); err != nil {
		return nil, fmt.Errorf("socket: %w", errors.Join(err, ws.Close()))
	}

	return ws, nil
}

// SendOverSocket sends an encoded command to a stream that has no HTTP route for commands, such as a person's tasks.
// It returns nil once the server has stored the command's effect.
func (r *Client) SendOverSocket(ctx context.Context, stream string, command []byte) error {
	ws, err := r.dial(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = ws.Close() }()

	err = errors.Join(ws.SetReadDeadline(time.Now().Add(r.http.Timeout)),
		ws.WriteJSON(protocol.Message{
			Type:    protocol.TypeCommand,
			Stream:  stream,
			Command: uuid.NewString(),
			Body:    command,
		}))

	for err == nil {
		var m protocol.Message
		switch err = ws.ReadJSON(&m); m.Type {
		case protocol.TypeCommandDone:
			return nil
		case protocol.TypeCommandRefused:
			return fmt.Errorf("command to %s: %s %s", stream, m.Code, m.What)
		}
	}

	return fmt.Errorf("socket: %w", err)
}

// WatchFollowers opens a socket and subscribes to the item's stream.
func (r *Client) WatchFollowers(ctx context.Context, meetingID, item string) (*FollowerWatcher, error) {
	stream := protocol.ItemStream(meetingID, item)
	ws, err := r.dial(ctx, protocol.Position{Stream: protocol.MeetingStream(meetingID)}, protocol.Position{Stream: stream})
	if err != nil {
		return nil, err
	}
	f := &FollowerWatcher{ws: ws}
	f.wg.Go(func() { f.readFollowerCounts(stream) })
	return f, nil
}

func (f *FollowerWatcher) readFollowerCounts(stream string) {
	for {
		var m protocol.Message
		if err := f.ws.ReadJSON(&m); err != nil {
			return
		}
		if m.Type != protocol.TypePresence || m.Stream != stream {
			continue
		}

		var p protocol.Presence
		if json.Unmarshal(m.Body, &p) == nil && p.Kind == protocol.PresenceKindFollowerCount {
			f.Count.Store(int64(p.FollowerCount))
		}
	}
}

// Close closes the socket.
func (f *FollowerWatcher) Close() {
	_ = f.ws.Close()
	f.wg.Wait()
}

// FingerprintCode returns the server's key fingerprint in the short form that users compare.
func (r *Client) FingerprintCode() string { return r.keyPin.Fingerprint().ShortCode() }
