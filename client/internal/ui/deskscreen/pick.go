package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// maxListRows limits the rows that a list shows at a time. Other people are found by searching.
const maxListRows = 150

// personPicker is a searchable list for selecting one or several people.
type personPicker struct {
	people   []device.PersonRow
	multiple bool
	// onPick is called with the tapped person in single-selection mode.
	onPick func(meeting.PersonID)
	// onChange is called after a multiple selection changes. It may be nil.
	onChange func(count int)
	// header is shown above the search field. It may be nil.
	header fyne.CanvasObject

	chosen map[meeting.PersonID]bool
	search *input.TextField
	list   *pane.Component
	body   fyne.CanvasObject
}

func newPersonPicker(people []device.PersonRow, chosen []meeting.PersonID) *personPicker {
	p := &personPicker{people: people, chosen: map[meeting.PersonID]bool{}, list: pane.NewComponent()}
	for _, id := range chosen {
		p.chosen[id] = true
	}
	return p
}

// selectedIDs returns the selected people in list order.
func (p *personPicker) selectedIDs() []meeting.PersonID {
	var out []meeting.PersonID
	for _, r := range p.people {
		if p.chosen[r.ID] {
			out = append(out, r.ID)
		}
	}
	return out
}

// page returns the picker as a page, with footer as its button. The text empty is shown if there are no people.
func (p *personPicker) page(title string, leave func(), footer fyne.CanvasObject, empty string) pane.Page {
	p.search = input.NewTextField("", i18n.T("desk.find_name"))
	p.search.OnChanged = func(string) { p.refreshList(empty) }
	p.search.OnCancelled = leave
	objects := []fyne.CanvasObject{p.search, p.list.Object()}
	if p.header != nil {
		objects = slices.Insert(objects, 0, p.header)
	}
	p.refreshList(empty)
	p.body = pane.FormLayout(title, leave, widget.Flow(theme.Gap, footer), objects...)
	page := pane.Page{Object: p.body}
	if !fyne.CurrentDevice().IsMobile() {
		page.Focus = p.search.Focusable()
	}
	return page
}

func (p *personPicker) refreshList(empty string) {
	built := p.list.Show(p.search.Text(), func() fyne.CanvasObject {
		found := searchPeople(p.people, p.search.Text())
		var objects []fyne.CanvasObject
		for _, r := range found[:min(len(found), maxListRows)] {
			objects = append(objects, p.card(r))
		}
		switch {
		case len(p.people) == 0:
			objects = append(objects, widget.EmptyState(icons.Users, empty, "", nil))
		case len(found) == 0:
			objects = append(objects, widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary))
		case len(found) > maxListRows:
			objects = append(objects, widget.NewText(i18n.T("desk.more_people", i18n.Number(len(found)-maxListRows)), widget.StyleSecondary))
		}
		return widget.Column(8, objects...)
	})
	if built && p.body != nil {
		p.body.Refresh()
	}
}

func (p *personPicker) cardData(r device.PersonRow) widget.CardData {
	on := p.chosen[r.ID]
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: r.Name, Subtitle: joinWithDot(r.Position, r.Unit), Selected: on, Chevron: !p.multiple}
	if p.multiple {
		data.Badge = widget.Badge{Icon: icons.Plus}
	}
	if on {
		data.Badge = widget.Badge{Done: true}
	}
	return data
}

func (p *personPicker) card(r device.PersonRow) *widget.Card {
	card := widget.NewCard(p.cardData(r), nil)
	card.OnTapped = func() {
		if !p.multiple {
			p.onPick(r.ID)
			return
		}
		p.chosen[r.ID] = !p.chosen[r.ID]
		card.Set(p.cardData(r))
		if p.onChange != nil {
			p.onChange(len(p.selectedIDs()))
		}
	}
	return card
}

// searchPeople returns the people whose name, position or unit matches the query by word prefixes.
func searchPeople(people []device.PersonRow, what string) []device.PersonRow {
	return text.FilterByName(people, what, func(p device.PersonRow) string { return p.Name + " " + p.Position + " " + p.Unit })
}
