package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// templatePlaceholders lists the placeholders that a custom DOCX template may contain.
const templatePlaceholders = "{{số}}, {{địa danh, ngày}}, {{trích yếu}}, {{thời gian bắt đầu}}, {{địa điểm}}, {{chủ tọa}}, {{thư ký}}, {{thành phần tham dự}}, {{chương trình}}, {{nội dung}}"

// templatesPage is the screen on which a secretary manages the custom document templates, which apply to all meetings.
type templatesPage struct {
	baseView
	shell  *Shell
	papers *reportsPage
	scroll *widget.Scroll
}

func (v *templatesPage) model() any { return []any{v.papers.templates, i18n.Current()} }

func (v *templatesPage) name() string { return i18n.T("papers.own") }

func (v *templatesPage) draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("papers.own_help", templatePlaceholders), widget.StyleBody)}
	for _, paper := range protocol.ReportKinds() {
		objects = append(objects, v.row(paper))
	}
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, listWidth, objects...), nil)
}

func (v *templatesPage) row(paper string) fyne.CanvasObject {
	f, own := v.papers.customTemplate(paper)
	said, word, actions := i18n.T("papers.own_usual"), "papers.own_choose", []fyne.CanvasObject{}
	if own {
		said, word = joinWithDots(f.Name, f.By, i18n.ShortDate(f.At.Local())), "papers.own_replace"
		actions = append(actions, widget.NewButton(i18n.T("papers.own_drop"), widget.Outlined, func() { v.shell.actions.DeleteTemplate(paper, v.handleResult) }).WithIcon(icons.Trash2))
	}
	choose := widget.NewButton(i18n.T(word), widget.Outlined, func() { v.choose(paper) }).WithIcon(icons.Upload)
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(i18n.T("papers.kind."+paper), widget.StyleHeading), widget.NewText(said, widget.StyleBody),
		widget.Flow(theme.Gap, append([]fyne.CanvasObject{choose}, actions...)...)))
}

func (v *templatesPage) choose(paper string) {
	v.shell.options.Consoles.Pick(v.shell.window, func(files []admin.File) {
		if len(files) > 0 {
			v.shell.actions.SaveTemplate(paper, files[0].Name, files[0].Open, v.handleResult)
		}
	})
}

// handleResult shows the result of a template change. It is safe to call from any goroutine.
func (v *templatesPage) handleResult(code string) {
	mainthread.Do(func() {
		switch code {
		case "":
			v.papers.loadTemplates()
		case protocol.CodeInvalid:
			v.shell.toast.show(i18n.T("papers.own_none"))
		default:
			v.shell.showResult(code)
		}
		v.shell.Update()
	})
}
