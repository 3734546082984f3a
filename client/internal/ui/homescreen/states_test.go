package homescreen

import (
	"testing"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
)

// areaOf returns the Area that the harness runs.
func areaOf(s *screentest.Harness) *Area { return screentest.AreaOf[*Area](s) }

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
	unsaid := agenda.Invitation{CanAnswer: true, Reminded: true}
	return []screentest.Case{
		{"meetings-vi", screentest.SignedInFake, screentest.VietnameseOptions(1), screentest.Tablet, nil},
		{"meetings-en-phone", screentest.SignedInFake, screentest.EnglishOptions(theme.Light), screentest.Phone, nil},
		{"meetings-many-vi", screentest.FakeWithManyMeetings, screentest.VietnameseOptions(1), screentest.Tablet, nil},
		{"finding-vi", screentest.FakeWithSearchResults, screentest.VietnameseOptions(1), screentest.Tablet, nil},
		{"finding-vi-200", screentest.FakeWithSearchResults, screentest.VietnameseOptions(2), screentest.Tablet, nil},
		{"finding-en-phone-dark", screentest.FakeWithSearchResults, screentest.EnglishOptions(theme.Dark), screentest.Phone, nil},
		{"finding-units-vi-phone", screentest.FakeWithManyMeetings, screentest.VietnameseOptions(1), screentest.Phone, func(s *screentest.Harness) { s.Tap(i18n.T("finding.any_unit")) }},
		{"takeover-vi", fakeWithColleagueMeetings, screentest.VietnameseOptions(1), screentest.Tablet, func(s *screentest.Harness) { s.Tap(i18n.T("takeover.title")) }},
		{"takeover-ask-en-phone", fakeWithColleagueMeetings, screentest.EnglishOptions(theme.Light), screentest.Phone, func(s *screentest.Harness) {
			s.Tap(i18n.T("takeover.title"))
			s.Tap("Giao ban tuần")
		}},
		{"handin-vi", screentest.FakeWithSubmissions, screentest.VietnameseOptions(1), screentest.Tablet, nil},
		{"handin-vi-phone", screentest.FakeWithSubmissions, screentest.VietnameseOptions(1), screentest.Phone, nil},
		{"handin-vi-200", screentest.FakeWithSubmissions, screentest.VietnameseOptions(2), screentest.Tablet, nil},
		{"handin-en-phone-dark", fakeWithUpload, screentest.EnglishOptions(theme.Dark), screentest.Phone, nil},
		{"meetings-restored-vi", setBack, screentest.VietnameseOptions(1), screentest.Tablet, nil},
		{"meetings-restored-en-phone", setBack, screentest.EnglishOptions(theme.Dark), screentest.Phone, nil},
		{"meetings-news-vi", screentest.FakeWithNews, screentest.VietnameseOptions(1), screentest.Tablet, nil},
		{"meetings-news-en-phone", screentest.FakeWithNews, screentest.EnglishOptions(theme.Light), screentest.Phone, nil},
		{"errands-vi-200", screentest.FakeWithNews, screentest.VietnameseOptions(2), screentest.Tablet, func(s *screentest.Harness) {
			s.Push(&toReadPage{Area: areaOf(s), scroll: pane.NewScroll(), titleKey: "toread.news", entriesOf: func(r agenda.ReadingListView) []agenda.ReadingListEntry { return r.Updates }})
		}},
		{"meetings-invited-vi", screentest.FakeBeforeMeeting(unsaid), screentest.VietnameseOptions(1), screentest.Tablet, nil},
		{"meetings-invited-en-phone", screentest.FakeBeforeMeeting(unsaid), screentest.EnglishOptions(theme.Dark), screentest.Phone, nil},
		{"handin-read-phone", fakeWithSubmittedPages, screentest.VietnameseOptions(1), screentest.Phone, func(s *screentest.Harness) { s.TapIcon(i18n.T("handin.read")) }},
	}
}
