package shell_test

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// The test also checks that the settings offer the browser's full-screen mode.
func TestUnencryptedWarningOnEveryScreen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const warning = "Kết nối không mã hóa"
		w := r.Open(apptest.Member, apptest.Phone)
		w.ExpectNoText(warning)

		toggles := 0
		w.Restart(func(s *apptest.Setup) {
			s.Unencrypted = true
			s.ToggleFullScreen = func() { toggles++ }
		})
		w.ExpectText(warning)

		w.Go(route.Settings{})
		w.ExpectText(warning)
		w.ExpectSnapshot("settings-in-clear-phone")

		w.Tap("Bật hoặc tắt toàn màn hình")
		if toggles != 1 {
			r.T.Errorf("full screen was toggled %d times, want 1", toggles)
		}

		w.Tap(i18n.T("language.switch"))
		w.ExpectText("Connection not encrypted")
	})
}

// A PIN must not be sent to an unknown server. The banner leads to the room list, where the user can remove the old key.
func TestChangedServerKeyOffersNoSignIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member)
		r.ReplaceServerKey()
		w.ExpectText(i18n.Refusal(session.CodeKeyChanged))
		if w.Button(i18n.T("signin.title")) != nil {
			r.T.Error("a sign-in is offered")
		}

		w.Tap(i18n.T("join.other_room"))
		w.Tap(i18n.T("join.forget"))
		w.ExpectText(i18n.T("join.forget_ask"))
	})
}

// The banner must not offer to sign out, which could lose the commands that have not been sent yet.
func TestVersionMismatchExplainsFix(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		message := i18n.Refusal(protocol.CodeVersionMismatch)
		w := r.Open(apptest.Member)
		r.Disconnect()
		r.Intercept(protocol.OpenSocket, apptest.RefuseProtocolVersion)
		r.Reconnect()

		w.ExpectText(message)
		if message == i18n.Refusal("other") || w.Button(i18n.T("signin.title")) != nil {
			r.T.Errorf("the message is %q, or a sign-in is offered", message)
		}

		r.Intercept(protocol.OpenSocket, nil)
		w.Tap(i18n.T("common.retry"))
		w.ExpectNoText(message, i18n.T("state.offline_reading"))
	})
}
