package session

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// SignInQuery filters the sign-in audit log. Zero fields match everything.
type SignInQuery struct {
	Person   string
	Refused  bool   // only failed attempts
	From, To string // inclusive dates in the format 2006-01-02
	Before   int64  // Next value of the previous page
}

func (q SignInQuery) path(format string) string {
	query := url.Values{"form": {format}}
	for name, value := range map[string]string{"person": q.Person, "from": q.From, "to": q.To} {
		if value != "" {
			query.Set(name, value)
		}
	}
	if q.Refused {
		query.Set("refused", "1")
	}
	if q.Before > 0 {
		query.Set("before", strconv.FormatInt(q.Before, 10))
	}
	return "/v1/sign-ins?" + query.Encode()
}

// SignIns returns one page of successful and failed sign-ins, newest first.
func (s *Server) SignIns(ctx context.Context, q SignInQuery) (out protocol.SignInLog, err error) {
	return out, s.callJSON(ctx, http.MethodGet, q.path("json"), nil, &out)
}

// SignInsCSV returns all matching sign-ins as CSV.
func (s *Server) SignInsCSV(ctx context.Context, q SignInQuery) ([]byte, error) {
	return s.fetch(ctx, q.path("csv"), maxReportBytes)
}

// Devices lists the devices on which a person is signed in.
func (s *Server) Devices(ctx context.Context, id roster.PersonID) (out protocol.Devices, err error) {
	return out, s.callJSON(ctx, http.MethodGet, personPath(id)+"/devices", nil, &out)
}

// ReportDeviceLost tells the server that one of a person's devices has been lost. The device is identified by its
// sign-in.
func (s *Server) ReportDeviceLost(ctx context.Context, id roster.PersonID, signInID string) error {
	return s.callJSON(ctx, http.MethodDelete, personPath(id)+"/devices/"+url.PathEscape(signInID), nil, nil)
}

// RequestAdmissionCode requests an admission code. With this code, a person who is locked out after wrong PINs can try
// the PIN again on one device.
func (s *Server) RequestAdmissionCode(ctx context.Context, id roster.PersonID) (out protocol.SignInUnblockCode, err error) {
	return out, s.callJSON(ctx, http.MethodPost, personPath(id)+"/admission", nil, &out)
}
