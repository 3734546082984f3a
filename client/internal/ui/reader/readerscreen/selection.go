package readerscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader/reflow"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/shared/domain/ink"
)

// maxSearchedWords limits the selected words that become a search phrase.
const maxSearchedWords = 12

// selectionBar returns the actions for the selected text.
func (w *textLayer) selectionBar() fyne.CanvasObject {
	r := w.reader
	var buttons []fyne.CanvasObject

	add := func(icon icons.Name, key string, do func()) {
		b := widget.NewIconButton(icon, i18n.T(key), do)
		if r.isTinyWindow {
			b = b.WithoutLabel()
		}
		buttons = append(buttons, b)
	}
	if !r.readerView.IsReadOnly {
		add(icons.Highlighter, "reader.highlighter", func() { w.highlightSelection() })
		add(icons.Type, "reader.add_note", w.addNoteToSelection)
	}

	add(icons.Search, "reader.find", w.searchSelection)
	if r.doc.AllowsCopyingText() {
		add(icons.Copy, "reader.copy", w.copySelection)
	}
	if !r.Shell.IsPhoneWidth() || !r.doc.AllowsCopyingText() { // a phone has four columns; a tap on the page also clears the selection
		add(icons.X, "reader.unchoose", r.pageView.ClearSelection)
	}

	cellWidth := float32(penToolWidth)
	if r.isTinyWindow {
		cellWidth = theme.MinTouchTarget
	}
	if !r.doc.AllowsCopyingText() {
		return widget.Column(4, widget.NewText(i18n.T("reader.no_copy"), widget.StyleSecondary), widget.NewToolGrid(cellWidth, buttons...))
	}

	if notice := i18n.T("reader.machine_read"); w.text.Recognized {
		if r.isTinyWindow {
			notice = i18n.T("search.machine_read")
		}
		return widget.Column(4, widget.NewText(notice, widget.StyleSecondary), widget.NewToolGrid(cellWidth, buttons...))
	}

	return widget.NewToolGrid(cellWidth, buttons...)
}

// selectedText returns the selected words, or "" if there are none.
func (w *textLayer) selectedText() string {
	r := w.reader
	first, last, ok := r.pageView.Selection()
	if !ok || r.doc == nil {
		return ""
	}
	width, height := r.doc.PageSize(w.loadedPage.page)
	return reflow.SelectedText(w.text, float64(width), float64(height), first, last)
}

// copySelection copies the selected words to the clipboard if the document allows copying.
func (w *textLayer) copySelection() {
	r := w.reader
	selected := w.selectedText()
	if selected != "" && r.doc.AllowsCopyingText() {
		input.CopyText(selected)
		r.pageView.ClearSelection()
		r.Shell.ShowSuccess(i18n.T("reader.copied"))
	}
}

// searchSelection searches all documents of the meeting for the first selected words.
func (w *textLayer) searchSelection() {
	r := w.reader
	words := strings.Fields(w.selectedText())
	r.pageView.ClearSelection()

	if r.openSidePanel != searchPanel {
		r.togglePanel(searchPanel)
	}

	r.documentFinder.SearchAllDocuments = true
	r.documentFinder.QueryField.SetText(strings.Trim(strings.Join(words[:min(len(words), maxSearchedWords)], " "), ".,;:"))
	r.documentFinder.Search()
}

// selectedLines returns the box of the selected words on each line.
func (w *textLayer) selectedLines() (lines []ink.Box) {
	first, last, ok := w.reader.pageView.Selection()
	for i := first; ok && i <= last && i < len(w.words); i++ {
		r := w.words[i].Rect
		box := ink.Box{MinX: float64(r.X), MinY: float64(r.Y), MaxX: float64(r.X + r.W), MaxY: float64(r.Y + r.H)}
		if i > first && w.words[i].LineIndex == w.words[i-1].LineIndex {
			was := lines[len(lines)-1]
			box = ink.Box{
				MinX: min(box.MinX, was.MinX),
				MinY: min(box.MinY, was.MinY),
				MaxX: max(box.MaxX, was.MaxX),
				MaxY: max(box.MaxY, was.MaxY),
			}
			lines = lines[:len(lines)-1]
		}

		lines = append(lines, box)
	}

	return lines
}

// highlightSelection highlights the selected words in the private layer, and returns the last stroke that it made.
func (w *textLayer) highlightSelection() (s ink.Stroke) {
	r := w.reader
	state := w.reader.annotator.inkState
	state.Target.IsShared = false

	var err error
	for lines := range slices.Chunk(w.selectedLines(), ink.MaxHighlightLines) {
		if s, err = inkview.NewTextHighlight(state.Pen, state.Target, lines); err == nil {
			err = r.Ink.AddStroke(r.meetingID, state.Target, s)
		}
		if err != nil {
			break
		}
	}

	r.pageView.ClearSelection()
	r.Shell.ShowCommandResult(err)
	return s
}

// addNoteToSelection highlights the selected words and opens the editor for a note on them.
func (w *textLayer) addNoteToSelection() {
	if s := w.highlightSelection(); s.ID != "" {
		w.reader.annotator.editNoteOf(s)
	}
}
