package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// TaskOfficeActions are what only the server can tell of tasks: those of many people at once. done is called on any goroutine.
type TaskOfficeActions interface {
	// TaskStatistics count tasks by unit and month.
	TaskStatistics(look session.TaskFilter, done func(all []task.Stats, code string))
	// TaskCalendar is where a calendar program finds one's last days, "" for nowhere; renewed, it is another address.
	TaskCalendar(renew bool, done func(address, code string))
	RevokeTaskCalendar(done func(code string))
	TaskReport(form string, look session.TaskFilter, done func(data []byte, code string))
}

// boardWays lead from the tasks that somebody gave to what an office makes of them.
func (s *Shell) boardWays(over bool) (ways []fyne.CanvasObject) {
	ways = append(ways, widget.NewIconButton(icons.ChartColumn, words.T("task.figures"), func() { s.push(newTaskFigures(s)) }))
	if s.options.Consoles.Save != nil {
		ways = append(ways, widget.NewIconButton(icons.Download, words.T("common.save"), func() { s.push(&taskSave{shell: s, scroll: newScroll(), over: over}) }))
	}
	return ways
}

// taskSave saves a list of tasks: to be counted in, to be printed, or to be worked on.
type taskSave struct {
	still
	shell  *Shell
	scroll *widget.Scroll
	status agenda.Status
	over   bool // what is over is listed, too
}

func (v *taskSave) name() string { return words.T("task.save") }

func (v *taskSave) model() any {
	v.status = v.shell.act.Meetings().Status
	return []any{v.status, words.Current()}
}

func (v *taskSave) draw() fyne.CanvasObject {
	at := 0
	if v.over {
		at = 1
	}
	which := widget.NewChoice([]string{words.T("task.going"), words.T("task.with_over")}, at, func(i int) { v.over = i == 1 })
	var forms []fyne.CanvasObject
	for _, f := range []struct{ key, form string }{{"papers.excel", "xlsx"}, {"papers.pdf", "pdf"}, {"papers.word", "docx"}} {
		forms = append(forms, widget.NewButton(words.T(f.key), widget.Outlined, func() { v.save(f.form) }).WithIcon(icons.Download).WithHeight(widget.HeightLarge))
	}
	b := body(v.scroll, listWidth, which, widget.Flow(theme.Gap, forms...), widget.NewText(words.T("task.save_help"), widget.StyleSecondary))
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), widget.WithNotices(b, notices(v.shell.stateBanners(v.status))), nil)
}

func (v *taskSave) save(form string) {
	look := session.TaskFilter{IncludeFinished: v.over}
	v.shell.savePaper("danh-sach-viec."+form, func(done func([]byte, string)) { v.shell.act.TaskReport(form, look, done) }, func(code string) {
		if code != "" {
			v.shell.refused(code)
		}
		v.shell.Update()
	})
}
