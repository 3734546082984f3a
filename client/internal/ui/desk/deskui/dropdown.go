package deskui

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
)

// PersonDropDown selects one person or nobody.
type PersonDropDown struct {
	// Field is the widget to show.
	Field *input.DropDown
	// OnChanged is called after the user has picked another option. It may be nil.
	OnChanged func()

	people   []device.PersonRow
	selected meeting.PersonID
}

// NewPersonDropDown creates a drop-down whose first option, nobodyLabel, selects nobody.
func NewPersonDropDown(label, nobodyLabel string, people []device.PersonRow, selected meeting.PersonID) *PersonDropDown {
	d := &PersonDropDown{people: append([]device.PersonRow{{Name: nobodyLabel}}, people...)}
	d.Field = input.NewDropDown(label, display.PersonOptions(d.people), 0, func(i int) {
		d.selected = d.people[i].ID
		if d.OnChanged != nil {
			d.OnChanged()
		}
	})

	d.Select(selected)
	return d
}

// Selected returns the selected person, or "".
func (d *PersonDropDown) Selected() meeting.PersonID { return d.selected }

// Select selects a person without calling OnChanged. It keeps the ID of a person who is not among the options.
func (d *PersonDropDown) Select(id meeting.PersonID) {
	d.selected = id
	d.Field.SetSelected(slices.IndexFunc(d.people, func(p device.PersonRow) bool { return p.ID == id }))
}
