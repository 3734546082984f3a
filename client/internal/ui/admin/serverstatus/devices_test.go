package serverstatus_test

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/protocol"
)

const (
	ownDevice = "Máy tính bảng 12" // the name of each window's device
	oldTablet = "Máy tính bảng 3"
)

// checkPage checks the layouts of a section, or of the page that open then leads to.
func checkPage(w *apptest.Window, name, section string, open func()) {
	w.T.Helper()
	w.CheckLayouts(name, func() {
		w.Go(route.Administration{Section: section})
		if open != nil {
			open()
		}
	})
}

// addDevices signs the Reporter in on oldTablet, which it returns, and the Member on a full device without a name that is offline.
func addDevices(r *apptest.Room) *controller.Controller {
	tablet := r.NewDevice(func(o *device.Options) {
		o.DeviceName = oldTablet
		o.ClientVersion = "phonghop 0.0.1"
	})
	r.SignInOn(tablet, apptest.Reporter, false)

	apptest.Fetch(r, apptest.Member, protocol.SendDeviceReport.With(protocol.DeviceReport{Documents: 9, Ready: 4, Full: true}))
	return tablet
}

// The user must confirm before signing a device out or reporting it as lost. Neither action is offered for the device
// that the user is using.
func TestSignOutDevice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		tablet := addDevices(r)
		w := r.OpenSection("devices")
		w.PressCell(ownDevice, 0)
		w.ExpectText(i18n.T("lost.here"))
		w.ExpectNoText(i18n.T("server_status.sign_out"), i18n.T("server_status.lose"))

		w.Back()
		w.PressCell(oldTablet, 0)
		w.Tap(i18n.T("server_status.sign_out"))
		w.ExpectText(i18n.T("server_status.sign_out_ask", oldTablet))
		w.Tap(i18n.T("signin.sign_out"))
		w.ExpectNoText(oldTablet)
		if stage := tablet.Device.Stage(); stage != device.StageSignIn {
			r.T.Errorf("the tablet is at the stage %s", stage)
		}

		reportLost := func() {
			w.Tap(i18n.T("server_status.lose"))
			w.Tap(i18n.T("lost.report"))
		}
		w.PressCell(i18n.T("lost.unnamed"), 0)
		r.Disconnect()
		reportLost()
		w.ExpectText(i18n.Refusal("network"))

		r.Reconnect()
		reportLost()
		w.ExpectText(i18n.T("lost.reported"))
		w.ExpectNoText(i18n.T("server_status.lose"))
	})
}

func TestDeviceSearch(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addDevices(r)
		w := r.OpenSection("devices")
		search := apptest.FindAll[*input.TextField](w)[0]

		w.Act(func() { search.SetText("thu ha") })
		w.ExpectText(oldTablet)
		w.ExpectNoText(ownDevice)

		w.Act(func() { search.SetText("") })
		w.ExpectText(ownDevice)
	})
}

func TestDeviceProblemsAreListedWithAdvice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addDevices(r)
		w := r.OpenSection("devices")
		w.ExpectRow(ownDevice, "Trần Thu Vân", i18n.T("server_status.online"), "")
		w.ExpectRow(oldTablet, "Lê Thu Hà", i18n.T("server_status.other_version"))
		w.ExpectRow(i18n.T("lost.unnamed"), i18n.T("server_status.offline"), i18n.T("server_status.full"))

		w.PressCell(oldTablet, 0)
		w.ExpectText(i18n.T("server_status.app", "0.0.1"), i18n.T("server_status.other_version_do"))
		w.Back()
		w.PressCell(i18n.T("lost.unnamed"), 0)
		w.ExpectText(i18n.T("server_status.documents", "4", "9"), i18n.T("server_status.full_do"))

		checkPage(w, "devices", "devices", nil)
		checkPage(w, "device", "devices", func() { w.PressCell(oldTablet, 0) })
	})
}
