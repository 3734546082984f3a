package uitest

import (
	"fmt"
	"image"
	"image/color"
	"math"
	"strings"
	"sync"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"
	fynetheme "fyne.io/fyne/v2/theme"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
)

// outline returns the text snapshot of c: one line per visible object, in paint order, indented below the control that
// contains it. The format is described in docs/dev/testing.md. It contains no Go type names, so that refactoring does
// not change it. Without positions, it lists only roles, states and texts.
func outline(c fyne.Canvas, positions bool) string {
	w := &textSnapshotWriter{focused: c.Focused(), positions: positions}
	if positions {
		fmt.Fprintf(&w.Builder, "window %.0fx%.0f %s\n",
			c.Size().Width, c.Size().Height, hexColor(theme.Color(fynetheme.ColorNameBackground)))
	}

	top := snapshotAncestorContext{clip: rectOf(fyne.Position{}, c.Size())}
	w.walk(c.Content(), top)
	for _, o := range c.Overlays().List() {
		w.WriteString("overlay\n")
		w.walk(o, snapshotAncestorContext{clip: top.clip, depth: 1})
	}

	return w.String()
}

type textSnapshotWriter struct {
	strings.Builder
	focused   fyne.Focusable
	positions bool
}

// snapshotAncestorContext describes an object's ancestors.
type snapshotAncestorContext struct {
	origin fyne.Position
	clip   rect
	depth  int
	inPage bool
}

func (w *textSnapshotWriter) walk(o fyne.CanvasObject, parent snapshotAncestorContext) {
	if !a11y.IsReachable(o) {
		return
	}

	parent.origin = parent.origin.Add(o.Position())
	seen := parent.clip.clipTo(parent.origin, o.Size())
	var label, style string
	var children []fyne.CanvasObject
	switch o := o.(type) {
	case *fyne.Container:
		children = o.Objects
	case fyne.Widget:
		label, style = w.describeWidget(o)
		children = test.WidgetRenderer(o).Objects()
		if text, ok := o.(*widget.Text); ok && !w.positions && strings.TrimSpace(text.Text()) != "" { // however it wraps
			label = fmt.Sprintf("text %q", text.Text())
			children = nil
		}
	case *canvas.Image:
		if o.Resource != nil {
			label = "icon " + o.Resource.Name()
		} else if !parent.inPage { // page and ink tiles arrive in the background, in varying numbers
			label = "image"
		}
	case *canvas.Line: // a horizontal or vertical line has no area
		label, style = describeShape(o)
		seen = parent.clip.clipTo(parent.origin, o.Size().AddWidthHeight(1, 1))
	default:
		if !seen.empty() {
			label, style = describeShape(o)
		}
	}

	if line := w.format(o, parent.origin, label, style); line != "" && !seen.empty() {
		w.WriteString(strings.Repeat("  ", parent.depth) + strings.TrimSpace(line) + "\n")
		parent.depth++
	}

	switch o.(type) {
	case *container.Scroll, *widget.Scroll, *container.Clip:
		parent.clip = seen
	case *pageview.PageView:
		parent.inPage = true
	}

	for _, child := range children {
		w.walk(child, parent)
	}
}

// format returns the line for an object, or "" if it has none.
func (w *textSnapshotWriter) format(o fyne.CanvasObject, at fyne.Position, label, style string) string {
	if label == "" {
		return ""
	}
	if w.positions {
		return fmt.Sprintf("%s %d,%d %dx%d %s", label, round(at.X), round(at.Y), round(o.Size().Width), round(o.Size().Height), style)
	}

	switch o.(type) {
	case fyne.Widget:
		return label + " " + style
	case *canvas.Text, *canvas.Image, *canvas.Raster:
		return label
	}

	return ""
}

// describeWidget returns the kind and state of a widget. The kind is empty if the widget only lays out its children.
func (w *textSnapshotWriter) describeWidget(o fyne.Widget) (kind, state string) {
	switch o := o.(type) {
	case *pageview.PageView:
		return fmt.Sprintf("page %d/%d", o.Page(), o.Pages()), fmt.Sprintf("rotation=%d colors=%d", o.Rotation(), o.ColorMode())
	case *container.Scroll, *widget.Scroll:
		return "scroll", ""
	case *widget.Dialog:
		return "dialog", ""
	case interface{ SelectedText() string }:
		kind = "field"
	case fyne.Tappable:
		kind = "control"
	}

	if d, ok := o.(interface{ Disabled() bool }); ok && d.Disabled() {
		state += "disabled "
	}
	if s, ok := o.(interface{ Selected() bool }); ok && s.Selected() {
		state += "selected "
	}
	if f, ok := o.(fyne.Focusable); ok && f == w.focused {
		state += "focused"
	}

	return kind, state
}

// describeShape returns the label and style of a canvas primitive. The label is empty if it draws nothing.
func describeShape(o fyne.CanvasObject) (label, style string) {
	switch o := o.(type) {
	case *canvas.Text:
		if strings.TrimSpace(o.Text) == "" {
			return "", ""
		}
		style = fmt.Sprintf("%s size=%.3g", hexColor(o.Color), o.TextSize)
		if o.TextStyle.Bold {
			style += " bold"
		}
		return fmt.Sprintf("text %q", o.Text), style +
			map[fyne.TextAlign]string{fyne.TextAlignCenter: " center", fyne.TextAlignTrailing: " right"}[o.Alignment]
	case *canvas.Rectangle:
		label = "box"
		style = describeFillAndStroke(o.FillColor, o.StrokeColor, o.StrokeWidth)
		if style != "" && o.CornerRadius > 0 {
			style += fmt.Sprintf(" radius=%d", round(o.CornerRadius))
		}
	case *canvas.Circle:
		label = "circle"
		style = describeFillAndStroke(o.FillColor, o.StrokeColor, o.StrokeWidth)
	case *canvas.Line:
		label = "line"
		style = describeFillAndStroke(nil, o.StrokeColor, o.StrokeWidth)
	case *canvas.Raster:
		return describeIcon(o.Generator(iconSampleSize, iconSampleSize))
	default:
		return "shape", ""
	}

	if style == "" {
		return "", ""
	}

	return label, style
}

func describeFillAndStroke(fill, stroke color.Color, width float32) string {
	out := hexColor(fill)
	if s := hexColor(stroke); s != "" && width > 0 {
		out += fmt.Sprintf(" stroke=%.3g%s", width, s)
	}
	return strings.TrimSpace(out)
}

// iconSampleSize is the width and height, in pixels, at which an icon is drawn in order to identify it. At this size,
// the icon's strokes contain fully opaque pixels.
const iconSampleSize = 32

// iconNamesByAlphaMask maps the alpha channel of each icon to the icon's name. Icons must be recognised by their
// pixels, because a canvas.Raster exposes nothing else.
var iconNamesByAlphaMask = sync.OnceValue(func() map[string]icons.Name {
	names := map[string]icons.Name{}
	for _, name := range icons.Names() {
		mask, _ := alphaMaskAndMostOpaqueColor(theme.DrawIcon(name, color.Black, iconSampleSize, iconSampleSize))
		names[mask] = name
	}
	return names
})

func describeIcon(img image.Image) (label, style string) {
	mask, c := alphaMaskAndMostOpaqueColor(img)
	if c.A == 0 {
		return "", ""
	}
	return strings.TrimSpace("icon " + string(iconNamesByAlphaMask()[mask])), hexColor(c)
}

// alphaMaskAndMostOpaqueColor returns the alpha channel of img and the colour of its most opaque pixel.
func alphaMaskAndMostOpaqueColor(img image.Image) (mask string, c color.NRGBA) {
	pix := toNRGBA(img).Pix
	alpha := make([]byte, 0, len(pix)/4)
	for i := 0; i < len(pix); i += 4 {
		alpha = append(alpha, pix[i+3])
		if pix[i+3] > c.A {
			c = color.NRGBA{R: pix[i], G: pix[i+1], B: pix[i+2], A: pix[i+3]}
		}
	}

	return string(alpha), c
}

// hexColor returns #rrggbb, #rrggbbaa for a translucent colour, or "" for a transparent one.
func hexColor(c color.Color) string {
	if c == nil {
		return ""
	}

	n, _ := color.NRGBAModel.Convert(c).(color.NRGBA)
	if n.A == 0 {
		return ""
	}

	out := fmt.Sprintf("#%02x%02x%02x", n.R, n.G, n.B)
	if n.A != 0xff {
		out += fmt.Sprintf("%02x", n.A)
	}

	return out
}

// round rounds v to an integer, and rounds up from slightly below .5. Centred objects often have coordinates that end
// in exactly .5. With normal rounding, tiny floating-point differences between processors would change the result for
// such objects.
func round(v float32) int { return int(math.Floor(float64(v) + 0.503)) }
