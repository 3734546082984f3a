// Package exportscreen implements the screen on which a user saves a meeting pack or a data export, and the secretary's
// tab that adds paper forms and the archive package.
package exportscreen

import (
	"context"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/exports"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var _ = shell.Handle(openExports)

// openExports shows the exports of a meeting, or the export of everything if meetingID is "".
func openExports(env shell.Env, r route.Exports) { env.Shell.Push(newPage(env, r.Meeting)) }

func newPage(env shell.Env, meetingID string) *page {
	v := &page{Env: env, scroll: pane.NewScroll(), request: protocol.ExportRequest{Meeting: meetingID}}
	if old := env.Exports.CurrentExport(); !old.IsActive() {
		v.dismissedID = old.ID
	}
	return v
}

var _ = shell.Handle(openOfficeExport)

func openOfficeExport(env shell.Env, _ route.OfficeExport) {
	v := newPage(env, "")
	v.request.Kind = protocol.ExportOffice
	env.Shell.Push(v)
}

type page struct {
	pane.DeskPanelView
	shell.Env
	scroll      *widget.Scroll
	request     protocol.ExportRequest // holds the options
	dismissedID string                 // an export that ended before the page was opened
	isCreating  bool
	model       model
}

type model struct {
	SittingCount                                 int
	Title                                        string
	IsClosed, WasHeld, HasRestricted, IsCreating bool
	Export                                       exports.View
}

func (v *page) Title() string {
	if v.request.Kind == protocol.ExportOffice {
		return i18n.T("export.whole_office")
	}
	if v.request.Meeting == "" {
		return i18n.T("export.all")
	}
	return i18n.T("export.title")
}

func (v *page) Model() any {
	v.model = model{IsCreating: v.isCreating}
	if export := v.Exports.CurrentExport(); export.ID != v.dismissedID {
		v.model.Export = export
	}

	if v.request.Meeting != "" {
		m := v.Agenda.Meeting(v.request.Meeting)
		v.model.Title = m.Title
		v.model.WasHeld = m.Phase != meeting.Draft && m.Phase != meeting.Published && m.CancellationReason == ""
		v.model.IsClosed = m.Phase == meeting.Closed && m.CancellationReason == ""
		v.model.SittingCount = m.SittingCount
		v.model.HasRestricted = slices.ContainsFunc(m.Items, func(i agenda.ItemRow) bool { return i.Restricted && i.CanReadDocuments })
	}

	return v.model
}

func (v *page) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{v.section(protocol.ExportData, "export.all", "export.all_help", "export.save_zip")}
	if v.request.Kind == protocol.ExportOffice {
		objects[0] = v.section(protocol.ExportOffice, "export.whole_office", "export.whole_office_help", "export.save_zip")
	}
	if v.request.Meeting != "" {
		objects = append([]fyne.CanvasObject{widget.NewText(v.model.Title, widget.StyleHeading)}, v.meetingSections(false)...)
	}

	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}),
		pane.FillScrollWithColumn(v.scroll, pane.ListWidth, append(v.warnings(), objects...)...), v.progress())
}

func (v *page) meetingSections(offersForms bool) (out []fyne.CanvasObject) {
	options := []fyne.CanvasObject{checkbox("export.notes", &v.request.Notes)}
	if offersForms {
		options = append(options, checkbox("export.with_forms", &v.request.Forms))
	}
	if v.model.HasRestricted {
		options = append(options, checkbox("export.restricted", &v.request.Restricted))
	}

	out = append(out, v.section(protocol.ExportPack, "export.pack", "export.pack_help", "export.save_pack", options...))
	if v.Agenda.Meetings().Me.IsOutsider {
		return out
	}
	if offersForms {
		out = append(out, v.section(protocol.ExportForms, "export.forms", "export.forms_help", "export.save_forms"))
	}

	return append(out, v.section(protocol.ExportData, "export.data", "export.data_help", "export.save_zip"))
}

func checkbox(key string, value *bool) fyne.CanvasObject {
	box := form.NewOptionGroup(true, []string{i18n.T(key)})
	box.Set(0, *value)
	box.OnChange = func() { *value = box.Selected[0] }
	return box.Object("")
}

func (v *page) section(kind protocol.ExportKind, titleKey, helpKey, buttonKey string, options ...fyne.CanvasObject) fyne.CanvasObject {
	button := widget.NewButton(i18n.T(buttonKey), widget.ButtonTinted, func() { v.start(kind) }).WithIcon(icons.Download)
	button.SetEnabled(v.canStart())
	return titledPanel(titleKey, helpKey, append(options, widget.NewWrappingRow(theme.Gap, button))...)
}

func (v *page) canStart() bool { return !v.model.IsCreating && !v.model.Export.IsActive() }

func titledPanel(titleKey, helpKey string, objects ...fyne.CanvasObject) fyne.CanvasObject {
	heading := widget.Column(
		4,
		widget.NewText(i18n.T(titleKey), widget.StyleCardTitle),
		widget.NewText(i18n.T(helpKey), widget.StyleSecondary),
	)
	return widget.NewPanel(widget.Column(theme.Gap, append([]fyne.CanvasObject{heading}, objects...)...))
}

// progress returns the bar at the foot of the page, or nil if there is no export.
func (v *page) progress() fyne.CanvasObject {
	e := v.model.Export
	if isSaved := e.State == protocol.ExportDone && v.Shell.Options.DownloadURL == nil; e.ID == "" || (isSaved && len(e.Warnings) == 0) {
		return nil // a toast reports a saved file
	}
	if e.State == protocol.ExportDone && len(e.Warnings) > 0 && v.Shell.IsCramped() {
		return nil // the bar would leave no room for the warnings
	}

	row := widget.NewProgressRow(icons.Download, e.Name)
	size := i18n.FormatFileSize(e.Bytes)
	if e.CanCancel {
		row.OnCancel = v.Exports.CancelExport
	}

	switch {
	case e.State == protocol.ExportFailed:
		row.Set(widget.Failed, float32(e.Percent)/100, i18n.Refusal(e.Code))
	case e.State == protocol.ExportDone && len(e.Warnings) > 0:
		row.Set(widget.Warning, 1, i18n.T("export.done_with_warnings", size))
	case e.State == protocol.ExportDone:
		row.Set(widget.Done, 1, i18n.T("export.done", size))
	case e.State == protocol.ExportWaiting:
		row.Set(widget.Running, 0, i18n.T("export.waiting"))
	default:
		row.Set(widget.Running, float32(e.Percent)/100, i18n.JoinWithDots(strconv.Itoa(e.Percent)+"%", size))
	}

	return widget.WithPadding(theme.Gap, theme.Gap, row)
}

// warnings returns a banner for each kind of warning of an export that has ended.
func (v *page) warnings() []fyne.CanvasObject {
	if v.model.Export.IsActive() {
		return nil
	}
	return warningBanners(v.model.Export.Warnings, "export.warning.")
}

// warningBanners returns a banner for each code that has a translation with the key prefix.
func warningBanners(warnings []protocol.ExportWarning, prefix string) (out []fyne.CanvasObject) {
	var codes []string
	subjects := map[string][]string{}
	for _, w := range warnings {
		if subjects[w.Code] == nil && i18n.HasTranslation(prefix+w.Code) {
			codes = append(codes, w.Code)
		}
		subjects[w.Code] = append(subjects[w.Code], w.What)
	}

	for _, code := range codes {
		warning := i18n.T(prefix+code, strings.Join(subjects[code], "; "))
		out = append(out, widget.NewBanner(widget.BannerInfo, warning, "", nil))
	}

	return out
}

func (v *page) start(kind protocol.ExportKind) {
	v.request.Kind = kind
	v.isCreating = true
	v.Exports.CreateExport(v.request, func(export protocol.ExportStatus, err error) {
		mainthread.DoAfterTap(func() {
			v.isCreating = false
			v.Shell.ShowErrorToast(err)
			if err == nil {
				v.save(export)
			}
			v.Shell.Update()
		})
	})

	v.Shell.Update()
}

// save streams the file to where the user chooses. A browser downloads it by itself.
func (v *page) save(export protocol.ExportStatus) {
	if download := v.Shell.Options.DownloadURL; download != nil {
		v.Exports.WatchExport(export, func(url string) {
			mainthread.DoAfterTap(func() { download(export.Name, url) })
		})
		return
	}

	v.Shell.Files.SaveStream(
		export.Name,
		func(w io.WriteCloser, written func(error)) { v.Exports.SaveExport(export, w, written) },
		func(err error) {
			if !errors.Is(err, context.Canceled) {
				v.Shell.ShowErrorToast(err)
			}
		},
	)
}
