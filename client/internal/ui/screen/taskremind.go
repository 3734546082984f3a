package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// reminding is one way to remind people of a task.
type reminding struct {
	word  string // key
	icon  icons.Name
	rules *task.ReminderRules
}

// remindings are those to choose from: the room's own first.
var remindings = []reminding{
	{"task.remind.usual", icons.Bell, nil},
	{"task.remind.often", icons.Bell, &task.ReminderRules{Before: []int{10, 5, 3, 2, 1, 0}, Late: 1, Escalate: 1, Wait: 1, Again: 1}},
	{"task.remind.last", icons.Bell, &task.ReminderRules{Before: []int{0}, Late: 1, Escalate: task.DefaultReminderRules.Escalate, Wait: task.DefaultReminderRules.Wait}},
	{"task.remind.never", icons.X, &task.ReminderRules{}},
}

// help says when that is.
func (r reminding) help() string {
	switch before := task.DefaultReminderRules.Before; {
	case r.rules == nil:
		return words.T("task.remind.usual_help", words.Number(before[0]), words.Number(before[1]))
	case len(r.rules.Before) > 1:
		return words.T("task.remind.often_help", words.Number(r.rules.Before[0]))
	case len(r.rules.Before) == 1:
		return words.T("task.remind.last_help")
	}
	return ""
}

// remindingOf is how people are reminded by these rules, "" where they are like none of those to choose from.
func remindingOf(rules *task.ReminderRules) string {
	for _, r := range remindings {
		if r.rules.Equal(rules) {
			return words.T(r.word)
		}
	}
	return ""
}

// taskRemind is where the giver says when people are reminded: a tap says it.
type taskRemind struct {
	still
	page   *taskPage
	scroll *widget.Scroll
}

func (v *taskPage) remind() { v.shell.push(&taskRemind{page: v, scroll: newScroll()}) }

func (v *taskRemind) name() string { return words.T("task.remind") }

func (v *taskRemind) model() any {
	r, _ := v.page.shell.act.Task(v.page.id)
	return []any{r.Rules, words.Current()}
}

func (v *taskRemind) draw() fyne.CanvasObject {
	s := v.page.shell
	now, _ := s.act.Task(v.page.id)
	objects := []fyne.CanvasObject{widget.NewText(taskTitle(now.Task), widget.StyleLead)}
	for _, r := range remindings {
		data := widget.CardData{Badge: widget.Badge{Icon: r.icon}, Title: words.T(r.word), Subtitle: r.help()}
		if r.rules.Equal(now.Rules) {
			data.Badge, data.Selected = widget.Badge{Done: true}, true
		}
		objects = append(objects, widget.NewCard(data, func() {
			code := s.act.SetTaskReminders(v.page.id, r.rules)
			if code == "" {
				s.pop()
			}
			v.page.done(code)
		}))
	}
	objects = append(objects, widget.NewText(words.T("task.remind.when"), widget.StyleSecondary))
	return widget.Frame(widget.NewTopBar(words.T("common.back"), s.pop, v.name()), body(v.scroll, listWidth, objects...), nil)
}
