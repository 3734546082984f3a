package readerscreen

import (
	"fmt"
	"slices"
	"testing"

	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

// The toolbar fits at every width, scale and page count, and omitted tools are in the panel.
func TestToolbarIsNotClipped(t *testing.T) {
	uitest.SkipUnderRace(t)
	const step = 20
	for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
		for _, scale := range []float32{1, 1.25, 1.5, 2} {
			o := screentest.EnglishOptions(theme.Light)
			o.Preferences.Language = language
			o.Preferences.Scale = scale
			f := screentest.SignedInFake()
			f.ReaderView.DocumentHash = "" // the page content is irrelevant
			s := screentest.New(t, f, o, screentest.TabletSize)
			r := newPage(screensUnderTest(s), "m")
			s.Push(r)

			for _, at := range [][2]int{{1, 9}, {11, 77}, {100, 1000}} {
				f.ReaderView.Page = at[0]
				f.ReaderView.Position.Place.Page = at[0]
				f.ReaderView.PageCount = at[1]

				for width := float32(320); width <= 1400; width += step {
					s.Window.Resize(fyne.NewSize(width, 900))
					s.Update()
					where := fmt.Sprintf("%v, %.0f %%, page %d/%d, %.0f wide", language, 100*scale, at[0], at[1], width)
					for _, what := range uitest.HorizontalOverflows(s.Window.Canvas()) {
						t.Errorf("%s: %s", where, what)
					}
					if has := s.HasIconButton(i18n.T("reader.find")); has != r.bars.toolbar.currentLayout().hasSearch {
						t.Errorf("%s: the search is in both the row and the menu, or in neither", where)
					}
				}
			}
		}
	}
}

func TestNewVersionOpensWhileAnotherPageIsPresented(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		f := screentest.SignedInFake()
		f.ReaderView = screentest.ViewReadingIndependently()
		f.ReaderView.Phase = meeting.Open
		f.ReaderView.HasNewerVersion = true
		s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
		s.OpenReader("m")
		if !s.TapIcon(i18n.T("reader.open_new")) || !s.HasRecordedCommand("newest") {
			t.Errorf("%v: commands %q", size, f.RecordedCommands)
		}
	}
}

func TestAtMost15ControlsAndAlwaysTheFloor(t *testing.T) {
	for _, view := range []reader.View{screentest.ViewFollowingPresenter(), screentest.ViewReadingIndependently(), presenterView()} {
		f := withOldVersionNotes(fakeWithAnnotations(t))
		view.Phase = meeting.Open
		view.HasNewerVersion = true
		f.ReaderView = view
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		s.OpenReader("m")

		for i, size := range slices.Repeat(uitest.ReferenceSizes, 4) {
			f.InkView.CanWriteSharedLayer = i < 6
			s.Window.Resize(size)
			s.TypeText("p")
			s.HideToast()

			var names []string
			for _, b := range screentest.FindAll[*widget.IconButton](s) {
				names = append(names, b.Name())
			}

			for _, b := range screentest.FindAll[*widget.Button](s) {
				names = append(names, b.Label())
			}

			names = slices.DeleteFunc(names, func(name string) bool { return name == i18n.T("common.retry") }) // hidden in the page
			if len(names)+len(screentest.FindAll[*widget.BarTitle](s)) > 15 || !slices.Contains(names, i18n.T("floor.ask_short")) {
				t.Errorf("%v: %q", size, names)
			}
		}
	}
}
