package readerscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// toolsMenu builds the menu with everything that is not in the toolbar.
type toolsMenu struct {
	*readerCore
	env         shell.Env
	inkService  *annotations.Service
	ink         *inkLayer
	reflow      *reflowView
	search      *searchHighlights
	bookmarks   *bookmarkList
	history     *inkHistory
	palette     *toolPalette
	paper       *writingSpace
	floor       *floorControls
	text        *textLayer
	comments    *fileComments
	exporter    *documentExporter
	signatures  *signatureInfo
	changes     *changePanel
	versions    *documentVersions
	actions     *pageActions
	screenItems func() []widget.MenuItem // see display.ReaderOptions.Menu
}

// show opens the menu for a toolbar with layout l.
func (m *toolsMenu) show(l toolbarLayout) {
	inToolbar := m.palette.toolbarTools(l.toolCount)
	others := slices.DeleteFunc(slices.Clone(penTools), func(t penTool) bool { return slices.Contains(inToolbar, t) })
	top := []fyne.CanvasObject{widget.NewToolGrid(penToolWidth, m.palette.toolButtons(others...)...), widget.Divider()}
	if m.position.current().IsReadOnly {
		top = nil
	}
	m.palette.showSheet(top, m.items(l))
}

// items returns the less frequently used tools, plus those that do not fit in the toolbar.
func (m *toolsMenu) items(l toolbarLayout) (items []widget.MenuItem) {
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered {
			items = append(items, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	open := func(p sidePanelKind) func() {
		return func() { m.panels.toggle(p) }
	}
	v := m.position.current()
	isLoaded := m.documents.current() != nil
	layers := m.ink.current()
	isShort := !l.hasSearch

	if m.screenItems != nil {
		items = m.screenItems()
	}

	items = slices.Concat(items, m.history.menuItems(l), m.actions.list())
	items = append(items, menuItems(m.reflow.toggleButton(), m.bookmarks.button())...)
	items = append(items, m.paper.menuItems()...)

	if !m.position.isIndependent() {
		add(true, icons.NotebookPen, "ink.my_notes", func() { m.env.Shell.Go(route.Notes{Meeting: m.meetingID}) })
		add(m.inkService.Points(m.meetingID, v.Position.Item).IsOffered, icons.Mic, "summary.speaking_write",
			func() { m.env.Shell.Go(route.Points{Meeting: m.meetingID, Item: v.Position.Item}) })
		add(isLoaded && m.documents.allows(meeting.FormCopy), icons.Download, "ink.save", m.exporter.showSaveMenu)
		add(
			isLoaded && !v.IsReadOnly && m.documents.allows(meeting.FormExact),
			icons.Upload,
			"ink.import",
			func() { importComments(m.shell, m.inkService, m.meetingID) },
		)
	}

	canCompare := !m.position.isIndependent() && !v.Position.IsZero() && v.LastAllowedPage == 0 && !m.window.isTiny()
	compare := func() { m.env.Shell.Go(route.SideBySide{Meeting: m.meetingID, At: v.Position}) }
	add(canCompare, icons.PanelRight, "compare.side_by_side", compare)
	add(m.versions.hasVersions() && m.changes.Count() == 0, icons.FileDiff, "changes.open", m.versions.openChanges)

	items = append(items, menuItems(m.signatures.button())...)
	if !m.text.hasComments() { // otherwise it is a page action
		items = append(items, m.comments.menuItems()...)
	}

	add(
		isShort || layers.CanWriteSharedLayer || (m.floor.offersFloor() && len(m.actions.list()) > 0),
		icons.List,
		"reader.contents",
		open(pagesPanel),
	)

	add(isShort || m.ink.FingerWrites(), icons.Search, "reader.search", m.search.resumeSearch)
	add(v.CurrentItem != "", icons.Presentation, "reader.presenting", open(presentPanel))
	add(
		layers.CanWriteSharedLayer || layers.CanHide || len(layers.Authors) > 0,
		icons.Users,
		"ink.shared_title",
		open(inkPanel),
	)

	add(m.env.Requests.AssistanceRequests(m.meetingID).CanRequestAssistance, icons.Bell, "service.title",
		func() { m.env.Shell.Go(route.ServiceRequests{Meeting: m.meetingID}) })
	add(v.CanGoBack, icons.Undo2, "reader.go_back", func() { m.shell.ShowCommandResult(m.position.goBack()) })
	add(v.CanGoForward, icons.Redo2, "reader.go_forward", func() { m.shell.ShowCommandResult(m.position.goForward()) })
	add(true, icons.Settings, "reader.display", open(morePanel))
	add(true, icons.Info, "help.inside", func() { m.shell.Go(route.Help{}) })

	return items
}

// menuItems returns a menu entry for each enabled button. It skips nil objects.
func menuItems(buttons ...fyne.CanvasObject) (items []widget.MenuItem) {
	for _, o := range buttons {
		if b, ok := o.(*widget.Button); ok && b.Enabled() {
			items = append(items, widget.MenuItem{Icon: b.Icon(), Label: b.Label(), Run: b.OnTapped})
		}
	}
	return items
}
