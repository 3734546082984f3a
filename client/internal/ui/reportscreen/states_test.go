package reportscreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
)

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	vi, desk, deskSize := screentest.VietnameseOptions(1), screentest.DeskOptions(), screentest.DeskSize
	large := shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}
	return append(officialCases(), []screentest.Case{
		{"tab", fakeDrafting(), desk, deskSize, openReports},
		{"tab-returned", fakeDrafting(commented, returned), desk, deskSize, showSide(sideRemarks)},
		{"tab-sign", fakeDrafting(submitted, approved), desk, deskSize, openReports},
		{"tab-review", fakeWithMinutesText, vi, smallDesktop, editPassage("place")},
		{"tab-phone", fakeDrafting(), vi, screentest.PhoneSize, editPassage("said")},
		{"tab-en-phone-200", fakeDrafting(), large, screentest.PhoneSize, openReports},
		{"tab-preview-phone", fakeDrafting(), screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, showSide(sidePage)},
		{"corrections", fakeWithFactsToCorrect, vi, smallDesktop, openCorrections},
		{"corrections-attendance-phone", fakeWithFactsToCorrect, vi, screentest.PhoneSize, openAttendanceForm},
		{"corrections-speaker-phone", fakeWithFactsToCorrect, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, openSpeakerForm},
		{"papers-forms", fakeClosedMeeting, vi, portraitSize, openTemplates},
	}...)
}

func editPassage(id string) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		openReports(s)
		lastTab.editor.editPassage(id)
	}
}

func showSide(shown side) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		openReports(s)
		lastTab.showSide(shown)
	}
}
