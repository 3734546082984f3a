package screen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// paperText is a paper of the meeting as it will be printed, in one column. A tap on a paragraph changes it.
type paperText struct {
	still
	shell  *Shell
	list   *paperList
	paper  string
	item   meeting.ItemID
	title  string
	scroll *widget.Scroll
	text   protocol.ReportText
	stand  int // counts what came: 0 while nothing has
	code   string
	from   int // the first passage that is shown
}

// passagesAtOnce are in the column together; of a longer paper the next ones are a tap away.
const passagesAtOnce = 150

func newPaperText(list *paperList, paper string, item meeting.ItemID, title string) *paperText {
	v := &paperText{shell: list.shell, list: list, paper: paper, item: item, title: title, scroll: newScroll()}
	v.load()
	return v
}

func (v *paperText) load() { v.reload(func() {}) }

// reload fetches the text anew, and goes on when it has come or failed.
func (v *paperText) reload(then func()) {
	v.code = ""
	v.shell.act.GeneratedText(v.list.id, v.paper, v.item, func(t protocol.ReportText, code string) {
		mainthread.Do(func() {
			v.took(t, code)
			then()
		})
	})
}

// took shows a text that has come, or why none has.
func (v *paperText) took(t protocol.ReportText, code string) {
	if v.code = code; code == "" {
		v.text = t
		v.stand++
	}
	v.shell.Update()
}

func (v *paperText) model() any {
	return []any{v.stand, v.code, v.from, v.list.forms, words.Current()}
}

func (v *paperText) name() string { return v.title }

func (v *paperText) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name())
	switch {
	case v.code != "":
		again := widget.NewButton(words.T("common.retry"), widget.Outlined, func() { v.load(); v.shell.redraw() }).WithIcon(icons.RefreshCw)
		return widget.Frame(top, body(v.scroll, listWidth, widget.EmptyState(icons.CloudOff, words.T("papers.text_failed"), words.Refusal(v.code), again)), nil)
	case v.stand == 0:
		return widget.Frame(top, widget.EmptyState(icons.FileText, words.T("common.loading"), "", nil), nil)
	}
	var objects []fyne.CanvasObject
	if v.text.MayChange {
		objects = append(objects, widget.NewText(words.T("papers.tap"), widget.StyleSecondary))
	}
	all := v.text.Passages
	to := min(v.from+passagesAtOnce, len(all))
	lines := make([]fyne.CanvasObject, 0, to-v.from)
	for _, p := range all[v.from:to] {
		lines = append(lines, v.passage(p))
	}
	objects = append(objects, widget.NewPanel(widget.Column(0, lines...)))
	if len(all) > passagesAtOnce {
		objects = append(objects, v.turning(to))
	}
	objects, ways := append(objects, v.gone()...), v.ways()
	if v.shell.tiny() { // a foot would leave nothing of the text
		return widget.Frame(top, body(v.scroll, listWidth, append(objects, widget.Flow(theme.Gap, ways...))...), nil)
	}
	return widget.Frame(top, body(v.scroll, listWidth, objects...), widget.Column(0, widget.Divider(), widget.Inset(16, 10, widget.Flow(theme.Gap, ways...))))
}

// turning leads through the parts of a long paper.
func (v *paperText) turning(to int) fyne.CanvasObject {
	turn := func(key string, icon icons.Name, from int) fyne.CanvasObject {
		b := widget.NewButton(words.T(key), widget.Outlined, func() {
			v.from = from
			v.shell.redraw()
			v.scroll.ScrollToTop()
		}).WithIcon(icon)
		b.SetEnabled(from >= 0 && from < len(v.text.Passages))
		return b
	}
	return widget.Flow(theme.Gap, widget.NewText(words.T("list.part", v.from+1, to, len(v.text.Passages)), widget.StyleStrong),
		turn("list.before", icons.ChevronLeft, v.from-passagesAtOnce), turn("list.next", icons.ChevronRight, v.from+passagesAtOnce))
}

// inTypeOf is how a passage is set.
func inTypeOf(as string) widget.Style {
	switch as {
	case "title", "issuer", "signed":
		return widget.StyleStrong.Centered()
	case "number", "when", "centered":
		return widget.StyleBody.Centered()
	case "heading", "subheading":
		return widget.StyleStrong
	case "recipients":
		return widget.StyleSecondary
	}
	return widget.StyleBody
}

// unwritten stands where a hand is to write.
const unwritten = "………………………………"

func (v *paperText) passage(p protocol.Passage) fyne.CanvasObject {
	text, style, note := cmp.Or(p.Text, unwritten), inTypeOf(p.Style), ""
	switch { // as it is printed
	case p.Style == "number":
		text = "Số: " + text
	case p.Style == "recipients" && p.Text != "":
		text = "Nơi nhận:\n- " + strings.ReplaceAll(text, "\n", "\n- ")
	}
	if !p.At.IsZero() {
		note = words.T("papers.changed", cmp.Or(p.By, "?"), words.Clock(p.At.Local()), words.ShortDate(p.At.Local()))
		if p.Text == "" {
			text, note, style = p.Source, words.T("papers.left_out")+" · "+note, style.Colored(theme.Secondary)
		}
		if p.SourceChanged {
			note = words.T("papers.news") + " · " + note
		}
	}
	if !v.text.MayChange {
		return widget.NewPassage(text, style, note, nil)
	}
	return widget.NewPassage(text, style, note, func() { v.shell.push(newPassagePage(v, p)) })
}

// gone are changed passages whose place the meeting has no more: their words are not lost, and not in the paper.
func (v *paperText) gone() (out []fyne.CanvasObject) {
	if len(v.text.Orphaned) == 0 {
		return nil
	}
	out = append(out, widget.NewText(words.T("papers.gone"), widget.StyleHeading), widget.NewText(words.T("papers.gone_help"), widget.StyleSecondary))
	for _, p := range v.text.Orphaned {
		objects := []fyne.CanvasObject{widget.NewText(p.Text, widget.StyleBody)}
		if v.text.MayChange {
			objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(words.T("papers.forget"), widget.Outlined, func() {
				v.change(protocol.PassageChange{ID: p.ID, Undo: true}, v.shell.refused)
			}).WithIcon(icons.Trash2)))
		}
		out = append(out, widget.NewPanel(widget.Column(theme.Gap, objects...)))
	}
	return out
}

// change sends a change; done is told on the main goroutine what came of it, after the text has followed.
func (v *paperText) change(c protocol.PassageChange, done func(code string)) {
	v.shell.act.EditGeneratedText(v.list.id, v.paper, v.item, c, func(t protocol.ReportText, code string) {
		mainthread.Do(func() {
			if code == "" {
				v.took(t, "")
			}
			done(code)
		})
	})
}

// ways take the paper along, with all that is written here.
func (v *paperText) ways() []fyne.CanvasObject {
	get := func(key, form string, kind widget.ButtonKind) fyne.CanvasObject {
		return widget.NewButton(words.T(key), kind, func() { v.list.keep(v.paper, form, v.item) }).WithIcon(icons.Download)
	}
	ways := []fyne.CanvasObject{get("papers.pdf", "pdf", widget.Filled), get("papers.word", "docx", widget.Outlined)}
	if slices.ContainsFunc(v.list.forms, func(f protocol.ReportTemplate) bool { return f.Report == v.paper }) {
		ways = append(ways, get("papers.word_own", session.FormatCustomTemplate, widget.Outlined))
	}
	return ways
}
