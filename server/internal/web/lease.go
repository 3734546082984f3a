package web

import (
	"bufio"
	"context"
	"net"
	"net/http"
	"strings"
	"time"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

// Lease is the period in which this node's copy of the room is known to be current.
// *cluster.Lease implements it.
type Lease interface {
	// WaitUntilValid reports whether the lease is valid, waiting for a renewal until ctx ends.
	WaitUntilValid(ctx context.Context) bool
	// GuardConn returns a connection that is closed when the lease expires.
	GuardConn(net.Conn) net.Conn
}

// leaseRenewalTimeout is how long a request waits for an expired lease to be renewed.
const leaseRenewalTimeout = 2 * time.Second

var (
	errLeaseExpired = &httpx.Error{Status: http.StatusServiceUnavailable, Problem: protocol.Problem{Code: protocol.CodeUnavailable, What: "this node cannot reach the database", RetryAfter: 1}}
	errMisdirected  = httpx.NewError(http.StatusMisdirectedRequest, protocol.CodeUnavailable, "this connection belongs to another host name")
)

// isServedWithoutLease reports whether a route may be served while this node may no longer own the room. That is safe
// for documents, which are addressed by hash, and for the static browser client. It is not safe for annotations, which
// can change.
func isServedWithoutLease(pattern string) bool {
	if _, part, ok := strings.Cut(pattern, "/documents/{hash}"); ok && strings.HasPrefix(pattern, "GET ") {
		return part == "" || part == "/info" || part == "/original" || strings.HasPrefix(part, "/pages/")
	}
	return pattern == "GET /{$}" || pattern == "GET /client/{file}" || pattern == "GET /metrics"
}

// requireLease rejects requests for another room, and requests for state that may be stale. lease and
// misdirected may be nil.
func requireLease(mux *http.ServeMux, lease Lease, misdirected func(*http.Request) bool, responder *httpx.Responder) http.Handler {
	if lease == nil {
		return mux
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, r.Pattern = mux.Handler(r)
		switch {
		case misdirected != nil && misdirected(r):
			w.Header().Set("Connection", "close")
			responder.WriteError(w, r, errMisdirected)
		case isServedWithoutLease(r.Pattern):
			mux.ServeHTTP(w, r)
		case waitForLease(r.Context(), lease):
			lw := &leaseCheckingWriter{ResponseWriter: w, lease: lease}
			mux.ServeHTTP(lw, r)
			lw.checkLease()
		case r.Pattern == "GET /v1/socket":
			panic(http.ErrAbortHandler) // after a 503, clients would back off for up to 5 s
		default:
			responder.WriteError(w, r, errLeaseExpired)
		}
	})
}

func waitForLease(ctx context.Context, l Lease) bool {
	ctx, cancel := context.WithTimeout(ctx, leaseRenewalTimeout)
	defer cancel()
	return l.WaitUntilValid(ctx)
}

// leaseCheckingWriter checks the lease again when the response begins, because the request may have been slow or the
// process paused. Without a lease it aborts the connection: the command may have been applied, and the client must
// retry it.
type leaseCheckingWriter struct {
	http.ResponseWriter
	lease        Lease
	leaseChecked bool
}

func (w *leaseCheckingWriter) checkLease() {
	if !w.leaseChecked && !waitForLease(context.Background(), w.lease) {
		panic(http.ErrAbortHandler)
	}
	w.leaseChecked = true
}

// WriteHeader implements http.ResponseWriter.
func (w *leaseCheckingWriter) WriteHeader(status int) {
	w.checkLease()
	w.ResponseWriter.WriteHeader(status)
}

// Write implements http.ResponseWriter.
func (w *leaseCheckingWriter) Write(p []byte) (int, error) {
	w.checkLease()
	return w.ResponseWriter.Write(p)
}

// Unwrap lets http.ResponseController set deadlines.
func (w *leaseCheckingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// Hijack implements http.Hijacker.
func (w *leaseCheckingWriter) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	c, buffers, err := http.NewResponseController(w.ResponseWriter).Hijack()
	if err != nil {
		return nil, nil, err
	}
	w.leaseChecked = true
	return w.lease.GuardConn(c), buffers, nil
}
