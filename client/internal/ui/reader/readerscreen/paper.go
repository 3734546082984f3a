package readerscreen

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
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

// writingSpace manages the space for notes around a page: its margin and its blank pages.
type writingSpace struct {
	*readerCore
	readerService *reader.Service
	inkService    *annotations.Service
	ink           *inkLayer
	reflow        *reflowView
	navigator     *areaNavigator
	palette       *toolPalette

	cache paperCache
}

// neededPaper returns the paper of each annotated page. It reads only the strokes that have changed.
func (ws *writingSpace) neededPaper() map[int]ink.Paper {
	c := &ws.cache
	doc := ws.documents.current()
	layer := ws.ink.current().Private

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

	*c = paperCache{hash: doc.Hash(), layer: layer, byPage: byPage}
	return byPage
}

func (ws *writingSpace) isRotated() bool {
	return ws.readerService.DocumentRotation(ws.documents.hash()) != 0
}

func (ws *writingSpace) showsMargin() bool {
	if ws.position.current().IsReadOnly {
		return ws.neededPaper()[ws.position.current().Page].HasMargin && !ws.isRotated()
	}
	o := ws.window.orientation()
	return (o == 1) != ws.ink.current().Pen.TogglesMargin[o] && !ws.isRotated()
}

// setMargin shows or folds the margin. Showing it ends a rotation, because a rotated page has no writing space.
func (ws *writingSpace) setMargin(isShown bool) {
	settings := ws.ink.current().Pen
	for turns := 0; isShown && ws.isRotated() && turns < 3; turns++ {
		ws.readerService.RotateDocument(ws.documents.hash())
	}
	settings.TogglesMargin[ws.window.orientation()] = isShown != (ws.window.orientation() == 1)
	ws.palette.applySettings(settings)
}

// shownSpace returns the space that the page view should show.
func (ws *writingSpace) shownSpace() pageview.WritingSpace {
	space := pageview.WritingSpace{BlankPages: map[int]int{}}
	if ws.showsMargin() {
		space.MarginRatio = ink.MarginRatio
	}

	for page, paper := range ws.neededPaper() {
		if paper.BlankPages > 0 && !ws.isRotated() {
			space.BlankPages[page] = paper.BlankPages
		}
	}

	return space
}

// hasHiddenNotes reports whether the current page has notes in writing space that is not shown.
func (ws *writingSpace) hasHiddenNotes() bool {
	paper := ws.neededPaper()[ws.ink.current().Target.Page]
	hidesMargin := paper.HasMargin && !ws.showsMargin()
	return hidesMargin || (paper.BlankPages > 0 && ws.isRotated())
}

func (ws *writingSpace) menuItems() []widget.MenuItem {
	if ws.documents.current() == nil || ws.reflow.isEnabled() || ws.position.current().IsReadOnly {
		return nil
	}

	items := []widget.MenuItem{{Icon: icons.PanelRight, Label: i18n.T("ink.margin_show"), Run: func() { ws.setMargin(!ws.showsMargin()) }}}
	if ws.showsMargin() {
		items[0].Label = i18n.T("ink.margin_hide")
	}

	// The presenter may turn the page while the menu is open.
	at := ws.position.current().Position
	to := ws.ink.privateTarget()
	paper := ws.ink.Paper()
	paper.HasMargin = false

	if paper.Height > 0 && paper.BlankPages < ink.MaxBlankPages && !ws.isRotated() {
		items = append(items, widget.MenuItem{Icon: icons.Plus, Label: i18n.T("ink.blank_add", to.Page), Run: func() {
			s := ink.Stroke{ID: annotations.NewStrokeID(), Tool: ink.BlankPage}
			box := paper.Sheet(paper.BlankPages + 1)
			s.Ink, _ = box.Pack() // AddStroke refuses a stroke without points
			ws.shell.ShowCommandResult(ws.inkService.AddStroke(ws.meetingID, to, s))
			ws.navigator.ShowArea(at, box)
		}})
	}

	if paper.BlankPages > 0 {
		items = append(items, widget.MenuItem{
			Icon:  icons.Trash2,
			Label: i18n.T("ink.blank_remove", to.Page),
			Run:   func() { ws.deleteBlankPage(to, paper) },
		})
	}

	return items
}

// deleteBlankPage erases the last blank page of paper, and what reaches onto it.
func (ws *writingSpace) deleteBlankPage(to annotations.StrokeDestination, paper ink.Paper) {
	var all []annotations.EraseResult
	for _, s := range ws.ink.current().Private.StrokesOnPage(to.Page) {
		if ink.PaperFor(paper.Width, paper.Height, []ink.Stroke{s}).BlankPages == paper.BlankPages {
			all = append(all, annotations.EraseResult{Stroke: s})
		}
	}

	erase := func() { ws.shell.ShowCommandResult(ws.inkService.EraseStrokes(ws.meetingID, to, all)) }
	if len(all) == 1 && all[0].Stroke.Tool == ink.BlankPage {
		erase()
		return
	}

	ws.shell.Confirm(widget.Confirmation{
		Title:       i18n.T("ink.blank_remove_ask"),
		YesLabel:    i18n.T("ink.note_delete"),
		Destructive: true,
	}, erase)
}
