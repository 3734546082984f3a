// Package adminscreen is the place "Quản trị": the list of sections, and the section that is open. The table in allTabs says
// which sections there are, and who sees them. The first one, a checklist, is in this package; the others are in the
// packages beside it. Screen is the main type.
package adminscreen

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/admin/emblem"
	"phonghop/client/internal/ui/admin/roomadmin"
	"phonghop/client/internal/ui/admin/rules"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/admin/securityprofile"
	"phonghop/client/internal/ui/admin/serverstatus"
	"phonghop/client/internal/ui/admin/templates"
	"phonghop/client/internal/ui/admin/units"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Services holds the feature services that the sections use.
type Services struct {
	Agenda interface {
		Meetings() agenda.MeetingsView
		DismissRestoreReport()
	}
	Device interface {
		pane.Sender
		JoinInfo() device.RoomJoinDetails
	}
	Drafts pane.DraftStore
	// admin.RoomService implements the remaining fields.
	Room      roomadmin.RoomAdmin
	Units     units.Service
	Rules     rules.Service
	Emblem    emblem.Service
	Server    serverstatus.Service
	Security  securityprofile.Service
	Templates templates.Service
}

// Links connects the screen to the device and to the rest of the app.
type Links struct {
	// OpenMeeting opens a meeting's page.
	OpenMeeting func(meetingID string)
	// OpenRegister opens the register of official documents.
	OpenRegister func()
	// Save and Print are those of pane.Host, and may be nil.
	Save, Print func(name string, data []byte, done func(error))
	// These functions let the user choose files.
	PickWorkbook, PickEmblem, PickTemplate, PickTrustFiles func(onChosen func([]desk.File))
}

// Lengths at 100 % scale. In less than minWidthForList, a section is a page over the list.
const listWidth, minWidthForList = 214, 760

// Screen is the administration. All methods must be called on the main goroutine.
type Screen struct {
	host     *pane.Host
	services Services
	links    Links
	room     *roomadmin.Pages
	units    *units.Pages
	rules    *rules.Pages

	tab  tab
	view *section.View // nil while it is being created, and if the user has no section
	// isOverList is true while the section is a page over the list.
	isOverList bool

	list, header, banners *pane.Component
	body, page, base      *fyne.Container
}

// New creates the screen with the section or tab that id names; see Show. The caller must call Close.
func New(stack *pane.Stack, services Services, links Links, id string) *Screen {
	s := &Screen{
		services: services,
		links:    links,
		list:     pane.NewSpaceFillingComponent(),
		header:   pane.NewComponent(),
		banners:  pane.NewComponent(),
		body:     container.New(pane.FillLayout{}),
	}

	s.host = pane.NewHost(services.Device, services.Drafts, s.Refresh)
	s.host.Stack = stack
	s.host.Save = links.Save
	s.host.Print = links.Print
	s.room = roomadmin.New(s.host, roomadmin.Services{Agenda: services.Agenda, RoomAdmin: services.Room})
	s.units = units.New(s.host, services.Units, units.Links{
		AddPeople:    s.room.AddPeople,
		OpenMeeting:  links.OpenMeeting,
		PickWorkbook: links.PickWorkbook,
	})

	s.rules = rules.New(s.host, services.Rules)
	s.page = widget.NewTopMiddleBottomLayout(s.header.Object(), s.body, s.banners.Object())
	s.base = container.New(splitLayout{s: s}, s.list.Object(), container.NewStack(s.page), widget.Divider())
	stack.SetBase(func() fyne.CanvasObject { return s.base })

	if id == "" {
		s.load(s.allowedTabs().find(""))
	} else {
		s.Show(id)
	}

	return s
}

// Close saves the valid input of an open form, and makes the screen ignore later responses.
func (s *Screen) Close() { s.host.Close() }

// Section returns the ID of the open section or tab, for the address.
func (s *Screen) Section() string { return s.tab.id }

// Show opens the section or tab with an ID. If the user may not see that one, it opens another tab of the same section, or
// else their first section. The ID "invitation" lets a unit's administrator name who attends a meeting.
func (s *Screen) Show(id string) {
	if id != "invitation" {
		s.open(s.allowedTabs().find(id))
	} else {
		s.Show("units")
		if s.tab.id == "units" {
			s.units.OpenInvitation()
		}
	}
}

// open closes any panel and shows a tab, unless a cell with an invalid text is being edited.
func (s *Screen) open(t tab) {
	if s.view != nil && !s.view.Commit() {
		return
	}

	s.host.Stack.Clear()
	s.isOverList = s.isNarrow() && s.hasList()
	if s.isOverList {
		s.host.Stack.Push(pane.Page{Object: s.page, OnBack: s.backToList})
	}

	s.load(t)
}

func (s *Screen) backToList() {
	s.isOverList = false
	s.host.Back()
	s.Refresh()
}

// load creates a tab's view, which then requests its data.
func (s *Screen) load(t tab) {
	s.tab = t
	s.view = nil

	s.body.Objects = nil
	if t.create != nil {
		view := s.createPage(t)
		view.Refresh()
		s.view = view
		s.body.Objects = []fyne.CanvasObject{view.Object()}
	}

	s.Refresh()
	s.page.Refresh()
}

// isNarrow is false before the first layout.
func (s *Screen) isNarrow() bool {
	width := s.host.Stack.Object().Size().Width
	return width > 0 && width < theme.Scaled(minWidthForList)
}

func (s *Screen) hasList() bool { return len(s.allowedTabs().sections()) > 1 }

func (s *Screen) access() access { return accessOf(s.services.Agenda.Meetings()) }

func (s *Screen) allowedTabs() tabList { return allTabs().allowedFor(s.access()) }

// Refresh shows the current state of the services. Call it after every change of models, language or theme.
func (s *Screen) Refresh() {
	if s.view == nil {
		return
	}

	meetings := s.services.Agenda.Meetings()
	allowed := allTabs().allowedFor(accessOf(meetings))
	if t := allowed.find(s.tab.id); t.id != s.tab.id { // the user has lost a role
		s.view = nil
		s.open(t)
		return
	}

	s.view.Refresh()
	status := agenda.Status{ConnState: meetings.Status.ConnState, EndErrorCode: meetings.Status.EndErrorCode}

	changed := s.banners.RebuildIfChanged(status, func() fyne.CanvasObject { return section.Footer(deskui.ConnectionBanners(status)...) })
	if s.refreshHeader(allowed.ofSection(s.tab.sectionKey).pages()) || changed {
		s.page.Refresh()
	}

	sections := allowed.sections()
	if s.list.RebuildIfChanged([]any{sections.ids(), s.tab.sectionKey, s.isNarrow()}, func() fyne.CanvasObject {
		return s.buildList(sections)
	}) {
		s.base.Refresh()
	}

	s.host.Stack.Refresh()
}

func (s *Screen) refreshHeader(siblings tabList) bool {
	h := widget.PageHeader{Title: i18n.T(s.tab.sectionKey), IsCompact: s.isNarrow()}
	if s.isOverList {
		h.OnBack = s.backToList
	}

	if len(siblings) > 1 {
		for _, t := range siblings {
			h.Tabs = append(h.Tabs, i18n.T(t.pageKey()))
		}
		h.SelectedTab = slices.IndexFunc(siblings, func(t tab) bool { return t.pageKey() == s.tab.pageKey() })
		h.OnTab = func(i int) { s.open(siblings[i]) }
	} else if s.tab.labelKey != "" {
		h.Title = i18n.T(s.tab.pageKey())
	}

	return s.view.RefreshHeader(s.header, h)
}

func (s *Screen) buildList(sections tabList) fyne.CanvasObject {
	isNarrow := s.isNarrow()
	column := widget.Column(2)
	for _, t := range sections {
		data := widget.CardData{
			Title:       i18n.T(t.sectionKey),
			Compact:     !isNarrow,
			ShowChevron: isNarrow,
			Selected:    !isNarrow && t.sectionKey == s.tab.sectionKey,
		}
		column.Objects = append(column.Objects, widget.NewCard(data, func() { s.open(t) }))
	}

	if isNarrow {
		header := widget.PageHeader{Title: i18n.T("admin.title"), IsCompact: true}.Build(nil)
		return widget.NewTopMiddleBottomLayout(header, pane.ScrollColumn(column.Objects...), nil)
	}

	return widget.NewBar(widget.NewScroll(widget.WithPadding(10, 14, column)))
}

// splitLayout puts the list beside the section, or shows only one of them.
type splitLayout struct {
	pane.FillLayout
	s *Screen
}

func (l splitLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	list := objects[0].(*fyne.Container)
	page := objects[1].(*fyne.Container)
	list.Hidden = !l.s.hasList()
	page.Hidden = !list.Hidden && l.s.isNarrow()
	objects[2].Resize(fyne.Size{})

	switch width := theme.Scaled(listWidth); {
	case list.Hidden:
		render.Place(page, 0, 0, size.Width, size.Height)
	case page.Hidden:
		render.Place(list, 0, 0, size.Width, size.Height)
	default:
		render.Place(list, 0, 0, width, size.Height)
		render.Place(page, width+1, 0, size.Width-width-1, size.Height)
		render.Place(objects[2], width, 0, 1, size.Height)
	}
}

// isViewOnTop reports whether no panel or page covers the section.
func (s *Screen) isViewOnTop() bool {
	if s.view == nil {
		return false
	}
	top := s.host.Stack.Top().Object
	return top == s.page || (top == s.base && s.base.Objects[1].Visible())
}

// Undo implements shell.UndoRedoHandler.
func (s *Screen) Undo() {
	if s.isViewOnTop() {
		render.CallIfSet(s.view.Undo)
	} else {
		render.CallIfSet(s.host.Stack.Top().Undo)
	}
}

// Redo implements shell.UndoRedoHandler.
func (s *Screen) Redo() {
	if s.isViewOnTop() {
		render.CallIfSet(s.view.Redo)
	} else {
		render.CallIfSet(s.host.Stack.Top().Redo)
	}
}

// StartSearch implements shell.SearchShortcutHandler.
func (s *Screen) StartSearch() {
	if s.isViewOnTop() && s.view.Register != nil {
		s.view.Register.StartSearch()
	}
}
