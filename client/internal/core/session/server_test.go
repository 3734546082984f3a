package session

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

func newTestServer(t *testing.T, h http.HandlerFunc) *Server {
	t.Helper()
	ts := httptest.NewTLSServer(h)
	t.Cleanup(ts.Close)
	return NewServer(ts.URL, keypin.New(keypin.FingerprintOf(ts.Certificate())))
}

func TestServerErrorCodesArePreserved(t *testing.T) {
	for name, c := range map[string]struct {
		status int
		header string
		body   string
		want   Error
	}{
		"problem": {
			429,
			"",
			`{"code":"wrong_pin","message":"Mã PIN chưa đúng","retry_after":7}`,
			Error{Code: "wrong_pin", RetryAfter: 7 * time.Second},
		},
		"header":     {503, "3", `{"code":"unavailable"}`, Error{Code: "unavailable", RetryAfter: 3 * time.Second}},
		"proxy":      {502, "", "<html>", Error{Code: protocol.CodeUnavailable, Detail: "status 502"}},
		"unknown":    {418, "", "", Error{Code: CodeOther, Detail: "status 418"}},
		"redirected": {302, "", "", Error{Code: CodeOther, Detail: "status 302"}},
		"absurd": {
			429,
			"",
			`{"code":"too_many_attempts","retry_after":999999999}`,
			Error{Code: "too_many_attempts", RetryAfter: maxRetryAfter},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestServer(t, func(w http.ResponseWriter, _ *http.Request) {
				if c.header != "" {
					w.Header().Set("Retry-After", c.header)
				}
				w.Header().Set("Location", "https://192.0.2.9/")
				w.WriteHeader(c.status)
				_, _ = io.WriteString(w, c.body)
			})

			_, err := Fetch(context.Background(), s, protocol.ListMeetings.At())
			var p *Error
			if !errors.As(err, &p) || p.Code != c.want.Code || p.RetryAfter != c.want.RetryAfter || p.Detail != c.want.Detail {
				t.Errorf("got %v", err)
			}
		})
	}
}

// A call is not retried if Retry-After is long or missing.
func TestCallRetriesWhenBrieflyUnavailable(t *testing.T) { // [F2]
	for name, c := range map[string]struct {
		after string
		want  int
	}{"for a moment": {"1", 2}, "for long": {"30", 1}, "broken": {"", 1}} {
		t.Run(name, func(t *testing.T) {
			query := 0
			s := newTestServer(t, func(w http.ResponseWriter, _ *http.Request) {
				query++
				if query > 1 {
					_, _ = io.WriteString(w, `{}`)
					return
				}
				if c.after != "" {
					w.Header().Set("Retry-After", c.after)
				}
				w.WriteHeader(http.StatusServiceUnavailable)
			})
			if _, err := Fetch(context.Background(), s, protocol.ListMeetings.At()); query != c.want || (err == nil) != (c.want > 1) {
				t.Errorf("asked %d times: %v", query, err)
			}
		})
	}
}

func TestNothingIsSentOnKeyMismatch(t *testing.T) {
	heard := false
	ts := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { heard = true }))
	ts.Config.ErrorLog = log.New(io.Discard, "", 0)
	ts.StartTLS()
	defer ts.Close()

	s := NewServer(ts.URL, keypin.New(keypin.Fingerprint{1}))
	s.SetToken("secret")

	_, err := s.SignIn(context.Background(), protocol.SignInRequest{Person: "a", PIN: "1"})
	_, dialled := s.Dial(context.Background())
	_, sent := s.Upload(context.Background(), UploadFile{Name: "a.pdf", Size: 1, Open: openerFor(strings.NewReader("x"))})
	for _, err := range []error{err, dialled, sent} {
		if CodeOf(err) != CodeKeyChanged {
			t.Errorf("got %v", err)
		}
	}

	if heard {
		t.Error("a request arrived")
	}
}

func TestUnreachableServerIsNetworkError(t *testing.T) {
	s := NewServer("https://127.0.0.1:1", keypin.New(keypin.Fingerprint{}))
	if _, err := s.RoomInfo(context.Background()); CodeOf(err) != CodeNetwork {
		t.Errorf("got %v", err)
	}

	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := s.RoomInfo(ctx); CodeOf(err) != "canceled" {
		t.Errorf("given up: %v", err)
	}
}

func TestMalformedResponses(t *testing.T) {
	spoken := 0
	s := newTestServer(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/v1/room":
			_, _ = io.WriteString(w, `{"protocol":`+strconv.Itoa(spoken)+`}`)
		case "/v1/meetings":
			_, _ = io.WriteString(w, `[`)
		case "/v1/me":
			_, _ = w.Write(append(bytes.Repeat([]byte(" "), maxResponseBytes), "{}"...))
		}
	})

	for v, want := range map[int]string{protocol.Version: "", 99: CodeClientTooOld, protocol.Version - 1: CodeServerTooOld} {
		spoken = v
		_, err := s.RoomInfo(context.Background())
		if CodeOf(err) != want || IsVersionMismatch(CodeOf(err)) != (v != protocol.Version) {
			t.Errorf("protocol %d: %v, want %q", v, err, want)
		}
	}

	if _, err := Fetch(context.Background(), s, protocol.ListMeetings.At()); CodeOf(err) != CodeBadResponse {
		t.Errorf("no JSON: %v", err)
	}
	if _, err := Fetch(context.Background(), s, protocol.GetMe.At()); CodeOf(err) != CodeBadResponse {
		t.Errorf("too long: %v", err)
	}
}

func TestUploadReportsProgress(t *testing.T) {
	s := newTestServer(t, func(w http.ResponseWriter, r *http.Request) {
		data, err := io.ReadAll(r.Body)
		if err != nil || r.URL.Query().Get("name") != "Tờ trình 1.pdf" || r.ContentLength != 100_000 || len(data) != 100_000 {
			t.Errorf("%q, %d of %d bytes: %v", r.URL.Query().Get("name"), len(data), r.ContentLength, err)
		}
		_, _ = io.WriteString(w, `{"hash":"h","name":"Tờ trình 1.pdf","pages":3,"bytes":100000}`)
	})

	var reported []int64
	got, err := s.Upload(context.Background(), UploadFile{
		Name:       "Tờ trình 1.pdf",
		Size:       100_000,
		Open:       openerFor(bytes.NewReader(make([]byte, 100_000))),
		OnProgress: func(n int64) { reported = append(reported, n) },
	})
	if err != nil || got.Pages != 3 {
		t.Fatalf("%+v %v", got, err)
	}
	if len(reported) < 2 || reported[len(reported)-1] != 100_000 {
		t.Errorf("told %v", reported)
	}

	for i := 1; i < len(reported); i++ {
		if reported[i] <= reported[i-1] {
			t.Errorf("goes back: %v", reported)
		}
	}
}

func TestUploadReportsFileReadError(t *testing.T) {
	s := newTestServer(t, func(_ http.ResponseWriter, r *http.Request) { _, _ = io.Copy(io.Discard, r.Body) })
	broken := io.MultiReader(strings.NewReader("%PDF"), failingReader{})
	_, err := s.Upload(context.Background(), UploadFile{Name: "a.pdf", Size: 100, Open: openerFor(broken)})
	if CodeOf(err) != CodeFileUnreadable {
		t.Errorf("got %v", err)
	}
}

func openerFor(r io.Reader) func() (io.ReadCloser, error) {
	return func() (io.ReadCloser, error) { return io.NopCloser(r), nil }
}

type failingReader struct{}

func (failingReader) Read([]byte) (int, error) { return 0, errors.New("unplugged") }
