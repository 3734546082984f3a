package deskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// leastLooked is how many letters of a name are enough to look for it.
const leastLooked = 2

// directory offers people of the installation's other rooms while the name of a new person is being written. Who is tapped is
// added as his own room knows him, and signs in with the PIN that he has.
type directory struct {
	screen *Screen
	fields *personFields
	found  []protocol.DirectoryPerson
	looked string // for what
	under  bool   // the answer is still to come
}

func (s *Screen) offerPeople(x *personFields) {
	d := &directory{screen: s, fields: x}
	x.name.offers, x.name.show = pane.NewComponent(), d.look
	x.name.field.OnChanged = func(string) {
		d.look()
		x.form.changed()
	}
}

// look asks for what is written now, one question at a time.
func (d *directory) look() {
	s, typed := d.screen, strings.TrimSpace(d.fields.name.field.Text())
	writing := d.fields.form.writing == d.fields.name && len([]rune(typed)) >= leastLooked
	if writing && !s.alone && !d.under && typed != d.looked {
		d.under, d.looked = true, typed
		s.actions.FindPeople(typed, func(found []protocol.DirectoryPerson, code string) {
			s.life.Post(func() {
				d.under, d.found = false, found
				s.alone = code == protocol.CodeNotFound
				d.look()
			})
		})
	}
	var offered []protocol.DirectoryPerson
	if writing {
		people := s.actions.People().People
		offered = slices.DeleteFunc(slices.Clone(d.found), func(p protocol.DirectoryPerson) bool {
			return slices.ContainsFunc(people, func(here device.PersonRow) bool { return here.ID == p.Person.ID })
		})
		offered = offered[:min(len(offered), mostSuggested)]
	}
	if d.fields.name.offers.Show(offered, func() fyne.CanvasObject { return d.cards(offered) }) && d.fields.form.refresh != nil {
		d.fields.form.refresh()
	}
}

func (d *directory) cards(people []protocol.DirectoryPerson) fyne.CanvasObject {
	if len(people) == 0 {
		return nil
	}
	objects := []fyne.CanvasObject{widget.NewText(words.T("desk.other_rooms"), widget.StyleSecondary)}
	for _, p := range people {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Person.Name, Subtitle: joined(p.Person.Position, p.Room)}
		objects = append(objects, widget.NewCard(data, func() { d.add(p.Person) }))
	}
	return widget.Column(8, objects...)
}

// add takes somebody over, with what the form says of his place and rights in this room.
func (d *directory) add(p roster.Person) {
	here := d.fields.read(p.ID)
	p.Order, p.Admin = here.Order, here.Admin
	d.screen.actions.AddPerson(p, "", roster.Contact{}, d.screen.answer(d.fields.form, nil))
}
