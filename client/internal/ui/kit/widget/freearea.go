package widget

import (
	"cmp"
	"math"
	"slices"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/theme"
)

// Bounds is a rectangle in canvas units.
type Bounds struct{ X, Y, Width, Height float32 }

func (b Bounds) intersect(o Bounds) Bounds {
	x, y := max(b.X, o.X), max(b.Y, o.Y)
	return Bounds{X: x, Y: y, Width: max(min(b.X+b.Width, o.X+o.Width)-x, 0), Height: max(min(b.Y+b.Height, o.Y+o.Height)-y, 0)}
}

func (b Bounds) overlap(others ...Bounds) (area float32) {
	for _, o := range others {
		both := b.intersect(o)
		area += both.Width * both.Height
	}
	return area
}

// Lengths of a message at 100 % scale.
const messageMargin, messageWidth, narrowMessageWidth = 8, 640, 420

// obstacles lists what a message should not cover, relative to the origin of a screen.
type obstacles struct {
	size fyne.Size
	// isLasting selects the rules for a notice that stays. Scrolled controls then cost less, and count at their
	// positions before scrolling, so that the notice does not move when the screen is drawn again.
	isLasting                   bool
	controls, scrolled, content []Bounds
	scrolls                     map[*Scroll]Bounds
	titles                      map[*Text]Bounds // the texts outside lists
	notices                     []placedNotice   // also the collapsed ones
}

type placedNotice struct {
	*Floating
	bounds Bounds
}

func findObstacles(screen fyne.CanvasObject, size fyne.Size, isLasting bool) *obstacles {
	f := &obstacles{size: size, isLasting: isLasting, scrolls: map[*Scroll]Bounds{}, titles: map[*Text]Bounds{}}
	f.add(screen, fyne.Position{}, Bounds{X: 0, Y: 0, Width: size.Width, Height: size.Height}, &f.controls)
	return f
}

func (f *obstacles) add(o fyne.CanvasObject, origin fyne.Position, clip Bounds, controls *[]Bounds) {
	if _, mayBeCollapsed := o.(*Floating); o == nil || (!o.Visible() && !mayBeCollapsed) {
		return
	}

	origin = origin.Add(o.Position())
	seen := clip.intersect(Bounds{X: origin.X, Y: origin.Y, Width: o.Size().Width, Height: o.Size().Height})
	if seen.Width*seen.Height == 0 {
		return
	}

	var children []fyne.CanvasObject
	switch o := o.(type) {
	case *fyne.Container:
		children = o.Objects
	case *Scroll:
		children = []fyne.CanvasObject{o.Content}
		clip = seen
		f.scrolls[o] = seen
		if f.isLasting {
			origin = origin.Subtract(o.Content.Position())
			controls = &f.scrolled
		}
	default:
		children = f.addWidget(o, seen, clip, controls)
	}

	for _, child := range children {
		f.add(child, origin, clip, controls)
	}
}

// addWidget records o, of which seen is visible, or returns its parts.
func (f *obstacles) addWidget(o fyne.CanvasObject, seen, clip Bounds, controls *[]Bounds) (children []fyne.CanvasObject) {
	switch o := o.(type) {
	case *Text:
		if o.style.Align == fyne.TextAlignLeading && clip.Height == f.size.Height { // a title; measuring a list would be slow
			seen.Width = min(seen.Width, o.NaturalWidth())
			f.titles[o] = seen
		}
		f.content = append(f.content, seen)
	case *Chip, *Icon, *fynewidget.Separator, *NoticeSummary:
		f.content = append(f.content, seen)
	case *Panel:
		children = o.Parts()
		if o.fill == theme.NavigationBackground {
			children = nil
			*controls = append(*controls, seen)
		}
	case *Floating:
		f.notices = append(f.notices, placedNotice{o, seen})
		if o.Visible() || f.isLasting {
			*controls = append(*controls, seen)
		}
	case interface{ PanelSpan() (x, width float32) }: // a message belongs beside a side panel
		x, width := o.PanelSpan()
		f.scrolled = append(f.scrolled, Bounds{X: seen.X + x, Y: seen.Y, Width: width, Height: seen.Height})
	case *Card, *fynewidget.GridWrap:
		*controls = append(*controls, seen)
	case interface{ Parts() []fyne.CanvasObject }:
		children = o.Parts()
	case fyne.Widget:
		if _, isPage := o.(fyne.Draggable); seen.Height < f.size.Height/3 || (!isPage && clip.Height < f.size.Height) {
			*controls = append(*controls, seen) // a large widget outside a list is a document or a layer over one
		}
	}

	return children
}

// tops returns the upper edges at which an area of the given height touches the screen's edge or a control.
func (f *obstacles) tops(height, margin float32) []float32 {
	lowest := max(f.size.Height-height-margin, 0)
	tops := []float32{lowest, min(margin, lowest)}
	for _, c := range f.controls {
		tops = append(tops, c.Y-height-margin)
		if !f.isLasting {
			tops = append(tops, c.Y, c.Y+c.Height+margin)
		}
	}

	slices.Sort(tops)
	return slices.DeleteFunc(slices.Compact(tops), func(y float32) bool { return y < 0 || y > lowest })
}

// bestArea returns the area that covers the fewest controls, and then is lowest and covers the least content.
func (f *obstacles) bestArea(heightFor func(width float32) float32) (best Bounds) {
	const controlCost, scrolledCost = 1e5, 10 // for each square unit; content costs 1
	margin := theme.Scaled(messageMargin)
	lowestCost := float32(math.MaxFloat32)

	distanceCost := float32(20)
	if f.isLasting {
		distanceCost = 2000
	}

	for _, limit := range []float32{messageWidth, narrowMessageWidth} {
		w := min(theme.Scaled(limit), f.size.Width-2*margin)
		h := heightFor(w)
		for _, y := range f.tops(h, margin) {
			for _, x := range []float32{(f.size.Width - w) / 2, f.size.Width - w - margin, margin} {
				b := Bounds{X: x, Y: y, Width: w, Height: h}
				cost := controlCost*b.overlap(f.controls...) + scrolledCost*b.overlap(f.scrolled...) + b.overlap(f.content...)
				cost += distanceCost*(f.size.Height-y-h) + h
				if cost < lowestCost {
					best = b
					lowestCost = cost
				}
			}
		}
	}

	return best
}

// bestGap returns an area without a control that is as high as one, such as the title of a page. It is as near to the
// given width as possible, and then covers the least content. Its width is 0 if there is none that is at least minWidth wide.
func (f *obstacles) bestGap(minWidth, width float32) (best Bounds) {
	margin := theme.Scaled(2)
	height := theme.ControlSize()
	lowestCost := float32(math.MaxFloat32)
	slices.SortStableFunc(f.controls, func(a, b Bounds) int { return cmp.Compare(a.X, b.X) })

	for _, y := range f.tops(height, margin) {
		x := margin
		row := Bounds{X: 0, Y: y, Width: f.size.Width + 1, Height: height}
		for _, c := range append(f.controls, Bounds{X: f.size.Width, Y: y, Width: 1, Height: height}) {
			if row.overlap(c) == 0 {
				continue
			}

			w := min(c.X-2*margin-x, width)
			b := Bounds{X: c.X - 2*margin - w, Y: y, Width: w, Height: height}

			misalignment := min(max(y-c.Y, c.Y-y), height/4) // with the control beside it
			cost := 2*height*(width-w) + 2*w*misalignment + b.overlap(f.content...)
			if w >= minWidth && cost < lowestCost {
				best = b
				lowestCost = cost
			}

			x = max(x, c.X+c.Width+margin)
		}
	}

	return best
}

// NoticeArea returns the place for a lasting notice over a screen of the given size: at the bottom, above the fixed
// controls, and at most half as high as the screen. The lists below it get room to scroll their last row above it.
// screen may be nil.
func NoticeArea(screen fyne.CanvasObject, size fyne.Size, heightFor func(width float32) float32) Bounds {
	f := findObstacles(screen, size, true)
	area := f.bestArea(func(w float32) float32 {
		return min(heightFor(w), max(size.Height/2, min(minNestedMiddleHeight, size.Height)))
	})
	for scroll, b := range f.scrolls {
		if area.overlap(b) > 0 {
			scroll.reserveAtEnd(b.Y + b.Height - area.Y)
		}
	}

	return area
}
