package screen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// sampleSearchResults returns hits in two documents and reports a third as a scan. The first hits are on the current
// page.
func sampleSearchResults() reader.SearchView {
	hit := func(doc meeting.DocumentID, hash string, page int, before, match, after string, y float64) reader.SearchHit {
		return reader.SearchHit{Position: agenda.Position{Item: "i2", Place: meeting.PageRef{Document: doc, Version: 1, Page: page}}, Hash: hash,
			Before: before, Match: match, After: after, Boxes: [][4]float64{{230, y, 300, y + 14}}}
	}
	return reader.SearchView{Phrase: "đầu tư", Exact: true, Total: 4,
		Groups: []reader.SearchGroup{
			{Item: "i2", Number: "2", Document: "d1", Title: "Tờ trình về dự toán ngân sách năm 2027", Hash: "h1", Hits: []reader.SearchHit{
				hit("d1", "h1", 6, "Tổng mức", "đầu tư", "công nguồn ngân sách địa phương năm 2027 dự kiến là 4.215 tỷ đồng, trong đó", 205),
				hit("d1", "h1", 6, "chi", "đầu tư", "xây dựng cơ bản", 380),
				hit("d1", "h1", 11, "…theo Luật", "Đầu tư", "công ngày 29 tháng 11 năm 2024 và các văn bản hướng dẫn thi hành", 90)}},
			{Item: "i2", Number: "2", Document: "d2", Title: "Phụ lục 1: Biểu thu, chi ngân sách", Hash: "h2", Hits: []reader.SearchHit{
				hit("d2", "h2", 3, "I. Chi", "đầu tư", "phát triển", 120)}},
		},
		Unsearchable: []reader.UnsearchableDocument{{Item: "i2", Document: "d3", Title: "Công văn 412/STC-NS", Whole: true}, {Item: "i2", Document: "d2", Title: "Phụ lục 1: Biểu thu, chi ngân sách", Scanned: 2}},
	}
}

func offlineSearchResults() reader.SearchView {
	v := sampleSearchResults()
	v.Phrase, v.Exact, v.Offline, v.UncachedPages = "dau tu", false, true, 31
	return v
}

func (s *harness) hasCommand(what string) bool { return slices.Contains(s.fake.commands, what) }

func TestSearchInTheReader(t *testing.T) {
	s := newHarness(t, signedInFake(), viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	s.window.Canvas().OnTypedRune()('/')
	if r.panel != searchPanel || s.window.Canvas().Focused() != r.finder.field.Focusable() {
		t.Fatal("the key does not open the search")
	}
	r.finder.allDocuments = false
	r.finder.field.SetText("đầu tư")
	r.finder.field.OnSubmitted("đầu tư")
	if !s.hasCommand(`search "đầu tư" in "h1"`) {
		t.Fatalf("did %v", s.fake.commands)
	}
	s.fake.found = sampleSearchResults()
	s.fake.found.Scope.Hash = "h1"
	s.Update()
	r.finder.step(1)
	if s.window.Canvas().Focused() != nil {
		t.Error("keys still go to the search after a hit was opened")
	}
	if r.finder.current != 0 || s.hasCommand("page 6") {
		t.Errorf("the first hit is on the page at hand: %d, %v", r.finder.current, s.fake.commands)
	}
	r.finder.step(1)
	r.typedKey(&fyne.KeyEvent{Name: fyne.KeyF3})
	if r.finder.current != 2 || !s.hasCommand("page 11") {
		t.Errorf("hit %d, did %v", r.finder.current, s.fake.commands)
	}
	r.finder.step(1)
	if !s.hasCommand("document i2 d2 1 3") {
		t.Errorf("the hit in another document: %v", s.fake.commands)
	}
	r.finder.step(1)
	if r.finder.current != 0 {
		t.Errorf("after the last hit comes %d", r.finder.current)
	}
	r.finder.step(-1)
	if r.finder.current != 3 {
		t.Errorf("before the first hit comes %d", r.finder.current)
	}
	r.finder.reset()
	if !s.hasCommand(`search "" in ""`) || r.finder.field.Text() != "" {
		t.Errorf("the search goes on: %v", s.fake.commands)
	}
}

// Text typed after Escape must not start a search.
func TestEscapeLeavesTheSearch(t *testing.T) {
	s := newHarness(t, signedInFake(), viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	r.openSearch()
	r.finder.field.Focusable().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
	if r.panel != noPanel || s.window.Canvas().Focused() != nil || s.top() != view(r) {
		t.Errorf("panel %d, focus %v", r.panel, s.window.Canvas().Focused())
	}
	r.openSearch()
	r.togglePanel(morePanel)
	if s.window.Canvas().Focused() != nil {
		t.Error("a field that is gone still takes the keys")
	}
}

func TestSearchOfTheMeeting(t *testing.T) {
	f := signedInFake()
	f.found = sampleSearchResults()
	s := newHarness(t, f, viOptions(1), phone)
	s.push(newAgendaPage(s.Shell, "m"))
	s.openSearch()
	v, ok := s.top().(*searchScreen)
	if !ok {
		t.Fatalf("shows %T", s.top())
	}
	if v.finder.field.Text() != "đầu tư" || !v.finder.allDocuments {
		t.Errorf("the search under way is forgotten: %q", v.finder.field.Text())
	}
	var rows []*widget.Excerpt
	for _, o := range v.finder.results() {
		c, ok := o.(*fyne.Container)
		if !ok {
			continue
		}
		for _, inner := range c.Objects {
			if e, ok := inner.(*widget.Excerpt); ok {
				rows = append(rows, e)
			}
		}
	}
	if len(rows) != 4 || rows[3].Text() != "I. Chi đầu tư phát triển" {
		t.Fatalf("%d rows", len(rows))
	}
	rows[2].Tapped(nil)
	r, ok := s.top().(*readerPage)
	if !ok || !s.hasCommand("document i2 d1 1 11") || r.finder.current != 2 {
		t.Errorf("shows %T, did %v", s.top(), s.fake.commands)
	}
	f.code = "not_found"
	s.pop()
	rows[0].Tapped(nil)
	if s.top() != view(v) {
		t.Errorf("a hit that is gone leads to %T", s.top())
	}
}

func TestSearchShowsErrors(t *testing.T) {
	f := signedInFake()
	f.code = "invalid"
	s := newHarness(t, f, viOptions(1), tablet)
	v := newSearchScreen(s.Shell, "m")
	s.push(v)
	v.finder.field.SetText("…")
	v.finder.search()
	f.code = ""
	f.found = reader.SearchView{Phrase: "x", Code: session.CodeNetwork}
	s.Update()
	if n := len(v.finder.results()); n == 0 {
		t.Error("a failed search says nothing")
	}
	v.finder.search()
	if !s.hasCommand(`search "…" in ""`) {
		t.Errorf("did %v", f.commands)
	}
}
