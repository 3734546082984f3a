// Package units has the pages for the office's structure: the tree of units, the positions and accounts of their
// people, the standing bodies, issuing data, each unit's calendar with its invitations, and the import and export as XLSX. A unit's
// administrator sees only their own units. Pages is the main type.
package units

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/roomadmin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/org"
)

// Pages opens the pages. Use it only on the main goroutine.
type Pages struct {
	env     shell.Env
	host    *pane.Host
	service *admin.RoomService
	room    *roomadmin.Pages
}

// New creates the pages. room adds the people of an imported workbook to the roster.
func New(env shell.Env, host *pane.Host, room *roomadmin.Pages) *Pages {
	return &Pages{env: env, host: host, service: env.RoomAdmin, room: room}
}

// page is an open page that is built from the OrgView, and shows the error of its last request.
type page struct {
	*Pages
	pageModel
}

type pageModel struct {
	orgView   admin.OrgView
	errorCode string
	// version is increased when the page must be built again for another reason.
	version int
}

// push opens a side panel that stays open as long as exists is true. exists may be nil.
func (up *Pages) push(exists func(org.State) bool, build func(*page, admin.OrgView) fyne.CanvasObject) *page {
	return up.pushPage(true, exists, build)
}

// pushWide opens a page that takes the whole width.
func (up *Pages) pushWide(build func(*page, admin.OrgView) fyne.CanvasObject) {
	up.pushPage(false, nil, build)
}

func (up *Pages) pushPage(isPanel bool, exists func(org.State) bool, build func(*page, admin.OrgView) fyne.CanvasObject) *page {
	p := &page{Pages: up}
	up.host.Push(&pane.Page{
		IsPanel: isPanel,
		Load: func() (any, bool) {
			m := p.model()
			return m, exists == nil || exists(p.orgView.Room.Org)
		},
		Build: func() fyne.CanvasObject { return build(p, p.orgView) },
	})

	return p
}

func (p *page) model() any {
	p.orgView = p.service.Org()
	return p.pageModel
}

func (p *page) notices() []fyne.CanvasObject {
	if p.errorCode == "" {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.Refusal(p.errorCode), "", nil)}
}

func (p *page) rebuild() {
	p.version++
	p.host.Refresh()
}

// onResult returns a request's callback, which shows the error or calls onSuccess. onSuccess may be nil.
func (p *page) onResult(onSuccess func()) func(error) {
	return p.host.Lifecycle.MainThreadCallback(func(err error) {
		p.errorCode = device.ErrorCode(err)
		if err == nil && onSuccess != nil {
			onSuccess()
		}
		p.rebuild()
	})
}

func (p *page) layout(title string, onBack func(), footer fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	return pane.WideLayout(title, onBack, pane.FooterWithNotices(footer, p.notices()...), objects...)
}

func nameCell(name string, dissolved bool) table.Cell {
	if dissolved {
		return table.Cell{Text: i18n.JoinWithDots(name, i18n.T("units.dissolved")), Color: theme.SecondaryTextColor}
	}
	return table.Cell{Text: name, Color: theme.AccentColor}
}

// Tree returns the table of the units that the user administers.
func (up *Pages) Tree() *section.View {
	p := &page{Pages: up}
	view := section.NewTable(p.model, p.listUnits, func(id string) { up.openUnit(org.UnitID(id)) })
	view.Actions = func() section.Actions {
		a := section.Actions{Buttons: []widget.MenuItem{
			section.Action("units.import", icons.Upload, p.importWorkbook),
			section.Action("units.export", icons.Download, p.exportWorkbook),
		}}
		if up.service.Org().MayManage("") {
			a.Next = section.Action("units.add", icons.Plus, func() { up.editUnit(org.Unit{}) })
		}
		return a
	}

	return view
}

// OpenInvitation opens the picker of who attends, over the unit's calendar, for the earliest invitation without an answer.
// It does nothing if the user must first choose among separate units.
func (up *Pages) OpenInvitation() {
	v := up.service.Org()
	roots := slices.DeleteFunc(v.Room.Org.Descendants(""), func(id org.UnitID) bool {
		return !v.MayManage(id) || v.MayManage(v.Room.Org.Units[id].Parent)
	})
	if len(roots) == 1 {
		up.openCalendar(roots[0], true)
	}
}

func (p *page) listUnits() section.Listing {
	l := section.Listing{
		Notes: p.notices(),
		Empty: widget.EmptyState(icons.Users, i18n.T("units.none"), i18n.T("units.none_help"), nil),
		Columns: []table.Column{
			section.Column("desk.person_unit", 240, 2),
			section.Column("units.staff", 120, 0),
			section.Whole("units.admins", 160, 1),
			{Width: 140},
		},
	}

	v := p.orgView
	structure := v.Room.Org
	staff := map[org.UnitID]int{}
	for id := range v.Room.People {
		for _, unit := range structure.UnitsOf(id, v.Me.Today) {
			staff[unit]++
		}
	}

	for _, id := range slices.DeleteFunc(structure.Descendants(""), func(id org.UnitID) bool { return !v.MayManage(id) }) {
		u := structure.Units[id]
		name := nameCell(u.Name, u.Dissolved)
		name.Indent = len(slices.DeleteFunc(structure.Path(u.Parent), func(above org.Unit) bool { return !v.MayManage(above.ID) }))

		l.Rows = append(l.Rows,
			table.Row{
				ID: string(id),
				Cells: []table.Cell{name, {Text: i18n.N("desk.audience_count", staff[id])}, {Text: deskui.PersonNames(v.Room, u.Admins)},
					{
						Text:    i18n.T("units.calendar"),
						Icon:    icons.Calendar,
						Color:   theme.AccentColor,
						OnPress: func() { p.openCalendar(id, false) },
					}},
			},
		)
	}

	if v.UnitInvitations > 0 {
		l.Notes = append(l.Notes, widget.NewBanner(
			widget.BannerNotice,
			i18n.N("units.unanswered", v.UnitInvitations)+" "+i18n.T("units.unanswered_help"),
			"",
			nil,
		))
	}

	return l
}

// editUnit opens the form for a unit, which is new if it has no ID.
func (up *Pages) editUnit(u org.Unit) {
	v := up.service.Org()
	isNew := u.ID == ""
	f := form.New(up.host, "unit", string(u.ID))

	if isNew {
		u.ID = org.UnitID(uuid.NewString()) // the same for every attempt, because a response may be lost
	}

	name := f.AddInput(i18n.T("units.name"), "", u.Name, true, org.MaxText)
	shortNames := f.AddInput(i18n.T("units.short_names"), i18n.T("units.short_names_hint"), strings.Join(u.ShortNames, "; "), false,
		org.MaxShortNames*org.MaxText)
	parents := slices.DeleteFunc(append([]org.UnitID{""}, deskui.ActiveUnits(v.Room.Org, u.Parent)...), func(id org.UnitID) bool {
		return !v.MayManage(id) || v.Room.Org.IsWithin(id, u.ID)
	})
	parent := deskui.NewIDDropDown(i18n.T("units.parent"), parents, u.Parent, deskui.UnitOption(v.Room.Org, i18n.T("units.no_parent")))
	dissolved := dissolvedOption(u.Dissolved)
	f.NonTextControlValues = func() any { return []any{parent.Selected(), dissolved.SelectedIndex()} }

	f.Save = func() error {
		u.Name = name.Value()
		u.ShortNames = strings.Split(shortNames.Value(), ";")
		u.Parent = parent.Selected()
		u.Dissolved = dissolved.SelectedIndex() == 0
		u.Admins = up.service.Org().Room.Org.Units[u.ID].Admins
		up.saveNames(f, org.Change{Units: []org.Unit{u}})
		return nil
	}

	if isNew {
		f.Open(i18n.T("units.add"), i18n.T("common.add"), name.Object(), shortNames.Field, parent.Field)
		return
	}

	f.Open(
		u.Name,
		i18n.T("common.save"),
		name.Object(),
		shortNames.Field,
		parent.Field,
		dissolved.Object(i18n.T("schedule.state")),
		up.deleteButton(f, u.Name, func() org.Change {
			return org.Change{RemovedUnits: []org.UnitID{u.ID}}
		}),
	)
}

func dissolvedOption(dissolved bool) *form.OptionGroup {
	return form.NewOptionGroup(true, []string{i18n.T("units.dissolved")}, map[bool]int{true: 0, false: -1}[dissolved])
}

// deleteButton returns a button for a form. After a confirmation, it sends the change and closes the form.
func (up *Pages) deleteButton(f *form.Form, what string, change func() org.Change) fyne.CanvasObject {
	ask := widget.Confirmation{
		Title:       i18n.T("units.delete_ask", what),
		HelpText:    i18n.T("units.delete_help"),
		YesLabel:    i18n.T("common.delete"),
		Destructive: true,
	}

	return widget.WithPadding(
		0,
		16,
		widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("common.delete"), widget.ButtonDestructive, func() {
			up.host.Confirm(ask, func() { up.service.ChangeOrg(change(), f.BeginRequest(nil)) })
		}).WithIcon(icons.Trash2)),
	)
}
