// Package fileviewer shows a single file, such as a submission or a task attachment, page by page.
package fileviewer

import (
	"context"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// fileViewer is a screen that shows only a file.
type fileViewer struct {
	*Pages
	fileName string
}

// Open shows a file, with name as the title. See NewPages for load.
func Open(s *shell.Shell, name string, load func() (display.Document, error)) {
	s.Push(&fileViewer{NewPages(s, 1, load), name})
}

func (v *fileViewer) Title() string { return v.fileName }

func (v *fileViewer) Back() bool { return false }

func (v *fileViewer) Draw() fyne.CanvasObject {
	return v.DrawBelow(v.shell.Header(widget.PageHeader{Title: v.Title()}))
}

// Pages shows the pages of a file, with buttons to turn them, as a part of a screen. The screen must forward the calls
// of Model, TypedKey, TypedRune and Close.
type Pages struct {
	shell     *shell.Shell
	load      func() (d display.Document, err error)
	scroll    *widget.Scroll
	pageView  *pageview.PageView
	firstPage int
	doc       display.Document
	err       error

	textPage    int // the page whose text is loaded or loading, or 0
	text        []a11y.Description
	cancelFetch context.CancelFunc
}

// NewPages creates a viewer that starts at firstPage (1-based). The load function provides the file's pages. It is
// called on every UI update until it returns a document or an error.
func NewPages(s *shell.Shell, firstPage int, load func() (display.Document, error)) *Pages {
	v := &Pages{shell: s, firstPage: firstPage, load: load, scroll: pane.NewScroll(), pageView: pageview.NewPageView(), cancelFetch: func() {}}
	v.pageView.SetColorMode(s.Preferences().Paper)
	v.pageView.OnPageTurn, v.pageView.PageText = v.goToPage, v.describePage
	return v
}

// describePage returns the text of the current page for screen readers. It returns nil until the text is loaded.
func (v *Pages) describePage() []a11y.Description {
	doc, page := v.doc, v.pageView.Page()
	if page == v.textPage {
		return v.text
	}
	v.cancelFetch()
	ctx, cancel := context.WithCancel(context.Background())
	v.textPage, v.text, v.cancelFetch = page, nil, cancel
	go func() {
		t, err := display.FetchPageText(ctx, doc, page)
		mainthread.DoAfterTap(func() {
			if err == nil && ctx.Err() == nil {
				width, height := doc.PageSize(page)
				v.text = display.DescribePageText(t, width, height)
				a11y.Invalidate()
			}
		})
	}()
	return nil
}

// Model continues loading the file, and returns the data that DrawBelow shows.
func (v *Pages) Model() any {
	if v.doc == nil && v.err == nil {
		if v.doc, v.err = v.load(); v.doc != nil {
			v.pageView.SetSource(v.doc, min(max(v.firstPage, 1), v.doc.Pages()))
		}
	}
	return []any{v.doc != nil, device.ErrorCode(v.err), v.pageView.Page(), i18n.CurrentLanguage()}
}

// FitWidth makes the pages fill the width, which keeps their text legible when they share the screen.
func (v *Pages) FitWidth() { v.pageView.SetFitMode(pageview.FitWidth) }

// IsLoaded reports whether the file can be shown.
func (v *Pages) IsLoaded() bool { return v.doc != nil }

// DrawBelow returns the current page, or the loading state, below top, which may be nil.
func (v *Pages) DrawBelow(top fyne.CanvasObject) fyne.CanvasObject {
	switch {
	case v.err != nil:
		again := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, func() { v.err = nil; v.shell.Redraw() }).WithIcon(icons.RefreshCw)
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, widget.EmptyState(icons.CloudOff, i18n.T("reader.failed"), i18n.ErrorMessage(v.err), again)), nil)
	case v.doc == nil:
		return widget.NewTopMiddleBottomLayout(top, widget.EmptyState(icons.FileText, i18n.T("reader.loading"), "", nil), nil)
	case v.doc.Pages() < 2:
		return widget.NewTopMiddleBottomLayout(top, v.pageView, nil)
	}
	page, pages := v.pageView.Page(), v.doc.Pages()
	back := widget.NewIconButton(icons.ChevronLeft, i18n.T("reader.previous"), func() { v.goToPage(page - 1) })
	back.SetEnabled(page > 1)
	on := widget.NewIconButton(icons.ChevronRight, i18n.T("reader.next"), func() { v.goToPage(page + 1) })
	on.SetEnabled(page < pages)
	foot := widget.Row(theme.Gap, 1, back, widget.NewText(i18n.T("approving.page", page, pages), widget.StyleBody.Centered()), on)
	return widget.NewTopMiddleBottomLayout(top, v.pageView, widget.Column(0, widget.Divider(), widget.WithPadding(12, 4, foot)))
}

func (v *Pages) goToPage(page int) {
	if v.doc != nil && page >= 1 && page <= v.doc.Pages() {
		v.pageView.SetPage(page)
		v.shell.Redraw()
	}
}

// TypedKey turns the page with the arrow and page keys.
func (v *Pages) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyRight, fyne.KeyPageDown:
		v.goToPage(v.pageView.Page() + 1)
	case fyne.KeyLeft, fyne.KeyPageUp:
		v.goToPage(v.pageView.Page() - 1)
	}
}

// TypedRune passes a character to the page view.
func (v *Pages) TypedRune(r rune) { v.pageView.TypedRune(r) }

// Close releases the page images.
func (v *Pages) Close() {
	v.cancelFetch()
	v.pageView.Close()
}
