package reportscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
)

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	return append(officialCases(), []screentest.Case{
		{"papers-vi", fakeClosedMeeting, screentest.VietnameseOptions(1), fyne.NewSize(800, 1280), openReports},
		{"papers-laptop", fakeClosedMeeting, screentest.VietnameseOptions(1), fyne.NewSize(1366, 768), openReports},
		{"papers-en-phone", fakeClosedMeeting, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, openReports},
		{"papers-text", fakeWithMinutesText, screentest.VietnameseOptions(1), fyne.NewSize(800, 1280), openMinutesEditor},
		{"papers-text-en-phone-200", fakeWithMinutesText, shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}, screentest.PhoneSize, openMinutesEditor},
		{"papers-passage-phone", fakeWithMinutesText, screentest.VietnameseOptions(1), screentest.PhoneSize, editPassage("said")},
		{"papers-editor-desktop", fakeWithMinutesText, screentest.VietnameseOptions(1), fyne.NewSize(1024, 768), editPassage("place")},
		{"papers-preview-phone", fakeWithMinutesText, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, showPreview},
		{"corrections", fakeWithFactsToCorrect, screentest.VietnameseOptions(1), fyne.NewSize(1024, 768), openCorrections},
		{"corrections-attendance-phone", fakeWithFactsToCorrect, screentest.VietnameseOptions(1), screentest.PhoneSize, openAttendanceForm},
		{"corrections-speaker-phone", fakeWithFactsToCorrect, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, openSpeakerForm},
		{"papers-forms", fakeClosedMeeting, screentest.VietnameseOptions(1), fyne.NewSize(800, 1280), openTemplates},
	}...)
}

func editPassage(id string) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		openMinutesEditor(s)
		s.TopView().(*editor).editPassage(id)
	}
}

func showPreview(s *screentest.Harness) {
	openMinutesEditor(s)
	s.TopView().(*editor).selectPreview(true)
}
