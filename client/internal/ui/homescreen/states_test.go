package homescreen

import (
	"testing"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
)

// areaUnderTest returns the Area that the harness runs.
func areaUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	setBack := func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.MeetingsView.Status.ResentNotes, f.MeetingsView.Status.LostTitles = 12, "Đề án chuyển đổi số; Phụ lục 1 Thu ngân sách"
		f.MeetingsView.Status.MoreLostCount = 4
		return f
	}
	unsaid := agenda.InvitationStatus{CanAnswer: true, Reminded: true}
	return []screentest.Case{
		{"meetings-vi", screentest.SignedInFake, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"meetings-en-phone", screentest.SignedInFake, screentest.EnglishOptions(theme.Light), screentest.PhoneSize, nil},
		{"meetings-many-vi", screentest.FakeWithManyMeetings, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"finding-vi", screentest.FakeWithSearchResults, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"finding-vi-200", screentest.FakeWithSearchResults, screentest.VietnameseOptions(2), screentest.TabletSize, nil},
		{"finding-en-phone-dark", screentest.FakeWithSearchResults, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, nil},
		{"finding-units-vi-phone", screentest.FakeWithManyMeetings, screentest.VietnameseOptions(1), screentest.PhoneSize, func(s *screentest.Harness) { s.Tap(i18n.T("search_meetings.any_unit")) }},
		{"takeover-vi", fakeWithColleagueMeetings, screentest.VietnameseOptions(1), screentest.TabletSize, func(s *screentest.Harness) { s.Tap(i18n.T("takeover.title")) }},
		{"takeover-ask-en-phone", fakeWithColleagueMeetings, screentest.EnglishOptions(theme.Light), screentest.PhoneSize, func(s *screentest.Harness) {
			s.Tap(i18n.T("takeover.title"))
			s.Tap("Giao ban tuần")
		}},
		{"handin-vi", screentest.FakeWithSubmissions, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"handin-vi-phone", screentest.FakeWithSubmissions, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"handin-vi-200", screentest.FakeWithSubmissions, screentest.VietnameseOptions(2), screentest.TabletSize, nil},
		{"handin-en-phone-dark", fakeWithUpload, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, nil},
		{"meetings-restored-vi", setBack, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"meetings-restored-en-phone", setBack, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, nil},
		{"meetings-news-vi", screentest.FakeWithNewDocuments, screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"meetings-news-en-phone", screentest.FakeWithNewDocuments, screentest.EnglishOptions(theme.Light), screentest.PhoneSize, nil},
		{"errands-vi-200", screentest.FakeWithNewDocuments, screentest.VietnameseOptions(2), screentest.TabletSize, func(s *screentest.Harness) {
			s.Push(&readingListPage{Area: areaUnderTest(s), scroll: pane.NewScroll(), titleTranslationKey: "reading_list.news", selectEntries: func(r agenda.ReadingListView) []agenda.ReadingListEntry { return r.Updates }})
		}},
		{"meetings-invited-vi", screentest.FakeBeforeMeeting(unsaid), screentest.VietnameseOptions(1), screentest.TabletSize, nil},
		{"meetings-invited-en-phone", screentest.FakeBeforeMeeting(unsaid), screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, nil},
		{"handin-read-phone", fakeWithSubmittedPages, screentest.VietnameseOptions(1), screentest.PhoneSize, func(s *screentest.Harness) { s.TapIcon(i18n.T("submission.read")) }},
	}
}
