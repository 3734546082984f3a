package screen

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
)

// The warning follows the current language. The settings offer the browser's full-screen mode.
func TestUnencryptedWarningOnEveryScreen(t *testing.T) {
	o, asked := viOptions(1), 0
	o.Unencrypted, o.ToggleFullScreen = true, func() { asked++ }
	s := newHarness(t, signedInFake(), o, phone)
	if !s.shows("Kết nối không mã hóa") {
		t.Error("the first screen does not say it")
	}
	s.push(newSettingsPage(s.Shell))
	if !s.shows("Kết nối không mã hóa") {
		t.Error("the settings do not say it")
	}
	s.assertScreenshot("settings-in-clear-phone")
	s.tap("Bật hoặc tắt toàn màn hình")
	if asked != 1 {
		t.Errorf("the full screen was asked for %d times", asked)
	}
	i18n.SetLanguage(i18n.English)
	if !s.shows("Connection not encrypted") {
		t.Error("it is not said in English")
	}
	if plain := newHarness(t, signedInFake(), viOptions(1), phone); plain.shows("Kết nối không mã hóa") {
		t.Error("an encrypted connection is marked too")
	}
}
