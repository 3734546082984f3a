// Package handover has the form on which an administrator passes on what a person or a unit holds (SPEC [U18]). Use it only on the main
// goroutine.
package handover

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Open fetches what a person or a unit holds, and opens the form.
func Open(env shell.Env, host *pane.Host, from roster.Holder) {
	request := protocol.ListHoldings.At().Query("person", string(from.Person)).Query("unit", string(from.Unit))
	pane.Fetch(host, request, func(found protocol.Holdings, err error) {
		env.Shell.ShowErrorToast(err)
		if err == nil {
			openForm(env, host, from, found)
		}
	})
}

// Button returns the button that calls Open.
func Button(env shell.Env, host *pane.Host, from roster.Holder) fyne.CanvasObject {
	return section.Button("handover.title", icons.Users, func() { Open(env, host, from) })
}

type page struct {
	env  shell.Env
	host *pane.Host
	view admin.OrgView
	from roster.Holder
	all  protocol.Holdings

	form      *form.Form
	successor *deskui.IDDropDown[roster.Holder]
	firstDay  *deskui.DayInput
	leaves    *form.OptionGroup
	keeps     *form.OptionGroup
	// chosen has the IDs of the holdings that pass, in no particular order.
	chosen []string
}

func openForm(env shell.Env, host *pane.Host, from roster.Holder, all protocol.Holdings) *page {
	p := &page{env: env, host: host, view: env.RoomAdmin.Org(), from: from, all: all}
	p.form = form.New(host, "handover", string(from.Person), string(from.Unit))
	for _, h := range all.Holdings {
		wasLeftOut := len(all.Refused) > 0 && all.Refused[h.ID()] == ""
		if !h.IsRestricted && !h.IsFurtherOffice && h.Kind != roster.HoldsSignature && !wasLeftOut {
			p.chosen = append(p.chosen, h.ID())
		}
	}

	standing := p.view.Room.StandingOn(from.Person, p.view.Me.Today)

	var firstDay org.Date // only the administrator knows whether the predecessor still works today
	if standing.LastDay != "" {
		firstDay = standing.LastDay.AddDays(1)
	}

	leavesKey := "handover.person_leaves"
	helpKey := "handover.person_leaves_help"
	if from.Unit != "" {
		leavesKey = "handover.unit_leaves"
		helpKey = "handover.unit_leaves_help"
	}

	p.successor = p.newSuccessorField()
	p.firstDay = deskui.AddDayInput(p.form, i18n.T("handover.first_day"), firstDay, true)
	p.leaves = form.NewOptionGroup(true, []string{i18n.T(leavesKey)})
	p.leaves.Set(0, standing.HasLeft || p.view.Room.Org.Units[from.Unit].Dissolved)
	p.keeps = form.NewOptionGroup(true, []string{i18n.T("handover.keeps_position")})
	p.form.NonTextControlValues = func() any { return []any{p.successor.Selected(), p.leaves.SelectedIndex(), p.keeps.SelectedIndex()} }
	p.form.Save = p.save

	objects := []fyne.CanvasObject{
		widget.NewText(cmp.Or(p.view.Room.NameOf(from), i18n.T("desk.not_in_roster")), widget.StyleHeading),
		p.successor.Field,
		p.firstDay.Field,
		section.Note(i18n.T("handover.first_day_help")),
		widget.NewWrappingRow(0, p.leaves.Buttons[0]),
		section.Note(i18n.T(helpKey)),
	}
	if from.Person != "" {
		objects = append(objects, widget.NewWrappingRow(0, p.keeps.Buttons[0]))
	} else {
		objects = append(objects, section.Note(i18n.T("handover.titles_stay")))
	}

	p.form.Open(i18n.T("handover.title"), i18n.T("handover.title"), append(objects, p.buildHoldings()...)...)
	return p
}

func (p *page) newSuccessorField() *deskui.IDDropDown[roster.Holder] {
	room := p.view.Room
	candidates := []roster.Holder{{}}
	if p.from.Unit != "" {
		for _, id := range deskui.ActiveUnits(room.Org, "") {
			candidates = append(candidates, roster.Holder{Unit: id})
		}
	} else {
		for _, person := range p.view.People() {
			standing := room.StandingOn(person.ID, p.view.Me.Today)
			hasJustHandedOver := standing.MaySignIn() && standing.LastDay == p.view.Me.Today.AddDays(-1)
			if person.ID != p.view.Me.Person && (standing.MayTakeWork() || hasJustHandedOver) {
				candidates = append(candidates, roster.Holder{Person: person.ID})
			}
		}
	}

	candidates = slices.DeleteFunc(candidates, func(x roster.Holder) bool { return x == p.from })
	return deskui.NewIDDropDown(i18n.T("handover.successor"), candidates, roster.Holder{}, func(x roster.Holder) input.MenuOption {
		if x.Person == "" {
			return deskui.UnitOption(room.Org, i18n.T("units.not_chosen"))(x.Unit)
		}
		return input.MenuOption{Label: room.People[x.Person].Name, Detail: room.People[x.Person].FullPosition()}
	})
}

// groupKey returns the key of the heading under which a holding is listed.
func groupKey(h roster.Holding) string {
	switch {
	case h.IsRestricted:
		return "handover.group_restricted"
	case h.Kind == roster.HoldsMeeting:
		return "handover.group_meetings"
	case h.Kind == roster.HoldsDocuments || h.Kind == roster.HoldsSignature:
		return "handover.group_documents"
	case h.Kind == roster.HoldsTaskGiven || h.Kind == roster.HoldsTaskTaken:
		return "handover.group_tasks"
	}

	return "handover.group_offices"
}

var groupKeys = []string{
	"handover.group_offices", "handover.group_meetings", "handover.group_documents", "handover.group_tasks", "handover.group_restricted",
}

func (p *page) buildHoldings() (out []fyne.CanvasObject) {
	if len(p.all.Holdings) == 0 {
		return []fyne.CanvasObject{widget.NewText(i18n.T("handover.nothing"), widget.StyleBody)}
	}

	for _, key := range groupKeys {
		rows := widget.Column(4)
		for _, h := range p.all.Holdings {
			if groupKey(h) == key {
				rows.Objects = append(rows.Objects, p.buildRow(h))
			}
		}

		if len(rows.Objects) == 0 {
			continue
		}

		out = append(out, section.Heading(i18n.T(key)))
		if key == "handover.group_restricted" {
			out = append(out, section.Note(i18n.T("handover.restricted_help")))
		}
		out = append(out, rows)
	}

	return append(out, widget.WithPadding(0, theme.Gap, section.Note(i18n.T("handover.stays"))))
}

// buildRow returns a row that a tap chooses or leaves out.
func (p *page) buildRow(h roster.Holding) fyne.CanvasObject {
	data := widget.CardData{Title: title(h), Subtitle: details(h), Compact: true}
	if code := p.all.Refused[h.ID()]; code != "" {
		data.Subtitle = i18n.Join("\n", data.Subtitle, refusalText(code))
		data.IsWaiting = true
	}
	if h.Kind == roster.HoldsSignature {
		data.Badge.Icon = icons.Info
		return widget.NewCard(data, nil)
	}

	row := pane.NewComponent()
	var show func()
	show = func() {
		at := slices.Index(p.chosen, h.ID())
		data.Selected = at >= 0
		data.Badge.Icon = icons.Square
		if data.Selected {
			data.Badge.Icon = icons.Check
		}

		row.RebuildIfChanged(data.Selected, func() fyne.CanvasObject {
			return widget.NewCard(data, func() {
				p.toggle(h.ID())
				show()
			})
		})
	}

	show()
	return row.Object()
}

func (p *page) toggle(id string) {
	if at := slices.Index(p.chosen, id); at >= 0 {
		p.chosen = slices.Delete(p.chosen, at, at+1)
	} else {
		p.chosen = append(p.chosen, id)
	}
}

func title(h roster.Holding) string {
	switch {
	case h.Kind == roster.HoldsRole:
		return i18n.T("roles.name." + h.Title)
	case h.Item != "":
		return i18n.T("handover.item", h.Item, h.Title)
	}
	return cmp.Or(h.Title, i18n.T("handover.task"))
}

func details(h roster.Holding) string {
	kind := i18n.T("handover.kind." + string(h.Kind))
	day := datefmt.Day(h.Day)
	if h.Kind == roster.HoldsMembership {
		kind = deskui.BodyRoleLabel(h.Role)
	}

	switch {
	case h.Day == "":
	case roster.IsTerm(h.ID()):
		day = i18n.T("handover.until", day)
	case h.Kind == roster.HoldsTaskGiven || h.Kind == roster.HoldsTaskTaken:
		day = i18n.T("task.due", day)
	}

	return i18n.JoinWithDots(kind, h.With, day)
}

func refusalText(code string) string {
	if code == string(meeting.OwnSubmission) {
		return i18n.T("handover.own_work")
	}
	return i18n.T("handover.other_successor")
}

func (p *page) save() error {
	c := roster.HandOver{
		From:          p.from,
		To:            p.successor.Selected(),
		Holdings:      slices.Clone(p.chosen),
		FirstDay:      p.firstDay.Day(),
		Leaves:        p.leaves.SelectedIndex() == 0,
		KeepsPosition: p.keeps.SelectedIndex() == 0,
	}
	if c.FirstDay > p.view.Me.Today {
		if c.From.Unit != "" {
			p.form.ShowFieldError(p.firstDay.Input, i18n.T("handover.first_day_far"))
			return nil
		}
		c.Holdings = slices.DeleteFunc(c.Holdings, func(id string) bool { return !roster.IsTerm(id) })
	}
	if c.To == (roster.Holder{}) && (len(c.Holdings) > 0 || !c.Leaves) {
		return &session.Error{Code: "needs_successor"}
	}

	p.host.Confirm(p.confirmation(c), func() { p.send(c) })
	return nil
}

func (p *page) confirmation(c roster.HandOver) widget.Confirmation {
	room := p.view.Room
	from := cmp.Or(room.NameOf(c.From), i18n.T("desk.not_in_roster"))

	var sentences []string
	if c.To != (roster.Holder{}) {
		sentences = append(sentences, i18n.T("handover.confirm_passes", room.NameOf(c.To), len(c.Holdings), from, datefmt.Day(c.FirstDay)))
	}

	var named []string
	passesPosition := false
	for _, h := range p.all.Holdings {
		switch {
		case !slices.Contains(c.Holdings, h.ID()):
		case h.IsRestricted:
			named = append(named, title(h)+" ("+i18n.T("handover.group_restricted")+")")
		case c.From.Person != "" && roster.IsTerm(h.ID()):
			named = append(named, officeName(h))
			passesPosition = passesPosition || (h.Kind == roster.HoldsPosition && !h.IsFurtherOffice)
		}
	}

	if len(named) > 0 {
		sentences = append(sentences, i18n.T("handover.confirm_offices", i18n.Join("; ", slices.Compact(named)...)))
	}
	if passesPosition && !c.KeepsPosition {
		sentences = append(sentences, i18n.T("handover.confirm_own_post"))
	}
	if len(c.Holdings) < len(p.chosen) {
		sentences = append(sentences, i18n.T("handover.confirm_rest_waits"))
	}

	switch {
	case c.Leaves && c.From.Unit != "":
		sentences = append(sentences, i18n.T("handover.confirm_dissolves", from))
	case c.Leaves:
		sentences = append(sentences, i18n.T("handover.confirm_leaves", from, datefmt.Day(c.FirstDay.AddDays(-1))))
	}

	return widget.Confirmation{Title: i18n.T("handover.confirm"), HelpText: i18n.Join("\n", sentences...), YesLabel: i18n.T("handover.yes")}
}

func officeName(h roster.Holding) string {
	if h.Kind == roster.HoldsMembership {
		return h.Title + " (" + deskui.BodyRoleLabel(h.Role) + ")"
	}
	return h.Title
}

func (p *page) send(c roster.HandOver) {
	var remaining protocol.Holdings
	p.env.RoomAdmin.HandOver(c, &remaining, p.form.BeginRequest(func() {
		if len(remaining.Refused) > 0 {
			p.env.Shell.ShowError(i18n.T("handover.partly"))
			openForm(p.env, p.host, p.from, remaining).firstDay.Field.SetText(datefmt.Day(c.FirstDay))
		} else {
			p.env.Shell.ShowSuccess(i18n.T("handover.done"))
		}
	}))
}
