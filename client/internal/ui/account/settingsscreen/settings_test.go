package settingsscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestSignOutWarnsOfUnsentData(t *testing.T) {
	for name, c := range map[string]struct {
		unsent votes.UnsentCounts
		draft  bool
		says   []string
		ask    string
	}{
		"nothing": {votes.UnsentCounts{}, false, []string{i18n.T("signin.sign_out_help")}, "signin.sign_out"},
		"a ballot and notes": {
			votes.UnsentCounts{BallotCount: 1, OtherCommandCount: 2},
			false,
			[]string{i18n.N("signin.unsent_ballots", 1), i18n.N("signin.unsent_wishes", 2), i18n.T("signin.unsent_help")},
			"signin.unsent_out",
		},
		"a ballot half filled in": {votes.UnsentCounts{}, true, []string{i18n.T("signin.unsent_draft")}, "signin.unsent_out"},
	} {
		t.Run(name, func(t *testing.T) {
			f := screentest.SignedInFake()
			f.UnsentCounts = c.unsent
			over := &screentest.FakeBallotOverlay{ReportsUnsentInput: c.draft}
			o := screentest.VietnameseOptions(1)
			o.Consoles.Ballot = over.Factory
			s := screentest.New(t, f, o, screentest.TabletSize)
			screentest.ScreensOf[*Area](s).OpenAccountMenu()
			s.Tap(i18n.T("signin.sign_out"))

			for _, text := range c.says {
				if !s.DialogShowsText(text) {
					t.Errorf("the dialog does not show %q", text)
				}
			}

			if s.HasRecordedCommand("sign out") {
				t.Fatal("signed out before the confirmation")
			}

			s.TapDialogButton(i18n.T(c.ask))
			if !s.HasRecordedCommand("sign out") {
				t.Error("the confirmation does not sign out")
			}
		})
	}
}

func TestUnsentWarningScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, p := range []struct {
		name    string
		fake    func() *screentest.Fake
		options shell.Options
		size    fyne.Size
	}{
		{"settings-unsent-vi", screentest.SignedInFake, screentest.VietnameseOptions(1), screentest.TabletSize},
		{
			"settings-unsent-en-200-phone",
			screentest.SignedInFake,
			shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}},
			screentest.PhoneSize,
		},
	} {
		t.Run(p.name, func(t *testing.T) {
			f := p.fake()
			f.UnsentCounts = votes.UnsentCounts{BallotCount: 1, OtherCommandCount: 3}
			s := screentest.New(t, f, p.options, p.size)
			screentest.ScreensOf[*Area](s).OpenAccountMenu()
			s.Tap(i18n.T("signin.sign_out"))
			s.AssertScreenshot(p.name)
		})
	}
}
