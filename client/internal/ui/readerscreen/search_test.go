package readerscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
)

func offlineSearchResults() reader.SearchView {
	v := screentest.SampleSearchResults()
	v.Phrase, v.MatchDiacritics, v.Offline, v.UncachedPageCount = "dau tu", false, true, 31
	return v
}

func TestSearchInTheReader(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(areaUnderTest(s), "m")
	s.Push(r)
	s.Window.Canvas().OnTypedRune()('/')
	if r.panel != searchPanel || s.Window.Canvas().Focused() != r.finder.QueryField.Focusable() {
		t.Fatal("the key does not open the search")
	}
	r.finder.SearchAllDocuments = false
	r.finder.QueryField.SetText("đầu tư")
	r.finder.QueryField.OnSubmitted("đầu tư")
	if !s.HasRecordedCommand(`search "đầu tư" in "h1"`) {
		t.Fatalf("commands: %v", s.Fake.RecordedCommands)
	}
	s.Fake.SearchView = screentest.SampleSearchResults()
	s.Fake.SearchView.Scope.Hash = "h1"
	s.Update()
	r.finder.GoToAdjacentHit(1)
	if s.Window.Canvas().Focused() != nil {
		t.Error("keys still go to the search after a hit was opened")
	}
	if r.finder.CurrentHitIndex != 0 || s.HasRecordedCommand("page 6") {
		t.Errorf("the first hit is on the current page, but got hit %d and commands %v", r.finder.CurrentHitIndex, s.Fake.RecordedCommands)
	}
	r.finder.GoToAdjacentHit(1)
	r.TypedKey(&fyne.KeyEvent{Name: fyne.KeyF3})
	if r.finder.CurrentHitIndex != 2 || !s.HasRecordedCommand("page 11") {
		t.Errorf("hit %d, commands: %v", r.finder.CurrentHitIndex, s.Fake.RecordedCommands)
	}
	r.finder.GoToAdjacentHit(1)
	if !s.HasRecordedCommand("document i2 d2 1 3") {
		t.Errorf("commands for a hit in another document: %v", s.Fake.RecordedCommands)
	}
	r.finder.GoToAdjacentHit(1)
	if r.finder.CurrentHitIndex != 0 {
		t.Errorf("the hit after the last is %d", r.finder.CurrentHitIndex)
	}
	r.finder.GoToAdjacentHit(-1)
	if r.finder.CurrentHitIndex != 3 {
		t.Errorf("the hit before the first is %d", r.finder.CurrentHitIndex)
	}
	r.finder.Reset()
	if !s.HasRecordedCommand(`search "" in ""`) || r.finder.QueryField.Text() != "" {
		t.Errorf("the search was not cleared; commands: %v", s.Fake.RecordedCommands)
	}
}

// Text typed after Escape must not start a search.
func TestEscapeLeavesTheSearch(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(areaUnderTest(s), "m")
	s.Push(r)
	r.StartSearch()
	r.finder.QueryField.Focusable().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
	if r.panel != noPanel || s.Window.Canvas().Focused() != nil || s.Top() != shell.View(r) {
		t.Errorf("panel %d, focus %v", r.panel, s.Window.Canvas().Focused())
	}
	r.StartSearch()
	r.togglePanel(morePanel)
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
	v, ok := s.Top().(*searchScreen)
	if !ok {
		t.Fatalf("top view = %T", s.Top())
	}
	if v.finder.QueryField.Text() != "đầu tư" || !v.finder.SearchAllDocuments {
		t.Errorf("the running search is not restored: %q", v.finder.QueryField.Text())
	}
	var rows []*widget.Excerpt
	for _, o := range v.finder.Results() {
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
	r, ok := s.Top().(*Page)
	if !ok || !s.HasRecordedCommand("document i2 d1 1 11") || r.finder.CurrentHitIndex != 2 {
		t.Errorf("top view = %T, commands: %v", s.Top(), s.Fake.RecordedCommands)
	}
	f.Err = device.NewError("not_found")
	s.Pop()
	rows[0].Tapped(nil)
	if s.Top() != shell.View(v) {
		t.Errorf("a hit that no longer exists opens %T", s.Top())
	}
}

func TestSearchShowsErrors(t *testing.T) {
	f := screentest.SignedInFake()
	f.Err = device.NewError("invalid")
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	v := newSearchScreen(areaUnderTest(s), "m")
	s.Push(v)
	v.finder.QueryField.SetText("…")
	v.finder.Search()
	f.Err = nil
	f.SearchView = reader.SearchView{Phrase: "x", ErrorCode: session.CodeNetwork}
	s.Update()
	if n := len(v.finder.Results()); n == 0 {
		t.Error("a failed search shows no message")
	}
	v.finder.Search()
	if !s.HasRecordedCommand(`search "…" in ""`) {
		t.Errorf("commands: %v", f.RecordedCommands)
	}
}
