package deskui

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

// MaxListRows is the maximum number of people that a list shows at a time. The user must search to find people beyond
// this limit.
const MaxListRows = 150

// PersonPicker is a searchable list for selecting one or several people.
type PersonPicker struct {
	people      []device.PersonRow
	MultiSelect bool
	// OnPick is called with the tapped person in single-selection mode.
	OnPick func(meeting.PersonID)
	// OnChange is called with the number of selected people whenever the selection changes in multiple-selection mode.
	// It may be nil.
	OnChange func(count int)
	// Header is shown above the search field. It may be nil.
	Header fyne.CanvasObject

	Selected    map[meeting.PersonID]bool
	searchField *input.TextField
	list        *pane.Component
	body        fyne.CanvasObject
}

// NewPersonPicker creates a picker in which the people in chosen are selected.
func NewPersonPicker(people []device.PersonRow, chosen []meeting.PersonID) *PersonPicker {
	p := &PersonPicker{people: people, Selected: map[meeting.PersonID]bool{}, list: pane.NewComponent()}
	for _, id := range chosen {
		p.Selected[id] = true
	}
	return p
}

// SelectedIDs returns the selected people in list order.
func (p *PersonPicker) SelectedIDs() []meeting.PersonID {
	var out []meeting.PersonID
	for _, r := range p.people {
		if p.Selected[r.ID] {
			out = append(out, r.ID)
		}
	}
	return out
}

// Page returns the picker as a page, with footer as its button. emptyText is shown if there are no people.
func (p *PersonPicker) Page(title string, onLeave func(), footer fyne.CanvasObject, emptyText string) pane.Page {
	p.searchField = input.NewTextField("", i18n.T("desk.find_name"))
	p.searchField.OnChanged = func(string) { p.refreshList(emptyText) }
	p.searchField.OnCancelled = onLeave
	objects := []fyne.CanvasObject{p.searchField, p.list.Object()}
	if p.Header != nil {
		objects = slices.Insert(objects, 0, p.Header)
	}
	p.refreshList(emptyText)
	p.body = pane.FormLayout(title, onLeave, widget.NewWrappingRow(theme.Gap, footer), objects...)
	page := pane.Page{Object: p.body}
	if !fyne.CurrentDevice().IsMobile() {
		page.InitialFocus = p.searchField.Focusable()
	}
	return page
}

func (p *PersonPicker) refreshList(emptyText string) {
	built := p.list.RebuildIfChanged(p.searchField.Text(), func() fyne.CanvasObject {
		found := SearchPeople(p.people, p.searchField.Text())
		var objects []fyne.CanvasObject
		for _, r := range found[:min(len(found), MaxListRows)] {
			objects = append(objects, p.card(r))
		}
		switch {
		case len(p.people) == 0:
			objects = append(objects, widget.EmptyState(icons.Users, emptyText, "", nil))
		case len(found) == 0:
			objects = append(objects, widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary))
		case len(found) > MaxListRows:
			objects = append(objects, widget.NewText(i18n.T("desk.more_people", i18n.FormatNumber(len(found)-MaxListRows)), widget.StyleSecondary))
		}
		return widget.Column(8, objects...)
	})
	if built && p.body != nil {
		p.body.Refresh()
	}
}

func (p *PersonPicker) cardData(r device.PersonRow) widget.CardData {
	on := p.Selected[r.ID]
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: r.Name, Subtitle: i18n.JoinWithDots(r.Position, r.Unit), Selected: on, ShowChevron: !p.MultiSelect}
	if p.MultiSelect {
		data.Badge = widget.Badge{Icon: icons.Plus}
	}
	if on {
		data.Badge = widget.Badge{ShowsCheckMark: true}
	}
	return data
}

func (p *PersonPicker) card(r device.PersonRow) *widget.Card {
	card := widget.NewCard(p.cardData(r), nil)
	card.OnTapped = func() {
		if !p.MultiSelect {
			p.OnPick(r.ID)
			return
		}
		p.Selected[r.ID] = !p.Selected[r.ID]
		card.Set(p.cardData(r))
		if p.OnChange != nil {
			p.OnChange(len(p.SelectedIDs()))
		}
	}
	return card
}

// SearchPeople returns the people whose name, position or unit matches the query. A query word matches any word that
// starts with it.
func SearchPeople(people []device.PersonRow, query string) []device.PersonRow {
	return text.FilterByName(people, query, func(p device.PersonRow) string { return p.Name + " " + p.Position + " " + p.Unit })
}

// ToggleSelectAll selects everybody, or nobody if everybody is selected. emptyText is shown if there are no people.
func (p *PersonPicker) ToggleSelectAll(emptyText string) {
	on := len(p.SelectedIDs()) < len(p.people)
	for _, r := range p.people {
		p.Selected[r.ID] = on
	}
	p.list.RebuildIfChanged(nil, func() fyne.CanvasObject { return nil }) // force a rebuild: the query is the same but the selection changed
	p.refreshList(emptyText)
	p.OnChange(len(p.SelectedIDs()))
}
