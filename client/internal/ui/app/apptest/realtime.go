package apptest

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/ui/app"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/meeting"
)

const realTimeLimit = 2 * time.Minute

// RealTimeWindow is a tablet for a benchmark, which cannot run in a synctest bubble. Only RunUntil runs its queued work.
type RealTimeWindow struct {
	Shell      *shell.Shell
	Controller *controller.Controller

	tb        testing.TB
	mainQueue chan func()
}

// OpenInRealTime signs a person in to a server on loopback, and returns once the home screen has the list of meetings.
func OpenInRealTime(tb testing.TB, room *servertest.Room, person meeting.PersonID) *RealTimeWindow {
	tb.Helper()
	w := &RealTimeWindow{tb: tb, mainQueue: make(chan func(), 1<<16)}
	tb.Cleanup(mainthread.ReplaceRunner(func(f func()) { w.mainQueue <- f }))

	w.Controller = controller.New(device.Options{
		ClientVersion: "test",
		DeviceName:    "Máy tính bảng 12",
		FindRooms:     func(discovery.RoomProbeFunc) device.RoomFinder { return nil },
	})
	d := w.Controller.Device
	tb.Cleanup(d.Close)

	uitest.App(theme.Options{Mode: theme.Light})
	window := test.NewTempWindow(tb, nil)
	window.Resize(fyne.NewSize(1280, 800))
	preferences := shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 1}
	a := app.Start(w.Controller, window, shell.Options{Preferences: preferences})
	tb.Cleanup(a.Close)
	w.Shell = a.Shell

	if err := d.JoinRoomAtAddress(room.URL + "/join?fp=" + room.Fingerprint.String()); err != nil {
		tb.Fatal(err)
	}
	w.RunUntil(func() bool { return d.Stage() == device.StageSignIn })

	d.SignInAs(person, servertest.PIN, false)
	w.RunUntil(func() bool { return w.Controller.Agenda.Meetings().Loaded })

	return w
}

// RunUntil runs the window's work until isDone reports true and nothing has been queued for a moment. It fails after two minutes.
func (w *RealTimeWindow) RunUntil(isDone func() bool) {
	w.tb.Helper()
	timeout := time.After(realTimeLimit)
	for {
		select {
		case f := <-w.mainQueue:
			f()
		case <-time.After(100 * time.Millisecond):
			if isDone() {
				return
			}
		case <-timeout:
			w.tb.Fatal("the window does not reach the expected state")
		}
	}
}

// Await is like RunUntil, but runs no work, so that the next update finds the change.
func (w *RealTimeWindow) Await(isDone func() bool) {
	w.tb.Helper()
	deadline := time.Now().Add(realTimeLimit)
	for !isDone() {
		if time.Now().After(deadline) {
			w.tb.Fatal("the device does not reach the expected state")
		}
		time.Sleep(time.Millisecond)
	}
}
