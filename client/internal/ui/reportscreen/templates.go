package reportscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// templatePlaceholders lists the placeholders that a custom DOCX template may contain.
const templatePlaceholders = "{{số}}, {{địa danh, ngày}}, {{trích yếu}}, {{thời gian bắt đầu}}, {{địa điểm}}, {{chủ tọa}}, {{thư ký}}, {{thành phần tham dự}}, {{chương trình}}, {{nội dung}}"

// templatesPage is the screen on which a secretary manages the custom document templates, which apply to all meetings.
type templatesPage struct {
	shell.BaseView
	*Area
	reports *reportsPage
	scroll  *widget.Scroll
}

func (v *templatesPage) Model() any { return []any{v.reports.templates, i18n.CurrentLanguage()} }

func (v *templatesPage) Title() string { return i18n.T("papers.own") }

func (v *templatesPage) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("papers.own_help", templatePlaceholders), widget.StyleBody)}
	for _, report := range protocol.ReportKinds() {
		objects = append(objects, v.buildTemplateRow(report))
	}
	return widget.NewTopMiddleBottomLayout(widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title()), pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}

func (v *templatesPage) buildTemplateRow(kind string) fyne.CanvasObject {
	f, own := v.reports.customTemplate(kind)
	caption, word, actions := i18n.T("papers.own_usual"), "papers.own_choose", []fyne.CanvasObject{}
	if own {
		caption, word = display.JoinWithDots(f.Name, f.UploaderName, i18n.FormatShortDate(f.UploadedAt.Local())), "papers.own_replace"
		actions = append(actions, widget.NewButton(i18n.T("papers.own_drop"), widget.ButtonOutlined, func() { v.Reports.DeleteTemplate(kind, v.showTemplateChangeResult) }).WithIcon(icons.Trash2))
	}
	choose := widget.NewButton(i18n.T(word), widget.ButtonOutlined, func() { v.chooseTemplateFile(kind) }).WithIcon(icons.Upload)
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(i18n.T("papers.kind."+kind), widget.StyleHeading), widget.NewText(caption, widget.StyleBody),
		widget.NewWrappingRow(theme.Gap, append([]fyne.CanvasObject{choose}, actions...)...)))
}

func (v *templatesPage) chooseTemplateFile(kind string) {
	v.Shell.Options.PickFiles(v.Shell.Window, func(files []admin.File) {
		if len(files) > 0 {
			v.Reports.SaveTemplate(kind, files[0].Name, files[0].Open, v.showTemplateChangeResult)
		}
	})
}

// showTemplateChangeResult shows the result of a template change. It is safe to call from any goroutine.
func (v *templatesPage) showTemplateChangeResult(err error) {
	mainthread.Do(func() {
		switch device.ErrorCode(err) {
		case "":
			v.reports.loadTemplates()
		case protocol.CodeInvalid:
			v.Shell.ShowToast(i18n.T("papers.own_none"))
		default:
			v.Shell.ShowCommandResult(err)
		}
		v.Shell.Update()
	})
}
