//go:build !js

package device

import (
	"context"
)

// instanceOutboxName returns "", which selects the default outbox (the saved list of unanswered commands). A native
// client needs only one outbox, because no other process uses its cache directory.
func instanceOutboxName() string { return "" }

var claimOutbox func(ctx context.Context, name string, wait bool) bool
