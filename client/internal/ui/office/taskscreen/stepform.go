package taskscreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// taskFormAction describes a task action that needs a form for a comment, a date or a person.
type taskFormAction struct {
	labelTranslationKey string
	commentOptional     bool // the comment may be empty
	commentIsReason     bool
	initialComment      string
	needsDate           bool
	needsPerson         bool
	offersStop          bool // the user chooses whether the task's series ends too
	send                func(f *taskForm) error
	// sendWithFiles is used instead of send for actions that accept attachments.
	sendWithFiles func(text string, files []task.File) error
}

// formActionBuilder returns the description of a task action's form for the current user. Different users get different
// forms. For example, the task's assigner does not have to give a reason.
type formActionBuilder func(v *taskPage) taskFormAction

func reportProgressAction(v *taskPage) taskFormAction {
	return taskFormAction{labelTranslationKey: "task.do.report", sendWithFiles: func(text string, files []task.File) error {
		return v.Device.SubmitTask(task.Report{Ref: task.Ref{Task: v.id}, Message: tasks.NewMessage(text, files...)})
	}}
}

func submitResultAction(v *taskPage) taskFormAction {
	return taskFormAction{
		labelTranslationKey: "task.do.hand_in",
		commentOptional:     true,
		sendWithFiles: func(text string, files []task.File) error {
			return v.Tasks.SubmitTaskResult(v.id, text, files...)
		},
	}
}

func askQuestionAction(v *taskPage) taskFormAction {
	return taskFormAction{labelTranslationKey: "task.do.ask", send: func(f *taskForm) error {
		return v.Device.SubmitTask(task.Ask{Ref: task.Ref{Task: v.id}, Message: tasks.NewMessage(f.comment())})
	}}
}

func answerQuestionAction(v *taskPage) taskFormAction {
	word := "task.do.tell"
	if !v.data.Row.Question.IsZero() {
		word = "task.answer"
	}
	return taskFormAction{labelTranslationKey: word, send: func(f *taskForm) error {
		return v.Device.SubmitTask(task.Answer{Ref: task.Ref{Task: v.id}, Message: tasks.NewMessage(f.comment())})
	}}
}

func returnResultAction(v *taskPage) taskFormAction {
	row := v.data.Row // the state that the user saw
	return taskFormAction{labelTranslationKey: "task.return", send: func(f *taskForm) error {
		return v.Device.SubmitTask(task.Return{Ref: task.Ref{Task: row.ID}, Result: row.Result.ID, Text: f.comment()})
	}}
}

func withdrawTaskAction(v *taskPage) taskFormAction {
	rows := []tasks.TaskRow{v.data.Row}
	if v.data.Row.IsRepeating {
		return withdrawAction(v.Env, rows, rows)
	}
	return withdrawAction(v.Env, rows, nil)
}

// withdrawAction withdraws at least one task, and offers to end the series of those in repeating.
func withdrawAction(env shell.Env, rows, repeating []tasks.TaskRow) taskFormAction {
	reason := ""
	if rows[0].NeedsRevision {
		reason = i18n.T("task.needs_revision")
	}

	return taskFormAction{
		labelTranslationKey: "task.do.withdraw",
		commentIsReason:     true,
		initialComment:      reason,
		offersStop:          len(repeating) > 0,
		send: func(f *taskForm) error {
			if f.model.stopsSeries {
				if err := stopRepeating(env, repeating); err != nil {
					return err
				}
			}
			return forEach(rows, func(r tasks.TaskRow) error {
				return env.Device.SubmitTask(task.Withdraw{Ref: task.Ref{Task: r.ID}, Text: f.comment()})
			})
		},
	}
}

func changeDueDateAction(v *taskPage) taskFormAction {
	s := taskFormAction{
		labelTranslationKey: "task.do.more_time",
		needsDate:           true,
		send:                func(f *taskForm) error { return v.Tasks.SetTaskDeadline(v.id, f.model.dueDate, f.comment()) },
	}
	if v.data.Row.IsApprover {
		s.labelTranslationKey = "task.do.set_due"
		s.commentOptional = true
	}

	return s
}

func reassignTaskAction(v *taskPage) taskFormAction {
	s := taskFormAction{labelTranslationKey: "task.do.pass", needsPerson: true, send: func(f *taskForm) error {
		return v.Device.SubmitTask(task.Reassign{
			Ref:  task.Ref{Task: v.id},
			Step: tasks.NewStepID(),
			To:   task.Party{Person: f.model.person},
			Text: f.comment(),
		})
	}}
	if v.data.Row.IsApprover {
		s.labelTranslationKey = "task.do.change_lead"
		s.commentOptional = true
	}

	return s
}

// newFormOpenHandler returns a button handler that opens the form of a task action.
func (v *taskPage) newFormOpenHandler(build formActionBuilder) func() {
	return func() { v.openForm(build(v)) }
}

func (v *taskPage) openForm(s taskFormAction) {
	f := &taskForm{Env: v.Env, page: v, action: s, scroll: pane.NewScroll(), model: taskFormModel{dueDate: v.data.Row.Due}}
	v.Shell.Push(f)
	if !s.needsDate && !s.needsPerson && !render.IsPhoneOrTablet() {
		v.Shell.Window.Canvas().Focus(f.Field.Focusable())
	}
}

// taskForm is the screen for filling in and sending a task action, such as a progress report.
type taskForm struct {
	pane.PanelView
	shell.TextFieldWithDraft
	shell.Env
	page              *taskPage
	action            taskFormAction
	scroll            *widget.Scroll
	model             taskFormModel
	attachments       *pane.Component
	waitingForUploads bool // the step is sent automatically when its uploads finish
}

// taskFormModel holds what the user has chosen.
type taskFormModel struct {
	dueDate     string
	person      meeting.PersonID
	stopsSeries bool
}

// commentFieldLines is the height of a task text field in lines.
const commentFieldLines = 4

func (f *taskForm) Title() string { return i18n.T(f.action.labelTranslationKey) }

// Model implements pane.View. It leaves out the data that changes while the user types, so that the form is not
// rebuilt. The list of uploads is updated separately.
func (f *taskForm) Model() any {
	if f.attachments != nil && f.Language == i18n.CurrentLanguage() {
		f.refreshAttachmentList()
	}
	return f.model
}

// draftStorageKey returns the storage key of the form's draft and attachments.
func (f *taskForm) draftStorageKey() string {
	return actionDraftStorageKey(f.page.id, f.action.labelTranslationKey)
}

func actionDraftStorageKey(id task.ID, labelKey string) string {
	return "task/" + string(id) + "/" + labelKey
}

func (f *taskForm) comment() string { return strings.TrimSpace(f.Field.Text()) }

func (f *taskForm) Draw() fyne.CanvasObject {
	f.EnsureField(f.Shell, f.draftStorageKey(), func() *input.TextField {
		label := i18n.T("task.words")
		if f.action.commentOptional {
			label = i18n.T("task.words_if_any")
		} else if f.action.commentIsReason || f.action.needsDate || f.action.needsPerson {
			label = i18n.T("chair.reason")
		}
		text := input.NewTextArea(label, "", commentFieldLines)
		text.SetText(f.action.initialComment)
		text.OnSubmitted = func(string) { f.send() }
		return text
	})

	f.Field.OnChanged = func(string) { f.onTextChanged() } // set afterwards, so that restoring the draft does not trigger it
	objects := []fyne.CanvasObject{widget.NewText(taskTitle(f.page.data.Row.Task), widget.StyleStrong.Colored(theme.SecondaryTextColor))}
	if q := f.page.data.Row.Question; f.action.labelTranslationKey == "task.answer" && !q.IsZero() {
		objects = append(objects, pane.Paragraphs(q.Text, widget.StyleCardTitle))
	}

	if f.action.needsPerson {
		people := recentFirst(f.Tasks.TaskAssignOptions())
		objects = append(objects, personField("task.lead", people, f.model.person, func(id meeting.PersonID) {
			f.model.person = id
			f.Shell.Redraw()
		}))
	}

	if f.action.needsDate {
		objects = append(objects, dueDateField(f.Env, f.model.dueDate, false, func(due string) {
			f.model.dueDate = due
			f.Shell.Redraw()
		}))
	}

	if f.action.offersStop {
		selected := 0
		if f.model.stopsSeries {
			selected = 1
		}
		labels := []string{i18n.T("task.repeat.only_this"), i18n.T("task.repeat.stop_too")}
		objects = append(objects, input.NewChoice(labels, selected, func(i int) { f.model.stopsSeries = i == 1 }))
	}

	objects = append(objects, f.Field)
	f.attachments = nil
	if f.action.sendWithFiles != nil {
		f.attachments = pane.NewComponent()
		f.refreshAttachmentList()
		objects = append(objects, f.attachments.Object())
	}

	return f.Shell.FormPage(f.scroll, objects, widget.NewCancelButton(f.cancel),
		widget.NewButton(i18n.T("common.send"), widget.ButtonFilled, f.send).WithIcon(icons.Send))
}

// refreshAttachmentList refreshes the list of attachments and the button that adds more.
func (f *taskForm) refreshAttachmentList() {
	with := f.Tasks.StepAttachments(f.draftStorageKey())
	for i := range with.Files {
		display.RoundUploadProgress(&with.Files[i])
	}
	if f.attachments.RebuildIfChanged(with, func() fyne.CanvasObject { return f.buildAttachmentList(with) }) {
		f.scroll.Refresh()
	}
}

func (f *taskForm) buildAttachmentList(attachments tasks.Attachments) fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, u := range attachments.Files {
		detach := func(upload string) { f.Tasks.DetachFromStep(f.draftStorageKey(), upload) }
		if u.Stage != desk.UploadDone {
			objects = append(objects, display.UploadRow(f.Shell, u, detach, f.MeetingAdmin.RetryUpload))
			continue
		}

		remove := widget.NewIconButton(icons.X, i18n.T("common.remove"), func() {
			detach(u.ID)
			f.Shell.Update()
		}).WithLabelBeside()

		objects = append(objects, widget.Row(
			10,
			1,
			widget.NewIcon(icons.FileText, theme.PositiveColor, 24),
			widget.NewText(u.Name, widget.StyleBody),
			remove,
		))

		objects = append(objects, display.UploadBanner(u)...)
	}

	if attachments.SendPending {
		objects = append(objects, widget.NewBanner(widget.BannerInfo, i18n.T("task.waits_for_files"), "", nil))
	}

	if len(attachments.Files) < task.MaxFiles {
		objects = append(objects, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("task.add_file"), widget.ButtonTinted, func() {
			f.Shell.Files.Pick(true, func(files []desk.File) {
				for _, file := range files {
					f.Tasks.AttachToStep(f.draftStorageKey(), file)
				}
				f.Shell.Update()
			})
		}).WithIcon(icons.Upload)))
	}

	return widget.Column(8, objects...)
}

func (f *taskForm) send() {
	var why string
	with := f.Tasks.StepAttachments(f.draftStorageKey())
	switch {
	case f.action.needsPerson && f.model.person == "":
		f.Shell.ShowToast(i18n.T("task.choose_person"))
		return
	case f.action.needsDate && f.model.dueDate == f.page.data.Row.Due:
		f.Shell.ShowToast(i18n.T("task.choose_day"))
		return
	case f.comment() == "" && !f.action.commentOptional && len(with.Files) == 0:
		why = i18n.T("desk.needed")
	case len([]rune(f.comment())) > task.MaxText:
		why = i18n.Refusal("too_long")
	case f.action.sendWithFiles != nil:
		waits, err := f.sendWithFiles()
		f.waitingForUploads = waits
		if waits {
			f.Shell.Update()
			return
		}
		why = errorMessageOrEmpty(err)
	default:
		why = errorMessageOrEmpty(f.action.send(f))
	}

	if why != "" {
		f.Field.SetError(why)
		f.scroll.Refresh() // the error text under the field changes the layout
		return
	}

	f.Draft.Discard()
	f.Shell.Pop()
	f.page.showCommandResult(nil)
}

// onTextChanged is called when the user edits the text. If the form is waiting to be sent automatically after its
// uploads finish, onTextChanged cancels that sending.
func (f *taskForm) onTextChanged() {
	if f.attachments != nil && f.Tasks.StepAttachments(f.draftStorageKey()).SendPending {
		f.Tasks.CancelSendStep(f.draftStorageKey())
		f.refreshAttachmentList()
	}
}

// cancel closes the form without sending. The draft is kept.
func (f *taskForm) cancel() {
	f.Tasks.CancelSendStep(f.draftStorageKey())
	f.Shell.Pop()
}

func errorMessageOrEmpty(err error) string {
	if err == nil {
		return ""
	}
	return i18n.ErrorMessage(err)
}

// sendWithFiles sends the form once its uploads have finished. The draft stays on the device until then.
func (f *taskForm) sendWithFiles() (queued bool, err error) {
	env := f.Env
	text := f.comment()
	name := f.draftStorageKey()

	return env.Tasks.SendStep(name, func(files []task.File) error {
		err := f.action.sendWithFiles(text, files)
		if err == nil {
			env.Drafts.SaveDraft(name, "")
			mainthread.DoAfterTap(f.closeAfterAutomaticSend)
		}
		return err
	})
}

// closeAfterAutomaticSend closes the form after it has been sent automatically, even if the user left it and opened it again.
func (f *taskForm) closeAfterAutomaticSend() {
	if f.Shell.IsClosed() || !f.waitingForUploads {
		return
	}
	if top, ok := f.Shell.TopView().(*taskForm); ok && top.draftStorageKey() == f.draftStorageKey() {
		top.Draft.Discard()
		f.Shell.Pop()
		top.page.showCommandResult(nil)
	}
}
