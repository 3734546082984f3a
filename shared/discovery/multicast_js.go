package discovery

import (
	"context"
	"time"
)

// multicastSource returns a source that finds no rooms. A web browser cannot use mDNS, and the web client already knows
// its server's address.
func multicastSource(time.Duration) announcementSource {
	return func(ctx context.Context, _ func(announcement), _ func(error)) { <-ctx.Done() }
}
