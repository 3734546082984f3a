package inkview

import (
	"fmt"
	"image"
	"math"
	"strconv"
	"syscall/js"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// canvasSurface is a surface on an HTML canvas over the page view. The browser draws it, so writing causes no frame of Fyne.
type canvasSurface struct {
	view             *View
	element, context js.Value
	scale            float64 // pixels per point
	path             []byte
}

// A canvas takes 15 MB on a tablet. spareSurface keeps one from stroke to stroke, until spareLifetime has passed.
var (
	spareSurface *canvasSurface
	spareTimer   *time.Timer
)

const spareLifetime = 20 * time.Second

// pathUnitsPerPixel is the resolution of path coordinates, which are written as integers.
const pathUnitsPerPixel = 32

// newOwnSurface returns the surface for a stroke of this user.
func newOwnSurface(v *View) surface {
	s := spareSurface
	spareSurface = nil
	if s == nil {
		document := js.Global().Get("document")
		s = &canvasSurface{element: document.Call("createElement", "canvas")}
		s.context = s.element.Call("getContext", "2d")
		document.Call("getElementById", "live-strokes").Call("appendChild", s.element)
	}

	if !s.context.Truthy() { // Safari limits the memory of all canvases
		s.element.Call("remove")
		return newTileSurface(v)
	}

	s.view = v
	return s
}

func (s *canvasSurface) reset(stroke ink.Stroke, p pageview.Placement) {
	s.scale = pixelsPerPoint(p)
	if p.Page == 0 {
		s.element.Set("hidden", true)
		return
	}

	pixels := func(units float32) float64 { return math.Round(float64(units * p.PixelsPerUnit)) }
	at := fyne.CurrentApp().Driver().AbsolutePositionForObject(s.view.pageView)
	perUnit := float64(p.PixelsPerUnit)
	left := pixels(at.X)
	top := pixels(at.Y)
	width := pixels(p.ViewSize.Width)

	height := pixels(p.ViewSize.Height)
	if s.element.Get("width").Float() != width || s.element.Get("height").Float() != height {
		s.element.Set("width", width)
		s.element.Set("height", height)
	}

	s.context.Call("resetTransform")
	s.context.Call("clearRect", 0, 0, width, height)

	c := (&brush{colorMode: p.ColorMode}).colour(stroke)
	alpha := 1.0

	blend := "normal"
	if stroke.Tool.UsesMultiplyBlend() && p.ColorMode == pageview.ColorModeNight {
		c = stroke.RGB()
		alpha = highlighterAlpha
	} else if stroke.Tool.UsesMultiplyBlend() {
		blend = "multiply"
	}

	s.context.Set("fillStyle", fmt.Sprintf("rgba(%d,%d,%d,%v)", c.R, c.G, c.B, alpha))
	s.element.Get("style").Set("cssText", fmt.Sprintf("left:%vpx;top:%vpx;width:%vpx;height:%vpx;mix-blend-mode:%s",
		left/perUnit, top/perUnit, width/perUnit, height/perUnit, blend))
	s.element.Set("hidden", false)

	// The page's origin is on a whole pixel, as are the tiles of the saved strokes.
	origin := p.ToView(0, 0)
	turn := [][2]float64{{1, 0}, {0, 1}, {-1, 0}, {0, -1}}[p.Rotation]
	cos := turn[0] / pathUnitsPerPixel
	sin := turn[1] / pathUnitsPerPixel
	s.context.Call("setTransform", cos, sin, -sin, cos, pixels(at.X+origin.X)-left, pixels(at.Y+origin.Y)-top)
}

func (s *canvasSurface) redraw(area image.Rectangle, outlinesIn func(image.Rectangle) []ink.Polygon) {
	s.path = s.path[:0]
	for _, polygon := range outlinesIn(area) {
		s.path = append(s.path, 'M') // further pairs of coordinates are lines
		for _, p := range polygon {
			for _, coordinate := range p {
				s.path = append(strconv.AppendInt(s.path, int64(math.Round(coordinate*s.scale*pathUnitsPerPixel)), 10), ' ')
			}
		}
	}

	x := area.Min.X * pathUnitsPerPixel
	y := area.Min.Y * pathUnitsPerPixel
	w := area.Dx() * pathUnitsPerPixel
	h := area.Dy() * pathUnitsPerPixel
	js.Global().Call("phonghopFillArea", s.context, x, y, w, h, string(s.path)) // defined in boot.js
}

// remove takes effect in the browser's next frame. Fyne draws the saved stroke in that frame too.
func (s *canvasSurface) remove() {
	s.element.Set("hidden", true)
	freeSpareSurface()
	s.view = nil
	spareSurface = s
	spareTimer = time.AfterFunc(spareLifetime, func() { mainthread.Do(freeSpareSurface) })
}

func freeSpareSurface() {
	if spareSurface != nil {
		spareTimer.Stop()
		spareSurface.element.Set("width", 0) // Go's reference keeps the element alive until the next garbage collection
		spareSurface.element.Call("remove")
		spareSurface = nil
	}
}
