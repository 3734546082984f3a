package readerscreen

import (
	"image/color"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/bar"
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

// penTools lists the tools, most used first. The toolbar shows as many as fit.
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

// buildAnnotateToggleButton returns the button that toggles between reading and annotating.
func (p *annotator) buildAnnotateToggleButton() *widget.IconButton {
	if p.view.IsDrawingEnabled() {
		return widget.NewIconButton(icons.BookOpen, i18n.T("ink.read"), p.toggleDrawing)
	}
	return widget.NewIconButton(icons.Pencil, i18n.T("ink.write"), p.toggleDrawing)
}

// layerSelector returns the always-visible choice between the private and the shared layer.
func (p *annotator) layerSelector() fyne.CanvasObject {
	chosen := 0
	if p.inkState.Target.IsShared {
		chosen = 1
	}
	return input.NewChoice([]string{i18n.T("reader.private_layer"), i18n.T("reader.shared_layer")}, chosen, func(i int) { p.selectSharedLayer(i == 1) })
}

// layerHint explains the selected layer, or why the shared layer is unavailable.
func (p *annotator) layerHint() fyne.CanvasObject {
	switch {
	case p.inkState.Target.IsShared:
		return widget.NewText(i18n.T("reader.shared_note"), widget.StyleSecondary.Colored(theme.SharedAnnotationColor))
	case p.inkState.SharingDeniedTranslationKey != "" && p.inkState.SharingDeniedTranslationKey != "ink.why_not_running" && p.inkState.SharingDeniedTranslationKey != "ink.why_not_presenter":
		return widget.NewText(i18n.T(p.inkState.SharingDeniedTranslationKey), widget.StyleSecondary)
	}
	return widget.NewText(i18n.T("ink.private_note"), widget.StyleSecondary)
}

// toolControls returns the controls for tool, colour, width and undo.
func (p *annotator) toolControls() []fyne.CanvasObject {
	out := []fyne.CanvasObject{bar.NewGrid(penToolWidth, p.toolButtons(len(penTools))...)}
	out = append(out, p.styleControls()...)
	out = append(out, widget.Row(8, -1, p.undoButton(), p.redoButton()))
	if p.view.SelectedStrokeCount() > 0 {
		out = append(out, widget.NewButton(i18n.T("ink.delete_caught"), widget.ButtonTinted, p.view.DeleteSelection).WithIcon(icons.Trash2))
	}
	return out
}

// toolButtons returns the buttons of the most used tools, at most limit. The selected tool is always among them.
func (p *annotator) toolButtons(limit int) []fyne.CanvasObject {
	var all []fyne.CanvasObject
	for _, t := range penTools {
		selected := p.inkState.Pen.Tool == t.tool
		if t.tool == annotations.ToolLaser && !p.inkState.CanUseLaser || len(all) == limit && !selected {
			continue
		}
		b := widget.NewIconButton(t.icon, i18n.T(t.labelTranslationKey), func() {
			h := p.inkState.Pen
			h.Tool = t.tool
			p.applySettings(h)
		})
		b.SetSelected(selected)
		all = append(all[:min(len(all), limit-1)], b)
	}
	return all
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
			colours = append(colours, input.NewSwatch(color.NRGBA{c.R, c.G, c.B, 255}, 14, i == colour, func() { p.applySettings(h.WithColour(i)) }).WithName(i18n.T(names[i])))
		}
		caption = i18n.T(names[colour])
	}
	for i, r := range []float32{3, 6, 10} {
		widths = append(widths, input.NewSwatch(theme.Color(theme.Foreground), r, i == width, func() { p.applySettings(h.WithWidth(i)) }).WithName(i18n.T(penWidthLabelKeys[i])))
	}
	caption = display.JoinWithDots(caption, i18n.T(penWidthLabelKeys[width]))
	return colours, widths, caption
}

// styleControls returns the colour and width choices for the panel.
func (p *annotator) styleControls() []fyne.CanvasObject {
	colours, widths, caption := p.styleSwatches()
	if caption == "" {
		return nil
	}
	return []fyne.CanvasObject{widget.NewWrappingRow(2, colours...), widget.Row(8, 1, widget.Row(2, -1, widths...), widget.NewText(caption, widget.StyleSecondary))}
}

func (p *annotator) undoButton() *widget.IconButton {
	key := "ink.undo"
	if p.inkState.Target.IsShared {
		key = "ink.withdraw"
	}
	b := widget.NewIconButton(icons.Undo2, i18n.T(key), func() { p.showCommandResult(p.reader.Ink.UndoInk(p.reader.meetingID)) })
	b.SetEnabled(p.inkState.CanUndo)
	return b
}

func (p *annotator) redoButton() *widget.IconButton {
	b := widget.NewIconButton(icons.Redo2, i18n.T("ink.redo"), func() { p.showCommandResult(p.reader.Ink.RedoInk(p.reader.meetingID)) })
	b.SetEnabled(p.inkState.CanRedo)
	return b
}

// compactToolbar builds the toolbar for annotating on narrow screens.
func (p *annotator) compactToolbar() fyne.CanvasObject {
	tool := penTools[0]
	for _, t := range penTools {
		if t.tool == p.inkState.Pen.Tool {
			tool = t
		}
	}
	now := widget.NewIconButton(tool.icon, i18n.T(tool.labelTranslationKey), func() { p.reader.togglePanel(inkPanel) })
	now.SetSelected(true)
	row := []fyne.CanvasObject{p.buildAnnotateToggleButton(), now, widget.Column(0), p.undoButton().WithoutLabel(), p.pageButton(icons.ChevronLeft, -1, p.reader.readerView.HasPreviousPage), p.pageButton(icons.ChevronRight, 1, p.reader.readerView.HasNextPage)}
	if p.reader.isTinyWindow {
		row = row[:3]
	}
	return widget.WithPadding(12, 4, widget.Column(6, p.layerSelector(), widget.Row(4, 2, row...)))
}

func (p *annotator) pageButton(icon icons.Name, delta int, enabled bool) fyne.CanvasObject {
	b := widget.NewIconButton(icon, "", func() { p.reader.turnPages(delta) })
	b.SetEnabled(enabled)
	return b
}

// usesCompactToolbar reports whether the user is annotating on a narrow screen, where only essential controls are
// shown.
func (p *annotator) usesCompactToolbar() bool {
	return p.view.IsDrawingEnabled() && p.reader.isNarrowReader() && p.reader.openSidePanel == noPanel
}

// panelContent returns all tools and the less frequently used annotation actions.
func (p *annotator) panelContent() []fyne.CanvasObject {
	out := append([]fyne.CanvasObject{p.layerHint()}, p.toolControls()...)
	if p.reader.IsConsole() {
		out = slices.Insert(out, 0, p.layerSelector())
	}
	out = append(out, widget.Divider())
	a, id, v := p.reader.Area, p.reader.meetingID, p.inkState
	add := func(enabled bool, key string, icon icons.Name, do func() error) {
		if enabled {
			out = append(out, widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
				p.reader.openSidePanel = noPanel
				p.showCommandResult(do())
				p.reader.Shell.Redraw()
			}).WithIcon(icon))
		}
	}
	out = append(out, widget.NewButton(i18n.T("ink.my_notes"), widget.ButtonTinted, func() { p.reader.togglePanel(notesPanel) }).WithIcon(icons.List))
	add(v.CanWriteSharedLayer && v.PrivateStrokeCount() > 0, "ink.copy_to_shared", icons.Copy, func() error { return a.Ink.CopyInk(id, true) })
	add(v.SharedStrokeCount() > 0, "ink.copy_to_private", icons.Copy, func() error { return a.Ink.CopyInk(id, false) })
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
	r.Shell.Confirm(widget.Confirmation{Title: i18n.T("ink.clear_ask"), HelpText: i18n.T("ink.clear_help"), YesLabel: i18n.T("ink.clear"), NoLabel: i18n.T("common.cancel"), Destructive: true},
		func() {
			r.openSidePanel = noPanel
			p.showCommandResult(r.Ink.ClearInk(r.meetingID))
			r.Shell.Redraw()
		})
}

// buildLayerInfoRows lists the authors of the annotations, the version they were made on, and the stylus settings.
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
	if p.view.HasDetectedStylus() {
		out = append(out, widget.NewText(i18n.T("ink.stylus"), widget.StyleSecondary))
		press := widget.NewButton(i18n.T("ink.pressure_on"), widget.ButtonTinted, func() {
			h := p.inkState.Pen
			h.UsePressure = !h.UsePressure
			p.applySettings(h)
		})
		if p.inkState.Pen.UsePressure {
			press.SetLabel(i18n.T("ink.pressure_off"))
		}
		out = append(out, press)
	}
	return out
}

// buildAnnotatedPageList lists the pages of the meeting that have the user's annotations, with the export buttons.
func (p *annotator) buildAnnotatedPageList() []fyne.CanvasObject {
	r := p.reader
	rows := r.Ink.MyNotes(r.meetingID)
	out := []fyne.CanvasObject{}
	if r.doc != nil && !r.documentRules.NoDownload {
		out = append(out, widget.NewButton(i18n.T("ink.take_mine"), widget.ButtonTinted, func() { p.exportPDF(session.WithPrivateNotes) }).WithIcon(icons.Download),
			widget.NewButton(i18n.T("ink.take_shared"), widget.ButtonTinted, func() { p.exportPDF(session.WithSharedNotes) }).WithIcon(icons.Download),
			widget.NewButton(r.saveFileLabel(), widget.ButtonTinted, func() { p.exportPDF(session.OriginalDocument) }).WithIcon(icons.Download))
	}
	if len(rows) == 0 {
		return append(out, widget.NewText(i18n.T("ink.no_notes"), widget.StyleSecondary))
	}
	if b := p.exportAllButton(); b != nil {
		out = append(out, b)
	}
	for _, n := range rows {
		at := n.Position.Place
		sub := display.JoinWithDots(display.ItemLabel(n.ItemNumber), i18n.N("ink.strokes", n.StrokeCount))
		if n.Text != "" {
			sub = display.JoinWithDots(sub, n.Text)
		}
		if n.OnOldVersion {
			sub = display.JoinWithDots(sub, i18n.T("ink.of_old", at.Version))
		}
		data := widget.CardData{Badge: widget.Badge{Text: i18n.FormatNumber(at.Page)}, Title: n.DocumentTitle, Subtitle: sub, Compact: true, Selected: n.Position == r.readerView.Position}
		out = append(out, widget.NewCard(data, func() {
			if r.panelCoversPage() {
				r.openSidePanel = noPanel
			}
			r.Shell.ShowCommandResult(r.Reader.OpenDocument(r.meetingID, n.Position.Item, at.Document, at.Version, at.Page))
			r.Shell.Redraw()
		}))
	}
	return out
}
