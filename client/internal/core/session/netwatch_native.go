//go:build !js

package session

import (
	"fmt"
	"net"
	"time"
)

// addressPollInterval is how often the device's network addresses are checked.
const addressPollInterval = time.Second

// watchNetwork wakes the session when the device's addresses change, so that a lost or new network is noticed
// immediately. Systems that do not expose their addresses rely on pings.
func (s *Session) watchNetwork() {
	t := time.NewTicker(addressPollInterval)
	defer t.Stop()
	before := localAddresses()
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-t.C:
		}
		if now := localAddresses(); now != before {
			before = now
			s.Wake()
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
