package sortable

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Body displays the rows of a List in place of its cards. table.Table implements it.
type Body interface {
	fyne.CanvasObject
	SetParentScroll(*widget.Scroll)
}

// SetBody makes the list show only its drag handles, beside body. rowTops returns the top of each of the list's rows in
// a body of that width, followed by the bottom of the last. Call it before SetRows.
func (l *List) SetBody(body Body, rowTops func(width float32) []float32) {
	l.body = body
	l.bodyRowTops = rowTops
}

func (l *List) bodyX() float32 {
	if l.reorderable {
		return theme.Scaled(dragHandleWidth)
	}
	return 0
}

func (l *List) placeBody() {
	if s := l.Scroll(); s != nil {
		l.body.SetParentScroll(s)
	}
	render.Place(l.body, l.bodyX(), 0, l.width-l.bodyX(), l.rowOffsets[len(l.rows)])
}

// layoutHandle places a row's drag handle beside the body.
func (l *List) layoutHandle(i int, r Row) {
	w, ok := l.widgetsByRowID[r.ID]
	if !ok {
		w = l.newRowWidgets(r)
		l.widgetsByRowID[r.ID] = w
	}

	w.row = r
	w.card.Hidden = true
	w.handle.Hidden = !l.reorderable

	render.Place(
		w.handle,
		0,
		l.rowOffsets[i],
		theme.Scaled(dragHandleWidth),
		min(l.rowOffsets[i+1]-l.rowOffsets[i], theme.ScaledControl(51)),
	)
}
