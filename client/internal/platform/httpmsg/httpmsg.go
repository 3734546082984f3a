// Package httpmsg has the client's HTTP requests and responses. Native clients use the types of net/http. Browsers get
// a subset of them, because importing net/http adds more than 1 MB of TLS code that they never run.
package httpmsg

// Request methods.
const (
	MethodGet  = "GET"
	MethodPost = "POST"
)

// Status codes.
const (
	StatusOK                    = 200
	StatusBadRequest            = 400
	StatusUnauthorized          = 401
	StatusForbidden             = 403
	StatusNotFound              = 404
	StatusRequestEntityTooLarge = 413
	StatusTooManyRequests       = 429
	StatusBadGateway            = 502
	StatusServiceUnavailable    = 503
	StatusGatewayTimeout        = 504
	StatusInsufficientStorage   = 507
)
