package readerscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/shared/domain/ink"
)

// maxSearchedWords limits the selected words that become a search phrase.
const maxSearchedWords = 12

// textSelection offers the actions for the selected words.
type textSelection struct {
	*readerCore
	inkService *annotations.Service
	ink        *inkLayer
	search     *searchHighlights
	notes      *noteEditor
	text       *textLayer
}

func (ts *textSelection) onSelectionChanged() {
	if _, _, isSelected := ts.pageView.Selection(); isSelected {
		ts.window.noteTouch()
		ts.position.pauseFollowing()
	}
	ts.shell.Refresh()
}

// selectionBar returns the actions for the selected text.
func (ts *textSelection) selectionBar() fyne.CanvasObject {
	canCopy := ts.documents.current().AllowsCopyingText()
	var buttons []fyne.CanvasObject

	add := func(icon icons.Name, key string, do func()) {
		b := widget.NewIconButton(icon, i18n.T(key), do)
		if ts.window.isTiny() {
			b = b.WithoutLabel()
		}
		buttons = append(buttons, b)
	}
	if !ts.position.current().IsReadOnly {
		add(icons.Highlighter, "reader.highlighter", func() { ts.highlightSelection() })
		add(icons.Type, "reader.add_note", ts.addNoteToSelection)
	}

	add(icons.Search, "reader.find", ts.searchSelection)
	if canCopy {
		add(icons.Copy, "reader.copy", ts.CopySelection)
	}
	if !ts.shell.IsPhoneWidth() || !canCopy { // a phone has four columns; a tap on the page also clears the selection
		add(icons.X, "reader.unchoose", ts.pageView.ClearSelection)
	}

	cellWidth := float32(penToolWidth)
	if ts.window.isTiny() {
		cellWidth = theme.MinTouchTarget
	}
	if !canCopy {
		return widget.Column(4, widget.NewText(i18n.T("reader.no_copy"), widget.StyleSecondary), widget.NewToolGrid(cellWidth, buttons...))
	}

	if notice := i18n.T("reader.machine_read"); ts.text.content().Recognized {
		if ts.window.isTiny() {
			notice = i18n.T("search.machine_read")
		}
		return widget.Column(4, widget.NewText(notice, widget.StyleSecondary), widget.NewToolGrid(cellWidth, buttons...))
	}

	return widget.NewToolGrid(cellWidth, buttons...)
}

// CopySelection copies the selected words to the clipboard if the document allows copying. It implements
// shell.CopyShortcutHandler.
func (ts *textSelection) CopySelection() {
	selected := ts.text.selectedText()
	if selected != "" && ts.documents.current().AllowsCopyingText() {
		input.CopyText(selected)
		ts.pageView.ClearSelection()
		ts.shell.ShowSuccess(i18n.T("reader.copied"))
	}
}

// searchSelection searches all documents of the meeting for the first selected words.
func (ts *textSelection) searchSelection() {
	words := strings.Fields(ts.text.selectedText())
	ts.pageView.ClearSelection()
	ts.search.searchAllDocuments(strings.Trim(strings.Join(words[:min(len(words), maxSearchedWords)], " "), ".,;:"))
}

// highlightSelection highlights the selected words in the private layer, and returns the last stroke that it made.
func (ts *textSelection) highlightSelection() (s ink.Stroke) {
	settings := ts.ink.current().Pen
	to := ts.ink.privateTarget()

	var err error
	for lines := range slices.Chunk(ts.text.selectedLines(), ink.MaxHighlightLines) {
		s, err = inkview.NewTextHighlight(settings, to, lines)
		if err != nil {
			break
		}
		err = ts.inkService.AddStroke(ts.meetingID, to, s)
		if err != nil {
			break
		}
	}

	ts.pageView.ClearSelection()
	ts.shell.ShowCommandResult(err)
	return s
}

// addNoteToSelection highlights the selected words and opens the editor for a note on them.
func (ts *textSelection) addNoteToSelection() {
	if s := ts.highlightSelection(); s.ID != "" {
		ts.notes.editNoteOf(s)
	}
}
