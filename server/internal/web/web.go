// Package web serves a room's HTTP API, WebSocket and HTML pages. Server authenticates callers and limits requests;
// most access rules are in the packages behind it.
package web

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/document"
	"phonghop/server/internal/document/annotate"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/privatenotes"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/vote/ballotbox"
	"phonghop/shared/protocol"
)

// Config holds a Server's dependencies. A field is required unless its comment describes a nil value or a default.
type Config struct {
	Registry  *engine.Registry
	Accounts  *account.Service
	SignIns   *audit.Log
	KV        kvstore.Store
	Documents *document.Service
	Ballots   *ballotbox.Service // nil disables secret votes
	Notes     *privatenotes.Service
	Mail      *mailqueue.Service
	Annotator Annotator

	// Directory holds the people of all rooms of a cluster. It is nil on a single server.
	Directory Directory

	Room        string // the room's id
	Program     string // the program and its version
	Fingerprint string // of the key that clients pin
	Code        string // short form of Fingerprint, for comparing by eye
	Authority   []byte // PEM of the room's own CA; nil if an institution's certificate is used

	// Certificates manages an institution's certificate alongside the CA. It is nil if the server was started with a
	// certificate.
	Certificates CertificateStore

	// AdvertisedAddress returns the host:port that other devices should use, or "" if the connection's local address
	// will do. It may be nil.
	AdvertisedAddress func(local, remote netip.Addr) string

	Browser WebClient // nil if the browser client is not built in

	// Fallback returns the host:port of another cluster node that clients try when this one
	// is unreachable, or "" if there is none. It may be nil.
	Fallback func() string

	// TrustedProxies are the reverse proxies whose X-Forwarded-For header is believed.
	// Requests from these addresses never count as coming from the server's own host.
	TrustedProxies []netip.Prefix

	// Lease limits when a cluster node may serve meeting state. It is nil on a single server.
	Lease Lease
	// Misdirected reports whether a request is addressed to another room. It may be nil.
	Misdirected func(*http.Request) bool

	// Recovery holds the recovery sheet for the backups; nil if there is none.
	Recovery Recovery

	// Alerts returns maintenance alerts for administrators. It may be nil.
	Alerts func() *protocol.MaintenanceAlerts

	// Health checks the server and its host, and reports in language "vi" or "en". It may be nil.
	Health func(ctx context.Context, language string) (protocol.HealthReport, error)

	// RecentLogs returns the latest warnings and errors, newest first. It may be nil.
	RecentLogs func() []protocol.LogEntry

	// PlainHTTPEnabled is true if another port serves plain HTTP; see PlainHTTPHandler.
	PlainHTTPEnabled bool

	Now      func() time.Time
	Log      *slog.Logger          // nil discards logs
	Metrics  prometheus.Registerer // nil disables metrics
	Gatherer prometheus.Gatherer   // nil disables GET /metrics

	// MaxSockets limits the open WebSocket connections. The default is 5,000.
	MaxSockets int
	// MaxUploads limits concurrent uploads. The default is 8.
	MaxUploads int
}

// Annotator writes a modified copy of a PDF, with annotations added or pages rotated. It returns a *document.Refusal
// if the file cannot be rewritten.
type Annotator interface {
	Annotate(ctx context.Context, file, out string, strokes []annotate.Stroke) error
	// Rotate rotates pages (1-based; empty means all) clockwise.
	Rotate(ctx context.Context, file, out string, pages []int, degrees int) error
}

// Server is the HTTP handler of one room. It is safe for concurrent use.
type Server struct {
	Config
	translator    *translator
	hub           *hub
	tickets       *ticketStore
	uploadSlots   chan struct{}
	exportSlots   chan struct{} // one at a time: exports share workers with page rendering
	ballotSlots   chan struct{}
	docSlots      chan struct{} // one large generated document at a time
	editMu        sync.Mutex    // held while a generated document is edited
	metrics       httpMetrics
	people        peopleCache
	deviceTracker *deviceTracker
	started       time.Time
	handler       http.Handler

	proxyWarnings *proxyWarnings
}

// New creates a Server.
func New(c Config) (*Server, error) {
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if c.Recovery == nil {
		c.Recovery = noRecovery{}
	}
	if c.MaxSockets <= 0 {
		c.MaxSockets = 5_000
	}
	if c.MaxUploads <= 0 {
		c.MaxUploads = 8
	}
	said, err := loadTranslator()
	if err != nil {
		return nil, err
	}
	s := &Server{Config: c, translator: said, uploadSlots: make(chan struct{}, c.MaxUploads), exportSlots: make(chan struct{}, 1), ballotSlots: make(chan struct{}, maxConcurrentBallots), docSlots: make(chan struct{}, 1)}
	s.proxyWarnings = newProxyWarnings()
	s.hub = newHub(c.MaxSockets)
	s.tickets = newTicketStore(c.Now)
	s.metrics = newHTTPMetrics(c.Metrics, s.hub.count)
	s.deviceTracker, s.started = newDeviceTracker(c.KV, c.Now), c.Now().UTC().Truncate(time.Second)
	c.Accounts.OnRevoked(s.hub.revoke)
	c.Accounts.OnGuessing(s.reportGuessing)
	c.Registry.Epoch().OnRenew(s.hub.disconnectAll)
	s.handler = s.routes()
	return s, nil
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.handler.ServeHTTP(w, r) }

// Close closes all WebSockets with a restart code and waits for them until ctx ends.
func (s *Server) Close(ctx context.Context) error {
	err := s.hub.close(ctx)
	s.saveDevices(true)
	return err
}

// Request limits.
const (
	bodyTimeout     = 15 * time.Second // for reading a JSON request body
	responseTimeout = 30 * time.Second // for writing a response
	bodyIdleTimeout = 30 * time.Second // between chunks of a long body
	maxBody         = 128 << 10        // bytes of a JSON request
)

func (s *Server) routes() http.Handler {
	m := http.NewServeMux()
	// No authentication.
	s.open(m, "GET /healthz", s.health)
	s.open(m, "GET /v1/room", s.roomInfo)
	s.open(m, "POST /v1/sessions", s.signIn)
	if s.Gatherer != nil {
		m.HandleFunc("GET /metrics", s.localMetrics)
	}
	s.pageRoutes(m)

	s.open(m, "DELETE /v1/sessions/current", s.signOut)
	s.signedIn(m, "GET /v1/me", s.me)
	s.signedIn(m, "PUT /v1/room", s.setRoomName)
	s.signedIn(m, "PUT /v1/lists/{list}", s.setList)
	s.signedIn(m, "GET /v1/directory", s.searchDirectory)
	s.signedIn(m, "POST /v1/people", s.addPerson)
	s.signedIn(m, "PUT /v1/people/{person}", s.setPerson)
	s.signedIn(m, "DELETE /v1/people/{person}", s.removePerson)
	s.signedIn(m, "PUT /v1/people/{person}/pin", s.setPIN)
	s.signedIn(m, "POST /v1/people/{person}/admission", s.issueAdmission)
	s.signedIn(m, "GET /v1/contacts", s.contacts)
	s.signedIn(m, "PUT /v1/people/{person}/contact", s.setContact)
	s.signedIn(m, "POST /v1/slips", s.pinHandouts)
	s.deviceRoutes(m)

	s.signedIn(m, "PUT /v1/rules/{rule}", s.setRule)
	s.signedIn(m, "DELETE /v1/rules/{rule}", s.removeRule)
	s.signedIn(m, "PUT /v1/days-off/{year}", s.setDaysOff)
	s.signedIn(m, "DELETE /v1/days-off/{year}", s.removeDaysOff)

	s.signedIn(m, "GET /v1/meetings", s.meetings)
	s.signedIn(m, "GET /v1/meetings/{meeting}", s.meetingView)
	s.signedIn(m, "POST /v1/meetings/{meeting}/commands", s.command)
	s.generatedDocRoutes(m)
	s.signedIn(m, "GET /v1/meetings/{meeting}/invitations", s.invitations)
	s.signedIn(m, "POST /v1/meetings/{meeting}/invitations", s.sendInvitations)
	s.signedIn(m, "GET /v1/meetings/{meeting}/phones", s.phoneList)
	s.signedIn(m, "GET /v1/meetings/{meeting}/calendar", s.calendar)

	s.signedIn(m, "GET /v1/meetings/{meeting}/items/{item}/votes/{vote}", s.voteView)
	s.signedIn(m, "POST /v1/meetings/{meeting}/items/{item}/votes/{vote}/credential", s.issueCredential)
	s.signedIn(m, "GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/ballots", s.ballotList)
	s.signedIn(m, "GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/report", s.voteReport)
	s.signedIn(m, "GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/opinions", s.opinionReport)
	s.signedIn(m, "GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/opinions/{person}", s.opinionForm)
	s.open(m, "POST /v1/ballots", s.castSecret) // must equal castRoute

	s.documentRoutes(m)
	s.taskRoutes(m)
	s.signedIn(m, "GET /v1/meetings/{meeting}/search", s.search)
	s.signedIn(m, "GET /v1/search", s.searchAllMeetings)

	s.signedIn(m, "POST /v1/socket-ticket", s.socketTicket)
	m.HandleFunc("GET /v1/socket", s.socket)
	m.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { s.writeError(w, r, errNoRoute) })
	return s.withClientAddress(s.metrics.instrument(withSecurityHeaders(s.withCSRFAndRecovery(s.requireLease(m)), s.PlainHTTPEnabled)))
}

// deviceRoutes registers the routes for devices, server health and the sign-in log.
func (s *Server) deviceRoutes(m *http.ServeMux) {
	s.signedIn(m, "GET /v1/sign-ins", s.signIns)
	s.open(m, "GET /v1/health-report", s.healthReport)
	s.signedIn(m, "GET /v1/people/{person}/devices", s.devices)
	s.signedIn(m, "DELETE /v1/people/{person}/devices/{device}", s.reportLostDevice)
	s.signedIn(m, "DELETE /v1/people/{person}/devices/{device}/sign-in", s.signOutDevice)
	s.signedIn(m, "GET /v1/devices", s.allDevices)
	s.signedIn(m, "PUT /v1/devices/current", s.deviceReport)
	s.signedIn(m, "GET /v1/server-log", s.serverLog)
}

// generatedDocRoutes registers the routes for generated documents and their templates.
func (s *Server) generatedDocRoutes(m *http.ServeMux) {
	s.signedIn(m, "GET /v1/meetings/{meeting}/attendance", s.attendance)
	s.signedIn(m, "GET /v1/meetings/{meeting}/seat-cards", s.seatCards)
	s.signedIn(m, "GET /v1/meetings/{meeting}/papers/{paper}", s.meetingDoc)
	s.signedIn(m, "GET /v1/meetings/{meeting}/papers/{paper}/text", s.docText)
	s.signedIn(m, "PUT /v1/meetings/{meeting}/papers/{paper}/text", s.editDocText)
	s.signedIn(m, "GET /v1/meetings/{meeting}/papers", s.listTemplates)
	s.signedIn(m, "PUT /v1/forms/{paper}", s.saveTemplate)
	s.signedIn(m, "DELETE /v1/forms/{paper}", s.deleteTemplate)
}

// documentRoutes registers the routes for uploaded files and their pages.
func (s *Server) documentRoutes(m *http.ServeMux) {
	s.signedIn(m, "POST /v1/documents", s.upload)
	s.signedIn(m, "GET /v1/uploads/{upload}", s.uploadProgress)
	s.signedIn(m, "DELETE /v1/uploads/{upload}", s.cancelUpload)
	const doc = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}"
	s.signedIn(m, doc, s.documentFile)
	s.signedIn(m, doc+"/info", s.documentInfo)
	s.signedIn(m, doc+"/original", s.originalFile)
	s.signedIn(m, "POST /v1/meetings/{meeting}/items/{item}/documents/{hash}/turned", s.rotatePages)
	s.signedIn(m, doc+"/annotated", s.exportAnnotated)
	s.signedIn(m, doc+"/carried", s.reanchorMap)
	s.signedIn(m, doc+"/pages/{page}", s.pageImage)
	s.signedIn(m, doc+"/pages/{page}/tile", s.pageTile)
	s.signedIn(m, doc+"/pages/{page}/text", s.pageText)
	const ofTask = "GET /v1/tasks/{task}/documents/{hash}" // the same routes for a task's files
	s.signedIn(m, ofTask, s.documentFile)
	s.signedIn(m, ofTask+"/info", s.documentInfo)
	s.signedIn(m, ofTask+"/original", s.originalFile)
	s.signedIn(m, ofTask+"/pages/{page}", s.pageImage)
	s.signedIn(m, ofTask+"/pages/{page}/tile", s.pageTile)
	s.signedIn(m, ofTask+"/pages/{page}/text", s.pageText)
}

// taskRoutes registers the task routes, except those for files.
func (s *Server) taskRoutes(m *http.ServeMux) {
	s.signedIn(m, "GET /v1/tasks", s.taskList)
	s.signedIn(m, "GET /v1/task-figures", s.taskStats)
	s.signedIn(m, "GET /v1/task-calendar", s.taskCalendar)
	s.signedIn(m, "POST /v1/task-calendar", s.newTaskCalendar)
	s.signedIn(m, "DELETE /v1/task-calendar", s.deleteTaskCalendar)
	s.open(m, "GET /v1/calendars/{person}/{key}", s.calendarFeed)
}

// pageRoutes registers the browser client and the HTML pages.
func (s *Server) pageRoutes(m *http.ServeMux) {
	m.HandleFunc("GET /{$}", s.frontPage)
	m.HandleFunc("GET /client/{file}", s.clientFile)
	m.HandleFunc("GET /join", s.join)
	m.HandleFunc("GET /help", s.help)
	m.HandleFunc("GET /help.png", s.helpQRCode)
	m.HandleFunc("GET /authority.pem", s.caCertificate)
	m.HandleFunc("GET /phonghop.mobileconfig", s.appleProfile)
	m.HandleFunc("GET /certificate", s.requireTLS(s.signedInPage(s.certificate)))
	m.HandleFunc("POST /certificate", s.requireTLS(s.signedInPage(s.installCertificate)))
	m.HandleFunc("POST /certificate/drop", s.requireTLS(s.signedInPage(s.removeCertificate)))
	m.HandleFunc("GET /recovery", s.requireTLS(s.signedInPage(s.recovery)))
	m.HandleFunc("POST /recovery", s.requireTLS(s.signedInPage(s.confirmRecovery)))
	m.HandleFunc("GET /read", s.signedInPage(s.noScriptMeetings))
	m.HandleFunc("POST /read/sign-in", s.noScriptSignIn)
	m.HandleFunc("POST /read/sign-out", s.noScriptSignOut)
	m.HandleFunc("GET /read/{meeting}", s.signedInPage(s.noScriptAgenda))
	m.HandleFunc("GET /read/{meeting}/now", s.signedInPage(s.noScriptFollow))
	m.HandleFunc("GET /read/{meeting}/{item}/{hash}", s.signedInPage(s.noScriptDocument))
}

func (s *Server) fallback() string {
	if s.Fallback == nil {
		return ""
	}
	return s.Fallback()
}

// withSecurityHeaders sets the headers that every response carries.
func withSecurityHeaders(next http.Handler, alsoInClear bool) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("X-Frame-Options", "DENY")
		h.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=(), payment=(), usb=(), screen-wake-lock=(self), fullscreen=(self)")
		if !isPlainHTTP(r) {
			h.Set("Cross-Origin-Opener-Policy", "same-origin")
			if !alsoInClear { // HSTS applies to all ports of the host
				h.Set("Strict-Transport-Security", "max-age=31536000")
			}
		}
		h.Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}

// withCSRFAndRecovery rejects cross-origin requests and recovers from handler panics.
func (s *Server) withCSRFAndRecovery(next http.Handler) http.Handler {
	cross := http.NewCrossOriginProtection()
	cross.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.writeError(w, r, errCrossOrigin) }))
	inner := cross.Handler(next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			if v := recover(); v != nil {
				if err, ok := v.(error); ok && errors.Is(err, http.ErrAbortHandler) {
					panic(v)
				}
				s.logFailure(r, "panic", v)
				s.metrics.panics.Inc()
				s.writeError(w, r, errInternal)
			}
		}()
		inner.ServeHTTP(w, r)
	})
}

// handler returns a status and a JSON body, or an error. Status 0 means that it has written the response itself.
type handler func(w http.ResponseWriter, r *http.Request) (status int, body any, err error)

// authHandler is a handler that requires a session.
type authHandler func(w http.ResponseWriter, r *http.Request, who caller) (status int, body any, err error)

func (s *Server) open(m *http.ServeMux, pattern string, h handler) {
	m.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength == 0 {
			setDeadlines(w, bodyTimeout+responseTimeout, 0)
		} else {
			setDeadlines(w, bodyTimeout, responseTimeout)
		}
		status, body, err := h(w, r)
		s.respond(w, r, status, body, err)
	})
}

func (s *Server) signedIn(m *http.ServeMux, pattern string, h authHandler) {
	s.open(m, pattern, func(w http.ResponseWriter, r *http.Request) (int, any, error) {
		who, err := s.authenticate(r)
		if err != nil {
			return 0, nil, err
		}
		return h(w, r, who)
	})
}

// setDeadlines allows read for reading the request from now, and a further write for the response. Over HTTP/1.1 the
// request context ends at the read deadline, even if the body was fully read. Errors occur only with test writers.
func setDeadlines(w http.ResponseWriter, read, write time.Duration) {
	c := http.NewResponseController(w)
	_ = c.SetReadDeadline(time.Now().Add(read))
	_ = c.SetWriteDeadline(time.Now().Add(read + write))
}
