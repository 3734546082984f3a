package reportscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/officialdocs"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// reportsPage lists the generated documents of a meeting, such as the minutes, with the state and next step of each.
type reportsPage struct {
	shell.BaseView
	*Area
	meetingID string
	scroll    *widget.Scroll
	view      agenda.MeetingView
	rows      []officialdocs.Row
	vacancies []officialdocs.Vacancy
	templates pane.Remote[protocol.ReportTemplates]
}

type reportsModel struct {
	Title     string
	Items     []agenda.ItemRow
	Rows      []officialdocs.Row
	Vacancies []officialdocs.Vacancy
	Status    agenda.Status
	Templates []protocol.ReportTemplate
	Language  i18n.Language
}

func (v *reportsPage) Model() any {
	v.view, v.rows = v.Agenda.Meeting(v.meetingID), v.Official.Rows(v.meetingID)
	v.vacancies = v.Official.Vacancies(v.meetingID)
	return reportsModel{v.view.Title, v.view.Items, v.rows, v.vacancies, v.view.Status, v.templates.Value.Templates, i18n.CurrentLanguage()}
}

func (v *reportsPage) Title() string { return i18n.T("reports.title") }

func (v *reportsPage) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(v.view.Title, widget.StyleHeading), widget.NewText(i18n.T("reports.help"), widget.StyleSecondary)}
	for _, vacancy := range v.vacancies {
		if vacancy.BlocksWork {
			objects = append(objects, v.buildVacancyBanner(v.meetingID, vacancy))
		}
	}
	headerLen := len(objects)
	for _, row := range v.rows {
		objects = append(objects, v.buildReportRow(row))
	}
	if v.view.IsSecretary && v.Shell.Options.PickFiles != nil {
		objects = append(objects, linkCard(icons.Plus, "issuing.add", "issuing.add_what", func() { v.addOwnText(v.meetingID) }))
	}
	if v.view.IsSecretary {
		objects = append(objects, linkCard(icons.ChartColumn, "issuing.add_statistics", "issuing.add_statistics_what", func() { v.addStatistics(v.meetingID) }))
	}
	if v.Agenda.Meetings().CanCreate {
		objects = append(objects, linkCard(icons.List, "register.title", "register.what", func() { v.openRegister(v.view.Now.Year()) }))
	}
	if v.Agenda.Meetings().CanCreate && v.Shell.Options.PickFiles != nil {
		objects = append(objects, linkCard(icons.FileText, "reports.own", "reports.own_what",
			func() { v.Shell.Push(&templatesPage{Area: v.Area, reports: v, scroll: pane.NewScroll()}) }))
	}
	objects = append(objects[:headerLen:headerLen], inRowsOfTwo(objects[headerLen:])...)
	return v.Shell.ListPage(widget.PageHeader{Title: v.Title()}, v.view.Status, v.scroll, objects...)
}

// inRowsOfTwo puts objects side by side in pairs, which are stacked again in a narrow window.
func inRowsOfTwo(objects []fyne.CanvasObject) (rows []fyne.CanvasObject) {
	const minWidth = 480
	for pair := range slices.Chunk(objects, 2) {
		rows = append(rows, widget.EqualColumnsOrStack(theme.Gap, minWidth, pair...))
	}
	return rows
}

// loadTemplates fetches the custom templates. If the request fails, only the default templates are offered.
func (v *reportsPage) loadTemplates() {
	v.templates.Load(v.Shell.Host, protocol.ListTemplates.At(v.meetingID), nil)
}

// customTemplate returns the custom template for a kind of document, if there is one.
func (v *reportsPage) customTemplate(kind string) (protocol.ReportTemplate, bool) {
	at := slices.IndexFunc(v.templates.Value.Templates, func(f protocol.ReportTemplate) bool { return f.ReportKind == kind })
	if at < 0 {
		return protocol.ReportTemplate{}, false
	}
	return v.templates.Value.Templates[at], true
}

// buildReportRow shows a document. Once it is approved, only the frozen file is offered, on the document's own screen.
func (v *reportsPage) buildReportRow(row officialdocs.Row) fyne.CanvasObject {
	ref := row.Ref
	if row.State == "" && ref.Type != official.Minutes && ref.Type != official.Resolution && !ref.IsAdded() {
		row.Step = official.StepNone // many meetings do not need the other kinds
	}
	data := documentCard(row)
	data.Compact = true
	card := widget.NewCard(data, func() { v.OpenOfficial(v.meetingID, ref, 0) })
	if row.State == official.Approved || row.State == official.Issued || !row.IsGenerated || ref.Key != "" {
		return widget.NewPanel(card)
	}
	get := func(key, format string) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() { v.export(ref, format) }).WithIcon(icons.Download)
	}
	openKey := "approving.look"
	if v.view.IsSecretary {
		openKey = "reports.open"
	}
	read := widget.NewButton(i18n.T(openKey), widget.ButtonTinted, func() { v.openText(row) }).WithIcon(icons.Pencil)
	actions := []fyne.CanvasObject{read, get("reports.pdf", "pdf"), get("reports.word", "docx")}
	if _, own := v.customTemplate(string(ref.Type)); own {
		actions = append(actions, get("reports.word_own", formatCustomTemplate))
	}
	return widget.NewPanel(widget.Column(theme.Gap, card, widget.NewWrappingRow(theme.Gap, actions...)))
}

// openText shows the current text of a document, which a secretary can edit.
func (v *reportsPage) openText(r officialdocs.Row) {
	v.openEditor(r.Ref, display.OfficialName(r))
}

// formatCustomTemplate stands for a DOCX that is based on the office's own template.
const formatCustomTemplate = "custom_template"

func (v *reportsPage) export(ref meeting.OfficialRef, format string) {
	v.afterEditsAreSaved(documentKey{v.meetingID, ref}, func() {
		isCustom := format == formatCustomTemplate
		if isCustom {
			format = "docx"
		}
		v.Shell.Download(protocol.GetReport.At(v.meetingID, string(ref.Type)+"."+format).ForDocument(ref).Flag("custom_template", isCustom), "")
	})
}
