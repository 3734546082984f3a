package inkview

import (
	"context"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"math"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notetext"
	"phonghop/shared/protocol"
)

// fakeLinedPageSource is a document with grey lines in place of text.
type fakeLinedPageSource struct{}

func (fakeLinedPageSource) Pages() int                           { return 5 }
func (fakeLinedPageSource) PageSize(int) (width, height float32) { return 595, 842 }

func (fakeLinedPageSource) PageImage(ctx context.Context, _, width int) (*image.RGBA, error) {
	return renderLinedPage(width, image.Rect(0, 0, width, width*842/595)), ctx.Err()
}

func (fakeLinedPageSource) Tile(ctx context.Context, _, width, x, y int) (*image.RGBA, error) {
	r := image.Rect(x*512, y*512, x*512+512, y*512+512)
	return renderLinedPage(width, r.Intersect(image.Rect(0, 0, width, width*842/595))), ctx.Err()
}

func renderLinedPage(width int, part image.Rectangle) *image.RGBA {
	out := image.NewRGBA(image.Rect(0, 0, part.Dx(), part.Dy()))
	draw.Draw(out, out.Rect, image.White, image.Point{}, draw.Src)

	s := float64(width) / 595
	for i := range 20 {
		y := 100 + 30*float64(i)
		r := image.Rect(int(80*s), int(y*s), int(500*s), int((y+8)*s)).Sub(part.Min)
		draw.Draw(out, r, image.NewUniform(color.Gray{90}), image.Point{}, draw.Src)
	}

	return out
}

// fixture is an annotated page in a window, with callbacks that accept every change.
type fixture struct {
	*View
	t                   testing.TB
	page                *pageview.PageView
	window              fyne.Window
	mainQueue           chan func()
	model               annotations.InkView
	savedStrokes        []ink.Stroke
	savedTargets        []annotations.StrokeDestination
	liveStrokeUpdateLog []string
	eventTime           time.Duration
	noteCount           int
	pageText            protocol.PageText
	laserUpdateLog      []string
}

func newFixture(t testing.TB, size fyne.Size) *fixture {
	t.Helper()
	uitest.App(theme.Options{Mode: theme.Light})
	d := &fixture{t: t, mainQueue: make(chan func(), 4096), page: pageview.NewPageView()}
	restore := mainthread.ReplaceRunner(func(f func()) { d.mainQueue <- f })
	d.model = annotations.InkView{
		Me:     "me",
		Target: annotations.StrokeDestination{Layer: meeting.LayerID{Item: "i", Document: "d"}, Page: 1, Version: 1},
		Pen:    annotations.PenSettings{Tool: annotations.ToolPen, Colour: 0, Width: 1, HighlighterWidth: 1},
	}

	d.View = New(d.page, Callbacks{
		OnStroke: func(to annotations.StrokeDestination, s ink.Stroke) {
			s.Page, s.Version = to.Page, to.Version
			d.savedStrokes = append(d.savedStrokes, s)
			d.savedTargets = append(d.savedTargets, to)
			layer := &d.model.Private
			if to.IsShared {
				layer = &d.model.Shared
			}
			*layer = layer.Apply(ink.StrokeAdded{Stroke: s}, "me", time.Time{})
			d.Show(d.model)
		},
		OnErase: func(_ annotations.StrokeDestination, all []annotations.EraseResult) {
			for _, r := range all {
				d.model.Private = d.model.Private.Apply(
					ink.StrokesReplaced{IDs: []string{r.Stroke.ID}, Strokes: r.RemainingPieces},
					"me",
					time.Time{},
				)
			}
			d.Show(d.model)
		},
		OnLiveStroke: func(_ annotations.StrokeDestination, s ink.Stroke, from int, points []ink.Point) {
			d.liveStrokeUpdateLog = append(d.liveStrokeUpdateLog, fmt.Sprintf("%d+%d", from, len(points)))
		},
		OnNote:   func(float64, float64) { d.noteCount++ },
		PageText: func() (protocol.PageText, bool) { return d.pageText, len(d.pageText.Lines) > 0 },
		OnLaser: func(x, y float64, off bool) {
			d.laserUpdateLog = append(d.laserUpdateLog, fmt.Sprintf("%.0f %.0f %t", x, y, off))
		},
	})

	d.window = test.NewWindow(d.page)
	d.window.SetPadded(false)
	d.window.Resize(size)
	d.page.SetSource(fakeLinedPageSource{}, 1)
	d.SetFingerWrites(true)
	d.Show(d.model)
	d.waitUntilIdle()

	t.Cleanup(func() {
		d.Close()
		d.page.Close()
		d.window.Close()
		restore()
	})

	return d
}

// waitUntilIdle runs queued main-goroutine work until none arrives for a while.
func (f *fixture) waitUntilIdle() {
	for {
		select {
		case f := <-f.mainQueue:
			f()
		case <-time.After(250 * time.Millisecond):
			return
		}
	}
}

// runUntil runs queued main-goroutine work until the condition holds.
func (f *fixture) runUntil(description string, condition func() bool) {
	f.t.Helper()
	limit := time.After(20 * time.Second)
	for !condition() {
		select {
		case f := <-f.mainQueue:
			f()
		case <-limit:
			f.t.Fatalf("never came: %s", description)
		}
	}
}

func (f *fixture) sendEvent(kind pointer.Kind, phase pointer.EventPhase, x, y float64) {
	f.eventTime += 8 * time.Millisecond
	at := f.View.placement
	p := fyne.NewPos(at.X+float32(x)*at.Zoom, at.Y+float32(y)*at.Zoom)

	f.View.HandlePointer(pointer.Event{
		ID:       1,
		Kind:     kind,
		Phase:    phase,
		X:        p.X,
		Y:        p.Y,
		Pressure: pointer.DefaultPressure,
		Time:     f.eventTime,
	})
}

// draw drags the pointer through the given page points.
func (f *fixture) draw(kind pointer.Kind, points ...[2]float64) {
	for i, p := range points {
		phase := pointer.Move
		if i == 0 {
			phase = pointer.Down
		}
		f.sendEvent(kind, phase, p[0], p[1])
	}

	last := points[len(points)-1]
	f.sendEvent(kind, pointer.Up, last[0], last[1])
	f.eventTime += 500 * time.Millisecond
}

func (f *fixture) selectTool(tool annotations.Tool) {
	f.model.Pen.Tool = tool
	f.Show(f.model)
}

func wavePoints(x, y, length, height float64) [][2]float64 {
	var out [][2]float64
	for i := range 60 {
		u := float64(i) / 59
		out = append(out, [2]float64{x + u*length, y + height*math.Sin(u*12)})
	}
	return out
}

// capture returns the window's pixels once all rendering has finished.
func (f *fixture) capture() image.Image {
	uitest.WaitUntilIdle(func(wait time.Duration) bool {
		select {
		case work := <-f.mainQueue:
			work()
			return true
		case <-time.After(wait):
			return false
		}
	})
	return f.window.Canvas().Capture()
}

// hasInkAt reports whether two captures of the current view differ within three points of a position on the page.
func (f *fixture) hasInkAt(blank, inked image.Image, at [2]float32) bool {
	toPixel := func(offset float32) image.Point {
		return image.Pt(f.window.Canvas().PixelCoordinateForPosition(f.page.ToViewPosition(at[0]+offset, at[1]+offset)))
	}

	area := image.Rectangle{Min: toPixel(-3), Max: toPixel(3)}
	if !area.In(inked.Bounds()) {
		f.t.Fatalf("%v is out of view", at)
	}
	return differ(blank, inked, area)
}

func differ(a, b image.Image, area image.Rectangle) bool {
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			if a.At(x, y) != b.At(x, y) {
				return true
			}
		}
	}
	return false
}

// assertInk checks, for each named position on the page, whether ink was added there since blank was captured.
func (f *fixture) assertInk(blank image.Image, want bool, positions map[string][2]float32) {
	f.t.Helper()
	inked := f.capture()
	for name, at := range positions {
		if got := f.hasInkAt(blank, inked, at); got != want {
			f.t.Errorf("zoom %.2f, %s: has ink is %v", f.page.Zoom(), name, got)
		}
	}
}

func (f *fixture) drawWithEveryTool() {
	f.draw(pointer.KindMouse, wavePoints(90, 120, 160, 18)...)
	f.draw(pointer.KindMouse, [2]float64{270, 120})
	f.model.Pen.Colour = 1
	f.selectTool(annotations.ToolArrow)
	f.draw(pointer.KindMouse, [2]float64{300, 160}, [2]float64{420, 130})
	f.selectTool(annotations.ToolRect)
	f.draw(pointer.KindMouse, [2]float64{300, 180}, [2]float64{440, 230})
	f.selectTool(annotations.ToolEllipse)
	f.draw(pointer.KindMouse, [2]float64{100, 180}, [2]float64{220, 230})
	f.selectTool(annotations.ToolLine)
	f.draw(pointer.KindMouse, [2]float64{90, 250}, [2]float64{450, 262})
	f.selectTool(annotations.ToolHighlighter)
	f.draw(pointer.KindMouse, [2]float64{85, 284}, [2]float64{400, 286})
	f.model.Pen.HighlighterColour = 3
	f.Show(f.model)
	f.pageText = protocol.PageText{Lines: []protocol.TextLine{
		{Words: []protocol.TextWord{{Text: "a", Box: [4]float64{80, 310, 200, 318}}, {Text: "b", Box: [4]float64{210, 310, 500, 318}}}},
		{Words: []protocol.TextWord{{Text: "c", Box: [4]float64{80, 340, 260, 348}}, {Text: "d", Box: [4]float64{270, 340, 500, 348}}}},
	}}
	f.draw(pointer.KindMouse, [2]float64{230, 314}, [2]float64{150, 343})
	s := ink.Stroke{ID: "note", Page: 1, Version: 1, Tool: ink.Note, Width: 1, Text: "Đề nghị thẩm định lại số liệu quý III"}

	s, err := notetext.Fit(s, 100, 370, 140, f.Paper().Bounds())
	if err != nil {
		f.t.Fatal("no note")
	}

	f.callbacks.OnStroke(f.model.Target, s)
}

func TestEveryToolLeavesInkWhereItWasUsed(t *testing.T) {
	uitest.RequireScreenshots(t)
	d := newFixture(t, fyne.NewSize(700, 560))
	zoomIn := func() {
		d.page.SetFitMode(pageview.FitWidth)
		d.page.ShowRect(pageview.PageRect{X: 80, Y: 100, W: 240, H: 170})
	}

	d.page.SetPage(2)
	d.page.SetFitMode(pageview.FitPage)
	blankSecondPage := d.capture()
	d.page.SetPage(1)
	blankSmall := d.capture()
	zoomIn()
	blankLarge := d.capture()
	d.page.SetFitMode(pageview.FitWidth)
	d.page.ScrollTo(0)
	blank := d.capture()

	d.drawWithEveryTool()
	if len(d.savedStrokes) != 9 {
		t.Fatalf("%d strokes", len(d.savedStrokes))
	}

	topLeft := map[string][2]float32{"pen": {90, 120}, "dot": {270, 120}, "ellipse": {160, 180}, "line": {90, 250}}
	others := map[string][2]float32{
		"arrow":             {360, 145},
		"rectangle":         {370, 180},
		"highlighter":       {240, 285},
		"highlighted words": {400, 314},
		"note":              {104, 374},
	}
	untouched := map[string][2]float32{"inside the ellipse": {160, 205}, "between the shapes": {260, 205}}

	d.assertInk(blank, true, topLeft)
	d.assertInk(blank, true, others)
	d.assertInk(blank, false, untouched)

	zoomIn()
	d.assertInk(blankLarge, true, topLeft)
	d.assertInk(blankLarge, false, untouched)

	d.page.SetFitMode(pageview.FitPage)
	d.assertInk(blankSmall, true, topLeft)
	d.assertInk(blankSmall, true, others)
	d.assertInk(blankSmall, false, untouched)

	d.page.SetPage(2)
	d.model.Target.Page = 2
	d.Show(d.model)
	d.assertInk(blankSecondPage, false, topLeft)
	d.assertInk(blankSecondPage, false, others)
}

func TestLiveStrokeIsShown(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	d.page.SetFitMode(pageview.FitWidth)
	blank := d.capture()

	for i, p := range wavePoints(90, 150, 300, 30) {
		phase := pointer.Move
		if i == 0 {
			phase = pointer.Down
		}
		d.sendEvent(pointer.KindMouse, phase, p[0], p[1])
	}

	d.model.LiveStrokes = []session.LiveStroke{
		{
			Stroke: ink.Stroke{ID: "o1", Page: 1, Version: 1, Tool: ink.Pen, Colour: 1, Width: 2},
			Points: []ink.Point{newPoint(100, 300), newPoint(150, 260), newPoint(200, 300), newPoint(250, 280)},
		},
		{
			Stroke: ink.Stroke{ID: "o2", Page: 1, Version: 1, Tool: ink.Highlighter, Width: 1},
			Points: []ink.Point{newPoint(90, 224), newPoint(400, 224)},
		},
		{
			Stroke: ink.Stroke{ID: "o3", Page: 2, Version: 1, Tool: ink.Pen, Width: 1},
			Points: []ink.Point{newPoint(0, 0), newPoint(400, 400)},
		},
	}

	d.model.Laser = &session.LaserPointer{X: 450, Y: 200, UpdatedAt: d.now()}
	fixed := d.now()
	d.now = func() time.Time { return fixed }
	d.Show(d.model)

	d.assertInk(blank, true, map[string][2]float32{
		"own stroke":           {90, 150},
		"another person's pen": {100, 300},
		"their highlighter":    {240, 224},
		"their laser pointer":  {450, 200},
	})
	d.assertInk(blank, false, map[string][2]float32{"a stroke on another page": {350, 350}})
}

func TestTapDrawsDotAndDragKeepsEndpoints(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	d.draw(pointer.KindPen, [2]float64{100, 100})
	d.draw(pointer.KindPen, [2]float64{50, 300}, [2]float64{400, 310}) // a fast stroke with no intermediate points
	if len(d.savedStrokes) != 2 {
		t.Fatalf("%d strokes", len(d.savedStrokes))
	}

	dot, _ := ink.Unpack(d.savedStrokes[0].Ink)
	if len(dot) != 1 || math.Hypot(dot[0].X-100, dot[0].Y-100) > 0.1 {
		t.Errorf("a tap became %v", dot)
	}

	line, _ := ink.Unpack(d.savedStrokes[1].Ink)
	if a, b := line[0], line[len(line)-1]; math.Hypot(a.X-50, a.Y-300) > 0.1 || math.Hypot(b.X-400, b.Y-310) > 0.1 {
		t.Errorf("a fast stroke goes from %v to %v", a, b)
	}

	d.runUntil("nothing wet is left", func() bool { return len(d.liveLayer.Objects) == 0 })
}

func TestTwoFingersMoveThePageAndDrawNothing(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	send := func(id int, phase pointer.EventPhase, x, y float32) []pointer.Event {
		d.eventTime += 20 * time.Millisecond
		return d.View.HandlePointer(pointer.Event{
			ID:       id,
			Kind:     pointer.KindFinger,
			Phase:    phase,
			X:        x,
			Y:        y,
			Pressure: pointer.DefaultPressure,
			Time:     d.eventTime,
		})
	}

	send(1, pointer.Down, 100, 100)
	send(1, pointer.Move, 103, 100)
	if len(d.liveLayer.Objects) != 1 {
		t.Fatal("one finger does not write")
	}

	left := send(2, pointer.Down, 200, 200)
	if len(left) != 2 || len(d.liveLayer.Objects) != 0 {
		t.Errorf("two fingers: %d events for the page, %d strokes", len(left), len(d.liveLayer.Objects))
	}

	send(2, pointer.Up, 220, 220)
	send(1, pointer.Up, 103, 100)
	if len(d.savedStrokes) != 0 {
		t.Error("something was drawn")
	}

	d.SetFingerWrites(false)
	if left := send(3, pointer.Down, 50, 50); len(left) != 1 {
		t.Error("while reading the page does not get the finger")
	}
}

// If the page turns during a stroke, the stroke is saved on the old page and the new page stays empty.
func TestPageTurnEndsStroke(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	d.sendEvent(pointer.KindPen, pointer.Down, 100, 100)
	d.sendEvent(pointer.KindPen, pointer.Move, 150, 120)
	d.model.Target.Page = 2
	d.page.SetPage(2)
	d.Show(d.model)
	d.sendEvent(pointer.KindPen, pointer.Move, 300, 400)
	d.sendEvent(pointer.KindPen, pointer.Up, 300, 400)
	if len(d.savedStrokes) != 1 || d.savedTargets[0].Page != 1 {
		t.Fatalf("%d strokes, to %v", len(d.savedStrokes), d.savedTargets)
	}

	points, _ := ink.Unpack(d.savedStrokes[0].Ink)
	if last := points[len(points)-1]; math.Hypot(last.X-150, last.Y-120) > 0.1 {
		t.Errorf("it ends at %v", last)
	}
	if len(d.liveLayer.Objects) != 0 {
		t.Error("a stroke of page 1 hangs over page 2")
	}
}

func TestLongStrokeIsSplit(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	var way [][2]float64
	for i := range 9000 {
		way = append(way, [2]float64{300 + 100*math.Cos(float64(i)/40), 400 + 100*math.Sin(float64(i)/37)})
	}

	d.draw(pointer.KindPen, way...)
	if len(d.savedStrokes) != 3 {
		t.Fatalf("%d strokes", len(d.savedStrokes))
	}

	for i, s := range d.savedStrokes {
		if _, err := s.Normalize(); err != nil {
			t.Errorf("piece %d: %v", i, err)
		}
		if i == 0 {
			continue
		}

		before, _ := ink.Unpack(d.savedStrokes[i-1].Ink)
		now, _ := ink.Unpack(s.Ink)
		if a, b := before[len(before)-1], now[0]; math.Hypot(a.X-b.X, a.Y-b.Y) > 0.1 {
			t.Errorf("a gap of %v to %v", a, b)
		}
	}
}

func TestErasersAndLasso(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	d.draw(pointer.KindMouse, [2]float64{100, 100}, [2]float64{300, 100}, [2]float64{500, 100})
	d.draw(pointer.KindMouse, [2]float64{100, 200}, [2]float64{300, 200}, [2]float64{500, 200})
	d.selectTool(annotations.ToolPartialEraser)
	d.draw(pointer.KindMouse, [2]float64{300, 150}, [2]float64{300, 230})

	page := d.model.Private.StrokesOnPage(1)
	if len(page) != 3 {
		t.Fatalf("after rubbing a part: %d strokes", len(page))
	}

	d.selectTool(annotations.ToolEraser)
	d.draw(pointer.KindMouse, [2]float64{200, 60}, [2]float64{200, 130})
	if n := len(d.model.Private.StrokesOnPage(1)); n != 2 {
		t.Fatalf("after erasing a stroke: %d strokes", n)
	}

	d.selectTool(annotations.ToolLasso)
	d.draw(pointer.KindMouse, [2]float64{90, 190}, [2]float64{310, 190}, [2]float64{310, 215}, [2]float64{90, 215})
	if d.SelectedStrokeCount() != 1 {
		t.Fatalf("the lasso holds %d", d.SelectedStrokeCount())
	}

	d.draw(pointer.KindMouse, [2]float64{200, 200}, [2]float64{200, 300})
	moved := d.selectedStrokes[0]

	points, _ := ink.Unpack(moved.Ink)
	if math.Abs(points[0].Y-300) > 0.2 {
		t.Errorf("moved to %v", points[0])
	}

	d.DeleteSelection()
	if n := len(d.model.Private.StrokesOnPage(1)); n != 1 || d.SelectedStrokeCount() != 0 {
		t.Errorf("after taking it away: %d strokes, %d held", n, d.SelectedStrokeCount())
	}

	d.selectTool(annotations.ToolNote)
	d.draw(pointer.KindMouse, [2]float64{100, 500})
	d.selectTool(annotations.ToolLaser)
	d.draw(pointer.KindMouse, [2]float64{120, 500}, [2]float64{130, 510})
	if d.noteCount != 1 || fmt.Sprint(d.laserUpdateLog) != "[120 500 false 130 510 false 130 510 true]" {
		t.Errorf("notes %d, laser %v", d.noteCount, d.laserUpdateLog)
	}
}

func TestOnlySharedStrokesAreSentLive(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	d.draw(pointer.KindMouse, [2]float64{100, 100}, [2]float64{120, 100}, [2]float64{140, 100})
	if len(d.liveStrokeUpdateLog) != 0 {
		t.Fatalf("a private stroke was told: %v", d.liveStrokeUpdateLog)
	}

	d.model.Target.IsShared = true
	d.Show(d.model)
	d.draw(pointer.KindMouse, [2]float64{100, 200}, [2]float64{120, 200}, [2]float64{140, 200})
	if fmt.Sprint(d.liveStrokeUpdateLog) != "[0+1 1+1 2+1]" {
		t.Errorf("told %v", d.liveStrokeUpdateLog)
	}
}

func TestLaserFades(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	now := time.Now()
	d.now = func() time.Time { return now }
	d.model.Laser = &session.LaserPointer{X: 100, Y: 100, UpdatedAt: now}
	d.Show(d.model)
	if len(d.indicatorLayers[laserIndicator].Objects) == 0 {
		t.Fatal("not seen")
	}

	now = now.Add(2 * time.Second)
	d.runUntil("it has faded", func() bool { return len(d.indicatorLayers[laserIndicator].Objects) == 0 })
}
