package votescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

// namesPerPage is the page size of a list of people. Paging keeps a list of a thousand responsive; the search covers
// all pages.
const namesPerPage = 50

// nameRow is a person in a list. The objects function builds the row's widgets.
type nameRow struct {
	name    string
	objects func() []fyne.CanvasObject
}

// nameList is a paged, searchable list of people. It keeps its position and query when the surrounding page is
// rebuilt.
type nameList struct {
	rows               []nameRow
	searchField        *input.TextField
	component          *pane.Component
	gap                float32
	firstShownRowIndex int
	rebuildCounter     int
}

func newNameList(gap float32) *nameList { return &nameList{gap: gap} }

// object returns the list with the given rows. A short list has no search field or pager.
func (l *nameList) object(rows []nameRow) fyne.CanvasObject {
	if len(rows) <= namesPerPage {
		l.searchField, l.firstShownRowIndex = nil, 0
		return widget.Column(l.gap, canvasObjectsOfRows(rows)...)
	}
	l.rows = rows
	if l.searchField == nil {
		l.searchField, l.component = input.NewTextField("", i18n.T("desk.find_name")), pane.NewComponent()
		l.searchField.OnChanged = func(string) { l.firstShownRowIndex = 0; l.show() }
	}
	l.show()
	return widget.Column(theme.Gap, l.searchField, l.component.Object())
}

func canvasObjectsOfRows(rows []nameRow) (out []fyne.CanvasObject) {
	for _, r := range rows {
		out = append(out, r.objects()...)
	}
	return out
}

// matchingRows returns the rows that match the query.
func (l *nameList) matchingRows() []nameRow {
	return text.FilterByName(l.rows, l.searchField.Text(), func(r nameRow) string { return r.name })
}

// show builds the current page.
func (l *nameList) show() {
	found := l.matchingRows()
	if l.firstShownRowIndex >= len(found) {
		l.firstShownRowIndex = 0
	}
	l.rebuildCounter++
	l.component.RebuildIfChanged(l.rebuildCounter, func() fyne.CanvasObject {
		if len(found) == 0 {
			return widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary)
		}
		to := min(l.firstShownRowIndex+namesPerPage, len(found))
		objects := []fyne.CanvasObject{widget.Column(l.gap, canvasObjectsOfRows(found[l.firstShownRowIndex:to])...)}
		if len(found) > namesPerPage {
			objects = append([]fyne.CanvasObject{l.buildPaginationButtons(to, len(found))}, append(objects, l.buildPaginationButtons(to, len(found)))...)
		}
		return widget.Column(theme.Gap, objects...)
	})
	if c := pane.CanvasOf(l.component.Object()); c != nil {
		c.Content().Refresh() // the content below shifts
	}
}

// buildPaginationButtons returns the page indicator and the previous and next buttons.
func (l *nameList) buildPaginationButtons(endIndex, total int) fyne.CanvasObject {
	turn := func(from int) func() { return func() { l.firstShownRowIndex = from; l.show() } }
	before := widget.NewButton(i18n.T("list.before"), widget.ButtonTinted, turn(max(0, l.firstShownRowIndex-namesPerPage))).WithIcon(icons.ChevronLeft)
	before.SetEnabled(l.firstShownRowIndex > 0)
	next := widget.NewButton(i18n.T("list.next"), widget.ButtonTinted, turn(endIndex)).WithIcon(icons.ChevronRight)
	next.SetEnabled(endIndex < total)
	return widget.NewWrappingRow(8, widget.NewText(i18n.T("list.part", i18n.FormatNumber(l.firstShownRowIndex+1), i18n.FormatNumber(endIndex), i18n.FormatNumber(total)), widget.StyleStrong), before, next)
}
