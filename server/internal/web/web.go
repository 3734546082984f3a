package web

import (
	"context"
	"log/slog"
	"maps"
	"net/http"
	"net/netip"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/auth/deviceapproval"
	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/erasure"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/notify/notice"
	"phonghop/server/internal/notify/replylink"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/sms"
	"phonghop/server/internal/notify/webhook"
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/statistics"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/api"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/installers"
	"phonghop/server/internal/web/pages"
	"phonghop/server/internal/web/ws"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Config holds a Server's dependencies. A field is required unless its comment describes a nil value or a default.
type Config struct {
	Registry   *engine.Registry
	Accounts   *account.Service
	AuditLog   *audit.Log
	Approvals  *deviceapproval.List
	KV         kvstore.Store
	Documents  document.Processor
	Ballots    *ballotbox.Service // nil disables secret votes
	Notes      *privatenotes.Service
	Mail       *sendqueue.Service
	SMS        *sms.Gateway
	Notices    *notice.Service
	ReplyLinks *replylink.Service
	Annotator  api.Annotator
	APIKeys    *apikey.Service
	Webhooks   *webhook.Service
	Identity   *identity.Service
	Restore    *restorestate.State
	Admission  *admission.Controller

	// Installers holds the native clients that the join page offers.
	Installers *installers.Store

	// Gate is the way to the content of the documents.
	Gate *gate.Gate
	// OfficialDocs generates, signs and issues official documents, and sends invitations.
	OfficialDocs *officialdocs.Service
	// Statistics computes the figures of meetings.
	Statistics *statistics.Service
	Erasure    *erasure.Service

	// Directory gives access to the people of all rooms in a cluster. It is nil on a standalone server.
	Directory api.Directory

	RoomID          string // the room's id
	ProgramVersion  string // the program and its version
	Fingerprint     string // of the key that clients pin
	FingerprintCode string // short form of Fingerprint, for comparing by eye
	CACertPEM       []byte // PEM of the room's own CA; nil if an institution's certificate is used

	// Certificates manages an optional TLS certificate that an institution supplies in addition to the room's own CA.
	// It is nil if the server was started with a fixed certificate.
	Certificates pages.CertificateStore

	// AdvertisedAddress returns the host:port at which other devices should reach the server. It returns "" if they can
	// use the local address of the current connection. The field may be nil.
	AdvertisedAddress func(local, remote netip.Addr) string

	WebClient pages.WebClient // nil if the browser client is not built in

	// FallbackAddr returns the host:port of another cluster node that clients try when this one is unreachable, or ""
	// if there is none. It may be nil.
	FallbackAddr func() string

	// TrustedProxies are the reverse proxies whose X-Forwarded-For header is believed.
	// Requests from these addresses never count as coming from the server's own host.
	TrustedProxies []netip.Prefix

	// Lease reports whether this cluster node is still responsible for the room and may therefore serve meeting state.
	// It is nil on a standalone server.
	Lease Lease
	// IsMisdirected reports whether a request is addressed to another room. It may be nil.
	IsMisdirected func(*http.Request) bool

	// Recovery provides the recovery sheet, a printable page with the key that decrypts the backups. It is nil if there
	// is no such sheet.
	Recovery api.RecoveryKeyStore
	// Backups is nil if the server makes no backups.
	Backups api.BackupScheduler
	// LastPostgresBackup is nil unless the room is in PostgreSQL.
	LastPostgresBackup func(context.Context) (time.Time, error)

	// Alerts returns maintenance alerts for administrators. It may be nil.
	Alerts func() *protocol.MaintenanceAlerts

	// CheckHealth checks the server and its host, and reports in language "vi" or "en". It may be nil.
	CheckHealth func(ctx context.Context, language string) (protocol.HealthReport, error)

	// RecentLogs returns the latest warnings and errors, newest first. It may be nil.
	RecentLogs func() []protocol.LogEntry

	// AuditForwarding returns the state of forwarding the audit log, or nil. It may be nil.
	AuditForwarding func() *protocol.AuditForwarding

	// PlainHTTPEnabled is true if another port serves plain HTTP; see PlainHTTPHandler.
	PlainHTTPEnabled bool

	Now      func() time.Time
	Log      *slog.Logger          // nil discards logs
	Metrics  prometheus.Registerer // nil disables metrics
	Gatherer prometheus.Gatherer   // nil disables GET /metrics

	// MaxSockets limits the open WebSocket connections. The default is 5,000.
	MaxSockets int
}

// Server is the HTTP handler of one room. It is safe for concurrent use.
type Server struct {
	handler  http.Handler
	routes   http.Handler // handler without the audit trail and the handling of proxies
	router   *httpx.Router
	hub      *ws.Hub
	sockets  *ws.Handler
	accounts *account.Service
	gatherer prometheus.Gatherer
}

// New creates a Server.
func New(c Config) (*Server, error) {
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if c.MaxSockets <= 0 {
		c.MaxSockets = 5_000
	}

	translator, err := httpx.LoadTranslator()
	if err != nil {
		return nil, err
	}

	responder := &httpx.Responder{Log: c.Log, Translator: translator}
	auth := &httpx.Authenticator{
		Responder: responder,
		Registry:  c.Registry,
		Accounts:  c.Accounts,
		AuditLog:  c.AuditLog,
		Approvals: c.Approvals,
		Identity:  c.Identity,
		Directory: c.Directory,
	}

	s := &Server{hub: ws.NewHub(c.MaxSockets), accounts: c.Accounts, gatherer: c.Gatherer}
	s.sockets = ws.NewHandler(ws.Config{
		Auth:              auth,
		Hub:               s.hub,
		Devices:           ws.NewDeviceTracker(c.KV, c.Now),
		Registry:          c.Registry,
		Notes:             c.Notes,
		RoomID:            c.RoomID,
		ProgramVersion:    c.ProgramVersion,
		AdvertisedAddress: c.AdvertisedAddress,
		FallbackAddr:      c.FallbackAddr,
	}, responder)

	c.Accounts.OnRevoked(s.hub.DisconnectSession)
	c.Identity.OnLocked(func(person roster.PersonID) { s.hub.DisconnectPerson(string(person)) })
	c.Registry.Epoch().OnNewEpoch(s.hub.DisconnectAll)
	c.Registry.Clock().OnChange(func(change roomclock.Change) {
		if change.DevicesMustReconnect {
			s.hub.DisconnectAll()
		}
	})

	metrics := newHTTPMetrics(c.Metrics, s.hub.ConnCount)
	s.router = &httpx.Router{Mux: http.NewServeMux(), Responder: responder, Auth: auth}
	trail := &audittrail.Trail{Log: c.AuditLog, Registry: c.Registry, IsRoutine: s.router.IsRoutine}
	s.registerRoutes(c, trail)
	handler := requireLease(s.router.Mux, c.Lease, c.IsMisdirected, responder)
	handler = withCSRFAndRecovery(handler, responder, metrics.panics)
	s.routes = metrics.instrument(withSecurityHeaders(handler, c.PlainHTTPEnabled))
	s.handler = httpx.WithClientAddress(trail.Middleware(s.routes), c.TrustedProxies, c.Log)

	return s, nil
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.handler.ServeHTTP(w, r) }

// Close closes all WebSocket connections with the close code for a server restart. It waits until the connections have
// ended or ctx is done.
func (s *Server) Close(ctx context.Context) error { return s.sockets.Close(ctx) }

// PlainHTTPHandler returns the handler for unencrypted connections.
func (s *Server) PlainHTTPHandler() http.Handler { return httpx.MarkPlainHTTP(s.handler) }

// OpenSocketCount returns the number of open WebSocket connections.
func (s *Server) OpenSocketCount() int { return s.hub.ConnCount() }

// NewSetupHandler initializes the first-run setup page and returns its HTTP handler. It uses only the fields c.Log and
// c.TrustedProxies.
func NewSetupHandler(setup *pages.Setup, c Config) (http.Handler, error) {
	translator, err := httpx.LoadTranslator()
	if err != nil {
		return nil, err
	}
	responder := &httpx.Responder{Log: c.Log, Translator: translator}
	handler := withCSRFAndRecovery(setup.Handler(responder), responder, newHTTPMetrics(nil, nil).panics)
	return httpx.WithClientAddress(withSecurityHeaders(handler, true), c.TrustedProxies, c.Log), nil
}

// RecheckSessions closes the WebSocket connections whose session is no longer valid. Rooms can share sessions, so a
// session may have been ended through another room.
func (s *Server) RecheckSessions(ctx context.Context) error {
	connected := slices.Collect(maps.Keys(s.hub.ConnectedSessionIDs()))
	return s.accounts.RevokeSessionsEndedElsewhere(ctx, connected)
}
