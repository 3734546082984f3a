package deskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// minSearchLen is the number of characters of a name that starts a search.
const minSearchLen = 2

// directorySearch suggests people from the installation's other rooms while a new person's name is typed. A tapped
// person is added with the details from their own room and keeps their PIN.
type directorySearch struct {
	screen    *Screen
	fields    *personFields
	found     []protocol.DirectoryPerson
	lastQuery string
	pending   bool // a request is in flight
}

func (s *Screen) suggestDirectoryPeople(x *personFields) {
	d := &directorySearch{screen: s, fields: x}
	x.name.suggestions, x.name.updateSuggestions = pane.NewComponent(), d.update
	x.name.field.OnChanged = func(string) {
		d.update()
		x.form.scheduleAutosave()
	}
}

// update searches for the current text, one request at a time, and shows the results.
func (d *directorySearch) update() {
	s, typedText := d.screen, strings.TrimSpace(d.fields.name.field.Text())
	writing := d.fields.form.focused == d.fields.name && len([]rune(typedText)) >= minSearchLen
	if writing && !s.singleRoom && !d.pending && typedText != d.lastQuery {
		d.pending, d.lastQuery = true, typedText
		s.actions.FindPeople(typedText, func(found []protocol.DirectoryPerson, code string) {
			s.lifecycle.Post(func() {
				d.pending, d.found = false, found
				s.singleRoom = code == protocol.CodeNotFound
				d.update()
			})
		})
	}
	var offered []protocol.DirectoryPerson
	if writing {
		people := s.actions.People().People
		offered = slices.DeleteFunc(slices.Clone(d.found), func(p protocol.DirectoryPerson) bool {
			return slices.ContainsFunc(people, func(here device.PersonRow) bool { return here.ID == p.Person.ID })
		})
		offered = offered[:min(len(offered), maxSuggestions)]
	}
	if d.fields.name.suggestions.Show(offered, func() fyne.CanvasObject { return d.cards(offered) }) && d.fields.form.refresh != nil {
		d.fields.form.refresh()
	}
}

func (d *directorySearch) cards(people []protocol.DirectoryPerson) fyne.CanvasObject {
	if len(people) == 0 {
		return nil
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("desk.other_rooms"), widget.StyleSecondary)}
	for _, p := range people {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Person.Name, Subtitle: joinWithDot(p.Person.Position, p.Room)}
		objects = append(objects, widget.NewCard(data, func() { d.add(p.Person) }))
	}
	return widget.Column(8, objects...)
}

// add adds a person from another room, with the order and rights entered in the form.
func (d *directorySearch) add(p roster.Person) {
	here := d.fields.read(p.ID)
	p.Order, p.Admin = here.Order, here.Admin
	d.screen.actions.AddPerson(p, "", roster.Contact{}, d.screen.formCallback(d.fields.form, nil))
}
