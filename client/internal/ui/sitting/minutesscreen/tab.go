//go:build !no_desk

package minutesscreen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// minWidthForColumns is the window width, at 100 % scale, from which the tab shows all its parts side by side.
const minWidthForColumns = 1180

// The parts of the tab. A narrow window shows one of them.
const (
	partRollCall = iota
	partNotes
	partConclusion
)

// tab is the secretary's screen during a sitting: the roll call, the notes and the draft conclusion. Its fields are never
// rebuilt while they have input, and everything above them has a fixed height.
type tab struct {
	shell.Env
	meetingID    string
	rollCall     pane.Tab
	selectedItem meeting.ItemID // "" means the running item, and lists all notes
	part         int
	root         *pane.Component
	itemPicker   *pane.Component
	itemTitle    *widget.Text

	notesView       minutes.View
	maxListedNotes  int
	lastRemovedNote *minutes.NoteRow // the last deleted note, for undo
	newNoteField    *input.TextField
	language        i18n.Language // the UI language when the field was built
	draft           *pane.Draft
	speaker         *widget.Text
	notes           *pane.Component
	noteScroll      *widget.Scroll

	conclusion                        *conclusionForm // nil if there is no item whose conclusion the user may write
	formCount                         int             // increases with each new form
	conclusionPart, conclusionActions *pane.Component
}

// NewTab returns the secretary's tab for the proceedings of a meeting, which includes rollCall. It also has the method Reminder.
func NewTab(env shell.Env, meetingID string, rollCall pane.Tab) pane.Tab {
	title := widget.StyleBody
	speaker := widget.StyleSecondary
	title.MaxLines = 1
	speaker.MaxLines = 1

	return &tab{
		Env:               env,
		meetingID:         meetingID,
		rollCall:          rollCall,
		part:              partNotes,
		maxListedNotes:    notesPageSize,
		root:              pane.NewSpaceFillingComponent(),
		itemPicker:        pane.NewComponent(),
		itemTitle:         widget.NewText("", title),
		speaker:           widget.NewText("", speaker),
		notes:             pane.NewComponent(),
		noteScroll:        pane.NewScroll(),
		conclusionPart:    pane.NewSpaceFillingComponent(),
		conclusionActions: pane.NewComponent(),
	}
}

// Object implements pane.Tab.
func (v *tab) Object() fyne.CanvasObject { return v.root.Object() }

type layoutModel struct {
	canTakeNotes, isWide, isCramped bool
	part                            int // 0 if isWide is true
}

// Refresh implements pane.Tab.
func (v *tab) Refresh() {
	if v.newNoteField == nil && !render.IsPhoneOrTablet() { // do not open the on-screen keyboard unasked
		v.Shell.Host.Lifecycle.RunOnMainThread(v.focusNoteField) // it is not on the canvas yet
	}

	v.rollCall.Refresh()
	v.refreshNotes()
	v.refreshItemPicker()
	v.refreshConclusion()
	m := layoutModel{
		canTakeNotes: v.notesView.CanTakeNotes,
		isWide:       v.Shell.FitsWidth(minWidthForColumns),
		isCramped:    v.Shell.IsCramped(),
	}
	if !m.isWide {
		m.part = v.part
	}

	v.root.RebuildIfChanged(m, func() fyne.CanvasObject { return v.build(m) })
}

func (v *tab) build(m layoutModel) fyne.CanvasObject {
	if !m.canTakeNotes {
		return pane.ScrollColumn(widget.EmptyState(icons.Pencil, i18n.T("notes.not_yours"), "", nil))
	}

	itemRow := widget.Row(theme.Gap, 1, v.itemPicker.Object(), v.itemTitle)
	item := widget.Column(0, widget.WithPadding(16, 8, itemRow), widget.Divider())
	if m.isWide {
		notes := pane.Part{Object: v.buildNotes(m.isCramped), Share: 0.5}
		work := pane.Split(notes, pane.Part{Object: v.conclusionPart.Object(), Share: 0.5})
		return widget.NewBar(pane.Split(pane.Part{Object: v.rollCall.Object(), Width: 400},
			pane.Part{Object: widget.NewTopMiddleBottomLayout(item, work, nil), Share: 1}))
	}

	labels := []string{i18n.T("attendance.title"), i18n.T("notes.heading"), i18n.T("conclusion.title")}
	top := widget.Column(0, widget.WithPadding(16, 6, input.NewChoice(labels, m.part, func(part int) {
		v.part = part
		v.Shell.Refresh()
	})))
	body := []fyne.CanvasObject{v.rollCall.Object(), v.buildNotes(m.isCramped), v.conclusionPart.Object()}[m.part]

	if m.part != partRollCall {
		top.Add(item)
	}

	return widget.NewBar(widget.NewTopMiddleBottomLayout(top, body, nil))
}

type itemPickerModel struct {
	options  []input.MenuOption
	ids      []meeting.ItemID // of the options
	selected int
}

func (v *tab) refreshItemPicker() {
	title := i18n.T("notes.no_item")
	if on := v.notesView.Target; on.ID != "" {
		title = on.Number + ". " + on.Title
	}
	if v.notesView.NeedsAmendedText {
		title = i18n.T("notes.needs_amended_text")
	}

	v.itemTitle.SetText(title)
	items := v.Minutes.NoteTargets(v.meetingID)
	options := []input.MenuOption{{Label: i18n.T("notes.all"), Detail: i18n.T("notes.all_help")}}
	ids := []meeting.ItemID{""}
	for _, i := range items {
		options = append(options, input.MenuOption{Label: i18n.T("agenda.item", i.Number), Detail: display.TruncateForPreview(i.Title)})
		ids = append(ids, i.ID)
	}

	if !slices.Contains(ids, v.selectedItem) {
		v.selectedItem = ""
		v.Shell.ScheduleUpdate()
	}

	m := itemPickerModel{options: options, ids: ids, selected: slices.Index(ids, v.selectedItem)}
	v.itemPicker.RebuildIfChanged(m, func() fyne.CanvasObject {
		return input.NewDropDown("", m.options, m.selected, func(i int) {
			v.selectedItem = m.ids[i]
			v.maxListedNotes = notesPageSize
			v.conclusion = nil // its draft is kept

			// A note that is being typed moves to the chosen item, but never out of a restricted one.
			from := v.notesView.Target
			text := v.newNoteField.Text()
			if text != "" && m.ids[i] != "" && m.ids[i] != from.ID && !from.Restricted {
				v.Minutes.UpdateNoteDraft(v.meetingID, m.ids[i], "")
				v.Minutes.UpdateNoteDraft(v.meetingID, m.ids[i], text)
			}

			v.Shell.Refresh()
		})
	})
}

// refreshConclusion lets the form follow the item and the saved text, but not while the user is working in it.
func (v *tab) refreshConclusion() {
	item := cmp.Or(v.selectedItem, v.notesView.Target.ID)
	if f := v.conclusion; f != nil {
		f.refresh(nil)
		now := f.conclusionView.Item.Conclusion

		isEdited := f.isEdited()
		if isEdited || (f.Field.HasFocus() && now.Revision == 0) { // the cursor stays in the field after saving
			item = f.item
		}

		hasNewRevision := now.Revision != f.original.Revision
		losesNoText := !isEdited || now.Text == strings.TrimSpace(f.Field.Text())
		isOutdated := f.editsSeen != shell.State[editorEdits](v.Shell).count || (hasNewRevision && losesNoText)
		if item != f.item || !f.conclusionView.CanWrite || f.Language != i18n.CurrentLanguage() || isOutdated {
			v.conclusion = nil
		}
	}

	if v.conclusion == nil && item != "" && v.Conclusions.Conclusion(v.meetingID, item).CanWrite {
		v.conclusion = newConclusionForm(v.Env, v.meetingID, item, func() {
			v.conclusion = nil
			v.Shell.ShowSent(v.notesView.Status, "conclusion.saved")
			v.Shell.Update()
		})
		v.conclusion.Field.OnCancelled = v.Shell.Window.Canvas().Unfocus
		v.conclusion.Field.OnChanged = func(string) { v.Shell.ScheduleUpdate() } // for the mark of unsaved text
		v.conclusion.refresh(nil)
		v.formCount++
	}

	f := v.conclusion
	if f == nil {
		v.conclusionPart.RebuildIfChanged(item, func() fyne.CanvasObject {
			return pane.ScrollColumn(widget.EmptyState(icons.FileText, i18n.T("conclusion.title"), i18n.T("conclusion.choose_item"), nil))
		})
		return
	}

	form := formModel{count: v.formCount, itemNumber: f.conclusionView.Item.Number}
	actions := actionsModel{form: form, saved: f.conclusionView.Item.Conclusion, isEdited: f.isEdited()}
	changed := v.conclusionActions.RebuildIfChanged(actions, func() fyne.CanvasObject { return v.buildConclusionActions(actions) })
	if !v.conclusionPart.RebuildIfChanged(form, func() fyne.CanvasObject { return v.buildConclusion(form) }) && changed {
		f.scroll.Refresh()
	}
}

// Reminder names the item whose conclusion has unsaved text, or is empty.
func (v *tab) Reminder() string {
	if items := UnsavedConclusions(v.Env, v.meetingID); len(items) > 0 {
		return i18n.T("conclusion.unsaved", items[0].Number)
	}
	return ""
}

// isEdited reports whether the field has text that the user typed and has not saved.
func (v *conclusionForm) isEdited() bool {
	return v.Field.Text() != v.original.Text && v.Field.Text() != v.conclusionView.Item.Conclusion.Text
}

// formModel identifies the conclusion form that is shown.
type formModel struct {
	count      int // see tab.formCount
	itemNumber string
}

// buildConclusion leaves the notes out of the insertable texts, because they are beside it.
func (v *tab) buildConclusion(m formModel) fyne.CanvasObject {
	f := v.conclusion
	pane.SetScrollContent(f.scroll, widget.WithPadding(16, 10, widget.Column(8,
		widget.NewText(i18n.T("conclusion.of", m.itemNumber), widget.StyleStrong),
		f.Field, v.conclusionActions.Object(), f.conflictBanner.Object(), f.insertableTexts.Object())))
	return f.scroll
}

type actionsModel struct {
	form     formModel
	saved    agenda.Conclusion
	isEdited bool
}

func (v *tab) buildConclusionActions(m actionsModel) fyne.CanvasObject {
	f := v.conclusion
	row := widget.NewWrappingRow(8, widget.NewButton(i18n.T("conclusion.record"), widget.ButtonTinted, f.save).WithIcon(icons.Check))
	if m.isEdited {
		row.Add(widget.NewChip(i18n.T("conclusion.unsaved", m.form.itemNumber), widget.ChipWaiting))
	} else if m.saved.Revision > 0 {
		details := func() { v.Shell.Go(route.Conclusion{Meeting: v.meetingID, Item: f.item}) }
		row.Add(widget.NewButton(i18n.T("conclusion.details"), widget.ButtonPlain, details))
		if m.saved.ApprovedAt.IsZero() {
			row.Add(widget.NewChip(i18n.T("conclusion.open"), widget.ChipNeutral))
		} else {
			row.Add(widget.NewChip(i18n.T("conclusion.approved"), widget.ChipPositive))
		}
	}

	return row
}

// insertInConclusion inserts text at the cursor, unless the form has moved on to another item.
func (v *tab) insertInConclusion(item meeting.ItemID, text string) {
	if v.conclusion != nil && v.conclusion.item == item {
		v.conclusion.insertSentence(text)
	}
}
