package screen

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// years is an office that has held a meeting every fortnight for two years.
func years() *fake {
	f := inside()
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

// investment is what was found there.
func investment() *fake {
	f := years()
	line := func(i int) protocol.MeetingSummary {
		m := f.meetings.Past[i]
		return protocol.MeetingSummary{ID: m.ID, Title: m.Title, Kind: m.Kind, Place: m.Place, Phase: string(m.Phase), Starts: m.Starts}
	}
	page := func(n int, before, match, after string) protocol.MeetingHit {
		return protocol.MeetingHit{In: protocol.InPage, Item: "i2", Number: "2", Title: "Tờ trình về dự toán ngân sách năm 2027", Document: "d1", Version: 1, Page: n, Before: before, Match: match, After: after}
	}
	f.finding = reading.MeetingSearchView{Phrase: "đầu tư", Exact: true, More: true, Meetings: []protocol.MeetingMatch{
		{Meeting: line(0), Pages: 14, Hits: []protocol.MeetingHit{
			{In: protocol.InConclusion, Item: "i2", Number: "2", Title: "Dự toán", Before: "Thống nhất kế hoạch", Match: "đầu tư", After: "công trung hạn; giao Sở Tài chính hoàn thiện tờ trình."},
			page(6, "Tổng mức", "đầu tư", "công nguồn ngân sách địa phương năm 2027 dự kiến là 4.215 tỷ đồng"), page(11, "…theo Luật", "Đầu tư", "công")}},
		{Meeting: line(2), Hits: []protocol.MeetingHit{{In: protocol.InItem, Item: "i1", Number: "1", Title: "Dự án đầu tư khu dân cư", Before: "Dự án", Match: "đầu tư", After: "khu dân cư"}}},
	}}
	return f
}

// uses gives what of a kind is on the screen.
func uses[T fyne.CanvasObject](s *stand) (out []T) {
	for _, o := range test.LaidOutObjects(s.window.Canvas().Content()) {
		if w, ok := o.(T); ok {
			out = append(out, w)
		}
	}
	return out
}

func TestFindingAmongManyMeetings(t *testing.T) {
	s := newStand(t, inside(), vi(1), tablet)
	if len(uses[*widget.Choice](s))+len(uses[*widget.TextField](s)) > 0 {
		t.Error("there is something to look for among four meetings")
	}
	s = newStand(t, years(), vi(1), tablet)
	home := s.top().(*meetings)
	if n := len(uses[*widget.Card](s)); n != pastShown+2 { // two are to come
		t.Errorf("%d cards at first", n)
	}
	uses[*widget.Choice](s)[0].OnSelected(2)
	if home.find.among.Year != 2025 || home.find.most != pastShown {
		t.Errorf("chosen: %+v", home.find.among)
	}
	uses[*widget.Choice](s)[1].OnSelected(2)
	for _, c := range uses[*widget.Card](s)[2:] {
		if c.Data().Title != "Họp chuyên đề về giải phóng mặt bằng" {
			t.Errorf("shows %s", c.Data().Title)
		}
	}
	s.window.Canvas().OnTypedRune()('n')
	if s.window.Canvas().Focused() != home.find.field.Focusable() || home.find.field.Text() != "n" {
		t.Fatal("typing does not search")
	}
	home.find.field.SetText("ngân sách")
	home.find.field.OnSubmitted("ngân sách")
	if !s.saw(`find "ngân sách" in 2025 "Họp chuyên đề"`) {
		t.Errorf("did %v", s.fake.did)
	}
	s.key(fyne.KeyEscape)
	if !s.saw(`find "" in 0 ""`) || home.find.field.Text() != "" || home.find.among != (reading.MeetingFilter{}) {
		t.Errorf("the search goes on: %v", s.fake.did)
	}
}

// A unit is chosen from a list, and needs no words.
func TestFindingOfAUnit(t *testing.T) {
	f := years()
	s := newStand(t, f, vi(1), tablet)
	s.press(words.T("finding.any_unit"))
	s.press("Sở Xây dựng")
	if !s.saw(`find "" in 0 "Sở Xây dựng"`) || !s.shows(words.T("finding.none")) || s.shows(words.T("meetings.coming")) {
		t.Fatalf("did %v", f.did)
	}
	s.press("Sở Xây dựng")
	s.press(words.T("finding.any_unit"))
	if !s.saw(`find "" in 0 ""`) || !s.shows(words.T("meetings.coming")) {
		t.Errorf("the unit stays: %v", f.did)
	}
}

// A tap leads to the page, also where the meeting has still to come to the device.
func TestAPlaceThatWasFoundIsReached(t *testing.T) {
	f := investment()
	s := newStand(t, f, vi(1), tablet)
	f.code = "not_found" // nothing of it is here yet
	rows := uses[*widget.Excerpt](s)
	if len(rows) != 4 {
		t.Fatalf("%d places are shown", len(rows))
	}
	rows[1].Tapped(nil)
	if _, ok := s.top().(*agendaPage); !ok || !s.saw("open o0") || !s.saw(`search "đầu tư" in ""`) {
		t.Fatalf("shows %T, did %v", s.top(), f.did)
	}
	f.code = ""
	s.Update()
	if _, ok := s.top().(*reader); !ok || !s.saw("document i2 d1 1 6") || s.goal != nil {
		t.Fatalf("shows %T, did %v", s.top(), f.did)
	}
	s.pop()
	s.pop()
	uses[*widget.Excerpt](s)[0].Tapped(nil)
	if v, ok := s.top().(*item); !ok || v.id != "i2" {
		t.Fatalf("the conclusion leads to %T", s.top())
	}
	s.pop()
	s.pop()
	// Who goes elsewhere is let go.
	f.code = "not_found"
	uses[*widget.Excerpt](s)[1].Tapped(nil)
	s.pop()
	f.code = ""
	s.Update()
	if _, ok := s.top().(*meetings); !ok || s.goal != nil {
		t.Errorf("is led to %T", s.top())
	}
	s.press(words.N("finding.pages", 14))
	if v, ok := s.top().(*searchScreen); !ok || v.finder.id != "o0" {
		t.Errorf("all places: %T", s.top())
	}
	s.pop()
	s.pop()
	s.press(words.T("finding.more"))
	if !s.saw("find more") {
		t.Errorf("did %v", f.did)
	}
}

func TestMonths(t *testing.T) {
	words.SetLanguage(words.Vietnamese)
	if got := []string{monthOf(time.Time{}), monthOf(monday)}; !slices.Equal(got, []string{"Không ghi ngày", "Tháng 11/2026"}) {
		t.Error(got)
	}
}
