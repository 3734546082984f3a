package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/task"
)

// TaskReportActions covers the task statistics, calendar feed and exports, which only the server can provide. done may
// be called on any goroutine.
type TaskReportActions interface {
	// TaskStatistics counts tasks by unit and month.
	TaskStatistics(look session.TaskFilter, done func(all []task.Stats, code string))
	// TaskCalendar fetches the URL of the user's calendar feed, or "" if there is none. If renew is true, the server
	// creates a new URL.
	TaskCalendar(renew bool, done func(address, code string))
	RevokeTaskCalendar(done func(code string))
	TaskReport(form string, look session.TaskFilter, done func(data []byte, code string))
}

// taskReportButtons returns the statistics and export buttons of the task board.
func (s *Shell) taskReportButtons(over bool) (actions []fyne.CanvasObject) {
	actions = append(actions, widget.NewIconButton(icons.ChartColumn, i18n.T("task.figures"), func() { s.push(newTaskStatsPage(s)) }))
	if s.options.Consoles.Save != nil {
		actions = append(actions, widget.NewIconButton(icons.Download, i18n.T("common.save"), func() { s.push(&taskExportPage{shell: s, scroll: newScroll(), includeClosed: over}) }))
	}
	return actions
}

// taskExportPage is the screen for exporting the task list as XLSX, PDF or DOCX.
type taskExportPage struct {
	baseView
	shell         *Shell
	scroll        *widget.Scroll
	status        agenda.Status
	includeClosed bool
}

func (v *taskExportPage) name() string { return i18n.T("task.save") }

func (v *taskExportPage) model() any {
	v.status = v.shell.actions.Meetings().Status
	return []any{v.status, i18n.Current()}
}

func (v *taskExportPage) draw() fyne.CanvasObject {
	at := 0
	if v.includeClosed {
		at = 1
	}
	which := input.NewChoice([]string{i18n.T("task.going"), i18n.T("task.with_over")}, at, func(i int) { v.includeClosed = i == 1 })
	var forms []fyne.CanvasObject
	for _, f := range []struct{ key, form string }{{"papers.excel", "xlsx"}, {"papers.pdf", "pdf"}, {"papers.word", "docx"}} {
		forms = append(forms, widget.NewButton(i18n.T(f.key), widget.Outlined, func() { v.save(f.form) }).WithIcon(icons.Download).WithHeight(widget.HeightLarge))
	}
	b := scrollBody(v.scroll, listWidth, which, widget.Flow(theme.Gap, forms...), widget.NewText(i18n.T("task.save_help"), widget.StyleSecondary))
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), widget.WithNotices(b, bannerStack(v.shell.statusBanners(v.status))), nil)
}

func (v *taskExportPage) save(form string) {
	look := session.TaskFilter{IncludeFinished: v.includeClosed}
	v.shell.saveGeneratedFile("danh-sach-viec."+form, func(done func([]byte, string)) { v.shell.actions.TaskReport(form, look, done) }, func(code string) {
		if code != "" {
			v.shell.showResult(code)
		}
		v.shell.Update()
	})
}
