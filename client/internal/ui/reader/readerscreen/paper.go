package readerscreen

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// paperCache holds the writing space that the private strokes of a document need.
type paperCache struct {
	hash   string
	layer  ink.Layer
	byPage map[int]ink.Paper
}

// neededPaper returns the paper of each annotated page. It reads only the strokes that have changed.
func (p *annotator) neededPaper() map[int]ink.Paper {
	c := &p.paper
	doc := p.reader.doc
	layer := p.inkState.Private

	if doc == nil || c.hash != doc.Hash() {
		*c = paperCache{}
	}
	if doc == nil || layer.IsCopyOf(c.layer) {
		return c.byPage
	}

	byPage := map[int]ink.Paper{}
	for _, page := range layer.PagesWithStrokes() {
		if page > doc.Pages() {
			break
		}

		old := c.byPage[page]
		strokes, removed, _ := layer.ChangesSince(c.layer, page)
		if len(removed) > 0 {
			strokes = layer.StrokesOnPage(page)
			old = ink.Paper{}
		}

		w, h := doc.PageSize(page)
		paper := ink.PaperFor(float64(w), float64(h), strokes)
		paper.HasMargin = paper.HasMargin || old.HasMargin
		paper.BlankPages = max(paper.BlankPages, old.BlankPages)
		byPage[page] = paper
	}

	*c = paperCache{doc.Hash(), layer, byPage}
	return byPage
}

// orientation returns 1 for a wide landscape window, where the margin is shown by default, and otherwise 0.
func (r *Page) orientation() int {
	if size := r.Shell.Window.Canvas().Size(); size.Width > size.Height && !r.isNarrowReader() && !r.IsConsole() && !r.isEmbedded &&
		r.Shell.Preferences().Layout != pageview.TwoPages {
		return 1
	}
	return 0
}

func (p *annotator) isRotated() bool {
	return p.reader.Reader.DocumentRotation(p.reader.documentHash) != 0
}

func (p *annotator) showsMargin() bool {
	if p.reader.readerView.IsReadOnly {
		return p.neededPaper()[p.reader.readerView.Page].HasMargin && !p.isRotated()
	}
	o := p.reader.orientation()
	return (o == 1) != p.inkState.Pen.TogglesMargin[o] && !p.isRotated()
}

// setMargin shows or folds the margin. Showing it ends a rotation, because a rotated page has no writing space.
func (p *annotator) setMargin(isShown bool) {
	r := p.reader
	settings := p.inkState.Pen
	for turns := 0; isShown && p.isRotated() && turns < 3; turns++ {
		r.Reader.RotateDocument(r.documentHash)
	}
	settings.TogglesMargin[r.orientation()] = isShown != (r.orientation() == 1)
	p.applySettings(settings)
}

func (p *annotator) writingSpace() pageview.WritingSpace {
	space := pageview.WritingSpace{BlankPages: map[int]int{}}
	if p.showsMargin() {
		space.MarginRatio = ink.MarginRatio
	}

	for page, paper := range p.neededPaper() {
		if paper.BlankPages > 0 && !p.isRotated() {
			space.BlankPages[page] = paper.BlankPages
		}
	}

	return space
}

// hasHiddenNotes reports whether the current page has notes in writing space that is not shown.
func (p *annotator) hasHiddenNotes() bool {
	paper := p.neededPaper()[p.inkState.Target.Page]
	return paper.HasMargin && !p.showsMargin() || paper.BlankPages > 0 && p.isRotated()
}

func (p *annotator) privateTarget() annotations.StrokeDestination {
	to := p.inkState.Target
	to.IsShared = false
	return to
}

func (p *annotator) paperMenu() []widget.MenuItem {
	if p.reader.doc == nil || p.reader.reflow.Enabled || p.reader.readerView.IsReadOnly {
		return nil
	}

	items := []widget.MenuItem{{Icon: icons.PanelRight, Label: i18n.T("ink.margin_show"), Run: func() { p.setMargin(!p.showsMargin()) }}}
	if p.showsMargin() {
		items[0].Label = i18n.T("ink.margin_hide")
	}

	// The presenter may turn the page while the menu is open.
	at := p.reader.readerView.Position
	to := p.privateTarget()
	paper := p.view.Paper()
	paper.HasMargin = false

	if paper.Height > 0 && paper.BlankPages < ink.MaxBlankPages && !p.isRotated() {
		items = append(items, widget.MenuItem{Icon: icons.Plus, Label: i18n.T("ink.blank_add", to.Page), Run: func() {
			s := ink.Stroke{ID: annotations.NewStrokeID(), Tool: ink.BlankPage}
			box := paper.Sheet(paper.BlankPages + 1)
			s.Ink, _ = box.Pack() // AddStroke refuses a stroke without points
			p.showCommandResult(p.reader.Ink.AddStroke(p.reader.meetingID, to, s))
			p.reader.ShowArea(at, box)
		}})
	}

	if paper.BlankPages > 0 {
		items = append(items, widget.MenuItem{
			Icon:  icons.Trash2,
			Label: i18n.T("ink.blank_remove", to.Page),
			Run:   func() { p.deleteBlankPage(to, paper) },
		})
	}

	return items
}

// deleteBlankPage erases the last blank page of paper, and what reaches onto it.
func (p *annotator) deleteBlankPage(to annotations.StrokeDestination, paper ink.Paper) {
	var all []annotations.EraseResult
	for _, s := range p.inkState.Private.StrokesOnPage(to.Page) {
		if ink.PaperFor(paper.Width, paper.Height, []ink.Stroke{s}).BlankPages == paper.BlankPages {
			all = append(all, annotations.EraseResult{Stroke: s})
		}
	}

	erase := func() { p.showCommandResult(p.reader.Ink.EraseStrokes(p.reader.meetingID, to, all)) }
	if len(all) == 1 && all[0].Stroke.Tool == ink.BlankPage {
		erase()
		return
	}

	p.reader.Shell.Confirm(widget.Confirmation{
		Title:       i18n.T("ink.blank_remove_ask"),
		YesLabel:    i18n.T("ink.note_delete"),
		NoLabel:     i18n.T("common.cancel"),
		Destructive: true,
	}, erase)
}

// pageArea is a box on a page or on its writing space.
type pageArea struct {
	position agenda.Position
	box      ink.Box
}

// ShowArea opens a page for this user only, and scrolls to the top of box once it has loaded. It unfolds the margin if the
// box is there.
func (r *Page) ShowArea(at agenda.Position, box ink.Box) {
	var err error
	if at != r.readerView.Position {
		err = r.cursor.Open(at)
	}

	r.reflow.Enabled = false
	r.areaToShow = pageArea{at, box}
	r.Shell.Redraw()
	r.annotator.pauseFollowing()
	r.Shell.ShowCommandResult(err)
}

// scrollToArea completes ShowArea.
func (r *Page) scrollToArea() {
	const maxHeight = 200 // points
	a := r.areaToShow
	pen := r.annotator
	r.areaToShow = (pageArea{})

	if a.position != r.readerView.Position {
		return
	}

	if w, _ := r.doc.PageSize(r.readerView.Page); a.box.MaxX > float64(w)+1 && !pen.showsMargin() {
		pen.inkState.Pen.TogglesMargin[r.orientation()] = r.orientation() == 0
		r.Ink.SetPenSettings(pen.inkState.Pen)
		r.applyLayout()
	}

	r.pageView.ScrollIntoView(display.PageRectOf([4]float64{a.box.MinX, a.box.MinY, a.box.MaxX, min(a.box.MaxY, a.box.MinY+maxHeight)}))
}
