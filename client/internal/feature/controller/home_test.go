//go:build !js

package controller

import (
	"bytes"
	"os"
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// startWebDevice starts a device like the web client, with one fixed room.
func startWebDevice(t *testing.T, dir, homeURL string, resumed bool) *testDevice {
	t.Helper()
	return startDeviceWith(
		t,
		device.Options{CacheDir: dir, HomeURL: homeURL, IsResumedTab: resumed, TabKeyStore: tabKeyFile(dir + "-tab")},
		nil,
	)
}

// tabKeyFile is a device.TabKeyStore in a file.
type tabKeyFile string

func (f tabKeyFile) Save(key []byte) { _ = os.WriteFile(string(f), key, 0o600) }

func (f tabKeyFile) Load() []byte {
	key, _ := os.ReadFile(string(f))
	return key
}

func (d *testDevice) signInToHomeRoom(sharedDevice bool) {
	d.t.Helper()
	d.waitFor("sign-in", func() bool { return d.Device.Stage() == device.StageSignIn && len(d.Device.SignIn().People) > 0 })
	d.Device.SignInAs(servertest.Delegate, servertest.PIN, sharedDevice)
	d.waitFor("live", func() bool {
		return d.Agenda.Meetings().Status.ConnState == session.ConnLive && d.Agenda.Meetings().Loaded
	})
}

func TestReloadedPageIsSignedInOffline(t *testing.T) {
	room := servertest.New(t)
	dir := t.TempDir()
	d := startWebDevice(t, dir, room.URL, false)
	d.signInToHomeRoom(false)
	d.Device.Close()
	room.Stop()

	d = startWebDevice(t, dir, room.URL, false)
	if d.Device.Stage() != device.StageSignedIn || d.Agenda.Meetings().Me.ID != servertest.Delegate || !d.Agenda.Meetings().Loaded {
		t.Errorf("without the network: %s, %+v", d.Device.Stage(), d.Agenda.Meetings().Me)
	}

	room.Start()
	d.waitFor("live again", func() bool { return d.Agenda.Meetings().Status.ConnState == session.ConnLive })
}

func TestSharedBrowserStaysSignedInOnlyInSameTab(t *testing.T) {
	room := servertest.New(t)
	dir := t.TempDir()
	d := startWebDevice(t, dir, room.URL, false)
	d.signInToHomeRoom(true)
	d.waitFor("something is kept", func() bool { return len(d.Device.CurrentLogin().UserCache.RecordNames("meeting-list")) > 0 })

	// The page closes without signing out. A test device has no cookie, so a running server would sign it out.
	room.Stop()
	next := startWebDevice(t, dir, room.URL, true)
	if next.Device.Stage() != device.StageSignedIn || len(next.Device.CurrentLogin().UserCache.RecordNames("")) == 0 {
		t.Fatalf("the same tab: %s, or nothing is cached", next.Device.Stage())
	}
	if !next.Agenda.Meetings().Loaded {
		t.Error("the same tab cannot read the cache")
	}
	if other := startWebDevice(t, dir, room.URL, false); other.Device.Stage() == device.StageSignedIn {
		t.Error("another tab is signed in")
	}
}

// A sign-out made offline survives a restart and reaches the server later.
func TestWebSignOutWorksOffline(t *testing.T) {
	t.Parallel()
	room := servertest.New(t)
	dir := t.TempDir()
	d := startWebDevice(t, dir, room.URL, false)
	d.signInToHomeRoom(false)
	room.Stop()
	d.Device.SignOut()
	if d.Device.Stage() != device.StageSignIn {
		t.Errorf("signed out: %s", d.Device.Stage())
	}

	d.Device.Close()
	d = startWebDevice(t, dir, room.URL, false)
	if d.Device.Stage() != device.StageSignIn {
		t.Errorf("the next start: %s", d.Device.Stage())
	}

	leaves := func() bool {
		rooms, _ := d.Device.DeviceCache().LoadRecord("rooms")
		return bytes.Contains(rooms, []byte(`"sign_out_pending":true`))
	}
	if !leaves() {
		t.Error("no sign-out is pending for the server")
	}

	room.Start()
	d.waitFor("the server was told", func() bool {
		return d.Device.Stage() == device.StageSignIn && len(d.Device.SignIn().People) > 0 && !leaves()
	})
	d.signInToHomeRoom(false)
}

func TestSignOutInOtherTabKeepsOnlyUnsentData(t *testing.T) {
	room := servertest.New(t)
	dir := t.TempDir()
	one := startWebDevice(t, dir, room.URL, false)
	one.signInToHomeRoom(false)
	two := startWebDevice(t, dir, room.URL, false)
	two.waitFor("live", func() bool { return two.Agenda.Meetings().Status.ConnState == session.ConnLive })

	area := two.Device.CurrentLogin().UserCache
	unsent := session.OutboxRecordName + "/two"
	done := `{"format_version":1,"person":"` + servertest.Delegate + `","pending":[{"id":"k","stream":"meeting/m","body":{},"acked":true,"completed":true}]}`
	for name, data := range map[string]string{unsent: "a wish", session.OutboxRecordName + "/three": done} {
		if err := area.SaveRecord(name, []byte(data)); err != nil {
			t.Fatal(err)
		}
	}

	one.Device.SignOut()
	two.waitFor("signed out, too", func() bool { return two.Device.Stage() == device.StageSignIn && len(two.Device.SignIn().People) > 0 })
	if got := area.RecordNames(""); !slices.Equal(got, []string{unsent}) {
		t.Errorf("on the device: %v", got)
	}
}

// When a device is reported to the server as lost, the data of all its browser tabs is wiped, including unsent
// commands.
func TestDeviceReportedLostErasesDataInAllTabs(t *testing.T) {
	room := servertest.New(t)
	dir := t.TempDir()
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(room, servertest.Secretary, false)
	one := startWebDevice(t, dir, room.URL, false)
	one.signInToHomeRoom(false)
	two := startWebDevice(t, dir, room.URL, false)
	two.waitFor("live", func() bool { return two.Agenda.Meetings().Status.ConnState == session.ConnLive })

	area := two.Device.CurrentLogin().UserCache
	if err := area.SaveRecord(session.OutboxRecordName+"/two", []byte("a wish")); err != nil {
		t.Fatal(err)
	}

	errs := make(chan error, 1)
	secretary.Device.Send(
		protocol.ReportDeviceLost.At(string(servertest.Delegate), listSignedInDevices(t, secretary)[0].ID).Call,
		nil,
		func(err error) { errs <- err },
	)

	secretary.mustSucceed(<-errs)
	for _, tab := range []*testDevice{one, two} {
		tab.waitFor("signed out", func() bool { return tab.Device.Stage() == device.StageSignIn && len(tab.Device.SignIn().People) > 0 })
		if code := tab.Device.SignIn().ErrorCode; code != "reported_lost" {
			t.Errorf("it says %q", code)
		}
	}

	area.ReloadRecords()
	if got := area.RecordNames(""); len(got) != 0 {
		t.Errorf("on the device: %v", got)
	}
}
