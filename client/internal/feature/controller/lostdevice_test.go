//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// A device is signed out remotely while it has an unsent command. If the device was reported lost, it wipes all data
// when it reconnects. If only the PIN was changed, it keeps the command until the same user signs in.
func TestSignOutOfOfflineDevice(t *testing.T) {
	const newPIN = "904417"
	for _, lost := range []bool{true, false} {
		t.Run(map[bool]string{true: "lost", false: "new PIN"}[lost], func(t *testing.T) {
			r := servertest.New(t)
			secretary := startDevice(t, t.TempDir())
			dir := t.TempDir()
			secretary.signIn(r, servertest.Secretary, false)
			m := openTestMeeting(secretary, 2)
			d := startDevice(t, dir)
			d.signIn(r, servertest.Delegate, false)
			d.Device.OpenMeeting(m.id)
			d.waitFor("on the device", func() bool { return d.Agenda.Meeting(m.id).Status.CachedDocuments == 1 })
			r.Stop()
			d.waitFor("offline", func() bool { return d.Device.SessionView().ConnState == session.ConnOffline })
			d.mustSucceed(d.Device.Submit(m.id, meeting.RequestPresenter{Item: d.currentItem(m.id)}))
			d.Device.Close()
			if countCachedPages(t, dir) == 0 {
				t.Fatal("an offline device has no page count")
			}

			r.Start()
			secretary.waitFor("back", func() bool { return secretary.Device.SessionView().ConnState == session.ConnLive })
			found := listSignedInDevices(t, secretary)
			errs := make(chan error, 1)

			pin := servertest.PIN
			if lost {
				secretary.Device.Send(
					protocol.ReportDeviceLost.At(string(servertest.Delegate), found[0].ID).Call,
					nil,
					func(err error) { errs <- err },
				)
			} else {
				pin = newPIN
				secretary.RoomAdmin.SetPIN(servertest.Delegate, "", pin, func(err error) { errs <- err })
			}

			secretary.mustSucceed(<-errs)

			d = startDevice(t, dir)
			d.waitFor("signed out", func() bool { return d.Device.Stage() == device.StageSignIn && len(d.Device.SignIn().People) > 0 })
			if want := map[bool]string{true: "reported_lost", false: "signed_out"}[lost]; d.Device.SignIn().ErrorCode != want {
				t.Errorf("it says %q, want %q", d.Device.SignIn().ErrorCode, want)
			}
			if n := countCachedPages(t, dir); n != 0 {
				t.Errorf("%d pages stay", n)
			}

			secretary.waitFor("the desk sees that it wiped", func() bool { return len(listSignedInDevices(t, secretary)) == 0 })
			d.Device.SignInAs(servertest.Delegate, pin, false)
			d.waitFor("inside", func() bool { return d.Device.Stage() == device.StageSignedIn })
			d.Device.OpenMeeting(m.id)
			d.waitFor("all there", func() bool {
				return d.Device.SessionView().ConnState == session.ConnLive &&
					d.Agenda.Meeting(m.id).Status.CachedDocuments == 1 &&
					d.Votes.CountUnsent().OtherCommandCount == 0
			})

			n := len(d.Device.SessionView().Meetings[m.id].Contents[m.item].PresenterRequests)
			if n != map[bool]int{true: 0, false: 1}[lost] {
				t.Errorf("%d requests to present", n)
			}
		})
	}
}

func listSignedInDevices(t *testing.T, secretary *testDevice) []protocol.SignedInDevice {
	t.Helper()
	type answer struct {
		found []protocol.SignedInDevice
		err   error
	}
	answers := make(chan answer, 1)
	fetch(
		secretary,
		protocol.ListPersonDevices.At(string(servertest.Delegate)),
		func(found protocol.Devices, err error) { answers <- answer{found.Devices, err} },
	)

	a := <-answers
	secretary.mustSucceed(a.err)
	return a.found
}
