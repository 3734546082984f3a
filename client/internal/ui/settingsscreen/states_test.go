package settingsscreen

import (
	"testing"

	"phonghop/client/internal/guide"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
)

// area returns the Area that the harness runs.
func area(s *screentest.Harness) *Area { return screentest.AreaOf[*Area](s) }

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	return []screentest.Case{
		{"help-vi", screentest.SignedInFake, screentest.ViOptions(1), screentest.Tablet, func(s *screentest.Harness) { area(s).OpenHelp() }},
		{"help-en-phone", screentest.SignedInFake, screentest.EnOptions(theme.Dark), screentest.Phone, func(s *screentest.Harness) { area(s).OpenHelp() }},
		{"guide-vi-phone", screentest.SignedInFake, screentest.ViOptions(1), screentest.Phone, func(s *screentest.Harness) { area(s).openGuide(guide.Link{File: guide.Delegate}) }},
		{"settings-vi-phone", screentest.SignedInFake, screentest.ViOptions(1), screentest.Phone, func(s *screentest.Harness) { s.OpenSettings() }},
		{"own-pin-vi", screentest.SignedInFake, screentest.ViOptions(1), screentest.Tablet, func(s *screentest.Harness) { s.Push(newChangePINPage(area(s))) }},
		{"own-pin-en-200-phone", screentest.SignedInFake, shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}, screentest.Phone, func(s *screentest.Harness) { s.Push(newChangePINPage(area(s))) }},
		{"settings-contrast-vi", screentest.SignedInFake, shell.Options{Preferences: shell.Preferences{Mode: theme.Light, Scale: 1, Contrast: true}}, screentest.Tablet, func(s *screentest.Harness) { s.OpenSettings() }},
		{"settings-vi", screentest.SignedInFake, screentest.ViOptions(1), screentest.Tablet, func(s *screentest.Harness) { s.OpenSettings() }},
		{"settings-en-200-phone", screentest.SignedInFake, shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}, screentest.Phone, func(s *screentest.Harness) { s.OpenSettings() }},
	}
}
