// Package reanchor maps positions in one version of a document to another, so that annotations stay with the words
// they were made on.
//
// It maps only what it is sure of, by text and position or, for pages without text, by image hash. Other annotations
// stay with their own version. The package has no clock, randomness or I/O.
package reanchor

import (
	"cmp"
	"math"
	"slices"

	"phonghop/shared/domain/ink"
)

// Page is the content of one page. Sizes and boxes are in page points.
type Page struct {
	Width, Height float64
	Lines         []Line // in reading order
	// ImageHash identifies the appearance of a scan, or of a page without text. It is empty if unknown.
	ImageHash string
	// IsScan means that Lines were recognised from an image, so their accents and boxes are inexact.
	IsScan bool
}

// Line is a line of text with its bounding box.
type Line struct {
	Text string
	Box  ink.Box
}

// Map maps positions in an old version of a document to positions in a new version. It is sent as JSON. The zero Map
// maps nothing.
type Map struct {
	// Pages has one element for each page of the old version. The element is the number of the new page that contains
	// most of the old page's text, or 0 if there is no such page.
	Pages []int `json:"pages"`
	// Areas are sorted by Page.
	Areas []Area `json:"areas"`
	// Sizes and TargetSizes have the width and height of each page of the old and the new version.
	Sizes       [][2]float64 `json:"sizes,omitempty"`
	TargetSizes [][2]float64 `json:"target_sizes,omitempty"`
	// Provisional means that scanned pages are still being recognised, so a later map may cover more.
	Provisional bool `json:"provisional,omitempty"`
}

// Area is a part of a page in the old document version that appears unchanged in the new version.
type Area struct {
	Page       int        `json:"page"`        // 1-based
	Box        [4]float64 `json:"box"`         // left, top, right, bottom
	TargetPage int        `json:"target_page"` // page in the other version
	// OffsetX and OffsetY are how far the area moved to the right and down.
	OffsetX float64 `json:"offset_x,omitempty"`
	OffsetY float64 `json:"offset_y,omitempty"`
}

// MaxPointsOutsideArea is how far, in points, a stroke may extend beyond its area. Hand-drawn marks rarely stay within
// a line's height.
const MaxPointsOutsideArea = 8

// MapPage returns the page of the new document version that contains most of the text of the given old page. It returns
// 0 if there is no such page.
func (m Map) MapPage(page int) int {
	if page < 1 || page > len(m.Pages) {
		return 0
	}
	return m.Pages[page-1]
}

// NearestPage returns the page of the new document version at which a reader of the given old page should continue. If
// the old page has no match in the new version, NearestPage uses the last earlier page that has a match. The result is
// at least 1.
func (m Map) NearestPage(page int) int {
	for p := min(page, len(m.Pages)); p > 0; p-- {
		if to := m.MapPage(p); to > 0 {
			return to
		}
	}
	return 1
}

// MapStroke moves a stroke with the text under it. ok is false if the position is uncertain. For a whole layer, use Place.
func (m Map) MapStroke(s ink.Stroke, version int) (moved ink.Stroke, ok bool) {
	points, err := ink.Unpack(s.Ink)
	if err != nil || len(points) == 0 {
		return s, false
	}

	page := 0
	still := true
	place := func(box ink.Box, points []ink.Point) bool {
		a, found := m.areaContaining(s.Page, box)
		if !found || (page != 0 && a.TargetPage != page) {
			return false
		}

		page = a.TargetPage
		still = still && a.OffsetX == 0 && a.OffsetY == 0
		for i := range points {
			points[i].X += a.OffsetX
			points[i].Y += a.OffsetY
		}

		return true
	}

	switch s.Tool {
	case ink.TextHighlight: // each highlighted line moves with its text
		for i := 0; i+1 < len(points); i += 2 {
			if !place(boundingBox(points[i:i+2]), points[i:i+2]) {
				return s, false
			}
		}
	default:
		ok = place(boundingBox(points), points)
	}

	if !ok && s.Tool != ink.TextHighlight {
		return s, false
	}

	s.Page = page
	s.Version = version
	if !still {
		s.Ink, err = ink.Pack(points, ink.HasPressure(s.Ink))
	}

	return s, err == nil
}

func boundingBox(points []ink.Point) ink.Box {
	b := ink.Box{MinX: points[0].X, MinY: points[0].Y, MaxX: points[0].X, MaxY: points[0].Y}
	for _, p := range points {
		b = ink.Box{MinX: min(b.MinX, p.X), MinY: min(b.MinY, p.Y), MaxX: max(b.MaxX, p.X), MaxY: max(b.MaxY, p.Y)}
	}
	return b
}

// areaContaining returns the area that contains the box, allowing for MaxPointsOutsideArea.
func (m Map) areaContaining(page int, b ink.Box) (Area, bool) {
	x := min(MaxPointsOutsideArea, (b.MaxX-b.MinX)/2)
	y := min(MaxPointsOutsideArea, (b.MaxY-b.MinY)/2)

	b = ink.Box{MinX: b.MinX + x, MinY: b.MinY + y, MaxX: b.MaxX - x, MaxY: b.MaxY - y}
	if paper, ok := paperOf(m.Sizes, page); ok { // the margin belongs to the rows beside it
		b.MinX = min(b.MinX, paper.Width)
		b.MaxX = min(b.MaxX, paper.Width)
	}

	first, _ := slices.BinarySearchFunc(m.Areas, page, func(a Area, page int) int { return cmp.Compare(a.Page, page) })
	for _, a := range m.Areas[first:] {
		if a.Page != page {
			break
		}
		if a.Box[0] <= b.MinX && a.Box[1] <= b.MinY && a.Box[2] >= b.MaxX && a.Box[3] >= b.MaxY {
			return a, true
		}
	}

	return Area{}, false
}

// IdentityMap returns the map between two versions with identical content.
func IdentityMap(pages []Page) Map {
	out := Map{
		Pages:       make([]int, len(pages)),
		Areas:       make([]Area, len(pages)),
		Sizes:       sizesOf(pages),
		TargetSizes: sizesOf(pages),
	}

	for i, p := range pages {
		out.Pages[i] = i + 1
		out.Areas[i] = Area{
			Page: i + 1,
			Box: [4]float64{
				-ink.AllowedPointsBeyondPageEdge,
				-ink.AllowedPointsBeyondPageEdge,
				p.Width + ink.AllowedPointsBeyondPageEdge,
				p.Height + ink.AllowedPointsBeyondPageEdge,
			},
			TargetPage: i + 1,
		}
	}

	return out
}

func roundToHundredths(v float64) float64 { return math.Round(v*100) / 100 }
