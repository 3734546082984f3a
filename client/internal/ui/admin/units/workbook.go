package units

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func (p *page) exportWorkbook() {
	p.host.Download(protocol.ExportOrg.At(), i18n.T("units.file"), p.onResult(nil))
}

func (p *page) importWorkbook() {
	p.env.Shell.Files.WithExtensions(".xlsx").Pick(false, func(files []desk.File) {
		if len(files) > 0 {
			p.service.PreviewImport(files[0], func(preview protocol.ImportPreview, err error) {
				p.onResult(func() { p.openPreview(preview) })(err)
			})
		}
	})
}

// openPreview shows what each row of a workbook would change, with the invalid rows first. New people are added in
// batches, because one file of PIN slips has a limited size.
func (up *Pages) openPreview(preview protocol.ImportPreview) {
	rows, invalid, changing := previewRows(preview)
	people := admin.NewPeopleOf(preview)
	applied := false
	busy := false
	summary := i18n.T("units.import_summary", len(preview.Units), len(people), changing, invalid)

	t := table.New(
		table.Column{Title: i18n.T("units.row"), Width: 70},
		table.Column{Title: i18n.T("desk.person_name"), Width: 160, Stretch: 1},
		table.Column{Title: i18n.T("desk.column_position"), Width: 200, Stretch: 2},
		table.Column{
			Title:   i18n.T("desk.column_notes"),
			Width:   220,
			Stretch: 2,
		},
	)

	t.SetRows(rows)
	depth := up.host.Stack.Depth() + 1
	help := i18n.T("units.import_help")

	addNextPeople := func() {
		batch := people[:min(len(people), protocol.MaxPINHandouts)]
		applied = true
		people = people[len(batch):]
		help = ""
		if len(people) == 0 && up.host.Stack.Depth() == depth { // the user may have left the page
			up.host.Back()
		}
		if len(batch) > 0 {
			up.room.AddPeople(batch)
		}
	}

	up.pushWide(func(p *page, _ admin.OrgView) fyne.CanvasObject {
		start := widget.NewButton(i18n.N("units.import_rows", changing), widget.ButtonFilled, func() {
			busy = true
			p.errorCode = ""
			p.rebuild()
			up.service.ApplyImport(preview, p.onResult(addNextPeople))
		})
		if applied {
			start = widget.NewButton(i18n.N("units.import_more", len(people)), widget.ButtonFilled, func() {
				addNextPeople()
				p.rebuild()
			})
		}

		awaitsReply := busy && !applied && p.errorCode == ""
		start.SetEnabled(changing > 0 && !awaitsReply)
		return p.layout(
			i18n.T("units.import"),
			up.host.Back,
			widget.NewWrappingRow(theme.Gap, widget.NewCancelButton(up.host.Back), start),
			widget.NewText(summary, widget.StyleStrong),
			widget.NewText(help, widget.StyleSecondary),
			t,
		)
	})
}

// previewRows returns the table's rows, and counts those with an error and those with an effect.
func previewRows(preview protocol.ImportPreview) (rows []table.Row, invalidCount, changingCount int) {
	var invalid, changing, unchanged []table.Row
	for _, r := range preview.Rows {
		note := table.Cell{Text: rowEffects(r), Color: theme.AccentColor}
		group := &changing
		switch {
		case r.Error != "":
			note = table.Cell{Text: i18n.T("units.error." + r.Error), Color: theme.NoticeColor, Icon: icons.TriangleAlert}
			group = &invalid
		case note.Text == "":
			note = table.Cell{Text: i18n.T("units.unchanged"), Color: theme.SecondaryTextColor}
			group = &unchanged
		}

		number := strconv.Itoa(r.Number)
		*group = append(*group, table.Row{
			ID:    number,
			Cells: []table.Cell{{Text: number}, {Text: r.Person.Name}, {Text: r.Person.FullPosition()}, note},
		})
	}

	return slices.Concat(invalid, changing, unchanged), len(invalid), len(changing)
}

func rowEffects(r protocol.ImportRow) string {
	var effects []string
	add := func(has bool, key string) {
		if has {
			effects = append(effects, i18n.T(key))
		}
	}

	add(r.NewUnit, "units.add")
	add(r.NewPerson, "units.new_person")
	add(!r.NewPerson && r.Position.Person != "" && r.Replaces.Person == "", "units.new_position")
	add(r.Replaces.Person != "", "units.new_last_day")
	add(r.Succeeds.Person != "", "units.ends_position")
	add(r.Honorific != "", "desk.honorific")
	add(!r.NewPerson && r.Contact != roster.Contact{}, "units.new_contact")

	return i18n.JoinWithDots(effects...)
}
