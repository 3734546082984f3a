package signinscreen_test

import (
	"net/url"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"github.com/pquerna/otp/totp"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

const newPassword = "mùa thu 4938"

// submit fills the fields of a step in order, and continues.
func submit(w *apptest.Window, texts ...string) {
	w.T.Helper()
	fields := apptest.FindAll[*input.TextField](w)
	if len(fields) != len(texts) {
		w.T.Fatalf("%d fields among %q", len(fields), w.Texts())
	}

	for i, text := range texts {
		fields[i].SetText(text)
	}
	w.Tap(i18n.T("signin.continue"))
}

// openWithHiddenNames shows the sign-in of a room with a stricter profile.
func openWithHiddenNames(r *apptest.Room, profile security.Profile) *apptest.Window {
	r.ChangeRoster(roster.SetProfile{Profile: profile})
	return openSignIn(r)
}

func typeName(w *apptest.Window, name string) {
	w.T.Helper()
	submit(w, name)
	w.Tap(i18n.T("signin.own"))
}

func TestAdministratorSignsInWithTypedNameAndSetsUpPasswordAndTOTP(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithHiddenNames(r, security.Level2)
		w.CheckLayouts("typed-name", func() {})
		w.ExpectNoText(memberName)

		typeName(w, "tran thu van ")
		w.Tap(i18n.T("signin.use_password"))
		submit(w, servertest.PIN)
		w.ExpectText(i18n.T("signin.change_password"))
		w.PressKey(fyne.KeyEscape)
		w.ExpectText(i18n.T("signin.use_pin"))

		submit(w, servertest.PIN)
		r.TakeRequests()
		submit(w, newPassword, "mùa thu 4939")
		if !w.Shows(i18n.T("signin.pins_differ")) || triedToSignIn(r) {
			r.T.Error("two different passwords are not refused on the device")
		}

		submit(w, newPassword, newPassword)
		w.CheckLayouts("totp-setup", func() {})
		uri, err := url.Parse(w.Controller.Device.SignIn().Step.Detail)
		r.Must(err)
		secret := uri.Query().Get("secret")
		w.ExpectText(secret[:4] + " " + secret[4:8])

		code, err := totp.GenerateCode(secret, r.Now())
		r.Must(err)
		submit(w, code)
		w.CheckLayouts("recovery-codes", func() {})
		w.ExpectText(strings.Fields(w.Controller.Device.SignIn().Step.Detail)...)

		w.Tap(i18n.T("signin.recovery_codes_saved"))
		expectStage(w, device.StageSignedIn)
	})
}

func TestFirstSignInNeedsAStrongNewPIN(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithHiddenNames(r, security.Level2)
		typeName(w, memberName)
		enterPIN(w, servertest.PIN)

		submit(w, "123456", "123456")
		w.CheckLayouts("new-pin", func() {})
		w.ExpectText(i18n.Refusal("weak_pin"))

		submit(w, "493817", "493817")
		expectStage(w, device.StageSignedIn)
	})
}

func TestUnapprovedDeviceShowsItsCode(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openWithHiddenNames(r, security.Level3)
		typeName(w, memberName)
		enterPIN(w, servertest.PIN)

		w.CheckLayouts("device-pending", func() {})
		w.ExpectText(i18n.Refusal(protocol.CodeDevicePending), w.Controller.Device.SignIn().Step.Detail)
	})
}

func TestIdleLockHidesScreensAndDialogs(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w, leaveIdle := r.OpenWithIdleLock(apptest.Member)
		w.Go(route.Meeting{ID: apptest.MeetingID})
		w.Go(route.InvitationReply{Meeting: apptest.MeetingID})

		leaveIdle()
		w.ExpectText(i18n.T("signin.locked_help"), memberName)
		w.ExpectNoText(apptest.MeetingTitle)
		if w.PageCount() != 1 {
			r.T.Errorf("%d pages are open", w.PageCount())
		}

		w.CheckLayouts("locked", func() {})
		enterPIN(w, servertest.PIN)
		expectStage(w, device.StageSignedIn)
	})
}
