package roomadmin

import (
	"cmp"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin/stafflist"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
)

// pastePage turns a pasted table into people. The user can correct the preview before adding them.
type pastePage struct {
	*Pages
	entry     *fynewidget.Entry
	preview   *table.Table
	list      *pane.Component // only tracks the preview's model
	addButton *widget.Button
	skipped   *widget.Text
	object    fyne.CanvasObject
	rows      []stafflist.Row
	// The user's decisions: whom a row names, by stafflist.Row.key, and which rows they have ticked or unticked, by index.
	choices map[string]roster.PersonID
	ticks   map[int]bool
}

// OpenPeopleImportPage opens the page for pasting a table of people, with a live preview.
func (rp *Pages) OpenPeopleImportPage() {
	p := &pastePage{
		Pages:     rp,
		entry:     fynewidget.NewMultiLineEntry(),
		list:      pane.NewComponent(),
		addButton: widget.NewButton("", widget.ButtonFilled, nil).WithIcon(icons.Plus),
		skipped:   widget.NewText("", widget.StyleSecondary),
		choices:   map[string]roster.PersonID{},
		ticks:     map[int]bool{},
	}

	p.entry.SetMinRowsVisible(3)
	p.entry.Wrapping = fyne.TextWrapOff
	p.entry.OnChanged = func(string) {
		clear(p.ticks)
		p.refresh()
	}
	p.preview = table.New(section.Whole("desk.column_name", 180, 1), section.Column("desk.column_position", 180, 2),
		table.Column{Title: i18n.T("roster.order"), Width: 80, WideOnly: true}, section.Column("desk.column_contact", 180, 2),
		section.Whole("desk.column_notes", 180, 2))
	p.preview.OnSelectionChanged = p.readTicks
	buttons := []fyne.CanvasObject{p.skipped, widget.NewCancelButton(rp.host.Back), p.addButton}

	p.object = pane.ActionLayout(
		i18n.T("desk.paste_people"),
		rp.host.Back,
		buttons,
		widget.Column(4, section.Note(i18n.T("desk.paste_help")), p.entry),
		p.preview,
	)

	p.refresh()
	rp.host.Push(&pane.Page{Object: p.object, Focus: p.entry, Load: func() (any, bool) {
		p.refresh()
		return nil, true
	}})

	// Take a table from the clipboard only if it has a header, because any text parses as a list of names.
	if stafflist.Detect(input.ClipboardText()) {
		p.entry.SetText(input.ClipboardText())
		p.entry.TypedShortcut(&fyne.ShortcutSelectAll{}) // pasting again replaces it
	}
}

func (p *pastePage) isTicked(n int) bool {
	if p.rows[n].ErrorTranslationKey != "" {
		return false
	}
	if isTicked, isDecided := p.ticks[n]; isDecided {
		return isTicked
	}
	return !p.rows[n].IsDoubtful
}

func (p *pastePage) readTicks() {
	selected := map[string]bool{}
	for _, id := range p.preview.Selection() {
		selected[id] = true
	}

	for n, r := range p.rows {
		if r.ErrorTranslationKey == "" {
			p.ticks[n] = selected[strconv.Itoa(n)]
		}
	}

	p.refresh()
}

func (p *pastePage) refresh() {
	p.rows = stafflist.Parse(p.entry.Text, p.roster(), p.choices)
	changed := p.list.RebuildIfChanged(p.rows, func() fyne.CanvasObject {
		p.preview.SetRows(previewRows(p.rows, func(row string, who roster.PersonID) {
			p.choices[row] = who
			p.refresh()
		}))
		p.preview.Hidden = len(p.rows) == 0
		return nil
	})

	var ticked []stafflist.Row
	var ids []string
	for n, r := range p.rows {
		if p.isTicked(n) {
			ticked = append(ticked, r)
			ids = append(ids, strconv.Itoa(n))
		}
	}

	if !slices.Equal(ids, p.preview.Selection()) {
		p.preview.SetSelection(ids...)
	}
	if p.updateButton(ticked) || changed {
		p.object.Refresh()
	}
}

// updateButton reports whether a text has changed.
func (p *pastePage) updateButton(ticked []stafflist.Row) bool {
	label := i18n.N("desk.paste_add", len(ticked)-countUpdates(ticked))
	skipped := ""
	if n := countUpdates(ticked); n > 0 && n == len(ticked) {
		label = i18n.N("desk.paste_reach", n)
	}
	if n := len(p.rows) - len(ticked); n > 0 {
		skipped = i18n.T("desk.paste_skipped", i18n.FormatNumber(n))
	}

	changed := label != p.addButton.Label() || skipped != p.skipped.Text()
	p.addButton.OnTapped = func() { p.confirmAndImport(label, ticked) }
	p.addButton.SetLabel(label)
	p.addButton.SetEnabled(len(ticked) > 0)
	p.skipped.SetText(skipped)

	return changed
}

// confirmAndImport asks first if a namesake, for whom the user has not chosen, would be left out.
func (p *pastePage) confirmAndImport(label string, ticked []stafflist.Row) {
	run := func() {
		p.host.Back()
		p.importPeople(ticked)
	}

	at := slices.IndexFunc(p.rows, func(r stafflist.Row) bool { return r.ErrorTranslationKey == "desk.paste_choose" })
	if at < 0 {
		run()
		return
	}

	p.host.Confirm(widget.Confirmation{
		Title:    i18n.T("desk.paste_unchosen", p.rows[at].Person.Name),
		HelpText: i18n.T("desk.paste_unchosen_help"),
		YesLabel: label,
		NoLabel:  i18n.T("common.back"),
	}, run)
}

// countUpdates returns the number of imported rows that describe people already on the roster.
func countUpdates(rows []stafflist.Row) (n int) {
	for _, r := range rows {
		if r.Person.ID != "" {
			n++
		}
	}
	return n
}

// previewRows shows the rows parsed from a pasted table, with what will happen to each.
func previewRows(rows []stafflist.Row, choose func(row string, who roster.PersonID)) (out []table.Row) {
	for n, r := range rows {
		note := table.Cell{}
		switch {
		case r.ErrorTranslationKey != "":
			note = table.Cell{Text: i18n.T(r.ErrorTranslationKey), Color: theme.NoticeColor, Icon: icons.TriangleAlert}
		case r.UnitOfGroup != "":
			note = table.Cell{Text: i18n.T("desk.paste_unit"), Color: theme.SecondaryTextColor}
		case r.IsDoubtful:
			note = table.Cell{Text: i18n.T("desk.paste_not_a_person"), Color: theme.SecondaryTextColor}
		case r.UnreadContact != "":
			note = table.Cell{Text: i18n.T("desk.paste_contact", display.Truncate(r.UnreadContact, 40)), Color: theme.NoticeColor}
		case r.Person.ID != "":
			note = table.Cell{Text: i18n.T("desk.paste_contact_new"), Color: theme.AccentColor}
		case r.HasUnitFromAbove:
			note = table.Cell{Text: i18n.T("desk.paste_unit_above"), Color: theme.SecondaryTextColor}
		}

		order := i18n.FormatNumber(r.Person.Order)
		if r.IsDoubtful {
			order = ""
		}

		out = append(out, table.Row{ID: strconv.Itoa(n), Cells: []table.Cell{{Text: r.Person.Honorific.Before(r.Person.Name)},
			{Text: r.Person.FullPosition()}, {Text: order}, {Text: i18n.JoinWithDots(r.Contact.Mail, r.Contact.Phone)},
			withCandidates(note, r, choose)}})
	}

	return out
}

// withCandidates makes a row's note the choice between the people whom the row may name, and a new namesake.
func withCandidates(note table.Cell, r stafflist.Row, choose func(row string, who roster.PersonID)) table.Cell {
	if len(r.Candidates) == 0 {
		return note
	}

	people := append(slices.Clone(r.Candidates), roster.Person{ID: stafflist.Namesake, Name: i18n.T("desk.paste_namesake")})
	for _, p := range people {
		note.Options = append(note.Options, p.Name)
		note.OptionDetails = append(note.OptionDetails, p.FullPosition())
	}

	note.Text = cmp.Or(note.Text, i18n.T("desk.paste_namesake"))
	note.OnChoose = func(i int) { choose(r.Key, people[i].ID) }
	return note
}
