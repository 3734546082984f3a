//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// When a secretary signs out a user's device remotely, the device keeps its cached data.
func TestSecretarySignsOutDevice(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	dir := t.TempDir()
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("on the device", func() bool { return d.Agenda.Meeting(m.id).Status.CachedDocuments == 1 })

	type answer struct {
		found protocol.AllDevices
		err   error
	}
	answers := make(chan answer, 1)
	fetch(secretary, protocol.ListDevices.At(), func(found protocol.AllDevices, err error) { answers <- answer{found, err} })
	all := <-answers
	secretary.mustSucceed(all.err)

	var his protocol.DeviceState
	for _, one := range all.found.Devices {
		if one.Person == servertest.Delegate {
			his = one
		}
	}

	if len(all.found.Devices) != 2 || !his.Online || his.Current {
		t.Fatalf("%+v", all.found)
	}

	errs := make(chan error, 1)
	secretary.Device.Send(protocol.SignOutDevice.At(string(servertest.Delegate), his.ID).Call, nil, func(err error) { errs <- err })
	secretary.mustSucceed(<-errs)
	d.waitFor("signed out", func() bool { return d.Device.Stage() == device.StageSignIn && len(d.Device.SignIn().People) > 0 })
	if countCachedPages(t, dir) == 0 {
		t.Error("the user's cached data was deleted")
	}

	d.Device.SignInAs(servertest.Delegate, servertest.PIN, false)
	d.waitFor("inside", func() bool {
		return d.Device.Stage() == device.StageSignedIn && d.Device.SessionView().ConnState == session.ConnLive
	})
}
