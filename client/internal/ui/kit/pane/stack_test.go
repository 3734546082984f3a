package pane

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

type placedPage struct {
	*Page
	placement Placement
}

func (p placedPage) Placement() Placement { return p.placement }

// countingView counts how often it is drawn and closed.
type countingView struct {
	Page
	model         any
	placement     Placement
	onLoad        func()
	drawn, closed int
}

func (v *countingView) Model() any {
	if v.onLoad != nil {
		v.onLoad()
	}
	return v.model
}

func (v *countingView) Draw() fyne.CanvasObject {
	v.drawn++
	return widget.Column(0)
}

func (v *countingView) Placement() Placement { return v.placement }

func (v *countingView) Close() { v.closed++ }

func newStackInWindow(t *testing.T) *Stack {
	s := NewStack()
	test.NewTempWindow(t, s.Object()).Resize(fyne.NewSize(1180, 820))
	return s
}

func TestViewIsDrawnOnlyWhenItsModelOrTheLanguageChanges(t *testing.T) {
	s := newStackInWindow(t)
	screen := &countingView{model: []int{1}}
	form := &countingView{}
	s.OpenScreen(screen)
	s.Push(form)

	expect := func(step string, screenDraws, formDraws int) {
		t.Helper()
		s.Refresh()
		if screen.drawn != screenDraws || form.drawn != formDraws {
			t.Errorf("%s: the screen was drawn %d times, and its form %d times", step, screen.drawn, form.drawn)
		}
	}

	expect("at first", 1, 1)
	screen.model = []int{1}
	expect("an equal model", 1, 1)
	screen.model = []int{2}
	expect("another model", 2, 1)
	s.Invalidate()
	expect("invalidated", 3, 1)

	i18n.SetLanguage(i18n.English)
	defer i18n.SetLanguage(i18n.Vietnamese)
	expect("another language", 4, 2)
}

func TestPageThatIsGoneClosesWithThoseOverIt(t *testing.T) {
	s := newStackInWindow(t)
	screen := &countingView{}
	item := &countingView{}
	picker := &countingView{}
	s.OpenScreen(screen)
	s.Push(item)
	s.Push(picker)

	item.model = Gone
	s.Refresh()
	if s.Top() != View(screen) || item.closed != 1 || picker.closed != 1 || screen.closed != 0 {
		t.Errorf("%d views are left; closed: %d, %d, %d", s.Len(), screen.closed, item.closed, picker.closed)
	}

	s.Push(item)
	if s.Len() != 1 {
		t.Error("a page that is gone was opened")
	}
}

// A recalled document must disappear even while a panel lies over it.
func TestOnlyLiveScreensAreUpdatedBelowAPanel(t *testing.T) {
	for placement, draws := range map[Placement]int{BesideNavigation: 1, Live: 2, FullWindow: 2} {
		s := newStackInWindow(t)
		below := &countingView{placement: placement}
		s.OpenScreen(below)
		s.Refresh()
		s.OpenScreen(&countingView{placement: InPanel})

		below.model = "recalled"
		s.Refresh()
		if below.drawn != draws {
			t.Errorf("placement %d: drawn %d times, want %d", placement, below.drawn, draws)
		}
	}
}

func TestViewMayRefreshTheStackWhileItLoads(t *testing.T) {
	s := newStackInWindow(t)
	v := &countingView{onLoad: s.Refresh}
	s.OpenScreen(v)

	s.Refresh()
	if v.drawn != 1 || s.IsUpdating() {
		t.Errorf("drawn %d times", v.drawn)
	}
}
