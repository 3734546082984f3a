package screen

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// fakeWithManyMeetings returns a fake with a meeting every two weeks for two years.
func fakeWithManyMeetings() *fakeActions {
	f := signedInFake()
	f.meetings.Running, f.meetings.Past = nil, nil
	f.units = []string{"Sở Tài chính", "Sở Xây dựng", "Văn phòng Ủy ban nhân dân"}
	for i := range 50 {
		m := agenda.MeetingRow{ID: fmt.Sprint("o", i), Title: fmt.Sprintf("Phiên họp thường kỳ lần thứ %d", 50-i), Kind: "Phiên họp thường kỳ", Place: "Phòng họp A",
			Phase: meeting.Closed, PhaseKey: "meetings.closed", Starts: monday.AddDate(0, 0, -14*(i+1))}
		if i%5 == 2 {
			m.Title, m.Kind = "Họp chuyên đề về giải phóng mặt bằng", "Họp chuyên đề"
		}
		f.meetings.Past = append(f.meetings.Past, m)
	}
	return f
}

// fakeWithSearchResults returns a fake with many meetings and the results of a search.
func fakeWithSearchResults() *fakeActions {
	f := fakeWithManyMeetings()
	line := func(i int) protocol.MeetingSummary {
		m := f.meetings.Past[i]
		return protocol.MeetingSummary{ID: m.ID, Title: m.Title, Kind: m.Kind, Place: m.Place, Phase: string(m.Phase), Starts: m.Starts}
	}
	page := func(n int, before, match, after string) protocol.MeetingHit {
		return protocol.MeetingHit{In: protocol.InPage, Item: "i2", Number: "2", Title: "Tờ trình về dự toán ngân sách năm 2027", Document: "d1", Version: 1, Page: n, Before: before, Match: match, After: after}
	}
	f.finding = reader.MeetingSearchView{Phrase: "đầu tư", Exact: true, More: true, Meetings: []protocol.MeetingMatch{
		{Meeting: line(0), Pages: 14, Hits: []protocol.MeetingHit{
			{In: protocol.InConclusion, Item: "i2", Number: "2", Title: "Dự toán", Before: "Thống nhất kế hoạch", Match: "đầu tư", After: "công trung hạn; giao Sở Tài chính hoàn thiện tờ trình."},
			page(6, "Tổng mức", "đầu tư", "công nguồn ngân sách địa phương năm 2027 dự kiến là 4.215 tỷ đồng"), page(11, "…theo Luật", "Đầu tư", "công")}},
		{Meeting: line(2), Hits: []protocol.MeetingHit{{In: protocol.InItem, Item: "i1", Number: "1", Title: "Dự án đầu tư khu dân cư", Before: "Dự án", Match: "đầu tư", After: "khu dân cư"}}},
	}}
	return f
}

// widgetsOfType returns all objects of type T on the screen.
func widgetsOfType[T fyne.CanvasObject](s *harness) (out []T) {
	for _, o := range test.LaidOutObjects(s.window.Canvas().Content()) {
		if w, ok := o.(T); ok {
			out = append(out, w)
		}
	}
	return out
}

func TestMeetingSearch(t *testing.T) {
	s := newHarness(t, signedInFake(), viOptions(1), tablet)
	if len(widgetsOfType[*input.Choice](s))+len(widgetsOfType[*input.TextField](s)) > 0 {
		t.Error("there is something to look for among four meetings")
	}
	s = newHarness(t, fakeWithManyMeetings(), viOptions(1), tablet)
	home := s.top().(*meetingsPage)
	if n := len(widgetsOfType[*widget.Card](s)); n != pastMeetingsPageSize+2 { // two meetings are upcoming
		t.Errorf("%d cards at first", n)
	}
	widgetsOfType[*input.Choice](s)[0].OnSelected(2)
	if home.finder.filter.Year != 2025 || home.finder.limit != pastMeetingsPageSize {
		t.Errorf("chosen: %+v", home.finder.filter)
	}
	widgetsOfType[*input.Choice](s)[1].OnSelected(2)
	for _, c := range widgetsOfType[*widget.Card](s)[2:] {
		if c.Data().Title != "Họp chuyên đề về giải phóng mặt bằng" {
			t.Errorf("shows %s", c.Data().Title)
		}
	}
	s.window.Canvas().OnTypedRune()('n')
	if s.window.Canvas().Focused() != home.finder.field.Focusable() || home.finder.field.Text() != "n" {
		t.Fatal("typing does not search")
	}
	home.finder.field.SetText("ngân sách")
	home.finder.field.OnSubmitted("ngân sách")
	if !s.hasCommand(`find "ngân sách" in 2025 "Họp chuyên đề"`) {
		t.Errorf("did %v", s.fake.commands)
	}
	s.pressKey(fyne.KeyEscape)
	if !s.hasCommand(`find "" in 0 ""`) || home.finder.field.Text() != "" || home.finder.filter != (reader.MeetingFilter{}) {
		t.Errorf("the search goes on: %v", s.fake.commands)
	}
}

// Filtering by unit needs no search text.
func TestMeetingSearchByUnit(t *testing.T) {
	f := fakeWithManyMeetings()
	s := newHarness(t, f, viOptions(1), tablet)
	s.tap(i18n.T("finding.any_unit"))
	s.tap("Sở Xây dựng")
	if !s.hasCommand(`find "" in 0 "Sở Xây dựng"`) || !s.shows(i18n.T("finding.none")) || s.shows(i18n.T("meetings.coming")) {
		t.Fatalf("did %v", f.commands)
	}
	s.tap("Sở Xây dựng")
	s.tap(i18n.T("finding.any_unit"))
	if !s.hasCommand(`find "" in 0 ""`) || !s.shows(i18n.T("meetings.coming")) {
		t.Errorf("the unit stays: %v", f.commands)
	}
}

// A tap opens the page even if the meeting has yet to load.
func TestSearchHitOpensPage(t *testing.T) {
	f := fakeWithSearchResults()
	s := newHarness(t, f, viOptions(1), tablet)
	f.code = "not_found" // the meeting has not loaded yet
	rows := widgetsOfType[*widget.Excerpt](s)
	if len(rows) != 4 {
		t.Fatalf("%d places are shown", len(rows))
	}
	rows[1].Tapped(nil)
	if _, ok := s.top().(*agendaPage); !ok || !s.hasCommand("open o0") || !s.hasCommand(`search "đầu tư" in ""`) {
		t.Fatalf("shows %T, did %v", s.top(), f.commands)
	}
	f.code = ""
	s.Update()
	if _, ok := s.top().(*readerPage); !ok || !s.hasCommand("document i2 d1 1 6") || s.pendingTarget != nil {
		t.Fatalf("shows %T, did %v", s.top(), f.commands)
	}
	s.pop()
	s.pop()
	widgetsOfType[*widget.Excerpt](s)[0].Tapped(nil)
	if v, ok := s.top().(*itemPage); !ok || v.id != "i2" {
		t.Fatalf("the conclusion leads to %T", s.top())
	}
	s.pop()
	s.pop()
	// Navigating elsewhere cancels the pending hit.
	f.code = "not_found"
	widgetsOfType[*widget.Excerpt](s)[1].Tapped(nil)
	s.pop()
	f.code = ""
	s.Update()
	if _, ok := s.top().(*meetingsPage); !ok || s.pendingTarget != nil {
		t.Errorf("is led to %T", s.top())
	}
	s.tap(i18n.N("finding.pages", 14))
	if v, ok := s.top().(*searchScreen); !ok || v.finder.id != "o0" {
		t.Errorf("all places: %T", s.top())
	}
	s.pop()
	s.pop()
	s.tap(i18n.T("finding.more"))
	if !s.hasCommand("find more") {
		t.Errorf("did %v", f.commands)
	}
}

func TestMonthLabel(t *testing.T) {
	i18n.SetLanguage(i18n.Vietnamese)
	if got := []string{monthLabel(time.Time{}), monthLabel(monday)}; !slices.Equal(got, []string{"Không ghi ngày", "Tháng 11/2026"}) {
		t.Error(got)
	}
}
