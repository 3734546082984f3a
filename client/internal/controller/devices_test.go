//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// The device's cached data is not wiped.
func TestSecretarySignsOutDevice(t *testing.T) {
	r := servertest.New(t)
	secretary, dir := startDevice(t, t.TempDir()), t.TempDir()
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.OpenMeeting(m.id)
	d.waitFor("on the device", func() bool { return d.Meeting(m.id).Status.Ready == 1 })

	type answer struct {
		found protocol.AllDevices
		code  string
	}
	answers := make(chan answer, 1)
	secretary.AllDevices(func(found protocol.AllDevices, code string) { answers <- answer{found, code} })
	all := <-answers
	secretary.mustSucceed(all.code)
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
	secretary.SignOutDevice(servertest.Delegate, his.ID, func(code string) { codes <- code })
	secretary.mustSucceed(<-codes)
	d.waitFor("signed out", func() bool { return d.Stage() == device.StageSignIn && len(d.SignIn().People) > 0 })
	if countCachedPages(t, dir) == 0 {
		t.Error("what he had read is gone")
	}
	d.SignInAs(servertest.Delegate, servertest.PIN, false)
	d.waitFor("inside", func() bool { return d.Stage() == device.StageSignedIn && d.SessionView().ConnState == session.Live })
}
