package readerscreen

import (
	"image/color"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
)

// paletteWidth is the width of the side palette at 100 % scale.
const paletteWidth = 250

// penTool describes a tool button in the palette.
type penTool struct {
	tool                annotations.Tool
	icon                icons.Name
	labelTranslationKey string
}

var penTools = []penTool{
	{annotations.ToolPen, icons.Pencil, "reader.pen"},
	{annotations.ToolHighlighter, icons.Highlighter, "reader.highlighter"},
	{annotations.ToolTextHighlight, icons.ScanText, "ink.mark"},
	{annotations.ToolEraser, icons.Eraser, "reader.eraser"},
	{annotations.ToolPartialEraser, icons.Delete, "ink.rubber"},
	{annotations.ToolNote, icons.Type, "ink.note"},
	{annotations.ToolLine, icons.Slash, "ink.line"},
	{annotations.ToolArrow, icons.MoveUpRight, "ink.arrow"},
	{annotations.ToolRect, icons.Square, "ink.rect"},
	{annotations.ToolEllipse, icons.Circle, "ink.ellipse"},
	{annotations.ToolLasso, icons.Lasso, "ink.lasso"},
	{annotations.ToolLaser, icons.Crosshair, "ink.laser"},
}

var penColourLabelKeys = [ink.ColourCount]string{"ink.blue", "ink.red", "ink.black", "ink.green", "ink.violet"}

var highlighterColourLabelKeys = [ink.ColourCount]string{"ink.yellow", "ink.pink", "ink.grey", "ink.light_green", "ink.orange"}

var penWidthLabelKeys = [ink.WidthCount]string{"ink.thin", "ink.medium", "ink.thick"}

// buildAnnotateToggleButton returns the button that toggles between reading and annotating.
func (p *annotator) buildAnnotateToggleButton() *widget.IconButton {
	if p.view.IsDrawingEnabled() {
		b := widget.NewIconButton(icons.BookOpen, i18n.T("ink.read"), p.toggleDrawing)
		b.SetSelected(true)
		return b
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

// palette builds the annotation palette shown beside the page.
func (p *annotator) palette() fyne.CanvasObject {
	objects := []fyne.CanvasObject{p.layerSelector()}
	if p.inkState.Locked || p.inkState.Hidden {
		objects = append(objects, p.layerHint())
	}
	pane.SetScrollContent(p.scroll, widget.WithPadding(10, 8, widget.Column(6, append(objects, p.toolControls()...)...)))
	return p.scroll
}

// toolControls returns the controls for tool, colour, width and undo.
func (p *annotator) toolControls() []fyne.CanvasObject {
	out := []fyne.CanvasObject{p.toolButtons()}
	out = append(out, p.styleControls()...)
	out = append(out, p.undoButtons())
	if p.view.SelectedStrokeCount() > 0 {
		out = append(out, widget.NewButton(i18n.T("ink.delete_caught"), widget.ButtonOutlined, p.view.DeleteSelection).WithIcon(icons.Trash2))
	}
	return out
}

func (p *annotator) toolButtons() fyne.CanvasObject {
	var all []fyne.CanvasObject
	for _, t := range penTools {
		if t.tool == annotations.ToolLaser && !p.inkState.CanUseLaser {
			continue
		}
		b := widget.NewIconButton(t.icon, i18n.T(t.labelTranslationKey), func() {
			h := p.inkState.Pen
			h.Tool = t.tool
			p.applySettings(h)
		})
		b.SetSelected(p.inkState.Pen.Tool == t.tool)
		all = append(all, b)
	}
	return widget.NewWrappingRow(4, all...)
}

// styleControls returns the colour and width choices of the selected tool. An eraser has only widths.
func (p *annotator) styleControls() []fyne.CanvasObject {
	h := p.inkState.Pen
	tool, draws := h.Tool.InkTool()
	colour, width := h.Style()
	if h.Tool == annotations.ToolLasso || h.Tool == annotations.ToolLaser {
		return nil
	}
	var out []fyne.CanvasObject
	names := penColourLabelKeys
	if tool.UsesMultiplyBlend() {
		names = highlighterColourLabelKeys
	}
	dark := theme.Color(theme.Foreground)
	if draws {
		var dots []fyne.CanvasObject
		for i := range ink.ColourCount {
			c := ink.Stroke{Tool: tool, Colour: i}.RGB()
			dots = append(dots, input.NewSwatch(color.NRGBA{c.R, c.G, c.B, 255}, 14, i == colour, func() { p.applySettings(h.WithColour(i)) }))
		}
		out = append(out, widget.NewWrappingRow(2, dots...))
	}
	caption := i18n.T(penWidthLabelKeys[width])
	if draws {
		caption = display.JoinWithDots(i18n.T(names[colour]), caption)
	}
	if tool != ink.TextHighlight {
		var dots []fyne.CanvasObject
		for i, r := range []float32{3, 6, 10} {
			dots = append(dots, input.NewSwatch(dark, r, i == width, func() { p.applySettings(h.WithWidth(i)) }))
		}
		out = append(out, widget.Row(8, 1, widget.Row(2, -1, dots...), widget.NewText(caption, widget.StyleSecondary)))
	} else {
		out = append(out, widget.NewText(i18n.T(names[colour]), widget.StyleSecondary))
	}
	return out
}

func (p *annotator) undoButtons() fyne.CanvasObject {
	a, id := p.reader.Area, p.reader.meetingID
	back := widget.NewIconButton(icons.Undo2, i18n.T("ink.undo"), func() { p.showCommandResult(a.Ink.UndoInk(id)) })
	if p.inkState.Target.IsShared {
		back.Set(icons.Undo2, i18n.T("ink.withdraw"))
	}
	back.SetEnabled(p.inkState.CanUndo)
	again := widget.NewIconButton(icons.Redo2, i18n.T("ink.redo"), func() { p.showCommandResult(a.Ink.RedoInk(id)) })
	again.SetEnabled(p.inkState.CanRedo)
	if p.reader.openSidePanel == inkPanel {
		return widget.Row(8, -1, back, again)
	}
	more := widget.NewIconButton(icons.Ellipsis, i18n.T("common.more"), func() { p.reader.togglePanel(inkPanel) })
	return widget.Row(4, -1, back, again, more)
}

// compactToolbar builds the toolbar that replaces the palette on narrow screens.
func (p *annotator) compactToolbar() fyne.CanvasObject {
	tool := penTools[0]
	for _, t := range penTools {
		if t.tool == p.inkState.Pen.Tool {
			tool = t
		}
	}
	now := widget.NewIconButton(tool.icon, i18n.T(tool.labelTranslationKey), func() { p.reader.togglePanel(inkPanel) })
	now.SetSelected(true)
	back := widget.NewIconButton(icons.Undo2, "", func() { p.showCommandResult(p.reader.Ink.UndoInk(p.reader.meetingID)) })
	back.SetEnabled(p.inkState.CanUndo)
	row := []fyne.CanvasObject{p.buildAnnotateToggleButton(), now, widget.Column(0), back, p.pageButton(icons.ChevronLeft, -1, p.reader.readerView.HasPreviousPage), p.pageButton(icons.ChevronRight, 1, p.reader.readerView.HasNextPage)}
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

// panelContent returns the less frequently used annotation actions. On narrow screens it includes the palette
// controls.
func (p *annotator) panelContent() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if p.reader.isNarrowReader() {
		out = append(out, p.layerHint())
		out = append(out, p.toolControls()...)
		out = append(out, widget.Divider())
	}
	a, id, v := p.reader.Area, p.reader.meetingID, p.inkState
	add := func(enabled bool, key string, icon icons.Name, do func() error) {
		if enabled {
			out = append(out, widget.NewButton(i18n.T(key), widget.ButtonOutlined, func() {
				p.reader.openSidePanel = noPanel
				p.showCommandResult(do())
				p.reader.Shell.Redraw()
			}).WithIcon(icon))
		}
	}
	out = append(out, widget.NewButton(i18n.T("ink.my_notes"), widget.ButtonOutlined, func() { p.reader.togglePanel(notesPanel) }).WithIcon(icons.List))
	add(v.CanWriteSharedLayer && v.PrivateStrokeCount() > 0, "ink.copy_to_shared", icons.Copy, func() error { return a.Ink.CopyInk(id, true) })
	add(v.SharedStrokeCount() > 0, "ink.copy_to_private", icons.Copy, func() error { return a.Ink.CopyInk(id, false) })
	add(v.CanOpenToAll && !v.OpenToAll, "ink.open_common", icons.Users, func() error { return a.Ink.SetInkOpenToAll(id, true) })
	add(v.CanOpenToAll && v.OpenToAll, "ink.close_common", icons.Users, func() error { return a.Ink.SetInkOpenToAll(id, false) })
	add(v.CanLock && !v.Locked, "ink.lock", icons.Lock, func() error { return a.Ink.LockInk(id, true) })
	add(v.CanLock && v.Locked, "ink.unlock", icons.Lock, func() error { return a.Ink.LockInk(id, false) })
	add(v.CanHide && !v.Hidden, "ink.hide", icons.EyeOff, func() error { return a.Ink.HideInk(id, true) })
	add(v.CanHide && v.Hidden, "ink.show", icons.Eye, func() error { return a.Ink.HideInk(id, false) })
	if v.CanClear {
		out = append(out, widget.NewButton(i18n.T("ink.clear"), widget.ButtonOutlined, p.confirmClearAnnotations).WithIcon(icons.Trash2))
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
		press := widget.NewButton(i18n.T("ink.pressure_on"), widget.ButtonOutlined, func() {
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
	if r.doc != nil {
		out = append(out, widget.NewButton(i18n.T("ink.take_mine"), widget.ButtonOutlined, func() { p.exportPDF(session.WithPrivateNotes) }).WithIcon(icons.Download),
			widget.NewButton(i18n.T("ink.take_shared"), widget.ButtonOutlined, func() { p.exportPDF(session.WithSharedNotes) }).WithIcon(icons.Download),
			widget.NewButton(i18n.T("ink.take_original"), widget.ButtonOutlined, func() { p.exportPDF(session.OriginalDocument) }).WithIcon(icons.Download))
	}
	if len(rows) == 0 {
		return append(out, widget.NewText(i18n.T("ink.no_notes"), widget.StyleSecondary))
	}
	if b := p.exportAllButton(); b != nil {
		out = append(out, b)
	}
	for _, n := range rows {
		at := n.Position.Place
		sub := display.JoinWithDots(i18n.T("agenda.item", n.ItemNumber), i18n.N("ink.strokes", n.StrokeCount))
		if n.Text != "" {
			sub = display.JoinWithDots(sub, n.Text)
		}
		if n.OnOldVersion {
			sub = display.JoinWithDots(sub, i18n.T("ink.of_old", at.Version))
		}
		data := widget.CardData{Badge: widget.Badge{Text: i18n.FormatNumber(at.Page)}, Title: n.DocumentTitle, Subtitle: sub, Compact: true, Selected: n.Position == r.readerView.Position}
		out = append(out, widget.NewCard(data, func() {
			if r.isNarrowReader() {
				r.openSidePanel = noPanel
			}
			r.Shell.ShowCommandResult(r.Reader.OpenDocument(r.meetingID, n.Position.Item, at.Document, at.Version, at.Page))
			r.Shell.Redraw()
		}))
	}
	return out
}
