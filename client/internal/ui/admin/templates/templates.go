// Package templates is the section with the office's own Word templates for generated documents. New creates it.
package templates

import (
	"errors"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

type screen struct {
	host    *pane.Host
	service *admin.RoomService
	files   filepicker.FileDialogs
	all     pane.Remote[protocol.OfficialTemplates]
	// problem stays in the open panel, because the user needs it while correcting the file in Word.
	problem string
}

// New creates the section and requests its data.
func New(env shell.Env, h *pane.Host) *section.View {
	s := &screen{host: h, service: env.RoomAdmin, files: env.Shell.Files.WithExtensions(".docx", ".doc")}
	s.all.Load(h, protocol.ListTemplates.At(), nil)
	return section.NewRemoteTable(&s.all, s.list, s.open)
}

// find returns the office's template for a kind of document, or the zero value.
func (s *screen) find(kind string) protocol.OfficialTemplate {
	all := s.all.Value.Templates
	if at := slices.IndexFunc(all, func(t protocol.OfficialTemplate) bool { return t.ReportKind == kind }); at >= 0 {
		return all[at]
	}
	return protocol.OfficialTemplate{}
}

func (s *screen) list() section.Listing {
	l := section.Listing{Columns: []table.Column{section.Column("issuing.kind", 200, 1), section.Column("desk.column_file", 200, 2),
		section.Whole("audit.person", 190, 1), section.Column("sign_ins.when", 170, 0)}}
	for _, kind := range protocol.TemplateKinds() {
		t := s.find(kind)
		file := table.Cell{Text: t.Name}
		if t.ReportKind == "" && s.all.IsLoaded {
			file = table.Cell{Text: i18n.T("official.own_usual"), Color: theme.SecondaryTextColor}
		}
		l.Rows = append(l.Rows,
			table.Row{ID: kind, Cells: []table.Cell{{Text: i18n.T("official.kind." + kind), Color: theme.AccentColor}, file,
				{Text: t.UploaderName}, section.TimeCell(t.UploadedAt)}},
		)
	}

	return l
}

type panelModel struct {
	template protocol.OfficialTemplate
	problem  string
}

func (s *screen) open(kind string) {
	s.problem = ""
	var m panelModel
	s.host.Push(&pane.Page{
		IsPanel: true,
		Load: func() (any, bool) {
			m = panelModel{template: s.find(kind), problem: s.problem}
			return m, true
		},
		Build: func() fyne.CanvasObject { return s.build(kind, m) },
	})
}

func (s *screen) build(kind string, m panelModel) fyne.CanvasObject {
	t := m.template
	chooseKey := "official.own_choose"

	actions := widget.NewWrappingRow(theme.Gap)
	actions.Add(section.Button("official.own_sample", icons.Download, func() {
		s.host.Download(protocol.GetSampleTemplate.At(kind), "", s.showResult)
	}))

	if t.ReportKind != "" {
		chooseKey = "official.own_replace"
		actions.Add(section.Button("official.own_drop", icons.Trash2, func() { s.confirmDeletion(t) }))
	}

	choose := widget.NewButton(i18n.T(chooseKey), widget.ButtonFilled, func() {
		s.files.Pick(false, func(files []desk.File) {
			if len(files) > 0 {
				s.service.SaveTemplate(kind, files[0], s.host.Lifecycle.MainThreadCallback(s.showResult))
			}
		})
	}).WithIcon(icons.Upload)

	var notices []fyne.CanvasObject
	if m.problem != "" {
		notices = append(notices, widget.NewBanner(widget.BannerError, m.problem, "", nil))
	}

	fields := "{{" + strings.Join(protocol.TemplateFields(kind), "}}, {{") + "}}"
	return pane.FormLayout(i18n.T("official.kind."+kind), s.host.Back, pane.FooterWithNotices(widget.DialogButtons(choose), notices...),
		section.Facts("desk.column_file", t.Name), widget.NewText(i18n.T("official.own_help"), widget.StyleBody),
		section.Note(i18n.T("official.own_fields", fields)), actions)
}

func (s *screen) confirmDeletion(t protocol.OfficialTemplate) {
	ask := widget.Confirmation{
		Title:       i18n.T("units.delete_ask", t.Name),
		YesLabel:    i18n.T("common.delete"),
		Destructive: true,
	}
	s.host.Confirm(ask, func() { s.host.Send(protocol.DeleteTemplate.At(t.ReportKind).Call, s.showResult) })
}

func (s *screen) showResult(err error) {
	s.problem = rejectionText(err)
	if err == nil {
		s.all.Reload()
	} else if s.problem == "" {
		s.problem = i18n.ErrorMessage(err)
	}
	s.host.Refresh()
}

// rejectionText explains why the server refused a template file. It returns "" for any other result.
func rejectionText(err error) string {
	var refused *session.Error
	if !errors.As(err, &refused) {
		return ""
	}

	fields, hasUnknownFields := strings.CutPrefix(refused.Detail, protocol.UnknownTemplateFieldsPrefix)
	switch {
	case refused.Code == "libreoffice_missing", refused.Code == "sandbox_unavailable":
		return i18n.T("official.own_doc")
	case refused.Code != protocol.CodeInvalid:
		return ""
	case hasUnknownFields:
		return i18n.T("official.own_unknown", fields)
	}

	return i18n.T("official.own_none")
}
