package web

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"time"

	"github.com/gorilla/websocket"
	"golang.org/x/time/rate"

	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/privatenotes"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Rate limit per connection: 60 messages a second, with a burst of 200. Subscriptions have the same rate, with a burst
// of MaxStreams.
const (
	messagesPerSecond = 60
	messageBurst      = 200
)

var upgrader = websocket.Upgrader{
	HandshakeTimeout: 10 * time.Second,
	// With no buffer sizes set, the HTTP server's buffers are reused. The default CheckOrigin allows only same-host
	// pages.
	Error: func(w http.ResponseWriter, _ *http.Request, status int, _ error) { w.WriteHeader(status) },
}

// upgrade upgrades a request to a WebSocket. Compression is offered only to native clients (which send no Origin),
// because Safari negotiates it and then drops the connection.
func upgrade(w http.ResponseWriter, r *http.Request) (*websocket.Conn, error) {
	u := upgrader
	u.EnableCompression = r.Header.Get("Origin") == ""
	ws, err := u.Upgrade(coalescingHijacker{w}, r, nil)
	if err == nil {
		ws.EnableWriteCompression(false) // enabled per message, for prepared broadcasts
	}
	return ws, err
}

// socket serves a WebSocket. Without a session it upgrades and then closes with CloseSignIn, because browser scripts
// can read a close code but not the status of a failed upgrade.
func (s *Server) socket(w http.ResponseWriter, r *http.Request) {
	who, err := s.socketCaller(r)
	if err != nil && !s.isSignInRequired(r, err) {
		s.writeError(w, r, err)
		return
	}
	setDeadlines(w, 0, 0)
	_ = http.NewResponseController(w).SetReadDeadline(time.Time{})
	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{})
	ws, upgradeErr := upgrade(w, r)
	if upgradeErr != nil {
		s.warnSocketRefused(r)
		return // the upgrader has responded
	}
	if err != nil {
		closeNow(ws, protocol.CloseSignIn)
		return
	}
	c := newConn(ws, who, s.Now)
	if code := s.hub.join(c); code != 0 {
		c.netConn.setCloseDeadline()
		closeNow(ws, code)
		return
	}
	c.userAgent, c.isBrowser = r.UserAgent(), r.Header.Get("Origin") != ""
	c.address = s.advertisedAddress(r)
	defer s.hub.leave(c)
	defer s.recordDisconnect(c)
	c.startPings()
	// Check again: a sign-out or removal just before hub.join would not have closed this connection.
	session, err := s.Accounts.Authenticate(r.Context(), who.token)
	if err == nil {
		_, err = s.callerFor(who.token, session)
	}
	if err != nil && s.isSignInRequired(r, err) {
		c.closeWith(protocol.CloseSignIn)
	}
	s.readLoop(c)
	close(c.readDone)
	s.Registry.UnsubscribeAll(c)
	s.Notes.UnsubscribeAll(c)
	<-c.done
}

// recordDisconnect updates the device's last-seen time.
func (s *Server) recordDisconnect(c *conn) {
	if c.client != "" {
		s.deviceTracker.touch(c.session, nil)
		s.saveDevices(false)
	}
}

func (s *Server) isSignInRequired(r *http.Request, err error) bool {
	return s.problemOf(r, err).Code == protocol.CodeSignIn
}

func closeNow(ws *websocket.Conn, code int) {
	_ = ws.WriteControl(websocket.CloseMessage, websocket.FormatCloseMessage(code, ""), time.Now().Add(closeTimeout))
	_ = ws.Close()
}

// socketCaller authenticates a WebSocket request by ticket (browsers cannot set headers) or in the usual way.
func (s *Server) socketCaller(r *http.Request) (caller, error) {
	if t := r.URL.Query().Get("ticket"); t != "" {
		token, ok := s.tickets.redeem(t)
		if !ok {
			return caller{}, errTicket
		}
		session, err := s.Accounts.Authenticate(r.Context(), token)
		if err != nil {
			return caller{}, err
		}
		return s.callerFor(token, session)
	}
	return s.authenticate(r)
}

// readLoop handles incoming messages until the connection ends.
func (s *Server) readLoop(c *conn) {
	ctx := c.ctx // cancelled when the connection closes
	d := newSocketSession(s, c)
	limit := rate.NewLimiter(messagesPerSecond, messageBurst)
	c.ws.SetPongHandler(func(string) error { return c.extendReadDeadline() })
	_ = c.ws.SetReadDeadline(time.Now().Add(protocol.HelloTimeout))
	for {
		m, err := c.readMessage()
		if err == nil {
			err = limit.Wait(ctx)
		}
		if err == nil {
			err = d.handle(ctx, m)
		}
		if err != nil {
			c.closeWith(closeCode(err))
			return
		}
	}
}

// extendReadDeadline restarts the read timeout.
func (c *conn) extendReadDeadline() error { return c.ws.SetReadDeadline(time.Now().Add(readTimeout)) }

// closeError is an error that closes the connection with a protocol close code.
type closeError int

func (c closeError) Error() string { return "socket ends" }

func closeCode(err error) int {
	var code closeError
	switch {
	case errors.As(err, &code):
		return int(code)
	case errors.Is(err, engine.ErrClosed):
		return protocol.CloseRestart
	}
	return websocket.CloseGoingAway
}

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
		return m, closeError(protocol.CloseInvalid)
	}
	return m, nil
}

// socketSession is the protocol state of one WebSocket connection.
type socketSession struct {
	server         *Server
	conn           *conn
	client         string // set by the hello
	greeted        bool
	subscribed     map[string]struct{}
	subscribeLimit *rate.Limiter // each response may be large
}

func newSocketSession(s *Server, c *conn) *socketSession {
	return &socketSession{server: s, conn: c, subscribed: map[string]struct{}{}, subscribeLimit: rate.NewLimiter(messagesPerSecond, protocol.MaxStreams)}
}

func (d *socketSession) handle(ctx context.Context, m protocol.Message) error {
	if !d.greeted {
		return d.hello(ctx, m)
	}
	if err := d.conn.extendReadDeadline(); err != nil {
		return err
	}
	switch m.Type {
	case protocol.TypeSubscribe:
		return d.subscribe(ctx, m.Streams)
	case protocol.TypeUnsubscribe:
		for _, at := range m.Streams {
			delete(d.subscribed, at.Stream)
			if name, ok := protocol.ParseStream(at.Stream); ok && name.Private {
				d.server.Notes.Unsubscribe(d.conn, name.Meeting)
				continue
			}
			if err := d.server.Registry.Unsubscribe(ctx, d.conn, at.Stream); err != nil {
				return err
			}
		}
		return nil
	case protocol.TypeCommand:
		return d.command(ctx, m)
	case protocol.TypePresence:
		var p protocol.Presence
		if json.Unmarshal(m.Body, &p) != nil {
			return closeError(protocol.CloseInvalid)
		}
		return d.server.Registry.SendPresence(ctx, d.conn, m.Stream, p)
	}
	return closeError(protocol.CloseInvalid)
}

func (d *socketSession) hello(ctx context.Context, m protocol.Message) error {
	switch {
	case m.Type != protocol.TypeHello:
		return closeError(protocol.CloseInvalid)
	case m.Version != protocol.Version:
		return closeError(protocol.CloseVersion)
	case !text.ValidID(m.Client):
		return closeError(protocol.CloseInvalid)
	}
	if err := d.server.hub.registerClient(ctx, d.conn, m.Client); err != nil {
		return err
	}
	d.greeted, d.client = true, m.Client
	d.server.deviceTracker.touch(d.conn.session, func(c *deviceRecord) { d.conn.recordClientInfo(c, m.Program) })
	d.conn.revision = max(0, min(m.Revision, protocol.Revision))
	if err := d.conn.extendReadDeadline(); err != nil {
		return err
	}
	d.send(protocol.Message{Type: protocol.TypeWelcome, Version: protocol.Version, Revision: d.conn.revision, Now: d.server.Registry.Now(),
		Person: d.conn.person, Room: d.server.Room, Program: d.server.Program, Address: d.conn.address,
		Standby: d.server.fallback(), RenderVersion: document.RendererVersion})
	return d.subscribe(ctx, m.Streams)
}

func (d *socketSession) subscribe(ctx context.Context, all []protocol.Position) error {
	for _, at := range all {
		if err := d.subscribeLimit.Wait(ctx); err != nil {
			return err
		}
		if _, ok := d.subscribed[at.Stream]; !ok && len(d.subscribed) >= protocol.MaxStreams {
			d.send(protocol.Message{Type: protocol.TypeStream, Stream: at.Stream, Code: protocol.CodeTooMany})
			continue
		}
		d.subscribed[at.Stream] = struct{}{}
		if err := d.subscribeOne(ctx, at); err != nil {
			return err
		}
	}
	return nil
}

// subscribeOne routes a subscription to the private notes service or the engine.
func (d *socketSession) subscribeOne(ctx context.Context, at protocol.Position) error {
	if name, ok := protocol.ParseStream(at.Stream); ok && name.Private {
		return d.server.Notes.Subscribe(ctx, d.conn, at)
	}
	return d.server.Registry.Subscribe(ctx, d.conn, at)
}

func (d *socketSession) command(ctx context.Context, m protocol.Message) error {
	refuse := func(code, what string) {
		d.send(protocol.Message{Type: protocol.TypeRefused, Command: m.Command, Stream: m.Stream, Code: code, What: what})
	}
	if !text.ValidID(m.Command) || m.After != "" && !text.ValidID(m.After) {
		return closeError(protocol.CloseInvalid)
	}
	name, ok := protocol.ParseStream(m.Stream)
	if ok && name.IsTasks() {
		return d.taskCommand(ctx, m, refuse)
	}
	if !ok || name.Meeting == "" {
		refuse(protocol.CodeInvalid, "stream")
		return nil
	}
	cmd, err := meeting.DecodeCommand(m.Body)
	if err != nil {
		var refused *meeting.Refusal
		if errors.As(err, &refused) {
			refuse(string(refused.Code), refused.What)
		} else {
			refuse(protocol.CodeInvalid, "body")
		}
		return nil
	}
	if name.Private {
		return d.noteCommand(ctx, m, name.Meeting, cmd, refuse)
	}
	err = d.server.Registry.Submit(ctx, name.Meeting, engine.Command{
		Key:     engine.CommandKey{Person: d.conn.person, Client: d.client, Command: m.Command},
		Actor:   meeting.Actor{Person: meeting.PersonID(d.conn.person)},
		Payload: cmd, After: m.After,
		OnResult: func(res engine.Result) {
			if res.Code != "" {
				refuse(res.Code, res.What)
				return
			}
			d.send(protocol.Message{Type: protocol.TypeDone, Command: m.Command, Stream: m.Stream, Positions: res.Positions})
		},
	})
	if err == nil || errors.Is(err, engine.ErrClosed) || ctx.Err() != nil {
		return err
	}
	d.server.Log.Error("cannot submit command", "err", err)
	refuse(protocol.CodeUnavailable, "")
	return nil
}

// noteCommand executes a command on the user's private notes.
func (d *socketSession) noteCommand(ctx context.Context, m protocol.Message, id string, cmd meeting.Command, refuse func(code, what string)) error {
	positions, err := d.server.Notes.Submit(ctx, privatenotes.Command{
		BookID: privatenotes.BookID{Person: d.conn.person, Meeting: id}, Client: d.client, Command: m.Command, Payload: cmd, After: m.After,
	})
	var refused *meeting.Refusal
	switch {
	case err == nil:
		d.send(protocol.Message{Type: protocol.TypeDone, Command: m.Command, Stream: m.Stream, Positions: positions})
	case errors.As(err, &refused):
		refuse(string(refused.Code), refused.What)
	case errors.Is(err, engine.ErrStorageFull):
		refuse(protocol.CodeStorageFull, "")
	case errors.Is(err, privatenotes.ErrOutOfOrder):
		refuse(protocol.CodeUnavailable, "after")
	case errors.Is(err, engine.ErrClosed), ctx.Err() != nil:
		return err
	default:
		d.server.Log.Error("cannot save private note", "err", err)
		refuse(protocol.CodeUnavailable, "")
	}
	return nil
}

// send sends a message to this connection only.
func (d *socketSession) send(m protocol.Message) { d.conn.Send(m) }
