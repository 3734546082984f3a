//go:build !js

package device

import (
	"testing"

	"phonghop/shared/domain/roster"
)

// A device that is reported lost must wipe all rooms of the installation. This must work even if the device saved
// different hosts for the rooms (after a failover) or different tokens (after a sign-in ended).
func TestLostDeviceWipesSiblingRooms(t *testing.T) {
	c := New(Options{CacheDir: t.TempDir()})
	defer c.Close()

	me := roster.Person{ID: "p-lam"}
	c.knownRooms = []knownRoom{
		{ID: "here", Address: "https://10.0.0.2:9001", LastUser: me, Token: "now"},
		{ID: "at-the-dead-server", Address: "https://10.0.0.1:9002", LastUser: me, Token: "now"},
		{ID: "of-last-month", Address: "https://10.0.0.2:9003", LastUser: me, Token: "old"},
		{ID: "of-another-office", Address: "https://10.9.9.9:8443", LastUser: me, Token: "other"},
	}

	for _, r := range c.knownRooms {
		if err := c.userCacheNamespace(r, me.ID).SaveRecord("paper", []byte("words")); err != nil {
			t.Fatal(err)
		}
	}

	if err := c.wipeSiblingRooms(c.knownRooms[0], "now"); err != nil {
		t.Fatal(err)
	}

	for _, r := range c.knownRooms[1:] {
		stays := r.ID == "of-another-office"
		if left := c.userCacheNamespace(r, me.ID).RecordNames(""); (len(left) > 0) != stays || (r.Token != "") != stays {
			t.Errorf("%s: %v, signed in as %q", r.ID, left, r.Token)
		}
	}
}
