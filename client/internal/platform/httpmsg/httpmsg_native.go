//go:build !js

package httpmsg

import (
	"context"
	"io"
	"net/http"
)

type (
	// Request is that of net/http.
	Request = http.Request
	// Response is that of net/http.
	Response = http.Response
)

// NewRequestWithContext returns a request that ends with ctx. body may be nil.
func NewRequestWithContext(ctx context.Context, method, address string, body io.Reader) (*Request, error) {
	return http.NewRequestWithContext(ctx, method, address, body)
}
