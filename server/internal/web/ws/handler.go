// Package ws serves the WebSocket endpoint, over which clients subscribe to streams, send commands and receive events.
// Handler runs the protocol, Hub holds the open connections, and DeviceTracker records when each device was last seen.
package ws

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/gorilla/websocket"
	"golang.org/x/time/rate"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

// Config holds a Handler's dependencies.
type Config struct {
	Auth     *httpx.Authenticator
	Hub      *Hub
	Devices  *DeviceTracker
	Registry *engine.Registry
	Notes    *privatenotes.Service

	// The fields below are sent in the welcome message; see web.Config.
	RoomID, ProgramVersion string
	AdvertisedAddress      httpx.AdvertisedAddressFunc // may be nil
	FallbackAddr           func() string               // may be nil
}

// Handler serves the WebSocket endpoint. It is safe for concurrent use.
type Handler struct {
	Config
	*httpx.Responder
	tickets                                   *ticketStore
	hostWarningLimiter, upgradeWarningLimiter rate.Sometimes // limit the warnings about a misconfigured proxy
}

// NewHandler creates a Handler.
func NewHandler(c Config, responder *httpx.Responder) *Handler {
	h := &Handler{Config: c, Responder: responder, tickets: newTicketStore(c.Registry.Clock().Steady)}
	h.hostWarningLimiter.Interval = time.Minute
	h.upgradeWarningLimiter.Interval = time.Minute
	return h
}

// Close closes all connections with the close code for a server restart. It waits until they have ended or ctx is done,
// and then saves the device records.
func (h *Handler) Close(ctx context.Context) error {
	defer h.saveDevices(true)
	return h.Hub.close(ctx)
}

func (h *Handler) fallbackAddress() string {
	if h.FallbackAddr == nil {
		return ""
	}
	return h.FallbackAddr()
}

// warnSocketRefused logs why a WebSocket upgrade failed, if a proxy is the likely cause.
func (h *Handler) warnSocketRefused(r *http.Request) {
	origin := r.Header.Get("Origin")
	switch u, err := url.Parse(origin); {
	case !websocket.IsWebSocketUpgrade(r) && r.Header.Get("Sec-WebSocket-Key") != "":
		h.upgradeWarningLimiter.Do(func() {
			h.Log.Warn("WebSocket refused: the Upgrade header is missing. A reverse proxy must pass it on; in nginx add: " +
				"proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;")
		})
	case origin != "" && err == nil && !strings.EqualFold(u.Host, r.Host):
		h.hostWarningLimiter.Do(func() {
			h.Log.Warn(
				"WebSocket refused: the Host header differs from the page's Origin. A reverse proxy must pass on Host, with its port; in nginx add: "+
					"proxy_set_header Host $http_host;",
				"host",
				fmt.Sprintf("%.100s", r.Host),
				"origin",
				fmt.Sprintf("%.100s", origin),
			)
		})
	}
}

// Rate limit per connection: 60 messages a second, with a burst of 200. Subscriptions have the same rate, with a burst
// of MaxStreams.
const (
	messagesPerSecond = 60
	messageBurst      = 200
)

var upgrader = websocket.Upgrader{
	HandshakeTimeout: 10 * time.Second,
	// Because no buffer sizes are set, the upgrader reuses the HTTP server's buffers. Because CheckOrigin is not set,
	// only web pages served by this host may connect.
	Error: func(w http.ResponseWriter, _ *http.Request, status int, _ error) { w.WriteHeader(status) },
}

// upgrade upgrades a request to a WebSocket. Compression is offered only to native clients (which send no Origin),
// because Safari negotiates it and then drops the connection.
func upgrade(w http.ResponseWriter, r *http.Request) (*websocket.Conn, error) {
	u := upgrader
	u.EnableCompression = r.Header.Get("Origin") == ""
	ws, err := u.Upgrade(writeMergingHijacker{w}, r, nil)
	if err == nil {
		ws.EnableWriteCompression(false) // enabled per message, for prepared broadcasts
	}
	return ws, err
}

// ServeHTTP serves a WebSocket connection. If the request has no valid session, ServeHTTP still upgrades it and then
// closes the connection with CloseSignInRequired. Browser scripts can read a close code, but not the HTTP status of a
// failed upgrade.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	caller, err := h.authenticateSocket(r)
	if err != nil && !h.IsSignInRequired(r, err) {
		h.WriteError(w, r, err)
		return
	}

	r = r.WithContext(context.WithoutCancel(r.Context())) // the session checks must outlive the request's read deadline
	_ = http.NewResponseController(w).SetReadDeadline(time.Time{})
	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{})

	ws, upgradeErr := upgrade(w, r)
	if upgradeErr != nil {
		h.warnSocketRefused(r)
		return // the upgrader has responded
	}

	if err != nil {
		closeNow(ws, protocol.CloseSignInRequired)
		return
	}

	c := newConn(ws, caller, func() int { return h.sessionCloseCode(r, caller) })
	if code := h.Hub.addConn(c); code != 0 {
		c.netConn.setCloseDeadline()
		closeNow(ws, code)
		return
	}

	c.userAgent = r.UserAgent()
	c.isBrowser = r.Header.Get("Origin") != ""
	c.advertisedAddress = h.AdvertisedAddress.ForRequest(r)
	c.isOnServerHost = httpx.IsFromServerHost(r)
	defer h.Hub.removeConn(c)
	defer h.recordDisconnect(c)

	c.startPings()
	// Authenticate again. If the user signed out or was removed just before the hub registered this connection, the hub
	// could not have closed the connection.
	if _, err := h.Auth.AuthenticateToken(r.Context(), caller.Token); err != nil && h.IsSignInRequired(r, err) {
		c.closeWith(protocol.CloseSignInRequired)
	}

	h.readLoop(c, audit.SourceOf(r.Context()))
	close(c.readDone)
	h.Registry.UnsubscribeAll(c)
	h.Notes.UnsubscribeAll(c)
	<-c.writeDone
}

// sessionCloseCode returns the close code for a session that has expired or is locked, or 0.
func (h *Handler) sessionCloseCode(r *http.Request, caller httpx.Caller) int {
	if h.Auth.Accounts.IsExpired(caller.Session) || h.Auth.HasAccountExpired(caller.Person.ID) {
		return protocol.CloseSignInRequired
	}
	if _, refused := errors.AsType[*httpx.Error](h.Auth.CheckIdleLock(r.Context(), caller)); refused { // not if the database failed
		return protocol.CloseSessionLocked
	}
	return 0
}

// recordDisconnect updates the device's last-seen time.
func (h *Handler) recordDisconnect(c *conn) {
	if c.clientID != "" {
		h.Devices.MarkSeen(c.sessionID, nil)
		h.saveDevices(false)
	}
}

func closeNow(ws *websocket.Conn, code int) {
	_ = ws.WriteControl(websocket.CloseMessage, websocket.FormatCloseMessage(code, ""), time.Now().Add(closeTimeout))
	_ = ws.Close()
}

// authenticateSocket authenticates a WebSocket request. Browsers cannot set headers on such a request, so they pass a
// single-use ticket in the URL. Requests without a ticket are authenticated like any API request.
func (h *Handler) authenticateSocket(r *http.Request) (httpx.Caller, error) {
	if ticketID := r.URL.Query().Get("ticket"); ticketID != "" {
		token, ok := h.tickets.redeem(ticketID)
		if !ok {
			return httpx.Caller{}, httpx.ErrSocketTicketUnavailable
		}
		return h.Auth.AuthenticateToken(r.Context(), token)
	}
	return h.Auth.Authenticate(r)
}

// readLoop handles incoming messages until the connection ends.
func (h *Handler) readLoop(c *conn, source *audit.Source) {
	ctx := audit.WithSource(c.ctx, source) // cancelled when the connection closes
	session := newSocketSession(h, c)
	limit := rate.NewLimiter(messagesPerSecond, messageBurst)
	c.ws.SetPongHandler(func(string) error { return c.extendReadDeadline() })
	_ = c.ws.SetReadDeadline(time.Now().Add(protocol.HelloTimeout))

	for {
		if err := handleNextMessage(ctx, c, session, limit); err != nil {
			c.closeWith(closeCode(err))
			return
		}
	}
}

// handleNextMessage reads one message, waits for the rate limit, and passes the message to the session.
func handleNextMessage(ctx context.Context, c *conn, session *socketSession, limit *rate.Limiter) error {
	m, err := c.readMessage()
	if err != nil {
		return err
	}
	if err := limit.Wait(ctx); err != nil {
		return err
	}
	return session.handle(ctx, m)
}

// closeError is an error that closes the connection with a protocol close code.
type closeError int

func (c closeError) Error() string { return "socket ends" }

func closeCode(err error) int {
	var code closeError
	switch {
	case errors.As(err, &code):
		return int(code)
	case errors.Is(err, engine.ErrClosed):
		return protocol.CloseServerRestart
	}
	return websocket.CloseGoingAway
}

// deviceSaveTimeout limits the time for saving the device records, so that an unreachable database does not block
// shutdown.
const deviceSaveTimeout = 3 * time.Second

// saveDevices saves the devices' last-seen times. Failures are only logged.
func (h *Handler) saveDevices(force bool) {
	ctx, cancel := context.WithTimeout(context.Background(), deviceSaveTimeout)
	defer cancel()
	if err := h.Devices.save(ctx, force); err != nil {
		h.Log.Warn("cannot save device last-seen times", "err", err)
	}
}
