//go:build !js

package controller

import (
	"net"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
)

// Clients switch to the fallback server even when no mDNS announcements are available. This includes clients that were
// switched off during the failover.
func TestClientsFailOverToStandby(t *testing.T) {
	t.Parallel()
	room := servertest.New(t)
	var lc net.ListenConfig

	l, err := lc.Listen(t.Context(), "tcp", "127.0.0.2:0")
	if err != nil {
		t.Skipf("this system has one loopback address only: %v", err)
	}

	room.FallbackAddr = l.Addr().String()
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}

	room.Stop()
	room.Start()
	live := func(d *testDevice) {
		d.waitFor("live at "+room.URL, func() bool {
			return d.Device.SessionView().ConnState == session.ConnLive && d.Device.SessionView().ListLoaded
		})
	}

	stays := startDevice(t, t.TempDir())
	off := t.TempDir()
	stays.signIn(room, servertest.Delegate, false)
	leaves := startDevice(t, off)
	leaves.signIn(room, servertest.Chair, false)
	live(stays)
	live(leaves)
	leaves.Device.Close()
	room.RestartAtFallbackAddress()
	live(stays)
	back := startDevice(t, off)
	live(back)
	back.Device.Close()
	live(startDevice(t, off)) // the fallback is now saved as the room's address
}
