// Package inkview draws annotations over a pageview.PageView and turns pointer input into strokes, erasures and lasso
// selections. View reports user actions through Callbacks and knows nothing about the network or the rules of layers.
//
// Use it only on Fyne's main goroutine.
package inkview

import (
	"image/color"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// Callbacks connects a View to its owner. Any field may be nil. Without OnStroke the view is read-only.
type Callbacks struct {
	// OnStroke asks to save a finished stroke in the target layer.
	OnStroke func(target annotations.StrokeDestination, s ink.Stroke)
	// OnLiveStroke reports new points of a stroke in progress; startIndex is the number of earlier points.
	OnLiveStroke func(target annotations.StrokeDestination, s ink.Stroke, startIndex int, points []ink.Point)
	// OnErase asks to remove or replace strokes.
	OnErase func(target annotations.StrokeDestination, results []annotations.EraseResult)
	// OnLaser reports the laser pointer's position in page points; hidden is true when the pointer is turned off.
	OnLaser func(x, y float64, hidden bool)
	// OnGesture gets the Down event before a tool acts on it, and the Up or Cancel event afterwards.
	OnGesture func(e pointer.Event)
	// OnNote asks to edit the note at a page position, or to create one there.
	OnNote func(x, y float64)
	// OnMarkTapped is called when a writing tool only touches a page position. If it returns true, nothing is drawn.
	OnMarkTapped func(x, y float64) bool
	// PageText returns the page's words for text highlighting; ok is false if they are not loaded or there are none.
	PageText func() (t protocol.PageText, ok bool)
	// OnSelectionChanged is called when the lasso selection changes.
	OnSelectionChanged func()
}

// View is the annotation overlay of one pageview.PageView.
type View struct {
	// IsReadOnly passes all input to the page.
	IsReadOnly bool

	callbacks       Callbacks
	pageView        *pageview.PageView
	container       *fyne.Container
	tileLayer       *fyne.Container
	liveLayer       *fyne.Container // strokes in progress
	indicatorLayers [numIndicators]*fyne.Container
	tiles           *tileCache
	placement       pageview.Placement
	closed          bool

	inkState   annotations.InkView
	layers     [2]ink.Layer
	pageNumber int
	target     annotations.StrokeDestination // the target that page belongs to
	// erasedStrokeIDs contains the IDs of the strokes that the eraser has hidden but that are still in the annotation
	// layers. fragments contains the parts of these strokes that were not erased.
	erasedStrokeIDs       map[string]bool
	erasedStrokeFragments []ink.Stroke

	inkRouter    pointer.InkRouter
	gesture      gesture
	gestureArea  ink.Box // the paper of the gesture's layer
	pointerKind  pointer.Kind
	lastStrokeAt time.Time
	liveStrokes  map[string]*liveStroke // those of other participants, and one that is being saved
	// savedLiveStrokes are in the layers, and stay until the tiles contain them.
	savedLiveStrokes map[string]*liveStroke
	selectedStrokes  []ink.Stroke
	selectionTarget  annotations.StrokeDestination
	selectionBox     ink.Box

	laser          *session.LaserPointer
	laserFadeTimer *time.Timer
	redrawTimer    *time.Timer
	awaitedScale   float64 // at which redrawTimer requests tiles; 0 if it is not running
	awaitedPause   time.Duration
	changeTimer    *time.Timer
	shownChange    annotations.InkChange
	warningLabels  warningLabels
	now            func() time.Time
}

// New creates the overlay for a page view that has not been drawn yet. Call Close to stop its background work.
func New(page *pageview.PageView, callbacks Callbacks) *View {
	v := &View{
		IsReadOnly:       callbacks.OnStroke == nil,
		callbacks:        callbacks,
		pageView:         page,
		tileLayer:        container.NewWithoutLayout(),
		liveLayer:        container.NewWithoutLayout(),
		erasedStrokeIDs:  map[string]bool{},
		liveStrokes:      map[string]*liveStroke{},
		savedLiveStrokes: map[string]*liveStroke{},
		now:              time.Now,
	}

	v.container = container.NewWithoutLayout(v.tileLayer, v.liveLayer)
	for i := range v.indicatorLayers {
		v.indicatorLayers[i] = container.NewWithoutLayout()
		v.container.Add(v.indicatorLayers[i])
	}

	v.tiles = newTileCache(v.tileLayer, v.onTilesChanged)
	page.SetOverlay(v)
	return v
}

// Close stops the background work and clears the overlay.
func (v *View) Close() {
	if v.closed {
		return
	}

	v.closed = true
	for _, t := range []*time.Timer{v.laserFadeTimer, v.redrawTimer, v.changeTimer} {
		if t != nil {
			t.Stop()
		}
	}

	switch v.gesture.(type) {
	case *freehandGesture, *shapeGesture:
		v.cancelGesture() // a browser shows the stroke outside the view
	}

	v.gesture = nil
	v.tiles.close()
}

// SetFingerWrites sets whether a finger or the mouse uses the tool. A pen always does, and turns this off.
func (v *View) SetFingerWrites(enabled bool) {
	v.inkRouter.FingerWrites = enabled
	if !enabled {
		v.InterruptGesture()
		v.ClearSelection()
	}
}

// FingerWrites reports whether a finger or the mouse uses the tool.
func (v *View) FingerWrites() bool { return v.inkRouter.FingerWrites }

// StartsStroke reports whether a pointer-down event would start a stroke.
func (v *View) StartsStroke(e pointer.Event) bool {
	return !v.closed && !v.IsReadOnly && v.inkRouter.StartsStroke(e)
}

// Paper returns the shown page with its writing space.
func (v *View) Paper() ink.Paper { return paperOf(v.placement) }

func paperOf(p pageview.Placement) ink.Paper {
	return ink.Paper{Width: float64(p.W), Height: float64(p.H), HasMargin: p.HasMargin, BlankPages: p.BlankPages}
}

// PaperOf returns the part of Paper that belongs to the target's layer.
func (v *View) PaperOf(target annotations.StrokeDestination) ink.Paper {
	p := v.Paper()
	if target.IsShared {
		p.HasMargin = false
		p.BlankPages = 0
	}
	return p
}

// TargetAt returns the layer for writing at a page position. The margin and blank pages are always private.
func (v *View) TargetAt(x, y float64) annotations.StrokeDestination {
	to := v.inkState.Target
	p := v.Paper()
	isInMargin := p.HasMargin && x > p.Width
	isOnBlankPage := p.BlankPages > 0 && y > p.Height
	if isInMargin || isOnBlankPage {
		to.IsShared = false
	}
	return to
}

// Object implements pageview.Overlay.
func (v *View) Object() fyne.CanvasObject { return v.container }

// Show updates the overlay with the current annotation state.
func (v *View) Show(state annotations.InkView) {
	if v.closed {
		return
	}

	tool := v.inkState.Pen.Tool
	v.inkState = state
	if state.Pen.Tool != tool {
		v.ClearSelection()
	}

	v.update()
}

// update applies state changes to the visible page.
func (v *View) update() {
	page := v.placement.Page
	if page == 0 || page != v.inkState.Target.Page {
		page = 0
	}

	target := v.inkState.Target
	target.IsShared = false
	if page != v.pageNumber || target != v.target {
		v.InterruptGesture()
		v.pageNumber = page
		v.target = target
		v.erasedStrokeIDs = map[string]bool{}
		v.erasedStrokeFragments = nil
		v.ClearSelection()
		v.tiles.clear()
		v.tiles.strokes = nil
		v.layers = [2]ink.Layer{}
	}

	now := [2]ink.Layer{v.inkState.Shared, v.inkState.Private}
	if page != 0 && !(now[0].IsCopyOf(v.layers[0]) && now[1].IsCopyOf(v.layers[1])) {
		was := v.layers
		v.layers = now
		if done := v.newLiveStrokeCleanup(); !v.appendNewStrokes(was, done) {
			v.mergeLayers(done)
		}
	}

	v.showRemoteStrokes()
	v.drawNoteHandles()
	v.drawChange()
	v.drawWarnings()
	v.showLaser(v.inkState.Laser)
	v.scheduleTileRequest()
}

// InterruptGesture ends the current gesture. A freehand stroke is saved on the page where it was
// drawn.
func (v *View) InterruptGesture() {
	if w, ok := v.gesture.(*freehandGesture); ok {
		v.gesture = nil
		w.finish()
		return
	}
	v.cancelGesture()
}

// mergeLayers passes the strokes of the page's shared and private layers to the tile cache. The private strokes are
// drawn on top of the shared strokes.
func (v *View) mergeLayers(onDrawn func()) {
	if v.pageNumber == 0 {
		onDrawn()
		return
	}

	strokes := append(v.layers[0].StrokesOnPage(v.pageNumber), v.layers[1].StrokesOnPage(v.pageNumber)...)
	if len(v.erasedStrokeIDs)+len(v.erasedStrokeFragments) > 0 {
		kept := strokes[:0]
		for _, s := range strokes {
			if !v.erasedStrokeIDs[s.ID] {
				kept = append(kept, s)
			}
		}
		strokes = append(kept, v.erasedStrokeFragments...)
	}

	v.tiles.setStrokes(strokes, onDrawn)
}

// appendNewStrokes draws newly added strokes on top of the existing ones. Its cost does not depend on how many strokes
// the page has. If the layers changed in any other way, it draws nothing and returns false.
func (v *View) appendNewStrokes(previous [2]ink.Layer, onDrawn func()) bool {
	if v.pageNumber == 0 || len(v.erasedStrokeIDs)+len(v.erasedStrokeFragments) > 0 {
		return false
	}

	var added []ink.Stroke
	for i, l := range v.layers {
		came, went, top := l.ChangesSince(previous[i], v.pageNumber)
		if len(went) > 0 || !top {
			return false
		}
		if i == 0 && len(came) > 0 && previous[1].CountOnPage(v.pageNumber) > 0 {
			return false // the new strokes belong below those of the upper layer
		}
		added = append(added, came...)
	}

	v.tiles.appendStrokes(added, onDrawn)
	return true
}

// newLiveStrokeCleanup returns a function that removes the temporary drawings of the strokes that are now saved in the
// layers. Call the function after the image tiles contain these strokes.
func (v *View) newLiveStrokeCleanup() func() {
	done := map[string]*liveStroke{}
	for id, w := range v.liveStrokes {
		if v.hasStroke(id) {
			done[id], v.savedLiveStrokes[id] = w, w
			delete(v.liveStrokes, id)
		}
	}

	return func() {
		for id, w := range done {
			delete(v.savedLiveStrokes, id)
			w.surface.remove()
		}
	}
}

func (v *View) hasStroke(id string) bool {
	for _, l := range v.layers {
		if _, ok := l.Stroke(id); ok {
			return true
		}
	}
	return false
}

// showRemoteStrokes shows other participants' strokes in progress.
func (v *View) showRemoteStrokes() {
	there := map[string]bool{}
	for _, l := range v.inkState.LiveStrokes {
		id := l.Stroke.ID
		if l.Stroke.Page != v.pageNumber || v.hasStroke(id) {
			continue
		}

		there[id] = true
		w := v.liveStrokes[id]
		if w == nil {
			w = newLiveStroke(l.Stroke, newTileSurface(v), v.placement)
			v.liveStrokes[id] = w
		}

		switch {
		case l.Stroke.Tool.IsCurved() && len(l.Points) > len(w.points) && isPrefix(w.points, l.Points):
			w.addPoints(l.Points[len(w.points):]...)
		case len(l.Points) != len(w.points) || !isPrefix(w.points, l.Points):
			w.setPoints(append([]ink.Point(nil), l.Points...))
		}
	}

	for id, w := range v.liveStrokes {
		if !there[id] {
			delete(v.liveStrokes, id)
			w.surface.remove()
		}
	}
}

func isPrefix(short, long []ink.Point) bool {
	if len(short) > len(long) {
		return false
	}
	n := len(short)
	return n == 0 || (short[n-1] == long[n-1] && short[0] == long[0])
}

// SetPlacement implements pageview.Overlay.
func (v *View) SetPlacement(placement pageview.Placement) {
	if v.closed {
		return
	}

	old := v.placement
	looksDifferent := placement.ColorMode != old.ColorMode || placement.Rotation != old.Rotation
	if looksDifferent || paperOf(placement) != v.Paper() {
		v.tiles.brush.colorMode = placement.ColorMode
		v.tiles.rotateImage = placement.Rotate
		v.tiles.clear()
	}

	isShifted := placement.Page != old.Page || placement.X != old.X || placement.Y != old.Y
	isResized := placement.Zoom != old.Zoom ||
		placement.PixelsPerUnit != old.PixelsPerUnit ||
		placement.ViewSize != old.ViewSize ||
		placement.Pixels != old.Pixels

	v.placement = placement
	v.tiles.setPage(placement.Pixels)
	if looksDifferent || isShifted || isResized {
		v.positionTilesOverPage()
		for _, all := range []map[string]*liveStroke{v.liveStrokes, v.savedLiveStrokes} {
			for _, w := range all {
				w.setPlacement(v.placement)
			}
		}

		if v.gesture != nil {
			v.gesture.reposition()
		}

		v.placeLaser()
		v.drawSelectionBox()
	}

	v.update()
}

// positionTilesOverPage positions the tiles over the page.
func (v *View) positionTilesOverPage() {
	s := v.tiles.scale
	if s == 0 || v.placement.Page == 0 {
		return
	}
	for _, tl := range v.tiles.tiles {
		tl.place(v.placement, s)
	}
}

func (v *View) onTilesChanged() {
	if !v.closed {
		v.positionTilesOverPage()
		v.pageView.Repaint()
	}
}

// scheduleTileRequest requests the missing tiles. During a zoom it waits until the scale stops changing.
func (v *View) scheduleTileRequest() {
	if v.pageNumber == 0 {
		v.tileLayer.Objects = nil
		return
	}

	scale := pixelsPerPoint(v.placement)
	if v.tiles.scale != 0 && v.tiles.scale != scale && v.tiles.nextScale != scale {
		pause := v.placement.RenderPause
		if v.awaitedScale == scale && v.awaitedPause == pause {
			return
		}

		v.awaitedScale = scale
		v.awaitedPause = pause
		if v.redrawTimer != nil {
			v.redrawTimer.Stop()
		}

		v.redrawTimer = time.AfterFunc(pause, func() { mainthread.Do(v.requestTiles) })
		return
	}

	v.requestTiles()
}

func (v *View) requestTiles() {
	v.awaitedScale = 0
	if v.closed || v.pageNumber == 0 {
		return
	}
	v.tiles.requestTiles(pixelsPerPoint(v.placement), pageBoundsInPixels(v.placement), v.placement.VisiblePixels())
	v.positionTilesOverPage()
}

// Size and fade timing of the laser pointer.
const (
	laserRadius       = 7
	laserFadeDelay    = 700 * time.Millisecond
	laserFadeDuration = 600 * time.Millisecond
)

var laserRed = color.NRGBA{0xe5, 0x1c, 0x23, 0xff}

// showLaser shows the presenter's laser pointer, which fades when it is not updated.
func (v *View) showLaser(l *session.LaserPointer) {
	staysHidden := l == nil && v.laser == nil
	staysInPlace := l != nil && v.laser != nil && *l == *v.laser
	if staysHidden || staysInPlace {
		return
	}
	v.laser = l
	v.placeLaser()
}

func (v *View) placeLaser() {
	if v.laserFadeTimer != nil {
		v.laserFadeTimer.Stop()
	}

	v.clearIndicator(laserIndicator)
	if v.laser == nil || v.placement.Page == 0 || v.pageNumber == 0 {
		return
	}

	old := v.now().Sub(v.laser.UpdatedAt)
	left := float32(1 - float64(old-laserFadeDelay)/float64(laserFadeDuration))
	if left <= 0 {
		return
	}

	left = min(left, 1)
	at := v.placement.ToView(v.laser.X, v.laser.Y)
	for _, ring := range []struct{ r, a float32 }{{2.6, 0.18}, {1.7, 0.35}, {1, 1}} {
		c := laserRed
		c.A = uint8(255 * ring.a * left)
		v.addCircle(laserIndicator, at, theme.Scaled(laserRadius)*ring.r, c, color.Transparent, 0)
	}

	next := 60 * time.Millisecond
	if old < laserFadeDelay {
		next = max(laserFadeDelay-old, time.Millisecond)
	}

	v.laserFadeTimer = time.AfterFunc(next, func() { mainthread.Do(v.fadeLaser) })
}

func (v *View) fadeLaser() {
	if !v.closed {
		v.placeLaser()
	}
}
