package reportscreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// reportPreview shows the text of a generated document in one column. Tapping a paragraph edits it.
type reportPreview struct {
	shell.BaseView
	*Area
	reportsPage            *reportsPage
	reportKind             string
	item                   meeting.ItemID
	title                  string
	scroll                 *widget.Scroll
	text                   protocol.ReportText
	receivedResponseCount  int // number of responses received; 0 while loading
	err                    error
	firstShownPassageIndex int // index of the first passage shown
}

// passagesPerPage is how many passages are shown at once. Longer documents are paginated.
const passagesPerPage = 150

func newReportPreview(list *reportsPage, kind string, item meeting.ItemID, title string) *reportPreview {
	v := &reportPreview{Area: list.Area, reportsPage: list, reportKind: kind, item: item, title: title, scroll: pane.NewScroll()}
	v.load()
	return v
}

func (v *reportPreview) load() { v.reload(func() {}) }

// reload fetches the text again and calls done after success or failure.
func (v *reportPreview) reload(done func()) {
	v.err = nil
	v.Reports.GeneratedText(v.reportsPage.meetingID, v.reportKind, v.item, func(t protocol.ReportText, err error) {
		mainthread.Do(func() {
			v.handleTextResponse(t, err)
			done()
		})
	})
}

// handleTextResponse shows the fetched text or the error.
func (v *reportPreview) handleTextResponse(t protocol.ReportText, err error) {
	if v.err = err; err == nil {
		v.text = t
		v.receivedResponseCount++
	}
	v.Shell.Update()
}

func (v *reportPreview) Model() any {
	return []any{v.receivedResponseCount, device.ErrorCode(v.err), v.firstShownPassageIndex, v.reportsPage.templates, i18n.CurrentLanguage()}
}

func (v *reportPreview) Title() string { return v.title }

func (v *reportPreview) Draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title())
	switch {
	case v.err != nil:
		again := widget.NewButton(i18n.T("common.retry"), widget.ButtonOutlined, func() { v.load(); v.Shell.Redraw() }).WithIcon(icons.RefreshCw)
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, widget.EmptyState(icons.CloudOff, i18n.T("papers.text_failed"), i18n.ErrorMessage(v.err), again)), nil)
	case v.receivedResponseCount == 0:
		return widget.NewTopMiddleBottomLayout(top, widget.EmptyState(icons.FileText, i18n.T("common.loading"), "", nil), nil)
	}
	var objects []fyne.CanvasObject
	if v.text.MayEdit {
		objects = append(objects, widget.NewText(i18n.T("papers.tap"), widget.StyleSecondary))
	}
	all := v.text.Passages
	to := min(v.firstShownPassageIndex+passagesPerPage, len(all))
	lines := make([]fyne.CanvasObject, 0, to-v.firstShownPassageIndex)
	for _, p := range all[v.firstShownPassageIndex:to] {
		lines = append(lines, v.buildPassage(p))
	}
	objects = append(objects, widget.NewPanel(widget.Column(0, lines...)))
	if len(all) > passagesPerPage {
		objects = append(objects, v.buildPaginationButtons(to))
	}
	objects, actions := append(objects, v.buildEditedPassagesWithoutSource()...), v.exportButtons()
	if v.Shell.IsTinyWidth() { // a footer would leave no space for the text
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, append(objects, widget.NewWrappingRow(theme.Gap, actions...))...), nil)
	}
	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), widget.Column(0, widget.Divider(), widget.WithPadding(16, 10, widget.NewWrappingRow(theme.Gap, actions...))))
}

// buildPaginationButtons returns the pagination controls of a long document.
func (v *reportPreview) buildPaginationButtons(endIndex int) fyne.CanvasObject {
	turn := func(key string, icon icons.Name, from int) fyne.CanvasObject {
		b := widget.NewButton(i18n.T(key), widget.ButtonOutlined, func() {
			v.firstShownPassageIndex = from
			v.Shell.Redraw()
			v.scroll.ScrollToTop()
		}).WithIcon(icon)
		b.SetEnabled(from >= 0 && from < len(v.text.Passages))
		return b
	}
	return widget.NewWrappingRow(theme.Gap, widget.NewText(i18n.T("list.part", v.firstShownPassageIndex+1, endIndex, len(v.text.Passages)), widget.StyleStrong),
		turn("list.before", icons.ChevronLeft, v.firstShownPassageIndex-passagesPerPage), turn("list.next", icons.ChevronRight, v.firstShownPassageIndex+passagesPerPage))
}

// passageStyle returns the text style for a kind of passage.
func passageStyle(kind string) widget.Style {
	switch kind {
	case "title", "issuer", "signed":
		return widget.StyleStrong.Centered()
	case "number", "when", "centered":
		return widget.StyleBody.Centered()
	case "heading", "subheading":
		return widget.StyleStrong
	case "recipients":
		return widget.StyleSecondary
	}
	return widget.StyleBody
}

// blankPlaceholder marks a passage that is to be filled in by hand.
const blankPlaceholder = "………………………………"

func (v *reportPreview) buildPassage(p protocol.Passage) fyne.CanvasObject {
	text, style, note := cmp.Or(display.PassageText(p), blankPlaceholder), passageStyle(p.Style), ""
	if !p.At.IsZero() {
		note = i18n.T("papers.changed", cmp.Or(p.By, "?"), i18n.FormatTimeOfDay(p.At.Local()), i18n.FormatShortDate(p.At.Local()))
		if p.Text == "" {
			text, note, style = p.GeneratedText, i18n.T("papers.left_out")+" · "+note, style.Colored(theme.SecondaryTextColor)
		}
		if p.SourceChanged {
			note = i18n.T("papers.news") + " · " + note
		}
	}
	if !v.text.MayEdit {
		return widget.NewPassage(text, style, note, nil)
	}
	return widget.NewPassage(text, style, note, func() { v.Shell.Push(newPassageEditor(v, p)) })
}

// buildEditedPassagesWithoutSource lists the hand-edited passages that were generated from meeting data that no longer
// exists. The edited text is kept, but it no longer appears in the document.
func (v *reportPreview) buildEditedPassagesWithoutSource() (out []fyne.CanvasObject) {
	if len(v.text.PassagesWithDeletedSource) == 0 {
		return nil
	}
	out = append(out, widget.NewText(i18n.T("papers.gone"), widget.StyleHeading), widget.NewText(i18n.T("papers.gone_help"), widget.StyleSecondary))
	for _, p := range v.text.PassagesWithDeletedSource {
		objects := []fyne.CanvasObject{widget.NewText(p.Text, widget.StyleBody)}
		if v.text.MayEdit {
			objects = append(objects, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("papers.forget"), widget.ButtonOutlined, func() {
				v.changePassage(protocol.PassageChange{ID: p.ID, Undo: true}, v.Shell.ShowCommandResult)
			}).WithIcon(icons.Trash2)))
		}
		out = append(out, widget.NewPanel(widget.Column(theme.Gap, objects...)))
	}
	return out
}

// changePassage sends an edit. done receives the result on the main goroutine, after the text has been updated.
func (v *reportPreview) changePassage(c protocol.PassageChange, done func(error)) {
	v.Reports.EditGeneratedText(v.reportsPage.meetingID, v.reportKind, v.item, c, func(t protocol.ReportText, err error) {
		mainthread.Do(func() {
			if err == nil {
				v.handleTextResponse(t, nil)
			}
			done(err)
		})
	})
}

// exportButtons returns the buttons that download the document, including all edits.
func (v *reportPreview) exportButtons() []fyne.CanvasObject {
	get := func(key, format string, kind widget.ButtonKind) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), kind, func() { v.reportsPage.export(v.reportKind, format, v.item) }).WithIcon(icons.Download)
	}
	actions := []fyne.CanvasObject{get("papers.pdf", "pdf", widget.ButtonFilled), get("papers.word", "docx", widget.ButtonOutlined)}
	if slices.ContainsFunc(v.reportsPage.templates, func(f protocol.ReportTemplate) bool { return f.ReportKind == v.reportKind }) {
		actions = append(actions, get("papers.word_own", session.FormatCustomTemplate, widget.ButtonOutlined))
	}
	return actions
}
