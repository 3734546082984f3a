//go:build !no_desk

package exportscreen

import (
	"reflect"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// Documents returns the list of a meeting's official documents, and the names of those that are not issued yet.
type Documents func(meetingID string) (list display.Section, missing []string)

// tab is the secretary's tab for a meeting's dossier: archiving, with what is still missing, beside the other exports.
type tab struct {
	pane.Tab
	*page
	documents Documents
	show      func()
	list      display.Section
	missing   []string

	archive protocol.ArchiveStatus
	// fetchedFor names the state for which archive was last requested, and isLoaded is true once there was an answer.
	fetchedFor any
	isLoaded   bool
}

// NewTab returns the secretary's tab for the dossier. show brings it to the front. The tab also has the method NextStep.
func (a *Area) NewTab(meetingID string, show func(), documents Documents) pane.Tab {
	t := &tab{page: a.newPage(meetingID), documents: documents, show: show}
	t.Tab = pane.NewTab(func() any {
		t.load()
		return []any{t.model, t.list.Model, t.archive, t.request.Restricted}
	}, t.build)
	return t
}

// load updates the tab's data. It asks the server again after each export, change of a document and reconnection.
func (t *tab) load() {
	t.Model()
	t.list, t.missing = t.documents(t.request.Meeting)
	isOnline := !t.Agenda.Meeting(t.request.Meeting).Status.ConnState.IsDisconnected()

	now := []any{t.list.Model, t.model.Export.ID, t.model.Export.IsActive(), isOnline}
	if !t.model.IsClosed || reflect.DeepEqual(now, t.fetchedFor) {
		return
	}

	t.fetchedFor = now
	pane.Fetch(t.Shell.Host, protocol.GetArchiveStatus.At(t.request.Meeting), func(status protocol.ArchiveStatus, err error) {
		if err == nil && reflect.DeepEqual(now, t.fetchedFor) {
			t.archive = status
			t.isLoaded = true
			t.Shell.Update()
		}
	})
}

// NextStep offers archiving once the documents are issued, until there is a package that has them all.
func (t *tab) NextStep() pane.Step {
	t.load()
	isArchived := !t.archive.At.IsZero() && !t.archive.Outdated
	if !t.isLoaded || len(t.missing) > 0 || !t.canStart() || isArchived {
		return pane.Step{}
	}
	return pane.Step{Label: i18n.T("export.step_archive"), Run: func() {
		t.show()
		t.openArchiveForm()
	}}
}

// attendanceButtons offers the list of each sitting.
func (t *tab) attendanceButtons() fyne.CanvasObject {
	column := widget.Column(theme.Gap)
	for n := 1; n <= max(t.model.SittingCount, 1); n++ {
		request := protocol.GetAttendanceList.At(t.request.Meeting)
		if t.model.SittingCount > 1 {
			request = request.Query("sitting", strconv.Itoa(n))
			column.Add(widget.NewText(i18n.T("correct.sitting", n), widget.StyleStrong))
		}

		get := func(labelKey, format string) fyne.CanvasObject {
			return widget.NewButton(i18n.T(labelKey), widget.ButtonTinted, func() {
				t.Shell.Download(request.Query("format", format), "")
			}).WithIcon(icons.Download)
		}

		column.Add(widget.NewWrappingRow(theme.Gap, get("attendance.paper", "pdf"), get("attendance.table", "xlsx")))
	}

	return column
}

func (t *tab) build() fyne.CanvasObject {
	left := []fyne.CanvasObject{t.buildArchive()}
	if t.model.WasHeld && t.Shell.Options.SaveFile != nil {
		left = append(left, titledPanel("official.kind.attendance", "export.attendance_help", t.attendanceButtons()))
	}

	left = append(left, widget.Column(0))
	right := append(t.meetingSections(!t.model.IsClosed), widget.Column(0))
	if !t.model.IsClosed {
		left, right = right, left
	}

	columns := pane.EqualColumnsOrStack(16, 400, widget.Column(theme.Gap, left...), widget.Column(theme.Gap, right...))
	content := widget.Column(theme.Gap, append(t.warnings(), columns)...)
	pane.SetScrollContent(t.scroll, widget.WithPadding(16, 16, content))
	return widget.NewTopMiddleBottomLayout(nil, t.scroll, t.progress())
}

func (t *tab) buildArchive() fyne.CanvasObject {
	if !t.model.IsClosed {
		return titledPanel("export.archive", "export.archive_later")
	}

	var objects []fyne.CanvasObject
	add := func(kind widget.BannerKind, text string) {
		objects = append(objects, widget.NewBanner(kind, text, "", nil))
	}
	if last := t.archive; last.Outdated {
		add(widget.BannerNotice, i18n.T("export.archive_outdated", last.Number))
	} else if !last.At.IsZero() {
		add(widget.BannerSuccess, i18n.T("export.archived", last.Number, last.By, display.FormatDateTime(last.At)))
	}

	if len(t.missing) > 0 {
		add(widget.BannerInfo, i18n.T("export.missing", len(t.missing)))
	}

	button := widget.NewButton(i18n.T("export.step_archive"), widget.ButtonTinted, t.openArchiveForm).WithIcon(icons.FolderOpen)
	button.SetEnabled(t.canStart())
	return titledPanel(
		"export.archive",
		"export.archive_help",
		slices.Concat(objects, t.list.Draw(), []fyne.CanvasObject{widget.NewWrappingRow(0, button)})...,
	)
}
