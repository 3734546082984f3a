package taskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/task"
)

// reminderPreset is a predefined reminder schedule for a task.
type reminderPreset struct {
	labelTranslationKey string
	icon                icons.Name
	rules               *task.ReminderRules
}

// reminderPresets lists the selectable schedules. The first is the room's default.
var reminderPresets = []reminderPreset{
	{"task.remind.usual", icons.Bell, nil},
	{"task.remind.often", icons.Bell, &task.ReminderRules{
		Before:   []int{10, 5, 3, 2, 1, 0},
		Late:     1,
		Escalate: 1,
		Wait:     1,
		Again:    1,
	}},
	{"task.remind.last", icons.Bell, &task.ReminderRules{
		Before:   []int{0},
		Late:     1,
		Escalate: task.DefaultReminderRules.Escalate,
		Wait:     task.DefaultReminderRules.Wait,
	}},
	{"task.remind.never", icons.X, &task.ReminderRules{}},
}

// description describes when the reminders are sent.
func (r reminderPreset) description() string {
	switch before := task.DefaultReminderRules.Before; {
	case r.rules == nil:
		return i18n.T("task.remind.usual_help", i18n.FormatNumber(before[0]), i18n.FormatNumber(before[1]))
	case len(r.rules.Before) > 1:
		return i18n.T("task.remind.often_help", i18n.FormatNumber(r.rules.Before[0]))
	case len(r.rules.Before) == 1:
		return i18n.T("task.remind.last_help")
	}

	return ""
}

// reminderPresetLabel returns the label of the preset that equals rules, or "" if none does.
func reminderPresetLabel(rules *task.ReminderRules) string {
	for _, r := range reminderPresets {
		if r.rules.Equal(rules) {
			return i18n.T(r.labelTranslationKey)
		}
	}
	return ""
}

// reminderPage is the screen on which the assigner chooses the reminder schedule.
type reminderPage struct {
	pane.PanelView
	page   *taskPage
	model  reminderModel
	scroll *widget.Scroll
}

type reminderModel struct {
	title string
	rules *task.ReminderRules
}

func (v *taskPage) openReminders() { v.Shell.Push(&reminderPage{page: v, scroll: pane.NewScroll()}) }

func (v *reminderPage) Title() string { return i18n.T("task.remind") }

func (v *reminderPage) Model() any {
	r, _ := v.page.Tasks.Task(v.page.id)
	v.model = reminderModel{title: taskTitle(r.Task), rules: r.Rules}
	return v.model
}

func (v *reminderPage) Draw() fyne.CanvasObject {
	env := v.page.Env
	objects := []fyne.CanvasObject{widget.NewText(v.model.title, widget.StyleCardTitle)}
	for _, r := range reminderPresets {
		data := widget.CardData{Badge: widget.Badge{Icon: r.icon}, Title: i18n.T(r.labelTranslationKey), Subtitle: r.description()}
		if r.rules.Equal(v.model.rules) {
			data.Badge = widget.Badge{ShowsCheckMark: true}
			data.Selected = true
		}

		objects = append(objects, widget.NewCard(data, func() {
			err := env.Device.SubmitTask(task.SetReminders{Ref: task.Ref{Task: v.page.id}, Rules: r.rules})
			if err == nil {
				env.Shell.Pop()
			}
			v.page.showCommandResult(err)
		}))
	}

	objects = append(objects, widget.NewText(i18n.T("task.remind.when"), widget.StyleSecondary))
	return env.Shell.ColumnPage(v.Title(), v.scroll, pane.ListWidth, objects...)
}
