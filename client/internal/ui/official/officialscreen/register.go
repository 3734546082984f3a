package officialscreen

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// cardsPageSize is how many documents a touch screen lists at first, and how many the "show more" button adds.
const cardsPageSize = 50

// OpenRegister shows the official documents that the user may read. Those who prepare meetings also get every number of the office.
func OpenRegister(env shell.Env) {
	v := &registerPage{
		Env:           env,
		model:         registerModel{maxCards: cardsPageSize},
		scroll:        pane.NewScroll(),
		keepsRegister: env.Agenda.Meetings().CanCreate,
	}

	v.table = env.Shell.NewRegister(v.Title(), v.open)
	v.table.Empty = v.buildEmpty
	v.model.issued = env.Official.Issued()
	v.model.waiting = env.Official.Inbox()

	if v.keepsRegister {
		v.numbers.Load(env.Shell.Host, protocol.GetNumberRegister.At().Query("year", protocol.AllYears), nil)
	}

	env.Shell.Push(v)
}

type registerPage struct {
	pane.BaseView
	shell.Env
	keepsRegister bool
	numbers       pane.Remote[protocol.NumberRegister]
	model         registerModel
	table         *table.Register
	byRowID       map[string]officialdocs.InboxEntry
	scroll        *widget.Scroll
}

type registerModel struct {
	issued, waiting []officialdocs.InboxEntry
	status          agenda.Status
	numbersRevision int
	maxCards        int
}

func (v *registerPage) Title() string { return i18n.T("place.documents") }

func (v *registerPage) hasTable() bool { return v.keepsRegister || v.Shell.ShowsTables() }

// StartSearch implements shell.SearchShortcutHandler.
func (v *registerPage) StartSearch() {
	if v.hasTable() {
		v.table.StartSearch()
		return
	}
	v.Shell.OpenPlace(shell.PlaceSearch)
}

func (v *registerPage) Model() any {
	before := v.model
	v.model.status = v.Agenda.Meetings().Status
	v.model.issued = v.Official.Issued()
	v.model.waiting = v.Official.Inbox()

	hasDocumentChanged := !reflect.DeepEqual(before.issued, v.model.issued) || !reflect.DeepEqual(before.waiting, v.model.waiting)
	if hasDocumentChanged {
		v.numbers.Reload()
	}

	v.model.numbersRevision = v.numbers.Revision
	return v.model
}

func (v *registerPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: v.Title()}
	switch {
	case v.hasTable():
		v.fillTable()
		if v.numbers.Err == nil || len(v.byRowID) == 0 {
			return v.Shell.TablePage(h, v.model.status, v.table)
		}
		return widget.WithNotices(v.Shell.TablePage(h, v.model.status, v.table), pane.BannerStack(v.numbers.Status()))
	case len(v.model.issued)+len(v.model.waiting) == 0:
		return v.Shell.ListPage(h, v.model.status, v.scroll, v.buildEmpty())
	}

	h.Actions = append(h.Actions, widget.NewButton(i18n.T("common.search"), widget.ButtonTinted, v.StartSearch).WithIcon(icons.Search))
	return v.Shell.ListPage(h, v.model.status, v.scroll, v.buildCards()...)
}

func (v *registerPage) buildEmpty() fyne.CanvasObject {
	if status := v.numbers.Status(); v.keepsRegister && status != nil {
		return widget.WithPadding(16, 8, status[0])
	}
	return widget.EmptyState(icons.FileText, i18n.T("issuing.none"), i18n.T("issuing.none_help"), nil)
}

func (v *registerPage) buildCards() (rows []fyne.CanvasObject) {
	if len(v.model.waiting) > 0 {
		rows = append(rows, widget.NewText(i18n.T("issuing.waiting_for_me"), widget.StyleCardTitle))
	}
	for _, e := range v.model.waiting {
		rows = append(rows, v.buildCard(e, documentCard(e.Row).Chips...))
	}
	if len(v.model.waiting) > 0 && len(v.model.issued) > 0 {
		rows = append(rows, widget.NewText(i18n.T("issuing.issued_list"), widget.StyleCardTitle))
	}

	for _, e := range v.model.issued[:min(len(v.model.issued), v.model.maxCards)] {
		if e.IsNew {
			rows = append(rows, v.buildCard(e, widget.NewChip(i18n.T("reading_list.new"), widget.ChipAccent)))
		} else {
			rows = append(rows, v.buildCard(e))
		}
	}

	if len(v.model.issued) > v.model.maxCards {
		rows = append(rows, widget.NewWrappingRow(0, widget.NewButton(i18n.T("search_meetings.more"), widget.ButtonTinted, func() {
			v.model.maxCards += cardsPageSize
			v.Shell.Redraw()
		})))
	}

	return rows
}

func (v *registerPage) buildCard(e officialdocs.InboxEntry, chips ...*widget.Chip) fyne.CanvasObject {
	data := documentCard(e.Row)
	data.Subtitle = display.JoinWithDots(data.Subtitle, e.MeetingTitle)
	data.Chips = chips
	return widget.NewCard(data, func() {
		v.Shell.Go(route.ListedOfficialDocument{Meeting: e.Meeting, Ref: e.Ref, IsExternal: e.IsExternal})
	})
}

// registerRow is one version of a document. Its Meeting is empty if the user may know only its number.
type registerRow struct {
	officialdocs.InboxEntry
	issuer string
}

// key is the same for a version in the server's register and in the user's own lists.
func (r registerRow) key() string {
	if r.Number != "" {
		return r.Number + " " + table.TimeKey(r.Date)
	}
	return fmt.Sprint(r.Meeting, r.Ref, r.State)
}

// rows joins the register with the user's own documents: first those without a date, and then the latest.
func (v *registerPage) rows() (out []registerRow) {
	indexByKey := map[string]int{}
	for _, e := range slices.Backward(v.numbers.Value.Entries) {
		row := officialdocs.Row{Subject: e.Subject, State: e.State, Number: e.Text(e.Symbol), Date: e.Day()}
		row.Meeting = e.Meeting
		row.Ref = meeting.OfficialRef{Type: e.Kind, Item: meeting.ItemID(e.Item), Key: e.Key}
		out = append(out, registerRow{officialdocs.InboxEntry{Row: row, MeetingTitle: e.Title}, e.IssuerName})
		indexByKey[out[len(out)-1].key()] = len(out) - 1
	}

	for _, e := range slices.Concat(v.model.issued, v.model.waiting) {
		if at, isListed := indexByKey[registerRow{InboxEntry: e}.key()]; isListed {
			e.Date = out[at].Date
			out[at].InboxEntry = e
		} else {
			out = append(out, registerRow{InboxEntry: e})
		}
	}

	day := func(r registerRow) string { return map[bool]string{true: "9"}[r.Date.IsZero()] + table.TimeKey(r.Date) }
	slices.SortStableFunc(out, func(a, b registerRow) int { return cmp.Compare(day(b), day(a)) })
	return out
}

func (v *registerPage) fillTable() {
	columns := []table.Column{
		{Title: i18n.T("register.number"), Width: 140},
		{Title: i18n.T("register.date"), Width: 112},
		{Title: i18n.T("issuing.kind"), Width: 190, Stretch: 0.5, IsFilter: true},
		{Title: i18n.T("register.subject"), Width: 140, Stretch: 5},
		{Title: i18n.T("register.state"), Width: 188, IsFilter: true},
	}
	if v.keepsRegister {
		columns = slices.Insert(columns, 4, table.Column{
			Title:    i18n.T("issuer.issuer"),
			Width:    120,
			Stretch:  2,
			IsFilter: true,
		})
	}

	var rows []table.Row
	v.byRowID = map[string]officialdocs.InboxEntry{}
	for _, r := range v.rows() {
		id := r.key()
		for v.byRowID[id].Ref.Type != "" { // two issuers may share a symbol
			id += "+"
		}
		cells := r.cells()
		if !v.keepsRegister {
			cells = slices.Delete(cells, 4, 5)
		}
		v.byRowID[id] = r.InboxEntry
		rows = append(rows, table.Row{ID: id, Cells: cells})
	}

	v.table.Set(columns, rows)
}

func (r registerRow) cells() []table.Cell {
	subject := table.Cell{Text: i18n.JoinWithDots(r.Subject, r.MeetingTitle)}
	switch {
	case r.Meeting == "":
		subject = table.Cell{Text: i18n.T("register.other_meeting"), Color: theme.SecondaryTextColor}
	case r.Ref.Item != "" && r.ItemNumber != "":
		subject.Text = i18n.JoinWithDots(i18n.T("agenda.item", r.ItemNumber), i18n.T("state.restricted"), r.MeetingTitle)
	case r.Ref.Item != "":
		subject.Text = i18n.JoinWithDots(i18n.T("state.restricted"), r.MeetingTitle)
	}

	state := table.ChipCell(display.OfficialState(r.Row))
	if r.Step.NeedsAction() {
		state.Chip = widget.ChipWaiting
	}

	date := table.Cell{Text: datefmt.Date(r.Date), SortKey: table.TimeKey(r.Date)}
	return []table.Cell{{Text: r.Number}, date, {Text: i18n.T("official.kind." + string(r.Ref.Type))}, subject, {Text: r.issuer}, state}
}

func (v *registerPage) open(id string) {
	if e := v.byRowID[id]; e.Meeting != "" {
		v.Shell.Go(route.ListedOfficialDocument{Meeting: e.Meeting, Ref: e.Ref, IsExternal: e.IsExternal})
		return
	}
	v.Shell.ShowToast(i18n.T("register.not_yours"))
}
