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

// nameRow is a person in a list. objects builds their widgets when they are shown.
type nameRow struct {
	name    string
	objects func() []fyne.CanvasObject
}

// nameList is a paged, searchable list of people. It keeps its position and query when the surrounding page is
// rebuilt.
type nameList struct {
	rows        []nameRow
	searchField *input.TextField
	part        *pane.Component
	gap         float32
	offset      int
	buildSeq    int
}

func newNameList(gap float32) *nameList { return &nameList{gap: gap} }

// object returns the list with the given rows. A short list has no search field or pager.
func (p *nameList) object(rows []nameRow) fyne.CanvasObject {
	if len(rows) <= namesPerPage {
		p.searchField, p.offset = nil, 0
		return widget.Column(p.gap, rowObjects(rows)...)
	}
	p.rows = rows
	if p.searchField == nil {
		p.searchField, p.part = input.NewTextField("", i18n.T("desk.find_name")), pane.NewComponent()
		p.searchField.OnChanged = func(string) { p.offset = 0; p.show() }
	}
	p.show()
	return widget.Column(theme.Gap, p.searchField, p.part.Object())
}

func rowObjects(rows []nameRow) (out []fyne.CanvasObject) {
	for _, r := range rows {
		out = append(out, r.objects()...)
	}
	return out
}

// matches returns the rows that match the query.
func (p *nameList) matches() []nameRow {
	return text.FilterByName(p.rows, p.searchField.Text(), func(r nameRow) string { return r.name })
}

// show builds the current page.
func (p *nameList) show() {
	found := p.matches()
	if p.offset >= len(found) {
		p.offset = 0
	}
	p.buildSeq++
	p.part.Show(p.buildSeq, func() fyne.CanvasObject {
		if len(found) == 0 {
			return widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary)
		}
		to := min(p.offset+namesPerPage, len(found))
		objects := []fyne.CanvasObject{widget.Column(p.gap, rowObjects(found[p.offset:to])...)}
		if len(found) > namesPerPage {
			objects = append([]fyne.CanvasObject{p.pager(to, len(found))}, append(objects, p.pager(to, len(found)))...)
		}
		return widget.Column(theme.Gap, objects...)
	})
	if c := pane.Canvas(p.part.Object()); c != nil {
		c.Content().Refresh() // the content below shifts
	}
}

// pager returns the page indicator and the previous and next buttons.
func (p *nameList) pager(to, all int) fyne.CanvasObject {
	turn := func(from int) func() { return func() { p.offset = from; p.show() } }
	before := widget.NewButton(i18n.T("list.before"), widget.Outlined, turn(max(0, p.offset-namesPerPage))).WithIcon(icons.ChevronLeft)
	before.SetEnabled(p.offset > 0)
	next := widget.NewButton(i18n.T("list.next"), widget.Outlined, turn(to)).WithIcon(icons.ChevronRight)
	next.SetEnabled(to < all)
	return widget.Flow(8, widget.NewText(i18n.T("list.part", i18n.Number(p.offset+1), i18n.Number(to), i18n.Number(all)), widget.StyleStrong), before, next)
}
