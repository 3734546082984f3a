// Package reflow converts a page's lines to paragraphs, headings and lists for screens too small to show the page. It
// adds and drops nothing: every character is in exactly one block, in page order, or in a region that is shown as an
// image. Tables, figures and unreliable lines become such regions.
//
// Text outside the page edges is invisible and is ignored.
//
// The package is pure: the same page always gives the same blocks.
package reflow

import (
	"strings"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

// Kind is the type of a block.
type Kind int

// Block kinds.
const (
	Paragraph      Kind = iota
	Heading             // Level 1 is larger than 2
	ListItem            // has a Marker and a 0-based Level
	HeaderOrFooter      // header or footer, such as a page number
	ImageRegion         // shown as an image; has no text
)

// Block is one element of the reflowed page.
type Block struct {
	Kind       Kind
	Text       string // one paragraph, with single spaces between words
	ListMarker string // list marker as printed
	Level      int
	Box        pagetext.Box // location, clipped to the page
	Lines      []int        // ascending 0-based indexes of the source lines; none for a figure
}

// MaxLinesPerPage is the largest number of lines to reflow. A page with more, such as a drawing, becomes a single
// image region.
const MaxLinesPerPage = 1500

// Page reflows a page. width and height are in points. figures is the result of FindFigures, or nil if there is no
// page image.
func Page(t protocol.PageText, width, height float64, figures []pagetext.Box) []Block {
	p := &page{width: width, height: height, figures: figures, isScan: t.Recognized}
	p.measureLines(t)
	if len(p.lines) == 0 {
		return nil
	}
	if len(t.Lines) > MaxLinesPerPage {
		return []Block{p.wholePageBlock()}
	}

	p.markUnreliableLines()
	p.markHeadersAndFooters()
	p.markTableCells()
	p.buildImageRegions()

	return p.buildBlocks()
}

// CanReflow reports whether a page has any text that can be reflowed. The stamp on a pending scan does not count.
func CanReflow(t protocol.PageText) bool {
	for _, l := range t.Lines {
		if len(l.Words) > 0 && !l.CustomEncoding && !t.Pending && !t.Unreadable {
			return true
		}
	}
	return false
}

// page is the working state while a page is analysed.
type page struct {
	width, height  float64
	figures        []pagetext.Box
	isScan         bool
	lines          []line
	bodyLineHeight float64 // median line height
	lineSpacing    float64 // median line distance, in line heights
	bodyTextIsBold bool    // most of the text is bold
	regions        []imageRegion
}

// line is one line of text on the page. It may combine two extracted lines: a list marker and the text of its list
// item.
type line struct {
	sourceLineIndexes []int // indexes into the page's lines
	words             []string
	wordWidths        []float64 // width of each word in points
	box               pagetext.Box
	height            float64 // median word height
	bold              bool
	runeCount         int
	hasUnreliableText bool // must not be shown as text
	isHeaderOrFooter  bool
	inTextColumn      bool // part of a column of running text
	inTable           bool
	imageRegionNumber int // 1-based region number, or 0 for text
}

func (l line) text() string { return strings.Join(l.words, " ") }

// imageRegion is an area of the page that is shown as an image.
type imageRegion struct {
	box       pagetext.Box
	isFigure  bool
	firstLine int // index in page.lines before which the region is inserted
}

// wholePageBlock returns the whole page as one image region.
func (p *page) wholePageBlock() Block {
	b := Block{Kind: ImageRegion, Box: pagetext.Box{0, 0, p.width, p.height}}
	for _, l := range p.lines {
		b.Lines = append(b.Lines, l.sourceLineIndexes...)
	}
	return b
}

// overlapFraction returns the fraction of the first box's area that lies inside the second box, from 0 to 1.
func overlapFraction(a, b pagetext.Box) float64 {
	c := a.Intersect(b)
	if c.Width() < 0 || c.Height() < 0 {
		return 0
	}
	if a.Area() <= 0 {
		return 1
	}
	return c.Area() / a.Area()
}
