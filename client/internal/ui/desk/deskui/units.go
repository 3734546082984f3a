package deskui

import (
	"slices"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// IDDropDown selects one of a list of IDs.
type IDDropDown[ID comparable] struct {
	// Field is the widget to show.
	Field *input.DropDown
	// OnChanged is called after the user has picked another option. It may be nil.
	OnChanged func()

	ids []ID
}

// NewIDDropDown creates a drop-down with an option for each ID. It selects the first if selected is not among them.
func NewIDDropDown[ID comparable](label string, ids []ID, selected ID, option func(ID) input.MenuOption) *IDDropDown[ID] {
	d := &IDDropDown[ID]{ids: ids}
	options := make([]input.MenuOption, len(ids))
	for i, id := range ids {
		options[i] = option(id)
	}

	d.Field = input.NewDropDown(label, options, max(0, slices.Index(ids, selected)), func(int) {
		if d.OnChanged != nil {
			d.OnChanged()
		}
	})

	return d
}

// Selected returns the selected ID.
func (d *IDDropDown[ID]) Selected() ID { return d.ids[max(0, d.Field.Selected())] }

// Select selects an ID without calling OnChanged.
func (d *IDDropDown[ID]) Select(id ID) { d.Field.SetSelected(max(0, slices.Index(d.ids, id))) }

// HasChoice reports whether there is more than one option.
func (d *IDDropDown[ID]) HasChoice() bool { return len(d.ids) > 1 }

// ActiveUnits returns the units that are not dissolved, and also keep, in the order of the tree.
func ActiveUnits(s org.State, keep org.UnitID) []org.UnitID {
	return slices.DeleteFunc(s.Descendants(""), func(id org.UnitID) bool { return s.Units[id].Dissolved && id != keep })
}

// ChooseUnitFromTree makes an input offer the units of the tree, and accept only those and its first value.
func ChooseUnitFromTree(f *form.Form, in *form.Input, s org.State, first string) {
	f.AddSuggestions(in, s.UnitLabels())
	in.Validate = func(typed string) string {
		if _, ok := s.FindUnit(typed); !ok && typed != first {
			return i18n.T("units.choose")
		}
		return ""
	}
}

// NewHonorificDropDown creates the choice of a person's form of address.
func NewHonorificDropDown(selected roster.Honorific) *IDDropDown[roster.Honorific] {
	keys := map[roster.Honorific]string{
		roster.NoHonorific: "units.not_chosen",
		roster.Sir:         "desk.honorific_sir",
		roster.Madam:       "desk.honorific_madam",
		roster.Comrade:     "desk.address_comrade",
	}

	return NewIDDropDown(
		i18n.T("desk.honorific"),
		[]roster.Honorific{roster.NoHonorific, roster.Sir, roster.Madam, roster.Comrade},
		selected,
		func(h roster.Honorific) input.MenuOption { return input.MenuOption{Label: i18n.T(keys[h])} },
	)
}

// UnitOption returns a function that gives the menu option of a unit. The empty ID gets noneLabel.
func UnitOption(s org.State, noneLabel string) func(org.UnitID) input.MenuOption {
	return func(id org.UnitID) input.MenuOption {
		if id == "" {
			return input.MenuOption{Label: noneLabel}
		}
		return input.MenuOption{Label: s.Units[id].Name, Detail: s.PathText(s.Units[id].Parent)}
	}
}

// PersonNames joins the names of those people who are on the roster.
func PersonNames(room roster.State, people []meeting.PersonID) string {
	var names []string
	for _, id := range people {
		names = append(names, room.People[id].Name)
	}
	return i18n.Join(", ", names...)
}

// PickPeople opens a page on which the user selects among the people for whom offer is true. Those in chosen are
// always offered, and selected. The page closes before onPicked is called.
func PickPeople(
	h *pane.Host,
	title string,
	room roster.State,
	offer func(meeting.PersonID) bool,
	chosen []meeting.PersonID,
	onPicked func([]meeting.PersonID),
) {
	var people []device.PersonRow
	for _, p := range room.SortedPeople() {
		if p.Kind == roster.KindPerson && (slices.Contains(chosen, p.ID) || offer(p.ID)) {
			people = append(people, device.NewPersonRow(p))
		}
	}

	picker := NewPersonPicker(people, chosen)
	page := picker.Page(title, h.Back, widget.NewButton(i18n.T("common.done"), widget.ButtonFilled, func() {
		h.Back()
		onPicked(picker.SelectedIDs())
	}), i18n.T("units.nobody"))
	page.IsPanel = true
	h.Stack.Push(page)
}

// LockButton returns the button that locks an account after a confirmation, or unlocks it.
func LockButton(h *pane.Host, name string, locked bool, toggle func()) *widget.Button {
	if locked {
		return widget.NewButton(i18n.T("accounts.unlock"), widget.ButtonTinted, toggle).WithIcon(icons.LogIn)
	}

	return widget.NewButton(i18n.T("accounts.lock"), widget.ButtonTinted, func() {
		h.Confirm(widget.Confirmation{
			Title:       i18n.T("accounts.lock_ask", name),
			HelpText:    i18n.T("accounts.lock_help"),
			YesLabel:    i18n.T("accounts.lock"),
			Destructive: true,
		}, toggle)
	}).WithIcon(icons.Lock)
}

// BodyRoleLabel returns the name of an office in a standing body.
func BodyRoleLabel(role org.Role) string {
	keys := map[org.Role]string{org.Chairman: "bodies.chairman", org.ViceChairman: "bodies.vice", org.OrdinaryMember: "bodies.member"}
	return i18n.T(keys[role])
}
