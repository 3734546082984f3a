package settingsscreen_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

const newPIN = "482913"

func fillPINs(w *apptest.Window, old, next, again string) {
	w.T.Helper()
	w.Fill(i18n.T("signin.old_pin"), old)
	w.Fill(i18n.T("signin.new_pin"), next)
	w.Fill(i18n.T("signin.new_pin_again"), again)
}

func takePINRequests(r *apptest.Room) int {
	return len(slices.DeleteFunc(r.TakeRequests(), func(request string) bool { return request != "PUT /v1/people/member/pin" }))
}

// The page does not send invalid input, and keeps the input after a refusal. On success it closes with a confirmation.
func TestChangeOwnPIN(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member, apptest.Phone)
		tapInAccountMenu(w, "signin.change_pin")
		for _, c := range [][3]string{{"", newPIN, newPIN}, {servertest.PIN, "4829", "4829"}, {servertest.PIN, newPIN, "482914"}} {
			fillPINs(w, c[0], c[1], c[2])
			w.Tap(i18n.T("common.save"))
		}

		w.ExpectText(i18n.T("signin.pins_differ"))
		if n := takePINRequests(r); n > 0 {
			r.T.Fatalf("%d requests with invalid input", n)
		}

		fillPINs(w, "111222", newPIN, newPIN)
		r.Stall()
		w.Tap(i18n.T("common.save"))
		w.Field(i18n.T("signin.new_pin_again")).Focusable().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		r.Reconnect()
		w.ExpectText(i18n.Refusal(protocol.CodeWrongPIN))
		if n := takePINRequests(r); n != 1 {
			r.T.Errorf("%d requests, want only the first", n)
		}

		w.Act(func() { i18n.SetLanguage(i18n.English) })
		if got := w.Field(i18n.T("signin.new_pin")).Text(); got != newPIN {
			r.T.Errorf("after a refusal and a language change, the new PIN is %q", got)
		}

		w.Fill(i18n.T("signin.old_pin"), servertest.PIN)
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("signin.pin_changed"))
		if w.PageCount() != 1 {
			r.T.Error("the page stays open")
		}

		_, _, err := r.Services().Accounts.SignIn(r.T.Context(), apptest.Member, newPIN, protocol.Device{ID: "phone"}, "10.0.0.1")
		r.Must(err)
	})
}

func TestPINResetIsShownOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Must(r.Services().Accounts.ResetSecret(r.T.Context(), apptest.Member, servertest.PIN, r.Roster().People[apptest.Secretary]))
		w := r.Open(apptest.Member, apptest.Phone)
		w.Act(w.Shell.Update)
		w.ExpectText(i18n.T("signin.reset_by", "Trần Thu Vân", "08:00", i18n.FormatDate(apptest.StartTime)))

		w.Tap(i18n.T("signin.reset_seen"))
		w.ExpectNoText(i18n.T("signin.reset_title"))
	})
}

func TestChangePINLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member)
		w.CheckLayouts("own-pin", func() { tapInAccountMenu(w, "signin.change_pin") })
	})
}
