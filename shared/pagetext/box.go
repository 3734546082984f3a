package pagetext

// Box is a rectangle: left, top, right and bottom, in points from the page's top left corner.
type Box [4]float64

// Left returns the x of the left edge.
func (b Box) Left() float64 { return b[0] }

// Top returns the y of the top edge.
func (b Box) Top() float64 { return b[1] }

// Right returns the x of the right edge.
func (b Box) Right() float64 { return b[2] }

// Bottom returns the y of the bottom edge.
func (b Box) Bottom() float64 { return b[3] }

// Width returns the distance from the left to the right edge.
func (b Box) Width() float64 { return b[2] - b[0] }

// Height returns the distance from the top to the bottom edge.
func (b Box) Height() float64 { return b[3] - b[1] }

// Centre returns the x halfway between the left and right edges.
func (b Box) Centre() float64 { return (b[0] + b[2]) / 2 }

// Middle returns the y halfway between the top and bottom edges.
func (b Box) Middle() float64 { return (b[1] + b[3]) / 2 }

// Area returns the area in square points. It is 0 if the width or the height is negative.
func (b Box) Area() float64 { return max(b.Width(), 0) * max(b.Height(), 0) }

// Union returns the smallest box that covers both.
func (b Box) Union(o Box) Box {
	return Box{min(b[0], o[0]), min(b[1], o[1]), max(b[2], o[2]), max(b[3], o[3])}
}

// Intersect returns what both boxes cover. If they are apart, its width or height is negative.
func (b Box) Intersect(o Box) Box {
	return Box{max(b[0], o[0]), max(b[1], o[1]), min(b[2], o[2]), min(b[3], o[3])}
}

// OverlapsHorizontally reports whether some x is inside both boxes.
func (b Box) OverlapsHorizontally(o Box) bool { return b.Intersect(o).Width() > 0 }

// Overlap is the share of the smaller height that two boxes must have in common to be level.
type Overlap float64

const (
	// SameRow is for text that is read as one row. It allows for superscripts and mixed fonts, and keeps tightly set lines apart.
	SameRow Overlap = 1.0 / 2
	// SameTableRow is for the cells of a table. Cells that are centred vertically and differ by one line share at most half of
	// a line's height.
	SameTableRow Overlap = 1.0 / 3
)

// IsLevelWith reports whether two boxes overlap vertically by more than the given share.
func (b Box) IsLevelWith(o Box, least Overlap) bool {
	return b.Intersect(o).Height() > float64(least)*min(b.Height(), o.Height())
}

// Gap is a horizontal distance between two words, as a multiple of the smaller of their heights. A space is about 0.23.
type Gap float64

// ColumnGap separates two columns. It is about four spaces, which neither justified text nor a short blank in a form exceeds.
const ColumnGap Gap = 1

// IsApartFrom reports whether the box of the next word starts more than the given gap to the right of b.
func (b Box) IsApartFrom(next Box, gap Gap) bool {
	return next.Left()-b.Right() > float64(gap)*min(b.Height(), next.Height())
}
