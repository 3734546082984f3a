//go:build !no_desk

package officialscreen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/official/textedits"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/protocol"
)

// blankPlaceholder marks a passage that is to be filled in by hand.
const blankPlaceholder = "………………………………"

// openPassage is the row of the passage that is being edited. Its field is never rebuilt, and its text is replaced
// only if the passage really changed. Programs such as UniKey type a letter as backspaces followed by characters, so
// they depend on the cursor staying where it is.
type openPassage struct {
	editor      *editor
	id          string
	field       *input.TextField
	content     fyne.CanvasObject // the field, or the text of a table
	controls    *pane.Component
	settingText bool // the program, not the user, is changing the field
}

// passageID returns the ID of the passage, or "" if o is nil.
func (o *openPassage) passageID() string {
	if o == nil {
		return ""
	}
	return o.id
}

func (v *editor) indexOf(id string) int {
	return slices.IndexFunc(v.passages, func(p textedits.Passage) bool { return p.ID == id })
}

func (v *editor) openedPassage() (textedits.Passage, bool) {
	if at := v.indexOf(v.open.passageID()); at >= 0 {
		return v.passages[at], true
	}
	return textedits.Passage{}, false
}

// editPassage puts the cursor at the end of a passage.
func (v *editor) editPassage(id string) {
	v.saver.sync()
	o := &openPassage{editor: v, id: id, field: input.NewGrowingTextArea(), controls: pane.NewComponent()}
	o.field.OnChanged = o.onTyped
	o.field.OnCancelled = v.closePassage
	o.field.OnSubmitted = func(string) { v.editNeighbour(1) }
	o.field.OnCursorLeft(v.editNeighbour)
	o.field.OnWheel(v.text.scroll.Scrolled)
	v.open = o
	v.Shell.Window.Canvas().Unfocus()
	v.updateRows()

	if p, ok := v.openedPassage(); ok {
		if p.Style != "table" {
			v.Shell.Window.Canvas().Focus(o.field.Focusable())
			o.setText(p.Text) // again, because the end is known only after the layout
			v.text.scroll.KeepVisible(o.field)
		}
		v.text.reveal(p.ID)
	}
}

// editNeighbour moves the cursor to the next passage (step 1) or the previous one (step -1). It skips tables.
func (v *editor) editNeighbour(step int) {
	for at := v.indexOf(v.open.passageID()) + step; at >= 0 && at < len(v.passages); at += step {
		if p := v.passages[at]; p.Style != "table" && !p.Orphaned && isInEditor(p) {
			v.editPassage(p.ID)
			if step > 0 && v.open != nil {
				v.open.field.MoveCursorTo(fyne.Position{})
			}
			return
		}
	}
}

func (v *editor) closePassage() {
	if v.open != nil {
		v.open = nil
		v.Shell.Window.Canvas().Unfocus()
		v.updateRows()
		v.saver.sync()
	}
}

// appendAfter starts a new paragraph after a passage.
func (v *editor) appendAfter(p textedits.Passage) {
	v.editPassage(protocol.AppendedPassageID(p.ID))
	if added, ok := v.openedPassage(); ok && added.Text != "" {
		v.open.field.SetTextAndMoveToEnd(added.Text + "\n")
	}
}

func (o *openPassage) onTyped(text string) {
	if o.settingText {
		return
	}

	v := o.editor
	v.saver.edits.SetText(o.id, text)
	v.saver.changed(saveDelay)
	v.update()

	if p, ok := v.openedPassage(); ok {
		v.text.reveal(p.ID)
	}
}

func (o *openPassage) setText(text string) {
	o.settingText = true
	o.field.SetTextAndMoveToEnd(text)
	o.settingText = false
}

// controlsModel is what is shown below the passage that is being edited.
type controlsModel struct {
	passage        textedits.Passage // without the fields that change while the user types
	hasText        bool
	changedFigures []string
}

func (o *openPassage) update(p textedits.Passage) {
	o.content = o.field
	if p.Style == "table" {
		o.content = widget.NewPanel(widget.Column(8, widget.NewText(tableText(cmp.Or(p.Text, p.GeneratedText)), widget.StyleBody),
			widget.NewText(i18n.T("official.table"), widget.StyleSecondary)))
	} else if !p.Matches(o.field.Text()) {
		o.setText(p.Text)
	}

	m := controlsModel{passage: p, hasText: p.Text != "", changedFigures: p.ChangedFigures()}
	m.passage.Text = ""
	m.passage.ETag = ""
	if !p.Conflict {
		m.passage.ServerText = ""
	}

	o.controls.RebuildIfChanged(m, func() fyne.CanvasObject { return o.editor.buildControls(m) })
}

// isInEditor is false for recorded data, which is chosen above the text or set by a later step.
func isInEditor(p textedits.Passage) bool {
	return !slices.Contains([]string{"issuer", "number", "place_and_date", "signature", "recipients"}, p.Style)
}

// textRows returns a row for each passage.
func (v *editor) textRows() []row {
	out := make([]row, 0, len(v.passages))
	for _, p := range v.passages {
		if !isInEditor(p) {
			continue
		}
		if o := v.open; p.ID == o.passageID() {
			out = append(out, row{key: p.ID, model: o, live: true, build: func() fyne.CanvasObject {
				return widget.WithPadding(0, 4, widget.Column(8, o.content, o.controls.Object()))
			}})
			continue
		}
		out = append(out, row{key: p.ID, model: p, build: func() fyne.CanvasObject { return v.buildPassage(p) }})
	}

	return out
}

func (v *editor) buildPassage(p textedits.Passage) fyne.CanvasObject {
	if p.Orphaned {
		return widget.WithPadding(0, 6, v.buildReview(p))
	}

	text := cmp.Or(display.PassageText(p.Passage), blankPlaceholder)
	style := widget.StyleBody
	note := ""

	if p.Style == "title" || p.Style == "heading" || p.Style == "subheading" {
		style = widget.StyleStrong
	}

	switch {
	case p.Edited && p.Text == "" && p.GeneratedText != "":
		text = p.GeneratedText
		style = style.Colored(theme.SecondaryTextColor)
		note = i18n.T("official.left_out")
	case p.Edited && p.At.IsZero():
		note = i18n.T("editor.edited")
	case p.Edited:
		note = i18n.T("official.changed", cmp.Or(p.By, "?"), datefmt.Time(p.At.Local()), datefmt.Date(p.At.Local()))
	}

	if figures := p.ChangedFigures(); p.Edited && len(figures) > 0 {
		note += ". " + i18n.T("official.changed_figures", strings.Join(figures, ", "))
	}
	if p.Style == "table" {
		text = tableText(text)
	}

	var passage *widget.Passage
	passage = widget.NewPassage(text, style, note, func() {
		v.editPassage(p.ID)
		if at, tapped := passage.TapPosition(); tapped && v.open != nil && text == p.Text && p.Style != "table" {
			v.open.field.MoveCursorTo(at)
		}
	})
	if !p.NeedsReview() {
		return passage
	}

	return widget.WithPadding(0, 6, widget.Column(4, passage, v.buildReview(p)))
}

// editButton returns a button that applies an edit to a passage and saves it at once.
func (v *editor) editButton(labelKey, id string, edit func(id string)) *widget.Button {
	return widget.NewButton(i18n.T(labelKey), widget.ButtonTinted, func() {
		edit(id)
		v.saver.saveDraft()
		v.saver.sync()
		v.update()
	})
}

// buildControls returns what is shown below the passage that is being edited.
func (v *editor) buildControls(m controlsModel) fyne.CanvasObject {
	p := m.passage
	edits := v.saver.edits
	var buttons []fyne.CanvasObject
	if p.CanAppend {
		buttons = append(buttons,
			widget.NewButton(i18n.T("official.add"), widget.ButtonTinted, func() { v.appendAfter(p) }).WithIcon(icons.Plus),
		)
	}

	if p.Edited && !p.IsAppended() && !p.NeedsReview() {
		buttons = append(buttons, v.editButton("editor.revert", p.ID, edits.Revert).WithIcon(icons.Undo2))
	}

	if m.hasText {
		buttons = append(buttons,
			v.editButton("official.leave_out", p.ID, func(id string) { edits.SetText(id, "") }).WithIcon(icons.Trash2),
		)
	}

	if figures := strings.Join(m.changedFigures, ", "); figures != "" && !p.NeedsReview() {
		return widget.Column(
			8,
			widget.NewBanner(widget.BannerNotice, i18n.T("official.changed_figures", figures), "", nil),
			widget.NewWrappingRow(8, buttons...),
		)
	} else if !p.NeedsReview() {
		return widget.NewWrappingRow(8, buttons...)
	}

	return widget.Column(8, v.buildReview(p), widget.NewWrappingRow(8, buttons...))
}

// buildReview explains why a passage needs review, and offers the choices.
func (v *editor) buildReview(p textedits.Passage) fyne.CanvasObject {
	edits := v.saver.edits
	panel := func(caption, text string, choices ...fyne.CanvasObject) fyne.CanvasObject {
		return widget.NewPanel(widget.Column(
			8,
			widget.NewText(caption, widget.StyleStrong),
			widget.NewText(text, widget.StyleBody),
			widget.NewWrappingRow(8, choices...),
		)).
			WithColors(theme.CardBackground, theme.AccentColor)
	}

	switch {
	case p.Orphaned:
		copyText := widget.NewButton(i18n.T("editor.copy"), widget.ButtonTinted, func() { input.CopyText(p.Text) }).WithIcon(icons.Copy)
		return panel(
			i18n.T("editor.orphaned"),
			p.Text,
			copyText,
			v.editButton("official.forget", p.ID, edits.Revert).WithIcon(icons.Trash2),
		)
	case p.Conflict:
		caption := i18n.T("official.source_news")
		if !p.At.IsZero() {
			caption = i18n.T("official.quicker", cmp.Or(p.By, "?"))
		}
		return panel(
			caption,
			cmp.Or(p.ServerText, i18n.T("official.left_out")),
			v.editButton("official.undo", p.ID, edits.Discard),
			v.editButton("editor.keep", p.ID, edits.KeepMine),
		)
	case p.ErrorCode != "":
		return panel(
			i18n.T("editor.refused"),
			i18n.Refusal(p.ErrorCode),
			v.editButton("common.retry", p.ID, edits.KeepMine),
			v.editButton("editor.discard", p.ID, edits.Discard),
		)
	}

	return panel(
		i18n.T("official.source_news"),
		p.GeneratedText,
		v.editButton("official.undo", p.ID, edits.Revert),
		v.editButton("editor.keep", p.ID, edits.KeepMine),
	)
}

// tableText separates a table's cells with dots instead of em spaces, which are lost when a line wraps.
func tableText(rows string) string {
	lines := strings.Split(rows, "\n")
	for i, line := range lines {
		lines[i] = i18n.JoinWithDots(strings.Split(line, "\u2003")...)
	}
	return strings.Join(lines, "\n")
}
