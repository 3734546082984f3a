package readerscreen

import (
	"image/color"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// penToolWidth is the minimum width of a tool button at 100 % scale.
const penToolWidth = 76

// penTool describes a tool button in the palette.
type penTool struct {
	tool                annotations.Tool
	icon                icons.Name
	labelTranslationKey string
}

// mainToolCount is how many of penTools a wide toolbar shows.
const mainToolCount = 4

// penTools lists the tools, most used first.
var penTools = []penTool{
	{annotations.ToolPen, icons.Pencil, "reader.pen"},
	{annotations.ToolHighlighter, icons.Highlighter, "reader.highlighter"},
	{annotations.ToolEraser, icons.Eraser, "reader.eraser"},
	{annotations.ToolNote, icons.Type, "ink.note"},
	{annotations.ToolLaser, icons.Crosshair, "ink.laser"},
	{annotations.ToolArrow, icons.MoveUpRight, "ink.arrow"},
	{annotations.ToolEllipse, icons.Circle, "ink.ellipse"},
	{annotations.ToolRect, icons.Square, "ink.rect"},
	{annotations.ToolLasso, icons.Lasso, "ink.lasso"},
	{annotations.ToolLine, icons.Slash, "ink.line"},
	{annotations.ToolPartialEraser, icons.Delete, "ink.rubber"},
}

var penColourLabelKeys = [ink.ColourCount]string{"ink.blue", "ink.red", "ink.black", "ink.green", "ink.violet"}

var highlighterColourLabelKeys = [ink.ColourCount]string{"ink.yellow", "ink.pink", "ink.grey", "ink.light_green", "ink.orange"}

var penWidthLabelKeys = [ink.WidthCount]string{"ink.thin", "ink.medium", "ink.thick"}

// toolPalette lets the user choose the annotation tool and its style.
type toolPalette struct {
	*readerCore
	inkService    *annotations.Service
	ink           *inkLayer
	reflow        *reflowView
	history       *inkHistory
	usesPen       *bool // shared by all readers; see windowState
	toolbarLayout func() toolbarLayout

	sheet *widget.Dialog // the last menu with tools
}

// notePen records that a pen was used, if isPen is true.
func (p *toolPalette) notePen(isPen bool) { *p.usesPen = *p.usesPen || isPen }

func (p *toolPalette) hasSeenPen() bool { return *p.usesPen }

// isToolActive reports whether the user has a pointer that uses the selected tool.
func (p *toolPalette) isToolActive() bool {
	return (p.hasSeenPen() || p.ink.FingerWrites()) && !p.reflow.isEnabled()
}

// selectTool chooses the tool of the r.annotator. Without a pen, it lets a finger use the tool.
func (p *toolPalette) selectTool(tool annotations.Tool) {
	settings := p.ink.current().Pen
	p.notePen(pageview.WasPenUsedLast())
	p.reflow.disable()
	settings.Tool = tool

	if p.panels.coversPage() {
		p.panels.dismiss()
	}

	p.ink.SetFingerWrites(!p.hasSeenPen() && !p.position.current().IsReadOnly)
	p.applySettings(settings)
}

func (p *toolPalette) applySettings(settings annotations.PenSettings) {
	if p.sheet != nil {
		p.sheet.Hide()
	}
	if p.documents.current() != nil { // otherwise the saved settings are not loaded
		p.inkService.SetPenSettings(settings)
	}
	p.shell.Redraw()
}

// showSheet shows a menu below the objects in top. Choosing a tool or a style closes it.
func (p *toolPalette) showSheet(top []fyne.CanvasObject, items []widget.MenuItem) {
	p.sheet = widget.ShowMenuBelow(p.shell.Window.Canvas(), top, items...)
}

// toolButtons returns a button for each available tool. A tap on the selected one opens its colours and widths.
func (p *toolPalette) toolButtons(tools ...penTool) (all []fyne.CanvasObject) {
	for _, t := range tools {
		if t.tool == annotations.ToolLaser && !p.ink.current().CanUseLaser && p.ink.current().Pen.Tool != t.tool {
			continue
		}

		isSelected := p.isToolActive() && p.selectedTool() == t
		b := widget.NewIconButton(t.icon, i18n.T(t.labelTranslationKey), func() {
			p.selectTool(t.tool)
			if isSelected {
				p.showStyleMenu()
			}
		})

		b.SetSelected(isSelected)
		all = append(all, b)
	}

	return all
}

func (p *toolPalette) selectedTool() penTool {
	return penTools[max(slices.IndexFunc(penTools, func(t penTool) bool { return t.tool == p.ink.current().Pen.Tool }), 0)]
}

// toolbarTools returns the first count tools. The selected tool replaces the last one if it is not among them.
func (p *toolPalette) toolbarTools(count int) []penTool {
	tools := slices.Clone(penTools[:count])
	if count > 0 && p.isToolActive() && !slices.Contains(tools, p.selectedTool()) {
		tools[count-1] = p.selectedTool()
	}
	return tools
}

// showStyleMenu offers the colours and widths of the selected tool, and what a narrow toolbar lacks.
func (p *toolPalette) showStyleMenu() {
	top := p.styleControls()
	if p.toolbarLayout().toolCount < mainToolCount || top == nil {
		grid := widget.NewToolGrid(penToolWidth, p.toolButtons(penTools[:mainToolCount]...)...)
		top = slices.Insert(top, 0, fyne.CanvasObject(grid))
	}

	finger := widget.MenuItem{Icon: icons.Hand, Label: i18n.T("ink.read"), Run: p.ink.stopFingerWriting}
	if p.hasSeenPen() {
		finger.Label = i18n.T("ink.finger")
		finger.Run = func() {
			*p.usesPen = false
			p.ink.SetFingerWrites(true)
			p.shell.Redraw()
		}
	}

	top = append(top, widget.Divider())
	items := append(p.history.menuItems(p.toolbarLayout()), finger)
	p.showSheet(top, items)
}

// styleSwatches returns the colour and width choices of the selected tool, and the names of the chosen ones. An eraser
// has only widths, and the lasso and the laser have neither.
func (p *toolPalette) styleSwatches() (colours, widths []fyne.CanvasObject, caption string) {
	h := p.ink.current().Pen
	tool, draws := h.Tool.InkTool()
	colour, width := h.Style()

	if h.Tool == annotations.ToolLasso || h.Tool == annotations.ToolLaser {
		return nil, nil, ""
	}

	if draws {
		names := penColourLabelKeys
		if tool.UsesMultiplyBlend() {
			names = highlighterColourLabelKeys
		}

		for i := range ink.ColourCount {
			c := ink.Stroke{Tool: tool, Colour: i}.RGB()
			colours = append(colours,
				input.NewSwatch(color.NRGBA{c.R, c.G, c.B, 255}, 14, i == colour, func() { p.applySettings(h.WithColour(i)) }).
					WithName(i18n.T(names[i])),
			)
		}

		caption = i18n.T(names[colour])
	}

	for i, r := range []float32{3, 6, 10} {
		widths = append(widths,
			input.NewSwatch(theme.Color(theme.Foreground), r, i == width, func() { p.applySettings(h.WithWidth(i)) }).
				WithName(i18n.T(penWidthLabelKeys[i])),
		)
	}

	caption = display.JoinWithDots(caption, i18n.T(penWidthLabelKeys[width]))
	return colours, widths, caption
}

// styleControls returns the colour and width choices.
func (p *toolPalette) styleControls() []fyne.CanvasObject {
	colours, widths, caption := p.styleSwatches()
	if caption == "" {
		return nil
	}
	return []fyne.CanvasObject{
		widget.NewWrappingRow(2, colours...),
		widget.Row(8, 1, widget.Row(2, -1, widths...), widget.NewText(caption, widget.StyleSecondary)),
	}
}
