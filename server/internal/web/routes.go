package web

import (
	"net/http"
	"time"

	"phonghop/server/internal/integration"
	"phonghop/server/internal/openapi"
	"phonghop/server/internal/web/api"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/pages"
)

// newServeMux creates the handlers and registers their routes. The route tables are in api/routes.go and
// pages/routes.go.
func (s *Server) newServeMux(c Config, auth *httpx.Authenticator, trail *audittrail.Trail) *http.ServeMux {
	mux, responder := http.NewServeMux(), auth.Responder
	router := &httpx.Router{Mux: mux, Responder: responder, Auth: auth}

	people := &api.PeopleHandler{
		Identity: c.Identity,
		Auth:     auth, Registry: c.Registry, Accounts: c.Accounts, AuditLog: c.AuditLog, Mail: c.Mail, Directory: c.Directory,
		Hub: s.hub, Devices: s.sockets.Devices, Translator: responder.Translator, ProgramVersion: c.ProgramVersion, Now: c.Now, Log: c.Log,
	}
	people.Workbooks = c.Annotator
	people.Register(router)
	(&api.SecurityHandler{PeopleHandler: people, Keys: c.APIKeys}).Register(router)
	c.Accounts.OnPINGuessing(people.ReportPINGuessing)
	(&api.RoomHandler{
		Identity: c.Identity,
		Auth:     auth, Registry: c.Registry, Translator: responder.Translator, RoomID: c.RoomID, ProgramVersion: c.ProgramVersion, Fingerprint: c.Fingerprint,
		Mail: c.Mail, CheckHealth: c.CheckHealth, RecentLogs: c.RecentLogs, StartedAt: c.Now().UTC().Truncate(time.Second), Now: c.Now,
	}).Register(router)
	(&api.AuditHandler{Trail: trail, Forwarding: c.AuditForwarding, Translator: responder.Translator, Now: c.Now}).Register(router)
	c.Mail.OnQueued(trail.RecordMailing)
	(&api.MeetingHandler{AuditLog: c.AuditLog, Registry: c.Registry, Accounts: c.Accounts, Ballots: c.Ballots, Confidential: c.Confidential, Directory: c.Directory, Alerts: c.Alerts}).Register(router)
	documents := &api.DocumentHandler{
		Auth: auth, Audit: trail, Registry: c.Registry, Documents: c.Documents, Confidential: c.Confidential, Notes: c.Notes, Annotator: c.Annotator, MaxConcurrentUploads: c.MaxConcurrentUploads, Log: c.Log, Now: c.Now,
	}
	documents.Register(router)
	(&api.ErasureHandler{Service: c.Erasure}).Register(router)
	(&api.IntegrationHandler{
		Service: &integration.Service{Registry: c.Registry, KV: c.KV, Translate: responder.Translator.FormatVietnamese},
		Keys:    c.APIKeys, Webhooks: c.Webhooks, Documents: documents, AuditLog: c.AuditLog, Responder: responder,
	}).Register(router)
	reports := &api.ReportHandler{
		Registry: c.Registry, KV: c.KV, Documents: c.Documents, Mail: c.Mail, Translator: responder.Translator, Room: c.RoomID, Fingerprint: c.Fingerprint, Code: c.FingerprintCode, Now: c.Now,
	}
	reports.Register(router)
	(&api.StatisticsHandler{Statistics: c.Statistics, Reports: reports}).Register(router)
	(&api.SigningHandler{Reports: reports, Auth: auth, Worker: c.Annotator}).Register(router)
	(&api.ExportHandler{Auth: auth, Documents: documents, Reports: reports, Ballots: c.Ballots, ProgramVersion: c.ProgramVersion}).Register(router)
	(&api.TaskHandler{Registry: c.Registry, Accounts: c.Accounts, KV: c.KV, Now: c.Now}).Register(router)
	(&pages.Handler{
		Identity:  c.Identity,
		Responder: responder, Auth: auth, Audit: trail, Registry: c.Registry, Accounts: c.Accounts, WebClient: c.WebClient, Certificates: c.Certificates,
		Installers: c.Installers, Recovery: c.Recovery, CACertPEM: c.CACertPEM, Fingerprint: c.Fingerprint, Code: c.FingerprintCode, AdvertisedAddress: c.AdvertisedAddress, Now: c.Now,
	}).Register(mux)

	mux.HandleFunc("GET /api/docs", openapi.ServeReference)
	mux.HandleFunc("GET /api/openapi.json", openapi.ServeAllRoutes)
	mux.HandleFunc("GET /api/v1/openapi.json", openapi.ServeIntegrationRoutes)
	router.HandleSignedIn("POST /v1/socket-ticket", s.sockets.IssueTicket)
	mux.Handle("GET /v1/socket", s.sockets)
	notFound := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { responder.WriteError(w, r, httpx.ErrNoRoute) })
	if c.Gatherer != nil {
		mux.Handle("GET /metrics", httpx.RestrictToLocalRequests(s.Metrics(), notFound))
	}
	mux.Handle("/", notFound)
	return mux
}
