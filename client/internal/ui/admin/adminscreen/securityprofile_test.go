package adminscreen_test

import (
	"fmt"
	"net/url"
	"testing"

	"github.com/pquerna/otp/totp"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// chooseProfile chooses a stricter profile, and signs in again with a new password and an authenticator app.
func chooseProfile(w *apptest.Window, nameKey string) {
	w.T.Helper()
	w.Tap(i18n.T("security.choose", i18n.T(nameKey)))
	w.ExpectText(i18n.T("security.needs_authenticator"))
	w.Tap(i18n.T("security.change"))

	d := w.Controller.Device
	if d.Stage() != device.StageSignIn || w.Roster().Profile != security.Standard {
		w.T.Fatalf("stage %s with the profile %q, want a sign-in before the change", d.Stage(), w.Roster().Profile)
	}

	w.Act(func() { d.SignInAs(apptest.Secretary, servertest.PIN, false) })
	w.Act(func() { d.ContinueSignIn("mùa xuân 4938") })

	uri, err := url.Parse(d.SignIn().Step.Detail)
	w.Must(err)
	code, err := totp.GenerateCode(uri.Query().Get("secret"), w.Now())
	w.Must(err)
	w.Act(func() { d.ContinueSignIn(code) })
	w.Act(func() { d.ContinueSignIn("") }) // the recovery codes are saved
	w.Reconnect()
}

// addPendingDevice enters the Member's PIN on a new device, which then waits for approval. It returns the code on that device.
func addPendingDevice(r *apptest.Room) (code string) {
	r.T.Helper()
	d := r.NewDevice(func(o *device.Options) { o.DeviceName = "Máy tính Văn phòng" }).Device
	r.Must(d.JoinRoomAtAddress(r.URL + "/join?fp=" + r.Fingerprint.String()))
	r.Wait(0)

	d.SignInWithName("pham van binh", servertest.PIN, false)
	r.Wait(apptest.ActionTime)
	step := d.SignIn().Step
	if step.Kind != protocol.CodeDevicePending {
		r.T.Fatalf("the device does not wait: %+v", d.SignIn())
	}

	return step.Detail
}

func TestStricterProfileLeadsToSignInWithSecondFactor(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("security")
		chooseProfile(w, "security.level2")
		if got := r.Roster().Profile; got != security.Level2 {
			r.T.Errorf("the profile is %q", got)
		}

		show(w, "security")
		w.ExpectText(i18n.T("security.codes_left", 10), i18n.T("security.choose", i18n.T("security.standard")))
	})
}

func TestApproveDevice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("security")
		chooseProfile(w, "security.level3")
		code := addPendingDevice(r)

		show(w, "approvals")
		w.ExpectRow(code, "Máy tính Văn phòng", "Phạm Văn Bình", i18n.T("security.approve"))
		w.ExpectText(i18n.T("security.pending_help"))

		w.PressCell(code, 4)
		w.ExpectRow(code, i18n.T("security.approved"))
		w.ExpectNoText(i18n.T("security.pending_help"))
	})
}

func TestSecurityLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		checkPage(w, "security", "security", nil)

		show(w, "security")
		chooseProfile(w, "security.level3")
		addPendingDevice(r)
		checkPage(w, "approvals", "approvals", nil)

		apptest.Amend(r, protocol.GetSecurity, func(s *protocol.Security) {
			for i := range s.Devices {
				s.Devices[i].Code = fmt.Sprint("3F9A61C", i) // each device makes its own from a random key
			}
		})
		w.Restart(apptest.English, apptest.LargeText)
		show(w, "approvals")
		w.ExpectSnapshot("security-en-200")
	})
}
