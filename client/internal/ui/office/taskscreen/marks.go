//go:build !no_desk

package taskscreen

import (
	"cmp"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// SentenceMarks shows the tasks of a meeting as marks on the sentences of its conclusions, and keeps the two in agreement. Each
// method takes the text that the editor shows, which need not be saved yet. Offsets count runes. Use it on the main goroutine.
type SentenceMarks struct {
	// IsForNotice keeps the warnings until the notice is issued, although the minutes may be.
	IsForNotice bool

	env       shell.Env
	meetingID string
	chips     map[meeting.ItemID]map[chipKey]*widget.IconButton
	typed     map[task.ID]string // the task's sentence as the user is rewording it, until Settle
}

// chipKey identifies a chip and its appearance.
type chipKey struct {
	id    string
	label string
	icon  icons.Name
	kind  widget.ChipKind
}

// NewSentenceMarks returns the marks of one editor.
func NewSentenceMarks(env shell.Env, meetingID string) *SentenceMarks {
	return &SentenceMarks{
		env:       env,
		meetingID: meetingID,
		chips:     map[meeting.ItemID]map[chipKey]*widget.IconButton{},
		typed:     map[task.ID]string{},
	}
}

// Marks returns the marks of a conclusion. Call it after every edit, because it tells the user's rewording from other people's. An
// unchanged chip is the same object as in the previous call, so the result may be part of a model. The chip of a task whose
// sentence is gone follows the text.
func (s *SentenceMarks) Marks(item meeting.ItemID, text string) (out []textedit.Mark) {
	c := s.read(item, text)
	previous := s.chips[item]
	s.chips[item] = map[chipKey]*widget.IconButton{}
	chip := func(key chipKey, onTapped func()) fyne.CanvasObject {
		button := previous[key]
		if button == nil {
			button = widget.NewIconButton(key.icon, key.label, nil).AsInlineChip(key.kind)
		}
		button.OnTapped = onTapped
		s.chips[item][key] = button
		return button
	}

	groupHasChip := map[string]bool{}
	for _, m := range c.Marks {
		_, isBeingTyped := s.typed[m.Task.ID]
		mark := textedit.Mark{From: m.Sentence.From, To: m.Sentence.To, IsWarning: m.IsOutdated() && !c.IsIssued && !isBeingTyped}
		if m.IsGone {
			mark.From = utf8.RuneCountInString(text)
			mark.To = mark.From
		}

		key := chipKey{id: string(m.Task.ID), label: s.label(m.Task), icon: icons.ListChecks}
		switch {
		case mark.IsWarning:
			key.icon = icons.TriangleAlert
			key.kind = widget.ChipWaiting
			mark.Chip = chip(key, func() { s.ask(m) })
		case m.IsGone, groupHasChip[m.Task.GroupKey()]:
			continue
		case m.Task.Group != "":
			groupHasChip[m.Task.GroupKey()] = true
			key.label = i18n.T("task.group.units")
			mark.Chip = chip(key, func() { s.env.Shell.Go(route.TaskGroup{Task: m.Task.ID}) })
		default:
			mark.Chip = chip(key, func() { s.env.Shell.Go(route.Task{ID: m.Task.ID}) })
		}
		out = append(out, mark)
	}

	if s.env.Tasks.CanAssignTasks() {
		for i, sentence := range c.Suggested {
			key := chipKey{id: strconv.Itoa(i), label: i18n.T("task.mark"), icon: icons.Plus, kind: widget.ChipAccent}
			out = append(out, textedit.Mark{From: sentence.To, To: sentence.To, Chip: chip(key, func() { s.assign(item, sentence) })})
		}
	}

	slices.SortStableFunc(out, func(a, b textedit.Mark) int { return a.To - b.To })
	for i := 1; i < len(out); i++ { // several tasks may mark one sentence
		out[i].From = max(out[i].From, out[i-1].To)
	}

	return out
}

// read reads a text, and notes which marked sentences the user is rewording: those that the saved conclusion does not have yet.
func (s *SentenceMarks) read(item meeting.ItemID, text string) tasks.Conclusion {
	c := s.env.Tasks.ReadConclusion(s.meetingID, item, text)
	if s.IsForNotice {
		c.IsIssued = c.IsNoticeIssued
	}

	for _, m := range c.Marks {
		sentence := task.PlainSentences(m.Sentence.Description)
		switch {
		case !m.IsReworded:
			delete(s.typed, m.Task.ID)
		case !slices.Contains(task.PlainSentences(s.env.Tasks.SavedConclusion(s.meetingID, item)), sentence[0]):
			s.typed[m.Task.ID] = sentence[0]
		case s.typed[m.Task.ID] != sentence[0]:
			delete(s.typed, m.Task.ID)
		}
	}

	return c
}

// Settle amends the tasks whose sentences the user has only reworded. The chips of those that differ in more turn amber. Call it when
// the cursor leaves a paragraph, or the editor.
func (s *SentenceMarks) Settle(item meeting.ItemID, text string) {
	c := s.read(item, text)
	for _, m := range c.Marks {
		if _, wasTyped := s.typed[m.Task.ID]; !wasTyped {
			continue
		}

		delete(s.typed, m.Task.ID)
		if row, _ := s.env.Tasks.Task(m.Task.ID); row.IsApprover && !c.IsIssued && !m.NeedsDecision() {
			s.submit(s.env.Tasks.RevisionOfMark(m))
		}
		s.env.Shell.Redraw()
	}
}

// IsRewording reports whether the user is changing a marked sentence, so that a warning about its task would be premature.
func (s *SentenceMarks) IsRewording() bool { return len(s.typed) > 0 }

// MenuItems returns the actions on the sentence at an offset.
func (s *SentenceMarks) MenuItems(item meeting.ItemID, text string, offset int) (out []widget.MenuItem) {
	sentence, marks, ok := s.sentenceAt(item, text, offset)
	for _, m := range marks {
		open := func() { s.env.Shell.Go(route.Task{ID: m.Task.ID}) }
		out = append(out, widget.MenuItem{Icon: icons.ListChecks, Label: i18n.T("task.mark_open", s.label(m.Task)), Run: open})
	}

	if !s.env.Tasks.CanAssignTasks() {
		return out
	}

	if ok {
		form := func() { openAssignTaskForm(s.env, s.env.Tasks.DraftOfSentence(s.meetingID, item, sentence)) }
		out = append(out, widget.MenuItem{Icon: icons.Plus, Label: i18n.T("task.mark_sentence"), Run: form})
	}

	other := func() { openAssignTaskForm(s.env, s.env.Tasks.NewItemTask(s.meetingID, item)) }
	return append(out, widget.MenuItem{Icon: icons.Plus, Label: i18n.T("task.give_other"), Run: other})
}

// Assign makes a task of the sentence at an offset, as its chip does. If it has one already, Assign opens that.
func (s *SentenceMarks) Assign(item meeting.ItemID, text string, offset int) {
	switch sentence, marks, ok := s.sentenceAt(item, text, offset); {
	case len(marks) > 0:
		s.env.Shell.Go(route.Task{ID: marks[0].Task.ID})
	case ok:
		s.assign(item, sentence)
	}
}

// sentenceAt returns the last sentence that begins at or before an offset, and its marks.
func (s *SentenceMarks) sentenceAt(item meeting.ItemID, text string, offset int) (found task.Sentence, marks []task.Mark, ok bool) {
	c := s.read(item, text)
	for i, sentence := range c.Sentences {
		if i == 0 || sentence.From <= offset {
			found = sentence
			ok = true
		}
	}

	marks = slices.DeleteFunc(c.Marks, func(m task.Mark) bool { return found.From < m.Sentence.From || found.From >= m.Sentence.To })
	return found, marks, ok
}

func (s *SentenceMarks) assign(item meeting.ItemID, sentence task.Sentence) {
	draft := s.env.Tasks.DraftOfSentence(s.meetingID, item, sentence)
	if draft.Assignee == "" {
		openAssignTaskForm(s.env, draft)
	} else {
		s.submit(draft)
	}
}

// submit first sends the typed text, so that other devices do not see a task without its sentence.
func (s *SentenceMarks) submit(draft tasks.TaskDraft) {
	s.env.Minutes.SaveTexts(s.meetingID)
	_, err := s.env.Tasks.AssignTask(draft)
	s.env.Shell.ShowCommandResult(err)
}

// label returns the text of a task's chip, such as "Sở Tài chính · 08/01".
func (s *SentenceMarks) label(t task.Task) string {
	who := s.env.Tasks.PartyOf(t.Assignee)
	due, _ := time.Parse(time.DateOnly, t.Due) // zero for none
	return display.JoinWithDots(display.Truncate(cmp.Or(who.Unit, who.Name), maxChipNameRunes), datefmt.DayAndMonth(due))
}

const maxChipNameRunes = 32

// ask shows a task beside its sentence, and lets its assigner change it or keep it.
func (s *SentenceMarks) ask(m task.Mark) {
	var dialog *widget.Dialog
	button := func(key string, kind widget.ButtonKind, run func()) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), kind, func() {
			dialog.Hide()
			run()
		})
	}

	row, _ := s.env.Tasks.Task(m.Task.ID)
	help := i18n.T("task.mark_help")
	revised := s.env.Tasks.RevisionOfMark(m)
	buttons := []fyne.CanvasObject{
		button("common.close", widget.ButtonPlain, func() {}),
		button("task.mark_keep", widget.ButtonTinted, func() { s.submit(tasks.UnmarkedDraft(m.Task)) }),
	}

	switch {
	case !row.IsApprover:
		help = i18n.T("task.mark_not_yours", m.Task.Assigner.Name)
		buttons = buttons[:1]
	case m.Task.IsFinished() && m.NeedsDecision(): // only its wording can still change
	case m.IsGone:
		withdraw := task.Withdraw{Ref: task.Ref{Task: m.Task.ID}, Text: i18n.T("task.needs_revision")}
		buttons = append(buttons, button("task.do.withdraw", widget.ButtonDestructive, func() {
			s.env.Shell.ShowCommandResult(s.env.Device.SubmitTask(withdraw))
		}))
	case m.HasOtherAssignee && m.Sentence.Assignee == "":
		buttons = append(buttons, button("task.mark_follow", widget.ButtonFilled, func() { openAssignTaskForm(s.env, revised) }))
	default:
		buttons = append(buttons, button("task.mark_follow", widget.ButtonFilled, func() { s.submit(revised) }))
	}

	facts := display.JoinWithDots(i18n.T("task.by", s.env.Tasks.PartyOf(m.Task.Assignee).Name), dueText(m.Task.Due))
	content := widget.Column(
		theme.Gap,
		widget.NewText(i18n.T("task.mark_differs"), widget.StyleHeading),
		widget.NewText(i18n.T("task.mark_in_conclusion"), widget.StyleStrong),
		widget.NewText(cmp.Or(m.Sentence.Description, i18n.T("task.mark_gone")), widget.StyleBody),
		widget.NewText(i18n.T("task.mark_assigned"), widget.StyleStrong),
		widget.NewText(m.Task.Description+"\n"+facts, widget.StyleBody),
		widget.NewText(help, widget.StyleSecondary),
	)

	dialog = widget.NewDialog(widget.NewScroll(widget.WithPadding(4, 4, content)), 640).WithFooter(buttons...)
	dialog.ShowOn(s.env.Shell.Window.Canvas())
}
