package roomadmin

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// openHalls lists the office's halls.
func (rp *Pages) openHalls() {
	rp.host.Push(func() (any, bool) { v := rp.roster(); return []any{v.Halls, v.CanEditLists}, true }, func() fyne.CanvasObject {
		v := rp.roster()
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("halls.help"), widget.StyleSecondary)}
		for _, h := range v.Halls {
			data := widget.CardData{Badge: widget.Badge{Icon: icons.MapPin}, Title: h.Name, Subtitle: i18n.T("halls.no_map"), ShowChevron: v.CanEditLists}
			if h.Plan.Seats > 0 {
				data.Subtitle = i18n.T("halls.map", i18n.FormatNumber(h.Plan.Seats))
			}
			var open func()
			if v.CanEditLists {
				open = func() { rp.editHall(h) }
			}
			objects = append(objects, widget.NewCard(data, open))
		}
		add := widget.NewButton(i18n.T("halls.add"), widget.ButtonFilled, func() { rp.editHall(roster.Hall{}) }).WithIcon(icons.Plus)
		add.SetEnabled(v.CanEditLists)
		return pane.FormLayout(i18n.T("halls.title"), rp.host.Back, widget.NewWrappingRow(theme.Gap, add), objects...)
	})
}

// editHall opens the form for a hall, which is new if it has no ID.
func (rp *Pages) editHall(h roster.Hall) {
	f := form.New(rp.host, "hall", string(h.ID))
	id := cmp.Or(h.ID, roster.HallID(uuid.NewString())) // the same for every attempt, because a response may be lost
	send := func(c roster.SetHall) { rp.host.Send(protocol.SaveHall.With(c).Call, f.BeginRequest(nil)) }
	name := f.AddInput(i18n.T("halls.name"), "", h.Name, true, org.MaxText)
	name.Validate = func(typed string) string {
		if slices.ContainsFunc(rp.roster().Halls, func(o roster.Hall) bool { return o.ID != id && org.NameKey(o.Name) == org.NameKey(typed) }) {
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
	ask := widget.Confirmation{Title: i18n.T("units.delete_ask", h.Name), HelpText: i18n.T("halls.delete_help"),
		YesLabel: i18n.T("common.yes"), NoLabel: i18n.T("common.cancel"), Destructive: true}
	remove := widget.NewButton(i18n.T("common.delete"), widget.ButtonDestructive, func() {
		rp.host.Confirm(ask, func() { send(roster.SetHall{ID: id, Remove: true}) })
	}).WithIcon(icons.Trash2)
	f.Open(h.Name, i18n.T("common.save"), name.Field, widget.NewWrappingRow(theme.Gap, remove))
}
