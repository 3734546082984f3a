// Package statsscreen is the screen on which chairs, secretaries and the office's leaders see statistics as charts and
// tables, and save them as a workbook or a report. It also starts the export of the whole office. Screen is the main type.
package statsscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface{ Org() admin.OrgView }

// Callbacks connect the screen to its window.
type Callbacks struct {
	// Header and IsCompact are the methods of shell.Shell.
	Header    func(widget.PageHeader) fyne.CanvasObject
	IsCompact func() bool
	// CurrentUser returns the person who is signed in.
	CurrentUser func() roster.Person
	// Save is pane.Host.Save. OpenOfficeExport opens the page that downloads the office's content. Both may be nil.
	Save             func(name string, data []byte, done func(error))
	OpenOfficeExport func()
}

// Screen shows the statistics of a period. All methods must be called on the main goroutine.
type Screen struct {
	host      *pane.Host
	service   Service
	callbacks Callbacks
	component *pane.Component
	scroll    *widget.Scroll
	tables    []*table.Table // one for each of tabs, so that each keeps its order

	query     protocol.StatisticsQuery
	tab       int
	figures   pane.Remote[protocol.Statistics]
	approvals pane.Remote[protocol.ExportApprovals]
	saveErr   error
	isSaving  bool
	version   int // increases whenever the page must be rebuilt
}

// New creates the screen, which starts with the current year. The caller must call Close.
func New(stack *pane.Stack, server pane.Sender, service Service, callbacks Callbacks) *Screen {
	s := &Screen{
		service:   service,
		callbacks: callbacks,
		component: pane.NewSpaceFillingComponent(),
		scroll:    pane.NewScroll(),
	}

	for range tabs {
		t := table.New(table.Column{})
		t.IsSortable = true
		t.SetParentScroll(s.scroll)
		s.tables = append(s.tables, t)
	}

	s.host = pane.NewHost(server, nil, s.Refresh)
	s.host.Stack = stack
	s.host.Save = callbacks.Save
	stack.SetBase(s.component.Object)
	s.query.Period = calendarPeriod(s.host.Now(), monthsPerYear, 0)
	s.fetch()

	return s
}

// Close makes the screen ignore server responses that arrive afterwards.
func (s *Screen) Close() { s.host.Close() }

// Refresh applies a change of language, theme or window.
func (s *Screen) Refresh() {
	model := []any{s.version, s.figures.Revision, s.callbacks.IsCompact(), theme.Color(theme.Foreground)}
	s.component.RebuildIfChanged(model, func() fyne.CanvasObject { return pane.NewResponsive(s.build) })
	s.host.Stack.Refresh()
}

func (s *Screen) redraw() {
	s.version++
	s.Refresh()
}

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
		s.redraw()
	}

	s.isSaving = true
	s.saveErr = nil
	s.redraw()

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

	if s.host.Save != nil {
		controls = append(controls, s.exportButton())
	}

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
			charts(f, isWide),
			s.tablePanel(f),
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
	return widget.NewTopMiddleBottomLayout(s.callbacks.Header(header), widget.WithNotices(s.scroll, notice), nil)
}

// lastYearButton returns nil unless the period is the current year, which has no figures in its first weeks.
func (s *Screen) lastYearButton() *widget.Button {
	if s.query.Period != calendarPeriod(s.host.Now(), monthsPerYear, 0) {
		return nil
	}
	return widget.NewButton(i18n.T("stats.last_year"), widget.ButtonTinted, func() {
		s.query.Period = calendarPeriod(s.host.Now(), monthsPerYear, -1)
		s.fetch()
	})
}

func (s *Screen) tablePanel(f *protocol.Statistics) fyne.CanvasObject {
	var labels []string
	for _, t := range tabs {
		labels = append(labels, i18n.T(t.titleKey))
	}

	var body fyne.CanvasObject = s.tables[s.tab]
	if notes := tabs[s.tab].fill(s.tables[s.tab], f); len(s.tables[s.tab].Rows()) == 0 {
		body = widget.WithPadding(theme.Gap, theme.Gap, widget.NewText(i18n.T("stats.none"), widget.StyleSecondary))
	} else if len(notes) > 0 {
		note := widget.NewText(i18n.JoinWithDots(notes...), widget.StyleSecondary)
		body = widget.Column(0, widget.WithPadding(theme.Gap, 4, note), body)
	}

	return widget.NewTightPanel(widget.Column(0, widget.NewTabs(labels, s.tab, func(i int) {
		s.tab = i
		s.redraw()
	}), body))
}

func (s *Screen) exportButton() (export *widget.Button) {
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
		s.host.PushPanel(func() (any, bool) { return nil, true }, func() fyne.CanvasObject {
			return pane.PageLayout(i18n.T("stats.method"), s.host.Back, nil,
				pane.ScrollColumn(pane.Paragraphs(i18n.T("stats.method_help"), widget.StyleBody)))
		})
	}}}
	if me := s.callbacks.CurrentUser(); me.IsSecretary() && s.callbacks.OpenOfficeExport != nil {
		items = append(items, widget.MenuItem{Icon: icons.Download, Label: i18n.T("export.whole_office"), Run: s.OpenOfficeExport})
	} else if me.Has(roster.Leader) {
		items = append(items, widget.MenuItem{Icon: icons.Check, Label: i18n.T("office_export.review"), Run: s.OpenOfficeExport})
	}

	return items
}
