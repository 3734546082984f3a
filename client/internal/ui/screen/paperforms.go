package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/protocol"
)

// ownFields are those that a form of the office's own may have, as they are written into its file.
const ownFields = "{{số}}, {{địa danh, ngày}}, {{trích yếu}}, {{thời gian bắt đầu}}, {{địa điểm}}, {{chủ tọa}}, {{thư ký}}, {{thành phần tham dự}}, {{chương trình}}, {{nội dung}}"

// formList is where the room's secretary gives the papers forms of the office's own, once for all meetings.
type formList struct {
	still
	shell  *Shell
	papers *paperList
	scroll *widget.Scroll
}

func (v *formList) model() any { return []any{v.papers.forms, words.Current()} }

func (v *formList) name() string { return words.T("papers.own") }

func (v *formList) draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(words.T("papers.own_help", ownFields), widget.StyleBody)}
	for _, paper := range protocol.ReportKinds() {
		objects = append(objects, v.row(paper))
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, listWidth, objects...), nil)
}

func (v *formList) row(paper string) fyne.CanvasObject {
	f, own := v.papers.form(paper)
	said, word, ways := words.T("papers.own_usual"), "papers.own_choose", []fyne.CanvasObject{}
	if own {
		said, word = dotted(f.Name, f.By, words.ShortDate(f.At.Local())), "papers.own_replace"
		ways = append(ways, widget.NewButton(words.T("papers.own_drop"), widget.Outlined, func() { v.shell.act.DeleteTemplate(paper, v.took) }).WithIcon(icons.Trash2))
	}
	choose := widget.NewButton(words.T(word), widget.Outlined, func() { v.choose(paper) }).WithIcon(icons.Upload)
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(words.T("papers.kind."+paper), widget.StyleHeading), widget.NewText(said, widget.StyleBody),
		widget.Flow(theme.Gap, append([]fyne.CanvasObject{choose}, ways...)...)))
}

func (v *formList) choose(paper string) {
	v.shell.options.Consoles.Pick(v.shell.window, func(files []preparing.File) {
		if len(files) > 0 {
			v.shell.act.SaveTemplate(paper, files[0].Name, files[0].Open, v.took)
		}
	})
}

// took tells what came of it, from any goroutine.
func (v *formList) took(code string) {
	mainthread.Do(func() {
		switch code {
		case "":
			v.papers.load()
		case protocol.CodeInvalid:
			v.shell.note.show(words.T("papers.own_none"))
		default:
			v.shell.refused(code)
		}
		v.shell.Update()
	})
}
