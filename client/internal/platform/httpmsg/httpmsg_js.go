package httpmsg

import (
	"context"
	"io"
	"net/textproto"
	"net/url"
)

// Header is the counterpart of http.Header.
type Header = textproto.MIMEHeader

// Request is a subset of http.Request.
type Request struct {
	Method          string
	URL             *url.URL
	Header          Header
	Body            io.ReadCloser
	ContentLength   int64 // ignored: the browser measures the body
	OmitCredentials bool  // send no cookies
	ctx             context.Context
}

// Context returns the request's context.
func (r *Request) Context() context.Context { return r.ctx }

// Response is a subset of http.Response.
type Response struct {
	StatusCode    int
	Header        Header
	Body          io.ReadCloser
	ContentLength int64 // -1 if unknown
	Request       *Request
}

// NewRequestWithContext returns a request that ends with ctx. body may be nil.
func NewRequestWithContext(ctx context.Context, method, address string, body io.Reader) (*Request, error) {
	parsed, err := url.Parse(address)
	if err != nil {
		return nil, err
	}

	closer, ok := body.(io.ReadCloser)
	if !ok && body != nil {
		closer = io.NopCloser(body)
	}

	return &Request{Method: method, URL: parsed, Header: Header{}, Body: closer, ctx: ctx}, nil
}
