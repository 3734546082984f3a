package web

import (
	"context"
	"net/http"
	"time"

	"phonghop/server/internal/export"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/ops/restoredfiles"
	"phonghop/server/internal/web/api"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/integration"
	"phonghop/server/internal/web/openapi"
	"phonghop/server/internal/web/pages"
	"phonghop/shared/protocol"
)

// registerRoutes creates the handlers and registers their routes.
func (s *Server) registerRoutes(c Config, trail *audittrail.Trail) {
	router := s.router
	auth := s.router.Auth
	responder := s.router.Responder

	people := &api.PeopleHandler{
		Identity:       c.Identity,
		Workbooks:      c.Annotator,
		Admission:      c.Admission,
		Auth:           auth,
		Registry:       c.Registry,
		Accounts:       c.Accounts,
		AuditLog:       c.AuditLog,
		Mail:           c.Mail,
		Directory:      c.Directory,
		Hub:            s.hub,
		Devices:        s.sockets.Devices,
		Translator:     responder.Translator,
		ProgramVersion: c.ProgramVersion,
		Now:            c.Now,
		Log:            c.Log,
	}

	people.Register(router)
	(&api.SecurityHandler{PeopleHandler: people, Keys: c.APIKeys}).Register(router)
	c.Accounts.OnPINGuessing(people.ReportPINGuessing)

	(&api.RoomHandler{
		Identity:       c.Identity,
		Auth:           auth,
		Registry:       c.Registry,
		Translator:     responder.Translator,
		RoomID:         c.RoomID,
		ProgramVersion: c.ProgramVersion,
		Fingerprint:    c.Fingerprint,
		Mail:           c.Mail,
		SMS:            c.SMS,
		KV:             c.KV,
		CheckHealth:    c.CheckHealth,
		RecentLogs:     c.RecentLogs,
		StartedAt:      c.Now().UTC().Truncate(time.Second),
		Now:            c.Now,
	}).Register(router)

	(&api.AuditHandler{
		Trail:      trail,
		Gate:       c.Gate,
		Forwarding: c.AuditForwarding,
		Translator: responder.Translator,
		Now:        c.Now,
	}).Register(router)
	c.Mail.OnQueued(func(ctx context.Context, m sendqueue.Mailing) {
		trail.RecordMailing(ctx, m)
		if c.Restore.HoldsMail() {
			c.Registry.Roster().NotifyMeetingListChanged() // the administrators are asked
		}
	})

	approvals := &export.Approvals{Registry: c.Registry, KV: c.KV, AuditLog: auth.AuditLog}
	(&api.MeetingHandler{
		Approvals: approvals,
		AuditLog:  c.AuditLog,
		Registry:  c.Registry,
		Accounts:  c.Accounts,
		Ballots:   c.Ballots,
		Gate:      c.Gate,
		Directory: c.Directory,
		Alerts:    c.Alerts,
		Mail:      c.Mail,
		Notices:   c.Notices,
		Restore:   c.Restore,
	}).Register(router)
	(&api.WaitingHandler{Notices: c.Notices}).Register(router)

	documents := &api.DocumentHandler{
		Auth:      auth,
		Audit:     trail,
		Registry:  c.Registry,
		Documents: c.Documents,
		Gate:      c.Gate,
		Notes:     c.Notes,
		Annotator: c.Annotator,
		Admission: c.Admission,
		Log:       c.Log,
		Now:       c.Now,
	}

	documents.Register(router)
	(&api.BackupHandler{
		Scheduler:          c.Backups,
		LastPostgresBackup: c.LastPostgresBackup,
		Recovery:           c.Recovery,
		Registry:           c.Registry,
		AuditLog:           c.AuditLog,
		Now:                c.Now,
	}).Register(router)

	(&api.ClockHandler{Clock: c.Registry.Clock(), AuditLog: c.AuditLog}).Register(router)
	(&api.ErasureHandler{Service: c.Erasure, Admission: c.Admission}).Register(router)
	(&api.RestoredFilesHandler{Service: &restoredfiles.Service{
		State:    c.Restore,
		Registry: c.Registry,
		Gate:     c.Gate,
		Erasure:  c.Erasure,
		AuditLog: c.AuditLog,
	}}).Register(router)
	(&api.IntegrationHandler{
		Service:   &integration.Service{Registry: c.Registry, Gate: c.Gate, KV: c.KV, Translate: responder.Translator.FormatVietnamese},
		Keys:      c.APIKeys,
		Webhooks:  c.Webhooks,
		Documents: documents,
		AuditLog:  c.AuditLog,
		Responder: responder,
	}).Register(router)

	(&api.OfficialHandler{Service: c.OfficialDocs, Admission: c.Admission}).Register(router)
	(&api.InvitationHandler{Service: c.OfficialDocs}).Register(router)
	(&api.SigningHandler{Service: c.OfficialDocs, Registry: c.Registry, Auth: auth}).Register(router)
	(&api.StatisticsHandler{Statistics: c.Statistics, Official: c.OfficialDocs, Admission: c.Admission}).Register(router)
	(&api.HandoutHandler{
		Registry:        c.Registry,
		Accounts:        c.Accounts,
		Admission:       c.Admission,
		RoomID:          c.RoomID,
		Fingerprint:     c.Fingerprint,
		FingerprintCode: c.FingerprintCode,
		Now:             c.Now,
	}).Register(router)

	(&api.ExportHandler{
		Auth:           auth,
		Documents:      documents,
		Official:       c.OfficialDocs,
		Registry:       c.Registry,
		KV:             c.KV,
		Ballots:        c.Ballots,
		ProgramVersion: c.ProgramVersion,
		Approvals:      approvals,
	}).Register(router)

	(&api.TaskHandler{
		Registry:  c.Registry,
		Accounts:  c.Accounts,
		KV:        c.KV,
		Restore:   c.Restore,
		Official:  c.OfficialDocs,
		Admission: c.Admission,
		Now:       c.Now,
	}).Register(router)

	(&pages.Handler{
		Identity:          c.Identity,
		Gate:              c.Gate,
		Responder:         responder,
		Auth:              auth,
		Audit:             trail,
		Registry:          c.Registry,
		Accounts:          c.Accounts,
		WebClient:         c.WebClient,
		Certificates:      c.Certificates,
		Installers:        c.Installers,
		ReplyLinks:        c.ReplyLinks,
		CACertPEM:         c.CACertPEM,
		Fingerprint:       c.Fingerprint,
		Code:              c.FingerprintCode,
		AdvertisedAddress: c.AdvertisedAddress,
		Now:               c.Now,
	}).Register(router)

	s.registerOwnRoutes(c)
}

// registerOwnRoutes registers the routes that have no handler type: OpenAPI, the WebSocket, metrics and the fallback.
func (s *Server) registerOwnRoutes(c Config) {
	router := s.router
	responder := s.router.Responder
	openapi.Register(router)
	httpx.Handle(router, protocol.IssueSocketTicket, s.sockets.IssueTicket,
		httpx.Route{Summary: "Get a ticket for the WebSocket", Routine: true, Status: http.StatusCreated})
	router.HandleHTTP(protocol.Template(protocol.OpenSocket), s.sockets.ServeHTTP,
		httpx.Route{Summary: "Open the WebSocket", Status: http.StatusSwitchingProtocols})
	notFound := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { responder.WriteError(w, r, httpx.ErrNoRoute) })

	metrics := notFound
	if c.Gatherer != nil {
		metrics = httpx.RestrictToLocalRequests(s.Metrics(), notFound).ServeHTTP
	}

	router.HandleHTTP("GET /metrics", metrics,
		httpx.Route{Summary: "Get Prometheus metrics, from the server's own machine", Public: true, Produces: "text/plain"})
	router.Mux.Handle("/", notFound)
}

// Routes describes all routes of the server.
func (s *Server) Routes() []httpx.Route { return s.router.Routes() }
