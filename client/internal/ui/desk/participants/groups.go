package participants

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func groupOptions(groups []admin.Group) (options []input.MenuOption) {
	for _, g := range groups {
		options = append(options, input.MenuOption{Label: g.Name, Detail: i18n.N("desk.audience_count", len(g.Participants))})
	}
	return options
}

// showGroups opens the menu of saved groups and passes the people of the picked one to add. For the room's
// administrators, the last entry deletes a group.
func (pp *Pages) showGroups(anchor fyne.CanvasObject, add func([]meeting.Participant)) {
	groups := pp.env.RoomAdmin.Groups()
	options := groupOptions(groups)
	if pp.env.RoomAdmin.People().CanEditLists {
		options = append(options, input.MenuOption{Label: i18n.T("groups.delete")})
	}

	input.Menu{Options: options, OnPicked: func(i int) {
		if i < len(groups) {
			add(groups[i].Participants)
			return
		}
		input.Menu{Options: groupOptions(groups), OnPicked: func(i int) { pp.confirmDeleteGroup(groups[i]) }}.ShowBelow(anchor)
	}}.ShowBelow(anchor)
}

func (pp *Pages) confirmDeleteGroup(g admin.Group) {
	pp.host.Confirm(widget.Confirmation{
		Title:       i18n.T("groups.delete_ask", g.Name),
		HelpText:    i18n.T("groups.delete_help"),
		YesLabel:    i18n.T("common.delete"),
		Destructive: true,
	},
		func() {
			pp.host.Send(protocol.DeleteGroup.At(string(g.ID)).Call, pp.meeting.ShowCommandResult)
		})
}

// openSaveGroupForm asks for a name and saves the people with their roles as a group.
func (pp *Pages) openSaveGroupForm(people []desk.ParticipantRow) {
	f := form.New(pp.host, "group", pp.meeting.ID)
	name := f.AddInput(i18n.T("groups.name"), i18n.T("groups.name_hint"), "", true, roster.MaxName)

	var names []string
	for _, g := range pp.env.RoomAdmin.Groups() {
		names = append(names, g.Name)
	}

	f.AddSuggestions(name, names)
	participants := make([]meeting.Participant, len(people))
	for i, p := range people {
		participants[i] = p.Participant
	}

	official := form.NewOptionGroup(true, []string{i18n.T("groups.official")})
	onChanged := name.Field.OnChanged
	name.Field.OnChanged = func(typed string) { // a group that is replaced stays official, unless the user says otherwise
		if slices.ContainsFunc(pp.env.RoomAdmin.Groups(), func(g admin.Group) bool { return g.IsOfficial && g.Name == name.Value() }) {
			official.Set(0, true)
		}
		if onChanged != nil {
			onChanged(typed)
		}
	}

	f.Save = func() error {
		pp.env.RoomAdmin.SaveGroup(name.Value(), official.Selected[0], participants, f.BeginRequest(func() {
			pp.meeting.ShowUndoNotice(i18n.T("groups.saved", name.Value()))
		}))
		return nil
	}

	f.Open(
		i18n.T("groups.save"),
		i18n.T("common.save"),
		widget.NewText(i18n.T("groups.save_help", i18n.N("desk.audience_count", len(people))), widget.StyleBody),
		name.Object(),
		official.Object(i18n.T("groups.in_documents")),
	)
}
