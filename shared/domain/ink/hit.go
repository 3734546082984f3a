package ink

import (
	"math"
	"slices"
)

// gridCellSizePoints is the side length of one cell of the spatial index, in points (1/72 inch). It is about the height
// of three lines of writing.
const gridCellSizePoints = 36

// maxCellsPerSegment is the maximum number of grid cells that one segment of a stroke may cover. A stroke that exceeds
// this limit is bigger than any real page. Such a stroke is not stored in the grid; instead, every search tests it
// directly.
const maxCellsPerSegment = 4096

// StrokeGridIndex is a spatial grid index of one page's strokes. It is not safe for concurrent use.
type StrokeGridIndex struct {
	strokes          map[string]*indexedStroke
	cells            map[[2]int32][]*indexedStroke
	oversizedStrokes []*indexedStroke
	sequence         uint64
}

type indexedStroke struct {
	id               string
	zOrder           uint64
	paths            []Path
	bounds           Box
	cells            [][2]int32
	lastSearchNumber uint64 // the last search that visited it
}

// NewStrokeGridIndex creates a spatial index of a page's strokes. The strokes must be in drawing order, with the
// bottom stroke first.
func NewStrokeGridIndex(strokes []Stroke) *StrokeGridIndex {
	x := &StrokeGridIndex{strokes: make(map[string]*indexedStroke, len(strokes)), cells: map[[2]int32][]*indexedStroke{}}
	for _, s := range strokes {
		x.Add(s)
	}
	return x
}

// Len returns the number of strokes.
func (x *StrokeGridIndex) Len() int { return len(x.strokes) }

// Add adds a stroke on top, replacing any stroke with the same ID.
func (x *StrokeGridIndex) Add(s Stroke) {
	x.Remove(s.ID)
	x.sequence++

	e := &indexedStroke{id: s.ID, zOrder: x.sequence, paths: s.Paths(hitTolerance)}
	if s.Tool == Note {
		e.bounds = s.Bounds()
		e.paths = []Path{rectanglePath(Point{X: e.bounds.MinX, Y: e.bounds.MinY}, Point{X: e.bounds.MaxX, Y: e.bounds.MaxY}, 0)}
		e.paths[0].Filled = true
	}

	x.strokes[s.ID] = e
	var cells cellSet
	for i, p := range e.paths {
		if b := boundingBox(p.Vertices).Grow(hitTolerance); i == 0 {
			e.bounds = b
		} else {
			e.bounds = Box{
				MinX: min(e.bounds.MinX, b.MinX),
				MinY: min(e.bounds.MinY, b.MinY),
				MaxX: max(e.bounds.MaxX, b.MaxX),
				MaxY: max(e.bounds.MaxY, b.MaxY),
			}
		}
		if !p.addCoveredCells(&cells) {
			x.oversizedStrokes = append(x.oversizedStrokes, e)
			return
		}
	}

	for _, c := range cells.list {
		e.cells = append(e.cells, c)
		x.cells[c] = append(x.cells[c], e)
	}
}

// hitTolerance is the maximum error, in points (1/72 inch), when a curve is approximated by straight segments for hit
// testing.
const hitTolerance = 0.25

// cellSet is a set of grid cells, optimized for small sizes.
type cellSet struct {
	list []([2]int32)
	set  map[[2]int32]struct{} // built once the list is long
}

func (s *cellSet) add(c [2]int32) {
	if s.set == nil {
		for i := len(s.list) - 1; i >= 0; i-- {
			if s.list[i] == c {
				return
			}
		}

		s.list = append(s.list, c)
		if len(s.list) > 24 {
			s.set = make(map[[2]int32]struct{}, 64)
			for _, c := range s.list {
				s.set[c] = struct{}{}
			}
		}

		return
	}

	if _, ok := s.set[c]; !ok {
		s.set[c] = struct{}{}
		s.list = append(s.list, c)
	}
}

// Remove removes a stroke, if present.
func (x *StrokeGridIndex) Remove(id string) {
	e, ok := x.strokes[id]
	if !ok {
		return
	}

	delete(x.strokes, id)
	is := func(o *indexedStroke) bool { return o == e }
	x.oversizedStrokes = slices.DeleteFunc(x.oversizedStrokes, is)

	for _, c := range e.cells {
		if left := slices.DeleteFunc(x.cells[c], is); len(left) > 0 {
			x.cells[c] = left
		} else {
			delete(x.cells, c)
		}
	}
}

// addCoveredCells adds to the set every grid cell that the path touches. It returns false if a segment of the path
// covers too many cells.
func (p Path) addCoveredCells(cells *cellSet) bool {
	v := p.Vertices
	if p.Filled {
		b := boundingBox(v)
		return b.addCoveredCells(cells)
	}

	for i := range v {
		a, c := v[max(i-1, 0)], v[i]
		if i == 0 && p.Closed {
			a = v[len(v)-1]
		}

		// Split a long segment into parts. Otherwise a diagonal segment would be added to every cell of its bounding
		// box.
		n := max(1, int(math.Ceil(math.Hypot(c.X-a.X, c.Y-a.Y)/gridCellSizePoints)))
		if n > maxCellsPerSegment {
			return false
		}

		for k := range n {
			u := float64(k) / float64(n)
			w := float64(k+1) / float64(n)
			part := []Vertex{
				{a.X + u*(c.X-a.X), a.Y + u*(c.Y-a.Y), max(a.R, c.R)},
				{a.X + w*(c.X-a.X), a.Y + w*(c.Y-a.Y), max(a.R, c.R)},
			}
			b := boundingBox(part)
			if !b.addCoveredCells(cells) {
				return false
			}
		}
	}

	return true
}

func boundingBox(v []Vertex) Box {
	b := EmptyBox()
	for _, c := range v {
		b = Box{MinX: min(b.MinX, c.X-c.R), MinY: min(b.MinY, c.Y-c.R), MaxX: max(b.MaxX, c.X+c.R), MaxY: max(b.MaxY, c.Y+c.R)}
	}
	return b
}

func (b Box) addCoveredCells(cells *cellSet) bool {
	x0 := cellCoord(b.MinX)
	y0 := cellCoord(b.MinY)
	x1 := cellCoord(b.MaxX)

	y1 := cellCoord(b.MaxY)
	if (int64(x1-x0)+1)*(int64(y1-y0)+1) > maxCellsPerSegment {
		return false
	}

	for x := x0; x <= x1; x++ {
		for y := y0; y <= y1; y++ {
			cells.add([2]int32{x, y})
		}
	}

	return true
}

func cellCoord(v float64) int32 { return int32(math.Floor(min(max(v/gridCellSizePoints, -1e6), 1e6))) }

// StrokesTouchedBy returns the IDs of the strokes that a tool of the given radius touches while moving between two
// points, bottom first.
func (x *StrokeGridIndex) StrokesTouchedBy(fromX, fromY, toX, toY, radius float64) []string {
	if !allFinite(fromX, fromY, toX, toY, radius) || radius < 0 {
		return nil
	}
	tip := Path{Vertices: []Vertex{{fromX, fromY, radius}, {toX, toY, radius}}}
	return x.search(tip, func(e *indexedStroke) bool { return touchesAnyPath(e.paths, tip) })
}

// StrokesInsideLasso returns the IDs of the strokes that lie entirely inside the lasso, bottom first.
func (x *StrokeGridIndex) StrokesInsideLasso(lasso [][2]float64) []string {
	if len(lasso) < 3 || len(lasso) > MaxStrokePoints {
		return nil
	}

	v := make([]Vertex, len(lasso))
	for i, p := range lasso {
		if !allFinite(p[0], p[1]) {
			return nil
		}
		v[i] = Vertex{p[0], p[1], 0}
	}

	return x.search(Path{Vertices: v, Filled: true}, func(e *indexedStroke) bool {
		for _, p := range e.paths {
			for _, c := range p.Vertices {
				if !Polygon(lasso).contains(c.X, c.Y) {
					return false
				}
			}
		}
		return len(e.paths) > 0
	})
}

func allFinite(all ...float64) bool {
	for _, x := range all {
		if math.IsNaN(x) || math.Abs(x) > 1e7 {
			return false
		}
	}
	return true
}

func (x *StrokeGridIndex) search(area Path, match func(*indexedStroke) bool) []string {
	x.sequence++ // marks the entries that this search has visited
	box := boundingBox(area.Vertices)
	var found []*indexedStroke

	look := func(e *indexedStroke) {
		if e.lastSearchNumber != x.sequence {
			e.lastSearchNumber = x.sequence
			if e.bounds.Overlaps(box) && match(e) {
				found = append(found, e)
			}
		}
	}

	var cells cellSet
	if area.addCoveredCells(&cells) && len(cells.list) < len(x.strokes) {
		for _, c := range cells.list {
			for _, e := range x.cells[c] {
				look(e)
			}
		}
		for _, e := range x.oversizedStrokes {
			look(e)
		}
	} else {
		for _, e := range x.strokes {
			look(e)
		}
	}

	slices.SortFunc(found, func(a, b *indexedStroke) int {
		if a.zOrder < b.zOrder {
			return -1
		}
		return 1
	})

	out := make([]string, len(found))
	for i, e := range found {
		out[i] = e.id
	}

	return out
}

// contains reports whether (x, y) is inside the polygon, using the even-odd rule.
func (p Polygon) contains(x, y float64) bool {
	in := false
	for i, a := range p {
		b := p[(i+1)%len(p)]
		if (a[1] > y) != (b[1] > y) && x < a[0]+(y-a[1])/(b[1]-a[1])*(b[0]-a[0]) {
			in = !in
		}
	}
	return in
}

// touchesAnyPath reports whether the tool's path touches any of the paths.
func touchesAnyPath(paths []Path, toolPath Path) bool {
	a, b := toolPath.Vertices[0], toolPath.Vertices[1]
	for _, p := range paths {
		v := p.Vertices
		if p.Filled {
			edge := p.Outline(DrawTolerance)[0]
			if edge.contains(a.X, a.Y) || edge.contains(b.X, b.Y) {
				return true
			}
		}

		for i := range v {
			c := v[max(i-1, 0)]
			if i == 0 && (p.Closed || p.Filled) {
				c = v[len(v)-1]
			}
			if segmentDistance(a, b, c, v[i]) <= a.R+max(c.R, v[i].R) {
				return true
			}
		}
	}

	return false
}

// segmentDistance returns the distance between the segments ab and cd.
func segmentDistance(a, b, c, d Vertex) float64 {
	if segmentsCross(a, b, c, d) {
		return 0
	}
	pa := Point{X: a.X, Y: a.Y}
	pb := Point{X: b.X, Y: b.Y}
	pc := Point{X: c.X, Y: c.Y}
	pd := Point{X: d.X, Y: d.Y}
	return min(distanceToSegment(pa, pc, pd), distanceToSegment(pb, pc, pd), distanceToSegment(pc, pa, pb), distanceToSegment(pd, pa, pb))
}

func segmentsCross(a, b, c, d Vertex) bool {
	turn := func(p, q, r Vertex) float64 { return (q.X-p.X)*(r.Y-p.Y) - (q.Y-p.Y)*(r.X-p.X) }
	return turn(a, b, c)*turn(a, b, d) < 0 && turn(c, d, a)*turn(c, d, b) < 0
}
