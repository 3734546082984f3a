// Package adminscreen is the place "Quản trị": the list of sections, and the section that is open. The table in allTabs says
// which sections there are, and who sees them. The first one, a checklist, is in this package; the others are in the
// packages beside it. Screen is the main type.
package adminscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/admin/handover"
	"phonghop/client/internal/ui/admin/roomadmin"
	"phonghop/client/internal/ui/admin/rules"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/admin/units"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

var _ = shell.Handle(func(env shell.Env, r route.Administration) {
	env.Shell.EnterPlace(shell.PlaceAdministration, func() { openScreen(env, r.Section) })
})

// Lengths at 100 % scale. In less than minWidthForList, a section is a page over the list.
const listWidth, minWidthForList = 214, 760

// Screen is the administration. All methods must be called on the main goroutine.
type Screen struct {
	pane.BaseView
	env   shell.Env
	host  *pane.Host
	room  *roomadmin.Pages
	units *units.Pages
	rules *rules.Pages

	tab  tab
	view *section.View // nil while it is being created, and if the user has no section
	// isOverList is true while the section is a page over the list.
	isOverList bool

	list, header, banners *pane.Component
	body, page, base      *fyne.Container
	besideList            *fyne.Container // holds page, unless isOverList
}

// openScreen shows the screen with the section or tab that id names; see Show.
func openScreen(env shell.Env, id string) {
	s := &Screen{
		env:     env,
		host:    deskui.NewPrintingHost(env),
		list:    pane.NewSpaceFillingComponent(),
		header:  pane.NewComponent(),
		banners: pane.NewSpaceFillingComponent(),
		body:    container.New(pane.FillLayout{}),
	}

	s.room = roomadmin.New(env, s.host)
	s.units = units.New(env, s.host, s.room)
	s.rules = rules.New(s.host, env.RoomAdmin)

	s.page = widget.NewTopMiddleBottomLayout(s.header.Object(), s.banners.Object(), nil)
	s.besideList = container.NewStack(s.page)
	s.base = container.New(splitLayout{s: s}, s.list.Object(), s.besideList, widget.Divider())
	env.Shell.Push(s)

	if id == "" {
		s.load(s.allowedTabs().find(""))
	} else {
		s.Show(id)
	}
}

// Title implements pane.View.
func (*Screen) Title() string { return i18n.T("admin.title") }

// Draw implements pane.View.
func (s *Screen) Draw() fyne.CanvasObject { return s.base }

// Close saves the valid input of an open form, and makes the screen ignore later responses.
func (s *Screen) Close() { s.host.Close() }

// Section returns the ID of the open section or tab, for the address.
func (s *Screen) Section() string { return s.tab.id }

// Show opens the section or tab with an ID. If the user may not see that one, it opens another tab of the same section, or
// else their first section. The ID "invitation" lets a unit's administrator name who attends a meeting.
func (s *Screen) Show(id string) {
	name, holder, _ := strings.Cut(id, ":")
	switch name {
	case "invitation":
		s.Show("units")
		if s.tab.id == "units" {
			s.units.OpenInvitation()
		}
	case "handover-person":
		s.Show("people")
		handover.Open(s.env, s.host, roster.Holder{Person: roster.PersonID(holder)})
	case "handover-unit":
		s.Show("units")
		handover.Open(s.env, s.host, roster.Holder{Unit: org.UnitID(holder)})
	default:
		s.open(s.allowedTabs().find(id))
	}
}

// open closes any panel and shows a tab, unless a cell with an invalid text is being edited.
func (s *Screen) open(t tab) {
	if s.view != nil && !s.view.Commit() {
		return
	}

	s.host.Stack.Clear()
	if s.isNarrow() && s.hasList() {
		s.isOverList = true
		s.besideList.Objects = nil
		s.host.Push(sectionPage{s})
	}

	s.load(t)
}

func (s *Screen) backToList() {
	s.host.Back()
	s.host.Refresh()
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

	s.host.Refresh()
	s.page.Refresh()
}

// isNarrow is false before the first layout.
func (s *Screen) isNarrow() bool {
	width := s.host.Stack.Object().Size().Width
	return width > 0 && width < theme.Scaled(minWidthForList)
}

func (s *Screen) hasList() bool { return len(s.allowedTabs().sections()) > 1 }

func (s *Screen) access() access { return accessOf(s.env.Agenda.Meetings()) }

func (s *Screen) allowedTabs() tabList { return allTabs().allowedFor(s.access()) }

// listModel is the list of sections.
type listModel struct {
	sectionIDs  []string // the first tab of each
	selectedKey string
	isNarrow    bool
}

// Model implements pane.View. It updates the list, the header and the section.
func (s *Screen) Model() any {
	meetings := s.env.Agenda.Meetings()
	allowed := allTabs().allowedFor(accessOf(meetings))
	if t := allowed.find(s.tab.id); s.view != nil && t.id != s.tab.id { // the user has lost a role
		s.view = nil
		s.open(t)
	}

	if s.view == nil {
		return nil
	}

	s.view.Refresh()
	status := agenda.Status{ConnState: meetings.Status.ConnState, EndErrorCode: meetings.Status.EndErrorCode}

	changed := s.banners.RebuildIfChanged(status, func() fyne.CanvasObject {
		return widget.WithNotices(s.body, pane.BannerStack(deskui.ConnectionBanners(status)))
	})
	if s.refreshHeader(allowed.ofSection(s.tab.sectionKey).pages()) || changed {
		s.page.Refresh()
	}

	list := listModel{sectionIDs: allowed.sections().ids(), selectedKey: s.tab.sectionKey, isNarrow: s.isNarrow()}
	if s.list.RebuildIfChanged(list, func() fyne.CanvasObject { return s.buildList(list) }) {
		s.base.Refresh()
	}

	return nil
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

func (s *Screen) buildList(m listModel) fyne.CanvasObject {
	column := widget.Column(2)
	for _, id := range m.sectionIDs {
		t := allTabs().find(id)
		data := widget.CardData{
			Title:       i18n.T(t.sectionKey),
			Compact:     !m.isNarrow,
			ShowChevron: m.isNarrow,
			Selected:    !m.isNarrow && t.sectionKey == m.selectedKey,
		}
		column.Objects = append(column.Objects, widget.NewCard(data, func() { s.open(t) }))
	}

	if m.isNarrow {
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
		render.Fill(page, size)
	case page.Hidden:
		render.Fill(list, size)
	default:
		render.Place(list, 0, 0, width, size.Height)
		render.Place(page, width+1, 0, size.Width-width-1, size.Height)
		render.Place(objects[2], width, 0, 1, size.Height)
	}
}

// isSectionShown is false while a narrow window shows only the list.
func (s *Screen) isSectionShown() bool {
	return s.view != nil && (s.isOverList || s.besideList.Visible())
}

// Undo implements shell.UndoRedoHandler.
func (s *Screen) Undo() {
	if s.isSectionShown() {
		render.CallIfSet(s.view.Undo)
	}
}

// Redo implements shell.UndoRedoHandler.
func (s *Screen) Redo() {
	if s.isSectionShown() {
		render.CallIfSet(s.view.Redo)
	}
}

// StartSearch implements shell.SearchShortcutHandler.
func (s *Screen) StartSearch() {
	if s.isSectionShown() && s.view.Register != nil {
		s.view.Register.StartSearch()
	}
}

// sectionPage is the open section as a page over the list, in a narrow window. It has the shortcuts of the screen, which updates it.
type sectionPage struct{ *Screen }

func (sectionPage) Model() any { return nil }

func (p sectionPage) Draw() fyne.CanvasObject { return p.page }

func (p sectionPage) Back() bool {
	p.backToList()
	return true
}

func (p sectionPage) Close() {
	p.isOverList = false
	p.besideList.Objects = []fyne.CanvasObject{p.page}
	p.base.Refresh()
}
