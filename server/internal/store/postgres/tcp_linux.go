package postgres

import (
	"errors"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// setTCPUserTimeout makes a TCP connection fail once sent data has been unacknowledged for unresponsivePeerTimeout
// (RFC 5482). The kernel's default is about 15 minutes.
func setTCPUserTimeout(network, _ string, c syscall.RawConn) error {
	if !strings.HasPrefix(network, "tcp") {
		return nil
	}

	var err error
	controlErr := c.Control(func(fd uintptr) {
		err = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(unresponsivePeerTimeout.Milliseconds()))
	})

	if errors.Is(err, unix.ENOPROTOOPT) { // some sandboxes lack the option
		return nil
	}

	return errors.Join(controlErr, err)
}
