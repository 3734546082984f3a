package session

import (
	"context"
	"strconv"
	"sync"
	"time"

	"phonghop/client/internal/platform/httpmsg"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// Request limits.
const (
	callTimeout           = 20 * time.Second // for a complete small response
	uploadResponseTimeout = 10 * time.Minute // from the end of an upload to the response
	maxResponseBytes      = 16 << 20         // for a JSON response
	maxFileBytes          = 500 << 20        // for a file that is held in memory, such as an uploaded original
	maxImageBytes         = 32 << 20         // for a part of a document
	maxRetryAfter         = time.Hour
)

// Server is the HTTP client for one room's server. It holds the address, the pinned key and the sign-in token, and is
// safe for concurrent use. Its methods return *Error, or the context's error if the caller cancels.
type Server struct {
	// DeviceKey is sent with RoomInfo, so that an approved device gets the names. Set it before the first request.
	DeviceKey string

	keyPin         *keypin.Pin
	client         httpDoer
	transferClient httpDoer // longer timeout, for uploads and downloads

	mu               sync.Mutex
	baseURL          string
	token            string
	expectedPersonID string // expected user, or "" for any
}

// httpDoer sends HTTP requests without following redirects. Response bodies may be closed early.
type httpDoer interface {
	Do(r *httpmsg.Request) (*httpmsg.Response, error)
	CloseIdleConnections()
}

// NewServer creates an HTTP client for a server address such as "https://192.168.1.10:8443". The client accepts only
// the server key stored in pin. If pin has no key yet, the key of the first server that responds is stored in it.
func NewServer(baseURL string, pin *keypin.Pin) *Server {
	return &Server{
		keyPin:         pin,
		baseURL:        baseURL,
		client:         newHTTPClient(pin, callTimeout),
		transferClient: newHTTPClient(pin, uploadResponseTimeout),
	}
}

// Fingerprint returns the pinned server key, or zero if it is not known yet.
func (s *Server) Fingerprint() keypin.Fingerprint { return s.keyPin.Fingerprint() }

// BaseURL returns the server's address.
func (s *Server) BaseURL() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.baseURL
}

// SetBaseURL changes the server's address. The pinned key stays the same.
func (s *Server) SetBaseURL(baseURL string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.baseURL = baseURL
}

// Token returns the sign-in token. It is "" when signed out or when the browser holds the token in a cookie.
func (s *Server) Token() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.token
}

// SetToken sets the sign-in token.
func (s *Server) SetToken(token string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.token = token
}

// SetExpectedPerson sets the ID of the user that the server must find signed in for each request. The check is needed
// because browser tabs share one cookie, and another tab may sign in a different user. "" accepts any user.
func (s *Server) SetExpectedPerson(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.expectedPersonID = id
}

func (s *Server) expectedPerson() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.expectedPersonID
}

// VerifyServerIdentity checks that the server at baseURL has the given key and, unless roomID is "", serves that room.
func VerifyServerIdentity(ctx context.Context, baseURL string, key keypin.Fingerprint, roomID string) error {
	s := NewServer(baseURL, keypin.New(key))
	defer s.closeIdleConnections()
	h, err := Fetch(ctx, s, protocol.GetHealth.At())
	if err == nil && roomID != "" && h.Room != roomID {
		err = &Error{Code: CodeKeyChanged, Detail: "another room"}
	}
	return err
}

// closeIdleConnections closes connections that may be dead after a network outage.
func (s *Server) closeIdleConnections() {
	s.client.CloseIdleConnections()
	s.transferClient.CloseIdleConnections()
}

// RoomInfo returns the room details that are public before sign-in. It fails if the server's protocol version differs
// from the client's.
func (s *Server) RoomInfo(ctx context.Context) (protocol.RoomInfo, error) {
	info, err := Fetch(ctx, s, protocol.GetRoom.At())
	if err != nil {
		return info, err
	}

	switch version := strconv.Itoa(info.Protocol); {
	case info.Protocol > protocol.Version:
		return info, &Error{Code: CodeClientTooOld, Detail: version}
	case info.Protocol < protocol.Version:
		return info, &Error{Code: CodeServerTooOld, Detail: version}
	}

	return info, nil
}

// SignIn authenticates a user and uses the returned token for later requests.
func (s *Server) SignIn(ctx context.Context, request protocol.SignInRequest) (protocol.Session, error) {
	out, err := Fetch(ctx, s, protocol.SignIn.With(request))
	if err == nil {
		s.SetToken(out.Token)
	}
	return out, err
}
