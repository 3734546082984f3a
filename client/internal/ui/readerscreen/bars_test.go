package readerscreen

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/uitest"
)

// The toolbar fits at every width, scale and page count, and omitted tools are in the panel.
func TestToolbarIsNotClipped(t *testing.T) {
	uitest.SkipUnderRace(t)
	const step = 20
	for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
		for _, scale := range []float32{1, 1.25, 1.5, 2} {
			o := screentest.EnglishOptions(theme.Light)
			o.Preferences.Language, o.Preferences.Scale = language, scale
			f := screentest.SignedInFake()
			f.ReaderView.DocumentHash = "" // the page content is irrelevant
			s := screentest.New(t, f, o, screentest.TabletSize)
			r := newPage(screensUnderTest(s), "m")
			s.Push(r)
			r.setFit(pageview.FitPage) // this mode has the longest button label
			for _, at := range [][2]int{{1, 9}, {11, 77}, {100, 1000}} {
				f.ReaderView.Page, f.ReaderView.Position.Place.Page, f.ReaderView.PageCount = at[0], at[0], at[1]
				for width := float32(320); width <= 1400; width += step {
					s.Window.Resize(fyne.NewSize(width, 900))
					s.Update()
					where := fmt.Sprintf("%v, %.0f %%, page %d/%d, %.0f wide", language, 100*scale, at[0], at[1], width)
					for _, what := range uitest.HorizontalOverflows(s.Window.Canvas()) {
						t.Errorf("%s: %s", where, what)
					}
					if whole := s.HasIconButton(i18n.T("reader.pages")); !r.isTinyWindow && whole == r.hasToolsThatDoNotFit() {
						t.Errorf("%s: all tools in the row %t, in the panel %t", where, whole, r.hasToolsThatDoNotFit())
					}
				}
			}
		}
	}
}

func TestToolbarDropsArrowLabelsFirst(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView.Page, f.ReaderView.Position.Place.Page, f.ReaderView.PageCount = 11, 11, 77
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.setFit(pageview.FitPage)
	for _, x := range []struct {
		width         float32
		arrows, tools bool
	}{{1280, true, true}, {800, false, true}, {360, false, false}} {
		s.Window.Resize(fyne.NewSize(x.width, 1280))
		s.Update()
		if arrows, tools := s.HasIconButton(i18n.T("reader.next")), s.HasIconButton(i18n.T("reader.pages")); arrows != x.arrows || tools != x.tools {
			t.Errorf("%.0f wide: arrow labels %t, all tools %t", x.width, arrows, tools)
		}
	}
}
