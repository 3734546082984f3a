package inkview

import (
	"cmp"
	"fmt"
	"image"
	"math"
	"runtime"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/ink"
)

// Parameters of a long meeting: ten people write on one page for two hours, each adding a 40-point stroke every eight
// seconds. That makes 9,000 strokes, close to the limit per page.
const (
	longMeetingMinutes        = 120
	longMeetingAnnotatorCount = 10
	pointsPerStroke           = 40
	strokesPerMinute          = 7.5
)

// simulateDrawing simulates ten people who draw from startMinute to endMinute. One person draws on this device, through
// the onPoint callback. The other nine are remote participants.
func (f *fixture) simulateDrawing(startMinute, endMinute int, onPoint func(minute int, feed func())) {
	f.model.Target.IsShared = true
	f.Show(f.model)
	for n := int(float64(startMinute) * strokesPerMinute); n < int(float64(endMinute)*strokesPerMinute); n++ {
		minute := int(float64(n) / strokesPerMinute)
		x, y := 40+float64(n*97%400), 60+float64(n*61%700)
		for i := range pointsPerStroke {
			phase := pointer.Move
			switch i {
			case 0:
				phase = pointer.Down
			case pointsPerStroke - 1:
				phase = pointer.Up
			}
			u := float64(i)
			onPoint(minute, func() { f.sendEvent(pointer.KindPen, phase, x+u*1.4+2*math.Sin(u), y+6*math.Sin(u*0.9)) })
		}

		f.savedStrokes = nil
		f.savedTargets = nil
		f.liveStrokeUpdateLog = nil

		for who := 1; who < longMeetingAnnotatorCount; who++ {
			f.simulateRemoteStroke(n, who)
		}

		f.eventTime += 8 * time.Second
	}
}

// simulateRemoteStroke simulates another participant's stroke, first in progress and then finished.
func (f *fixture) simulateRemoteStroke(n, author int) {
	s := ink.Stroke{ID: fmt.Sprintf("%d-%d", n, author), Page: 1, Version: 1, Tool: ink.Pen, Colour: author % ink.ColourCount, Width: 1}
	var points []ink.Point
	for i := range pointsPerStroke {
		u := float64(i)
		points = append(points, ink.Point{
			X:      40 + float64((n*89+author*37)%400) + u*1.4,
			Y:      60 + float64((n*53+author*71)%700) + 6*math.Sin(u*0.8),
			Millis: i * 12,
		})
	}

	f.model.LiveStrokes = []session.LiveStroke{{Stroke: s, Points: points[:pointsPerStroke/2]}}
	f.Show(f.model)
	f.model.LiveStrokes = nil

	var err error
	if s.Ink, err = ink.Pack(ink.Simplify(points, ink.SimplifyTolerance), false); err != nil {
		f.t.Fatal(err)
	}

	f.model.Shared = f.model.Shared.Apply(ink.StrokeAdded{Stroke: s}, fmt.Sprint(author), time.Time{})
	f.Show(f.model)
}

func percentile99[T cmp.Ordered](all []T) T {
	all = slices.Clone(all)
	slices.Sort(all)
	return all[(len(all)-1)*99/100]
}

// assertMemoryIsBounded checks that the view's data does not grow as the meeting goes on. Only the list of strokes may
// grow.
func (f *fixture) assertMemoryIsBounded(stage string) {
	f.t.Helper()
	inView := len(tilesOverlapping(f.View.placement.VisiblePixels().Intersect(pageBoundsInPixels(f.View.placement)), tileSize))
	if n := len(f.tiles.tiles); n > maxOffscreenTiles+inView {
		f.t.Errorf("%s: %d tiles, %d in view", stage, n, inView)
	}
	if n := len(f.tileLayer.Objects); n > len(f.tiles.tiles) {
		f.t.Errorf("%s: %d pictures of %d tiles", stage, n, len(f.tiles.tiles))
	}

	if len(f.liveLayer.Objects)+len(f.liveStrokes)+len(f.tiles.pendingRemovals) != 0 {
		f.t.Errorf("%s: %d strokes are wet, %d known, %d drying",
			stage, len(f.liveLayer.Objects), len(f.liveStrokes), len(f.tiles.pendingRemovals))
	}

	strokes := f.model.Shared.CountOnPage(1)
	if len(f.tiles.strokes) != strokes || len(f.tiles.rasterizer.boundsByStrokeID) > strokes {
		f.t.Errorf("%s: %d strokes and %d boxes of %d", stage, len(f.tiles.strokes), len(f.tiles.rasterizer.boundsByStrokeID), strokes)
	}
}

// Drawing one point costs the same after two hours as in the first minute, and only the strokes use more memory. The
// test measures allocated bytes, so it does not depend on a clock.
func TestCostPerPointIsConstantAfterTwoHours(t *testing.T) {
	uitest.SkipUnderRace(t)
	if testing.Short() {
		t.Skip("two hours of writing take a while")
	}

	d := newFixture(t, fyne.NewSize(700, 560))
	var first, last []uint64
	var before, after runtime.MemStats
	var orders []int

	d.simulateDrawing(0, longMeetingMinutes, func(minute int, feed func()) {
		if minute != 0 && minute != longMeetingMinutes-1 {
			feed()
			if minute == longMeetingMinutes/2 && len(orders) == 0 {
				d.waitUntilIdle()
				orders = append(orders, d.tiles.latestJobSequenceNumber)
			}
			return
		}

		runtime.ReadMemStats(&before)
		feed()
		runtime.ReadMemStats(&after)

		if minute == 0 {
			first = append(first, after.TotalAlloc-before.TotalAlloc)
		} else {
			last = append(last, after.TotalAlloc-before.TotalAlloc)
		}
	})

	d.waitUntilIdle()
	d.assertMemoryIsBounded("after two hours")
	if n := d.model.Shared.CountOnPage(1); n != longMeetingMinutes*strokesPerMinute*longMeetingAnnotatorCount {
		t.Fatalf("%d strokes", n)
	}

	a, b := percentile99(first), percentile99(last)
	const slack = 8 << 10 // allowance for unrelated allocations
	if b > a*3/2+slack {
		t.Errorf("one point in a hundred takes more than %d bytes in the first minute and than %d in the last", a, b)
	}

	t.Logf("99 of 100 points allocate at most %d bytes in the first minute, %d in the last", a, b)
	if d.tiles.latestJobSequenceNumber != orders[0] {
		t.Errorf("tiles were drawn again %d times while strokes came on top", d.tiles.latestJobSequenceNumber-orders[0])
	}
}

func TestTilesOfNewPageAreShownProgressively(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	d.page.SetFitMode(pageview.FitWidth)
	d.waitUntilIdle()

	for _, s := range randomStrokes(t, 300) {
		d.model.Private = d.model.Private.Apply(ink.StrokeAdded{Stroke: s}, "me", time.Time{})
	}

	d.model.Target.Page = 2
	d.page.SetPage(2)
	d.Show(d.model)
	d.model.Target.Page = 1
	d.page.SetPage(1)
	d.Show(d.model)
	d.runUntil("the first tile", func() bool { return len(d.tileLayer.Objects) > 0 })
	if !d.tiles.jobRunning || len(d.tileLayer.Objects) != 1 {
		t.Errorf("%d tiles were seen at once, busy %t", len(d.tileLayer.Objects), d.tiles.jobRunning)
	}

	d.runUntil("all of them", func() bool { return !d.tiles.jobRunning })
	if n := len(d.tileLayer.Objects); n < 4 {
		t.Errorf("%d tiles in the end", n)
	}
}

// At high zoom, the cache keeps only the image tiles near the visible area. A tile that was removed from the cache is
// drawn again when it is needed.
func TestTileCountIsLimitedOnEnlargedPage(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	for _, s := range randomStrokes(t, 300) {
		d.model.Shared = d.model.Shared.Apply(ink.StrokeAdded{Stroke: s}, "a", time.Time{})
	}

	d.Show(d.model)
	page := image.Rect(0, 0, 6000, 8000)
	area := image.Rect(0, 0, 1500, 1000)

	view := func(at image.Point) {
		for range 2 { // the first pass draws the tiles, the second finds them cached
			d.tiles.requestTiles(10, page, area.Add(at))
			d.runUntil("tiles in view", func() bool { return !d.tiles.jobRunning })
		}

		inView := tilesOverlapping(area.Add(at).Intersect(page), tileSize)
		if n := len(d.tiles.tiles); n > maxOffscreenTiles+len(inView) {
			t.Fatalf("%d tiles at %v", n, at)
		}

		shown := 0
		for _, tl := range d.tiles.tiles {
			if tl.canvasImage != nil {
				shown++
			}
		}

		if len(d.tileLayer.Objects) != shown {
			t.Errorf("%d pictures of %d tiles at %v", len(d.tileLayer.Objects), shown, at)
		}

		for _, p := range inView {
			if d.tiles.tiles[p] == nil {
				t.Errorf("tile %v is missing at %v", p, at)
			}
		}
	}

	for y := 0; y < 8000; y += 1000 {
		for x := 0; x < 6000; x += 1500 {
			view(image.Pt(x, y))
		}
	}

	if d.tiles.tiles[image.Pt(0, 0)] != nil {
		t.Error("the first corner is still kept")
	}

	view(image.Pt(0, 0))
}
