package screen

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// Invalid input is not sent. A refusal is shown and keeps the input. Success closes the screen with a confirmation.
func TestChangeOwnPIN(t *testing.T) {
	s := newHarness(t, signedInFake(), viOptions(1), phone)
	s.push(newSettingsPage(s.Shell))
	s.push(newChangePINPage(s.Shell))
	v := s.top().(*changePINPage)
	for _, c := range [][3]string{{"", "482913", "482913"}, {"111222", "4829", "4829"}, {"111222", "482913", "482914"}} {
		v.old.SetText(c[0])
		v.pin.SetText(c[1])
		v.confirm.SetText(c[2])
		v.submit()
	}
	if len(s.fake.pins) > 0 {
		t.Fatalf("asked for %q", s.fake.pins)
	}
	v.confirm.SetText("482913")
	v.submit()
	v.submit() // the response is still pending
	me := string(s.fake.meetings.Me.ID)
	if len(s.fake.pins) != 1 || s.fake.pins[0] != me+" 111222 482913" {
		t.Fatalf("asked for %q", s.fake.pins)
	}
	s.fake.pinDone("wrong_pin")
	for s.runPending(50 * time.Millisecond) {
	}
	if v.code != "wrong_pin" || v.busy || v.pin.Text() != "482913" || s.top() != view(v) {
		t.Fatalf("after a refusal: %q, busy %t, %q", v.code, v.busy, v.pin.Text())
	}
	i18n.SetLanguage(i18n.English)
	s.Update()
	if v.pin.Text() != "482913" {
		t.Error("another language loses what was typed")
	}
	v.submit()
	s.fake.pinDone("")
	for s.runPending(50 * time.Millisecond) {
	}
	if _, ok := s.top().(*settingsPage); !ok || len(s.toast.layer.Objects) == 0 {
		t.Error("the change does not go back and say so")
	}
}

func afterReset() *fakeActions {
	f := signedInFake()
	f.resets = []protocol.PINReset{{At: time.Date(2026, 12, 18, 1, 5, 0, 0, time.UTC), Name: "Trần Thu Vân"}}
	return f
}

func TestPINResetIsShownOnce(t *testing.T) {
	s := newHarness(t, afterReset(), viOptions(1), phone)
	s.Update()
	if n := len(s.window.Canvas().Overlays().List()); n != 1 {
		t.Errorf("%d notices are shown", n)
	}
}
