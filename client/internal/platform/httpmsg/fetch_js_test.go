package httpmsg

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"syscall/js"
	"testing"
	"time"
)

// The tests in this file run in a browser page and send their requests to a test server.

func doFetch(t *testing.T, ctx context.Context, method, path string, body io.Reader, modifyRequest func(*Request)) (*Response, error) {
	t.Helper()
	r, err := NewRequestWithContext(ctx, method, js.Global().Get("location").Get("origin").String()+path, body)
	if err != nil {
		t.Fatal(err)
	}
	if modifyRequest != nil {
		modifyRequest(r)
	}

	return BrowserFetch{}.Do(r)
}

// echoedRequest is the request as the server received it.
type echoedRequest struct{ Method, Header, Cookie, Body string }

func postEcho(t *testing.T, body string, modifyRequest func(*Request)) (out echoedRequest) {
	t.Helper()
	resp, err := doFetch(t, t.Context(), http.MethodPost, "/heard", strings.NewReader(body), modifyRequest)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()

	if err := json.NewDecoder(resp.Body).Decode(&out); err != nil {
		t.Fatal(err)
	}

	return out
}

func TestBrowserFetchSendsRequest(t *testing.T) {
	js.Global().Get("document").Set("cookie", "who=me")
	with := func(r *Request) { r.Header.Set("X-Header", "quận 1") }

	want := echoedRequest{http.MethodPost, "", "me", strings.Repeat("Phượng", 50_000)}
	if got := postEcho(t, want.Body, nil); got != want {
		t.Errorf("the server received %.200v", got)
	}
	if got := postEcho(t, "", func(r *Request) { r.OmitCredentials = true }); got.Cookie != "" {
		t.Errorf("an anonymous request carried the cookie of %q", got.Cookie)
	}

	r, err := doFetch(t, t.Context(), http.MethodPost, "/heard", nil, with)
	if err == nil {
		t.Errorf("an invalid header was accepted: %v", r.StatusCode)
	}
}

func TestBrowserFetchReadsWholeBody(t *testing.T) {
	resp, err := doFetch(t, t.Context(), http.MethodGet, "/large", nil, nil)
	if err != nil {
		t.Fatal(err)
	}

	data, err := io.ReadAll(resp.Body)
	if err != nil || !bytes.Equal(data, bytes.Repeat([]byte("0123456789"), 500_000)) || resp.ContentLength != int64(len(data)) {
		t.Errorf("received %d of %d bytes, %v", len(data), resp.ContentLength, err)
	}
	if n, err := resp.Body.Read(make([]byte, 10)); n != 0 || err != io.EOF {
		t.Errorf("after the end: %d, %v", n, err)
	}

	resp, err = doFetch(t, t.Context(), http.MethodGet, "/missing", nil, nil)
	if err != nil || resp.StatusCode != http.StatusNotFound || resp.Header.Get("Retry-After") != "7" {
		t.Errorf("error response: %+v, %v", resp, err)
	}

	resp, err = doFetch(t, t.Context(), http.MethodDelete, "/nothing", nil, nil)
	if err != nil || resp.StatusCode != http.StatusNoContent {
		t.Fatal(resp, err)
	}
	if data, err := io.ReadAll(resp.Body); len(data) != 0 || err != nil {
		t.Errorf("a response without a body has %q, %v", data, err)
	}
}

// Reading a stalled response must fail when the request's context ends. Otherwise the stalled response would block all
// later requests.
func TestBrowserFetchEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()

	resp, err := doFetch(t, ctx, http.MethodGet, "/stalls", nil, nil)
	if err != nil {
		t.Fatal(err)
	}

	data, err := io.ReadAll(resp.Body)
	if string(data) != "the beginning" || !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("%q, %v", data, err)
	}

	ctx, cancel = context.WithCancel(t.Context())
	cancel()
	if _, err := doFetch(t, ctx, http.MethodGet, "/stalls", nil, nil); !errors.Is(err, context.Canceled) {
		t.Errorf("cancelled before sending: %v", err)
	}
}

func TestBrowserFetchIsClosedBeforeTheEnd(t *testing.T) {
	resp, err := doFetch(t, t.Context(), http.MethodGet, "/stalls", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := resp.Body.Close(); err != nil {
		t.Fatal(err)
	}
	if n, err := resp.Body.Read(make([]byte, 10)); n != 0 || err == nil {
		t.Errorf("read after it was closed: %d, %v", n, err)
	}
}

func TestBrowserFetchRejectsRedirects(t *testing.T) {
	if resp, err := doFetch(t, t.Context(), http.MethodGet, "/elsewhere", nil, nil); err == nil {
		t.Errorf("followed: %+v", resp)
	}
}
