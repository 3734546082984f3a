package roomadmin

import (
	"cmp"
	"slices"

	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Halls returns the table of the office's halls.
func (rp *Pages) Halls() *section.View {
	view := section.NewTable(func() any { return rp.roster().Halls }, rp.listHalls, func(id string) {
		for _, h := range rp.roster().Halls {
			if string(h.ID) == id {
				rp.editHall(h)
			}
		}
	})

	view.Actions = func() section.Actions {
		return section.Actions{Next: section.Action("halls.add", icons.Plus, func() { rp.editHall(roster.Hall{}) })}
	}
	return view
}

func (rp *Pages) listHalls() section.Listing {
	l := section.Listing{
		Columns: []table.Column{section.Column("halls.name", 200, 1), section.Column("halls.map_column", 200, 1)},
		Empty:   widget.EmptyState(icons.MapPin, i18n.T("halls.title"), i18n.T("halls.help"), nil),
	}
	for _, h := range rp.roster().Halls {
		seats := table.Cell{Text: i18n.T("halls.no_map"), Color: theme.SecondaryTextColor}
		if h.Plan.Seats > 0 {
			seats = table.Cell{Text: i18n.T("halls.map", i18n.FormatNumber(h.Plan.Seats))}
		}
		l.Rows = append(l.Rows, table.Row{ID: string(h.ID), Cells: []table.Cell{{Text: h.Name}, seats}})
	}

	return l
}

// editHall opens the form for a hall, which is new if it has no ID.
func (rp *Pages) editHall(h roster.Hall) {
	f := form.New(rp.host, "hall", string(h.ID))
	id := cmp.Or(h.ID, roster.HallID(uuid.NewString())) // the same for every attempt, because a response may be lost
	send := func(c roster.SetHall) { rp.host.Send(protocol.SaveHall.With(c).Call, f.BeginRequest(nil)) }
	name := f.AddInput(i18n.T("halls.name"), "", h.Name, true, org.MaxText)

	name.Validate = func(typed string) string {
		if slices.ContainsFunc(rp.roster().Halls, func(o roster.Hall) bool {
			return o.ID != id && org.NameKey(o.Name) == org.NameKey(typed)
		}) {
			return i18n.T("lists.twice")
		}
		return ""
	}

	f.Save = func() error {
		send(roster.SetHall{ID: id, Name: name.Value()})
		return nil
	}

	if h.ID == "" {
		f.Open(i18n.T("halls.add"), i18n.T("common.add"), name.Field)
		return
	}

	ask := widget.Confirmation{
		Title:       i18n.T("units.delete_ask", h.Name),
		HelpText:    i18n.T("halls.delete_help"),
		YesLabel:    i18n.T("common.yes"),
		Destructive: true,
	}

	remove := widget.NewButton(i18n.T("common.delete"), widget.ButtonDestructive, func() {
		rp.host.Confirm(ask, func() { send(roster.SetHall{ID: id, Remove: true}) })
	}).WithIcon(icons.Trash2)
	f.Open(h.Name, i18n.T("common.save"), name.Field, widget.NewWrappingRow(theme.Gap, remove))
}
