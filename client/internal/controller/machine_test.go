//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// A secretary sees who is connected, and signs a device out: what is on it stays for its person.
func TestADeviceIsSignedOutByTheDesk(t *testing.T) {
	r := servertest.New(t)
	desk, dir := start(t, t.TempDir()), t.TempDir()
	desk.enter(r, servertest.Secretary, false)
	m := prepare(desk, 2)
	d := start(t, dir)
	d.enter(r, servertest.Delegate, false)
	d.OpenMeeting(m.id)
	d.until("on the device", func() bool { return d.Meeting(m.id).Status.Ready == 1 })

	type answer struct {
		found protocol.AllDevices
		code  string
	}
	answers := make(chan answer, 1)
	desk.AllDevices(func(found protocol.AllDevices, code string) { answers <- answer{found, code} })
	all := <-answers
	desk.ok(all.code)
	var his protocol.DeviceState
	for _, one := range all.found.Devices {
		if one.Person == servertest.Delegate {
			his = one
		}
	}
	if len(all.found.Devices) != 2 || !his.Online || his.Current {
		t.Fatalf("%+v", all.found)
	}
	codes := make(chan string, 1)
	desk.SignOutDevice(servertest.Delegate, his.ID, func(code string) { codes <- code })
	desk.ok(<-codes)
	d.until("signed out", func() bool { return d.Stage() == device.StageSignIn && len(d.SignIn().People) > 0 })
	if pages(t, dir) == 0 {
		t.Error("what he had read is gone")
	}
	d.SignInAs(servertest.Delegate, servertest.PIN, false)
	d.until("inside", func() bool { return d.Stage() == device.StageInside && d.Seen().Link == session.Live })
}
