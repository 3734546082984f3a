package readerscreen

import (
	"context"
	"image/color"
	"io"
	"net/url"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/ui/inkview"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// annotator handles annotation in the reader: the ink layer over the page, the tools and the text note dialog.
type annotator struct {
	reader                          *Page
	view                            *inkview.View
	inkState                        annotations.InkView
	lastDocumentHashCheckedForDraft string // hash of the document last checked for a note draft

	exportProgress *annotations.DownloadProgress // progress of the running export, or nil
	cancel         context.CancelFunc
	ctx            context.Context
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
	a, id := r.Area, r.meetingID
	p.view = inkview.New(r.pageView, inkview.Callbacks{
		OnStroke: func(to annotations.StrokeDestination, s ink.Stroke) { p.showCommandResult(a.Ink.AddStroke(id, to, s)) },
		OnErase: func(to annotations.StrokeDestination, all []annotations.EraseResult) {
			p.showCommandResult(a.Ink.EraseStrokes(id, to, all))
		},
		OnLiveStroke: func(to annotations.StrokeDestination, s ink.Stroke, from int, points []ink.Point) {
			a.Ink.SendLiveStroke(id, to, s, from, points)
		},
		OnLaser:            func(x, y float64, off bool) { a.Ink.MoveLaser(id, x, y, off) },
		OnNote:             p.startNote,
		PageText:           p.pageText,
		OnSelectionChanged: func() { r.Shell.Refresh() },
	})
	return p
}

func (p *annotator) close() {
	p.cancel()
	p.view.Close()
}

// showCommandResult updates the screen after a command and shows a refusal, if any.
func (p *annotator) showCommandResult(err error) { p.reader.Shell.ShowCommandResult(err) }

// annotatorState is the visible annotation state, apart from the strokes themselves.
type annotatorState struct {
	IsDrawingEnabled                               bool
	Pen                                            annotations.PenSettings
	OnSharedLayer, MayShare                        bool
	CannotShareTranslationKey                      string
	CanUndo, CanRedo, CanUseLaser                  bool
	EveryoneMayDraw, AnnotationsLocked, Hidden     bool
	CanLetEveryoneDraw, CanLock, CanHide, CanClear bool
	OldVersionNumber, SelectedStrokeCount          int
	AnnotatedPagesText                             string
	AuthorsText                                    string
	StylusDetected                                 bool
	OldVersionNotesPosition                        agenda.Position // where the strokes are that could not be moved to this version
}

// model loads and shows the current annotations, and returns the visible state.
func (p *annotator) model() annotatorState {
	r := p.reader
	p.inkState = annotations.InkView{}
	if r.doc != nil && r.documentHash == r.readerView.DocumentHash {
		p.inkState = r.Ink.Ink(r.meetingID)
	}
	p.view.Show(p.inkState)
	p.restoreNoteDraft()
	r.showAdjacentInk()
	v := p.inkState
	var pages, people []string
	for _, n := range v.AnnotatedPages {
		pages = append(pages, i18n.FormatNumber(n))
	}
	for _, w := range v.Authors {
		people = append(people, i18n.T("ink.writer", w.Name, w.StrokeCount))
	}
	return annotatorState{p.view.IsDrawingEnabled(), v.Pen, v.Target.IsShared, v.CanWriteSharedLayer, v.SharingDeniedTranslationKey, v.CanUndo, v.CanRedo, v.CanUseLaser, v.OpenToAll, v.Locked, v.Hidden,
		v.CanOpenToAll, v.CanLock, v.CanHide, v.CanClear, v.OldestSourceVersion, p.view.SelectedStrokeCount(), strings.Join(pages, ", "), strings.Join(people, "\n"), p.view.HasDetectedStylus(), p.positionOfOldVersionNotes()}
}

// toggleDrawing switches between reading and annotating.
func (p *annotator) toggleDrawing() {
	p.setEnabled(!p.view.IsDrawingEnabled())
}

func (p *annotator) setEnabled(enabled bool) {
	r := p.reader
	p.view.SetDrawingEnabled(enabled)
	r.barsHidden = false
	if enabled {
		r.reflow.Enabled = false
		r.openSidePanel = noPanel
		r.Shell.Window.Canvas().Unfocus()
	} else if p.inkState.Target.IsShared {
		_ = r.Ink.SelectSharedLayer(r.meetingID, false) // only turning it on can fail
	}
	r.Shell.Redraw()
}

// selectSharedLayer selects the shared or the private layer.
func (p *annotator) selectSharedLayer(enabled bool) {
	r := p.reader
	if enabled && !p.inkState.CanWriteSharedLayer {
		r.Shell.ShowToast(i18n.T(p.inkState.SharingDeniedTranslationKey))
		r.Shell.Redraw()
		return
	}
	p.showCommandResult(r.Ink.SelectSharedLayer(r.meetingID, enabled))
	r.Shell.Redraw()
}

func (p *annotator) applySettings(settings annotations.PenSettings) {
	p.reader.Ink.SetPenSettings(settings)
	if p.reader.openSidePanel == inkPanel {
		p.reader.openSidePanel = noPanel
	}
	p.reader.Shell.Redraw()
}

// pageText returns the text of the current page, or false if it has none or is not loaded yet.
func (p *annotator) pageText() (protocol.PageText, bool) {
	layer := p.reader.textLayer
	return layer.text, layer.loadedPage == p.reader.currentPageID() && len(layer.words) > 0
}

// noteRunesPerLine estimates how many runes of a text note fit in a width given in points.
func noteRunesPerLine(settings annotations.PenSettings, widthPoints float64) int {
	size := ink.Stroke{Tool: ink.Note, Width: settings.Width}.Thickness()
	return max(int(widthPoints/(size*0.58)), 8)
}

// wrapText wraps text at word boundaries to lines of the given number of runes.
func wrapText(text string, maxRunes int) string {
	var lines []string
	for written := range strings.Lines(text) {
		line := ""
		for _, word := range strings.Fields(written) {
			if line != "" && len([]rune(line))+1+len([]rune(word)) > maxRunes {
				lines, line = append(lines, line), ""
			}
			if line != "" {
				line += " "
			}
			line += word
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// withLayerBorder draws a border around the page while the user annotates the shared layer.
func (p *annotator) withLayerBorder(page fyne.CanvasObject) fyne.CanvasObject {
	if !p.view.IsDrawingEnabled() || !p.inkState.Target.IsShared {
		return page
	}
	edge := canvas.NewRectangle(color.Transparent)
	edge.StrokeColor, edge.StrokeWidth = theme.Color(theme.SharedAnnotationColor), theme.Scaled(5)
	return container.NewStack(page, edge)
}

// layerChip names the active layer, or returns nil if the user is not annotating.
func (p *annotator) layerChip() fyne.CanvasObject {
	switch {
	case !p.view.IsDrawingEnabled():
		return nil
	case p.inkState.Target.IsShared:
		return widget.NewChip(i18n.T("reader.shared_note"), widget.ChipSharedAnnotation).WithIcon(icons.Users)
	}
	return widget.NewChip(i18n.T("ink.private_note"), widget.ChipNeutral).WithIcon(icons.Lock)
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
	r.fileDialogs().SaveStream(exportFileName(r.readerView.Document.Title, variant), func(to io.WriteCloser, written func(error)) {
		r.Ink.Download(r.meetingID, variant, to, written)
	}, r.Shell.ShowCommandResult)
}

func exportFileName(title string, variant session.DownloadVariant) string {
	name := annotations.SanitizeFileName(title)
	if variant != session.OriginalDocument {
		name = i18n.T("ink.copy_name", name)
	}
	return name + ".pdf"
}

// positionOfOldVersionNotes returns a page of an earlier document version whose annotations could not be transferred to
// the current version. It returns the zero value if there is no such page.
func (p *annotator) positionOfOldVersionNotes() agenda.Position {
	if len(p.inkState.UnmatchedPages) == 0 {
		return agenda.Position{}
	}
	return p.inkState.UnmatchedPages[0].Position
}

// buildOldVersionNotesButton returns the button that opens annotations left on an earlier version, or nil if there are
// none.
func (p *annotator) buildOldVersionNotesButton() fyne.CanvasObject {
	at, r := p.positionOfOldVersionNotes(), p.reader
	if at.IsZero() {
		return nil
	}
	return widget.NewIconButton(icons.Pencil, i18n.T("ink.left_on", at.Place.Version), func() {
		r.Shell.ShowCommandResult(r.Reader.OpenDocument(r.meetingID, at.Item, at.Place.Document, at.Place.Version, at.Place.Page))
		r.Shell.Redraw()
	}).WithLabelBeside()
}
