// Package fileviewer shows a single file, such as a submission or a task attachment, page by page.
package fileviewer

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// fileViewer shows a submitted file or a task attachment as its readers will see it.
type fileViewer struct {
	shell.BaseView
	shell    *shell.Shell
	fileName string
	load     func() (d display.Document, err error)
	scroll   *widget.Scroll
	pageView *pageview.PageView
	doc      display.Document
	err      error
}

// Open shows a file, with name as the title. The load function provides the file's pages. It is called on every UI
// update until it returns a document or an error.
func Open(s *shell.Shell, name string, load func() (display.Document, error)) {
	v := &fileViewer{shell: s, fileName: name, load: load, scroll: pane.NewScroll(), pageView: pageview.NewPageView()}
	v.pageView.SetColorMode(s.Preferences().Paper)
	v.pageView.OnPageTurn = v.goToPage
	s.Push(v)
}

func (v *fileViewer) Model() any {
	if v.doc == nil && v.err == nil {
		if v.doc, v.err = v.load(); v.doc != nil {
			v.pageView.SetSource(v.doc, 1)
		}
	}
	return []any{v.doc != nil, device.ErrorCode(v.err), v.pageView.Page(), i18n.CurrentLanguage()}
}

func (v *fileViewer) Title() string { return v.fileName }

func (v *fileViewer) Draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.shell.Pop, v.Title())
	switch {
	case v.err != nil:
		again := widget.NewButton(i18n.T("common.retry"), widget.ButtonOutlined, func() { v.err = nil; v.shell.Redraw() }).WithIcon(icons.RefreshCw)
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
	foot := widget.Row(theme.Gap, 1, back, widget.NewText(i18n.T("approving.page", page, pages), widget.StyleStrong.Centered()), on)
	return widget.NewTopMiddleBottomLayout(top, v.pageView, widget.Column(0, widget.Divider(), widget.WithPadding(12, 4, foot)))
}

func (v *fileViewer) goToPage(page int) {
	if v.doc != nil && page >= 1 && page <= v.doc.Pages() {
		v.pageView.SetPage(page)
		v.shell.Redraw()
	}
}

func (v *fileViewer) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyRight, fyne.KeyPageDown:
		v.goToPage(v.pageView.Page() + 1)
	case fyne.KeyLeft, fyne.KeyPageUp:
		v.goToPage(v.pageView.Page() - 1)
	}
}

func (v *fileViewer) TypedRune(r rune) { v.pageView.TypedRune(r) }

func (v *fileViewer) Close() { v.pageView.Close() }
