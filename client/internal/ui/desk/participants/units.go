package participants

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

// memberUpdateBanner offers to make the meeting's members those of its body. It returns nil if they already are.
func (pp *Pages) memberUpdateBanner(m listModel) fyne.CanvasObject {
	updates := m.memberUpdates
	if len(updates) == 0 || !m.canEdit {
		return nil
	}

	var names []string
	for _, p := range updates {
		names = append(names, p.Name)
	}

	return widget.NewBanner(
		widget.BannerNotice,
		i18n.T("bodies.members_differ", i18n.Join(", ", names...)),
		i18n.T("bodies.update_members"),
		func() {
			var err error
			for _, p := range updates {
				var update meeting.Command = meeting.SetParticipant{Participant: p}
				if row, ok := pp.meeting.Participant(p.Person); ok && !row.InRoster {
					update = meeting.RemoveParticipant{Person: p.Person}
				}
				err = cmp.Or(err, pp.meeting.Submit(update))
			}
			pp.meeting.ShowCommandResult(err)
		},
	)
}

type invitedUnits struct {
	rows    []desk.InvitedUnitRow
	notices meetingedit.Notices
}

// OpenInvitedUnits lists the invited units with the people whom they have named.
func (pp *Pages) OpenInvitedUnits() {
	var m invitedUnits
	pp.host.Push(&pane.Page{
		IsPanel: true,
		Load: func() (any, bool) {
			m = invitedUnits{rows: pp.meeting.View.UnitRows, notices: pp.meeting.Notices()}
			return m, pp.meeting.View.CanEdit
		},
		Build: func() fyne.CanvasObject { return pp.buildInvitedUnits(m) },
	})
}

func (pp *Pages) buildInvitedUnits(m invitedUnits) fyne.CanvasObject {
	invite := widget.NewButton(i18n.T("units.invite"), widget.ButtonFilled, nil).WithIcon(icons.Plus)
	invite.OnTapped = func() { pp.showUnitsToInvite(invite) }
	return pane.WideLayout(i18n.T("units.invited_units"), pp.host.Back, pane.FooterWithNotices(nil, pp.meeting.BuildNotices(m.notices)...),
		widget.NewText(i18n.T("units.invite_help"), widget.StyleSecondary), widget.NewWrappingRow(0, invite), pp.invitedUnitTable(m.rows))
}

func (pp *Pages) showUnitsToInvite(anchor fyne.CanvasObject) {
	structure := pp.env.RoomAdmin.Org().Room.Org
	units := slices.DeleteFunc(deskui.ActiveUnits(structure, ""), func(id org.UnitID) bool {
		return pp.meeting.View.InvitedUnits[id].Name != ""
	})

	menu := input.Menu{Multiple: true, OnPicked: func(int) {}, OnClosed: func(selected []int) {
		var err error
		for _, i := range selected {
			err = cmp.Or(err, pp.meeting.Submit(meeting.InviteUnit{Unit: units[i]}))
		}
		pp.meeting.ShowCommandResult(err)
	}}

	for _, id := range units {
		menu.Options = append(menu.Options, deskui.UnitOption(structure, "")(id))
	}

	menu.ShowBelow(anchor)
}

func (pp *Pages) invitedUnitTable(units []desk.InvitedUnitRow) fyne.CanvasObject {
	room := pp.env.RoomAdmin.Org().Room
	invited := pp.meeting.View.InvitedUnits

	var rows []table.Row
	for _, u := range units {
		id := u.ID
		named := table.Cell{Text: i18n.Join(", ", u.AttendeeNames...)}
		if u.IsUnreachable() {
			named = table.Cell{Text: i18n.T("units.no_admin"), Color: theme.NegativeColor}
		} else if named.Text == "" {
			named = table.Cell{Text: i18n.T("units.not_named"), Color: theme.SecondaryTextColor}
		}

		withdraw := func() {
			pp.meeting.ShowCommandResult(pp.meeting.Submit(meeting.InviteUnit{Unit: id, Withdraw: true}))
		}
		rows = append(rows, table.Row{ID: string(id), Cells: []table.Cell{{Text: u.Name, Color: theme.AccentColor}, named,
			{Text: i18n.T("units.withdraw"), Icon: icons.X, Color: theme.NegativeColor, OnPress: withdraw}}})
	}

	t := table.New(table.Column{Title: i18n.T("desk.person_unit"), Width: 150, Stretch: 1, Wraps: true},
		table.Column{Title: i18n.T("units.named"), Width: 170, Stretch: 1, Wraps: true}, table.Column{Width: 150})
	t.SetRows(rows)

	t.OnActivated = func(id string) {
		unit := org.UnitID(id)
		day := meeting.Description{Starts: pp.meeting.View.Form.Starts}.Day(time.Now())
		belongs := func(person meeting.PersonID) bool { return room.Org.BelongsTo(person, unit, day) }
		deskui.PickPeople(pp.host, i18n.T("units.name_attendees"), room, belongs, invited[unit].Attendees, func(people []meeting.PersonID) {
			pp.meeting.ShowCommandResult(pp.meeting.Submit(meeting.NameAttendees{Unit: unit, People: people}))
		})
	}

	return t
}
