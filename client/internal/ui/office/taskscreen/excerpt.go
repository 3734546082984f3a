package taskscreen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/passageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/notesummary"
)

// excerptView shows the passage of a task as one person gets it. The form and the task's page both use it.
type excerptView struct {
	passage passageview.View
	model   excerptModel
	place   route.MarkedArea
}

type excerptModel struct {
	Passage passageview.Model
	Page    tasks.ExcerptPage
}

// load prepares the view of a reader, who is "" for an assignee without an account.
func (v *excerptView) load(env shell.Env, source task.Source, e task.Excerpt, reader meeting.PersonID) excerptModel {
	v.model.Page = env.Tasks.ExcerptPage(source, reader)
	at := meeting.PageRef{Document: source.Document, Version: source.Version, Page: source.Page}
	box := ink.Box{MinX: e.Box[0], MinY: e.Box[1], MaxX: e.Box[2], MaxY: e.Box[3]}
	page := notesummary.Page{PageRef: at, Hash: v.model.Page.Hash, Strokes: e.Strokes}

	v.place = route.MarkedArea{Meeting: source.Meeting, At: agenda.Position{Item: source.Item, Place: at}, Box: box}
	v.model.Passage = v.passage.Load(env, passageview.Mark{Meeting: source.Meeting, Item: source.Item, Page: page, Box: box})
	return v.model
}

// draw returns the passage below the name of its page, or says that there is none. controls follow if there is a page.
func (v *excerptView) draw(controls ...fyne.CanvasObject) fyne.CanvasObject {
	page := v.model.Page
	heading := display.JoinWithDots(page.Title, i18n.T("summary.page", v.place.At.Place.Page))
	switch {
	case page.IsLoading:
		heading = i18n.T("summary.not_loaded")
	case page.Hash == "":
		heading = i18n.T("task.excerpt.withheld")
	case page.HasLaterVersion:
		heading = display.JoinWithDots(heading, i18n.T("task.excerpt.old_version", v.place.At.Place.Version))
	}

	column := widget.Column(6, widget.NewText(heading, widget.StyleSecondary))
	column.Objects = append(column.Objects, v.passage.Objects(widget.StyleBody)...)
	refusal := v.model.Passage.Refusal
	if page.Hash != "" && len(controls) > 0 && (refusal == "" || refusal == meeting.Confidential) {
		column.Add(widget.NewWrappingRow(0, controls...))
	}
	return widget.NewPanel(column)
}

// maxOfferedRecipients is the number of people and units that the form offers without a menu.
const maxOfferedRecipients = 4

// passOnForm sends a mark to a person or a unit, as a task or for information ("bút phê").
type passOnForm struct {
	pane.PanelView
	shell.Env
	scroll  *widget.Scroll
	field   *input.TextField
	draft   tasks.TaskDraft
	excerpt excerptView

	choices   []tasks.Choice // the likely ones first
	chosen    int            // or -1
	mayAssign bool
}

type passOnModel struct {
	Excerpt          excerptModel
	Chosen           int
	DueDate          string
	IsForInformation bool
}

var _ = shell.Handle(openPassOnForm)

func openPassOnForm(env shell.Env, r route.PassOn) {
	v := &passOnForm{Env: env, scroll: pane.NewScroll()}
	v.draft, v.choices, v.chosen = env.Tasks.NewExcerptTask(r.Meeting, r.At, r.Strokes)
	v.mayAssign = !v.draft.IsForInformation
	v.field = input.NewTextArea(i18n.T("task.excerpt.words"), i18n.T("task.excerpt.hint"), 2)
	v.field.SetText(v.draft.Description)
	env.Shell.Push(v)
}

func (v *passOnForm) Title() string { return i18n.T("mark.pass_on") }

func (v *passOnForm) recipient() (p task.Party) {
	if v.chosen >= 0 {
		p = v.choices[v.chosen].Parties[0]
	}
	return p
}

func (v *passOnForm) Model() any {
	reader := v.recipient().Person
	if v.chosen < 0 {
		reader = v.Device.SessionView().Me.ID
	}
	excerpt := v.excerpt.load(v.Env, v.draft.Source, *v.draft.Excerpt, reader)
	return passOnModel{excerpt, v.chosen, v.draft.DueDate, v.draft.IsForInformation}
}

func (v *passOnForm) Draw() fyne.CanvasObject {
	objects := v.recipientFields()
	if v.mayAssign {
		kinds := []string{i18n.T("task.excerpt.as_task"), i18n.T("task.for_information")}
		objects = append(objects, input.NewChoice(kinds, slices.Index([]bool{false, true}, v.draft.IsForInformation), func(i int) {
			v.draft.IsForInformation = i == 1
			v.Shell.Update()
		}))
	} else {
		objects = append(objects, widget.NewText(i18n.T("task.excerpt.only_information"), widget.StyleSecondary))
	}

	label := i18n.T("task.excerpt.send")
	if !v.draft.IsForInformation {
		label = i18n.T("task.give_now")
		objects = append(objects, dueDateField(v.Env, v.draft.DueDate, false, func(due string) {
			v.draft.DueDate = due
			v.Shell.Update()
		}))
	}

	heading := i18n.T("task.excerpt.preview")
	if v.chosen >= 0 {
		heading = i18n.T("task.excerpt.preview_of", v.Tasks.PartyOf(v.recipient()).Name)
	}

	objects = append(objects, widget.NewText(heading, widget.StyleStrong), v.excerpt.draw(), v.field)
	return v.Shell.FormPage(v.scroll, objects, widget.NewButton(label, widget.ButtonFilled, v.submit).WithIcon(icons.Send))
}

// recipientFields offers the first choices with one tap each, and the others in a menu.
func (v *passOnForm) recipientFields() []fyne.CanvasObject {
	choose := func(i int) {
		v.chosen = i
		v.Shell.Update()
	}

	buttons := widget.NewWrappingRow(theme.Gap / 2)
	options := make([]input.MenuOption, len(v.choices))
	for i, c := range v.choices {
		options[i] = input.MenuOption{Label: c.Name, Detail: c.Detail}
		if i < maxOfferedRecipients || i == v.chosen {
			button := widget.NewButton(c.Name, widget.ButtonPlain, func() { choose(i) })
			if i == v.chosen {
				button.WithIcon(icons.Check).SetKind(widget.ButtonTinted)
			}
			buttons.Add(button)
		}
	}

	var others *widget.Button
	others = widget.NewButton(i18n.T("task.excerpt.others"), widget.ButtonPlain, func() {
		input.Menu{Options: options, OnPicked: choose}.ShowBelow(others)
	}).WithIcon(icons.ChevronDown)
	buttons.Add(others)
	return []fyne.CanvasObject{pane.WithLabelAbove("task.excerpt.to", buttons)}
}

func (v *passOnForm) submit() {
	draft := v.draft
	to := v.recipient()
	draft.Assignees = []task.Party{to}
	draft.Description = cmp.Or(strings.TrimSpace(v.field.Text()), v.Tasks.DefaultExcerptText(draft))
	sentKey := "task.given_to"
	if draft.IsForInformation {
		draft.DueDate = ""
		sentKey = "task.excerpt.sent"
	}

	switch {
	case v.chosen < 0:
		v.Shell.ShowToast(i18n.T("task.excerpt.choose"))
	case draft.IsForInformation && to.Person == "":
		v.Shell.ShowToast(i18n.T("task.excerpt.no_account"))
	default:
		_, err := v.Tasks.AssignTask(draft)
		v.Shell.ShowCommandResult(err)
		if err == nil {
			v.Shell.Pop()
			v.Shell.ShowSent(v.Agenda.Meetings().Status, sentKey, v.Tasks.PartyOf(to).Name)
		}
	}
}

// loadExcerpt keeps the meeting of the task's passage open, because the user gets the passage from its document.
func (v *taskPage) loadExcerpt(r tasks.TaskRow, origin tasks.Origin) excerptModel {
	if r.Excerpt == nil {
		return excerptModel{}
	}
	if origin.Meeting != "" && v.openedMeeting == "" && !v.Device.SessionView().Meetings[origin.Meeting].Exists() {
		v.openedMeeting = origin.Meeting
		v.Device.OpenMeeting(origin.Meeting)
	}
	return v.excerpt.load(v.Env, r.Source, *r.Excerpt, v.Device.SessionView().Me.ID)
}

func (v *taskPage) Close() {
	if v.openedMeeting != "" {
		v.Device.LeaveMeeting(v.openedMeeting)
	}
}

func (v *taskPage) excerptSection() []fyne.CanvasObject {
	if v.data.Row.Excerpt == nil {
		return nil
	}
	open := widget.NewButton(i18n.T("task.excerpt.open"), widget.ButtonPlain, v.openExcerpt)
	return []fyne.CanvasObject{v.excerpt.draw(open.WithIcon(icons.BookOpen))}
}

// openExcerpt frames the passage on its page, which does not have the sender's marks.
func (v *taskPage) openExcerpt() {
	to := v.excerpt.place
	if to.Frames = v.excerpt.passage.Lines(); len(to.Frames) == 0 { // the size of a confidential page is unknown here
		to.Frames = [][4]float64{{0, to.Box.MinY, to.Box.MaxX, to.Box.MaxY}}
	}
	v.Shell.Go(to)
}

// informationActions is availableActions for a passage that was passed on for information.
func (v *taskPage) informationActions() (actions, more []taskAction) {
	switch r := v.data.Row; {
	case r.IsFinished():
	case r.IsAssignee:
		accept := func() { v.showCommandResult(v.Device.SubmitTask(task.Accept{Ref: task.Ref{Task: v.id}})) }
		actions = []taskAction{{"task.read", icons.Check, accept}}
	default:
		more = []taskAction{{"task.do.withdraw", icons.X, v.newFormOpenHandler(withdrawTaskAction)}}
	}
	return actions, more
}
