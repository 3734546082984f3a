package taskscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/task"
)

// taskAction is an action that the user can take on a task.
type taskAction struct {
	labelTranslationKey string
	icon                icons.Name
	run                 func()
}

// taskButtons lays out the actions as buttons. If firstIsPrimary is true, the first is the primary button.
func taskButtons(firstIsPrimary bool, actions ...taskAction) *fyne.Container {
	out := make([]fyne.CanvasObject, len(actions))
	for i, w := range actions {
		kind := widget.ButtonTinted
		if firstIsPrimary && i == 0 {
			kind = widget.ButtonFilled
		}
		out[i] = widget.NewButton(i18n.T(w.labelTranslationKey), kind, w.run).WithIcon(w.icon)
	}

	return widget.NewWrappingRow(theme.Gap, out...)
}

func mayAwaitDecision(r tasks.TaskRow) bool {
	return r.IsApprover && !r.IsForInformation && (!r.IsFinished() || !r.Question.IsZero())
}

// buildPendingDecisionPanels returns one panel for each report, question or request that the task's assigner must
// answer. The answers to the first are the page's next step; the other panels contain their buttons.
func (v *taskPage) buildPendingDecisionPanels() (out []fyne.CanvasObject, next []taskAction) {
	r := v.data.Row
	env := v.Env
	var files []task.File

	panel := func(title, text string, actions ...taskAction) {
		lines := []fyne.CanvasObject{widget.NewText(title, widget.StyleStrong)}
		if text != "" {
			lines = append(lines, pane.Paragraphs(text, widget.StyleBody))
		}

		for _, f := range files {
			lines = append(lines, v.fileCard(f))
		}

		if len(out) == 0 {
			next = actions
		} else {
			lines = append(lines, taskButtons(false, actions...))
		}

		out = append(out, widget.NewPanel(widget.Column(theme.Gap, lines...)).WithColors(theme.CardBackground, theme.AccentColor))
	}
	if r.CanTakeOver { // the assigner has left the room
		takeOver := func() { v.showCommandResult(env.Device.SubmitTask(task.TakeOver{Ref: task.Ref{Task: v.id}})) }
		panel(i18n.T("task.giverless", r.Assigner.Name), "", taskAction{
			labelTranslationKey: "task.do.take_over",
			icon:                icons.UserCheck,
			run:                 takeOver,
		})
	}

	if !mayAwaitDecision(r) {
		return out, next
	}

	if r.NeedsRevision {
		panel(i18n.T("task.conclusion_changed"), v.conclusionText(), v.reviseAction(),
			taskAction{labelTranslationKey: "task.do.withdraw", icon: icons.X, run: v.newFormOpenHandler(withdrawTaskAction)})
	}

	if r.State == task.Submitted {
		files = r.Result.Files
		panel(v.resultTitle(), i18n.Join("\n", enteredResultText(r.Result), r.Result.Text),
			taskAction{
				labelTranslationKey: "task.confirm",
				icon:                icons.Check,
				run:                 func() { v.showCommandResult(env.Tasks.ConfirmTaskComplete(r)) },
			},
			taskAction{labelTranslationKey: "task.return", icon: icons.Undo2, run: v.newFormOpenHandler(returnResultAction)})
		files = nil
	}

	for _, w := range pendingRequests(r) {
		switch who := v.authorName(w.By); w.eventKind {
		case task.Asked{}.Kind():
			panel(i18n.T(w.messageTranslationKey, who), w.Text, taskAction{
				labelTranslationKey: "task.answer",
				icon:                icons.Pencil,
				run:                 v.newFormOpenHandler(answerQuestionAction),
			})
		case task.ExtensionRequested{}.Kind():
			until := i18n.T("task.no_due")
			if w.Due != "" {
				until = display.FormatDueDate(w.Due)
			}
			grant := taskAction{
				labelTranslationKey: "task.grant",
				icon:                icons.Check,
				run:                 func() { v.showCommandResult(env.Tasks.SetTaskDeadline(v.id, w.Due, "")) },
			}
			if w.Due != "" && w.Due < env.Tasks.TaskMonthCalendar(time.Time{}).TodayDate { // a deadline cannot be extended to a past date
				grant = taskAction{
					labelTranslationKey: "task.do.set_due",
					icon:                icons.Clock,
					run:                 v.newFormOpenHandler(changeDueDateAction),
				}
			}
			panel(i18n.T(w.messageTranslationKey, who, until), w.Text, grant, v.declineAction(w))
		case task.ReassignRequested{}.Kind():
			panel(
				i18n.T(w.messageTranslationKey, who, display.JoinWithDots(w.To.Name, w.To.Position)),
				w.Text,
				taskAction{
					labelTranslationKey: "task.grant",
					icon:                icons.Check,
					run: func() {
						v.showCommandResult(env.Device.SubmitTask(task.Reassign{
							Ref:  task.Ref{Task: v.id},
							Step: tasks.NewStepID(),
							To:   w.To,
						}))
					},
				},
				v.declineAction(w),
			)
		}
	}

	if !r.Assignee.RemovedAt.IsZero() && !r.IsAssignee && !r.IsFinished() {
		panel(i18n.T("task.leaderless", r.Assignee.Name), "", taskAction{
			labelTranslationKey: "task.do.change_lead",
			icon:                icons.Users,
			run:                 v.newFormOpenHandler(reassignTaskAction),
		})
	}

	return out, next
}

// resultTitle says who has submitted or entered the result.
func (v *taskPage) resultTitle() string {
	r := v.data.Row
	title := i18n.T("task.judge", v.authorName(r.Result.By))
	if r.HasEnteredResult() {
		title = i18n.T("task.entered_for", v.authorName(r.Result.By), r.Assignee.Name)
	}
	return title
}

// authorName returns the name of a person who appears in the task history.
func (v *taskPage) authorName(who task.PersonID) string {
	for _, p := range v.data.History {
		if p.HistoryStep.By == who {
			return p.AuthorName
		}
	}
	return ""
}

// buttonsAndMenu returns the user's next steps and the rare actions. A decision moves all other actions to the menu.
func (v *taskPage) buttonsAndMenu(decision []taskAction) (buttons []fyne.CanvasObject, menu []widget.MenuItem) {
	actions, more := v.availableActions()
	enter := taskAction{"task.do.enter_result", icons.FilePenLine, v.openResultEntry}
	switch r := v.data.Row; {
	case r.IsForInformation:
		decision = nil
		actions, more = v.informationActions()
	case r.IsReadOnly && r.CanEnterResult:
		return taskButtons(true, enter).Objects, nil
	case r.IsReadOnly:
		return nil, nil
	case r.CanEnterResult && r.Assignee.Person == "" && r.State != task.Submitted: // nobody would read a message
		actions = []taskAction{enter}
	case r.CanEnterResult:
		more = append([]taskAction{enter}, more...)
	}

	if r := v.data.Row; r.IsRepeating && r.IsApprover {
		more = append(more, taskAction{"task.repeat.stop", icons.RefreshCw, func() { v.confirmStop([]tasks.TaskRow{r}) }})
	}

	if len(decision) > 0 {
		actions, more = decision, append(actions, more...)
	}
	for _, a := range more {
		menu = append(menu, widget.MenuItem{Icon: a.icon, Label: i18n.T(a.labelTranslationKey), Run: a.run})
	}
	return append(buttons, taskButtons(true, actions...).Objects...), menu
}

// availableActions returns the main actions for the task's state, and the rarely used ones for the "more" menu.
func (v *taskPage) availableActions() (actions, more []taskAction) {
	r := v.data.Row
	env := v.Env
	report := taskAction{
		labelTranslationKey: "task.do.report",
		icon:                icons.FileText,
		run:                 v.newFormOpenHandler(reportProgressAction),
	}
	ask := taskAction{labelTranslationKey: "task.do.ask", icon: icons.Info, run: v.newFormOpenHandler(askQuestionAction)}
	assigneeActions := []taskAction{
		{"task.do.more_time", icons.Clock, v.newFormOpenHandler(changeDueDateAction)},
		{"task.do.pass", icons.Users, v.newFormOpenHandler(reassignTaskAction)},
	}

	assignerActions := []taskAction{
		{"task.do.amend", icons.Pencil, v.openTaskEditor},
		{"task.do.set_due", icons.Clock, v.newFormOpenHandler(changeDueDateAction)},
		{"task.do.change_lead", icons.Users, v.newFormOpenHandler(reassignTaskAction)},
		{"task.remind", icons.Bell, v.openReminders},
		{"task.do.withdraw", icons.X, v.newFormOpenHandler(withdrawTaskAction)},
	}

	confirm := taskAction{
		labelTranslationKey: "task.confirm",
		icon:                icons.Check,
		run:                 func() { v.showCommandResult(env.Tasks.ConfirmTaskComplete(r)) },
	}
	if r.CanAssignSubtasks {
		part := taskAction{labelTranslationKey: "task.do.part", icon: icons.Users, run: v.assignSubtask}
		assigneeActions = append([]taskAction{part}, assigneeActions...)
		assignerActions = append([]taskAction{part}, assignerActions...)
	}

	switch {
	case r.State == task.Confirmed && r.IsApprover:
		if r.NeedsRevision {
			actions = []taskAction{v.reviseAction()}
		}
		return actions, []taskAction{{"task.return", icons.Undo2, v.newFormOpenHandler(returnResultAction)}}
	case r.IsAssignee && r.HasEnteredResult():
		if !r.IsFinished() {
			more = []taskAction{{"task.do.hand_in", icons.Check, v.newFormOpenHandler(submitResultAction)}, report}
		}
		return []taskAction{{"entry.object", icons.Info, v.newFormOpenHandler(askQuestionAction)}}, more
	case r.IsFinished():
		return nil, nil
	case r.IsAssignee && r.IsApprover: // the user is both assigner and assignee
		return []taskAction{confirm, report}, assignerActions
	case r.IsAssignee && r.State == task.Open:
		return []taskAction{
			{"task.do.hand_in", icons.Check, v.newFormOpenHandler(submitResultAction)},
			{"task.do.accept", icons.Check, func() { v.showCommandResult(env.Device.SubmitTask(task.Accept{Ref: task.Ref{Task: v.id}})) }},
		}, append(assigneeActions, report, ask)
	case r.IsAssignee && r.State == task.Submitted:
		return []taskAction{report}, nil
	case r.IsAssignee:
		return []taskAction{
			{"task.do.hand_in", icons.Check, v.newFormOpenHandler(submitResultAction)},
			report,
		}, append(assigneeActions, ask)
	case r.IsApprover && r.State == task.Submitted:
		return nil, assignerActions
	case r.IsApprover:
		return []taskAction{
			{"task.do.tell", icons.Pencil, v.newFormOpenHandler(answerQuestionAction)},
		}, append([]taskAction{confirm}, assignerActions...)
	}

	return []taskAction{report, ask}, nil
}

// showCommandResult shows a confirmation or the refusal.
func (v *taskPage) showCommandResult(err error) {
	taps.ExpectChange() // the next decision takes the place of this one
	v.Shell.ShowCommandResult(err)
	if err == nil {
		v.Shell.ShowSent(v.data.Status, "task.sent")
	}
}

func (v *taskPage) declineAction(w requestAwaitingDecision) taskAction {
	return taskAction{
		labelTranslationKey: "task.decline",
		icon:                icons.X,
		run: func() {
			v.openForm(taskFormAction{labelTranslationKey: "task.decline", commentOptional: true, send: func(f *taskForm) error {
				return v.Device.SubmitTask(task.Decline{Ref: task.Ref{Task: v.id}, Request: w.ID, Text: f.comment()})
			}})
		},
	}
}
