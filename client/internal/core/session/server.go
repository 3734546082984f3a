package session

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"sync"
	"time"

	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// Request limits.
const (
	callTimeout           = 20 * time.Second // for a complete small response
	uploadResponseTimeout = 10 * time.Minute // from the end of an upload to the response
	maxResponseBytes      = 16 << 20         // for a JSON response
	maxImageBytes         = 32 << 20         // for a page image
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
	Do(r *http.Request) (*http.Response, error)
	CloseIdleConnections()
}

// NewServer creates an HTTP client for a server address such as "https://192.168.1.10:8443". The client accepts only
// the server key stored in pin. If pin has no key yet, the key of the first server that responds is stored in it.
func NewServer(baseURL string, pin *keypin.Pin) *Server {
	return &Server{keyPin: pin, baseURL: baseURL, client: newHTTPClient(pin, callTimeout), transferClient: newHTTPClient(pin, uploadResponseTimeout)}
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
	h, err := s.Health(ctx)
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

func (s *Server) newRequest(ctx context.Context, method, path string, body io.Reader) (*http.Request, error) {
	r, err := http.NewRequestWithContext(ctx, method, s.BaseURL()+path, body)
	if err != nil {
		return nil, &Error{Code: CodeOther, Err: err}
	}
	if token := s.Token(); token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	setPersonHeader(r, s.expectedPerson())
	return r, nil
}

// A briefly stalled server responds with "unavailable". Such a call is retried up to maxCallRetries times if
// Retry-After is at most maxCallRetryDelay.
const (
	maxCallRetries    = 3
	maxCallRetryDelay = 2 * time.Second
)

// callJSON sends request as JSON (no body if nil) and decodes the response into result (unless nil).
func (s *Server) callJSON(ctx context.Context, method, path string, request, result any) error {
	reqCtx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	for tries := 0; ; tries++ {
		err := s.callOnce(ctx, reqCtx, method, path, request, result)
		var e *Error
		if tries >= maxCallRetries || !errors.As(err, &e) || e.Code != protocol.CodeUnavailable || e.RetryAfter <= 0 || e.RetryAfter > maxCallRetryDelay {
			return err
		}
		select {
		case <-reqCtx.Done():
			return err
		case <-time.After(e.RetryAfter):
		}
	}
}

// callOnce sends the request once, using reqCtx as the request's context. ctx is used only to detect whether the caller
// cancelled the call.
func (s *Server) callOnce(ctx, reqCtx context.Context, method, path string, request, result any) error {
	var body io.Reader
	if request != nil {
		data, err := json.Marshal(request)
		if err != nil {
			return &Error{Code: CodeOther, Err: err}
		}
		body = bytes.NewReader(data)
	}
	r, err := s.newRequest(reqCtx, method, path, body)
	if err != nil {
		return err
	}
	if request != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	if path == "/v1/sessions" {
		requestSessionCookie(r)
	}
	if path == "/v1/room" && s.DeviceKey != "" {
		r.Header.Set(protocol.DeviceKeyHeader, s.DeviceKey)
	}
	resp, err := s.client.Do(r)
	if err != nil {
		return wrapTransportError(ctx, err)
	}
	return s.decodeResponse(ctx, resp, result)
}

// decodeResponse decodes a JSON response and closes its body.
func (s *Server) decodeResponse(ctx context.Context, resp *http.Response, result any) error {
	defer resp.Body.Close()
	if resp.StatusCode < 200 || resp.StatusCode > 299 {
		return errorFromResponse(resp)
	}
	data, err := io.ReadAll(io.LimitReader(resp.Body, maxResponseBytes+1))
	switch {
	case err != nil:
		return wrapTransportError(ctx, err)
	case len(data) > maxResponseBytes:
		return &Error{Code: CodeBadResponse, Detail: "too long"}
	case result == nil:
		return nil
	}
	if err := json.Unmarshal(data, result); err != nil {
		return &Error{Code: CodeBadResponse, Detail: resp.Request.URL.Path, Err: err}
	}
	return nil
}

// fetch returns the raw body of a GET response of at most maxBytes.
func (s *Server) fetch(ctx context.Context, path string, maxBytes int64) ([]byte, error) {
	return s.fetchRange(ctx, path, "", maxBytes)
}

// fetchRange is like fetch, and sends byteRange as the Range header unless it is empty.
func (s *Server) fetchRange(ctx context.Context, path, byteRange string, maxBytes int64) ([]byte, error) {
	reqCtx, cancel := context.WithTimeout(ctx, 2*callTimeout)
	defer cancel()
	r, err := s.newRequest(reqCtx, http.MethodGet, path, nil)
	if err != nil {
		return nil, err
	}
	if byteRange != "" {
		r.Header.Set("Range", byteRange)
	}
	return s.doAndReadAll(ctx, r, maxBytes)
}

// post sends request as JSON and returns the raw response body of at most maxBytes.
func (s *Server) post(ctx context.Context, path string, request any, maxBytes int64) ([]byte, error) {
	reqCtx, cancel := context.WithTimeout(ctx, 2*callTimeout)
	defer cancel()
	data, err := json.Marshal(request)
	if err != nil {
		return nil, &Error{Code: CodeOther, Err: err}
	}
	r, err := s.newRequest(reqCtx, http.MethodPost, path, bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	r.Header.Set("Content-Type", "application/json")
	return s.doAndReadAll(ctx, r, maxBytes)
}

func (s *Server) doAndReadAll(ctx context.Context, r *http.Request, maxBytes int64) ([]byte, error) {
	resp, err := s.client.Do(r)
	if err != nil {
		return nil, wrapTransportError(ctx, err)
	}
	defer resp.Body.Close()
	return readResponseBody(ctx, resp, maxBytes)
}

// readResponseBody returns the body, of at most maxBytes, of a response with status 200.
func readResponseBody(ctx context.Context, resp *http.Response, maxBytes int64) ([]byte, error) {
	if resp.StatusCode != http.StatusOK && resp.StatusCode != http.StatusPartialContent {
		return nil, errorFromResponse(resp)
	}
	data, err := io.ReadAll(io.LimitReader(resp.Body, maxBytes+1))
	if err != nil {
		return nil, wrapTransportError(ctx, err)
	}
	if int64(len(data)) > maxBytes {
		return nil, &Error{Code: CodeBadResponse, Detail: "too long"}
	}
	return data, nil
}

// errorCodeByHTTPStatus maps HTTP statuses to error codes for responses without an error body, such as those from a
// proxy.
var errorCodeByHTTPStatus = map[int]string{
	http.StatusBadRequest: protocol.CodeInvalid, http.StatusUnauthorized: protocol.CodeSignInRequired,
	http.StatusForbidden: protocol.CodeNotAllowed, http.StatusNotFound: protocol.CodeNotFound,
	http.StatusRequestEntityTooLarge: protocol.CodeTooLarge, http.StatusTooManyRequests: protocol.CodeTooManyAttempts,
	http.StatusBadGateway: protocol.CodeUnavailable, http.StatusServiceUnavailable: protocol.CodeUnavailable,
	http.StatusGatewayTimeout: protocol.CodeUnavailable, http.StatusInsufficientStorage: protocol.CodeStorageFull,
}

// errorFromResponse converts an error response to an *Error.
func errorFromResponse(resp *http.Response) error {
	data, err := io.ReadAll(io.LimitReader(resp.Body, 64<<10))
	var body protocol.Problem
	if err != nil || json.Unmarshal(data, &body) != nil || body.Code == "" {
		body = protocol.Problem{Code: errorCodeByHTTPStatus[resp.StatusCode], What: fmt.Sprintf("status %d", resp.StatusCode)}
		if body.Code == "" {
			body.Code = CodeOther
		}
	}
	seconds := body.RetryAfter
	if header, err := strconv.Atoi(resp.Header.Get("Retry-After")); err == nil && seconds <= 0 {
		seconds = header
	}
	wait := min(time.Duration(max(seconds, 0))*time.Second, maxRetryAfter)
	e := &Error{Code: body.Code, Detail: body.What, RetryAfter: wait, WipeScope: body.Wipe}
	if body.Message != "" {
		e.Err = errors.New(body.Message)
	}
	return e
}
