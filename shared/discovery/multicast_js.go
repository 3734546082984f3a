package discovery

import (
	"context"
	"time"
)

// multicastSource finds nothing in a web browser, which has no raw sockets and already knows its room.
func multicastSource(time.Duration) advertSource {
	return func(ctx context.Context, _ func(advert), _ func(error)) { <-ctx.Done() }
}
