package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// taskWay is one thing to do with a task.
type taskWay struct {
	word string // key
	icon icons.Name
	do   func()
}

// taskButtons has the ways side by side, the first one filled where it is the next step of the screen.
func taskButtons(filled bool, ways ...taskWay) fyne.CanvasObject {
	out := make([]fyne.CanvasObject, len(ways))
	for i, w := range ways {
		kind := widget.Outlined
		if filled && i == 0 {
			kind = widget.Filled
		}
		out[i] = widget.NewButton(words.T(w.word), kind, w.do).WithHeight(widget.HeightLarge).WithIcon(w.icon)
	}
	return widget.Flow(theme.Gap, out...)
}

// taskFoot keeps buttons in sight below a task.
func taskFoot(buttons fyne.CanvasObject) fyne.CanvasObject {
	return widget.Column(0, widget.Divider(), widget.MaxWidth(listWidth, widget.Inset(16, 12, buttons)))
}

// asks are what waits for this person's word as the giver, each with the answers to it.
func (v *taskPage) asks() (out []fyne.CanvasObject) {
	r, act := v.seen.Row, v.shell.act
	if !r.IsApprover || r.IsFinished() {
		return nil
	}
	var files []task.File
	panel := func(title, text string, ways ...taskWay) {
		lines := []fyne.CanvasObject{widget.NewText(title, widget.StyleStrong)}
		if text != "" {
			lines = append(lines, paragraphs(text, widget.StyleBody))
		}
		for _, f := range files {
			lines = append(lines, v.fileCard(f))
		}
		lines = append(lines, taskButtons(len(out) == 0, ways...))
		out = append(out, widget.NewPanel(widget.Column(theme.Gap, lines...)).Colored(theme.Surface, theme.Accent))
	}
	if r.State == task.Submitted {
		files = r.Result.Files
		panel(words.T("task.judge", v.called(r.Result.By)), r.Result.Text,
			taskWay{"task.confirm", icons.Check, func() { v.done(act.ConfirmTask(r)) }},
			taskWay{"task.return", icons.Undo2, v.form(returnStep)})
		files = nil
	}
	no := func(w taskWish) taskWay {
		return taskWay{"task.decline", icons.X, func() {
			v.write(taskStep{word: "task.decline", optional: true, send: func(f *taskForm) string { return act.DeclineTaskRequest(v.id, w.ID, f.said()) }})
		}}
	}
	for _, w := range wishesOf(r) {
		switch who := v.called(w.By); w.kind {
		case task.Asked{}.Kind():
			panel(words.T(w.said, who), w.Text, taskWay{"task.answer", icons.Pencil, v.form(answerStep)})
		case task.ExtensionRequested{}.Kind():
			until := words.T("task.no_due")
			if w.Due != "" {
				until = dueText(w.Due)
			}
			panel(words.T(w.said, who, until), w.Text, taskWay{"task.grant", icons.Check, func() { v.done(act.SetTaskDue(v.id, w.Due, "")) }}, no(w))
		case task.ReassignRequested{}.Kind():
			panel(words.T(w.said, who, dotted(w.To.Name, w.To.Position)), w.Text, taskWay{"task.grant", icons.Check, func() { v.done(act.ReassignTask(v.id, w.To.Person, "")) }}, no(w))
		}
	}
	if !r.Assignee.RemovedAt.IsZero() && !r.IsAssignee {
		panel(words.T("task.leaderless", r.Assignee.Name), "", taskWay{"task.do.change_lead", icons.Users, v.form(passStep)})
	}
	return out
}

// called is the name of somebody who made a step.
func (v *taskPage) called(who task.PersonID) string {
	for _, p := range v.seen.Past {
		if p.Step.By == who {
			return p.By
		}
	}
	return ""
}

// buttons are this person's own next steps; nil where there are none.
func (v *taskPage) buttons(first bool) fyne.CanvasObject {
	ways, more := v.ways()
	if len(more) > 0 {
		ways = append(ways, taskWay{"common.more", icons.Ellipsis, func() { v.more(more) }})
	}
	if len(ways) == 0 {
		return nil
	}
	return taskButtons(first, ways...)
}

// ways are the few things that fit the task's state, and those that are seldom needed.
func (v *taskPage) ways() (ways, more []taskWay) {
	r, act := v.seen.Row, v.shell.act
	report := taskWay{"task.do.report", icons.FileText, v.form(reportStep)}
	ask := taskWay{"task.do.ask", icons.Info, v.form(askStep)}
	wish := []taskWay{{"task.do.more_time", icons.Clock, v.form(timeStep)}, {"task.do.pass", icons.Users, v.form(passStep)}}
	judge := []taskWay{{"task.do.amend", icons.Pencil, v.amend}, {"task.do.set_due", icons.Clock, v.form(timeStep)}, {"task.do.change_lead", icons.Users, v.form(passStep)},
		{"task.remind", icons.Bell, v.remind}, {"task.do.withdraw", icons.X, v.form(withdrawStep)}}
	confirm := taskWay{"task.confirm", icons.Check, func() { v.done(act.ConfirmTask(r)) }}
	if r.CanDivide {
		part := taskWay{"task.do.part", icons.Users, v.givePart}
		wish, judge = append([]taskWay{part}, wish...), append([]taskWay{part}, judge...)
	}
	switch {
	case r.State == task.Confirmed && r.IsApprover:
		return nil, []taskWay{{"task.return", icons.Undo2, v.form(returnStep)}}
	case r.IsFinished():
		return nil, nil
	case r.IsAssignee && r.IsApprover: // nobody else has a word in it
		return []taskWay{confirm, report}, judge
	case r.IsAssignee && r.State == task.Open:
		return []taskWay{{"task.do.accept", icons.Check, func() { v.done(act.AcceptTask(v.id)) }}, ask}, wish
	case r.IsAssignee && r.State == task.Submitted:
		return []taskWay{report}, nil
	case r.IsAssignee:
		return []taskWay{{"task.do.hand_in", icons.Check, v.form(handInStep)}, report}, append(wish, ask)
	case r.IsApprover && r.State == task.Submitted:
		return nil, judge
	case r.IsApprover:
		return []taskWay{{"task.do.tell", icons.Pencil, v.form(answerStep)}}, append([]taskWay{confirm}, judge...)
	}
	return []taskWay{report, ask}, nil
}

// more offers what is seldom needed.
func (v *taskPage) more(ways []taskWay) {
	var sheet *widget.Dialog
	objects := []fyne.CanvasObject{widget.NewText(words.T("common.more"), widget.StyleHeading)}
	for _, w := range ways {
		objects = append(objects, widget.NewButton(words.T(w.word), widget.Outlined, func() {
			sheet.Hide()
			w.do()
		}).WithIcon(w.icon))
	}
	objects = append(objects, widget.NewButton(words.T("common.close"), widget.Plain, func() { sheet.Hide() }))
	sheet = widget.NewDialog(widget.NewScroll(widget.Inset(4, 4, widget.Column(theme.Gap, objects...))), 460) // the ring around a button needs room
	sheet.ShowOn(v.shell.window.Canvas())
}

// done tells that a step was taken, or why not.
func (v *taskPage) done(code string) {
	v.shell.refused(code)
	if code == "" {
		v.shell.note.show(words.T(v.seen.Status.ConfirmationKey("task.sent")))
	}
}
