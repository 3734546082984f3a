package shell_test

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

// The warning about an unencrypted connection is shown in the current language. The test also checks that the settings
// screen offers the browser's full-screen mode.
func TestUnencryptedWarningOnEveryScreen(t *testing.T) {
	o := screentest.VietnameseOptions(1)
	asked := 0
	o.Unencrypted = true
	o.ToggleFullScreen = func() { asked++ }

	s := screentest.New(t, screentest.SignedInFake(), o, screentest.PhoneSize)
	if !s.ShowsText("Kết nối không mã hóa") {
		t.Error("the first screen has no warning")
	}

	s.OpenSettings()
	if !s.ShowsText("Kết nối không mã hóa") {
		t.Error("the settings have no warning")
	}

	s.AssertScreenshot("settings-in-clear-phone")
	s.Tap("Bật hoặc tắt toàn màn hình")
	if asked != 1 {
		t.Errorf("full screen was toggled %d times, want 1", asked)
	}

	i18n.SetLanguage(i18n.English)
	if !s.ShowsText("Connection not encrypted") {
		t.Error("the warning is not translated to English")
	}

	plain := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.PhoneSize)
	if plain.ShowsText("Kết nối không mã hóa") {
		t.Error("an encrypted connection shows the warning")
	}
}

// After the server's key has changed, the UI does not ask for a PIN. It leads the user to the room list, where they can
// remove the old key.
func TestChangedServerKeyOffersNoSignIn(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingsView.Status = agenda.Status{ConnState: session.ConnEnded, EndErrorCode: session.CodeKeyChanged}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if s.ShowsText(i18n.T("signin.title")) {
		t.Fatal("a sign-in is offered")
	}

	s.Tap(i18n.T("join.other_room"))
	s.ExpectCommands("leave room")
	f.CurrentSignInStage = device.StageRoomList
	f.RoomsView = screentest.SampleRooms()
	f.RoomsView.ErrorCode = session.CodeKeyChanged
	f.RoomsView.MismatchedRoom = "c"
	s.Update()
	s.Tap(i18n.T("join.forget"))
	if s.Window.Canvas().Overlays().Top() == nil {
		t.Error("the old key cannot be forgotten")
	}
}

// When the client and server versions are incompatible, the banner must not offer to sign out. Signing out would delete
// the commands that have not been sent yet.
func TestVersionMismatchExplainsFix(t *testing.T) {
	for _, why := range []string{protocol.CodeVersionMismatch, session.CodeClientTooOld, session.CodeServerTooOld} {
		f := screentest.SignedInFake()
		f.MeetingsView.Status = agenda.Status{ConnState: session.ConnEnded, EndErrorCode: why}
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		if !s.ShowsText(i18n.Refusal(why)) || i18n.Refusal(why) == i18n.Refusal("other") || s.ShowsText(i18n.T("signin.title")) {
			t.Errorf("%s: message %q", why, i18n.Refusal(why))
		}
		s.Tap(i18n.T("common.retry"))
		s.ExpectCommands("wake")
	}
}
