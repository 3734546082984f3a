// Package statsscreen is the screen on which chairs, secretaries and the office's leaders see statistics as tables, each with
// a chart, and save them as a workbook or a report. It also starts the export of the whole office. Screen is the main type.
package statsscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var _ = shell.Handle(func(env shell.Env, r route.Statistics) {
	env.Shell.EnterPlace(shell.PlaceStatistics, func() {
		s := newScreen(env)
		env.Shell.Push(s)
		s.fetch()
		if r.Section == "export" {
			s.openOfficeExport()
		}
	})
})

// Screen shows the statistics of a period. All methods must be called on the main goroutine.
type Screen struct {
	pane.BaseView
	model
	env    shell.Env
	host   *pane.Host
	scroll *widget.Scroll
	tables []*table.Table // one for each of tabs, so that each keeps its order

	figures   pane.Remote[protocol.Statistics]
	approvals pane.Remote[protocol.ExportApprovals]
}

type model struct {
	me        roster.Person
	structure org.State
	query     protocol.StatisticsQuery
	tab       int
	revision  int // of figures
	saveErr   error
	isSaving  bool

	measure      *measure // nil for the first one
	showsAllBars bool
	sortings     int // counts the changes of a table's order, which the chart follows
}

// newScreen creates the screen, which starts with the current year.
func newScreen(env shell.Env) *Screen {
	s := &Screen{env: env, host: env.Shell.NewHost(), scroll: pane.NewScroll()}
	for range tabs {
		t := table.New(table.Column{})
		t.IsSortable = true
		t.OnSorted = func() {
			s.sortings++
			s.host.Refresh()
		}
		t.SetParentScroll(s.scroll)
		s.tables = append(s.tables, t)
	}

	s.query.Period = calendarPeriod(time.Now(), monthsPerYear, 0)
	return s
}

// Close makes the screen ignore server responses that arrive afterwards.
func (s *Screen) Close() { s.host.Close() }

// Title implements pane.View.
func (*Screen) Title() string { return i18n.T("stats.title") }

// Model implements pane.View.
func (s *Screen) Model() any {
	s.me = s.env.Device.SessionView().Me
	s.structure = s.env.RoomAdmin.Org().Room.Org
	s.revision = s.figures.Revision
	return s.model
}

// Draw implements pane.View.
func (s *Screen) Draw() fyne.CanvasObject { return pane.NewResponsive(s.build) }

// fetch loads the figures for the current query. It hides the old ones, which would not match the filters.
func (s *Screen) fetch() {
	s.saveErr = nil
	s.figures.Clear()
	s.figures.Load(s.host, withQuery(protocol.GetStatistics.At(), s.query), nil)
}

func withQuery[Reply any](r protocol.Request[Reply], q protocol.StatisticsQuery) protocol.Request[Reply] {
	return r.Query("from", string(q.From)).Query("until", string(q.Until)).Query("body", string(q.Body)).Query("unit", string(q.Unit))
}

func (s *Screen) save(format string) {
	if s.isSaving {
		return
	}

	name := s.query.FileName(format)
	finish := func(err error) {
		s.isSaving = false
		s.saveErr = err
		s.host.Refresh()
	}

	s.isSaving = true
	s.saveErr = nil
	s.host.Refresh()

	pane.Fetch(s.host, withQuery(protocol.ExportStatistics.At(), s.query).Query("format", format), func(file protocol.File, err error) {
		finish(err)
		if err == nil {
			s.host.Save(name, file.Data, s.host.Lifecycle.MainThreadCallback(finish))
		}
	})
}

func (s *Screen) build(isWide bool) fyne.CanvasObject {
	const maxScopeWidthInHeader = 380
	header := widget.PageHeader{Title: i18n.T("stats.title"), Menu: s.menu()}
	objects := []fyne.CanvasObject{}
	controls := []fyne.CanvasObject{s.periodFilter()}

	fitHeader := isWide
	if scope := s.scopeFilter(); scope != nil {
		controls = append(controls, scope)
		fitHeader = isWide && scope.NaturalWidth() <= theme.Scaled(maxScopeWidthInHeader)
	}

	controls = append(controls, s.exportButton())
	if fitHeader {
		header.Actions = controls
	} else {
		objects = append(objects, widget.NewWrappingRow(8, controls...))
	}

	switch f := &s.figures.Value; {
	case !s.figures.IsLoaded:
		objects = append(objects, s.figures.Status()...)
	case len(f.Meetings) == 0 && len(f.Polls) == 0:
		scope := i18n.T(scopeKey(f))
		help := i18n.Join(" ", i18n.T("stats.none_help", scope), exclusions(f))
		objects = append(objects, widget.EmptyState(icons.ChartColumn, i18n.T("stats.none"), help, s.lastYearButton()))
	default:
		objects = append(objects,
			tiles(f, isWide),
			s.tablePanel(f, isWide),
			widget.NewText(exclusions(f), widget.StyleSecondary),
		)
	}

	var notice fyne.CanvasObject
	if s.saveErr != nil {
		notice = widget.NewBanner(widget.BannerError, i18n.ErrorMessage(s.saveErr), "", nil)
	} else if s.isSaving {
		notice = widget.NewBanner(widget.BannerInfo, i18n.T("stats.saving"), "", nil)
	}

	pane.SetScrollContent(s.scroll, widget.WithPadding(20, theme.Gap, widget.Column(theme.Gap, objects...)))
	return widget.NewTopMiddleBottomLayout(s.env.Shell.Header(header), widget.WithNotices(s.scroll, notice), nil)
}

// lastYearButton returns nil unless the period is the current year, which has no figures in its first weeks.
func (s *Screen) lastYearButton() *widget.Button {
	if s.query.Period != calendarPeriod(time.Now(), monthsPerYear, 0) {
		return nil
	}
	return widget.NewButton(i18n.T("stats.last_year"), widget.ButtonTinted, func() {
		s.query.Period = calendarPeriod(time.Now(), monthsPerYear, -1)
		s.fetch()
	})
}

// tablePanel returns the tabs, and the chosen table below its chart.
func (s *Screen) tablePanel(f *protocol.Statistics, isWide bool) fyne.CanvasObject {
	var labels []string
	for _, t := range tabs {
		labels = append(labels, i18n.T(t.titleKey))
	}

	column := widget.Column(0, widget.NewTabs(labels, s.tab, func(i int) {
		s.tab = i
		s.measure = nil
		s.showsAllBars = false
		s.host.Refresh()
	}))

	rows := tabs[s.tab].rows(f)
	if len(rows) == 0 {
		column.Add(widget.WithPadding(theme.Gap, theme.Gap, widget.NewText(i18n.T("stats.none"), widget.StyleSecondary)))
		return widget.NewTightPanel(column)
	}

	notes := tabs[s.tab].fill(s.tables[s.tab], rows)
	if chart := s.chart(rows, isWide); chart != nil {
		column.Add(chart)
	}
	if len(notes) > 0 {
		column.Add(widget.WithPadding(theme.Gap, 4, widget.NewText(i18n.JoinWithDots(notes...), widget.StyleSecondary)))
	}

	column.Add(s.tables[s.tab])
	return widget.NewTightPanel(column)
}

// exportButton offers the report only to those who get the figures of the whole office.
func (s *Screen) exportButton() (export *widget.Button) {
	if !protocol.GetsOfficeStatistics(s.me) {
		return widget.NewButton(i18n.T("stats.xlsx"), widget.ButtonTinted, func() { s.save("xlsx") }).WithIcon(icons.Download)
	}

	export = widget.NewButton(i18n.T("stats.export"), widget.ButtonTinted, func() {
		input.Menu{
			Options:  input.MenuLabels(i18n.T("stats.xlsx"), i18n.T("stats.pdf"), i18n.T("stats.docx")),
			OnPicked: func(i int) { s.save([]string{"xlsx", "pdf", "docx"}[i]) },
		}.ShowBelow(export)
	}).WithIcon(icons.Download)
	return export
}

func (s *Screen) menu() []widget.MenuItem {
	items := []widget.MenuItem{{Icon: icons.Info, Label: i18n.T("stats.method"), Run: func() {
		s.host.Push(&pane.Page{
			IsPanel: true,
			Build: func() fyne.CanvasObject {
				return pane.PageLayout(i18n.T("stats.method"), s.host.Back, nil,
					pane.ScrollColumn(pane.Paragraphs(i18n.T("stats.method_help"), widget.StyleBody)))
			},
		})
	}}}
	if s.me.IsSecretary() {
		items = append(items, widget.MenuItem{Icon: icons.Download, Label: i18n.T("export.whole_office"), Run: s.openOfficeExport})
	} else if s.me.Has(roster.Leader) {
		items = append(items, widget.MenuItem{Icon: icons.Check, Label: i18n.T("office_export.review"), Run: s.openOfficeExport})
	}

	return items
}
