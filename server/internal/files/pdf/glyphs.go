package pdf

import (
	"cmp"
	"math"

	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
	forms "phonghop/shared/text"
)

// maxCharsReadPerPage limits how many characters of a page are read.
const maxCharsReadPerPage = 2 * document.MaxRunesPerPage

// extractText extracts the words of a page with their bounding boxes.
func (e *engine) extractText(path string, number int) (*document.Text, error) {
	var text document.Text
	merged := false
	err := e.withOpenFile(path, func(o *openFile) error {
		comments, err := e.prepareMarkup(o, number, true)
		if err != nil {
			return err
		}

		page, err := o.pageRef(number)
		if err != nil {
			return err
		}

		frame, err := o.readPageTransform(page)
		if err != nil {
			return err
		}

		links, err := o.readLinks(page, frame)
		if err != nil {
			return err
		}

		content, err := o.surveyContent(page, frame)
		if err != nil {
			return err
		}

		var contentChars int
		if contentChars, merged, err = o.flattenAnnotationText(&page); err != nil {
			return err
		}

		loaded, err := o.pdfium.FPDFText_LoadPage(&requests.FPDFText_LoadPage{Page: page})
		if err != nil {
			return err
		}

		var truncated bool
		text, truncated, err = o.extractLines(loaded.TextPage, frame, contentChars)
		text.Truncated = text.Truncated || truncated
		_, closeErr := o.pdfium.FPDFText_ClosePage(&requests.FPDFText_ClosePage{TextPage: loaded.TextPage})

		text.Links = links
		text.Content = content
		text.AddComments(comments)
		return cmp.Or(err, closeErr)
	})

	if merged {
		e.close() // frees the flattened copy of the page
	}
	if err != nil {
		return nil, err
	}

	return &text, nil
}

// extractLines extracts the lines of a page. A page whose characters are mostly meaningless is treated as a scan and
// has no lines.
func (o *openFile) extractLines(page references.FPDF_TEXTPAGE, transform pageTransform, contentChars int) (document.Text, bool, error) {
	glyphs, truncated, err := o.readGlyphs(page, transform)
	if err != nil {
		return document.Text{}, false, err
	}

	for i := range glyphs {
		glyphs[i].fromAnnotation = glyphs[i].pdfiumCharIndex >= contentChars
	}

	text, samples := groupGlyphsIntoLines(glyphs)
	if !forms.IsLegible(text.String()) {
		return document.Text{}, truncated, nil
	}

	return text, truncated, o.detectLineFonts(page, text.Lines, samples)
}

// pageTransform converts PDF coordinates (origin at the bottom left, before rotation) to displayed coordinates.
type pageTransform struct {
	left, bottom, right, top float64
	quarterTurns             int // the page's rotation in quarter turns, clockwise
}

func (o *openFile) readPageTransform(page requests.Page) (pageTransform, error) {
	box, err := o.pdfium.FPDF_GetPageBoundingBox(&requests.FPDF_GetPageBoundingBox{Page: page})
	if err != nil {
		return pageTransform{}, err
	}

	rotation, err := o.pdfium.FPDFPage_GetRotation(&requests.FPDFPage_GetRotation{Page: page})
	if err != nil {
		return pageTransform{}, err
	}

	r := box.Rect
	return pageTransform{
		left:         float64(r.Left),
		bottom:       float64(r.Bottom),
		right:        float64(r.Right),
		top:          float64(r.Top),
		quarterTurns: int(rotation.PageRotation) & 3,
	}, nil
}

// rect is a rectangle by its edges; y grows downwards.
type rect struct{ x0, y0, x1, y1 float64 }

func (f pageTransform) transformPoint(x, y float64) (float64, float64) {
	switch f.quarterTurns {
	case 1:
		return y - f.bottom, x - f.left
	case 2:
		return f.right - x, y - f.bottom
	case 3:
		return f.top - y, f.right - x
	}

	return x - f.left, f.top - y
}

func (f pageTransform) transformRect(left, bottom, right, top float64) rect {
	x0, y0 := f.transformPoint(left, bottom)
	x1, y1 := f.transformPoint(right, top)
	return rect{min(x0, x1), min(y0, y1), max(x0, x1), max(y0, y1)}
}

// contains reports whether the centre of r is on the visible page. A cropped page can have content outside its visible
// area.
func (f pageTransform) contains(r rect) bool {
	w, h := f.right-f.left, f.top-f.bottom
	if f.quarterTurns%2 == 1 {
		w, h = h, w
	}
	x, y := (r.x0+r.x1)/2, (r.y0+r.y1)/2
	return x >= 0 && x <= w && y >= 0 && y <= h
}

// readingDirection converts a text angle in radians to the displayed reading direction, in clockwise quarter turns
// from left-to-right.
func (f pageTransform) readingDirection(angle float64) int {
	quarters := int(math.Round(angle / (math.Pi / 2)))
	return ((quarters+f.quarterTurns)%4 + 4) % 4
}

// glyph is one character with its displayed position.
type glyph struct {
	char            rune
	box             rect
	direction       int
	pdfiumCharIndex int // pdfium's character index
	// spaceBefore is true if the file has a space before the glyph; spaceX and spaceY are the centre of that space.
	// inferredSpace is true if pdfium only guessed a space.
	spaceBefore, inferredSpace bool
	spaceX, spaceY             float64
	fromAnnotation             bool        // comes from an annotation, not from the page content
	slantedBounds              *slantedBox // nil for horizontal or vertical text
}

// readGlyphs reads the characters of a page. The spaces and line breaks that pdfium generates are treated only as
// hints. They are unreliable: if a file positions each character separately, pdfium splits words in the wrong places.
func (o *openFile) readGlyphs(page references.FPDF_TEXTPAGE, transform pageTransform) (glyphs []glyph, truncated bool, err error) {
	count, err := o.pdfium.FPDFText_CountChars(&requests.FPDFText_CountChars{TextPage: page})
	if err != nil {
		return nil, false, err
	}

	n := min(max(count.Count, 0), maxCharsReadPerPage)
	glyphs = make([]glyph, 0, n)
	var pending glyph // the spacing before the next glyph
	var high rune     // the first half of a surrogate pair
	for i := range n {
		code, err := o.pdfium.FPDFText_GetUnicode(&requests.FPDFText_GetUnicode{TextPage: page, Index: i})
		if err != nil {
			return nil, false, err
		}

		switch kind, char := classifyCodeUnit(rune(code.Unicode), &high); kind {
		case classIgnored:
		case classSpace:
			if err := o.readSpace(page, i, transform, &pending); err != nil {
				return nil, false, err
			}
		case classGlyph:
			g, err := o.readGlyph(page, i, transform)
			if err != nil {
				return nil, false, err
			}
			if !transform.contains(g.box) {
				break // outside the visible page
			}

			g.pdfiumCharIndex = i
			g.char = char
			g.spaceBefore = pending.spaceBefore
			g.inferredSpace = pending.inferredSpace
			g.spaceX = pending.spaceX
			g.spaceY = pending.spaceY
			glyphs = append(glyphs, g)
			pending = glyph{}
		}
	}

	return glyphs, count.Count > n, nil
}

// readSpace records character i as a space before next. pdfium generates only spaces and line breaks, never glyphs.
func (o *openFile) readSpace(page references.FPDF_TEXTPAGE, i int, transform pageTransform, next *glyph) error {
	generated, err := o.pdfium.FPDFText_IsGenerated(&requests.FPDFText_IsGenerated{TextPage: page, Index: i})
	if err != nil {
		return err
	}

	if generated.IsGenerated {
		next.inferredSpace = true
		return nil
	}

	blank, err := o.readCharBox(page, i, transform)
	next.spaceBefore = true
	next.spaceX = (blank.x0 + blank.x1) / 2
	next.spaceY = (blank.y0 + blank.y1) / 2

	return err
}

func (o *openFile) readGlyph(page references.FPDF_TEXTPAGE, i int, transform pageTransform) (g glyph, err error) {
	angle, err := o.pdfium.FPDFText_GetCharAngle(&requests.FPDFText_GetCharAngle{TextPage: page, Index: i})
	if isWasmTrap(err) {
		return glyph{}, err
	}

	if err == nil {
		g.direction = transform.readingDirection(float64(angle.CharAngle))
		if isDiagonal(float64(angle.CharAngle)) {
			if g.slantedBounds, err = o.readSlantedBox(page, i, transform); err != nil {
				return glyph{}, err
			}
		}
	}

	g.box, err = o.readCharBox(page, i, transform)
	return g, err
}

// readCharBox returns the bounding box of character i.
func (o *openFile) readCharBox(page references.FPDF_TEXTPAGE, i int, transform pageTransform) (box rect, err error) {
	loose, err := o.pdfium.FPDFText_GetLooseCharBox(&requests.FPDFText_GetLooseCharBox{TextPage: page, Index: i})
	if isWasmTrap(err) {
		return rect{}, err
	}

	if err == nil {
		r := loose.Rect
		box = transform.transformRect(float64(r.Left), float64(r.Bottom), float64(r.Right), float64(r.Top))
		if box.x1 > box.x0 && box.y1 > box.y0 {
			return box, nil
		}
	}

	// The font has no metrics, so use the bounding box of the glyph's outline.
	ink, err := o.pdfium.FPDFText_GetCharBox(&requests.FPDFText_GetCharBox{TextPage: page, Index: i})
	if isWasmTrap(err) {
		return rect{}, err
	}
	if err == nil {
		box = transform.transformRect(ink.Left, ink.Bottom, ink.Right, ink.Top)
	}

	return box, nil
}
