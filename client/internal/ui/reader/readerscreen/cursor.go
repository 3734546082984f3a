package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// meetingCursor is the user's one position in a meeting, which follows the presenter.
type meetingCursor struct {
	service   ReaderService
	meetingID string
}

func (c meetingCursor) View() reader.View        { return c.service.View(c.meetingID) }
func (c meetingCursor) TurnPage(delta int) error { return c.service.TurnPage(c.meetingID, delta) }
func (c meetingCursor) ShowPage(page int) error  { return c.service.ShowPage(c.meetingID, page) }

func (c meetingCursor) Open(at agenda.Position) error {
	return c.service.OpenDocument(c.meetingID, at.Item, at.Place.Document, at.Place.Version, at.Place.Page)
}

// isIndependent reports whether the reader has its own cursor. It then offers only what concerns the shown document.
func (r *Page) isIndependent() bool {
	_, follows := r.cursor.(meetingCursor)
	return !follows
}

func (r *Page) isPaired() bool { return r.options.OnTouched != nil }

func (r *Page) noteTouch() {
	if r.isPaired() {
		r.options.OnTouched()
	}
}

// filePage is a type of its own, because navigation takes a Page on the stack for the user's position in a meeting.
type filePage struct{ *Page }

// OpenFile is a display.FileOpener.
func (a *Area) OpenFile(title string, file session.DocumentRef) {
	a.OpenWith(display.ReaderOptions{File: reader.File{DocumentRef: file, Title: title}})
}

// OpenWith shows an independent reader as a screen.
func (a *Area) OpenWith(o display.ReaderOptions) { a.Shell.Push(filePage{newPageWith(a, o)}) }

// Embed returns an independent reader for a part of another screen.
func (a *Area) Embed(o display.ReaderOptions) display.Reader {
	r := newPageWith(a, o)
	r.isEmbedded, r.isFitModeChosen = true, true
	r.pageView.SetFitMode(pageview.FitWidth)
	return r
}

func (r *Page) fileView(at agenda.Position) reader.View {
	v := r.Reader.FileView(r.options.File, at.Place.Page)
	v.IsReadOnly = v.IsReadOnly || r.options.Marks.Len() > 0
	return v
}

func (r *Page) fetchDocument(hash string) (doc display.Document, err error) {
	file := &r.options.File
	if file.Task != "" {
		doc, err = r.LoadTaskDocument(file.Task, hash)
	} else {
		doc, err = r.LoadDocument(r.meetingID, r.readerView.Position.Item, hash)
	}

	if doc != nil && file.Hash != "" {
		file.PageCount = doc.Pages()
		r.readerView = r.cursor.View()
	}

	return doc, err
}

func (r *Page) loadInk() annotations.InkView {
	v := r.Ink.InkAt(r.meetingID, r.readerView.Position)
	switch marks := r.options.Marks; {
	case r.readerView.IsReadOnly:
		return annotations.InkView{
			Target:         v.Target,
			Pen:            v.Pen,
			Private:        marks,
			AnnotatedPages: marks.PagesWithStrokes(),
		}
	case r.isIndependent():
		return v.WithoutSharing()
	}

	return v
}

// DrawParts implements display.Reader.
func (r *Page) DrawParts(withMessages bool) (area, toolbar fyne.CanvasObject) {
	r.hidesMessages = !withMessages
	_, area, toolbar = r.drawRows()
	return r.withOverlays(area, nil), toolbar
}

// PageView implements display.Reader.
func (r *Page) PageView() *pageview.PageView { return r.pageView }

// ShowPage turns to a 1-based page.
func (r *Page) ShowPage(page int) { r.Shell.ShowCommandResult(r.cursor.ShowPage(page)) }

// IsLoaded implements display.Reader.
func (r *Page) IsLoaded() bool { return r.doc != nil }

// PrivateStrokes implements display.Reader.
func (r *Page) PrivateStrokes() []ink.Stroke { return r.loadInk().Private.StrokesOnPage(0) }

// ShareToolWith implements display.Reader.
func (r *Page) ShareToolWith(other display.Reader) {
	if o, ok := other.(*Page); ok && o.annotator.view.FingerWrites() != r.annotator.view.FingerWrites() {
		o.annotator.view.SetFingerWrites(r.annotator.view.FingerWrites())
	}
}
