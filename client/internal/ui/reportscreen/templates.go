//go:build !no_desk

package reportscreen

import (
	"errors"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/protocol"
)

// templatesPage is the screen on which a secretary manages the custom document templates, which apply to all meetings.
type templatesPage struct {
	shell.PanelView
	*Area
	tab    *tab
	scroll *widget.Scroll
	// rejection explains why the last upload, for the document kind rejectedKind, was refused. It stays on screen,
	// because the user needs it while correcting the file in Word.
	rejectedKind, rejection string
}

func (v *templatesPage) Model() any {
	return []any{v.tab.templates, v.rejectedKind, v.rejection, i18n.CurrentLanguage()}
}

func (v *templatesPage) Title() string { return i18n.T("reports.own") }

func (v *templatesPage) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("reports.own_help"), widget.StyleBody)}
	for _, report := range protocol.ReportKinds() {
		objects = append(objects, v.buildTemplateRow(report))
	}
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}

func (v *templatesPage) buildTemplateRow(kind string) fyne.CanvasObject {
	button := func(key string, icon icons.Name, onTapped func()) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), widget.ButtonTinted, onTapped).WithIcon(icon)
	}
	var actions []fyne.CanvasObject
	if v.Shell.Options.SaveFile != nil {
		actions = append(actions, button("reports.own_sample", icons.Download, func() { v.Shell.Download(protocol.GetSampleTemplate.At(kind), "") }))
	}
	caption, choose := i18n.T("reports.own_usual"), func() { v.chooseTemplateFile(kind) }
	if f, own := v.tab.customTemplate(kind); own {
		caption = display.JoinWithDots(f.Name, f.UploaderName, datefmt.Date(f.UploadedAt.Local()))
		actions = append(actions, button("reports.own_replace", icons.Upload, choose),
			button("reports.own_drop", icons.Trash2, func() { v.Shell.Host.Send(protocol.DeleteTemplate.At(kind).Call, v.resultHandler(kind)) }))
	} else {
		actions = append(actions, button("reports.own_choose", icons.Upload, choose))
	}
	fields := "{{" + strings.Join(protocol.TemplateFields(kind), "}}, {{") + "}}"
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("reports.kind."+kind), widget.StyleHeading), widget.NewText(caption, widget.StyleBody),
		widget.NewText(i18n.T("reports.own_fields", fields), widget.StyleSecondary)}
	if v.rejectedKind == kind && v.rejection != "" {
		objects = append(objects, widget.NewBanner(widget.BannerError, v.rejection, "", nil))
	}
	return widget.NewPanel(widget.Column(theme.Gap, append(objects, widget.NewWrappingRow(theme.Gap, actions...))...))
}

func (v *templatesPage) chooseTemplateFile(kind string) {
	v.Shell.Options.PickFiles(v.Shell.Window, func(files []admin.File) {
		if len(files) > 0 {
			v.Templates.SaveTemplate(kind, files[0], v.Shell.Host.Lifecycle.MainThreadCallback(v.resultHandler(kind)))
		}
	})
}

// resultHandler returns a callback that shows the result of changing a template.
func (v *templatesPage) resultHandler(kind string) func(error) {
	return func(err error) {
		v.rejectedKind, v.rejection = kind, templateRejectionText(err)
		if err == nil {
			v.tab.loadTemplates()
		} else if v.rejection == "" {
			v.Shell.ShowCommandResult(err)
		}
		v.Shell.Update()
	}
}

// templateRejectionText explains why the server refused a template file. It returns "" for any other result.
func templateRejectionText(err error) string {
	var refused *session.Error
	if !errors.As(err, &refused) {
		return ""
	}
	fields, hasUnknownFields := strings.CutPrefix(refused.Detail, protocol.UnknownTemplateFieldsPrefix)
	switch {
	case refused.Code == "libreoffice_missing":
		return i18n.T("reports.own_doc")
	case refused.Code != protocol.CodeInvalid:
		return ""
	case hasUnknownFields:
		return i18n.T("reports.own_unknown", fields)
	}
	return i18n.T("reports.own_none")
}

// loadTemplates fetches the custom templates. If the request fails, only the default templates are offered.
func (t *tab) loadTemplates() {
	pane.Fetch(t.Shell.Host, protocol.ListTemplates.At(t.meetingID), func(reply protocol.ReportTemplates, _ error) {
		t.templates = reply.Templates
		t.Shell.Update()
	})
}

// customTemplate returns the custom template for a kind of document, if there is one.
func (t *tab) customTemplate(kind string) (protocol.ReportTemplate, bool) {
	at := slices.IndexFunc(t.templates, func(f protocol.ReportTemplate) bool { return f.ReportKind == kind })
	if at < 0 {
		return protocol.ReportTemplate{}, false
	}
	return t.templates[at], true
}
