package homescreen

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
)

// areaUnderTest returns the Area that the harness runs.
func areaUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	setBack := func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.MeetingsView.Status.ResentNotes = 12
		f.MeetingsView.Status.LostTitles = "Đề án chuyển đổi số; Phụ lục 1 Thu ngân sách"
		f.MeetingsView.Status.MoreLostCount = 4
		return f
	}

	unsaid := agenda.InvitationStatus{CanAnswer: true, Reminded: true}
	return []screentest.Case{
		{"meetings-vi", screentest.SignedInFake, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"meetings-en-phone", screentest.SignedInFake, screentest.EnglishOptions(theme.Light), screentest.PhoneSize, nil},
		{"meetings-many-vi", screentest.FakeWithManyMeetings, screentest.VietnameseOptions(1), screentest.TabletSize, openMeetings},
		{"meetings-list-phone", screentest.SignedInFake, screentest.VietnameseOptions(1), screentest.PhoneSize, openMeetings},
		{"meetings-month", screentest.SignedInFake, screentest.VietnameseOptions(1), screentest.TabletSize, func(s *screentest.Harness) {
			openMeetings(s)
			s.TopView().(*meetingsPage).tab = monthTab
			s.Redraw()
		}},
		{"home-empty", func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.MeetingsView.Running = nil
			f.MeetingsView.Upcoming = nil
			f.MeetingsView.Past = nil
			return f
		}, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"finding-vi", screentest.FakeWithSearchResults, screentest.VietnameseOptions(1), screentest.TabletSize, openSearch},
		{"finding-vi-200", screentest.FakeWithSearchResults, screentest.VietnameseOptions(2), screentest.TabletSize, openSearch},
		{
			"finding-en-phone-dark",
			screentest.FakeWithSearchResults,
			screentest.EnglishOptions(theme.Dark),
			screentest.PhoneSize,
			openSearch,
		},
		{
			"finding-units-vi-phone",
			screentest.FakeWithManyMeetings,
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			func(s *screentest.Harness) {
				openSearch(s)
				s.Tap(i18n.T("search_meetings.any_unit"))
			},
		},
		{"takeover-vi", fakeWithColleagueMeetings, screentest.VietnameseOptions(1), screentest.TabletSize, openTakeover},
		{
			"takeover-ask-en-phone",
			fakeWithColleagueMeetings,
			screentest.EnglishOptions(theme.Light),
			screentest.PhoneSize,
			func(s *screentest.Harness) {
				openTakeover(s)
				s.Tap("Giao ban tuần")
			},
		},
		{"handin-vi", screentest.FakeWithSubmissions, screentest.VietnameseOptions(1), screentest.TabletSize, openFirstRow},
		{"handin-vi-phone", screentest.FakeWithSubmissions, screentest.VietnameseOptions(1), screentest.PhoneSize, openFirstRow},
		{"handin-vi-200", screentest.FakeWithSubmissions, screentest.VietnameseOptions(2), screentest.TabletSize, openFirstRow},
		{"handin-en-phone-dark", fakeWithUpload, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, openFirstRow},
		{"meetings-restored-vi", setBack, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"meetings-restored-en-phone", setBack, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, nil},
		{"meetings-news-vi", screentest.FakeWithNewDocuments, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"meetings-news-en-phone", screentest.FakeWithNewDocuments, screentest.EnglishOptions(theme.Light), screentest.PhoneSize, nil},
		{
			"errands-vi-200",
			screentest.FakeWithNewDocuments,
			screentest.VietnameseOptions(2),
			screentest.TabletSize,
			func(s *screentest.Harness) {
				areaUnderTest(s).openInbox()
			},
		},
		{"meetings-invited-vi", screentest.FakeBeforeMeeting(unsaid), screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{
			"meetings-invited-en-phone",
			screentest.FakeBeforeMeeting(unsaid),
			screentest.EnglishOptions(theme.Dark),
			screentest.PhoneSize,
			nil,
		},
		{"handin-read-phone", fakeWithSubmittedPages, screentest.VietnameseOptions(1), screentest.PhoneSize, func(s *screentest.Harness) {
			openFirstRow(s)
			s.TapIcon(i18n.T("submission.read"))
		}},
	}
}

func openMeetings(s *screentest.Harness) { s.OpenPlace(shell.PlaceMeetings) }

func openFirstRow(s *screentest.Harness) { screentest.FindAll[*widget.Card](s)[0].Tapped(nil) }

func openSearch(s *screentest.Harness) {
	s.OpenPlace(shell.PlaceSearch)
	s.Window.Canvas().Unfocus() // a blinking cursor would change the screenshot
}

func openTakeover(s *screentest.Harness) {
	openMeetings(s)
	s.TapInMenu(i18n.T("takeover.title"))
}
