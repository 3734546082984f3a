//go:build !no_desk

package officialscreen

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/official/textedits"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// blankPlaceholder marks a passage that is to be filled in by hand.
const blankPlaceholder = "………………………………"

// part is what one block of the editor shows: a passage, or an item's conclusion.
type part struct {
	id string
	// passages has one entry or, for a conclusion, those of its paragraphs as the server last sent them.
	passages []textedits.Passage

	item       meeting.ItemID // "" unless it is a conclusion
	conclusion minutes.Conclusion
	isUnsent   bool // the conclusion has text that no command has yet
}

// passage returns the passage of a part that is no conclusion, or else the zero value.
func (p part) passage() textedits.Passage {
	if p.item != "" || len(p.passages) == 0 {
		return textedits.Passage{}
	}
	return p.passages[0]
}

func (p part) needsReview() bool {
	return p.conclusion.HasConflict || p.conclusion.Err != nil || slices.ContainsFunc(p.passages, textedits.Passage.NeedsReview)
}

// isWithheld reports whether the part has text that is not sent until the user chooses.
func (p part) isWithheld() bool {
	return p.conclusion.Err != nil ||
		slices.ContainsFunc(p.passages, func(x textedits.Passage) bool { return x.Conflict || x.ErrorCode != "" })
}

func (v *editor) indexOf(id string) int {
	return slices.IndexFunc(v.parts, func(p part) bool { return p.id == id })
}

// part returns the zero value for an unknown ID.
func (v *editor) part(id string) part {
	if at := v.indexOf(id); at >= 0 {
		return v.parts[at]
	}
	return part{}
}

// isInEditor is false for recorded data, which is chosen above the text or set by a later step.
func isInEditor(p textedits.Passage) bool {
	return !slices.Contains([]string{"issuer", "number", "place_and_date", "signature", "recipients"}, p.Style)
}

func (v *editor) loadParts() {
	cursor := v.part(v.text.Cursor().Block)
	cursorIndex := v.indexOf(cursor.id)
	v.parts = nil
	for _, p := range v.saver.edits.Passages(cmp.Or(v.added, cursor.id)) {
		last := len(v.parts) - 1
		switch item := meeting.ItemID(p.Conclusion); {
		case !isInEditor(p):
		case item == "":
			v.parts = append(v.parts, part{id: p.ID, passages: []textedits.Passage{p}})
		case last >= 0 && v.parts[last].item == item:
			v.parts[last].passages = append(v.parts[last].passages, p)
		default:
			v.parts = append(v.parts, part{id: "conclusion " + p.Conclusion, item: item, passages: []textedits.Passage{p}})
		}
	}

	if cursor.item != "" && v.indexOf(cursor.id) < 0 { // a conclusion that the user has emptied can be written again
		at := min(cursorIndex, len(v.parts))
		section := "item " + string(cursor.item) + "/"
		for i, p := range v.parts {
			if strings.HasPrefix(p.id, section) && i < cursorIndex {
				at = i + 1
			}
		}
		v.parts = slices.Insert(v.parts, at, part{id: cursor.id, item: cursor.item})
	}

	meetingID := v.saver.key.meetingID
	for i, p := range v.parts {
		if p.item != "" {
			v.parts[i].conclusion = v.Minutes.Conclusion(meetingID, p.item)
			v.parts[i].isUnsent = v.parts[i].conclusion.Text != v.Tasks.SavedConclusion(meetingID, p.item)
		}
	}
}

func (v *editor) blocks() (out []textedit.Block) {
	if v.layout.isCramped { // a new container has the editor measure it again
		out = append(out, textedit.Block{ID: "notices", IsReadOnly: true, Header: widget.Column(0, v.footer)})
	}

	previous := v.footers
	v.footers = map[string]footer{}
	for _, p := range v.parts {
		var block textedit.Block
		if p.item != "" {
			block = v.conclusionBlock(p)
		} else {
			block = v.passageBlock(p.passage())
		}

		if m := v.footerOf(p); !m.isEmpty() {
			f := previous[p.id]
			if !reflect.DeepEqual(f.model, m) {
				f = footer{m, v.buildFooter(m)}
			}
			v.footers[p.id] = f
			block.Footer = f.object
		}

		out = append(out, block)
	}

	return out
}

func (v *editor) passageBlock(p textedits.Passage) textedit.Block {
	block := textedit.Block{
		ID:        p.ID,
		Text:      p.Text,
		IsHeading: p.Style == "title" || p.Style == "heading" || p.Style == "subheading",
		HasBar:    p.Edited,
		MaxRunes:  protocol.MaxPassage,
	}

	block.Placeholder = blankPlaceholder
	if p.Edited && p.GeneratedText != "" {
		block.Placeholder = i18n.Join(": ", i18n.T("official.left_out"), display.Truncate(tableText(p.GeneratedText), maxLeftOutRunes))
	}

	switch shown := v.text.Text(p.ID); {
	case p.Orphaned:
		return textedit.Block{ID: p.ID, IsReadOnly: true}
	case p.Style == "table":
		block.Text = tableText(p.Text)
		block.IsReadOnly = true
	case p.Matches(shown): // the server has only removed white space, which the user may be typing after
		block.Text = shown
	}

	return block
}

// maxLeftOutRunes limits the reminder of a passage that is left out.
const maxLeftOutRunes = 80

func (v *editor) conclusionBlock(p part) textedit.Block {
	block := textedit.Block{ID: p.id, Text: p.conclusion.Text, MaxRunes: meeting.MaxConclusion}
	if shown := v.text.Text(p.id); shown != block.Text && text.BaseOf(shown) == text.BaseOf(block.Text) {
		block.Text = shown // as for a passage
	}

	for _, item := range v.items {
		if item.ID == p.item {
			block.Placeholder = i18n.T("editor.write_conclusion", item.Title)
		}
	}

	block.Marks = v.marks.Marks(p.item, block.Text)
	return block
}

func (v *editor) onChanged(id, typed string) {
	switch p := v.part(id); {
	case p.item == "":
		v.saver.edits.SetText(id, typed)
		v.saver.changed(saveDelay)
	case !p.conclusion.IsApproved:
		v.Minutes.TypeConclusion(v.saver.key.meetingID, p.item, p.conclusion.Text, typed, "")
	case text.BaseOf(typed) != text.BaseOf(p.conclusion.Text):
		v.askForReason(p, typed)
	}

	v.update()
}

// askForReason makes an edit of an approved conclusion once the user has said why. Until then, the editor shows the approved text.
func (v *editor) askForReason(p part, typed string) {
	cursor := v.text.Cursor()
	field := input.NewTextField(i18n.T("editor.reason"), "")
	v.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("editor.correct_conclusion"),
		SubmitLabel: i18n.T("editor.correct"),
		Objects:     []fyne.CanvasObject{widget.NewText(i18n.T("editor.correct_help"), widget.StyleBody), field},
		Submit: func() bool {
			reason, ok := text.CleanLine(field.Text(), 1, secretariat.MaxCorrectionReason)
			if !ok {
				field.SetError(i18n.T("editor.reason_needed", secretariat.MaxCorrectionReason))
				return false
			}

			v.Minutes.TypeConclusion(v.saver.key.meetingID, p.item, p.conclusion.Text, typed, reason)
			v.update()
			v.text.SetCursor(cursor)
			v.text.Focus()
			return true
		},
	})
}

// appendAfter starts a new paragraph after a passage.
func (v *editor) appendAfter(id string) {
	v.added = protocol.AppendedPassageID(id)
	v.update()
	start := textedit.Position{Block: v.added}
	if v.text.Text(v.added) != "" {
		v.text.Replace(start, start, "\n")
	}

	v.text.SetCursor(start)
	v.text.Focus()
	v.added = ""
}

func (v *editor) menuAt(at textedit.Position) (out []widget.MenuItem) {
	if p := v.part(at.Block); p.item != "" {
		return v.marks.MenuItems(p.item, v.text.Text(p.id), at.Offset)
	}

	p := v.part(at.Block).passage()
	add := func(icon icons.Name, labelKey string, run func()) {
		out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(labelKey), Run: run})
	}

	if p.CanAppend {
		add(icons.Plus, "official.add", func() { v.appendAfter(p.ID) })
	}
	if p.Edited && !p.IsAppended() && !p.NeedsReview() {
		add(icons.Undo2, "editor.revert", func() { v.edit(p.ID, v.saver.edits.Revert) })
	}
	if p.Text != "" && !p.Orphaned {
		add(icons.Trash2, "official.leave_out", func() { v.edit(p.ID, func(id string) { v.saver.edits.SetText(id, "") }) })
	}

	return out
}

// edit changes a passage and saves it at once.
func (v *editor) edit(id string, change func(id string)) {
	change(id)
	v.saver.saveDraft()
	v.saver.sync()
	v.update()
}

// footer is what stands below a block.
type footer struct {
	model  footerModel
	object fyne.CanvasObject
}

type footerModel struct {
	// passages need a choice, or are edits that 0.1.0 made in a conclusion.
	passages []textedits.Passage
	notes    []string
	// absence is a passage to which the secretary can add the private reasons for absence.
	absence textedits.Passage

	item        meeting.ItemID
	hasConflict bool
	refusal     string
	display     pane.DisplaySettings
}

func (m footerModel) isEmpty() bool {
	return len(m.passages)+len(m.notes) == 0 && !m.hasConflict && m.refusal == "" && m.absence.ID == ""
}

func (v *editor) footerOf(p part) footerModel {
	m := footerModel{item: p.item, hasConflict: p.conclusion.HasConflict, display: pane.CurrentDisplaySettings()}
	if p.conclusion.Err != nil {
		m.refusal = i18n.ErrorMessage(p.conclusion.Err)
	}

	for _, passage := range p.passages {
		if passage.NeedsReview() || (p.item != "" && passage.Edited) {
			m.passages = append(m.passages, passage)
		}
	}

	passage := p.passage()
	if passage.WithReasons != "" && !passage.Edited {
		m.absence = passage
	}
	if figures := passage.ChangedFigures(); passage.Edited && !passage.NeedsReview() && len(figures) > 0 {
		m.notes = append(m.notes, i18n.T("official.changed_figures", strings.Join(figures, ", ")))
	}
	if passage.Style == "table" && p.id == v.at.block {
		m.notes = append(m.notes, i18n.T("official.table"))
	}
	if at := passage.At.Local(); passage.Edited && !at.IsZero() && !passage.Orphaned {
		m.notes = append(m.notes, i18n.T("official.changed", cmp.Or(passage.By, "?"), datefmt.Time(at), datefmt.Date(at)))
	}

	return m
}

func (v *editor) buildFooter(m footerModel) fyne.CanvasObject {
	meetingID := v.saver.key.meetingID
	column := widget.Column(6)
	for _, note := range m.notes {
		column.Add(widget.NewText(note, widget.StyleSecondary))
	}

	if p := m.absence; p.ID != "" {
		adopt := v.editButton("editor.state_reasons", p.ID, func(id string) { v.saver.edits.SetText(id, p.WithReasons) })
		column.Add(widget.NewText(i18n.T("editor.private_reasons", p.WithReasons), widget.StyleSecondary))
		column.Add(widget.NewWrappingRow(0, adopt))
	}

	if m.hasConflict {
		column.Add(widget.NewBanner(widget.BannerNotice, i18n.T("editor.both_kept"), i18n.T("editor.reviewed"), func() {
			v.Shell.ShowCommandResult(v.Minutes.MarkReviewed(meetingID, m.item, ""))
		}))
	}

	if m.refusal != "" {
		message := i18n.Join(". ", i18n.T("editor.refused"), m.refusal)
		column.Add(widget.NewBanner(widget.BannerError, message, i18n.T("editor.discard"), func() {
			v.Minutes.DiscardText(meetingID, m.item, "")
			v.update()
		}))
	}

	for _, p := range m.passages {
		column.Add(v.buildReview(p))
	}

	return column
}

// editButton returns a button that applies an edit to a passage and saves it at once.
func (v *editor) editButton(labelKey, id string, edit func(id string)) *widget.Button {
	return widget.NewButton(i18n.T(labelKey), widget.ButtonTinted, func() { v.edit(id, edit) })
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

	copyText := widget.NewButton(i18n.T("editor.copy"), widget.ButtonTinted, func() { input.CopyText(p.Text) }).WithIcon(icons.Copy)
	switch {
	case p.Conclusion != "":
		choices := []fyne.CanvasObject{copyText, v.editButton("editor.revert", p.ID, edits.Revert)}
		if p.SourceChanged {
			choices = append(choices, v.editButton("editor.keep", p.ID, edits.KeepMine))
		}
		caption := i18n.T("editor.printed_instead", display.Truncate(p.GeneratedText, maxLeftOutRunes))
		if p.IsAppended() {
			caption = i18n.T("editor.printed_too")
		}
		return panel(caption, cmp.Or(p.Text, i18n.T("official.left_out")), choices...)
	case p.Orphaned:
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
