package reportscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// minWidthForFooterButtons is in units at 100 % scale.
const minWidthForFooterButtons = 700

// editor shows the whole text of a generated document for editing in place, with a preview. The preview is beside the
// text on a wide screen, and replaces it on request on a narrow one. A user who may not edit sees only the preview.
type editor struct {
	shell.BaseView
	*Area
	title   string
	reports *reportsPage
	saver   *autosaver

	passages        []minutes.Passage
	shownRevision   int
	pendingCommands int
	open            *openPassage // nil if no passage is being edited
	previewSelected bool         // on a narrow screen

	text, preview *rowList
	footer        *pane.Component
	status        *widget.Text
	frame         *fyne.Container
	drawnWith     pane.DisplaySettings
}

// openEditor shows the editor of a generated document.
func (v *reportsPage) openEditor(ref meeting.OfficialRef, title string) {
	e := &editor{Area: v.Area, reports: v, title: title, saver: v.autosaverFor(documentKey{v.meetingID, ref})}
	e.saver.editorOpen, e.saver.loaded, e.saver.err = true, false, nil
	e.saver.reload()
	v.Shell.Push(e)
}

func (v *editor) Title() string { return v.title }

// Close implements shell.View. Unsaved edits are still sent afterwards.
func (v *editor) Close() {
	v.saver.editorOpen = false
	v.saver.cancelTimer()
	v.saver.sync()
}

// isEditable reports whether the editable text is shown. Unsaved edits stay visible even if they cannot be saved.
func (v *editor) isEditable() bool { return v.saver.edits.MayEdit() || v.saver.edits.HasUnsaved() }

// Model implements shell.View. It leaves out the text, whose rows are updated in place. Redrawing the screen would
// interrupt typing and the input method.
func (v *editor) Model() any {
	pending := v.Agenda.Meeting(v.saver.key.meetingID).Status.PendingCommands
	if pending < v.pendingCommands { // a correction may have reached the server
		v.saver.reload()
	}
	v.pendingCommands = pending
	if !v.saver.loaded {
		return []any{device.ErrorCode(v.saver.err), pane.CurrentDisplaySettings()}
	}
	if v.frame != nil && !v.Shell.NeedsFullRedraw() {
		v.update()
	}
	return []any{v.isEditable(), v.saver.edits.MayEdit(), v.previewSelected, v.isCompact(), v.Shell.IsTinyWidth(), pane.CurrentDisplaySettings()}
}

func (v *editor) Draw() fyne.CanvasObject {
	top := v.Shell.Header(widget.PageHeader{Title: v.title})
	switch {
	case !v.saver.loaded && v.saver.err != nil:
		retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, v.saver.reload).WithIcon(icons.RefreshCw)
		failed := widget.EmptyState(icons.CloudOff, i18n.T("reports.text_failed"), i18n.ErrorMessage(v.saver.err), retry)
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(pane.NewScroll(), pane.ListWidth, failed), nil)
	case !v.saver.loaded:
		return widget.NewTopMiddleBottomLayout(top, widget.EmptyState(icons.FileText, i18n.T("common.loading"), "", nil), nil)
	}
	if v.text == nil || v.drawnWith != pane.CurrentDisplaySettings() {
		v.text, v.preview, v.open, v.drawnWith = newRowList(), newRowList(), nil, pane.CurrentDisplaySettings()
	}
	v.footer, v.status, v.shownRevision = pane.NewComponent(), widget.NewText("", widget.StyleSecondary), -1
	v.frame = widget.NewTopMiddleBottomLayout(top, pane.NewResponsive(v.buildColumns), v.footer.Object())
	v.update()
	return v.frame
}

func (v *editor) buildColumns(wide bool) fyne.CanvasObject {
	switch {
	case !v.isEditable():
		return onPaper(v.preview.view)
	case wide:
		return pane.EqualHalves(v.text.view, onPaper(v.preview.view))
	}
	shown := fyne.CanvasObject(v.text.view)
	if v.previewSelected {
		shown = onPaper(v.preview.view)
	}
	if v.Shell.IsTinyWidth() {
		return shown
	}
	return widget.NewTopMiddleBottomLayout(widget.WithPadding(12, 6, v.buildViewChoice()), shown, nil)
}

func (v *editor) buildViewChoice() fyne.CanvasObject {
	selected := 0
	if v.previewSelected {
		selected = 1
	}
	return input.NewChoice([]string{i18n.T("common.edit"), i18n.T("editor.preview")}, selected, func(i int) { v.selectPreview(i == 1) })
}

// isCompact reports whether a footer with buttons would leave too little space for the text.
func (v *editor) isCompact() bool {
	return v.Shell.Window.Canvas().Size().Width < theme.Scaled(minWidthForFooterButtons)
}

// headerRow returns a row with the controls that a small screen has no fixed place for.
func (v *editor) headerRow(buttons func() []fyne.CanvasObject) row {
	tiny, toReview := v.Shell.IsTinyWidth() && v.isEditable(), v.countToReview()
	return row{key: "header", model: [5]any{tiny, toReview, v.previewSelected, v.saver.edits.MayEdit(), len(v.reports.templates.Value.Templates)}, build: func() fyne.CanvasObject {
		var parts []fyne.CanvasObject
		if tiny {
			parts = append(v.reviewBanners(toReview), v.buildViewChoice())
		}
		return widget.WithPadding(0, 6, widget.Column(8, append(parts, widget.NewWrappingRow(8, buttons()...))...))
	}}
}

func (v *editor) countToReview() (n int) {
	for _, p := range v.passages {
		if p.NeedsReview() {
			n++
		}
	}
	return n
}

// reviewBanners returns the banner that leads to the passages that need review, or nothing if there are none.
func (v *editor) reviewBanners(count int) []fyne.CanvasObject {
	if count == 0 || !v.isEditable() {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("editor.to_review", count), i18n.T("editor.show"), v.showNextToReview)}
}

// selectPreview switches a narrow screen between the text and the preview, which shows the passage being edited.
func (v *editor) selectPreview(on bool) {
	p, wasOpen := v.openedPassage()
	v.closePassage()
	v.previewSelected = on
	v.Shell.Refresh()
	if wasOpen {
		v.preview.reveal(previewKey(p))
	}
}

// update brings the rows and the footer up to date.
func (v *editor) update() {
	if v.shownRevision != v.saver.revision {
		v.updateRows()
	}
	toReview, status := v.countToReview(), v.statusText()
	changed := v.status.Text() != status
	v.status.SetText(status)
	if v.footer.RebuildIfChanged([]any{toReview, len(v.reports.templates.Value.Templates)}, func() fyne.CanvasObject { return v.buildFooter(toReview) }) || changed {
		v.frame.Refresh()
	}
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
	text, preview := v.textRows(), previewRows(v.passages)
	if v.isCompact() {
		text, preview = slices.Insert(text, 0, v.headerRow(v.correctionButtons)), slices.Insert(preview, 0, v.headerRow(v.downloads))
	}
	v.text.setRows(text, v.open.passageID())
	v.preview.setRows(preview, "")
}

func (v *editor) statusText() string {
	switch unsaved := v.saver.edits.HasUnsaved(); {
	case !v.isEditable():
		return ""
	case unsaved && (v.saver.err != nil || slices.ContainsFunc(v.passages, func(p minutes.Passage) bool { return p.Conflict || p.ErrorCode != "" })):
		return i18n.T("editor.kept")
	case unsaved:
		return i18n.T("editor.saving")
	}
	return i18n.T("editor.saved")
}

func (v *editor) buildFooter(toReview int) fyne.CanvasObject {
	var parts []fyne.CanvasObject
	if !v.Shell.IsTinyWidth() {
		parts = v.reviewBanners(toReview)
	}
	line := []fyne.CanvasObject{v.status}
	if !v.isCompact() {
		line = slices.Concat(v.correctionButtons(), v.downloads(), line)
	}
	return widget.Column(0, widget.Divider(), widget.WithPadding(12, 8, widget.Column(8, append(parts, widget.NewWrappingRow(theme.Gap, line...))...)))
}

// correctionButtons returns the button that opens the corrections, or nothing if they do not apply.
func (v *editor) correctionButtons() []fyne.CanvasObject {
	if !v.saver.edits.MayEdit() || v.saver.key.ref.Type == protocol.ReportInvitation {
		return nil
	}
	correct := widget.NewButton(i18n.T("correct.title"), widget.ButtonTinted, func() {
		v.closePassage()
		v.openCorrections(v.saver.key.meetingID, v.saver.reload)
	}).WithIcon(icons.UserCheck)
	return []fyne.CanvasObject{correct}
}

// downloads returns the buttons that download the document, including all edits.
func (v *editor) downloads() []fyne.CanvasObject {
	key := v.saver.key
	button := func(labelKey, format string) fyne.CanvasObject {
		return widget.NewButton(i18n.T(labelKey), widget.ButtonTinted, func() { v.reports.export(key.ref, format) }).WithIcon(icons.Download)
	}
	out := []fyne.CanvasObject{button("reports.pdf", "pdf"), button("reports.word", "docx")}
	if _, exists := v.reports.customTemplate(string(key.ref.Type)); exists {
		out = append(out, button("reports.word_own", formatCustomTemplate))
	}
	return out
}

// showNextToReview scrolls to the first passage below the viewport that needs a choice, or else to the first of all.
func (v *editor) showNextToReview() {
	v.selectPreview(false)
	at := slices.IndexFunc(v.passages, func(p minutes.Passage) bool {
		return p.NeedsReview() && v.text.find(p.ID).top >= v.text.scroll.Offset.Y+v.text.scroll.Size().Height
	})
	if at < 0 {
		at = slices.IndexFunc(v.passages, minutes.Passage.NeedsReview)
	}
	if at >= 0 {
		v.reveal(v.passages[at])
	}
}

func (v *editor) reveal(p minutes.Passage) {
	v.text.reveal(p.ID)
	v.preview.reveal(previewKey(p))
}
