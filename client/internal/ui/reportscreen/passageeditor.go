package reportscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// passageFieldLineCount is the height of the text field in lines. Tiny screens use fewer.
const passageFieldLineCount = 9

// passageEditor is the screen for editing one paragraph of a generated document.
type passageEditor struct {
	shell.BaseView
	shell.TextFieldWithDraft
	preview      *reportPreview
	passage      protocol.Passage // the latest state that the user has seen
	originalText string           // text when the editor opened
	scroll       *widget.Scroll
	busy         bool
}

func newPassageEditor(preview *reportPreview, p protocol.Passage) *passageEditor {
	return &passageEditor{preview: preview, passage: p, originalText: p.Text, scroll: pane.NewScroll()}
}

func (v *passageEditor) Title() string { return i18n.T("papers.passage") }

func (v *passageEditor) Model() any {
	return []any{v.passage, v.busy, i18n.CurrentLanguage(), theme.Scale()}
}

func (v *passageEditor) Draw() fyne.CanvasObject {
	a, before := v.preview.Area, v.Field
	var objects []fyne.CanvasObject
	if v.passage.Text != v.originalText { // someone else has edited it meanwhile
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("papers.quicker", v.passage.By), "", nil), widget.NewPanel(widget.NewText(v.passage.Text, widget.StyleBody)))
	}
	fixed := v.passage.Style == "table"
	if fixed {
		objects = append(objects, widget.NewText(i18n.T("papers.table"), widget.StyleBody))
	} else {
		v.EnsureField(a.Shell, "paper/"+v.preview.reportsPage.meetingID+"/"+v.preview.reportKind+"/"+string(v.preview.item)+"/"+v.passage.ID, func() *input.TextField {
			lines := passageFieldLineCount
			if a.Shell.IsTinyWidth() {
				lines = 4
			}
			field := input.NewTextArea("", "", lines)
			field.OnSubmitted = func(string) { v.save() }
			return field
		})
		if v.Field != before {
			v.Draft.Prefill(v.originalText)
		}
		objects = append(objects, v.Field)
	}
	if !v.passage.At.IsZero() && v.passage.GeneratedText != "" {
		caption := i18n.T("papers.source")
		if v.passage.SourceChanged {
			caption = i18n.T("papers.source_news")
		}
		back := widget.NewButton(i18n.T("papers.undo"), widget.ButtonOutlined, func() { v.sendChange(protocol.PassageChange{Undo: true}) }).WithIcon(icons.Undo2)
		objects = append(objects, widget.NewPanel(widget.Column(theme.Gap, widget.NewText(caption, widget.StyleStrong), widget.NewText(v.passage.GeneratedText, widget.StyleBody), widget.NewWrappingRow(theme.Gap, back))))
	}
	var actions []fyne.CanvasObject
	if v.passage.CanAppend {
		actions = append(actions, widget.NewButton(i18n.T("papers.add"), widget.ButtonOutlined, v.addPassageAfter).WithIcon(icons.Plus))
	}
	if v.passage.Text != "" {
		actions = append(actions, widget.NewButton(i18n.T("papers.leave_out"), widget.ButtonOutlined, func() { v.sendChange(protocol.PassageChange{}) }).WithIcon(icons.Trash2))
	}
	if len(actions) > 0 {
		objects = append(objects, widget.NewWrappingRow(theme.Gap, actions...))
	}
	var foot fyne.CanvasObject
	if !fixed {
		save := widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, v.save).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Check)
		save.SetEnabled(!v.busy)
		foot = pane.ButtonFooter([]fyne.CanvasObject{save})
	}
	return widget.NewTopMiddleBottomLayout(widget.NewTopBar(i18n.T("common.back"), a.Shell.Pop, v.Title()), pane.FillScrollWithColumn(v.scroll, pane.LongTextWidth, objects...), foot)
}

// addPassageAfter opens an editor for adding text after this passage. If text was already added there, the editor opens
// with that text.
func (v *passageEditor) addPassageAfter() {
	next := protocol.Passage{ID: protocol.AppendedPassageID(v.passage.ID), Style: "text"}
	if p, exists := v.findPassage(next.ID); exists {
		next = p
	}
	v.preview.Shell.Pop()
	v.preview.Shell.Push(newPassageEditor(v.preview, next))
}

// findPassage returns the current state of the passage with the given ID.
func (v *passageEditor) findPassage(passageID string) (protocol.Passage, bool) {
	all := v.preview.text.Passages
	at := slices.IndexFunc(all, func(p protocol.Passage) bool { return p.ID == passageID })
	if at < 0 {
		return protocol.Passage{}, false
	}
	return all[at], true
}

func (v *passageEditor) save() {
	v.SubmitText(protocol.MaxPassage, func(text string) error {
		v.sendChange(protocol.PassageChange{Text: text})
		return nil
	})
}

// sendChange sends an edit of this passage to the server. Until the server accepts the edit, the editor stays open and
// the typed text stays saved as a draft on the device.
func (v *passageEditor) sendChange(c protocol.PassageChange) {
	if v.busy {
		return
	}
	v.busy = true
	c.ID, c.ETag = v.passage.ID, v.passage.ETag
	v.preview.changePassage(c, func(err error) {
		v.busy = false
		switch device.ErrorCode(err) {
		case "":
			v.Draft.Discard()
			if v.preview.Shell.TopView() == shell.View(v) {
				v.preview.Shell.Pop()
			}
			return
		case "changed":
			v.preview.reload(func() {
				if p, exists := v.findPassage(v.passage.ID); exists {
					v.passage = p
				}
				v.preview.Shell.ShowCommandResult(err)
			})
			return
		}
		v.preview.Shell.ShowCommandResult(err)
	})
	v.preview.Shell.Update()
}
