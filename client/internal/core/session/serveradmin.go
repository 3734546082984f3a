package session

import (
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// AllDevices lists all devices of the room, connected ones first.
func (s *Server) AllDevices(ctx context.Context) (out protocol.AllDevices, err error) {
	return out, s.callJSON(ctx, http.MethodGet, "/v1/devices", nil, &out)
}

// HealthReport returns the health of the server and its host. language is "vi" or "en".
func (s *Server) HealthReport(ctx context.Context, language string) (out protocol.HealthReport, err error) {
	return out, s.callJSON(ctx, http.MethodGet, "/v1/health-report?lang="+url.QueryEscape(language), nil, &out)
}

// SignOutDevice ends a person's sign-in on one device without wiping its data.
func (s *Server) SignOutDevice(ctx context.Context, id roster.PersonID, signInID string) error {
	return s.callJSON(ctx, http.MethodDelete, personPath(id)+"/devices/"+url.PathEscape(signInID)+"/sign-in", nil, nil)
}

// ServerLog returns the server's recent warnings and errors, newest first.
func (s *Server) ServerLog(ctx context.Context) (out protocol.ServerLog, err error) {
	return out, s.callJSON(ctx, http.MethodGet, "/v1/server-log", nil, &out)
}
