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

// Lease is a cluster node's time-limited right to serve a room. While the lease is valid, the node's copy of the room's
// state is known to be current. *cluster.Lease implements this interface.
type Lease interface {
	// WaitUntilValid reports whether the lease is valid, waiting for a renewal until ctx ends.
	WaitUntilValid(ctx context.Context) bool
	// GuardConn returns a connection that is closed when the lease expires.
	GuardConn(net.Conn) net.Conn
}

// leaseRenewalTimeout is how long a request waits for an expired lease to be renewed.
const leaseRenewalTimeout = 2 * time.Second

var (
	errLeaseExpired = &httpx.Error{
		Status:  http.StatusServiceUnavailable,
		Problem: protocol.Problem{Code: protocol.CodeUnavailable, What: "this node cannot reach the database", RetryAfter: 1},
	}
	errRequestForOtherHost = httpx.NewError(
		http.StatusMisdirectedRequest,
		protocol.CodeUnavailable,
		"this connection belongs to another host name",
	)
)

// isServedWithoutLease reports whether a route may be served after the lease has expired, when another cluster node may
// have taken over the room. Documents (addressed by hash) and the browser client's files never change, so they may be
// served. Annotations can change, so they may not.
func isServedWithoutLease(pattern string) bool {
	if _, part, ok := strings.Cut(pattern, "/documents/{hash}"); ok && strings.HasPrefix(pattern, "GET ") {
		return part == "" || part == "/info" || part == "/original" || strings.HasPrefix(part, "/pages/")
	}
	return pattern == "GET /{$}" || pattern == "GET /client/{file}" || pattern == "GET /metrics"
}

// requireLease rejects requests that are addressed to another room. It also rejects requests for the room's state while
// the lease is expired, because that state may be stale. The arguments lease and misdirected may be nil.
func requireLease(mux *http.ServeMux, lease Lease, misdirected func(*http.Request) bool, responder *httpx.Responder) http.Handler {
	if lease == nil {
		return mux
	}

	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, r.Pattern = mux.Handler(r)
		switch {
		case misdirected != nil && misdirected(r):
			w.Header().Set("Connection", "close")
			responder.WriteError(w, r, errRequestForOtherHost)
		case isServedWithoutLease(r.Pattern):
			mux.ServeHTTP(w, r)
		case waitForLease(r.Context(), lease):
			lw := &leaseCheckingWriter{ResponseWriter: w, lease: lease}
			mux.ServeHTTP(lw, r)
			lw.checkLease()
		case r.Pattern == protocol.OpenSocket.Pattern():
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

// leaseCheckingWriter checks the lease again when the response begins, because the lease may have expired during the
// request. If so, it aborts the connection instead of sending an error. The command may already have been applied, so
// the client must retry to learn the result.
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
