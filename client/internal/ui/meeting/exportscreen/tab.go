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
	"phonghop/client/internal/ui/official/officialscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// tab is the secretary's tab for a meeting's dossier: archiving, with what is still missing, beside the other exports.
type tab struct {
	pane.Tab
	*page
	show    func()
	list    display.Section
	missing []string

	shown tabModel
	// fetchedFor is the state for which shown.archive was last requested, and isLoaded is true once there was an answer.
	fetchedFor archiveState
	isLoaded   bool
}

type tabModel struct {
	model
	documents          any
	archive            protocol.ArchiveStatus
	includesRestricted bool
}

// archiveState is what the server's ArchiveStatus depends on.
type archiveState struct {
	documents             any
	exportID              string
	isExporting, isOnline bool
}

// NewTab returns the secretary's tab for the dossier. show brings it to the front. The tab also has the method NextStep.
func NewTab(env shell.Env, meetingID string, show func()) pane.Tab {
	t := &tab{page: newPage(env, meetingID), show: show}
	t.Tab = pane.NewTab(func() any {
		t.load()
		return t.shown
	}, t.build)
	return t
}

// load updates the tab's data. It asks the server again after each export, change of a document and reconnection.
func (t *tab) load() {
	t.Model()
	t.list, t.missing = officialscreen.DossierSection(t.Env, t.request.Meeting)
	t.shown.model = t.model
	t.shown.documents = t.list.Model
	t.shown.includesRestricted = t.request.Restricted

	now := archiveState{
		documents:   t.list.Model,
		exportID:    t.model.Export.ID,
		isExporting: t.model.Export.IsActive(),
		isOnline:    !t.Agenda.Meeting(t.request.Meeting).Status.ConnState.IsDisconnected(),
	}
	if !t.model.IsClosed || reflect.DeepEqual(now, t.fetchedFor) {
		return
	}

	t.fetchedFor = now
	pane.Fetch(t.Shell.Host, protocol.GetArchiveStatus.At(t.request.Meeting), func(status protocol.ArchiveStatus, err error) {
		if err == nil && reflect.DeepEqual(now, t.fetchedFor) {
			t.shown.archive = status
			t.isLoaded = true
			t.Shell.Update()
		}
	})
}

// NextStep offers archiving once the documents are issued, until there is a package that has them all.
func (t *tab) NextStep() pane.Step {
	t.load()
	isArchived := !t.shown.archive.At.IsZero() && !t.shown.archive.Outdated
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
	for n := 1; n <= max(t.shown.SittingCount, 1); n++ {
		request := protocol.GetAttendanceList.At(t.request.Meeting)
		if t.shown.SittingCount > 1 {
			request = request.Query("sitting", strconv.Itoa(n))
			column.Add(widget.NewText(i18n.T("proceedings.sitting", n), widget.StyleStrong))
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
	if t.shown.WasHeld {
		left = append(left, titledPanel("official.kind.attendance", "export.attendance_help", t.attendanceButtons()))
	}

	left = append(left, widget.Column(0))
	right := append(t.meetingSections(!t.shown.IsClosed), widget.Column(0))
	if !t.shown.IsClosed {
		left, right = right, left
	}

	columns := pane.EqualColumnsOrStack(16, 400, widget.Column(theme.Gap, left...), widget.Column(theme.Gap, right...))
	content := widget.Column(theme.Gap, append(t.warnings(), columns)...)
	pane.SetScrollContent(t.scroll, widget.WithPadding(16, 16, content))
	return widget.NewTopMiddleBottomLayout(nil, t.scroll, t.progress())
}

func (t *tab) buildArchive() fyne.CanvasObject {
	if !t.shown.IsClosed {
		return titledPanel("export.archive", "export.archive_later")
	}

	var objects []fyne.CanvasObject
	add := func(kind widget.BannerKind, text string) {
		objects = append(objects, widget.NewBanner(kind, text, "", nil))
	}
	if last := t.shown.archive; last.Outdated {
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
