//go:build !js

package session

import (
	"context"
	"fmt"
	"net"
	"time"
)

// addressPollInterval is how often the device's network addresses are checked.
const addressPollInterval = time.Second

// watchNetwork calls check when the device's IP addresses change, so that the session notices a lost or new
// network immediately. If the operating system does not reveal the addresses, the session notices a network change only
// through its pings.
func watchNetwork(ctx context.Context, check, _ func()) {
	t := time.NewTicker(addressPollInterval)
	defer t.Stop()

	before := localAddresses()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if now := localAddresses(); now != before {
			before = now
			check()
		}
	}
}

func localAddresses() string {
	all, err := net.InterfaceAddrs()
	if err != nil {
		return ""
	}
	return fmt.Sprint(all)
}
