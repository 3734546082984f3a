//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// A device has an unsent command while it is signed out remotely. If reported lost, it wipes everything on reconnect.
// After a PIN change, the command waits for its user.
func TestSignOutOfOfflineDevice(t *testing.T) {
	const newPIN = "904417"
	for _, lost := range []bool{true, false} {
		t.Run(map[bool]string{true: "lost", false: "new PIN"}[lost], func(t *testing.T) {
			r := servertest.New(t)
			secretary, dir := startDevice(t, t.TempDir()), t.TempDir()
			secretary.signIn(r, servertest.Secretary, false)
			m := openTestMeeting(secretary, 2)
			d := startDevice(t, dir)
			d.signIn(r, servertest.Delegate, false)
			d.OpenMeeting(m.id)
			d.waitFor("on the device", func() bool { return d.Meeting(m.id).Status.Ready == 1 })
			r.Stop()
			d.waitFor("offline", func() bool { return d.SessionView().ConnState == session.Offline })
			d.mustSucceed(d.RequestPresenter(m.id))
			d.Close()
			if countCachedPages(t, dir) == 0 {
				t.Fatal("a device that is away has no pages")
			}

			r.Start()
			secretary.waitFor("back", func() bool { return secretary.SessionView().ConnState == session.Live })
			found := devicesOf(t, secretary)
			codes, pin := make(chan string, 1), servertest.PIN
			if lost {
				secretary.ReportDeviceLost(servertest.Delegate, found[0].ID, func(code string) { codes <- code })
			} else {
				pin = newPIN
				secretary.SetPIN(servertest.Delegate, "", pin, func(code string) { codes <- code })
			}
			secretary.mustSucceed(<-codes)

			d = startDevice(t, dir)
			d.waitFor("signed out", func() bool { return d.Stage() == device.StageSignIn && len(d.SignIn().People) > 0 })
			if want := map[bool]string{true: "reported_lost", false: "signed_out"}[lost]; d.SignIn().Code != want {
				t.Errorf("it says %q, want %q", d.SignIn().Code, want)
			}
			if n := countCachedPages(t, dir); n != 0 {
				t.Errorf("%d pages stay", n)
			}
			secretary.waitFor("the desk sees that it wiped", func() bool { return len(devicesOf(t, secretary)) == 0 })
			d.SignInAs(servertest.Delegate, pin, false)
			d.waitFor("inside", func() bool { return d.Stage() == device.StageSignedIn })
			d.OpenMeeting(m.id)
			d.waitFor("all there", func() bool {
				return d.SessionView().ConnState == session.Live && d.Meeting(m.id).Status.Ready == 1 && d.Unsent().Commands == 0
			})
			if n := len(d.SessionView().Meetings[m.id].Contents[m.item].PresenterRequests); n != map[bool]int{true: 0, false: 1}[lost] {
				t.Errorf("%d wishes to present", n)
			}
		})
	}
}

func devicesOf(t *testing.T, secretary *testDevice) []protocol.SignedInDevice {
	t.Helper()
	type answer struct {
		found []protocol.SignedInDevice
		code  string
	}
	answers := make(chan answer, 1)
	secretary.Devices(servertest.Delegate, func(found []protocol.SignedInDevice, code string) { answers <- answer{found, code} })
	a := <-answers
	secretary.mustSucceed(a.code)
	return a.found
}
