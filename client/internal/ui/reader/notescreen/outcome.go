package notescreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/notesummary"
)

// givenTask is what has become of a task that the user gave on an agenda item.
type givenTask struct {
	id                     task.ID
	title, details, result string
	state                  string // translation key
	kind                   widget.ChipKind
}

// loadGivenTasks returns the tasks that the user gave in the list's meeting, by item.
func (l *list) loadGivenTasks() map[meeting.ItemID][]givenTask {
	out := map[meeting.ItemID][]givenTask{}
	for _, r := range l.Tasks.Board().AssignedByUser {
		if r.Source.Meeting != l.meetingID || r.Parent != "" || r.Repeat.Period > 0 || r.Assigner.Person != l.Device.SessionView().Me.ID {
			continue
		}

		t := givenTask{id: r.ID, details: l.Tasks.PartyOf(r.Assignee).Label()}
		t.title, _, _ = strings.Cut(r.Description, "\n")
		t.state, t.kind = stateOfTask(r)
		if r.Due != "" {
			t.details = display.JoinWithDots(t.details, i18n.T("task.due", display.FormatDueDate(r.Due)))
		}
		if !r.CompletedAt().IsZero() {
			t.result = display.Truncate(r.Result.Text, 300)
		}
		out[r.Source.Item] = append(out[r.Source.Item], t)
	}
	return out
}

func stateOfTask(r tasks.TaskRow) (key string, kind widget.ChipKind) {
	switch {
	case r.HasUnsentCommand:
		return "state.unsent", widget.ChipOffline
	case r.State == task.Withdrawn:
		return "task.withdrawn", widget.ChipNeutral
	case r.IsForInformation && r.State == task.Confirmed:
		return "task.read", widget.ChipPositive
	case r.IsForInformation:
		return "task.for_information", widget.ChipNeutral
	case r.State == task.Confirmed:
		return "task.confirmed", widget.ChipPositive
	case r.State == task.Submitted:
		return "task.handed_in", widget.ChipWaiting
	case r.Overdue:
		return "summary.task_late", widget.ChipNegative
	case r.State == task.Open:
		return "summary.task_given", widget.ChipNeutral
	}
	return "task.going", widget.ChipNeutral
}

// buildOutcome returns an item's conclusion, and the tasks that the user gave on it.
func (l *list) buildOutcome(item notesummary.Item) (out []fyne.CanvasObject) {
	if item.Conclusion != "" {
		words := pane.Paragraphs(item.Conclusion, widget.StyleBody)
		out = append(out, widget.NewPanel(widget.Column(2, secondary("summary.conclusion"), words)))
	}

	for _, t := range l.model.tasks[item.ID] {
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.Send},
			Title:       t.title,
			ClampsTitle: true,
			Subtitle:    i18n.Join("\n", t.details, t.result),
			Chips:       []*widget.Chip{widget.NewChip(i18n.T(t.state), t.kind)},
			ChipsBelow:  true,
			ShowChevron: true,
		}
		out = append(out, widget.NewCard(data, func() { l.Shell.Go(route.Task{ID: t.id}) }))
	}
	return out
}
