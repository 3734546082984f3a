//go:build go1.22

// Package textcache shapes and draws text in place of Fyne's own code. Fyne creates a new shaper for
// every text, and parsing the font tables takes longer than shaping a line. It also shapes each text twice (to measure
// and to draw) and rasterises every glyph from its outline each time. Screens repeat the same glyphs and scrolling
// repeats the same texts, so this package keeps both in bounded caches.
package textcache

import (
	"image"
	"image/color"
	"image/draw"
	"math"

	"github.com/go-text/typesetting/di"
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/font/opentype"
	"github.com/go-text/typesetting/language"
	"github.com/go-text/typesetting/shaping"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"
)

// Cache limits. maxCachedGlyphs and maxCachedMaskBytes apply separately to each of the two generations of a
// approximateLRUCache.
const (
	maxCachedGlyphs    = 20_000  // in shaped runs; about 100 bytes each
	maxCachedMaskBytes = 1 << 20 // of rasterised glyphs
	maxCachedFontFaces = 16      // font faces whose parsed tables the shaper caches
	maxCachedTextLen   = 1000    // runes in a run and its context; longer texts are not cached

	// glyphPositionsPerPixel is the number of glyph positions within a pixel, on each axis.
	glyphPositionsPerPixel = 4
)

// Renderer shapes and draws text runs. It is not safe for concurrent use.
type Renderer struct {
	shaper         shaping.HarfbuzzShaper
	shapedRunCache approximateLRUCache[shapedRunKey, shaping.Output]
	glyphMaskCache approximateLRUCache[glyphMaskCacheKey, *image.Alpha]
	rasterizer     vector.Rasterizer
}

// NewRenderer returns a Renderer with empty caches. The Renderer keeps a reference to every font that it has used.
// Callers should parse each font only once, or the copies accumulate in memory.
func NewRenderer() *Renderer {
	s := &Renderer{
		shapedRunCache: approximateLRUCache[shapedRunKey, shaping.Output]{maxWeight: maxCachedGlyphs},
		glyphMaskCache: approximateLRUCache[glyphMaskCacheKey, *image.Alpha]{maxWeight: maxCachedMaskBytes},
	}
	s.shaper.SetFontCacheSize(maxCachedFontFaces)
	return s
}

// Split splits a text into runs that each have one direction, script and font, like shaping.Segmenter. It has a fast
// path for purely Latin text, such as Vietnamese and English. Without the fast path, splitting such text took as long
// as shaping it.
func Split(in shaping.Input, faces shaping.Fontmap) []shaping.Input {
	script := language.Common
	for _, r := range in.Text[in.RunStart:in.RunEnd] {
		if !isLatin(r) {
			return new(shaping.Segmenter).Split(in, faces)
		}
		if script == language.Common {
			script = language.LookupScript(r)
		}
	}

	if in.Direction != di.DirectionLTR || in.RunStart >= in.RunEnd {
		return new(shaping.Segmenter).Split(in, faces)
	}

	in.Script = script
	return shaping.SplitByFace(in, faces)
}

// isLatin reports whether r is in the Latin Unicode blocks or is a dash, quote or ellipsis. None of these characters
// changes the text direction or ends a paragraph.
func isLatin(r rune) bool {
	return r >= ' ' && r <= '~' || r >= 0xa0 && r <= 0x24f || r >= 0x1e00 && r <= 0x1eff || r >= 0x2010 && r <= 0x2027
}

// shapedRunKey holds all inputs that affect the shaping of a text run.
type shapedRunKey struct {
	text      string // including the context around the run
	from, to  int
	face      *font.Face
	size      fixed.Int26_6
	script    language.Script
	language  language.Language
	direction di.Direction
}

// Shape implements shaping.Shaper. The returned glyphs are cached and must not be modified.
func (s *Renderer) Shape(in shaping.Input) shaping.Output {
	if len(in.FontFeatures) > 0 || len(in.Text) > maxCachedTextLen {
		return s.shaper.Shape(in)
	}

	key := shapedRunKey{string(in.Text), in.RunStart, in.RunEnd, in.Face, in.Size, in.Script, in.Language, in.Direction}
	out, ok := s.shapedRunCache.get(key, func(o shaping.Output) int { return 1 + len(o.Glyphs) })
	if !ok {
		out = s.shaper.Shape(in)
		s.shapedRunCache.put(key, out, 1+len(out.Glyphs))
	}

	return out
}

// glyphMaskCacheKey holds everything that a rasterised glyph depends on.
type glyphMaskCacheKey struct {
	face *font.Face
	id   font.GID
	size float32 // pixels per em
	x, y int     // subpixel position, in steps
}

// Draw draws a shaped run in a colour, starting at x with the baseline at y, in pixels. scale is pixels per unit of
// the run's size. A coloured glyph is drawn as its outline, and a bitmap glyph is skipped.
func (s *Renderer) Draw(dst draw.Image, run shaping.Output, textColor color.Color, x, y int, scale float32) {
	src := image.NewUniform(textColor)
	size := float32(run.Size) / 64 * scale
	at := float32(x)
	for _, g := range run.Glyphs {
		column, left := splitSubpixel(at + float32(g.XOffset)/64*scale)
		line, down := splitSubpixel(float32(y) - float32(g.YOffset)/64*scale)
		at += float32(g.XAdvance) / 64 * scale
		mask := s.glyphMask(glyphMaskCacheKey{run.Face, g.GlyphID, size, left, down})
		if mask.Rect.Empty() {
			continue
		}
		draw.DrawMask(dst, mask.Rect.Add(image.Pt(column, line)), src, image.Point{}, mask, mask.Rect.Min, draw.Over)
	}
}

// splitSubpixel splits a coordinate into a pixel and a subpixel step.
func splitSubpixel(coordinate float32) (pixel, step int) {
	n := int(math.Round(float64(coordinate) * glyphPositionsPerPixel))
	pixel = int(math.Floor(float64(n) / glyphPositionsPerPixel))
	return pixel, n - pixel*glyphPositionsPerPixel
}

// glyphMask returns a glyph's alpha mask. The mask's coordinates are relative to the pixel that contains the glyph's
// origin.
func (s *Renderer) glyphMask(glyph glyphMaskCacheKey) *image.Alpha {
	out, ok := s.glyphMaskCache.get(glyph, estimatedMaskBytes)
	if ok {
		return out
	}

	out = &image.Alpha{}
	data := glyph.face.GlyphData(glyph.id)
	if emoji, ok := data.(font.GlyphSVG); ok {
		data = emoji.Outline
	}

	if outline, ok := data.(font.GlyphOutline); ok {
		out = s.rasterize(
			outline.Segments,
			glyph.size/float32(glyph.face.Upem()),
			float32(glyph.x)/glyphPositionsPerPixel,
			float32(glyph.y)/glyphPositionsPerPixel,
		)
	}

	s.glyphMaskCache.put(glyph, out, estimatedMaskBytes(out))
	return out
}

func estimatedMaskBytes(mask *image.Alpha) int { return 128 + len(mask.Pix) }

// rasterize fills an outline after scaling and translating it.
func (s *Renderer) rasterize(outline []opentype.Segment, scale, x, y float32) *image.Alpha {
	box := outlineBounds(outline, scale, x, y)
	if box.Empty() {
		return &image.Alpha{}
	}

	left := x - float32(box.Min.X)
	top := y - float32(box.Min.Y)
	s.rasterizer.Reset(box.Dx(), box.Dy())
	s.rasterizer.DrawOp = draw.Src

	for i := range outline {
		p := outline[i].ArgsSlice()
		at := func(i int) (float32, float32) { return p[i].X*scale + left, top - p[i].Y*scale }
		ax, ay := at(0)
		switch outline[i].Op {
		case opentype.SegmentOpMoveTo:
			s.rasterizer.ClosePath()
			s.rasterizer.MoveTo(ax, ay)
		case opentype.SegmentOpLineTo:
			s.rasterizer.LineTo(ax, ay)
		case opentype.SegmentOpQuadTo:
			bx, by := at(1)
			s.rasterizer.QuadTo(ax, ay, bx, by)
		case opentype.SegmentOpCubeTo:
			bx, by := at(1)
			cx, cy := at(2)
			s.rasterizer.CubeTo(ax, ay, bx, by, cx, cy)
		}
	}

	s.rasterizer.ClosePath()
	out := image.NewAlpha(box)
	s.rasterizer.Draw(out, box, image.Opaque, image.Point{})
	return out
}

// outlineBounds returns the pixel bounds of a glyph outline. It is enough to look at the control points, because a
// curve always lies within their bounding box.
func outlineBounds(outline []opentype.Segment, scale, x, y float32) image.Rectangle {
	if len(outline) == 0 {
		return image.Rectangle{}
	}

	lo := [2]float32{math.MaxFloat32, math.MaxFloat32}
	hi := [2]float32{-math.MaxFloat32, -math.MaxFloat32}
	for i := range outline {
		for _, p := range outline[i].ArgsSlice() {
			px, py := p.X*scale+x, y-p.Y*scale
			lo = [2]float32{min(lo[0], px), min(lo[1], py)}
			hi = [2]float32{max(hi[0], px), max(hi[1], py)}
		}
	}

	down := func(v float32) int { return int(math.Floor(float64(v))) }
	up := func(v float32) int { return int(math.Ceil(float64(v))) }
	return image.Rect(down(lo[0]), down(lo[1]), up(hi[0]), up(hi[1]))
}

// approximateLRUCache approximates an LRU cache with two sets of entries, a young generation and an old generation.
// When the young generation is full, it replaces the old generation. This drops the entries that were not used since
// the previous replacement.
type approximateLRUCache[K comparable, V any] struct {
	young, old        map[K]V
	weight, maxWeight int
}

func (k *approximateLRUCache[K, V]) get(key K, weight func(V) int) (V, bool) {
	if v, ok := k.young[key]; ok {
		return v, true
	}
	v, ok := k.old[key]
	if ok {
		k.put(key, v, weight(v))
	}
	return v, ok
}

func (k *approximateLRUCache[K, V]) put(key K, v V, weight int) {
	if k.young == nil || k.weight+weight > k.maxWeight {
		k.old = k.young
		k.young = map[K]V{}
		k.weight = 0
	}
	k.young[key] = v
	k.weight += weight
}
