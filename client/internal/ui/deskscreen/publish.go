package deskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openPublish previews who will receive what, with a button to publish the meeting.
func (d *desk) openPublish() {
	s := d.screen
	s.push(func() (any, bool) {
		v := d.view
		return []any{agendaRows(v), audiences(v), v.People, v.Checks, v.CanPublish, v.Documents}, v.Phase == meeting.Draft && v.CanEdit
	}, func() fyne.CanvasObject {
		v := d.view
		send := widget.NewButton("", widget.Filled, func() {
			code := s.actions.Publish(d.id)
			if code == "" {
				d.recordStep(undoStep{description: i18n.T(d.view.Status.ConfirmationKey("desk.did_publish"))})
			}
			s.back()
			d.showResult(code)
		}).WithHeight(widget.HeightLarge).WithPressGuard()
		send.SetLabel(i18n.T("desk.publish"))
		send.SetEnabled(v.CanPublish)
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("desk.publish_ask"), widget.StyleHeading),
			widget.NewText(i18n.T("desk.publish_to", d.participantSummary()), widget.StyleBody)}
		objects = append(objects, d.checkCards(v.Checks)...)
		objects = append(objects, labelText(i18n.T("desk.who_gets")))
		for _, i := range v.Items {
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Text: i.Number}, Title: itemTitle(i),
				Subtitle: joinWithDot(i18n.N("agenda.documents", len(i.Documents)), audienceText(i)), Compact: true}, nil))
		}
		objects = append(objects, d.guestAccessCards()...)
		return pane.FormLayout(i18n.T("desk.publish"), s.back, widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.Outlined, s.back).WithHeight(widget.HeightLarge), send), objects...)
	})
}

// audiences returns the audience of each item.
func audiences(v admin.EditorView) [][]meeting.PersonID {
	out := make([][]meeting.PersonID, len(v.Items))
	for n, i := range v.Items {
		out[n] = i.Audience
	}
	return out
}

// audienceText describes who receives an item. "All" never includes guests, who receive only the items they are
// invited to.
func audienceText(i agenda.ItemRow) string {
	switch {
	case i.Restricted:
		return i18n.T("desk.only_for", len(i.Audience))
	case len(i.Audience) > 0:
		return joinWithDot(i18n.T("desk.for_all"), i18n.N("desk.invited_count", len(i.Audience)))
	}
	return i18n.T("desk.for_all")
}

// guestAccessCards lists every guest with the items they are invited to.
func (d *desk) guestAccessCards() []fyne.CanvasObject {
	var cards []fyne.CanvasObject
	for _, p := range d.view.People {
		if !p.Has(meeting.Guest) {
			continue
		}
		data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: i18n.T("desk.guest_sees_none"), Compact: true}
		if numbers := d.invitedItemNumbers(p.Person); len(numbers) > 0 {
			data.Subtitle = i18n.T("desk.guest_sees", strings.Join(numbers, ", "))
		} else {
			data.Badge.Icon = icons.TriangleAlert
		}
		cards = append(cards, widget.NewCard(data, nil))
	}
	if len(cards) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{labelText(i18n.T("desk.guests_get")), widget.NewText(i18n.T("desk.guests_help"), widget.StyleSecondary)}, cards...)
}

// invitedItemNumbers returns the numbers of the items that a guest is invited to.
func (d *desk) invitedItemNumbers(who meeting.PersonID) []string {
	var out []string
	for _, i := range d.view.Items {
		if slices.Contains(i.Audience, who) {
			out = append(out, i.Number)
		}
	}
	return out
}

// openGuestInvitations lists the items so that guests can be invited to one of them.
func (d *desk) openGuestInvitations() {
	if len(d.view.Items) == 1 {
		d.chooseAudience(d.view.Items[0].ID)
		return
	}
	s := d.screen
	s.push(func() (any, bool) {
		return []any{agendaRows(d.view), audiences(d.view)}, d.view.CanEdit && len(d.view.Items) > 0
	}, func() fyne.CanvasObject {
		var objects []fyne.CanvasObject
		for _, i := range d.view.Items {
			if i.Readable {
				objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Text: i.Number}, Title: itemTitle(i), Subtitle: audienceText(i), Chevron: true},
					func() { d.chooseAudience(i.ID) }))
			}
		}
		return pane.FormLayout(i18n.T("desk.choose_invited"), s.back, nil, objects...)
	})
}

// chooseAudience lets the user select an item's audience: the invited guests or, for a restricted item, everyone who
// may see it.
func (d *desk) chooseAudience(id meeting.ItemID) {
	i, ok := d.findItem(id)
	if !ok || !i.Readable {
		return
	}
	s := d.screen
	p := newPersonPicker(d.candidates(!i.Restricted), i.Audience)
	p.multiple = true
	title := i18n.T("desk.invited")
	if i.Restricted {
		title = i18n.T("desk.audience")
	}
	failure := pane.NewComponent()
	var page pane.Page
	done := widget.NewButton(i18n.T("common.done"), widget.Filled, func() {
		set := func(who []meeting.PersonID) func() string {
			return func() string { return s.actions.SetAudience(d.id, id, i.Restricted, who, i.WiderThanParent) }
		}
		code := set(p.selectedIDs())()
		if code == "" {
			d.recordStep(undoStep{description: i18n.T("desk.did_audience", i.Number), undo: set(i.Audience), redo: set(p.selectedIDs())})
			s.back()
			d.showResult("")
			return
		}
		failure.Show(code, func() fyne.CanvasObject { return widget.NewBanner(widget.BannerError, i18n.Refusal(code), "", nil) })
		page.Object.Refresh()
	})
	p.header = widget.NewText(joinWithDot(i18n.T("agenda.item", i.Number), itemTitle(i)), widget.StyleHeading)
	page = p.page(title, s.back, widget.Column(8, failure.Object(), done), i18n.T("desk.nobody_yet"))
	s.stack.Push(page)
}
