package readerscreen

import (
	"image/color"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// inkLayer shows the annotations of the current document over the page view.
type inkLayer struct {
	*inkview.View
	core       *readerCore
	inkService *annotations.Service
	marks      ink.Layer // see display.ReaderOptions

	state annotations.InkView
	// adjacent holds the read-only annotation layers of the pages next to the current one.
	adjacent map[*pageview.PageView]*inkview.View
}

// attach creates the view over the page. The layer adds the callbacks that send strokes to those in callbacks.
func (l *inkLayer) attach(callbacks inkview.Callbacks) {
	s := l.core.shell
	id := l.core.meetingID
	callbacks.OnStroke = func(to annotations.StrokeDestination, stroke ink.Stroke) {
		s.ShowCommandResult(l.inkService.AddStroke(id, to, stroke))
	}
	callbacks.OnErase = func(to annotations.StrokeDestination, all []annotations.EraseResult) {
		s.ShowCommandResult(l.inkService.EraseStrokes(id, to, all))
	}
	callbacks.OnLiveStroke = func(to annotations.StrokeDestination, stroke ink.Stroke, from int, points []ink.Point) {
		l.inkService.SendLiveStroke(id, to, stroke, from, points)
	}
	callbacks.OnLaser = func(x, y float64, off bool) { l.inkService.MoveLaser(id, x, y, off) }
	callbacks.OnSelectionChanged = s.Refresh
	l.View = inkview.New(l.core.pageView, callbacks)

	l.adjacent = map[*pageview.PageView]*inkview.View{}
	l.core.pageView.OnNewAdjacentView = func(page *pageview.PageView) { l.adjacent[page] = inkview.New(page, inkview.Callbacks{}) }
}

func (l *inkLayer) close() {
	if pen := l.state.Pen; pen.Tool != "" && pen.Tool != annotations.ToolHighlighter { // nobody expects to begin with the eraser
		pen.Tool = annotations.ToolPen
		l.inkService.SetPenSettings(pen)
	}

	l.View.Close()
	for _, v := range l.adjacent {
		v.Close()
	}
}

// load loads the annotations. There are none until the document has loaded.
func (l *inkLayer) load() {
	l.state = annotations.InkView{}
	if documents := l.core.documents; documents.current() != nil && documents.hash() == l.core.position.current().DocumentHash {
		l.state = l.read()
	}
}

// read returns the annotations that this reader may show at its position.
func (l *inkLayer) read() annotations.InkView {
	v := l.inkService.InkAt(l.core.meetingID, l.core.position.current().Position)
	switch {
	case l.core.position.current().IsReadOnly:
		return annotations.InkView{
			Target:         v.Target,
			Pen:            v.Pen,
			Private:        l.marks,
			AnnotatedPages: l.marks.PagesWithStrokes(),
		}
	case l.core.position.isIndependent():
		return v.WithoutSharing()
	}

	return v
}

// current returns the annotations that were loaded last. Callers must not change them.
func (l *inkLayer) current() *annotations.InkView { return &l.state }

// showOnCurrentPage shows the loaded annotations of the current page.
func (l *inkLayer) showOnCurrentPage() {
	l.IsReadOnly = l.core.position.current().IsReadOnly
	l.Show(l.state)
}

// showOnAdjacentPages shows the annotations of the pages next to the current one.
func (l *inkLayer) showOnAdjacentPages() {
	for _, page := range l.core.pageView.AdjacentPageViews() {
		m := l.state
		m.Target.Page = page.Page()
		m.LiveStrokes = nil
		m.Laser = nil
		l.adjacent[page].Show(m)
	}
}

// unfoldMargin shows the margin at once, without waiting for the next load.
func (l *inkLayer) unfoldMargin() {
	orientation := l.core.window.orientation()
	l.state.Pen.TogglesMargin[orientation] = orientation == 0
	l.inkService.SetPenSettings(l.state.Pen)
}

func (l *inkLayer) privateTarget() annotations.StrokeDestination {
	to := l.state.Target
	to.IsShared = false
	return to
}

func (l *inkLayer) stopFingerWriting() {
	l.SetFingerWrites(false)
	l.selectSharedLayer(false)
}

// selectSharedLayer selects the shared or the private layer.
func (l *inkLayer) selectSharedLayer(enabled bool) {
	l.core.shell.ShowCommandResult(l.inkService.SelectSharedLayer(l.core.meetingID, enabled))
	l.core.shell.Redraw()
}

// layerChip names the layer on which the user writes. A user who may write on both switches with it.
func (l *inkLayer) layerChip() fyne.CanvasObject {
	icon := icons.Lock
	label := i18n.T("reader.private_layer")
	kind := widget.ChipNeutral

	isShared := l.state.Target.IsShared
	if isShared {
		icon = icons.Users
		label = i18n.T("reader.shared_layer")
		kind = widget.ChipSharedAnnotation
	}

	if !l.state.CanWriteSharedLayer {
		return widget.NewChip(label, kind).WithIcon(icon)
	}

	return widget.NewIconButton(icon, label, func() { l.selectSharedLayer(!isShared) }).AsChip(kind)
}

// withLayerBorder draws a border around the page while the user annotates the shared layer.
func (l *inkLayer) withLayerBorder(page fyne.CanvasObject) fyne.CanvasObject {
	if !l.state.Target.IsShared {
		return page
	}
	edge := canvas.NewRectangle(color.Transparent)
	edge.StrokeColor = theme.Color(theme.SharedAnnotationColor)
	edge.StrokeWidth = theme.Scaled(5)
	return container.NewStack(page, edge)
}

// positionOfOldVersionNotes returns a page of the latest earlier version whose annotations could not be transferred to
// the current version. It returns the zero value if there is no such page.
func (l *inkLayer) positionOfOldVersionNotes() agenda.Position {
	if len(l.state.UnmatchedPages) == 0 {
		return agenda.Position{}
	}
	return slices.MaxFunc(l.state.UnmatchedPages, func(a, b annotations.UnmatchedAnnotatedPage) int {
		return a.Position.Place.Version - b.Position.Place.Version
	}).Position
}
