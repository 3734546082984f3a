package table

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
	"strings"
	"unicode/utf16"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

// Register is a sortable Table that fills a page or a tab. Above it are a search field, a filter for each
// Column.IsFilter, the screen's actions and the number of rows. A screen keeps it across redraws.
type Register struct {
	// Table holds the rows that pass the search and the filters. Set its callbacks, but not its rows or columns.
	Table *Table
	// Empty returns what is shown instead of a table without any rows; see widget.EmptyState. It may be nil.
	Empty func() fyne.CanvasObject

	rows     []Row
	folded   []string       // the searchable text of each row; nil until a search needs it
	filters  map[int]string // by column
	search   *input.TextField
	language i18n.Language
	count    *widget.Text
	actions  *fyne.Container
	toolbar  fyne.CanvasObject
	controls *pane.Component
	below    *fyne.Container // what an empty table shows
	scroll   *widget.Scroll
	content  *fyne.Container
}

// NewRegister creates an empty register. Call Set before showing it.
func NewRegister() *Register {
	r := &Register{
		Table:    New(Column{}),
		filters:  map[int]string{},
		count:    widget.NewText("", widget.StyleSecondary),
		actions:  widget.NewWrappingRow(8),
		controls: pane.NewComponent(),
		below:    widget.Column(0),
	}

	r.scroll = widget.NewScroll(widget.Column(0, r.Table, r.below))
	r.Table.IsSortable = true
	r.Table.SetParentScroll(r.scroll)
	top := widget.WithPadding(cellPadding, 8, widget.Row(theme.Gap, 0, r.controls.Object(), r.count, r.actions))
	r.toolbar = top
	r.content = container.NewStack(widget.NewBar(widget.NewTopMiddleBottomLayout(top, r.scroll, nil)))

	return r
}

// Object returns the register, which scrolls by itself.
func (r *Register) Object() fyne.CanvasObject { return r.content }

// Set replaces the columns and all rows. The search, the filters, the order, the selection and the scroll position stay.
func (r *Register) Set(columns []Column, rows []Row) {
	if r.search == nil || r.language != i18n.CurrentLanguage() { // filters are texts of one language
		r.search = input.NewSearchField("table.search")
		r.language = i18n.CurrentLanguage()
		r.search.OnChanged = func(string) { r.narrow() }
		clear(r.filters)
	}

	r.rows = rows
	r.folded = nil
	r.Table.SetColumns(columns...)
	r.update()
}

// SetActions replaces the buttons at the top right, such as those that act on the selection.
func (r *Register) SetActions(buttons ...fyne.CanvasObject) {
	r.actions.Objects = buttons
	r.content.Refresh()
}

// SetFilter shows only the rows whose cell in a column has this text, or all rows for "".
func (r *Register) SetFilter(column int, text string) {
	r.filters[column] = text
	if text == "" {
		delete(r.filters, column)
	}
	r.narrow()
}

// StartSearch focuses the search field.
func (r *Register) StartSearch() {
	if r.search != nil {
		pane.Focus(r.content, r.search.Focusable())
	}
}

// Chosen returns the selected rows, or else all that are shown, in the order of the table.
func (r *Register) Chosen() []Row {
	t := r.Table
	return slices.DeleteFunc(slices.Clone(t.rows), func(row Row) bool { return len(t.selected) > 0 && !t.selected[row.ID] })
}

// narrow shows the result of another search or filter from its start.
func (r *Register) narrow() {
	selected := len(r.Table.selected)
	r.scroll.ScrollToTop()
	r.update()
	if len(r.Table.selected) != selected {
		render.CallIfSet(r.Table.OnSelectionChanged)
	}
}

func (r *Register) update() {
	shown := r.matches()
	r.Table.SetRows(shown)
	r.count.SetText(i18n.T("table.count", i18n.FormatNumber(len(shown))))

	if len(shown) < len(r.rows) {
		r.count.SetText(i18n.T("table.count_of", i18n.FormatNumber(len(shown)), i18n.FormatNumber(len(r.rows))))
	}

	controls := controlsModel{options: r.filterOptions(), filters: maps.Clone(r.filters)}
	r.controls.RebuildIfChanged(controls, func() fyne.CanvasObject { return r.buildControls(controls) })
	r.below.Objects = nil
	r.Table.Hidden = len(r.rows) == 0 && r.Empty != nil
	r.toolbar.Show()

	if r.Table.Hidden {
		r.toolbar.Hide()
		r.below.Add(r.Empty())
	} else if len(shown) == 0 && len(r.rows) > 0 {
		r.below.Add(widget.EmptyState(
			icons.Search,
			i18n.T("table.no_match"),
			"",
			widget.NewButton(i18n.T("table.show_all"), widget.ButtonTinted, r.showAll),
		))
	}

	r.content.Refresh()
}

func (r *Register) showAll() {
	clear(r.filters)
	r.search.SetText("")
	r.narrow()
}

// matches returns the rows that pass the filters and contain every word of the search, with or without accents.
func (r *Register) matches() (out []Row) {
	words := strings.Fields(text.LowerWithoutAccents(r.search.Text()))
	for i := len(r.folded); len(words) > 0 && i < len(r.rows); i++ {
		var all strings.Builder
		for _, c := range r.rows[i].Cells {
			all.WriteString(c.Text + " ")
		}
		r.folded = append(r.folded, text.LowerWithoutAccents(all.String()))
	}

	for i, row := range r.rows {
		isMatch := !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(r.folded[i], w) })
		for column, wanted := range r.filters {
			isMatch = isMatch && column < len(row.Cells) && row.Cells[column].Text == wanted
		}
		if isMatch {
			out = append(out, row)
		}
	}

	return out
}

// filterOptions returns for each column its distinct texts in order, or nil if it is no filter or has nothing to choose.
func (r *Register) filterOptions() [][]string {
	options := make([][]string, len(r.Table.columns))
	for i, column := range r.Table.columns {
		if !column.IsFilter {
			continue
		}

		keys := map[string]string{r.filters[i]: ""} // a filter stays although its last row has gone
		for _, row := range r.rows {
			if i < len(row.Cells) && keys[row.Cells[i].Text] == "" {
				keys[row.Cells[i].Text] = row.Cells[i].sortKey()
			}
		}

		delete(keys, "")
		if len(keys) > 1 || r.filters[i] != "" {
			options[i] = slices.SortedStableFunc(maps.Keys(keys), func(a, b string) int {
				return cmp.Or(cmp.Compare(keys[a], keys[b]), cmp.Compare(a, b))
			})
		}
	}

	return options
}

// controlsModel is what the filters show, by column.
type controlsModel struct {
	options [][]string
	filters map[int]string
}

func (r *Register) buildControls(m controlsModel) fyne.CanvasObject {
	row := widget.NewWrappingRow(8, container.New(searchLayout{}, r.search))
	for column, texts := range m.options {
		if texts == nil {
			continue
		}
		labels := input.MenuLabels(append([]string{i18n.T("table.all", r.Table.columns[column].Title)}, texts...)...)
		row.Add(input.NewDropDown("", labels, slices.Index(texts, m.filters[column])+1, func(i int) {
			r.SetFilter(column, append([]string{""}, texts...)[i])
		}))
	}

	return row
}

// searchLayout gives the search field a fixed width.
type searchLayout struct{ pane.FillLayout }

func (searchLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	width := min(theme.Scaled(280), 260)
	return fyne.NewSize(width, widget.HeightFor(objects[0], width))
}

// Text returns the rows with the given IDs as lines of tab-separated cells, for the clipboard.
func (r *Register) Text(ids []string) string {
	var lines []string
	for _, row := range r.Table.rows {
		if slices.Contains(ids, row.ID) {
			cells := make([]string, len(row.Cells))
			for i, c := range row.Cells {
				cells[i] = withoutFormula(strings.Join(strings.Fields(c.Text), " "))
			}
			lines = append(lines, strings.Join(cells, "\t"))
		}
	}

	return strings.Join(lines, "\n")
}

// withoutFormula keeps a spreadsheet program from evaluating a cell.
func withoutFormula(value string) string {
	if strings.IndexAny(strings.TrimSpace(value), "=+-@") == 0 {
		return "'" + value
	}
	return value
}

// CSV returns the column titles and the Chosen rows as a file for a spreadsheet program. It is UTF-16LE with tabs, because
// Excel splits a file with commas only where the system's list separator is the comma, and in Vietnam it often is not.
func (r *Register) CSV() []byte {
	var b strings.Builder
	line := func(cell func(column int) string) {
		for i := range r.Table.columns {
			value := withoutFormula(cell(i))
			b.WriteString(map[bool]string{false: "\t"}[i == 0] + `"` + strings.ReplaceAll(value, `"`, `""`) + `"`)
		}
		b.WriteString("\r\n")
	}

	line(func(i int) string { return r.Table.columns[i].Title })
	for _, row := range r.Chosen() {
		cells := append(slices.Clip(row.Cells), make([]Cell, len(r.Table.columns))...)
		line(func(i int) string { return cells[i].Text })
	}

	out := []byte{0xFF, 0xFE}
	for _, unit := range utf16.Encode([]rune(b.String())) {
		out = binary.LittleEndian.AppendUint16(out, unit)
	}

	return out
}
