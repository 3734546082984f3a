package session

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// SignInQuery says which lines of the log of sign-ins are asked for. Zero
// fields ask for all.
type SignInQuery struct {
	Person   string
	Refused  bool   // only those
	From, To string // days, as 2006-01-02, both included
	Before   int64  // what the answer before gave as Next
}

func (q SignInQuery) path(form string) string {
	asked := url.Values{"form": {form}}
	for name, value := range map[string]string{"person": q.Person, "from": q.From, "to": q.To} {
		if value != "" {
			asked.Set(name, value)
		}
	}
	if q.Refused {
		asked.Set("refused", "1")
	}
	if q.Before > 0 {
		asked.Set("before", strconv.FormatInt(q.Before, 10))
	}
	return "/v1/sign-ins?" + asked.Encode()
}

// SignIns tells who signed in and who was refused, the newest first.
func (s *Server) SignIns(ctx context.Context, q SignInQuery) (out protocol.SignInLog, err error) {
	return out, s.call(ctx, http.MethodGet, q.path("json"), nil, &out)
}

// SignInTable is the same as a table, from the first line to the last.
func (s *Server) SignInTable(ctx context.Context, q SignInQuery) ([]byte, error) {
	return s.fetch(ctx, q.path("csv"), maxPaper)
}

// Devices tells where a person is signed in.
func (s *Server) Devices(ctx context.Context, id roster.PersonID) (out protocol.Devices, err error) {
	return out, s.call(ctx, http.MethodGet, personPath(id)+"/devices", nil, &out)
}

// LoseDevice says that a device is lost, by the id of its sign-in.
func (s *Server) LoseDevice(ctx context.Context, id roster.PersonID, device string) error {
	return s.call(ctx, http.MethodDelete, personPath(id)+"/devices/"+url.PathEscape(device), nil, nil)
}

// Admit asks for a code that lets a blocked person try the PIN on one device.
func (s *Server) Admit(ctx context.Context, id roster.PersonID) (out protocol.Admission, err error) {
	return out, s.call(ctx, http.MethodPost, personPath(id)+"/admission", nil, &out)
}
