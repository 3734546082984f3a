//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// A device that is away with a wish that was not sent, and is signed out meanwhile: one that is lost drops everything at the next
// contact, and says so; after a new PIN the wish waits for its person.
func TestADeviceIsSignedOutWhileItIsAway(t *testing.T) {
	const newPIN = "904417"
	for _, lost := range []bool{true, false} {
		t.Run(map[bool]string{true: "lost", false: "new PIN"}[lost], func(t *testing.T) {
			r := servertest.New(t)
			desk, dir := start(t, t.TempDir()), t.TempDir()
			desk.enter(r, servertest.Secretary, false)
			m := prepare(desk, 2)
			d := start(t, dir)
			d.enter(r, servertest.Delegate, false)
			d.OpenMeeting(m.id)
			d.until("on the device", func() bool { return d.Meeting(m.id).Status.Ready == 1 })
			r.Stop()
			d.until("offline", func() bool { return d.Seen().Link == session.Offline })
			d.ok(d.AskPresenter(m.id))
			d.Close()
			if pages(t, dir) == 0 {
				t.Fatal("a device that is away has no pages")
			}

			r.Start()
			desk.until("back", func() bool { return desk.Seen().Link == session.Live })
			found := devicesOf(t, desk)
			codes, pin := make(chan string, 1), servertest.PIN
			if lost {
				desk.LoseDevice(servertest.Delegate, found[0].ID, func(code string) { codes <- code })
			} else {
				pin = newPIN
				desk.SetPIN(servertest.Delegate, "", pin, func(code string) { codes <- code })
			}
			desk.ok(<-codes)

			d = start(t, dir)
			d.until("signed out", func() bool { return d.Stage() == device.StageSignIn && len(d.SignIn().People) > 0 })
			if want := map[bool]string{true: "reported_lost", false: "signed_out"}[lost]; d.SignIn().Code != want {
				t.Errorf("it says %q, want %q", d.SignIn().Code, want)
			}
			if n := pages(t, dir); n != 0 {
				t.Errorf("%d pages stay", n)
			}
			desk.until("the desk sees that it wiped", func() bool { return len(devicesOf(t, desk)) == 0 })
			d.SignInAs(servertest.Delegate, pin, false)
			d.until("inside", func() bool { return d.Stage() == device.StageInside })
			d.OpenMeeting(m.id)
			d.until("all there", func() bool {
				return d.Seen().Link == session.Live && d.Meeting(m.id).Status.Ready == 1 && d.Unsent().Wishes == 0
			})
			if n := len(d.Seen().Meetings[m.id].Contents[m.item].PresenterRequests); n != map[bool]int{true: 0, false: 1}[lost] {
				t.Errorf("%d wishes to present", n)
			}
		})
	}
}

func devicesOf(t *testing.T, desk *tester) []protocol.SignedInDevice {
	t.Helper()
	type answer struct {
		found []protocol.SignedInDevice
		code  string
	}
	answers := make(chan answer, 1)
	desk.Devices(servertest.Delegate, func(found []protocol.SignedInDevice, code string) { answers <- answer{found, code} })
	a := <-answers
	desk.ok(a.code)
	return a.found
}
