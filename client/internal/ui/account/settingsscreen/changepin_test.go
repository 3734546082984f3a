package settingsscreen

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

// The screen does not send invalid input. If the server refuses, it shows the error and keeps the input. On success it
// closes and shows a confirmation.
func TestChangeOwnPIN(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.OpenSettings()
	s.Push(newChangePINPage(screensUnderTest(s)))

	v := s.TopView().(*changePINPage)
	for _, c := range [][3]string{{"", "482913", "482913"}, {"111222", "4829", "4829"}, {"111222", "482913", "482914"}} {
		v.oldPINField.SetText(c[0])
		v.newPINField.SetText(c[1])
		v.confirmField.SetText(c[2])
		v.submit()
	}

	if len(s.Fake.RequestedPINChanges) > 0 {
		t.Fatalf("PIN changes = %q", s.Fake.RequestedPINChanges)
	}

	v.confirmField.SetText("482913")
	v.submit()
	v.submit() // the response is still pending

	me := string(s.Fake.MeetingsView.Me.ID)
	if len(s.Fake.RequestedPINChanges) != 1 || s.Fake.RequestedPINChanges[0] != me+" 111222 482913" {
		t.Fatalf("PIN changes = %q", s.Fake.RequestedPINChanges)
	}

	s.Fake.OnPINResult(device.NewError("wrong_pin"))
	for s.RunOneQueuedFunc(50 * time.Millisecond) {
	}

	if device.ErrorCode(v.err) != "wrong_pin" || v.busy || v.newPINField.Text() != "482913" || s.TopView() != shell.View(v) {
		t.Fatalf("after a refusal: %q, busy %t, %q", v.err, v.busy, v.newPINField.Text())
	}

	i18n.SetLanguage(i18n.English)
	s.Update()
	if v.newPINField.Text() != "482913" {
		t.Error("the typed text is lost after a language change")
	}

	v.submit()
	s.Fake.OnPINResult(nil)
	for s.RunOneQueuedFunc(50 * time.Millisecond) {
	}

	if _, ok := s.TopView().(*settingsPage); !ok || !s.ShowsText(i18n.T("signin.pin_changed")) {
		t.Error("a successful change does not go back and show a confirmation")
	}
}

func fakeAfterPINReset() *screentest.Fake {
	f := screentest.SignedInFake()
	f.PINResets = []protocol.PINReset{{At: time.Date(2026, 12, 18, 1, 5, 0, 0, time.UTC), Name: "Trần Thu Vân"}}
	return f
}

func TestPINResetIsShownOnce(t *testing.T) {
	s := screentest.New(t, fakeAfterPINReset(), screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.Update()
	if n := len(s.Window.Canvas().Overlays().List()); n != 1 {
		t.Errorf("%d notices are shown", n)
	}
}
