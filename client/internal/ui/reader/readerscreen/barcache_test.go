package readerscreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

// A page turn updates only the page number; any other change rebuilds the bars.
func TestBarsAreReusedOnPageTurn(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView = screentest.ViewFollowingPresenter()
	f.ReaderView.DocumentHash = ""
	f.ReaderView.PageCount = 27 // the page content is irrelevant
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)

	leaf := func(page int) {
		f.ReaderView.Page = page
		f.ReaderView.Position.Place.Page = page
		f.ReaderView.HasPreviousPage = page > 1
		f.ReaderView.HasNextPage = page < 27
		if !f.ReaderView.IsAwayFromPresentedPage {
			f.ReaderView.Presenting.Position.Place.Page = page
		}
		s.Update()
	}

	says := func(word string) bool {
		return slices.ContainsFunc(uitest.VisibleElements(s.Window.Canvas()), func(x uitest.Element) bool {
			return strings.Contains(x.Text, word)
		})
	}

	leaf(6)
	foot := r.bars.bottom
	for _, page := range []int{7, 1, 9} {
		leaf(page)
		if r.bars.bottom != foot {
			t.Errorf("page %d: the toolbar was rebuilt", page)
		}
		if want := i18n.T("reader.page_short", page, 27); !says(want) {
			t.Errorf("page %d: the toolbar does not show %q", page, want)
		}

		for _, w := range r.bars.toolbar.pageTurnControls {
			if w.previous.Enabled() != (page > 1) {
				t.Errorf("page %d: previous button enabled = %t", page, w.previous.Enabled())
			}
		}
	}

	changes := map[string]func(){
		"a longer number": func() { leaf(10) },
		"apart": func() {
			f.ReaderView.IsFollowingPresenter = false
			f.ReaderView.IsAwayFromPresentedPage = true
		},
		"presenter's page while apart": func() {
			f.ReaderView.Presenting.Position.Place.Page = 3
		},
		"another title": func() { f.ReaderView.Document.Title = "Tên khác" },
		"the network":   func() { f.ReaderView.Status = agenda.Status{} },
		"a size":        func() { s.Redraw() },
		"a language": func() {
			i18n.SetLanguage(i18n.English)
			s.Redraw()
		},
	}

	for _, name := range []string{
		"a longer number", "apart", "presenter's page while apart", "another title", "the network", "a size",
		"a language",
	} {
		top := r.bars.top
		bottom := r.bars.bottom
		changes[name]()
		s.Update()
		if r.bars.top == top || r.bars.bottom == bottom {
			t.Errorf("%s: the bars were not rebuilt", name)
		}
	}

	if !says("Tên khác") {
		t.Error("the bar does not show the document's title")
	}
	if want := i18n.T("reader.back_to_presenter", 3); !says(want) {
		t.Errorf("the back button does not show %q", want)
	}
}

// A page turn keeps the screen's objects, unless the action bar of a selection appears or disappears.
func TestPageTurnDoesNotRebuildTheScreen(t *testing.T) {
	uitest.RequireDesktop(t)
	s, r := newReflowHarness(t, sampleTextDocument(), screentest.VietnameseOptions(1), screentest.TabletSize)
	waitForTextLayer(s, r)
	counter := &drawCounter{Page: r}
	s.Push(counter)

	turn := func() {
		v := &s.Fake.ReaderView
		v.Page++
		v.Position.Place.Page = v.Page
		if !v.IsAwayFromPresentedPage {
			v.Presenting.Position.Place.Page = v.Page
		}
		waitForTextLayer(s, r)
		if r.pageView.Page() != v.Page {
			t.Fatalf("page %d is shown, want %d", r.pageView.Page(), v.Page)
		}
	}

	selectWords(s, r, 9, 12)
	if counter.draws < 2 {
		t.Fatal("the selection's action bar was not drawn")
	}

	turn()
	if !r.showsOnlyPage {
		t.Fatal("the action bar is still shown on the next page")
	}

	counter.draws = 0
	turn()
	if counter.draws != 0 {
		t.Errorf("a page turn drew the screen %d times", counter.draws)
	}
}

// drawCounter counts the calls of Draw.
type drawCounter struct {
	*Page
	draws int
}

func (c *drawCounter) Draw() fyne.CanvasObject {
	c.draws++
	return c.Page.Draw()
}

func (c *drawCounter) Close() {} // the Page is on the stack too
