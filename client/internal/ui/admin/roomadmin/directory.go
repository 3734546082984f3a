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
	"phonghop/shared/protocol"
)

// minSearchLen is how many characters of a name the user must type before the search starts.
const minSearchLen = 2

// otherRoomPeopleSearch suggests people from other rooms on this server while the user types a new person's name.
// Tapping a suggestion asks that person to join this room, with the details and PIN that the person already has.
type otherRoomPeopleSearch struct {
	pages          *Pages
	fields         *personFields
	results        []protocol.DirectoryPerson
	lastQuery      string
	requestPending bool // a request is in flight
}

func (rp *Pages) suggestPeopleFromOtherRooms(x *personFields) {
	d := &otherRoomPeopleSearch{pages: rp, fields: x}
	x.name.Suggestions = pane.NewComponent()
	x.name.UpdateSuggestions = d.update
	x.name.Field.OnChanged = func(string) {
		d.update()
		x.form.ScheduleAutosave()
	}
}

// update searches other rooms for the name typed so far and shows the results. At most one search request runs at a
// time.
func (d *otherRoomPeopleSearch) update() {
	rp := d.pages
	typed := strings.TrimSpace(d.fields.name.Field.Text())

	writing := d.fields.form.FocusedInput == d.fields.name && len([]rune(typed)) >= minSearchLen
	if writing && !rp.serverHasOneRoom && !d.requestPending && typed != d.lastQuery {
		d.requestPending = true
		d.lastQuery = typed
		pane.Fetch(rp.host, protocol.SearchDirectory.At().Query("q", typed), func(found protocol.Directory, err error) {
			d.requestPending = false
			d.results = found.People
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
		data := widget.CardData{
			Badge:    widget.Badge{Icon: icons.User},
			Title:    p.Person.Name,
			Subtitle: i18n.JoinWithDots(p.Person.Position, p.Room),
		}
		if p.Requested {
			data.Chips = []*widget.Chip{widget.NewChip(i18n.T("join_room.waiting"), widget.ChipWaiting)}
			data.ChipsBelow = true
		}
		objects = append(objects, widget.NewCard(data, func() { d.confirmRequest(p) }))
	}

	return widget.Column(8, objects...)
}

// confirmRequest asks a person to join with the order and permissions in the form, or withdraws a request that waits.
func (d *otherRoomPeopleSearch) confirmRequest(p protocol.DirectoryPerson) {
	id := string(p.Person.ID)
	call := protocol.RequestPerson.With(d.fields.readPerson(p.Person.ID), id).Call

	question := widget.Confirmation{
		Title:    i18n.T("join_room.request_ask", p.Person.Name),
		HelpText: i18n.T("join_room.request_help"),
		YesLabel: i18n.T("join_room.request"),
	}
	if p.Requested {
		call = protocol.WithdrawPersonRequest.At(id).Call
		question.Title = i18n.T("join_room.waiting")
		question.YesLabel = i18n.T("erase.withdraw")
		question.NoLabel = i18n.T("common.close")
	}

	d.pages.host.Confirm(question, func() { d.pages.host.Send(call, d.fields.form.BeginRequest(nil)) })
}
