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

func (a *Area) loadConclusionTasks(meetingID string, item meeting.ItemID, revision int) (set tasksFromConclusion) {
	if revision == 0 {
		return set
	}

	b := a.Tasks.Board()
	g := a.Assign.TaskAssignOptions()

	var others []tasks.TaskRow
	if g.CanAssign {
		others, _ = a.Tasks.MeetingTasks(meetingID)
	}

	for _, r := range slices.Concat(b.AssignedByUser, b.AssignedToUser, others) {
		if r.Source.Meeting == meetingID && r.Source.Item == item {
			set.AssignedTasks = append(set.AssignedTasks, r)
		}
	}

	if g.CanAssign {
		set.CanAssign = true
		set.People = g.People
		set.SuggestedTasks = a.Assign.SuggestConclusionTasks(meetingID, item)
		set.BlankDraft = a.Assign.NewConclusionTask(meetingID, item)
		set.HasOutdated = a.HasOutdatedTasks(meetingID, item)
	}

	return set
}

// conclusionTaskCards returns cards for the tasks that a conclusion suggests and for those already assigned.
func (a *Area) conclusionTaskCards(set tasksFromConclusion) (out []fyne.CanvasObject) {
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
		due := i18n.T("task.no_due")
		if at := slices.IndexFunc(set.People, func(p device.PersonRow) bool { return p.ID == w.Assignee }); at >= 0 {
			lead = set.People[at].Name
		}
		if w.DueDate != "" {
			due = i18n.T("task.due", display.FormatDueDate(w.DueDate))
		}

		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.Plus},
			Title:       display.Truncate(w.Description, maxTaskTitleRunes),
			Subtitle:    display.JoinWithDots(lead, due),
			ShowChevron: true,
		}

		out = append(out, widget.NewCard(data, func() { a.openAssignTaskForm(w) }))
	}

	for _, r := range set.AssignedTasks {
		out = append(out, a.TaskCard(r))
	}

	if set.CanAssign {
		out = append(out, widget.NewWrappingRow(
			theme.Gap,
			widget.NewButton(i18n.T("task.give_other"), widget.ButtonTinted, func() { a.openAssignTaskForm(set.BlankDraft) }).
				WithIcon(icons.Plus),
		))
	}

	return out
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
		run:                 func() { v.openAssignTaskForm(v.Assign.RevisionOf(v.data.Row.Task)) },
	}
}
