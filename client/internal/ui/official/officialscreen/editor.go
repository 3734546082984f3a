//go:build !no_desk

package officialscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/official/textedits"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// editor shows the whole text of a generated document for editing in place. Its rows are updated one by one, because
// rebuilding them would interrupt typing and the input method.
type editor struct {
	shell.Env
	saver *autosaver
	root  *pane.Component
	// notices are the tab's own. They share the footer, which scrolls with the text if the window is cramped.
	notices fyne.CanvasObject
	layout  editorLayout

	passages        []textedits.Passage
	shownRevision   int
	pendingCommands int
	hasSaved        bool         // the status no longer explains how to edit
	open            *openPassage // nil if no passage is being edited

	text          *rowList // nil until the text has loaded
	drawnWith     pane.DisplaySettings
	review        *pane.Component
	status        *widget.Text
	footer, frame *fyne.Container
}

// editorLayout is the model of the frame around the rows.
type editorLayout struct {
	isLoaded, isCramped bool
	errorCode           string // why the text has not loaded
}

func newEditor(env shell.Env, saver *autosaver, notices fyne.CanvasObject) *editor {
	saver.editorOpen = true
	saver.loaded = false
	saver.stale = true
	saver.err = nil
	return &editor{Env: env, saver: saver, notices: notices, root: pane.NewSpaceFillingComponent()}
}

// close stops polling. Unsaved edits are still sent afterwards.
func (v *editor) close() {
	v.closePassage()
	v.saver.editorOpen = false
	v.saver.cancelTimer()
	v.saver.sync()
}

// refresh fetches the text if it may have changed, and shows it. pendingCommands is the number of the device's unanswered commands.
func (v *editor) refresh(pendingCommands int, isCramped bool) {
	s := v.saver
	if pendingCommands < v.pendingCommands || (s.stale && s.err == nil) { // a correction or a conclusion may have reached the server
		s.reload()
	}

	v.pendingCommands = pendingCommands
	v.layout = editorLayout{isLoaded: s.loaded, isCramped: isCramped}
	if !s.loaded {
		v.layout.errorCode = device.ErrorCode(s.err)
	}

	v.root.RebuildIfChanged(v.layout, v.build)
	if s.loaded {
		v.update()
	}
}

func (v *editor) build() fyne.CanvasObject {
	switch {
	case !v.layout.isLoaded && v.saver.err != nil:
		retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, v.saver.reload).WithIcon(icons.RefreshCw)
		return pane.ScrollColumn(
			widget.EmptyState(icons.CloudOff, i18n.T("official.text_failed"), i18n.ErrorMessage(v.saver.err), retry),
			v.notices,
		)
	case !v.layout.isLoaded:
		return pane.ScrollColumn(widget.NewText(i18n.T("common.loading"), widget.StyleSecondary), v.notices)
	}

	if v.text == nil || v.drawnWith != pane.CurrentDisplaySettings() {
		v.text = newRowList()
		v.open = nil
		v.drawnWith = pane.CurrentDisplaySettings()
	}

	v.review = pane.NewComponent()
	v.status = widget.NewText("", widget.StyleSecondary)
	v.shownRevision = -1
	v.footer = widget.Column(6, v.review.Object(), v.notices, v.status)

	v.frame = v.text.view
	if !v.layout.isCramped {
		box := widget.NewTightPanel(v.text.view).WithColors(theme.CardBackground, theme.BorderColor)
		v.frame = widget.NewTopMiddleBottomLayout(nil, widget.WithPadding(16, 0, box), widget.WithPadding(16, 6, v.footer))
	}

	return v.frame
}

func (v *editor) countToReview() (n int) {
	for _, p := range v.passages {
		if p.NeedsReview() {
			n++
		}
	}
	return n
}

// update brings the rows and the footer up to date.
func (v *editor) update() {
	if v.shownRevision != v.saver.revision {
		v.updateRows()
	}

	toReview := v.countToReview()
	status := v.statusText()
	changed := v.status.Text() != status
	v.status.SetText(status)

	if v.review.RebuildIfChanged(toReview, func() fyne.CanvasObject { return v.buildReviewBanner(toReview) }) || changed {
		v.frame.Refresh()
	}
}

func (v *editor) buildReviewBanner(count int) fyne.CanvasObject {
	if count == 0 {
		return nil
	}
	return widget.NewBanner(widget.BannerNotice, i18n.T("editor.to_review", count), i18n.T("editor.show"), v.showNextToReview)
}

func (v *editor) updateRows() {
	v.shownRevision = v.saver.revision
	v.passages = v.saver.edits.Passages(v.open.passageID())
	if p, ok := v.openedPassage(); ok && !p.Orphaned {
		v.open.update(p)
	} else if v.open != nil {
		v.open = nil
		v.Shell.Window.Canvas().Unfocus()
	}

	rows := v.textRows()
	if v.layout.isCramped {
		rows = slices.Insert(rows, 0, row{
			key:   "footer",
			model: v.footer,
			live:  true,
			build: func() fyne.CanvasObject { return v.footer },
		})
	}

	v.text.setRows(rows, v.open.passageID())
}

func (v *editor) statusText() string {
	unsaved := v.saver.edits.HasUnsaved()
	v.hasSaved = v.hasSaved || unsaved
	switch {
	case unsaved &&
		(v.saver.err != nil || slices.ContainsFunc(v.passages, func(p textedits.Passage) bool { return p.Conflict || p.ErrorCode != "" })):
		return i18n.T("editor.kept")
	case unsaved:
		return i18n.T("editor.saving")
	case v.hasSaved:
		return i18n.T("editor.saved")
	}

	return i18n.T("official.tap")
}

// showNextToReview scrolls to the first passage below the viewport that needs a choice, or else to the first of all.
func (v *editor) showNextToReview() {
	v.closePassage()
	at := slices.IndexFunc(v.passages, func(p textedits.Passage) bool {
		return p.NeedsReview() && v.text.find(p.ID).top >= v.text.scroll.Offset.Y+v.text.scroll.Size().Height
	})
	if at < 0 {
		at = slices.IndexFunc(v.passages, textedits.Passage.NeedsReview)
	}
	if at >= 0 {
		v.text.reveal(v.passages[at].ID)
	}
}
