package app

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"

	"phonghop/server/internal/web/pages"
)

// httpsRedirectListener wraps the listener of the TLS port. A user who omits https:// sends plain HTTP to that port,
// and the listener redirects the request to its HTTPS URL. The pages that help users install the room's CA certificate
// are served without a redirect.
type httpsRedirectListener struct {
	net.Listener
	handler http.Handler
}

// Accept implements net.Listener.
func (l httpsRedirectListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &httpDetectingConn{Conn: c, handler: l.handler}, nil
}

// httpDetectingConn inspects the first byte of a connection to detect plain HTTP. The inspection happens in the first
// Read, which the TLS handshake calls. The handshake's deadline therefore applies, and no other Read runs concurrently.
type httpDetectingConn struct {
	net.Conn
	handler          http.Handler
	firstByteChecked bool
}

// Read implements net.Conn.
func (c *httpDetectingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.firstByteChecked || n == 0 {
		return n, err
	}

	c.firstByteChecked = true
	if p[0] < 'A' || p[0] > 'Z' { // a TLS record starts with byte 22 (RFC 8446, 5.1), an HTTP request with a method name
		return n, err
	}

	c.servePlainHTTP(io.MultiReader(bytes.NewReader(p[:n]), c.Conn))
	return 0, io.EOF
}

// maxPlainRequestBytes limits the size of a plain HTTP request.
const maxPlainRequestBytes = 16 << 10

// servePlainHTTP answers one plain HTTP request. It ignores errors, which mean that the peer has gone or does not
// speak HTTP.
func (c *httpDetectingConn) servePlainHTTP(request io.Reader) {
	r, err := http.ReadRequest(bufio.NewReader(io.LimitReader(request, maxPlainRequestBytes)))
	if err != nil {
		return
	}

	if !pages.IsCAInstallationRequest(r) {
		redirectToHTTPS(c.Conn, r)
		return
	}

	r.RemoteAddr = c.RemoteAddr().String()
	a := &bufferedResponse{header: http.Header{}, status: http.StatusOK}
	ctx := context.WithValue(r.Context(), http.LocalAddrContextKey, c.LocalAddr())
	c.handler.ServeHTTP(a, r.WithContext(ctx))

	resp := http.Response{
		StatusCode:    a.status,
		ProtoMajor:    1,
		ProtoMinor:    1,
		Header:        a.header,
		Body:          io.NopCloser(&a.body),
		ContentLength: int64(a.body.Len()),
		Close:         true,
	}

	_ = resp.Write(c.Conn)
}

// bufferedResponse is an http.ResponseWriter that buffers a small response.
type bufferedResponse struct {
	header http.Header
	status int
	body   bytes.Buffer
}

// Header implements http.ResponseWriter.
func (a *bufferedResponse) Header() http.Header { return a.header }

func (a *bufferedResponse) WriteHeader(status int) { a.status = status }

func (a *bufferedResponse) Write(p []byte) (int, error) { return a.body.Write(p) }

// redirectToHTTPS redirects a plain HTTP request to its https URL.
func redirectToHTTPS(c net.Conn, r *http.Request) {
	host := r.Host
	if u, err := url.Parse("https://" + host); err != nil || u.Host != host || u.Hostname() == "" {
		host = c.LocalAddr().String()
	}

	to := "https://" + host + r.URL.RequestURI()
	if !strings.HasPrefix(r.URL.RequestURI(), "/") {
		to = "https://" + host + "/"
	}

	// Use the temporary redirect 307, not the permanent redirect 308. Browsers cache a permanent redirect, which would
	// become wrong if the operator later reconfigures the port.
	_, _ = fmt.Fprintf(
		c,
		"HTTP/1.1 307 Temporary Redirect\r\nLocation: %s\r\nCache-Control: no-store\r\nContent-Length: 0\r\nConnection: close\r\n\r\n",
		to,
	)
}
