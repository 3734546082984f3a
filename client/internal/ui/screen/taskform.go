package screen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/assigning"
	"phonghop/client/internal/device"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// taskStep is a step of a task that needs words, a day or a person.
type taskStep struct {
	word     string // key of what it is called
	optional bool   // it needs no words
	days     bool   // it names a last day
	people   bool   // it names somebody
	send     func(f *taskForm) (code string)
	// files sends the step with files, where it may have some.
	files func(text string, files []task.File) (code string)
}

// stepOf makes the step as this person takes it: the giver needs no reason.
type stepOf func(v *taskPage) taskStep

func reportStep(v *taskPage) taskStep {
	return taskStep{word: "task.do.report", files: func(text string, files []task.File) string { return v.shell.act.ReportOnTask(v.id, text, files...) }}
}

func handInStep(v *taskPage) taskStep {
	return taskStep{word: "task.do.hand_in", optional: true, files: func(text string, files []task.File) string { return v.shell.act.SubmitTaskResult(v.id, text, files...) }}
}

func askStep(v *taskPage) taskStep {
	return taskStep{word: "task.do.ask", send: func(f *taskForm) string { return v.shell.act.AskOnTask(v.id, f.said()) }}
}

func answerStep(v *taskPage) taskStep {
	word := "task.do.tell"
	if !v.seen.Row.Question.IsZero() {
		word = "task.answer"
	}
	return taskStep{word: word, send: func(f *taskForm) string { return v.shell.act.AnswerOnTask(v.id, f.said()) }}
}

func returnStep(v *taskPage) taskStep {
	row := v.seen.Row // as it was read
	return taskStep{word: "task.return", send: func(f *taskForm) string { return v.shell.act.ReturnTask(row, f.said()) }}
}

func withdrawStep(v *taskPage) taskStep {
	return taskStep{word: "task.do.withdraw", send: func(f *taskForm) string { return v.shell.act.WithdrawTask(v.id, f.said()) }}
}

func timeStep(v *taskPage) taskStep {
	s := taskStep{word: "task.do.more_time", days: true, send: func(f *taskForm) string { return v.shell.act.SetTaskDue(v.id, f.due, f.said()) }}
	if v.seen.Row.IsApprover {
		s.word, s.optional = "task.do.set_due", true
	}
	return s
}

func passStep(v *taskPage) taskStep {
	s := taskStep{word: "task.do.pass", people: true, send: func(f *taskForm) string { return v.shell.act.ReassignTask(v.id, f.person.ID, f.said()) }}
	if v.seen.Row.IsApprover {
		s.word, s.optional = "task.do.change_lead", true
	}
	return s
}

// form gives what a button does that opens a step.
func (v *taskPage) form(of stepOf) func() { return func() { v.write(of(v)) } }

func (v *taskPage) write(s taskStep) {
	f := &taskForm{shell: v.shell, page: v, step: s, scroll: newScroll(), due: v.seen.Row.Due}
	v.shell.push(f)
	if !s.days && !s.people && !fyne.CurrentDevice().IsMobile() {
		v.shell.window.Canvas().Focus(f.text.Focusable())
	}
}

// taskForm is where the words of a step are written.
type taskForm struct {
	still
	composing
	shell  *Shell
	page   *taskPage
	step   taskStep
	scroll *widget.Scroll
	due    string
	person device.PersonRow
	with   *pane.Component // the files
	waited bool            // the step goes by itself
}

// linesOfStep are in view at once.
const linesOfStep = 4

func (f *taskForm) name() string { return words.T(f.step.word) }

// model has nothing that changes while one writes: files on their way are drawn by themselves.
func (f *taskForm) model() any {
	if f.with != nil && f.language == words.Current() {
		f.showFiles()
	}
	return []any{words.Current(), theme.Scale(), f.person, f.due}
}

// keptAs is what the step is kept under on the device, with its files.
func (f *taskForm) keptAs() string { return keptStep(f.page.id, f.step.word) }

func keptStep(id task.ID, word string) string { return "task/" + string(id) + "/" + word }

func (f *taskForm) said() string { return strings.TrimSpace(f.text.Text()) }

func (f *taskForm) draw() fyne.CanvasObject {
	f.compose(f.shell, f.keptAs(), func() *widget.TextField {
		label := words.T("task.words")
		if f.step.optional {
			label = words.T("task.words_if_any")
		}
		text := widget.NewTextArea(label, "", linesOfStep)
		text.OnSubmitted = func(string) { f.send() }
		return text
	})
	f.text.OnChanged = func(string) { f.changed() } // from now on: what was kept is there already
	objects := []fyne.CanvasObject{widget.NewText(taskTitle(f.page.seen.Row.Task), widget.StyleStrong.Colored(theme.Secondary))}
	if q := f.page.seen.Row.Question; f.step.word == "task.answer" && !q.IsZero() {
		objects = append(objects, paragraphs(q.Text, widget.StyleLead))
	}
	if f.step.people {
		objects = append(objects, f.shell.personCard("task.lead", f.person, func(p device.PersonRow) {
			f.person = p
			f.shell.redraw()
		}))
	}
	if f.step.days {
		objects = append(objects, f.shell.dayCard(f.due, func(due string) {
			f.due = due
			f.shell.redraw()
		}))
	}
	objects = append(objects, f.text)
	f.with = nil
	if f.step.files != nil && f.shell.options.Consoles.Pick != nil {
		f.with = pane.NewComponent()
		f.showFiles()
		objects = append(objects, f.with.Object())
	}
	objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(words.T("common.cancel"), widget.Outlined, f.cancel).WithHeight(widget.HeightLarge),
		widget.NewButton(words.T("common.send"), widget.Filled, f.send).WithHeight(widget.HeightLarge).WithIcon(icons.Send)))
	return widget.Frame(widget.NewTopBar(words.T("common.back"), f.shell.pop, f.name()), body(f.scroll, 640, objects...), nil)
}

// showFiles draws what goes with the step, and the way to add more.
func (f *taskForm) showFiles() {
	with := f.shell.act.StepAttachments(f.keptAs())
	for i := range with.Files {
		inSteps(&with.Files[i])
	}
	if f.with.Show(with, func() fyne.CanvasObject { return f.files(with) }) {
		f.scroll.Refresh()
	}
}

func (f *taskForm) files(with assigning.Attachments) fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, u := range with.Files {
		leave := func() { f.shell.act.DetachFromStep(f.keptAs(), u.ID) }
		if u.Stage != preparing.UploadDone {
			objects = append(objects, f.shell.uploadRow(u, leave))
			continue
		}
		remove := widget.NewIconButton(icons.X, words.T("common.remove"), func() { leave(); f.shell.Update() }).WithLabelBeside()
		objects = append(objects, widget.Row(10, 1, widget.NewIcon(icons.FileText, theme.Yes, 24), widget.NewText(u.Name, widget.StyleStrong), remove))
	}
	if with.Waits {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, words.T("task.waits_for_files"), "", nil))
	}
	if len(with.Files) < task.MaxFiles {
		objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(words.T("task.add_file"), widget.Outlined, func() {
			f.shell.options.Consoles.Pick(f.shell.window, func(files []preparing.File) {
				for _, file := range files {
					f.shell.act.AttachToStep(f.keptAs(), file)
				}
				f.shell.Update()
			})
		}).WithIcon(icons.Upload)))
	}
	return widget.Column(8, objects...)
}

func (f *taskForm) send() {
	var why string
	with := f.shell.act.StepAttachments(f.keptAs())
	switch {
	case f.step.people && f.person.ID == "":
		f.shell.note.show(words.T("task.choose_person"))
		return
	case f.step.days && f.due == f.page.seen.Row.Due:
		f.shell.note.show(words.T("task.choose_day"))
		return
	case f.said() == "" && !f.step.optional && len(with.Files) == 0:
		why = words.T("desk.needed")
	case len([]rune(f.said())) > task.MaxText:
		why = words.Refusal("too_long")
	case f.step.files != nil:
		waits, code := f.sendWithFiles()
		if f.waited = waits; waits {
			f.shell.Update()
			return
		}
		why = refusalOf(code)
	default:
		why = refusalOf(f.step.send(f))
	}
	if why != "" {
		f.text.SetError(why)
		f.scroll.Refresh() // the words under a field take room
		return
	}
	f.written.Discard()
	f.shell.pop()
	f.page.done("")
}

// changed has a step that waits for its files wait for the person again, who writes something else now.
func (f *taskForm) changed() {
	if f.with != nil && f.shell.act.StepAttachments(f.keptAs()).Waits {
		f.shell.act.CancelSendStep(f.keptAs())
		f.showFiles()
	}
}

// cancel leaves the step unsent; what was written is there the next time.
func (f *taskForm) cancel() {
	f.shell.act.CancelSendStep(f.keptAs())
	f.shell.pop()
}

func refusalOf(code string) string {
	if code == "" {
		return ""
	}
	return words.Refusal(code)
}

// sendWithFiles sends the step once its files are there. The words stay on the device until then.
func (f *taskForm) sendWithFiles() (waits bool, code string) {
	act, text, name := f.shell.act, f.said(), f.keptAs()
	return act.SendStep(name, func(files []task.File) string {
		code := f.step.files(text, files)
		if code == "" {
			act.SaveDraft(name, "")
			mainthread.Do(f.gone)
		}
		return code
	})
}

// gone leaves the form of a step that went by itself.
func (f *taskForm) gone() {
	if f.shell.ctx.Err() == nil && f.shell.top() == view(f) && f.waited {
		f.written.Discard()
		f.shell.pop()
		f.page.done("")
	}
}
