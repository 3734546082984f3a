package screen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
)

func TestServerConsoleIsForSecretariesOnly(t *testing.T) {
	for _, desk := range []bool{false, true} {
		f, o := signedInFake(), viOptions(1)
		f.meetings.Me.Desk = desk
		o.Consoles.Machine = func(fyne.Window, Navigation) Console { return nil }
		s := newHarness(t, f, o, tablet)
		s.push(newSettingsPage(s.Shell))
		if s.shows(i18n.T("machine.title")) != desk {
			t.Errorf("with desk %t it is offered, or not, the wrong way", desk)
		}
		if desk {
			s.assertScreenshot("settings-secretary-tablet")
		}
	}
}
