package roomadmin_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const lostTablet = "Máy tính bảng 3"

// addOfflineDevice signs a person in on a device that then never connects.
func addOfflineDevice(r *apptest.Room, person meeting.PersonID, id, name string) {
	r.T.Helper()
	_, _, err := r.Services().Accounts.SignIn(r.T.Context(), person, servertest.PIN, protocol.Device{ID: id, Name: name}, "192.168.1.20")
	r.Must(err)
}

// Before a device is reported as lost, the user must confirm a dialog that explains the consequences. The user cannot
// report the device that they are using, or a device already reported as lost.
func TestLostDeviceIsReported(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addOfflineDevice(r, apptest.Secretary, "lost", lostTablet)
		w := openPerson(r, secretaryName)
		w.Tap(i18n.T("lost.title"))
		expectNotReportable := func(name string) {
			r.T.Helper()
			w.Tap(name)
			w.ExpectNoText(i18n.T("lost.ask", name))
		}

		w.ExpectText(i18n.T("lost.here"))
		expectNotReportable("Máy tính bảng 12")

		w.Tap(lostTablet)
		w.ExpectText(i18n.T("lost.ask_help", secretaryName))
		w.Tap(i18n.T("lost.report"))
		w.ExpectText(i18n.T("lost.reported"))
		expectNotReportable(lostTablet)
	})
}

func TestSignedOutDeviceCanStillBeReported(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addOfflineDevice(r, apptest.Reporter, "lost", "")
		apptest.Fetch(r, apptest.Secretary, protocol.SetPIN.With(protocol.ChangePINRequest{New: "904417"}, apptest.Reporter))

		w := openPerson(r, reporterName)
		w.Tap(i18n.T("lost.title"))
		w.ExpectText(i18n.T("lost.signed_out"))
		w.Tap(i18n.T("lost.unnamed"))
		w.ExpectText(i18n.T("lost.ask_help", reporterName))
	})
}

func TestAdmissionCodeIsShown(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openPerson(r, reporterName)
		w.Tap(i18n.T("desk.admit"))
		w.ExpectText(i18n.T("desk.admit_of", reporterName))
		expectEqual(r, len(shownDigits(w)), len("480 263 917"))
	})
}
