//go:build !js

package controller

import (
	"bytes"
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
)

// startWebDevice starts a device like the web client, with one fixed room.
func startWebDevice(t *testing.T, dir, home string, resumed bool) *testDevice {
	t.Helper()
	return startDeviceWith(t, device.Options{Dir: dir, HomeURL: home, Resumed: resumed}, nil)
}

func (d *testDevice) signInToHomeRoom(shared bool) {
	d.t.Helper()
	d.waitFor("sign-in", func() bool { return d.Stage() == device.StageSignIn && len(d.SignIn().People) > 0 })
	d.SignInAs(servertest.Delegate, servertest.PIN, shared)
	d.waitFor("live", func() bool { return d.Meetings().Status.Link == session.Live && d.Meetings().Loaded })
}

func TestReloadedPageIsSignedInOffline(t *testing.T) {
	room, dir := servertest.New(t), t.TempDir()
	d := startWebDevice(t, dir, room.URL, false)
	d.signInToHomeRoom(false)
	d.Close()
	room.Stop()
	d = startWebDevice(t, dir, room.URL, false)
	if d.Stage() != device.StageSignedIn || d.Meetings().Me.ID != servertest.Delegate || !d.Meetings().Loaded {
		t.Errorf("without the network: %s, %+v", d.Stage(), d.Meetings().Me)
	}
	room.Start()
	d.waitFor("live again", func() bool { return d.Meetings().Status.Link == session.Live })
}

func TestSharedWebDeviceResumesOnlySameTab(t *testing.T) {
	room, dir := servertest.New(t), t.TempDir()
	d := startWebDevice(t, dir, room.URL, false)
	d.signInToHomeRoom(true)
	d.waitFor("something is kept", func() bool { return len(d.CurrentLogin().Area.Records("")) > 0 })
	// The page closes without signing out.
	next := startWebDevice(t, dir, room.URL, true)
	if next.Stage() != device.StageSignedIn || len(next.CurrentLogin().Area.Records("")) == 0 {
		t.Fatalf("the same tab: %s, or nothing is kept", next.Stage())
	}
	area := next.CurrentLogin().Area
	other := startWebDevice(t, dir, room.URL, false)
	area.Refresh()
	if left := area.Records(""); other.Stage() == device.StageSignedIn || len(left) != 0 {
		t.Errorf("another tab: %s, %v", other.Stage(), left)
	}
}

// The sign-out survives a restart and reaches the server later.
func TestWebSignOutWorksOffline(t *testing.T) {
	t.Parallel()
	room, dir := servertest.New(t), t.TempDir()
	d := startWebDevice(t, dir, room.URL, false)
	d.signInToHomeRoom(false)
	room.Stop()
	d.SignOut()
	if d.Stage() != device.StageSignIn {
		t.Errorf("signed out: %s", d.Stage())
	}
	d.Close()
	d = startWebDevice(t, dir, room.URL, false)
	if d.Stage() != device.StageSignIn {
		t.Errorf("the next start: %s", d.Stage())
	}
	leaves := func() bool {
		rooms, _ := d.DeviceCache().Load("rooms")
		return bytes.Contains(rooms, []byte(`"leave":true`))
	}
	if !leaves() {
		t.Error("nobody will tell the server")
	}
	room.Start()
	d.waitFor("the server was told", func() bool { return d.Stage() == device.StageSignIn && len(d.SignIn().People) > 0 && !leaves() })
	d.signInToHomeRoom(false)
}

func TestSignOutInOtherTabKeepsOnlyUnsentData(t *testing.T) {
	room, dir := servertest.New(t), t.TempDir()
	one := startWebDevice(t, dir, room.URL, false)
	one.signInToHomeRoom(false)
	two := startWebDevice(t, dir, room.URL, false)
	two.waitFor("live", func() bool { return two.Meetings().Status.Link == session.Live })
	area := two.CurrentLogin().Area
	unsent := session.RecordOutbox + "/two"
	done := `{"format":1,"person":"` + servertest.Delegate + `","pending":[{"id":"k","stream":"meeting/m","body":{},"acked":true,"settled":true}]}`
	for name, data := range map[string]string{unsent: "a wish", session.RecordOutbox + "/three": done} {
		if err := area.Save(name, []byte(data)); err != nil {
			t.Fatal(err)
		}
	}
	one.SignOut()
	two.waitFor("signed out, too", func() bool { return two.Stage() == device.StageSignIn && len(two.SignIn().People) > 0 })
	if got := area.Records(""); !slices.Equal(got, []string{unsent}) {
		t.Errorf("on the device: %v", got)
	}
}

// This includes unsent commands.
func TestLostDeviceWipesAllTabs(t *testing.T) {
	room, dir := servertest.New(t), t.TempDir()
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(room, servertest.Secretary, false)
	one := startWebDevice(t, dir, room.URL, false)
	one.signInToHomeRoom(false)
	two := startWebDevice(t, dir, room.URL, false)
	two.waitFor("live", func() bool { return two.Meetings().Status.Link == session.Live })
	area := two.CurrentLogin().Area
	if err := area.Save(session.RecordOutbox+"/two", []byte("a wish")); err != nil {
		t.Fatal(err)
	}
	codes := make(chan string, 1)
	secretary.ReportDeviceLost(servertest.Delegate, devicesOf(t, secretary)[0].ID, func(code string) { codes <- code })
	secretary.mustSucceed(<-codes)
	for _, tab := range []*testDevice{one, two} {
		tab.waitFor("signed out", func() bool { return tab.Stage() == device.StageSignIn && len(tab.SignIn().People) > 0 })
		if code := tab.SignIn().Code; code != "reported_lost" {
			t.Errorf("it says %q", code)
		}
	}
	area.Refresh()
	if got := area.Records(""); len(got) != 0 {
		t.Errorf("on the device: %v", got)
	}
}
