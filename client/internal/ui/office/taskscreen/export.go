package taskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// taskExportPage is the screen for exporting the task list as XLSX, PDF or DOCX.
type taskExportPage struct {
	pane.PanelView
	shell.Env
	scroll        *widget.Scroll
	status        agenda.Status
	includeClosed bool
}

func (v *taskExportPage) Title() string { return i18n.T("task.save") }

func (v *taskExportPage) Model() any {
	v.status = v.Agenda.Meetings().Status
	return v.status
}

func (v *taskExportPage) Draw() fyne.CanvasObject {
	at := 0
	if v.includeClosed {
		at = 1
	}

	which := input.NewChoice([]string{i18n.T("task.going"), i18n.T("task.with_over")}, at, func(i int) { v.includeClosed = i == 1 })
	var forms []fyne.CanvasObject
	for _, f := range []struct{ key, form string }{{"official.excel", "xlsx"}, {"official.pdf", "pdf"}, {"official.word", "docx"}} {
		forms = append(forms,
			widget.NewButton(i18n.T(f.key), widget.ButtonTinted, func() { v.save(f.form) }).
				WithIcon(icons.Download).
				WithHeight(widget.ButtonHeightLarge),
		)
	}

	b := pane.FillScrollWithColumn(
		v.scroll,
		pane.ListWidth,
		which,
		widget.NewWrappingRow(theme.Gap, forms...),
		widget.NewText(i18n.T("task.save_help"), widget.StyleSecondary),
	)

	return widget.NewTopMiddleBottomLayout(
		v.Shell.Header(widget.PageHeader{Title: v.Title()}),
		widget.WithNotices(b, pane.BannerStack(v.Shell.StatusBanners(v.status))),
		nil,
	)
}

func (v *taskExportPage) save(format string) {
	v.Shell.Download(protocol.ExportTasks.At().Query("format", format).Flag("finished", v.includeClosed), "danh-sach-viec."+format)
}
