package units

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/home/meetinglist"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

var unitRoleKeys = map[protocol.UnitRole]string{
	"":                    "units.all",
	protocol.UnitHosts:    "units.hosts",
	protocol.UnitAttends:  "units.attends",
	protocol.UnitPrepares: "units.prepares",
}

// calendar is the page with a unit's meetings.
type calendar struct {
	*page
	unit     org.UnitID
	list     *meetinglist.List
	meetings []admin.UnitMeeting
	loaded   bool
	// invitationCount is OrgView.UnitInvitations at the last request. The meetings are fetched again when it changes.
	invitationCount int
	// pickerOver is the page over which the first response opens the picker of who attends, or nil.
	pickerOver pane.View
	// The filters. The server applies role. phaseKey is a value of agenda.MeetingRow.PhaseKey.
	role     protocol.UnitRole
	body     org.BodyID
	phaseKey string
}

func (up *Pages) openCalendar(unit org.UnitID, opensPicker bool) {
	c := &calendar{unit: unit, invitationCount: up.service.Org().UnitInvitations}
	c.list = meetinglist.New(c.openMeeting, func() { c.rebuild() })
	up.pushWide(func(p *page, v admin.OrgView) fyne.CanvasObject {
		c.page = p
		return c.build(v)
	})

	if opensPicker {
		c.pickerOver = up.host.Stack.Top()
	}

	c.fetch()
}

func (c *calendar) fetch() {
	role := c.role
	c.service.UnitMeetings(c.unit, role, func(meetings []admin.UnitMeeting, err error) {
		c.onResult(func() {
			if role == c.role {
				c.meetings = meetings
				c.loaded = true
				c.openRequestedPicker()
			}
		})(err)
	})
}

func (c *calendar) build(v admin.OrgView) fyne.CanvasObject {
	if v.UnitInvitations != c.invitationCount {
		c.invitationCount = v.UnitInvitations
		c.fetch()
	}

	var rows []agenda.MeetingRow
	var objects []fyne.CanvasObject
	for _, m := range c.meetings {
		matchesBody := c.body == "" || c.body == m.Body
		matchesPhase := c.phaseKey == "" || c.phaseKey == m.PhaseKey
		if matchesBody && matchesPhase {
			rows = append(rows, m.MeetingRow)
		}
		if m.Phase == meeting.Published && c.dayOf(m) >= v.Me.Today {
			objects = append(c.invitationCards(c.page, v, m, true), objects...)
		}
	}

	objects = append(objects, c.filters(v.Room.Org))
	switch {
	case c.loaded && len(rows) == 0:
		objects = append(objects, widget.EmptyState(icons.Calendar, i18n.T("meetings.none"), "", nil))
	case c.loaded:
		objects = append(objects, c.list.Build(rows, time.Now())...)
	case c.errorCode == "":
		objects = append(objects, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	default:
		objects = append(objects, widget.NewWrappingRow(0, section.Button("common.retry", icons.RefreshCw, c.fetch)))
	}

	return c.layout(i18n.JoinWithDots(i18n.T("units.calendar"), v.Room.Org.Units[c.unit].Name), c.host.Back, nil, objects...)
}

func (c *calendar) filters(structure org.State) fyne.CanvasObject {
	bodies := []org.BodyID{""}
	phaseKeys := []string{""}
	for _, b := range structure.SortedBodies() {
		bodies = append(bodies, b.ID)
	}

	for _, key := range append([]string{c.phaseKey}, phaseKeysOf(c.meetings)...) {
		if !slices.Contains(phaseKeys, key) {
			phaseKeys = append(phaseKeys, key)
		}
	}

	role := deskui.NewIDDropDown(
		i18n.T("units.role"),
		[]protocol.UnitRole{"", protocol.UnitHosts, protocol.UnitAttends, protocol.UnitPrepares},
		c.role,
		func(r protocol.UnitRole) input.MenuOption { return input.MenuOption{Label: i18n.T(unitRoleKeys[r])} },
	)

	body := deskui.NewIDDropDown(i18n.T("bodies.title"), bodies, c.body,
		func(id org.BodyID) input.MenuOption {
			return input.MenuOption{Label: cmp.Or(structure.Bodies[id].Name, i18n.T("units.all"))}
		})
	phase := deskui.NewIDDropDown(i18n.T("schedule.state"), phaseKeys, c.phaseKey,
		func(key string) input.MenuOption { return input.MenuOption{Label: i18n.T(cmp.Or(key, "units.all"))} })
	body.OnChanged = func() {
		c.body = body.Selected()
		c.phaseKey = phase.Selected()
		c.rebuild()
	}

	phase.OnChanged = body.OnChanged
	role.OnChanged = func() {
		c.role = role.Selected()
		c.meetings = nil
		c.loaded = false
		c.rebuild()
		c.fetch()
	}

	return pane.EqualColumnsOrStack(theme.Gap, 220, role.Field, body.Field, phase.Field)
}

func phaseKeysOf(meetings []admin.UnitMeeting) (keys []string) {
	for _, m := range meetings {
		keys = append(keys, m.PhaseKey)
	}
	return keys
}

// invitationCards returns a card for each invited unit of a meeting, on which the user names who attends. Errors are
// shown on p.
func (c *calendar) invitationCards(p *page, v admin.OrgView, m admin.UnitMeeting, withMeeting bool) (cards []fyne.CanvasObject) {
	for _, unit := range slices.Sorted(maps.Keys(m.Invitations)) {
		named := m.Invitations[unit]
		unitName := v.Room.Org.Units[unit].Name

		data := widget.CardData{
			Badge:    widget.Badge{Icon: icons.Send},
			Title:    i18n.T("units.invited", unitName),
			Subtitle: deskui.PersonNames(v.Room, named),
		}
		if withMeeting {
			data.Subtitle = i18n.Join("\n", i18n.JoinWithDots(i18n.FormatTimeRange(m.Starts, m.Ends), data.Title), data.Subtitle)
			data.Title = m.Title
		}

		if len(named) == 0 {
			data.Chips = []*widget.Chip{widget.NewChip(i18n.T("units.not_named"), widget.ChipWaiting)}
		}

		var choose func()
		data.ShowChevron = m.Phase != meeting.Closed
		if data.ShowChevron {
			choose = func() { c.pickAttendees(p, m, unit) }
		}

		cards = append(cards, widget.NewCard(data, choose))
	}

	return cards
}

func (c *calendar) pickAttendees(p *page, m admin.UnitMeeting, unit org.UnitID) {
	v := c.service.Org()
	named := m.Invitations[unit]
	title := i18n.JoinWithDots(i18n.T("units.name_attendees"), m.Title)
	belongs := func(id meeting.PersonID) bool { return v.Room.Org.BelongsTo(id, unit, c.dayOf(m)) }

	deskui.PickPeople(c.host, title, v.Room, belongs, named, func(people []meeting.PersonID) {
		c.host.Send(session.Command(m.ID, meeting.NameAttendees{Unit: unit, People: people}), p.onResult(func() {
			m.Invitations[unit] = people
			c.version++
		}))
	})
}

func (c *calendar) openRequestedPicker() {
	isRequested := c.pickerOver == c.host.Stack.Top()
	c.pickerOver = nil
	if !isRequested {
		return
	}

	for _, m := range slices.Backward(c.meetings) {
		for _, unit := range slices.Sorted(maps.Keys(m.Invitations)) {
			if len(m.Invitations[unit]) == 0 && m.Phase == meeting.Published && c.dayOf(m) >= c.service.Org().Me.Today {
				c.pickAttendees(c.page, m, unit)
				return
			}
		}
	}
}

// openMeeting shows what the unit may know of a meeting.
func (c *calendar) openMeeting(id string) {
	m := c.meetings[slices.IndexFunc(c.meetings, func(m admin.UnitMeeting) bool { return m.ID == id })]
	c.push(nil, func(p *page, v admin.OrgView) fyne.CanvasObject {
		structure := v.Room.Org
		names := func(units ...org.UnitID) string {
			var out []string
			for _, id := range units {
				out = append(out, structure.Units[id].Name)
			}
			slices.Sort(out)
			return i18n.Join(", ", out...)
		}

		objects := []fyne.CanvasObject{widget.NewText(m.Title, widget.StyleHeading),
			widget.NewText(i18n.JoinWithDots(i18n.T(m.PhaseKey), i18n.FormatTimeRange(m.Starts, m.Ends), m.Place), widget.StyleSecondary)}
		for _, line := range [][2]string{{"bodies.title", structure.Bodies[m.Body].Name}, {"units.host", names(m.HostUnit)},
			{"units.attends", names(m.AttendingUnits...)}, {"units.prepares", names(m.PreparingUnits...)}} {
			if line[1] != "" {
				objects = append(objects, pane.WithLabelAbove(line[0], widget.NewText(line[1], widget.StyleBody)))
			}
		}

		if slices.Contains(m.Roles, meeting.Secretary) {
			objects = append(objects, widget.NewWrappingRow(0, section.Button("common.open", icons.Calendar, func() {
				c.env.Shell.Go(route.Meeting{ID: id})
			})))
		}

		return p.layout(i18n.T("units.calendar"), c.host.Back, nil, append(objects, c.invitationCards(p, v, m, false)...)...)
	})
}

func (c *calendar) dayOf(m admin.UnitMeeting) org.Date {
	return meeting.Description{Starts: m.Starts}.Day(time.Now())
}
