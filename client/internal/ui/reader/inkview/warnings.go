package inkview

import (
	"cmp"
	"image/color"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
)

// warningLabels holds the labels of the shown page's warnings, which are only moved while the page scrolls.
type warningLabels struct {
	warnings []annotations.MarkWarning
	labels   []*widget.Panel
}

// drawWarnings frames each mark that has a warning. It puts the reason beside it, if the margin is shown and has room.
func (v *View) drawWarnings() {
	v.clearIndicator(warningIndicator)
	warnings := slices.DeleteFunc(slices.Clone(v.inkState.Warnings), func(w annotations.MarkWarning) bool { return w.Page != v.pageNumber })
	if len(warnings) == 0 {
		return
	}

	slices.SortStableFunc(warnings, func(a, b annotations.MarkWarning) int { return cmp.Compare(a.Box.MinY, b.Box.MinY) })
	if !reflect.DeepEqual(warnings, v.warningLabels.warnings) {
		v.warningLabels = warningLabels{warnings: warnings}
		for _, w := range warnings {
			label := widget.NewTightPanel(widget.WithPadding(8, 4, display.MarkWarning(w)))
			v.warningLabels.labels = append(v.warningLabels.labels, label.WithColors(theme.NoticeBackground, theme.NoticeColor))
		}
	}

	paper := v.Paper()
	var used []ink.Box
	for _, s := range v.layers[1].StrokesOnPage(v.pageNumber) {
		if b := s.Bounds(); b.MaxX > paper.Width && s.Tool != ink.BlankPage {
			used = append(used, b)
		}
	}

	for i, w := range warnings {
		v.addFrame(w.Box.Grow(2))
		if box, ok := v.placeLabel(v.warningLabels.labels[i], w.Box.MinY, used); ok {
			used = append(used, box)
		}
	}
}

func (v *View) addFrame(b ink.Box) {
	from := v.placement.ToView(b.MinX, b.MinY)
	to := v.placement.ToView(b.MaxX, b.MaxY)
	frame := render.NewRect()
	frame.FillColor = color.Transparent
	frame.StrokeColor = warningColor
	frame.StrokeWidth = 2
	frame.CornerRadius = 4
	render.Place(frame, min(from.X, to.X), min(from.Y, to.Y), max(to.X-from.X, from.X-to.X), max(to.Y-from.Y, from.Y-to.Y))
	v.addIndicator(warningIndicator, frame)
}

// warningColor is visible on white, cream and night pages.
var warningColor = color.NRGBA{0xD9, 0x77, 0x06, 0xFF}

// placeLabel shows a label in the free part of the margin that is nearest to a height, and returns its box in page points.
func (v *View) placeLabel(label *widget.Panel, y float64, used []ink.Box) (_ ink.Box, ok bool) {
	const inset, minWidth, maxDistance = 8, 120, 200
	paper := v.Paper()
	box := ink.Box{MinX: paper.Width + inset, MaxX: paper.Sheet(0).MaxX - inset}
	zoom := v.placement.Zoom
	width := float32(box.MaxX-box.MinX) * zoom
	if !paper.HasMargin || width < minWidth {
		return box, false
	}

	height := label.HeightFor(width)
	box.MinY, ok = ink.NearestFreeTop(used, paper.Sheet(0), y, float64(height/zoom))
	if !ok || max(box.MinY-y, y-box.MinY) > maxDistance {
		return box, false
	}

	box.MaxY = box.MinY + float64(height/zoom)
	label.Resize(fyne.NewSize(width, height))
	label.Move(v.placement.ToView(box.MinX, box.MinY))
	v.addIndicator(warningIndicator, label)
	return box, true
}
