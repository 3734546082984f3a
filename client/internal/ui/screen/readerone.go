package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// A page has one bar above it and one below, wherever the window is wide enough: what would lie between them and the page stands in them.

// wideHeadFrom is the width at 100 % from which the open documents stand between the way back and the chips.
const wideHeadFrom = 1000

func (r *reader) wideHead() bool {
	return !r.covered() && !r.pen.narrow() && r.shell.window.Canvas().Size().Width >= theme.Scaled(wideHeadFrom)
}

// headOfTabs is the bar above the page while several documents are open: their names are the title.
func (r *reader) headOfTabs(strip fyne.CanvasObject) fyne.CanvasObject {
	back := widget.NewIconButton(icons.ChevronLeft, words.T("agenda.title"), r.leave).WithLabelBeside()
	row := widget.Row(12, 1, append([]fyne.CanvasObject{back, strip}, r.chips()...)...)
	return widget.Column(0, widget.Inset(8, 4, row), widget.Divider())
}

// rowsWithBack are the tools with the way back to the presenter among them.
func (r *reader) rowsWithBack() []fyne.CanvasObject {
	row := func(withWords bool) fyne.CanvasObject {
		label := words.T("reader.back_to_other")
		if r.seen.SameDocument {
			label = words.T("reader.back_to_presenter", r.seen.Presenting.Position.Place.Page)
		}
		back := widget.NewButton(label, widget.Filled, r.backToPresenter).WithIcon(icons.CornerUpLeft)
		return roomy(handed(widget.Row(16, -1, back, r.turner(withWords, true)), widget.Row(8, -1, append(r.wideTools(), r.moreTool())...)))
	}
	return []fyne.CanvasObject{row(true), row(false)}
}

// backInRow tells whether they have room for it.
func (r *reader) backInRow() bool {
	if !r.seen.OffPresentedPage || r.bare || r.tiny || r.shell.narrowBar() {
		return false
	}
	rows := measured(r.rowsWithBack())
	return rows[len(rows)-1].Width <= r.shell.window.Canvas().Size().Width
}

func (r *reader) backToPresenter() {
	r.shell.act.BackToPresenter(r.id)
	r.shell.Update()
}
