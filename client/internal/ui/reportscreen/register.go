package reportscreen

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// registerPage lists the document numbers of one year by series, highest first.
type registerPage struct {
	shell.BaseView
	*Area
	currentYear int
	year        int
	register    pane.Remote[protocol.NumberRegister]
	scroll      *widget.Scroll
}

func (a *Area) openRegister(currentYear int) {
	v := &registerPage{Area: a, currentYear: currentYear, scroll: pane.NewScroll()}
	v.load(currentYear)
	a.Shell.Push(v)
}

func (v *registerPage) load(year int) {
	v.year = year
	v.register.Clear()
	v.register.Load(v.Shell.Host, protocol.GetNumberRegister.At().Number("year", int64(year)), nil)
}

func (v *registerPage) Title() string { return i18n.T("register.title") }

func (v *registerPage) Model() any { return []any{v.register.Revision, i18n.CurrentLanguage()} }

func (v *registerPage) Draw() fyne.CanvasObject {
	// The choice always offers the year before the selected one, so that every earlier year can be reached.
	const yearsOffered = 3
	first := min(v.currentYear-yearsOffered+1, v.year-1)
	var years []string
	for n := range yearsOffered {
		years = append(years, strconv.Itoa(first+n))
	}
	objects := []fyne.CanvasObject{input.NewChoice(years, v.year-first, func(n int) { v.load(first + n) })}
	if objects = append(objects, v.register.Status()...); v.register.IsLoaded && len(v.register.Value.Entries) == 0 {
		objects = append(objects, widget.EmptyState(icons.List, i18n.T("register.empty", strconv.Itoa(v.year)), "", nil))
	}
	objects = append(objects, v.buildEntries()...)
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}

func (v *registerPage) buildEntries() (out []fyne.CanvasObject) {
	series, start := "", 0
	for _, e := range v.register.Value.Entries {
		if name := i18n.JoinWithDots(i18n.T("reports.kind."+string(e.Kind.Series())), e.IssuerName); name != series {
			out = append(out, widget.WithPadding(0, 4, widget.NewText(name, widget.StyleCardTitle)))
			series, start = name, len(out)
		}
		row := officialdocs.Row{State: e.State, Number: e.Text(e.Symbol), Date: e.Day()}
		data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: numberText(row), Subtitle: e.Title, Chips: []*widget.Chip{stateChip(row)}, Compact: true}
		switch {
		case e.Meeting == "":
			data.Subtitle = i18n.T("register.other_meeting")
		case e.Item != "":
			data.Subtitle = i18n.JoinWithDots(i18n.T("issuing.of_restricted_item", i18n.T("reports.kind."+string(e.Kind))), e.Title)
		}
		out = slices.Insert(out, start, fyne.CanvasObject(widget.NewCard(data, nil)))
	}
	return out
}
