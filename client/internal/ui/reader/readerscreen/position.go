package readerscreen

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
)

// readingPosition tracks which page of which document the reader shows. The methods of its Cursor move it; current
// reflects a move after the next load.
type readingPosition struct {
	display.Cursor
	service  *reader.Service
	file     reader.File
	hasMarks bool // see display.ReaderOptions.Marks

	view      *reader.View
	isHolding bool
	holds     int
}

func newReadingPosition(service *reader.Service, o display.ReaderOptions) *readingPosition {
	p := &readingPosition{
		Cursor:   o.Cursor,
		service:  service,
		file:     o.File,
		hasMarks: o.Marks.Len() > 0,
		view:     &reader.View{},
	}
	if p.Cursor == nil {
		p.Cursor = reader.NewCursor(o.File.View(o.FirstPage).Position, p.fileView)
	}

	return p
}

func (p *readingPosition) fileView(at agenda.Position) reader.View {
	v := p.service.FileView(p.file, at.Place.Page)
	v.IsReadOnly = v.IsReadOnly || p.hasMarks
	return v
}

// load reads the view at the cursor.
func (p *readingPosition) load() {
	v := p.View()
	p.view = &v
}

// current returns the view that was loaded last. A later load does not change it, and callers must not.
func (p *readingPosition) current() *reader.View { return p.view }

// showNoPage removes the document from the current view, until the next load.
func (p *readingPosition) showNoPage() {
	v := p.view
	p.view = &reader.View{Status: v.Status, Phase: v.Phase, CurrentItem: v.CurrentItem, IsFollowingPresenter: true}
}

// setFilePageCount records the length of a single file, which is known only once it has loaded.
func (p *readingPosition) setFilePageCount(count int) {
	p.file.PageCount = count
	p.load()
}

// isIndependent reports whether the reader has its own cursor. It then offers only what concerns the shown document.
func (p *readingPosition) isIndependent() bool {
	_, follows := p.Cursor.(meetingCursor)
	return !follows
}

// goBack moves back in the reading history.
func (p *readingPosition) goBack() error { return p.service.GoBack(p.file.Meeting) }

// goForward moves forward in the reading history.
func (p *readingPosition) goForward() error { return p.service.GoForward(p.file.Meeting) }

// hold pauses following, and keeps the page in place until release.
func (p *readingPosition) hold() {
	p.holds++
	if !p.isIndependent() && (!p.isHolding || p.view.IsFollowingPresenter) {
		p.isHolding = true
		p.service.HoldPosition(p.file.Meeting, p.view.Position)
	}
}

func (p *readingPosition) release() {
	if p.isHolding {
		p.isHolding = false
		p.service.ReleasePosition(p.file.Meeting)
	}
}

func (p *readingPosition) isHeld() bool { return p.isHolding }

// holdCount returns the number of calls of hold, so that a delayed release can detect a newer one.
func (p *readingPosition) holdCount() int { return p.holds }

func (p *readingPosition) pauseFollowing() {
	if !p.isHolding && p.view.IsFollowingPresenter {
		p.hold()
		p.release()
	}
}

// meetingCursor is the user's one position in a meeting, which follows the presenter.
type meetingCursor struct {
	service   *reader.Service
	meetingID string
}

func (c meetingCursor) View() reader.View        { return c.service.View(c.meetingID) }
func (c meetingCursor) TurnPage(delta int) error { return c.service.TurnPage(c.meetingID, delta) }
func (c meetingCursor) ShowPage(page int) error  { return c.service.ShowPage(c.meetingID, page) }

func (c meetingCursor) Open(at agenda.Position) error {
	return c.service.OpenDocument(c.meetingID, at.Item, at.Place.Document, at.Place.Version, at.Place.Page)
}
