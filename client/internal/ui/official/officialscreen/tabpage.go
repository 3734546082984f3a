//go:build !no_desk

package officialscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/shared/domain/official"
)

// side is what a tab shows beside the text, or in its place in a narrow window.
type side int

const (
	sideText side = iota // only in a narrow window
	sidePage
	sideMarks // the returned file with the chair's annotations
	sideRemarks
)

// sides lists what the user can choose from.
func (t *tab) sides() (out []side) {
	m := t.doc.view
	remarksFailed := m.State != "" && m.InSync && m.StatusErrorCode != ""
	offered := []bool{
		sideText:    !t.isWide(),
		sidePage:    true,
		sideMarks:   m.MarkedHash != "",
		sideRemarks: t.editor != nil && (len(m.Remarks) > 0 || remarksFailed),
	}

	for s, isOffered := range offered {
		if isOffered {
			out = append(out, side(s))
		}
	}

	return out
}

func (t *tab) updateSide() {
	if t.doc.showsPDF { // the document asks once for its file
		t.doc.showsPDF = false
		t.side = sidePage
		if t.doc.view.MarkedHash != "" {
			t.side = sideMarks
		}
	}

	if sides := t.sides(); !slices.Contains(sides, t.side) {
		t.side = sides[0]
	}
}

func (t *tab) sideName(s side) string {
	if s == sideText && t.editor == nil {
		return i18n.T("issuing.details")
	}
	return []string{sideText: i18n.T("editor.text"), sidePage: i18n.T("editor.preview"), sideMarks: i18n.T("editor.marks"),
		sideRemarks: i18n.T("issuing.details_with_remarks", len(t.doc.view.Remarks))}[s]
}

func (t *tab) showSide(s side) {
	if t.editor != nil && !t.isWide() {
		t.editor.leave()
	}
	t.side = s
	t.Shell.Refresh()
}

// switcherModel is the choice of a side. It is zero if there is only one side, or the menu has them.
type switcherModel struct {
	sides    []side
	labels   []string
	selected int
}

func (t *tab) loadSwitcher() switcherModel {
	sides := t.sides()
	if len(sides) < 2 || t.Shell.IsCramped() {
		return switcherModel{}
	}

	m := switcherModel{sides: sides, selected: slices.Index(sides, t.side)}
	for _, s := range sides {
		m.labels = append(m.labels, t.sideName(s))
	}

	return m
}

func (t *tab) buildSwitcher(m switcherModel) fyne.CanvasObject {
	if len(m.sides) == 0 {
		return nil
	}
	return widget.WithPadding(16, 6, input.NewChoice(m.labels, m.selected, func(i int) { t.showSide(m.sides[i]) }))
}

// sideModel is the model of a side that shows the document's remarks or its file.
type sideModel struct {
	side     side
	document documentModel
}

// updatePage shows the draft as long as its text can change, and then the file. model is that of the document.
func (t *tab) updatePage(model documentModel) {
	doc := t.doc
	m := t.doc.view
	awaitsApproval := m.Step == official.StepApprove || (m.State == official.Submitted && !m.IsGenerated)
	isFinal := !m.Approved.At.IsZero() || (awaitsApproval && !m.Outdated)

	switch {
	case t.side == sideText: // the page is not shown
	case t.side == sideRemarks:
		t.page.RebuildIfChanged(sideModel{t.side, model}, func() fyne.CanvasObject {
			return pane.FillScrollWithColumn(t.remarkScroll, pane.ListWidth, doc.buildRemarks()...)
		})
	case doc.pages != nil && (isFinal || t.side == sideMarks):
		t.page.RebuildIfChanged(sideModel{t.side, model}, t.buildFile)
	case !t.hasText():
		t.page.RebuildIfChanged("none", func() fyne.CanvasObject {
			return pane.ScrollColumn(widget.EmptyState(icons.FileText, i18n.T("editor.not_held"), "", nil))
		})
	default:
		t.page.RebuildIfChanged("draft", func() fyne.CanvasObject { return t.preview.object })
		if t.editor == nil || t.saver.loaded {
			t.preview.show(draftVersion{
				text:      t.saver.textVersion,
				version:   m.Version,
				settings:  m.Settings,
				issuing:   m.Issuing,
				connState: m.Status.ConnState,
			})
		}
	}
}

// buildFile returns the reader's page area. The reader's toolbar needs the whole window, so the area gets a small one.
func (t *tab) buildFile() fyne.CanvasObject {
	doc := t.doc
	area, _ := doc.pages.DrawParts(false)
	page := doc.pages.PageView().Page()
	count := doc.pages.PageView().Pages()
	turn := func(icon icons.Name, labelKey string, to int) fyne.CanvasObject {
		b := widget.NewIconButton(icon, i18n.T(labelKey), func() { doc.pages.ShowPage(to) }).WithoutLabel().Repeating()
		b.SetEnabled(to >= 1 && to <= count)
		return b
	}

	read := widget.NewButton(i18n.T("issuing.read"), widget.ButtonPlain, func() { readerscreen.OpenWith(t.Env, doc.readerOptions(page)) })
	bar := widget.NewWrappingRow(
		4,
		turn(icons.ChevronLeft, "reader.previous", page-1),
		widget.NewText(i18n.T("reader.page_short", min(page, count), count), widget.StyleBody),
		turn(icons.ChevronRight, "reader.next", page+1),
		read.WithIcon(icons.BookOpen),
	)

	return widget.NewTopMiddleBottomLayout(nil, area, widget.NewBar(widget.WithPadding(8, 4, bar)))
}
