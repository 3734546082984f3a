package readerscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/docsearch"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

func offlineSearchResults() reader.SearchView {
	v := screentest.SampleSearchResults()
	v.Phrase = "dau tu"
	v.SearchedCacheOnly = true
	v.UncachedPageCount = 31
	return v
}

func TestSearchInTheReader(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	s.Window.Canvas().OnTypedRune()('/')
	if r.panels.current() != searchPanel || s.Window.Canvas().Focused() != r.searchPanel().QueryField.Focusable() {
		t.Fatal("the key does not open the search")
	}

	r.searchPanel().SearchAllDocuments = false
	r.searchPanel().QueryField.SetText("đầu tư")
	r.searchPanel().QueryField.OnSubmitted("đầu tư")
	if !s.HasRecordedCommand(`search "đầu tư" in "h1"`) {
		t.Fatalf("commands: %v", s.Fake.RecordedCommands)
	}

	s.Fake.SearchView = screentest.SampleSearchResults()
	s.Fake.SearchView.Scope.Hash = "h1"
	s.Update()
	r.searchPanel().GoToAdjacentHit(1)
	if s.Window.Canvas().Focused() != nil {
		t.Error("keys still go to the search after a hit was opened")
	}

	if r.searchPanel().CurrentHitIndex != 0 || s.HasRecordedCommand("page 6") {
		t.Errorf("the first hit is on the current page, but got hit %d and commands %v",
			r.searchPanel().CurrentHitIndex, s.Fake.RecordedCommands)
	}

	r.searchPanel().GoToAdjacentHit(1)
	r.TypedKey(&fyne.KeyEvent{Name: fyne.KeyF3})
	if r.searchPanel().CurrentHitIndex != 2 || !s.HasRecordedCommand("page 11") {
		t.Errorf("hit %d, commands: %v", r.searchPanel().CurrentHitIndex, s.Fake.RecordedCommands)
	}

	r.searchPanel().GoToAdjacentHit(1)
	if !s.HasRecordedCommand("document i2 d2 1 3") {
		t.Errorf("commands for a hit in another document: %v", s.Fake.RecordedCommands)
	}

	r.searchPanel().GoToAdjacentHit(1)
	if r.searchPanel().CurrentHitIndex != 0 {
		t.Errorf("the hit after the last is %d", r.searchPanel().CurrentHitIndex)
	}

	r.searchPanel().GoToAdjacentHit(-1)
	if r.searchPanel().CurrentHitIndex != 3 {
		t.Errorf("the hit before the first is %d", r.searchPanel().CurrentHitIndex)
	}

	r.searchPanel().Reset()
	if !s.HasRecordedCommand(`search "" in ""`) || r.searchPanel().QueryField.Text() != "" {
		t.Errorf("the search was not cleared; commands: %v", s.Fake.RecordedCommands)
	}
}

// Text typed after Escape must not start a search.
func TestHitInAnIssuedDocumentOpensIt(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	hit := reader.SearchHit{Official: meeting.OfficialRef{Type: official.Minutes}}
	hit.Position.Place.Page = 3
	s.Fake.SearchView = reader.SearchView{
		Phrase:   "thu",
		HitCount: 1,
		Groups:   []reader.DocumentSearchHits{{Title: "Biên bản số 07/BB", Hits: []reader.SearchHit{hit}}},
	}

	a := screensUnderTest(s)
	opened := 0
	a.OpenOfficial = func(_ string, ref meeting.OfficialRef, page int) {
		if ref == hit.Official && page == 3 {
			opened++
		}
	}

	newSearchScreen(a, "m").Panel.GoToAdjacentHit(1)
	newPage(a, "m").searchPanel().GoToAdjacentHit(1)
	if opened != 2 {
		t.Errorf("opened %d times, want once from the search screen and once from the reader", opened)
	}
}

func TestEscapeLeavesTheSearch(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.StartSearch()
	r.searchPanel().QueryField.Focusable().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
	if r.panels.current() != noPanel || s.Window.Canvas().Focused() != nil || s.TopView() != shell.View(r) {
		t.Errorf("panel %d, focus %v", r.panels.current(), s.Window.Canvas().Focused())
	}

	r.StartSearch()
	r.panels.toggle(morePanel)
	if s.Window.Canvas().Focused() != nil {
		t.Error("a removed field keeps the focus")
	}
}

func TestSearchAllMeetingDocuments(t *testing.T) {
	f := screentest.SignedInFake()
	f.SearchView = screentest.SampleSearchResults()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.OpenAgenda("m")
	s.PressShortcut(fyne.KeyF, fyne.KeyModifierShortcutDefault)

	v, ok := s.TopView().(*docsearch.Screen)
	if !ok {
		t.Fatalf("top view = %T", s.TopView())
	}
	if v.Panel.QueryField.Text() != "đầu tư" || !v.Panel.SearchAllDocuments {
		t.Errorf("the running search is not restored: %q", v.Panel.QueryField.Text())
	}

	var rows []*widget.ExcerptRow
	for _, o := range v.Panel.BuildResultList() {
		c, ok := o.(*fyne.Container)
		if !ok {
			continue
		}
		for _, inner := range c.Objects {
			if e, ok := inner.(*widget.ExcerptRow); ok {
				rows = append(rows, e)
			}
		}
	}

	if len(rows) != 4 || rows[3].Text() != "I. Chi đầu tư phát triển" {
		t.Fatalf("%d rows", len(rows))
	}

	rows[2].Tapped(nil)
	r, ok := s.TopView().(*Page)
	if !ok || !s.HasRecordedCommand("document i2 d1 1 11") || r.searchPanel().CurrentHitIndex != 2 {
		t.Errorf("top view = %T, commands: %v", s.TopView(), s.Fake.RecordedCommands)
	}

	f.CommandErr = device.NewError("not_found")
	s.Pop()
	rows[0].Tapped(nil)
	if s.TopView() != shell.View(v) {
		t.Errorf("a hit that no longer exists opens %T", s.TopView())
	}
}

func TestSearchShowsErrors(t *testing.T) {
	f := screentest.SignedInFake()
	f.CommandErr = device.NewError("invalid")
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	v := newSearchScreen(screensUnderTest(s), "m")
	s.Push(v)
	v.Panel.QueryField.SetText("…")
	v.Panel.Search()
	f.CommandErr = nil
	f.SearchView = reader.SearchView{Phrase: "x", ErrorCode: session.CodeNetwork}
	s.Update()
	if n := len(v.Panel.BuildResultList()); n == 0 {
		t.Error("a failed search shows no message")
	}

	v.Panel.Search()
	if !s.HasRecordedCommand(`search "…" in ""`) {
		t.Errorf("commands: %v", f.RecordedCommands)
	}
}
