package input

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

const (
	// maxOptionsWithoutSearch is the number of options above which a menu has a search field.
	maxOptionsWithoutSearch = 8
	// maxVisibleOptions limits the rows that a menu builds. The user must search to reach the others.
	maxVisibleOptions = 60
)

// MenuOption is one entry of a Menu or DropDown.
type MenuOption struct {
	Label string
	// Detail is an optional second line, such as a job title or an explanation. The search includes it.
	Detail string
}

// MenuLabels returns options that have only a label.
func MenuLabels(labels ...string) []MenuOption {
	options := make([]MenuOption, len(labels))
	for i, label := range labels {
		options[i].Label = label
	}
	return options
}

// Menu is a list of options that opens next to a control. A long list has a search field, which ignores accents.
type Menu struct {
	Options []MenuOption
	// Selected holds the indexes of the options that have a check mark.
	Selected []int
	// Multiple keeps the menu open after a pick, which then toggles the option's check mark.
	Multiple bool
	// OnPicked is called with the index of the picked option. Unless Multiple is set, the menu is closed by then.
	OnPicked func(index int)
	// OnClosed is called with the final Selected when the menu closes, for any reason. It may be nil.
	OnClosed func(selected []int)
	// NoSearch omits the search field of a long list.
	NoSearch bool
}

// openMenu is a Menu that is on screen.
type openMenu struct {
	Menu
	popup  *widget.Popover
	search *TextField // nil for a short list
	list   *fyne.Container
	rows   []*MenuRow
}

// ShowBelow opens the menu below anchor, or above it if there is no room. It does nothing if anchor is not on screen.
func (menu Menu) ShowBelow(anchor fyne.CanvasObject) {
	m := &openMenu{Menu: menu, list: widget.Column(0)}
	m.Selected = slices.Clone(m.Selected)

	var header fyne.CanvasObject
	if len(m.Options) > maxOptionsWithoutSearch && !m.NoSearch {
		m.search = m.newSearchField()
		header = m.search
	}

	m.popup = widget.NewPopover(header, m.list, m.width())
	m.popup.OnKey = m.typedKey
	if m.OnClosed != nil {
		m.popup.OnClosed = func() { m.OnClosed(m.Selected) }
	}

	m.filter("")
	if !m.popup.ShowBelow(anchor) {
		return
	}

	if m.search != nil && !render.IsPhoneOrTablet() { // do not open the on-screen keyboard unasked
		m.popup.Canvas().Focus(m.search.Focusable())
		return
	}

	m.focusRow(slices.IndexFunc(m.rows, func(r *MenuRow) bool { return slices.Contains(m.Selected, r.index) }))
}

// width returns the width at 100 % scale that most options fit in.
func (m *openMenu) width() float32 {
	width := float32(0)
	for _, o := range m.Options[:min(len(m.Options), maxVisibleOptions)] {
		width = max(width, widget.StyleBody.Measure(o.Label).Width, widget.StyleSecondary.Measure(o.Detail).Width)
	}
	return min(max(width/theme.Scale()+84, 200), 440)
}

func (m *openMenu) newSearchField() *TextField {
	f := NewSearchField("common.search")
	f.OnChanged = func(query string) {
		m.filter(query)
		m.popup.Scroll.ScrollToTop()
		m.popup.Refresh()
	}

	f.OnCancelled = func() { m.popup.Hide() }
	f.OnCursorLeft(func(int) { m.focusRow(0) })
	f.OnSubmitted = func(query string) {
		switch {
		case query == "" && m.Multiple:
			m.popup.Hide()
		case query != "" && len(m.rows) > 0:
			m.pick(m.rows[0])
			f.SetText("")
		}
	}

	return f
}

// filter builds the rows of the options that match query.
func (m *openMenu) filter(query string) {
	all := make([]int, len(m.Options))
	for i := range all {
		all[i] = i
	}

	found := text.FilterByName(all, query, func(i int) string { return m.Options[i].Label + " " + m.Options[i].Detail })
	m.rows = nil
	m.list.Objects = nil
	for _, i := range found[:min(len(found), maxVisibleOptions)] {
		row := newMenuRow(m, i)
		m.rows = append(m.rows, row)
		m.list.Objects = append(m.list.Objects, row)
	}

	var note string
	switch {
	case len(found) == 0:
		note = i18n.T("menu.no_match")
	case len(found) > maxVisibleOptions:
		note = i18n.T("menu.more", i18n.FormatNumber(len(found)-maxVisibleOptions))
	default:
		return
	}

	m.list.Objects = append(m.list.Objects, widget.WithPadding(12, 12, widget.NewText(note, widget.StyleSecondary)))
}

func (m *openMenu) pick(row *MenuRow) {
	switch at := slices.Index(m.Selected, row.index); {
	case !m.Multiple:
		m.Selected = []int{row.index}
		m.popup.Hide()
	case at >= 0:
		m.Selected = slices.Delete(m.Selected, at, at+1)
	default:
		m.Selected = append(m.Selected, row.index)
	}

	row.Refresh()
	if m.OnPicked != nil {
		m.OnPicked(row.index)
	}
}

// focusRow focuses the row that is nearest to the given position.
func (m *openMenu) focusRow(position int) {
	if len(m.rows) > 0 {
		focus(m.popup.Canvas(), m.rows[min(max(position, 0), len(m.rows)-1)])
	}
}

func (m *openMenu) typedKey(key fyne.KeyName) {
	at := slices.IndexFunc(m.rows, func(r *MenuRow) bool { return r.HasFocus })
	steps := map[fyne.KeyName]int{
		fyne.KeyUp:       -1,
		fyne.KeyDown:     1,
		fyne.KeyPageUp:   -8,
		fyne.KeyPageDown: 8,
		fyne.KeyHome:     -len(m.rows),
		fyne.KeyEnd:      len(m.rows),
	}

	switch step, ok := steps[key]; {
	case key == fyne.KeyUp && at == 0 && m.search != nil:
		m.popup.Canvas().Focus(m.search.Focusable())
	case ok:
		m.focusRow(at + step)
	}
}

// MenuRow is one option of an open Menu.
type MenuRow struct {
	widget.Pressable
	menu  *openMenu
	index int // in Menu.Options
	texts *fyne.Container
}

func newMenuRow(m *openMenu, index int) *MenuRow {
	option := m.Options[index]
	r := &MenuRow{menu: m, index: index, texts: widget.Column(0, widget.NewText(option.Label, widget.StyleBody))}
	if option.Detail != "" {
		r.texts.Add(widget.NewText(option.Detail, widget.StyleSecondary))
	}

	r.OnPress = func() { m.pick(r) }
	r.OnFocus(func() { m.popup.Scroll.ScrollIntoView(r) })
	r.ExtendBaseWidget(r)
	return r
}

// Label returns the label of the row's option.
func (r *MenuRow) Label() string { return r.menu.Options[r.index].Label }

func (r *MenuRow) isSelected() bool { return slices.Contains(r.menu.Selected, r.index) }

// Describe implements a11y.Describer.
func (r *MenuRow) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleButton, Pressed: a11y.ToggleOf(r.isSelected())}
}

// TypedRune implements fyne.Focusable. Typing continues in the search field, if there is one.
func (r *MenuRow) TypedRune(typed rune) {
	if m := r.menu; m.search != nil && m.popup.Canvas() != nil && typed != ' ' {
		m.popup.Canvas().Focus(m.search.Focusable())
		m.search.Focusable().TypedRune(typed)
	}
}

// menuTextLeft is the distance from a row's left edge to its text, at 100 % scale.
const menuTextLeft = 40

// HeightFor implements widget.HeightForWidthProvider.
func (r *MenuRow) HeightFor(width float32) float32 {
	return max(theme.Scaled(44), widget.HeightFor(r.texts, width-theme.Scaled(menuTextLeft+8))+theme.Scaled(10))
}

// CreateRenderer implements fyne.Widget.
func (r *MenuRow) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	mark := render.NewIconRaster()
	layout := func(size fyne.Size) {
		side := theme.Scaled(20)
		width := size.Width - theme.Scaled(menuTextLeft+8)
		height := widget.HeightFor(r.texts, width)
		render.Fill(background, size)
		render.Place(mark, theme.Scaled(10), (size.Height-side)/2, side, side)
		render.Place(r.texts, theme.Scaled(menuTextLeft), (size.Height-height)/2, width, height)
	}

	refresh := func() {
		render.StyleRect(background, theme.AccentBackground, theme.AccentColor, 2, theme.SmallCornerRadius)
		background.Hidden = !r.HasFocus
		switch {
		case r.isSelected():
			mark.Set(icons.Check, theme.AccentColor)
		case r.menu.Multiple:
			mark.Set(icons.Square, theme.SecondaryTextColor)
		default:
			mark.Set("", theme.AccentColor)
		}
	}

	minSize := func() fyne.Size { return fyne.NewSize(theme.MinTouchTarget, theme.Scaled(44)) }
	return render.NewRenderer(r, layout, minSize, refresh, background, mark.Raster, r.texts)
}

// focus focuses f, except on a phone or tablet, where Fyne opens the on-screen keyboard for any focused widget.
func focus(c fyne.Canvas, f fyne.Focusable) {
	if c != nil && !render.IsMobileDriver() {
		c.Focus(f)
	}
}
