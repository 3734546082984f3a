package reportscreen

import (
	"cmp"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// numberRegister is the table of the document numbers of all years, the latest first.
type numberRegister struct {
	*Area
	numbers pane.Remote[protocol.NumberRegister]
	table   *table.Register
	shown   [2]any // the revision and the language of the table's rows
}

func (a *Area) newNumberRegister() *numberRegister {
	r := &numberRegister{Area: a}
	r.table = a.Shell.NewRegister(i18n.T("register.title"), r.open)
	r.table.Empty = func() fyne.CanvasObject {
		if status := r.numbers.Status(); status != nil {
			return widget.WithPadding(16, 8, status[0])
		}
		return widget.EmptyState(icons.List, i18n.T("register.empty"), i18n.T("register.empty_help"), nil)
	}
	r.numbers.Load(a.Shell.Host, protocol.GetNumberRegister.At().Query("year", protocol.AllYears), nil)
	return r
}

func (r *numberRegister) refresh() {
	now := [2]any{r.numbers.Revision, i18n.CurrentLanguage()}
	if now == r.shown {
		return
	}
	r.shown = now
	entries := r.numbers.Value.Entries
	slices.SortStableFunc(entries, func(a, b protocol.RegisterEntry) int { return cmp.Or(cmp.Compare(b.Date, a.Date), b.Serial-a.Serial) })
	rows := make([]table.Row, len(entries))
	for i, e := range entries {
		rows[i] = table.Row{ID: strconv.Itoa(i), Cells: registerCells(e)}
	}
	r.table.Set([]table.Column{
		{Title: i18n.T("register.number"), Width: 140},
		{Title: i18n.T("register.date"), Width: 112},
		{Title: i18n.T("issuing.kind"), Width: 150, Stretch: 0.5, IsFilter: true},
		{Title: i18n.T("register.subject"), Width: 140, Stretch: 5},
		{Title: i18n.T("issuer.issuer"), Width: 120, Stretch: 2, IsFilter: true},
		{Title: i18n.T("register.state"), Width: 188, IsFilter: true},
	}, rows)
}

func registerCells(e protocol.RegisterEntry) []table.Cell {
	subject := table.Cell{Text: i18n.JoinWithDots(e.Subject, e.Title)}
	switch {
	case e.Meeting == "":
		subject = table.Cell{Text: i18n.T("register.other_meeting"), Color: theme.SecondaryTextColor}
	case e.Item != "":
		subject.Text = i18n.JoinWithDots(i18n.T("state.restricted"), e.Title)
	}
	return []table.Cell{{Text: e.Text(e.Symbol)}, {Text: datefmt.Date(e.Day()), SortKey: e.Date}, {Text: i18n.T("reports.kind." + string(e.Kind))},
		subject, {Text: e.IssuerName}, table.ChipCell(stateLabel(officialdocs.Row{State: e.State}))}
}

func (r *numberRegister) open(id string) {
	i, _ := strconv.Atoi(id) // see refresh
	e := r.numbers.Value.Entries[i]
	if e.Meeting == "" {
		r.Shell.ShowToast(i18n.T("register.not_yours"))
		return
	}
	r.OpenFromList(e.Meeting, meeting.OfficialRef{Type: e.Kind, Item: meeting.ItemID(e.Item), Key: e.Key}, 0, false)
}
