package readerscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/uitest/screentest"
)

func TestOnlyAToggledPanelIsReported(t *testing.T) {
	_, core := newTestCore(t, screentest.TabletSize)
	var got []sidePanelKind
	core.panels.onToggled = func(open sidePanelKind) { got = append(got, open) }

	core.panels.open(searchPanel)
	core.panels.open(searchPanel)
	core.panels.toggle(pagesPanel)
	core.panels.toggle(pagesPanel)
	core.panels.open(morePanel)
	core.panels.dismiss()
	if want := []sidePanelKind{searchPanel, pagesPanel, noPanel, morePanel}; !slices.Equal(got, want) || core.panels.isOpen() {
		t.Errorf("reported %v, want %v; panel %d is open", got, want, core.panels.current())
	}
}

func TestPanelCoversThePageOfAnEmbeddedReader(t *testing.T) {
	_, core := newTestCore(t, fyne.NewSize(1280, 800))
	core.panels.open(searchPanel)
	if core.panels.coversPage() {
		t.Error("the panel covers the page in a wide window")
	}

	core.window.markEmbedded()
	if !core.panels.coversPage() || core.window.fitsTwoPages() {
		t.Error("the embedded reader uses the width of the whole window")
	}
}
