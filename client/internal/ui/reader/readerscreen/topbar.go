package readerscreen

import (
	"cmp"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// topBar builds the one row above the page.
type topBar struct {
	*readerCore
	documentMenu *documentMenu
	floor        *floorControls
	indicators   *statusIndicators
}

// build returns the row with the back button, the title with its menu of documents, and the floor.
func (b *topBar) build() fyne.CanvasObject {
	v := b.position.current()
	var middle widget.BarMiddle

	back := cmp.Or(display.ItemLabel(v.ItemRow.Number), display.ReaderBackLabel(b.meetingID))
	if v.Position.Item == meeting.ConsultationItem { // a poll shows no items
		back = i18n.T("common.back")
	}

	if b.position.isIndependent() {
		back = i18n.T("common.back")
		middle = widget.NewBarTitle(v.Document.Title, v.Document.Title)
	} else if v.Document.Title != "" {
		title := widget.NewBarTitle(display.ReaderTitle(*v), "").WithIcon(icons.ChevronDown)
		middle = title
		title.OnPress = func() { widget.ShowMenu(b.shell.Window.Canvas(), b.documentMenu.items(v.Position.Item)...) }
	}

	var items []widget.BarItem
	if name := b.floor.speakerName(); name != "" {
		items = append(items, widget.BarItem{
			widget.NewChip(i18n.T("floor.speaker_now", name), widget.ChipNeutral).WithIcon(icons.Mic),
			nil,
		})
	}

	for _, o := range b.indicators.forTopBar() {
		items = append(items, widget.NewBarItem(o))
	}

	return widget.NewHeaderBar(widget.CompactHeight, back, b.leaveReader, middle, append(items, b.floor.FloorItems()...)...)
}
