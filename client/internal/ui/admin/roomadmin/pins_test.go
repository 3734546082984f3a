package roomadmin_test

import (
	"bytes"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// shownDigits returns the PIN or the admission code that the window shows, in groups of three digits.
func shownDigits(w *apptest.Window) string {
	w.T.Helper()
	texts := w.Texts()
	at := slices.IndexFunc(texts, regexp.MustCompile(`^\d{3}( \d{3})+$`).MatchString)
	if at < 0 {
		w.T.Fatalf("no code among %q", texts)
	}
	return texts[at]
}

func acceptsPIN(r *apptest.Room, person meeting.PersonID, pin string) bool {
	pin = strings.ReplaceAll(pin, " ", "")
	_, _, err := r.Services().Accounts.SignIn(r.T.Context(), person, pin, protocol.Device{ID: "check"}, "192.168.1.20")
	return err == nil
}

func expectPIN(r *apptest.Room, person meeting.PersonID, pin string) {
	r.T.Helper()
	if !acceptsPIN(r, person, pin) {
		r.T.Errorf("%s cannot sign in with %s", person, pin)
	}
}

func expectOnePDF(r *apptest.Room, files []apptest.File) {
	r.T.Helper()
	if len(files) != 1 || !bytes.HasPrefix(files[0].Data, []byte("%PDF")) {
		r.T.Errorf("%d files, want one PDF", len(files))
	}
}

// resetPINs gives some people new PINs from the roster.
func resetPINs(w *apptest.Window, names ...string) {
	w.TapAction(i18n.T("pins.title"))
	w.TickRows(names...)
	w.Tap(i18n.N("pins.give_to", len(names)))
	w.Tap(i18n.T("pins.give"))
}

// failPINOf breaks the connection of each request that sets one person's PIN, after a delay.
func failPINOf(r *apptest.Room, person string, delay time.Duration) {
	r.Intercept(protocol.SetPIN, func(reply http.ResponseWriter, request *http.Request) {
		if request.PathValue("person") == person {
			time.Sleep(delay)
			panic(http.ErrAbortHandler)
		}
		r.Handler().ServeHTTP(reply, request)
	})
}

// The user must confirm the PIN reset, and must confirm leaving the page before the PIN printouts are saved.
func TestBulkPINReset(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		const others = 6
		w := r.OpenSection("people")
		w.TapAction(i18n.T("pins.title"))
		picker, _ := w.TableRow(reporterName)
		if slices.ContainsFunc(picker.Rows(), func(row table.Row) bool { return row.ID == apptest.Secretary }) {
			r.T.Error("the user's own PIN can be reset")
		}

		w.Tap(reporterName)
		w.Tap(i18n.N("pins.give_to", 1))
		w.Tap(i18n.T("common.cancel"))
		expectPIN(r, apptest.Reporter, servertest.PIN)

		failPINOf(r, apptest.Member, time.Second)
		r.LoseReplies(protocol.PrintPINHandouts)
		w.Tap(i18n.T("pins.all"))
		w.Tap(i18n.N("pins.give_to", others))
		w.Tap(i18n.T("pins.give"))
		w.ExpectText(i18n.T("pins.done", others-1, others), i18n.T("pins.wait"))
		w.Back()
		w.Tap(i18n.T("desk.stay"))

		r.Wait(10 * time.Second)
		w.ExpectText(i18n.N("pins.failed", 1, memberName, i18n.Refusal("network")))
		if acceptsPIN(r, apptest.Reporter, servertest.PIN) {
			r.T.Error("the old PIN still works")
		}

		r.Intercept(protocol.PrintPINHandouts, nil)
		w.Tap(i18n.T("common.retry"))
		w.Tap(i18n.T("pins.save"))
		expectOnePDF(r, w.Desktop.TakeSaved())
		w.ExpectText(i18n.T("pins.saved"))

		w.Back() // saved, so no confirmation
		expectRoster(w)
	})
}

// The slips go to the printer without being saved first.
func TestPINSlipsPrintDirectly(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("people")
		resetPINs(w, reporterName)
		w.Tap(i18n.T("pins.print"))
		expectOnePDF(r, w.Desktop.TakePrinted())
		expectEqual(r, len(w.Desktop.TakeSaved()), 0)

		w.Back()
		expectRoster(w)
	})
}

// A new PIN signs the person's devices out, so a stray click must not set one.
func TestResetPIN(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openPerson(r, reporterName)
		w.Tap(i18n.T("desk.new_pin"))
		expectPIN(r, apptest.Reporter, servertest.PIN)

		w.Tap(i18n.T("pins.give"))
		expectPIN(r, apptest.Reporter, shownDigits(w))

		w.Tap(i18n.T("common.done"))
		r.Disconnect()
		w.Tap(i18n.T("desk.new_pin"))
		w.Tap(i18n.T("pins.give"))
		w.ExpectText(i18n.Refusal("network"))
	})
}

func TestChosenPINIsNotStoredInADraft(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openPerson(r, reporterName)
		w.Tap(i18n.T("desk.choose_pin"))
		w.Fill(i18n.T("signin.pin"), "918273")

		w.Restart()
		w.Go(route.Administration{Section: "people"})
		w.PressCell(reporterName, 0)
		w.Tap(i18n.T("desk.choose_pin"))
		if w.Field(i18n.T("signin.pin")).Text() == "918273" {
			r.T.Error("the PIN came back from a draft")
		}

		w.Fill(i18n.T("signin.pin"), "730 281")
		w.Tap(i18n.T("common.save"))
		expectPIN(r, apptest.Reporter, servertest.PIN) // a PIN has only digits

		w.Fill(i18n.T("signin.pin"), "730281")
		w.Tap(i18n.T("common.save"))
		w.ExpectText("730 281")
		expectPIN(r, apptest.Reporter, "730281")
	})
}
