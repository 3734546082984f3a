package taskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// tasksFromConclusion holds the suggested and the assigned tasks that come from the conclusion of an item.
type tasksFromConclusion struct {
	BlankDraft     tasks.TaskDraft   // template for a task that is not in the text
	SuggestedTasks []tasks.TaskDraft // tasks parsed from the text
	AssignedTasks  []tasks.TaskRow
	People         []device.PersonRow
	CanAssign      bool
	HasOutdated    bool
}

// ConclusionSection returns the suggested and assigned tasks of an item's conclusion. revision is 0 if there is no
// conclusion yet.
func ConclusionSection(env shell.Env, meetingID string, item meeting.ItemID, revision int) display.Section {
	set := loadConclusionTasks(env, meetingID, item, revision)
	return display.Section{Model: set, Draw: func() []fyne.CanvasObject { return conclusionTaskCards(env, set) }}
}

// LacksTasks reports whether an item's conclusion gives tasks that are not assigned yet, and the user may assign them.
func LacksTasks(env shell.Env, meetingID string, item meeting.ItemID) bool {
	if !env.Tasks.CanAssignTasks() {
		return false
	}
	_, isLoaded := env.Tasks.MeetingTasks(meetingID)
	return isLoaded && env.Tasks.HasUnassignedTasks(meetingID, item)
}

// hasOutdatedTasks reports whether a task of an item disagrees with its sentence in the conclusion, and the user may assign tasks.
func hasOutdatedTasks(env shell.Env, meetingID string, item meeting.ItemID) bool {
	return env.Tasks.CanAssignTasks() && env.Tasks.HasOutdatedTasks(meetingID, item)
}

func loadConclusionTasks(env shell.Env, meetingID string, item meeting.ItemID, revision int) (set tasksFromConclusion) {
	if revision == 0 {
		return set
	}

	b := env.Tasks.Board()
	g := env.Tasks.TaskAssignOptions()

	var others []tasks.TaskRow
	if g.CanAssign {
		others, _ = env.Tasks.MeetingTasks(meetingID)
	}

	for _, r := range slices.Concat(b.AssignedByUser, b.AssignedToUser, others) {
		if r.Source.Meeting == meetingID && r.Source.Item == item && r.IsOfMeeting() {
			set.AssignedTasks = append(set.AssignedTasks, r)
		}
	}

	if g.CanAssign {
		set.CanAssign = true
		set.People = g.People
		set.SuggestedTasks = env.Tasks.SuggestConclusionTasks(meetingID, item)
		set.BlankDraft = env.Tasks.NewItemTask(meetingID, item)
		set.HasOutdated = hasOutdatedTasks(env, meetingID, item)
	}

	return set
}

// conclusionTaskCards returns cards for the tasks that a conclusion suggests and for those already assigned.
func conclusionTaskCards(env shell.Env, set tasksFromConclusion) (out []fyne.CanvasObject) {
	if !set.CanAssign && len(set.AssignedTasks) == 0 {
		return nil
	}

	heading := widget.NewText(i18n.T("task.from_conclusion"), widget.StyleHeading)
	out = append(out, widget.WithPadding(0, 8, heading))
	if set.HasOutdated {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("task.outdated"), "", nil))
	}

	for _, w := range set.SuggestedTasks {
		lead := ""
		if at := slices.IndexFunc(set.People, func(p device.PersonRow) bool { return p.ID == w.Assignee }); at >= 0 {
			lead = set.People[at].Name
		}

		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.Plus},
			Title:       display.Truncate(w.Description, maxTaskTitleRunes),
			Subtitle:    display.JoinWithDots(lead, dueText(w.DueDate)),
			ShowChevron: true,
		}

		out = append(out, widget.NewCard(data, func() { openAssignTaskForm(env, w) }))
	}

	for _, r := range tasks.JoinGroups(set.AssignedTasks) {
		out = append(out, TaskCard(env, r))
	}

	if set.CanAssign {
		out = append(out, widget.NewWrappingRow(
			theme.Gap,
			widget.NewButton(i18n.T("task.give_other"), widget.ButtonTinted, func() { openAssignTaskForm(env, set.BlankDraft) }).
				WithIcon(icons.Plus),
		))
	}

	return out
}

func dueText(due string) string {
	if due == "" {
		return i18n.T("task.no_due")
	}
	return i18n.T("task.due", display.FormatDueDate(due))
}

// conclusionText returns the current conclusion of the item that the task comes from.
func (v *taskPage) conclusionText() string {
	for _, i := range v.Agenda.Meeting(v.data.Row.Source.Meeting).Items {
		if i.ID == v.data.Row.Source.Item {
			return i.Conclusion.Text
		}
	}
	return ""
}

func (v *taskPage) reviseAction() taskAction {
	return taskAction{
		labelTranslationKey: "task.revise",
		icon:                icons.Pencil,
		run:                 func() { openAssignTaskForm(v.Env, v.Tasks.RevisionOf(v.data.Row.Task)) },
	}
}
