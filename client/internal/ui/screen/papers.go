package screen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// paperFiles are the names under which the papers are kept.
var paperFiles = map[string]string{
	protocol.ReportMinutes: "bien-ban", protocol.ReportConclusions: "thong-bao-ket-luan", protocol.ReportResolution: "du-thao-nghi-quyet",
	protocol.ReportAttendance: "danh-sach-diem-danh", protocol.ReportInvitation: "giay-moi",
}

// papersCard leads those who run the meeting to what it leaves on paper, whenever it does not sit.
func (v *agendaPage) papersCard() fyne.CanvasObject {
	held := v.seen.Phase == meeting.Paused || v.seen.Phase == meeting.Adjourned || v.seen.Phase == meeting.Closed
	if !held || !v.seen.IsSecretary && !v.seen.IsChair || v.shell.options.Consoles.Save == nil {
		return nil
	}
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: words.T("papers.title"), Subtitle: words.T("papers.which"), Chevron: true},
		func() { v.shell.push(newPaperList(v.shell, v.id)) })
}

// paperList is the short list of them, each to be printed or to be worked on.
type paperList struct {
	still
	shell  *Shell
	id     string
	scroll *widget.Scroll
	seen   agenda.MeetingView
	forms  []protocol.ReportTemplate
}

func newPaperList(s *Shell, id string) *paperList {
	v := &paperList{shell: s, id: id, scroll: newScroll()}
	v.load()
	return v
}

type paperListModel struct {
	Title    string
	Items    []agenda.ItemRow
	Status   agenda.Status
	Forms    []protocol.ReportTemplate
	Language words.Language
}

func (v *paperList) model() any {
	v.seen = v.shell.act.Meeting(v.id)
	return paperListModel{v.seen.Title, v.seen.Items, v.seen.Status, v.forms, words.Current()}
}

func (v *paperList) name() string { return words.T("papers.title") }

func (v *paperList) draw() fyne.CanvasObject {
	objects := append(v.shell.stateBanners(v.seen.Status), widget.NewText(v.seen.Title, widget.StyleHeading), widget.NewText(words.T("papers.help"), widget.StyleSecondary))
	for _, paper := range protocol.ReportKinds() {
		objects = append(objects, v.row(words.T("papers.kind."+paper), paper, ""))
		if paper != protocol.ReportMinutes {
			continue
		}
		for _, i := range v.seen.Items { // what not everybody may know has minutes of its own
			if i.Restricted && i.Readable {
				objects = append(objects, v.row(words.T("papers.apart", i.Number, i.Title), paper, i.ID))
			}
		}
	}
	if v.shell.act.Meetings().CanCreate && v.shell.options.Consoles.Pick != nil {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: words.T("papers.own"), Subtitle: words.T("papers.own_what"), Chevron: true},
			func() { v.shell.push(&formList{shell: v.shell, papers: v, scroll: newScroll()}) }))
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, listWidth, objects...), nil)
}

// load asks which forms the office has of its own. Without an answer the usual ones are there.
func (v *paperList) load() {
	v.shell.act.Templates(v.id, func(forms []protocol.ReportTemplate, _ string) {
		mainthread.Do(func() {
			v.forms = forms
			v.shell.Update()
		})
	})
}

// form is the office's own form of a paper.
func (v *paperList) form(paper string) (protocol.ReportTemplate, bool) {
	at := slices.IndexFunc(v.forms, func(f protocol.ReportTemplate) bool { return f.Report == paper })
	if at < 0 {
		return protocol.ReportTemplate{}, false
	}
	return v.forms[at], true
}

func (v *paperList) row(title, paper string, item meeting.ItemID) fyne.CanvasObject {
	get := func(key, form string) fyne.CanvasObject {
		return widget.NewButton(words.T(key), widget.Outlined, func() { v.keep(paper, form, item) }).WithIcon(icons.Download)
	}
	look := "approving.look"
	if v.seen.IsSecretary {
		look = "papers.open"
	}
	read := widget.NewButton(words.T(look), widget.Outlined, func() { v.shell.push(newPaperText(v, paper, item, title)) }).WithIcon(icons.Pencil)
	ways := []fyne.CanvasObject{read, get("papers.pdf", "pdf"), get("papers.word", "docx")}
	if _, own := v.form(paper); own {
		ways = append(ways, get("papers.word_own", session.FormatCustomTemplate))
	}
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(title, widget.StyleHeading), widget.Flow(theme.Gap, ways...)))
}

func (v *paperList) keep(paper, form string, item meeting.ItemID) {
	kind := form
	if form == session.FormatCustomTemplate {
		kind = "docx"
	}
	v.shell.savePaper(paperFiles[paper]+"."+kind, func(done func([]byte, string)) { v.shell.act.GeneratedDocument(v.id, paper, form, item, done) }, func(code string) {
		if code != "" {
			v.shell.refused(code)
		}
		v.shell.Update()
	})
}
