//go:build !js

package device

import (
	"context"
)

// instanceOutboxName returns "" (the default outbox), because a native client is the only user of its directory.
func instanceOutboxName() string { return "" }

var claimOutbox func(ctx context.Context, name string, wait bool) bool
