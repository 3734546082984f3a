package officialscreen

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/official"
)

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	vi := screentest.VietnameseOptions(1)
	desk := screentest.DeskOptions()
	deskSize := screentest.DeskSize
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

// officialCases returns the states of the path from draft to issued that have golden files.
func officialCases() []screentest.Case {
	vi := screentest.VietnameseOptions(1)
	large := shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}
	then := func(keys ...string) func(*screentest.Harness) {
		return func(s *screentest.Harness) {
			openMinutes(s)
			press(s, keys...)
		}
	}

	withInbox := func() *screentest.Fake {
		f := fakeAfter(chairID, submitted)()
		f.MeetingsView.Running = nil
		f.MeetingsView.CanCreate = false
		f.Official.Entries = []officialdocs.InboxEntry{{Row: f.Official.Rows("m")[0], MeetingTitle: f.MeetingView.Title},
			{Row: fakeAfter(memberID, issuedOnPaper...)().Official.Rows("m")[0], MeetingTitle: f.MeetingsView.Past[0].Title}}
		return f
	}

	digital := []stage{
		submitted,
		approved,
		signedAs(chairID, official.ChairSigner),
		signedAs(secretaryID, official.SecretarySigner),
		numbered,
	}

	return []screentest.Case{
		{"official-home", withInbox, vi, smallDesktop, nil},
		{"official-issued", withInbox, vi, smallDesktop, func(s *screentest.Harness) { s.OpenPlace(shell.PlaceDocuments) }},
		{
			"official-agenda",
			fakeAfter(memberID, issuedOnPaper...),
			vi,
			screentest.PhoneSize,
			func(s *screentest.Harness) { s.OpenAgenda("m") },
		},
		{"official-returned", fakeAfter(secretaryID, commented, returned), vi, portraitSize, openMinutes},
		{"official-conclude", fakeAfter(chairID), vi, smallDesktop, openMinutes},
		{"official-submit-warning", fakeAfter(secretaryID), vi, screentest.PhoneSize, then("issuing.submit")},
		{"official-register", fakeWithRegister, screentest.DeskOptions(), screentest.DeskSize, openRegister},
		{"official-register-en-phone-200", fakeWithRegister, large, screentest.PhoneSize, openRegister},
		{"official-approve", fakeAfter(chairID, commented), vi, smallDesktop, openMinutes},
		{"official-approve-phone", fakeAfter(chairID, commented), vi, screentest.PhoneSize, openMinutes},
		{"official-approve-en-phone-200", fakeAfter(chairID, submitted), large, screentest.PhoneSize, openMinutes},
		{"official-sign", fakeAfter(secretaryID, submitted, approved), vi, screentest.TabletSize, openMinutes},
		{"official-seal-en", fakeAfter(secretaryID, digital...), screentest.EnglishOptions(theme.Dark), screentest.TabletSize, openMinutes},
		{"official-number", fakeAfter(secretaryID, submitted, approved), vi, screentest.PhoneSize, then("issuing.sign_on_paper")},
		{"official-issue", fakeAfter(secretaryID, submitted, approved, numbered, scanned), vi, screentest.PhoneSize, then("issuing.issue")},
		{
			"official-replaced",
			fakeAfter(memberID, slices.Concat(issuedOnPaper, []stage{corrected}, issuedOnPaper)...),
			vi,
			screentest.TabletSize,
			openMinutes,
		},
	}
}
