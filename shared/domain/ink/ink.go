// Package ink implements handwritten annotations: a Stroke with its geometry and encoding, and a Layer of strokes that
// several people can share.
//
// Coordinates are page points (1/72 inch) from the top left corner of the displayed page, with y downwards, regardless
// of the file's rotation or page boxes. Finished strokes are immutable: they are only added and erased. The package
// has no clock, randomness or I/O.
package ink

import (
	"fmt"
	"math"
	"time"

	"phonghop/shared/text"
)

// Tool is the drawing tool that made a stroke.
type Tool string

// Drawing tools.
const (
	Pen           Tool = "pen"            // 1 to MaxStrokePoints points, drawn as a curve
	Highlighter   Tool = "highlighter"    // like Pen, but wide and translucent
	TextHighlight Tool = "text_highlight" // 2 points per line of text: top left and bottom right of its box
	Line          Tool = "line"           // 2 points
	Arrow         Tool = "arrow"          // 2 points; the arrowhead is at the second
	Rect          Tool = "rect"           // 2 points: opposite corners
	Ellipse       Tool = "ellipse"        // 2 points: opposite corners of the bounding box
	Note          Tool = "note"           // 2 points: top left and bottom right of the box in which its text wraps
	BlankPage     Tool = "blank_page"     // 2 points: the corners of a blank page (see Paper); it draws nothing
)

// Limits on handwritten annotations. A command that exceeds a limit is refused; existing strokes are never dropped.
const (
	MaxStrokePoints   = 4000        // per stroke
	MaxHighlightLines = 200         // lines of text per TextHighlight
	MaxText           = 1000        // runes per note
	MaxNoteLines      = 40          // paragraphs per note
	MaxStrokeMillis   = 10 * 60_000 // maximum duration of a stroke
	// MaxPageNumber is the highest page number.
	MaxPageNumber = 5000
	// AllowedPointsBeyondPageEdge is how far a stroke may extend beyond the page's edge, in points, to tolerate a slip
	// of the hand.
	AllowedPointsBeyondPageEdge = 72
	// MaxCoordinate limits coordinates when the page size is unknown.
	MaxCoordinate = 100_000 + AllowedPointsBeyondPageEdge

	MaxPageStrokes   = 10_000 // per page of a layer
	MaxPersonStrokes = 10_000 // per person and layer
	MaxLayerStrokes  = 15_000 // per layer
	MaxLayerBytes    = 4 << 20
	// MaxStrokesPerCommand is the maximum number of strokes that one command erases or adds.
	MaxStrokesPerCommand = 500
)

// The number of available colours and widths.
const (
	ColourCount = 5
	WidthCount  = 3
)

// Point is one sample of the pen.
type Point struct {
	X, Y float64 // page points
	// Millis is the time since the stroke's first point.
	Millis int
	// Pressure ranges from 0 to 1, for strokes that record it.
	Pressure float64
}

// Stroke is one movement of a drawing tool, or one text note. The Ink field holds the stroke's points as encoded by
// Pack. The server sets the fields Author and At.
type Stroke struct {
	ID string `json:"id"` // random, chosen by the client
	// Page is 1-based. Version is the document version that the stroke was drawn on.
	Page    int    `json:"page"`
	Version int    `json:"version"`
	Tool    Tool   `json:"tool"`
	Colour  int    `json:"colour"`
	Width   int    `json:"width"`
	Ink     string `json:"ink"`
	Text    string `json:"text,omitempty"`
	// AttachedTo is the ID of the highlight or the handwriting on which a Note comments, or "". That stroke may no longer exist.
	AttachedTo string `json:"attached_to,omitempty"`
	// Origin is the ID of the first stroke from which this one was made by moving, retyping or erasing a part, or "".
	Origin string `json:"origin,omitempty"`
	Author string `json:"author,omitempty"`
	// At is when the stroke was stored, in Unix milliseconds.
	At int64 `json:"at,omitempty"`
}

// Time returns when the stroke was stored.
func (s Stroke) Time() time.Time { return time.UnixMilli(s.At).UTC() }

// IsCurved reports whether the tool's points are drawn as a smooth curve.
func (t Tool) IsCurved() bool { return t == Pen || t == Highlighter }

// Error reports an invalid stroke. What names the property of the stroke that is outside its allowed range.
type Error struct{ What string }

func (e *Error) Error() string { return "ink: " + e.What + " is out of its bounds" }

func newOutOfBoundsError(field string) error { return &Error{field} }

// Normalize returns the stroke with its text normalized and with Author and At cleared. It runs all validity checks
// that do not need to know the page, and returns an *Error if one fails.
func (s Stroke) Normalize() (Stroke, error) {
	s.Author = ""
	s.At = 0
	switch {
	case !text.ValidID(s.ID), s.Origin != "" && !text.ValidID(s.Origin):
		return s, newOutOfBoundsError("id")
	case s.Page < 1 || s.Page > MaxPageNumber:
		return s, newOutOfBoundsError("page")
	case s.Version < 1 || s.Version > 1000:
		return s, newOutOfBoundsError("version")
	case s.Colour < 0 || s.Colour >= ColourCount:
		return s, newOutOfBoundsError("colour")
	case s.Width < 0 || s.Width >= WidthCount:
		return s, newOutOfBoundsError("width")
	}

	points, err := Unpack(s.Ink)
	if err != nil {
		return s, err
	}
	if !s.Tool.acceptsPointCount(len(points)) {
		return s, newOutOfBoundsError("tool or points")
	}

	return s.normalizeText()
}

func (s Stroke) normalizeText() (Stroke, error) {
	if s.AttachedTo != "" && (s.Tool != Note || !text.ValidID(s.AttachedTo)) {
		return s, newOutOfBoundsError("attached_to")
	}

	if s.Tool != Note {
		if s.Text != "" {
			return s, newOutOfBoundsError("text")
		}
		return s, nil
	}

	var ok bool
	if s.Text, ok = text.CleanParagraphs(s.Text, 1, MaxText); !ok || countLines(s.Text) > MaxNoteLines {
		return s, newOutOfBoundsError("text")
	}

	return s, nil
}

func countLines(s string) int {
	n := 1
	for i := range len(s) {
		if s[i] == '\n' {
			n++
		}
	}
	return n
}

// acceptsPointCount reports whether a stroke of this tool may have that many points.
func (t Tool) acceptsPointCount(points int) bool {
	switch t {
	case Pen, Highlighter:
		return points >= 1 && points <= MaxStrokePoints
	case TextHighlight:
		return points >= 2 && points%2 == 0 && points <= 2*MaxHighlightLines
	case Line, Arrow, Rect, Ellipse, Note, BlankPage:
		return points == 2
	}

	return false
}

// IsOnPage reports whether all points are within AllowedPointsBeyondPageEdge of a page of the given size in points.
func (s Stroke) IsOnPage(width, height float64) bool {
	points, err := Unpack(s.Ink)
	if err != nil {
		return false
	}

	for _, p := range points {
		if p.X < -AllowedPointsBeyondPageEdge ||
			p.Y < -AllowedPointsBeyondPageEdge ||
			p.X > width+AllowedPointsBeyondPageEdge ||
			p.Y > height+AllowedPointsBeyondPageEdge {
			return false
		}
	}

	return true
}

// RGB is an ink colour.
type RGB struct{ R, G, B uint8 }

var (
	penColours       = [ColourCount]RGB{{0x1a, 0x3f, 0xa8}, {0xc6, 0x1a, 0x1a}, {0x12, 0x12, 0x12}, {0x0f, 0x6b, 0x2f}, {0x7a, 0x1f, 0x8f}}
	highlightColours = [ColourCount]RGB{{0xff, 0xe9, 0x4d}, {0xff, 0xb3, 0xc7}, {0xd0, 0xd0, 0xd0}, {0xa8, 0xea, 0xa0}, {0xff, 0xcc, 0x80}}
	penWidths        = [WidthCount]float64{0.8, 1.6, 3.2}
	highlightWidths  = [WidthCount]float64{8, 13, 20}
	textSizes        = [WidthCount]float64{10, 12, 16}
)

// UsesMultiplyBlend reports whether the tool's colour is multiplied with the page's colours, as for a highlighter. Dark
// text under such a stroke stays readable.
func (t Tool) UsesMultiplyBlend() bool { return t == Highlighter || t == TextHighlight }

// RGB returns the stroke's colour.
func (s Stroke) RGB() RGB {
	i := min(max(s.Colour, 0), ColourCount-1)
	if s.Tool.UsesMultiplyBlend() {
		return highlightColours[i]
	}
	return penColours[i]
}

// Thickness returns the stroke's width in points or, for a note, its font size.
func (s Stroke) Thickness() float64 {
	i := min(max(s.Width, 0), WidthCount-1)
	switch s.Tool {
	case Highlighter:
		return highlightWidths[i]
	case Note:
		return textSizes[i]
	}
	return penWidths[i]
}

// Text metrics of a note, as multiples of the font size: the line spacing, and the distance from the top edge to the
// first baseline.
const (
	NoteLineHeightFactor = 1.3
	NoteBaselineFactor   = 1.0
)

// NotePadding is the space between the box of a note and its text, in points.
const NotePadding = 6

// NoteBackground is the colour behind a note's text, which keeps it readable over the text of the page.
var NoteBackground = RGB{0xff, 0xf6, 0xc8}

// Box is a rectangle in page points, with MinX <= MaxX and MinY <= MaxY.
type Box struct{ MinX, MinY, MaxX, MaxY float64 }

// Overlaps reports whether b and o intersect or touch.
func (b Box) Overlaps(o Box) bool {
	return b.MinX <= o.MaxX && o.MinX <= b.MaxX && b.MinY <= o.MaxY && o.MinY <= b.MaxY
}

// Grow returns the box enlarged by the given amount on every side.
func (b Box) Grow(margin float64) Box {
	return Box{MinX: b.MinX - margin, MinY: b.MinY - margin, MaxX: b.MaxX + margin, MaxY: b.MaxY + margin}
}

// Bounds returns the bounding box of the drawn stroke.
func (s Stroke) Bounds() Box {
	if s.Tool == Note || s.Tool == BlankPage {
		p, err := Unpack(s.Ink)
		if err != nil || len(p) != 2 {
			return Box{}
		}
		return Box{MinX: min(p[0].X, p[1].X), MinY: min(p[0].Y, p[1].Y), MaxX: max(p[0].X, p[1].X), MaxY: max(p[0].Y, p[1].Y)}
	}

	box := EmptyBox()
	for _, path := range s.Paths(DrawTolerance) {
		box = box.Union(path.Bounds())
	}

	if box.MinX > box.MaxX {
		return Box{}
	}

	return box
}

// Union returns the smallest box that contains b and o.
func (b Box) Union(o Box) Box {
	return Box{MinX: min(b.MinX, o.MinX), MinY: min(b.MinY, o.MinY), MaxX: max(b.MaxX, o.MaxX), MaxY: max(b.MaxY, o.MaxY)}
}

// EmptyBox returns a box that contains no point. Its union with another box is that box.
func EmptyBox() Box {
	return Box{MinX: math.Inf(1), MinY: math.Inf(1), MaxX: math.Inf(-1), MaxY: math.Inf(-1)}
}

// Contains reports whether a point is inside b or on its edge.
func (b Box) Contains(x, y float64) bool { return b.Overlaps(Box{MinX: x, MinY: y, MaxX: x, MaxY: y}) }

// Pack encodes the top left and bottom right corners, like the function Pack.
func (b Box) Pack() (string, error) {
	return Pack([]Point{{X: b.MinX, Y: b.MinY}, {X: b.MaxX, Y: b.MaxY}}, false)
}

// String identifies the stroke for logs without revealing its content.
func (s Stroke) String() string { return fmt.Sprintf("%s %s on page %d", s.Tool, s.ID, s.Page) }
