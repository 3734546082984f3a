package homescreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/screentest"
)

func TestMeetingSearch(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	if len(screentest.FindAll[*input.Choice](s)) > 0 || len(screentest.FindAll[*input.TextField](s)) != 1 {
		t.Error("a list of four meetings must have the search field and no filters")
	}
	s = screentest.New(t, screentest.FakeWithManyMeetings(), screentest.VietnameseOptions(1), screentest.TabletSize)
	home := s.TopView().(*Page)
	if n := len(screentest.FindAll[*widget.Card](s)); n != pastMeetingsPageSize+2 { // two meetings are upcoming
		t.Errorf("%d cards at first", n)
	}
	screentest.FindAll[*input.Choice](s)[0].OnSelected(2)
	if home.meetingSearch.filter.Year != 2025 || home.meetingSearch.maxListedMeetings != pastMeetingsPageSize {
		t.Errorf("filter = %+v", home.meetingSearch.filter)
	}
	screentest.FindAll[*input.Choice](s)[1].OnSelected(2)
	for _, c := range screentest.FindAll[*widget.Card](s)[2:] {
		if c.Data().Title != "Họp chuyên đề về giải phóng mặt bằng" {
			t.Errorf("the filtered list shows %s", c.Data().Title)
		}
	}
	s.Window.Canvas().OnTypedRune()('n')
	if s.Window.Canvas().Focused() != home.meetingSearch.queryField.Focusable() || home.meetingSearch.queryField.Text() != "n" {
		t.Fatal("typing does not search")
	}
	home.meetingSearch.queryField.SetText("ngân sách")
	home.meetingSearch.queryField.OnSubmitted("ngân sách")
	if !s.HasRecordedCommand(`find "ngân sách" in 2025 "Họp chuyên đề"`) {
		t.Errorf("commands: %v", s.Fake.RecordedCommands)
	}
	s.PressKey(fyne.KeyEscape)
	if !s.HasRecordedCommand(`find "" in 0 ""`) || home.meetingSearch.queryField.Text() != "" || home.meetingSearch.filter != (reader.MeetingFilter{}) {
		t.Errorf("the search was not cleared; commands: %v", s.Fake.RecordedCommands)
	}
}

// Filtering by unit needs no search text.
func TestMeetingSearchByUnit(t *testing.T) {
	f := screentest.FakeWithManyMeetings()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Tap(i18n.T("search_meetings.any_unit"))
	s.Tap("Sở Xây dựng")
	if !s.HasRecordedCommand(`find "" in 0 "Sở Xây dựng"`) || !s.ShowsText(i18n.T("search_meetings.none")) || s.ShowsText(i18n.T("meetings.coming")) {
		t.Fatalf("commands: %v", f.RecordedCommands)
	}
	s.Tap("Sở Xây dựng")
	s.Tap(i18n.T("search_meetings.any_unit"))
	if !s.HasRecordedCommand(`find "" in 0 ""`) || !s.ShowsText(i18n.T("meetings.coming")) {
		t.Errorf("the unit filter was not cleared; commands: %v", f.RecordedCommands)
	}
}

func TestMonthLabel(t *testing.T) {
	i18n.SetLanguage(i18n.Vietnamese)
	if got := []string{monthLabel(time.Time{}), monthLabel(screentest.SampleMeetingTime)}; !slices.Equal(got, []string{"Không ghi ngày", "Tháng 11/2026"}) {
		t.Error(got)
	}
}
