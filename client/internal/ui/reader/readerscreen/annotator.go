package readerscreen

import (
	"context"
	"image/color"
	"io"
	"net/url"
	"slices"
	"time"

	"phonghop/client/internal/platform/pointer"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// annotator handles annotation in the reader: the ink layer over the page, the tools and the text note dialog.
type annotator struct {
	reader                          *Page
	view                            *inkview.View
	inkState                        annotations.InkView
	lastDocumentHashCheckedForDraft string // hash of the document last checked for a note draft

	paper          paperCache
	isHolding      bool            // see hold
	lowWritingPage agenda.Position // the page of the last stroke, if that began near the floating button
	holdCount      int
	editor         *widget.Dialog // the last editor of a typed note
	sheet          *widget.Dialog // the last menu with tools

	cancel context.CancelFunc
	ctx    context.Context
}

// documentPageID identifies a page by document hash and page number.
type documentPageID struct {
	documentHash   string
	page           int
	textReplaced   bool // see display.Document; a change makes the holders of the page's text load it again
	isConfidential bool // likewise
}

// currentPageID returns the ID of the shown page, or the zero value if no document is loaded.
func (r *Page) currentPageID() documentPageID {
	if r.doc == nil {
		return documentPageID{}
	}
	return documentPageID{r.documentHash, r.readerView.Page, r.doc.WasTextReplaced(r.readerView.Page), r.documentRules.IsConfidential()}
}

func newAnnotator(r *Page) *annotator {
	p := &annotator{reader: r}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	a := r.Area
	id := r.meetingID

	p.view = inkview.New(r.pageView, inkview.Callbacks{
		OnStroke: func(to annotations.StrokeDestination, s ink.Stroke) { p.showCommandResult(a.Ink.AddStroke(id, to, s)) },
		OnErase: func(to annotations.StrokeDestination, all []annotations.EraseResult) {
			p.showCommandResult(a.Ink.EraseStrokes(id, to, all))
		},
		OnLiveStroke: func(to annotations.StrokeDestination, s ink.Stroke, from int, points []ink.Point) {
			a.Ink.SendLiveStroke(id, to, s, from, points)
		},
		OnLaser:            func(x, y float64, off bool) { a.Ink.MoveLaser(id, x, y, off) },
		OnGesture:          p.onGesture,
		OnNote:             p.startNote,
		PageText:           p.pageText,
		OnSelectionChanged: func() { r.Shell.Refresh() },
	})

	return p
}

func (p *annotator) close() {
	p.cancel()
	p.release()
	if pen := p.inkState.Pen; pen.Tool != "" && pen.Tool != annotations.ToolHighlighter { // nobody expects to begin with the eraser
		pen.Tool = annotations.ToolPen
		p.reader.Ink.SetPenSettings(pen)
	}
	p.view.Close()
}

// showCommandResult updates the screen after a command and shows a refusal, if any.
func (p *annotator) showCommandResult(err error) { p.reader.Shell.ShowCommandResult(err) }

// annotatorState is the visible annotation state, apart from the strokes themselves.
type annotatorState struct {
	Ink                                                 annotations.InkView
	Space                                               pageview.WritingSpace
	FingerWrites, UsesPen, HasHiddenNotes, IsWritingLow bool
	SelectedStrokeCount                                 int
}

// model loads and shows the current annotations, and returns the visible state.
func (p *annotator) model() annotatorState {
	r := p.reader
	p.inkState = annotations.InkView{}
	if r.doc != nil && r.documentHash == r.readerView.DocumentHash {
		p.inkState = r.loadInk()
	}

	if p.editor != nil && !p.isTyping() { // Back and a ballot close dialogs too
		p.editor = nil
		p.release()
	}

	p.view.IsReadOnly = r.readerView.IsReadOnly
	p.view.Show(p.inkState)
	p.restoreNoteDraft()
	r.showAdjacentInk()
	v := p.inkState
	v.Private = ink.Layer{}
	v.Shared = ink.Layer{}
	v.LiveStrokes = nil
	v.Laser = nil
	v.PendingCommandCount = 0
	v.Target.Page = 0

	if r.openSidePanel == noPanel {
		v.Authors = nil
		v.AnnotatedPages = nil
		v.OldestSourceVersion = 0
		v.CanClear = false
	}

	return annotatorState{
		v,
		p.writingSpace(),
		p.view.FingerWrites(),
		r.usesPen,
		p.hasHiddenNotes(),
		p.isWritingLow(),
		p.view.SelectedStrokeCount(),
	}
}

// strokeGap is the longest pause between two strokes of a word. The chair's call to the page waits that long.
const strokeGap = 1200 * time.Millisecond

// lowWritingHeight is the part of the view, at 100 % scale, in which a floating button would get under the pen.
const lowWritingHeight = 150

func (p *annotator) isWritingLow() bool {
	return !p.lowWritingPage.IsZero() && p.lowWritingPage == p.reader.readerView.Position
}

func (p *annotator) onGesture(e pointer.Event) {
	if e.Phase == pointer.Down {
		p.lowWritingPage = (agenda.Position{})
		if e.Y > p.reader.pageView.Size().Height-theme.Scaled(lowWritingHeight) {
			p.lowWritingPage = p.reader.readerView.Position
		}
		p.reader.usesPen = p.reader.usesPen || e.Kind == pointer.KindPen
		p.hold()
		p.reader.noteTouch()
		p.reader.pageView.ClearSelection() // a resting hand may have selected a word
		return
	}

	count := p.holdCount
	time.AfterFunc(strokeGap, func() {
		mainthread.Do(func() {
			if count == p.holdCount && !p.isTyping() {
				p.release()
			}
		})
	})
}

// hold pauses following, and keeps the page in place until release.
func (p *annotator) hold() {
	r := p.reader
	p.holdCount++
	if !r.isIndependent() && (!p.isHolding || r.readerView.IsFollowingPresenter) {
		p.isHolding = true
		r.Reader.HoldPosition(r.meetingID, r.readerView.Position)
	}
}

func (p *annotator) release() {
	if p.isHolding {
		p.isHolding = false
		p.reader.Reader.ReleasePosition(p.reader.meetingID)
	}
}

func (p *annotator) pauseFollowing() {
	if !p.isHolding && p.reader.readerView.IsFollowingPresenter {
		p.hold()
		p.release()
	}
}

// isToolActive reports whether the user has a pointer that uses the selected tool.
func (p *annotator) isToolActive() bool {
	return (p.reader.usesPen || p.view.FingerWrites()) && !p.reader.reflow.Enabled
}

// selectTool chooses the tool of the pen. Without a pen, it lets a finger use the tool.
func (p *annotator) selectTool(tool annotations.Tool) {
	r := p.reader
	settings := p.inkState.Pen
	r.usesPen = r.usesPen || pageview.WasPenUsedLast()
	r.reflow.Enabled = false
	settings.Tool = tool

	if r.panelCoversPage() {
		r.openSidePanel = noPanel
	}

	p.view.SetFingerWrites(!r.usesPen && !r.readerView.IsReadOnly)
	p.applySettings(settings)
}

func (p *annotator) stopFingerWriting() {
	p.view.SetFingerWrites(false)
	p.selectSharedLayer(false)
}

func (p *annotator) applySettings(settings annotations.PenSettings) {
	if p.sheet != nil {
		p.sheet.Hide()
	}
	if p.reader.doc != nil { // otherwise the saved settings are not loaded
		p.reader.Ink.SetPenSettings(settings)
	}
	p.reader.Shell.Redraw()
}

func (p *annotator) undo() {
	r := p.reader
	from := r.readerView.Position
	if at := p.showChange(r.Ink.UndoInk(r.meetingID, from)); at != from {
		r.Shell.ShowSuccessWithAction(i18n.T("ink.undone_on", at.Place.Page), i18n.T("ink.redo"), p.redo)
	}
}

func (p *annotator) redo() {
	p.showChange(p.reader.Ink.RedoInk(p.reader.meetingID, p.reader.readerView.Position))
}

// showChange returns the page of a change, and shows it there. A presenter stays on the room's page.
func (p *annotator) showChange(change annotations.InkChange, err error) agenda.Position {
	v := p.reader.readerView
	at := v.Position
	if all := slices.Concat(change.Removed, change.Added); len(all) > 0 {
		at.Place.Version = all[0].Version
		at.Place.Page = all[0].Page
		if at == v.Position || !v.CanTurnPageForAll {
			p.reader.ShowArea(at, all[0].Bounds())
		}
		p.view.ShowChange(change)
	}

	p.showCommandResult(err)
	return at
}

// selectSharedLayer selects the shared or the private layer.
func (p *annotator) selectSharedLayer(enabled bool) {
	r := p.reader
	p.showCommandResult(r.Ink.SelectSharedLayer(r.meetingID, enabled))
	r.Shell.Redraw()
}

// pageText returns the text of the current page, or false if it has none or is not loaded yet.
func (p *annotator) pageText() (protocol.PageText, bool) {
	layer := p.reader.textLayer
	return layer.text, layer.loadedPage == p.reader.currentPageID() && len(layer.words) > 0
}

// withLayerBorder draws a border around the page while the user annotates the shared layer.
func (p *annotator) withLayerBorder(page fyne.CanvasObject) fyne.CanvasObject {
	if !p.inkState.Target.IsShared {
		return page
	}
	edge := canvas.NewRectangle(color.Transparent)
	edge.StrokeColor = theme.Color(theme.SharedAnnotationColor)
	edge.StrokeWidth = theme.Scaled(5)
	return container.NewStack(page, edge)
}

// exportPDF saves the current document as a PDF. If the PDF includes annotations, its file name marks it as a copy.
// Digital signatures are valid only in the unchanged original file.
func (p *annotator) exportPDF(variant session.DownloadVariant) {
	r := p.reader
	if fyne.CurrentDevice().IsBrowser() {
		if u, err := url.Parse(r.Ink.DownloadURL(r.meetingID, variant)); err == nil {
			_ = fyne.CurrentApp().OpenURL(u) // the browser reports the outcome
		}
		return
	}

	dialogs := filepicker.FileDialogs{Window: r.Shell.Window, Messages: r.Shell}
	dialogs.SaveStream(exportFileName(r.readerView.Document.Title, variant), func(to io.WriteCloser, written func(error)) {
		r.Ink.Download(r.meetingID, variant, to, written)
	}, r.Shell.ShowCommandResult)
}

func exportFileName(title string, variant session.DownloadVariant) string {
	name := protocol.SanitizeFileName(title)
	switch variant {
	case session.OriginalDocument:
		return name + ".pdf"
	case session.WithPrivateNotes, session.WithSharedNotes:
		return i18n.T("ink.copy_name", name) + ".pdf"
	}
	return i18n.T("signed.version_name", name) + ".pdf"
}

// positionOfOldVersionNotes returns a page of the latest earlier version whose annotations could not be transferred to
// the current version. It returns the zero value if there is no such page.
func (p *annotator) positionOfOldVersionNotes() agenda.Position {
	if len(p.inkState.UnmatchedPages) == 0 {
		return agenda.Position{}
	}
	return slices.MaxFunc(p.inkState.UnmatchedPages, func(a, b annotations.UnmatchedAnnotatedPage) int {
		return a.Position.Place.Version - b.Position.Place.Version
	}).Position
}
