package settingsscreen

import (
	"testing"

	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
)

// screensUnderTest returns the Area that the harness runs.
func screensUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	return []screentest.Case{
		{
			"help-vi",
			screentest.SignedInFake,
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) { screensUnderTest(s).OpenHelp() },
		},
		{
			"help-en-phone",
			screentest.SignedInFake,
			screentest.EnglishOptions(theme.Dark),
			screentest.PhoneSize,
			func(s *screentest.Harness) { screensUnderTest(s).OpenHelp() },
		},
		{
			"guide-vi-phone",
			screentest.SignedInFake,
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			func(s *screentest.Harness) { screensUnderTest(s).openGuide(guide.Link{File: guide.DelegateGuideFile}) },
		},
		{
			"settings-vi-phone",
			screentest.SignedInFake,
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			func(s *screentest.Harness) { s.OpenSettings() },
		},
		{"own-files-vi", fakeWithOwnFiles, screentest.VietnameseOptions(1), screentest.TabletSize, openOwnFiles},
		{
			"own-pin-vi",
			screentest.SignedInFake,
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) { s.Push(newChangePINPage(screensUnderTest(s))) },
		},
		{
			"own-pin-en-200-phone",
			screentest.SignedInFake,
			shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}},
			screentest.PhoneSize,
			func(s *screentest.Harness) { s.Push(newChangePINPage(screensUnderTest(s))) },
		},
		{
			"settings-contrast-vi",
			screentest.SignedInFake,
			shell.Options{Preferences: shell.Preferences{Mode: theme.Light, Scale: 1, Contrast: true}},
			screentest.TabletSize,
			func(s *screentest.Harness) { s.OpenSettings() },
		},
		{
			"settings-vi",
			screentest.SignedInFake,
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) { s.OpenSettings() },
		},
		{
			"settings-en-200-phone",
			screentest.SignedInFake,
			shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}},
			screentest.PhoneSize,
			func(s *screentest.Harness) { s.OpenSettings() },
		},
	}
}
