package ballotsheet

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// header is the first line of a sheet.
type header struct {
	title, context *widget.Text
	clock          *widget.Chip // may be nil
	link           *labelOrIcon // may be nil
}

func newHeader(p Page) *header {
	h := &header{
		title:   widget.NewText(p.Title, widget.Style{Bold: true, Color: theme.AccentColor, MaxLines: 2}),
		context: widget.NewText(p.Context, widget.StyleBody.Colored(theme.SecondaryTextColor)),
		clock:   p.Clock,
	}
	if p.LinkLabel != "" {
		h.link = newLabelOrIcon(p.LinkLabel, p.LinkIcon, widget.ButtonPlain, p.OnLink)
	}

	return h
}

func (h *header) objects() []fyne.CanvasObject {
	objects := []fyne.CanvasObject{h.title, h.context}
	if h.clock != nil {
		objects = append(objects, h.clock)
	}
	if h.link != nil {
		objects = append(objects, h.link.labelled, h.link.icon)
	}
	return objects
}

// place lays out the header at y, and returns its height. The clock gets a line of its own if the first one is full.
func (h *header) place(f frame, y float32) float32 {
	line := theme.ControlSize()
	if f.isCramped {
		line = max(theme.MinTouchTarget, theme.Scaled(28))
	}

	title := h.title.NaturalWidth() + 1
	context := h.context.NaturalWidth() + 1

	clock := float32(0)
	if h.clock != nil {
		clock = h.clock.NaturalWidth() + f.gap
	}

	free := f.width
	if h.link != nil {
		hasLabel := title+f.gap+context+clock+h.link.labelled.NaturalWidth() <= free
		width := h.link.choose(hasLabel, line)
		free -= width
		h.link.place(f.x+free, y, width, line)
	}

	isClockInLine := title+clock <= free
	if isClockInLine {
		free -= clock
	}

	title = min(title, free)
	height := max(line, h.title.HeightFor(title))
	placeInLine(h.title, f.x, y, title, height)
	setVisible(h.context, title+f.gap+context <= free)
	placeInLine(h.context, f.x+title+f.gap, y, context, height)

	switch {
	case h.clock == nil: // there is no clock to place
	case isClockInLine:
		placeInLine(h.clock, f.x+free+f.gap/2, y, clock-f.gap, height)
	default:
		own := widget.HeightFor(h.clock, f.width)
		render.Place(h.clock, f.x, y+height, min(clock-f.gap, f.width), own)
		height += own
	}

	return height
}

// placeInLine centres o vertically in a line.
func placeInLine(o fyne.CanvasObject, x, y, width, line float32) {
	height := widget.HeightFor(o, width)
	render.Place(o, x, y+(line-height)/2, width, height)
}
