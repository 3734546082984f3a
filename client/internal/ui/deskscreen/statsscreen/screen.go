// Package statsscreen is the screen on which chairs and secretaries see the statistics of their meetings as charts, and
// save them as a workbook or a report. Screen is the main type.
package statsscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/dropdown"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface{ Org() admin.OrgView }

// Sizes at 100 % scale.
const pageWidth, minFilterWidth, minTileWidth = 1100, 230, 130

// Screen shows the statistics of a period. All methods must be called on the main goroutine.
type Screen struct {
	host      *pane.Host
	service   Service
	onLeave   func()
	component *pane.Component
	scroll    *widget.Scroll

	query    protocol.StatisticsQuery
	topic    int // index into topics
	rowLimit int
	figures  pane.Remote[protocol.Statistics]
	saveErr  error
	isSaving bool
	version  int // increases whenever the page must be rebuilt
}

// New creates the screen, which starts with the current year. onLeave is called when the user leaves it. save may be
// nil; see pane.Host.Save. The caller must call Close.
func New(stack *pane.Stack, server pane.Sender, service Service, onLeave func(), save func(name string, data []byte, done func(error))) *Screen {
	s := &Screen{service: service, onLeave: onLeave, component: pane.NewSpaceFillingComponent(), scroll: pane.NewScroll()}
	s.host = pane.NewHost(server, nil, s.Refresh)
	s.host.Stack, s.host.Save = stack, save
	stack.SetBase(s.component.Object)
	s.query.Period = calendarPeriod(s.host.Now(), monthsPerYear, 0)
	s.fetch()
	return s
}

// Close makes the screen ignore server responses that arrive afterwards.
func (s *Screen) Close() { s.host.Close() }

// Refresh applies a change of language or text size.
func (s *Screen) Refresh() {
	s.component.RebuildIfChanged([]int{s.version, s.figures.Revision}, s.build)
	s.host.Stack.Refresh()
}

func (s *Screen) redraw() {
	s.version++
	s.Refresh()
}

// fetch loads the figures for the current query. It hides the old ones, which would not match the filters.
func (s *Screen) fetch() {
	s.saveErr, s.rowLimit = nil, rowsPerPage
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
		s.isSaving, s.saveErr = false, err
		s.redraw()
	}
	s.isSaving, s.saveErr = true, nil
	s.redraw()
	pane.Fetch(s.host, withQuery(protocol.ExportStatistics.At(), s.query).Query("format", format), func(file protocol.File, err error) {
		if finish(err); err == nil {
			s.host.Save(name, file.Data, s.host.Lifecycle.MainThreadCallback(finish))
		}
	})
}

func (s *Screen) build() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.EqualColumnsOrStack(theme.Gap, minFilterWidth, s.filters()...)}
	switch f := &s.figures.Value; {
	case !s.figures.IsLoaded:
		objects = append(objects, s.figures.Status()...)
	case len(f.Meetings) == 0 && f.Opinions == protocol.VoteCounts{}:
		objects = append(objects, widget.EmptyState(icons.ChartColumn, i18n.T("stats.none"), scopeText(f), nil))
	default:
		objects = append(objects, summaryTiles(f), widget.NewText(scopeText(f), widget.StyleSecondary), s.topicRow())
		objects = append(objects, topics[s.topic].draw(f, s.rowLimit, func() { s.rowLimit += rowsPerPage; s.redraw() })...)
	}
	var notice fyne.CanvasObject
	if s.saveErr != nil {
		notice = widget.NewBanner(widget.BannerError, i18n.ErrorMessage(s.saveErr), "", nil)
	} else if s.isSaving {
		notice = widget.NewBanner(widget.BannerNotice, i18n.T("stats.saving"), "", nil)
	}
	return pane.PageLayout(i18n.T("stats.title"), s.onLeave, nil, widget.WithNotices(pane.FillScrollWithColumn(s.scroll, pageWidth, objects...), notice))
}

// topicRow returns the choice of chart, with the export button beside it.
func (s *Screen) topicRow() fyne.CanvasObject {
	options := make([]dropdown.Option, len(topics))
	for i, t := range topics {
		options[i].Label = i18n.T(t.titleKey)
	}
	choice := dropdown.New("", options, s.topic, func(i int) {
		s.topic, s.rowLimit = i, rowsPerPage
		s.redraw()
	})
	if s.host.Save == nil {
		return choice
	}
	var export *widget.Button
	export = widget.NewButton(i18n.T("stats.export"), widget.ButtonTinted, func() {
		dropdown.Menu{Options: dropdown.Labels(i18n.T("stats.xlsx"), i18n.T("stats.pdf"), i18n.T("stats.docx")),
			OnPicked: func(i int) { s.save([]string{"xlsx", "pdf", "docx"}[i]) }}.ShowBelow(export)
	}).WithIcon(icons.Download)
	return widget.EqualColumnsOrStack(theme.Gap, minFilterWidth, choice, export)
}

// scopeText says which meetings the figures cover, and what they leave out.
func scopeText(f *protocol.Statistics) string {
	note := func(key string, n int) string {
		if n == 0 {
			return ""
		}
		return i18n.T(key, i18n.FormatNumber(n))
	}
	return i18n.Join(" ", i18n.T("stats.scope", formatPeriod(f.Period)), note("stats.unfinished", f.Unfinished), note("stats.cancelled", f.Cancelled), note("stats.restricted", f.RestrictedItems))
}

func summaryTiles(f *protocol.Statistics) fyne.CanvasObject {
	tile := func(labelKey, value string) fyne.CanvasObject {
		return widget.Column(2, widget.NewText(value, widget.StyleHeading), widget.NewText(i18n.T(labelKey), widget.StyleSecondary))
	}
	t, u := f.Total, f.UnitTotal
	pair := func(a, b fyne.CanvasObject) fyne.CanvasObject {
		return widget.EqualColumnsOrStack(theme.Gap, minTileWidth, a, b)
	}
	return widget.NewPanel(widget.EqualColumnsOrStack(theme.Gap, 2*minTileWidth+theme.Gap,
		pair(tile("stats.meetings", i18n.FormatNumber(t.Meetings)), tile("stats.time", formatMinutes(t.Minutes))),
		pair(tile("stats.attended", formatShare(t.Attended, t.Expected)), tile("stats.late_documents", formatShare(u.LateDocuments, u.Documents))),
		pair(tile("stats.tasks_on_time", formatShare(u.TasksOnTime, u.Tasks())), tile("stats.not_printed", i18n.FormatNumber(t.PagesNotPrinted)))))
}
