package readerscreen

import (
	"cmp"
	"image/color"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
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

// toolButtons returns a button for each available tool. A tap on the selected one opens its colours and widths.
func (p *annotator) toolButtons(tools ...penTool) (all []fyne.CanvasObject) {
	for _, t := range tools {
		if t.tool == annotations.ToolLaser && !p.inkState.CanUseLaser && p.inkState.Pen.Tool != t.tool {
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

func (p *annotator) selectedTool() penTool {
	return penTools[max(slices.IndexFunc(penTools, func(t penTool) bool { return t.tool == p.inkState.Pen.Tool }), 0)]
}

// toolbarTools returns the first count tools. The selected tool replaces the last one if it is not among them.
func (p *annotator) toolbarTools(count int) []penTool {
	tools := slices.Clone(penTools[:count])
	if count > 0 && p.isToolActive() && !slices.Contains(tools, p.selectedTool()) {
		tools[count-1] = p.selectedTool()
	}
	return tools
}

// showStyleMenu offers the colours and widths of the selected tool, and what a narrow toolbar lacks.
func (p *annotator) showStyleMenu() {
	r := p.reader
	top := p.styleControls()
	if r.toolbarLayout().toolCount < mainToolCount || top == nil {
		top = slices.Insert(top, 0, fyne.CanvasObject(widget.NewToolGrid(penToolWidth, p.toolButtons(penTools[:mainToolCount]...)...)))
	}

	finger := widget.MenuItem{Icon: icons.Hand, Label: i18n.T("ink.read"), Run: p.stopFingerWriting}
	if r.usesPen {
		finger.Label = i18n.T("ink.finger")
		finger.Run = func() {
			r.usesPen = false
			p.view.SetFingerWrites(true)
			r.Shell.Redraw()
		}
	}

	p.sheet = widget.ShowMenuBelow(r.Shell.Window.Canvas(), append(top, widget.Divider()), append(p.undoMenu(), finger)...)
}

func (p *annotator) undoMenu() (items []widget.MenuItem) {
	if p.inkState.CanUndo && !p.reader.toolbarLayout().hasUndo {
		items = append(items, widget.MenuItem{Icon: icons.Undo2, Label: i18n.T("ink.undo"), Run: p.undo})
	}
	if p.inkState.CanRedo {
		items = append(items, widget.MenuItem{Icon: icons.Redo2, Label: i18n.T("ink.redo"), Run: p.redo})
	}
	return items
}

// layerChip names the layer on which the user writes. A user who may write on both switches with it.
func (p *annotator) layerChip() fyne.CanvasObject {
	icon := icons.Lock
	label := i18n.T("reader.private_layer")
	kind := widget.ChipNeutral

	isShared := p.inkState.Target.IsShared
	if isShared {
		icon = icons.Users
		label = i18n.T("reader.shared_layer")
		kind = widget.ChipSharedAnnotation
	}

	if !p.inkState.CanWriteSharedLayer {
		return widget.NewChip(label, kind).WithIcon(icon)
	}

	return widget.NewIconButton(icon, label, func() { p.selectSharedLayer(!isShared) }).AsChip(kind)
}

// layerSelector returns the choice of the layer, or the reason why there is none.
func (p *annotator) layerSelector() fyne.CanvasObject {
	if !p.inkState.CanWriteSharedLayer {
		return widget.NewText(i18n.T(cmp.Or(p.inkState.SharingDeniedTranslationKey, "ink.private_note")), widget.StyleSecondary)
	}

	chosen := 0
	if p.inkState.Target.IsShared {
		chosen = 1
	}

	return input.NewChoice([]string{i18n.T("ink.private_note"), i18n.T("reader.shared_note")}, chosen, func(i int) {
		p.reader.openSidePanel = noPanel
		p.selectSharedLayer(i == 1)
	})
}

// styleSwatches returns the colour and width choices of the selected tool, and the names of the chosen ones. An eraser
// has only widths, and the lasso and the laser have neither.
func (p *annotator) styleSwatches() (colours, widths []fyne.CanvasObject, caption string) {
	h := p.inkState.Pen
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
func (p *annotator) styleControls() []fyne.CanvasObject {
	colours, widths, caption := p.styleSwatches()
	if caption == "" {
		return nil
	}
	return []fyne.CanvasObject{
		widget.NewWrappingRow(2, colours...),
		widget.Row(8, 1, widget.Row(2, -1, widths...), widget.NewText(caption, widget.StyleSecondary)),
	}
}

// panelContent returns the actions for the shared layer.
func (p *annotator) panelContent() []fyne.CanvasObject {
	out := []fyne.CanvasObject{p.layerSelector()}
	copyInk := func(toShared bool) error {
		return p.reader.Ink.CopyInk(p.reader.meetingID, toShared, p.view.PaperOf(annotations.StrokeDestination{IsShared: true}))
	}
	a := p.reader.Area
	id := p.reader.meetingID
	v := p.inkState

	add := func(enabled bool, key string, icon icons.Name, do func() error) {
		if enabled {
			out = append(out, widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
				p.reader.openSidePanel = noPanel
				p.showCommandResult(do())
				p.reader.Shell.Redraw()
			}).WithIcon(icon))
		}
	}

	add(v.CanWriteSharedLayer && v.PrivateStrokeCount() > 0, "ink.copy_to_shared", icons.Copy, func() error { return copyInk(true) })
	add(v.SharedStrokeCount() > 0, "ink.copy_to_private", icons.Copy, func() error { return copyInk(false) })
	add(v.CanOpenToAll && !v.OpenToAll, "ink.open_common", icons.Users, func() error { return a.Ink.SetInkOpenToAll(id, true) })
	add(v.CanOpenToAll && v.OpenToAll, "ink.close_common", icons.Users, func() error { return a.Ink.SetInkOpenToAll(id, false) })
	add(v.CanLock && !v.Locked, "ink.lock", icons.Lock, func() error { return a.Ink.LockInk(id, true) })
	add(v.CanLock && v.Locked, "ink.unlock", icons.Lock, func() error { return a.Ink.LockInk(id, false) })
	add(v.CanHide && !v.Hidden, "ink.hide", icons.EyeOff, func() error { return a.Ink.HideInk(id, true) })
	add(v.CanHide && v.Hidden, "ink.show", icons.Eye, func() error { return a.Ink.HideInk(id, false) })

	if v.CanClear {
		out = append(out, widget.NewButton(i18n.T("ink.clear"), widget.ButtonTinted, p.confirmClearAnnotations).WithIcon(icons.Trash2))
	}

	return append(out, p.buildLayerInfoRows()...)
}

func (p *annotator) confirmClearAnnotations() {
	r := p.reader
	r.Shell.Confirm(widget.Confirmation{
		Title:       i18n.T("ink.clear_ask"),
		HelpText:    i18n.T("ink.clear_help"),
		YesLabel:    i18n.T("ink.clear"),
		NoLabel:     i18n.T("common.cancel"),
		Destructive: true,
	},
		func() {
			r.openSidePanel = noPanel
			p.showCommandResult(r.Ink.ClearInk(r.meetingID))
			r.Shell.Redraw()
		})
}

// buildLayerInfoRows lists the authors of the annotations, and the version they were made on.
func (p *annotator) buildLayerInfoRows() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if len(p.inkState.Authors) > 0 {
		out = append(out, widget.NewText(i18n.T("ink.writers"), widget.StyleStrong))
		for _, w := range p.inkState.Authors {
			out = append(out, widget.NewText(i18n.T("ink.writer", w.Name, w.StrokeCount), widget.StyleBody))
		}
	}

	if p.inkState.OldestSourceVersion > 0 {
		out = append(out, widget.NewText(i18n.T("ink.old_version", p.inkState.OldestSourceVersion), widget.StyleSecondary))
	}

	return out
}

// showSaveMenu offers the ways to save the open document.
func (p *annotator) showSaveMenu() {
	item := func(label string, variant session.DownloadVariant) widget.MenuItem {
		return widget.MenuItem{Icon: icons.Download, Label: label, Run: func() { p.exportPDF(variant) }}
	}
	widget.ShowMenu(p.reader.Shell.Window.Canvas(), item(i18n.T("ink.take_mine"), session.WithPrivateNotes),
		item(i18n.T("ink.take_shared"), session.WithSharedNotes), item(p.reader.saveFileLabel(), session.OriginalDocument))
}
