package protocol

import "time"

// CacheKeyTTL is how long the server keeps a CacheKey after it last handed it out.
const CacheKeyTTL = 12 * time.Hour

// CacheKey is the response of POST /v1/sessions/current/cache-key.
type CacheKey struct {
	Key []byte `json:"key"` // 32 bytes
}
