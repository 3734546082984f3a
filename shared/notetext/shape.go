package notetext

import (
	"bytes"
	"strings"
	"sync"

	"github.com/go-text/typesetting/di"
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/font/opentype"
	"github.com/go-text/typesetting/shaping"
	"golang.org/x/image/math/fixed"

	"phonghop/assets/fonts"
	"phonghop/shared/domain/ink"
)

// Glyph is a glyph of fonts.NotoSansRegular, with the position of its origin.
type Glyph struct {
	ID   uint16 // 0 if the font lacks the character
	X, Y float64
}

// cluster is a piece of text within which a line cannot break, such as a Khmer syllable. Its lengths are in em.
type cluster struct {
	text   []rune
	glyphs []Glyph
	width  float64
}

// shaper holds the font. Hold mu while using any other field.
type shaper struct {
	mu        sync.Mutex
	face      *font.Face
	harfbuzz  shaping.HarfbuzzShaper
	segmenter shaping.Segmenter
}

var loadShaper = sync.OnceValue(func() *shaper {
	s := &shaper{}
	s.face, _ = font.ParseTTF(bytes.NewReader(fonts.NotoSansRegular)) // the embedded font is valid
	s.harfbuzz.SetFontCacheSize(1)
	return s
})

// HasGlyph reports whether fonts.NotoSansRegular can draw r.
func HasGlyph(r rune) bool {
	s := loadShaper()
	s.mu.Lock()
	defer s.mu.Unlock()
	_, ok := s.face.NominalGlyph(r)
	return ok
}

// ResolveFace implements shaping.Fontmap.
func (s *shaper) ResolveFace(rune) *font.Face { return s.face }

// em is the size at which text is shaped. It is large because the shaper rounds its results.
const em = 1000 << 6

// shape returns the clusters of each paragraph.
func shape(text string) (paragraphs [][]cluster) {
	s := loadShaper()
	s.mu.Lock()
	defer s.mu.Unlock()

	for paragraph := range strings.SplitSeq(text, "\n") {
		var clusters []cluster
		runes := []rune(paragraph)
		for _, run := range s.segmenter.Split(shaping.Input{
			Text:   runes,
			RunEnd: len(runes),
			Face:   s.face,
			Size:   fixed.Int26_6(em),
		}, s) {
			run.Direction = di.DirectionLTR // the font has no right-to-left script
			glyphs := s.harfbuzz.Shape(run).Glyphs
			for i, g := range glyphs {
				if i == 0 || g.ClusterIndex != glyphs[i-1].ClusterIndex {
					clusters = append(clusters, cluster{text: runes[g.ClusterIndex : g.ClusterIndex+max(g.RuneCount, 1)]})
				}
				c := &clusters[len(clusters)-1]
				id := uint16(g.GlyphID) //nolint:gosec // TrueType glyph IDs have 16 bits
				c.glyphs = append(c.glyphs, Glyph{id, c.width + float64(g.XOffset)/em, -float64(g.YOffset) / em})
				c.width += float64(g.XAdvance) / em
			}
		}

		paragraphs = append(paragraphs, clusters)
	}

	return paragraphs
}

// Outline returns the glyph's contours at a font size. Fill them by the non-zero winding rule.
func (g Glyph) Outline(size float64) (edges []ink.Polygon) {
	const curveSteps = 6
	s := loadShaper()
	s.mu.Lock()
	defer s.mu.Unlock()

	outline, _ := s.face.GlyphData(font.GID(g.ID)).(font.GlyphOutline)
	scale := size / float64(s.face.Upem())

	var from opentype.SegmentPoint
	lineTo := func(x, y float32) {
		edges[len(edges)-1] = append(edges[len(edges)-1], [2]float64{g.X + float64(x)*scale, g.Y - float64(y)*scale})
	}
	for _, segment := range outline.Segments {
		args := segment.ArgsSlice()
		control := args[0]
		to := args[len(args)-1]
		if segment.Op == opentype.SegmentOpMoveTo {
			edges = append(edges, nil)
		}

		for i := float32(1); segment.Op == opentype.SegmentOpQuadTo && i < curveSteps; i++ { // TrueType has no cubic curves
			t, u := i/curveSteps, 1-i/curveSteps
			lineTo(u*u*from.X+2*u*t*control.X+t*t*to.X, u*u*from.Y+2*u*t*control.Y+t*t*to.Y)
		}

		lineTo(to.X, to.Y)
		from = to
	}

	return edges
}
