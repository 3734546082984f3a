package icons

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
)

// GridSize is the side of the square that icons are drawn on, and StrokeWidth is their stroke width. Caps and joins are
// round.
const (
	GridSize    = 24.0
	StrokeWidth = 2.0
)

// Point is a position on the grid; y increases downwards.
type Point struct{ X, Y float64 }

// Stroke is a polyline drawn with StrokeWidth. A single point is a dot.
type Stroke []Point

var strokeCache sync.Map // Name -> []Stroke

// Strokes returns the icon as polylines, fine enough for curves to look smooth at 200 pixels. The slices are shared
// and must not be modified. An unknown icon has no strokes.
func Strokes(n Name) []Stroke {
	if s, ok := strokeCache.Load(n); ok {
		list, _ := s.([]Stroke)
		return list
	}

	var list []Stroke
	if source, ok := SVG(n); ok {
		// The error is ignored because a test checks that every embedded icon parses.
		list, _ = parseSVG(source)
	}

	strokeCache.Store(n, list)
	return list
}

func parseSVG(source []byte) ([]Stroke, error) {
	var all []Stroke
	decoder := xml.NewDecoder(bytes.NewReader(source))
	for {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, fmt.Errorf("icons: %w", err)
		}

		start, ok := token.(xml.StartElement)
		if !ok {
			continue
		}

		part, err := elementStrokes(start)
		if err != nil {
			return nil, fmt.Errorf("icons: %s: %w", start.Name.Local, err)
		}

		all = append(all, part...)
	}
}

type attributes map[string]string

func (a attributes) number(name string) float64 {
	v, err := strconv.ParseFloat(a[name], 64)
	if err != nil {
		return 0
	}
	return v
}

func elementStrokes(e xml.StartElement) ([]Stroke, error) {
	a := attributes{}
	for _, attr := range e.Attr {
		a[attr.Name.Local] = attr.Value
	}

	switch e.Name.Local {
	case "svg":
		return nil, nil
	case "path":
		return flattenPath(a["d"])
	case "line":
		return []Stroke{{{a.number("x1"), a.number("y1")}, {a.number("x2"), a.number("y2")}}}, nil
	case "circle":
		x := a.number("cx")
		y := a.number("cy")
		r := a.number("r")
		return flattenPath(fmt.Sprintf("M%g %gA%g %g 0 1 1 %g %gA%g %g 0 1 1 %g %gZ", x-r, y, r, r, x+r, y, r, r, x-r, y))
	case "rect":
		return flattenPath(roundRectPath(a))
	case "polyline", "polygon":
		d := "M" + strings.TrimSpace(a["points"])
		if e.Name.Local == "polygon" {
			d += "Z"
		}
		return flattenPath(d)
	default:
		return nil, errors.New("unknown element")
	}
}

func roundRectPath(a attributes) string {
	x := a.number("x")
	y := a.number("y")
	w := a.number("width")
	h := a.number("height")
	r := max(a.number("rx"), a.number("ry"))
	return fmt.Sprintf("M%g %gh%ga%g %g 0 0 1 %g %gv%ga%g %g 0 0 1 %g %gh%ga%g %g 0 0 1 %g %gv%ga%g %g 0 0 1 %g %gZ",
		x+r, y, w-2*r, r, r, r, r, h-2*r, r, r, -r, r, 2*r-w, r, r, -r, -r, 2*r-h, r, r, r, -r)
}
