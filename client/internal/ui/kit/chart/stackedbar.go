package chart

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// BarSegment is one segment of a StackedBar. A segment has a solid fill unless PaleFillColor is set. Alternate solid
// and pale segments, so that users can tell the segments apart without seeing colours.
type BarSegment struct {
	Count         int
	Color         fyne.ThemeColorName
	PaleFillColor fyne.ThemeColorName
}

// StackedBar is a bar, 20 units high, with segments proportional to their counts. The numbers belong in a legend; see
// NewLegendSwatch.
type StackedBar struct {
	fynewidget.BaseWidget
	segments []BarSegment
	total    int
	minSize  fyne.Size
}

// minSegmentWidth is the minimum width of a segment, so that even a very small share stays visible.
const minSegmentWidth = 6

// NewStackedBar creates a bar whose full width represents total. To make several bars comparable, pass the largest of
// their totals to every bar.
func NewStackedBar(total int, segments ...BarSegment) *StackedBar {
	s := &StackedBar{segments: segments, total: total, minSize: fyne.NewSize(120, 20)}
	s.ExtendBaseWidget(s)
	return s
}

// NewLegendSwatch creates the small colour box for a segment's legend entry.
func NewLegendSwatch(segment BarSegment) *StackedBar {
	segment.Count = 1
	s := &StackedBar{segments: []BarSegment{segment}, total: 1, minSize: fyne.NewSize(18, 18)}
	s.ExtendBaseWidget(s)
	return s
}

// segmentWidths divides width among the segments, with gap between visible ones.
func (s *StackedBar) segmentWidths(width, gap float32) []float32 {
	out := make([]float32, len(s.segments))
	total := 0
	seen := 0
	for _, p := range s.segments {
		if p.Count > 0 {
			total += p.Count
			seen++
		}
	}

	minimum := theme.Scaled(minSegmentWidth)
	free := width - gap*float32(max(seen-1, 0)) - minimum*float32(seen)
	for i, p := range s.segments {
		if p.Count > 0 {
			out[i] = minimum + max(free, 0)*float32(p.Count)/float32(max(s.total, total))
		}
	}

	return out
}

// CreateRenderer implements fyne.Widget.
func (s *StackedBar) CreateRenderer() fyne.WidgetRenderer {
	boxes := make([]*canvas.Rectangle, len(s.segments))
	objects := make([]fyne.CanvasObject, len(s.segments))
	for i := range s.segments {
		boxes[i] = render.NewRect()
		objects[i] = boxes[i]
	}

	layout := func(size fyne.Size) {
		x := float32(0)
		gap := theme.Scaled(4)
		for i, w := range s.segmentWidths(size.Width, gap) {
			render.Place(boxes[i], x, 0, w, size.Height)
			boxes[i].Hidden = w == 0
			if w > 0 {
				x += w + gap
			}
		}
	}

	refresh := func() {
		for i, p := range s.segments {
			fill := p.PaleFillColor
			if fill == "" {
				fill = p.Color
			}
			render.StyleRect(boxes[i], fill, p.Color, 2, 3)
		}
	}

	minSize := func() fyne.Size { return fyne.NewSize(theme.Scaled(s.minSize.Width), theme.Scaled(s.minSize.Height)) }
	return render.NewRenderer(s, layout, minSize, refresh, objects...)
}
