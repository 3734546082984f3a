package readerscreen

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// Console surrounds the page, in place of the reader's bars, for the user who runs the meeting.
type Console interface {
	// Refresh updates the console without touching the page. It returns false if the user may no longer use it.
	Refresh() bool
	// Frame returns the whole screen around the page area.
	Frame(page fyne.CanvasObject) fyne.CanvasObject
	// Placeholder returns what the page area shows while there is no page.
	Placeholder() fyne.CanvasObject
	Close()
}

// OpenConsole opens the reader with the console, also outside a sitting. It shows the presented page, or else the first
// document of the running item.
func (a *Area) OpenConsole(meetingID string) {
	a.Reader.BackToPresenter(meetingID)
	r := newPage(a, meetingID)
	r.addConsole()
	a.Shell.Push(r)
}

// IsConsole reports whether the reader shows the console.
func (r *Page) IsConsole() bool { return r.console != nil }

func (r *Page) addConsole() {
	if r.console == nil && r.NewConsole != nil {
		r.console = r.NewConsole(r.meetingID)
	}
}

func (r *Page) closeConsole() {
	if r.console != nil {
		r.console.Close()
		r.console = nil
	}
}

// loadView loads the reader's view, and adds, updates or removes the console.
func (r *Page) loadView() {
	previousItem := r.readerView.CurrentItem
	r.readerView = r.cursor.View()
	if !r.isIndependent() && r.readerView.Waiting.Meeting == r.meetingID {
		r.addConsole()
	}

	if r.console == nil || !r.console.Refresh() {
		r.closeConsole()
		return
	}

	c := &r.meetingChanges
	c.hasNewItem = c.hasNewItem || c.initialized && previousItem != r.readerView.CurrentItem
	if c.hasNewItem && !r.annotator.isHolding {
		c.hasNewItem = false
		r.Reader.BackToPresenter(r.meetingID)
		r.readerView = r.Reader.View(r.meetingID)
	}

	if v := r.readerView; v.IsFollowingPresenter && v.Presenting.Position.IsZero() && v.Position.Item != v.CurrentItem {
		r.showFirstDocument()
	}
}

// showFirstDocument shows the first document of the running item, or no page, until somebody presents.
func (r *Page) showFirstDocument() {
	v := r.readerView
	if all := r.documentsOf(v.CurrentItem); len(all) > 0 && r.Reader.OpenDocument(r.meetingID, v.CurrentItem, all[0].ID, 0, 1) == nil {
		r.Reader.BackToPresenter(r.meetingID)
		r.readerView = r.Reader.View(r.meetingID)
		return
	}
	r.readerView = reader.View{Status: v.Status, Phase: v.Phase, CurrentItem: v.CurrentItem, IsFollowingPresenter: true}
}

func (r *Page) documentsOf(item meeting.ItemID) []agenda.DocumentRow {
	for _, i := range r.Agenda.Meeting(r.meetingID).Items {
		if i.ID == item {
			return i.Documents
		}
	}
	return nil
}

// consolePageArea adds the toolbar, which may be nil.
func (r *Page) consolePageArea(area, toolbar fyne.CanvasObject) fyne.CanvasObject {
	switch {
	case !r.isPageAlone():
		return r.withOverlays(area, nil)
	case r.reflow.Enabled && toolbar != nil:
		return widget.NewTopMiddleBottomLayout(nil, r.withOverlays(area, nil), container.NewCenter(toolbar))
	}
	return r.withOverlays(widget.NewBar(area).WithColors(theme.GreyBackground, ""), toolbar)
}

// isPageAlone reports whether a page is shown without a side panel or the bar for selected text.
func (r *Page) isPageAlone() bool {
	return r.openSidePanel == noPanel && !r.readerView.Position.IsZero() && r.textLayer.actionBar() == nil
}

// consoleToolbar builds the toolbar that floats over the page.
func (r *Page) consoleToolbar() fyne.CanvasObject {
	l := r.toolbarLayout()
	documents := widget.NewIconButton(icons.Files, i18n.T("reader.tab_documents"), r.showDocumentsMenu)
	if r.isTinyWindow {
		return widget.NewTightPanel(widget.Row(0, -1, documents.WithoutLabel(), r.buildPageTurnButtons(false)))
	}

	present := widget.NewIconButton(icons.Presentation, i18n.T("reader.presenting"), r.showPresenterMenu)
	present.SetSelected(r.readerView.CanTurnPageForAll)
	return widget.NewTightPanel(widget.Row(
		0,
		-1,
		append(r.writingButtons(l), documents, present, r.buildPageTurnButtons(l.hasPageNumber))...,
	))
}

// showDocumentsMenu lists the documents of the running item, and leads to the reader's other tools.
func (r *Page) showDocumentsMenu() {
	items := r.documentsMenu(cmp.Or(r.readerView.CurrentItem, r.readerView.Position.Item))
	tools := widget.MenuItem{Icon: icons.Ellipsis, Label: i18n.T("common.more"), Run: r.showToolsMenu}
	widget.ShowMenu(r.Shell.Window.Canvas(), append(items, tools)...)
}

func (r *Page) showPresenterMenu() {
	if items := menuItems(r.presenterButtons()...); len(items) > 0 {
		widget.ShowMenu(r.Shell.Window.Canvas(), items...)
	} else {
		r.Shell.ShowToast(i18n.T("chair.between_items"))
	}
}
