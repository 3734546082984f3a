// Package precedence has the page on which an administrator confirms what documents need to know about people: each one's sector,
// written-out title and form of address, and the groups that are printed by name. Use it only on the main goroutine.
package precedence

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type page struct {
	env      shell.Env
	host     *pane.Host
	choices  choices
	revision int // changes whenever choices does
}

// model is what the table is drawn from.
type model struct {
	room     roster.State
	revision int
}

// New creates the page.
func New(env shell.Env, host *pane.Host) *section.View {
	p := &page{env: env, host: host, choices: newChoices()}
	view := section.NewTable(func() any { return model{p.room(), p.revision} }, p.list, nil)
	view.Actions = func() section.Actions {
		return section.Actions{Next: section.Action("precedence.confirm", icons.Check, p.confirm)}
	}
	return view
}

func (p *page) room() roster.State { return p.env.RoomAdmin.Org().Room }

func (p *page) changed() {
	p.revision++
	p.host.Refresh()
}

// confirm saves the page. It first asks about the usual groups that the office lacks.
func (p *page) confirm() {
	room := p.room()
	groups := p.choices.draft(room).groups
	if len(groups) == 0 {
		p.send(p.env.Shell.ShowErrorToast)
		return
	}

	objects := []fyne.CanvasObject{section.Note(i18n.T("precedence.groups_help"))}
	for _, g := range groups {
		objects = append(objects, p.groupCheckbox(room, g))
	}

	f := form.New(p.host, "precedence")
	f.Save = func() error {
		p.send(f.BeginRequest(nil))
		return nil
	}

	f.Open(i18n.T("precedence.groups"), i18n.T("setup.confirm"), objects...)
}

func (p *page) send(done func(error)) {
	p.host.Send(protocol.ConfirmPrecedence.With(p.choices.draft(p.room()).command).Call, func(err error) {
		if err == nil {
			p.choices = newChoices()
			p.changed()
		}
		done(err)
	})
}

func (p *page) list() section.Listing {
	room := p.room()
	d := p.choices.draft(room)
	l := section.Listing{Columns: []table.Column{
		section.Whole("desk.person_name", 150, 1),
		section.Whole("precedence.title_column", 160, 3),
		{Title: i18n.T("precedence.printed"), Width: 170, Stretch: 4, WideOnly: true, Wraps: true},
		{Title: i18n.T("precedence.sector"), Width: 170, IsFilter: true, Wraps: true},
		section.Column("desk.honorific", 110, 0),
		section.Filter("precedence.state", 110, 0),
	}}

	for _, person := range d.people {
		var state table.Cell
		if old := room.People[person.ID]; old != person {
			state = table.ChipCell(i18n.T("precedence.proposed"), widget.ChipWaiting)
		}

		l.Rows = append(l.Rows, table.Row{ID: string(person.ID), Cells: []table.Cell{
			{Text: person.Name},
			p.titleCell(room, person),
			printedCell(person),
			p.sectorCell(person),
			p.honorificCell(person),
			state,
		}})
	}

	l.Notes = append(l.Notes, section.Note(i18n.T("precedence.help")+" "+i18n.T("precedence.about_comrade")))
	return l
}

// bareTitle matches the usual titles that say nothing without a unit.
var bareTitle = regexp.MustCompile(
	`(?i)^(phó )?(chủ tịch|bí thư|giám đốc|chánh văn phòng|trưởng (phòng|ban)|chuyên viên( chính)?|công chức|cán bộ|nhân viên|văn thư)$`)

// printedCell shows the position as documents print it, and points out a unit that is missing or abbreviated.
func printedCell(person roster.Person) table.Cell {
	position := person.FullPosition()
	if bareTitle.MatchString(position) {
		return table.Cell{Text: i18n.T("precedence.no_unit", position), Color: theme.NoticeColor}
	}
	if writeOut(person.Unit) != person.Unit && strings.Contains(position, person.Unit) {
		return table.Cell{Text: i18n.T("precedence.short_unit", position), Color: theme.NoticeColor}
	}
	return table.Cell{Text: position, Color: theme.SecondaryTextColor}
}

// titleCell can be edited unless the person has several positions, which the staff list edits.
func (p *page) titleCell(room roster.State, person roster.Person) table.Cell {
	cell := table.Cell{Text: person.Position}
	if held := room.Org.PositionsOn(person.ID, room.Day); len(held) == 1 {
		cell.OnEdit = func(typed string) (problem string) {
			if typed = strings.TrimSpace(typed); typed == "" || utf8.RuneCountInString(typed) > org.MaxText {
				return i18n.T("precedence.title_bad", org.MaxText)
			}
			p.choices.titles[held[0]] = typed
			p.changed()
			return ""
		}
	}

	return cell
}

func (p *page) sectorCell(person roster.Person) table.Cell {
	cell := table.Cell{Text: deskui.SectorLabel(person.Sector), OnChoose: func(i int) {
		p.choices.sectors[person.ID] = roster.Sectors()[i]
		p.changed()
	}}
	for _, sector := range roster.Sectors() {
		cell.Options = append(cell.Options, deskui.SectorLabel(sector))
	}
	return cell
}

// honorificCell asks for "ông" or "bà" only where every meeting needs it.
func (p *page) honorificCell(person roster.Person) table.Cell {
	honorifics := []roster.Honorific{roster.Sir, roster.Madam, roster.Comrade}
	labels := []string{i18n.T("desk.honorific_sir"), i18n.T("desk.honorific_madam"), i18n.T("desk.address_comrade")}
	cell := table.Cell{Options: labels[:2], OnChoose: func(i int) {
		p.choices.honorifics[person.ID] = honorifics[i]
		p.changed()
	}}

	if at := slices.Index(honorifics, person.Honorific); at >= 0 {
		cell.Text = labels[at]
	} else if (meeting.Participant{}).WithDetailsOf(person).AddressIn(meeting.Comrade) == meeting.SirMadam {
		cell.Text = i18n.T("units.not_chosen")
	}

	return cell
}

func (p *page) groupCheckbox(room roster.State, g offeredGroup) fyne.CanvasObject {
	var names []string
	for _, m := range g.Members {
		names = append(names, room.People[m.Person].Name)
	}

	detail := strings.Join(names, ", ")
	if g.receivesNotices {
		detail = i18n.T("precedence.standing_group", detail)
	}

	box := form.NewOptionGroup(true, []string{g.Name})
	box.Set(0, g.isChosen)
	box.OnChange = func() { p.choices.groups[g.ID] = box.Selected[0] }
	return widget.Column(4, section.Row(box.Buttons[0]), section.Note(detail))
}
