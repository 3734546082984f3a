package roomadmin

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// minSearchLen is how many characters of a name the user must type before the search starts.
const minSearchLen = 2

// otherRoomPeopleSearch suggests people from other rooms on this server while the user types a new person's name.
// Tapping a suggestion adds that person to this room, with the details and PIN that the person already has.
type otherRoomPeopleSearch struct {
	pages          *Pages
	fields         *personFields
	results        []protocol.DirectoryPerson
	lastQuery      string
	requestPending bool // a request is in flight
}

func (rp *Pages) suggestPeopleFromOtherRooms(x *personFields) {
	d := &otherRoomPeopleSearch{pages: rp, fields: x}
	x.name.Suggestions, x.name.UpdateSuggestions = pane.NewComponent(), d.update
	x.name.Field.OnChanged = func(string) {
		d.update()
		x.form.ScheduleAutosave()
	}
}

// update searches other rooms for the name typed so far and shows the results. At most one search request runs at a
// time.
func (d *otherRoomPeopleSearch) update() {
	rp, typed := d.pages, strings.TrimSpace(d.fields.name.Field.Text())
	writing := d.fields.form.FocusedInput == d.fields.name && len([]rune(typed)) >= minSearchLen
	if writing && !rp.serverHasOneRoom && !d.requestPending && typed != d.lastQuery {
		d.requestPending, d.lastQuery = true, typed
		pane.Fetch(rp.host, protocol.SearchDirectory.At().Query("q", typed), func(found protocol.Directory, err error) {
			d.requestPending, d.results = false, found.People
			rp.serverHasOneRoom = device.ErrorCode(err) == protocol.CodeNotFound
			d.update()
		})
	}
	var offered []protocol.DirectoryPerson
	if writing {
		people := rp.roster().People
		offered = slices.DeleteFunc(slices.Clone(d.results), func(p protocol.DirectoryPerson) bool {
			return slices.ContainsFunc(people, func(here device.PersonRow) bool { return here.ID == p.Person.ID })
		})
		offered = offered[:min(len(offered), form.MaxSuggestions)]
	}
	if d.fields.name.Suggestions.RebuildIfChanged(offered, func() fyne.CanvasObject { return d.buildPersonCards(offered) }) {
		d.fields.form.Refresh()
	}
}

func (d *otherRoomPeopleSearch) buildPersonCards(people []protocol.DirectoryPerson) fyne.CanvasObject {
	if len(people) == 0 {
		return nil
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("desk.other_rooms"), widget.StyleSecondary)}
	for _, p := range people {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Person.Name, Subtitle: i18n.JoinWithDots(p.Person.Position, p.Room)}
		objects = append(objects, widget.NewCard(data, func() { d.addPersonToRoster(p.Person) }))
	}
	return widget.Column(8, objects...)
}

// addPersonToRoster adds a person from another room to this room's roster. The person's sort order and permissions are
// taken from the form.
func (d *otherRoomPeopleSearch) addPersonToRoster(p roster.Person) {
	here := d.fields.readPerson(p.ID)
	p.Order, p.Admin, p.Roles = here.Order, here.Admin, here.Roles
	d.pages.services.RoomAdmin.CreatePerson(protocol.CreatePersonRequest{Person: p}, d.fields.form.BeginRequest(nil))
}
