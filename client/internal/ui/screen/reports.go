package screen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// reportFileNames maps each kind of generated document to its file name without extension.
var reportFileNames = map[string]string{
	protocol.ReportMinutes: "bien-ban", protocol.ReportConclusions: "thong-bao-ket-luan", protocol.ReportResolution: "du-thao-nghi-quyet",
	protocol.ReportAttendance: "danh-sach-diem-danh", protocol.ReportInvitation: "giay-moi",
}

// reportsCard returns the card that opens the generated documents. The chair and secretaries see it while the meeting
// is paused, adjourned or closed.
func (v *agendaPage) reportsCard() fyne.CanvasObject {
	held := v.data.Phase == meeting.Paused || v.data.Phase == meeting.Adjourned || v.data.Phase == meeting.Closed
	if !held || !v.data.IsSecretary && !v.data.IsChair || v.shell.options.Consoles.Save == nil {
		return nil
	}
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: i18n.T("papers.title"), Subtitle: i18n.T("papers.which"), Chevron: true},
		func() { v.shell.push(newReportsPage(v.shell, v.id)) })
}

// reportsPage lists the generated documents of a meeting, such as the minutes, for editing or download.
type reportsPage struct {
	baseView
	shell     *Shell
	id        string
	scroll    *widget.Scroll
	data      agenda.MeetingView
	templates []protocol.ReportTemplate
}

func newReportsPage(s *Shell, id string) *reportsPage {
	v := &reportsPage{shell: s, id: id, scroll: newScroll()}
	v.loadTemplates()
	return v
}

type reportsModel struct {
	Title    string
	Items    []agenda.ItemRow
	Status   agenda.Status
	Forms    []protocol.ReportTemplate
	Language i18n.Language
}

func (v *reportsPage) model() any {
	v.data = v.shell.actions.Meeting(v.id)
	return reportsModel{v.data.Title, v.data.Items, v.data.Status, v.templates, i18n.Current()}
}

func (v *reportsPage) name() string { return i18n.T("papers.title") }

func (v *reportsPage) draw() fyne.CanvasObject {
	objects := append(v.shell.statusBanners(v.data.Status), widget.NewText(v.data.Title, widget.StyleHeading), widget.NewText(i18n.T("papers.help"), widget.StyleSecondary))
	for _, paper := range protocol.ReportKinds() {
		objects = append(objects, v.row(i18n.T("papers.kind."+paper), paper, ""))
		if paper != protocol.ReportMinutes {
			continue
		}
		for _, i := range v.data.Items { // a restricted item has separate minutes
			if i.Restricted && i.Readable {
				objects = append(objects, v.row(i18n.T("papers.apart", i.Number, i.Title), paper, i.ID))
			}
		}
	}
	if v.shell.actions.Meetings().CanCreate && v.shell.options.Consoles.Pick != nil {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: i18n.T("papers.own"), Subtitle: i18n.T("papers.own_what"), Chevron: true},
			func() { v.shell.push(&templatesPage{shell: v.shell, papers: v, scroll: newScroll()}) }))
	}
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, listWidth, objects...), nil)
}

// loadTemplates fetches the custom templates. If the request fails, only the default templates are offered.
func (v *reportsPage) loadTemplates() {
	v.shell.actions.Templates(v.id, func(forms []protocol.ReportTemplate, _ string) {
		mainthread.Do(func() {
			v.templates = forms
			v.shell.Update()
		})
	})
}

// customTemplate returns the custom template for a kind of document, if there is one.
func (v *reportsPage) customTemplate(paper string) (protocol.ReportTemplate, bool) {
	at := slices.IndexFunc(v.templates, func(f protocol.ReportTemplate) bool { return f.Report == paper })
	if at < 0 {
		return protocol.ReportTemplate{}, false
	}
	return v.templates[at], true
}

func (v *reportsPage) row(title, paper string, item meeting.ItemID) fyne.CanvasObject {
	get := func(key, form string) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), widget.Outlined, func() { v.export(paper, form, item) }).WithIcon(icons.Download)
	}
	look := "approving.look"
	if v.data.IsSecretary {
		look = "papers.open"
	}
	read := widget.NewButton(i18n.T(look), widget.Outlined, func() { v.shell.push(newReportPreview(v, paper, item, title)) }).WithIcon(icons.Pencil)
	actions := []fyne.CanvasObject{read, get("papers.pdf", "pdf"), get("papers.word", "docx")}
	if _, own := v.customTemplate(paper); own {
		actions = append(actions, get("papers.word_own", session.FormatCustomTemplate))
	}
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(title, widget.StyleHeading), widget.Flow(theme.Gap, actions...)))
}

func (v *reportsPage) export(paper, form string, item meeting.ItemID) {
	kind := form
	if form == session.FormatCustomTemplate {
		kind = "docx"
	}
	v.shell.saveGeneratedFile(reportFileNames[paper]+"."+kind, func(done func([]byte, string)) { v.shell.actions.GeneratedDocument(v.id, paper, form, item, done) }, func(code string) {
		if code != "" {
			v.shell.showResult(code)
		}
		v.shell.Update()
	})
}
