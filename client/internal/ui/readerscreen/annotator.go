package readerscreen

import (
	"context"
	"image/color"
	"net/url"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/dialog"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/ui/inkview"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// annotator handles annotation in the reader: the ink layer over the page, the palette and the text note dialog.
type annotator struct {
	reader           *Page
	view             *inkview.View
	data             annotations.InkView
	draftCheckedHash string // hash of the document last checked for a note draft

	textCache      map[pageKey]protocol.PageText
	textLoading    map[pageKey]bool
	scroll         *widget.Scroll
	exportProgress *annotations.DownloadProgress // progress of the running export, or nil
	cancel         context.CancelFunc
	ctx            context.Context
}

// pageKey identifies a page by document hash and page number.
type pageKey struct {
	hash string
	page int
}

// maxCachedPageTexts limits the page texts cached for text highlighting.
const maxCachedPageTexts = 20

func newAnnotator(r *Page) *annotator {
	p := &annotator{reader: r, textCache: map[pageKey]protocol.PageText{}, textLoading: map[pageKey]bool{}, scroll: pane.NewScroll()}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	a, id := r.Area, r.meetingID
	p.view = inkview.New(r.pageView, inkview.Callbacks{
		OnStroke: func(to annotations.InkTarget, s ink.Stroke) { p.handleResult(a.Ink.AddStroke(id, to, s)) },
		OnErase: func(to annotations.InkTarget, all []annotations.EraseResult) {
			p.handleResult(a.Ink.EraseStrokes(id, to, all))
		},
		OnLiveStroke: func(to annotations.InkTarget, s ink.Stroke, from int, points []ink.Point) {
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

// handleResult updates the screen after a command and shows a refusal, if any.
func (p *annotator) handleResult(err error) { p.reader.Shell.ShowResult(err) }

// annotatorState is the visible annotation state, apart from the strokes themselves.
type annotatorState struct {
	Drawing                                  bool
	Pen                                      annotations.PenSettings
	OnSharedLayer, MayShare                  bool
	ShareDeniedKey                           string
	CanUndo, CanRedo, CanUseLaser            bool
	OpenToAll, Locked, Hidden                bool
	CanOpenToAll, CanLock, CanHide, CanClear bool
	OldVersion, SelectedStrokes              int
	AnnotatedPages                           string
	Authors                                  string
	StylusSeen                               bool
	OrphanedPosition                         agenda.Position // where the strokes are that could not be moved to this version
}

// model loads and shows the current annotations, and returns the visible state.
func (p *annotator) model() annotatorState {
	r := p.reader
	p.data = annotations.InkView{}
	if r.doc != nil && r.hash == r.data.Hash {
		p.data = r.Ink.Ink(r.meetingID)
	}
	p.view.Show(p.data)
	p.restoreNoteDraft()
	r.showAdjacentInk()
	v := p.data
	var pages, people []string
	for _, n := range v.AnnotatedPages {
		pages = append(pages, i18n.Number(n))
	}
	for _, w := range v.Authors {
		people = append(people, i18n.T("ink.writer", w.Name, w.StrokeCount))
	}
	return annotatorState{p.view.Drawing(), v.Pen, v.Target.IsShared, v.MayShare, v.ShareDeniedKey, v.CanUndo, v.CanRedo, v.CanUseLaser, v.OpenToAll, v.Locked, v.Hidden,
		v.CanOpenToAll, v.CanLock, v.CanHide, v.CanClear, v.OldestSourceVersion, p.view.SelectedCount(), strings.Join(pages, ", "), strings.Join(people, "\n"), p.view.StylusSeen(), p.orphanedPosition()}
}

// toggleDrawing switches between reading and annotating.
func (p *annotator) toggleDrawing() {
	p.setEnabled(!p.view.Drawing())
}

func (p *annotator) setEnabled(enabled bool) {
	r := p.reader
	p.view.SetDrawing(enabled)
	r.barsHidden = false
	if enabled {
		r.reflow.enabled = false
		r.panel = noPanel
		r.Shell.Window.Canvas().Unfocus()
	} else if p.data.Target.IsShared {
		_ = r.Ink.ShareInk(r.meetingID, false) // only turning it on can fail
	}
	r.Shell.Redraw()
}

// setShared selects the shared or the private layer.
func (p *annotator) setShared(enabled bool) {
	r := p.reader
	if enabled && !p.data.MayShare {
		r.Shell.Toast(i18n.T(p.data.ShareDeniedKey))
		r.Shell.Redraw()
		return
	}
	p.handleResult(r.Ink.ShareInk(r.meetingID, enabled))
	r.Shell.Redraw()
}

func (p *annotator) applySettings(settings annotations.PenSettings) {
	p.reader.Ink.SetPenSettings(settings)
	if p.reader.panel == inkPanel && p.reader.isNarrowReader() {
		p.reader.panel = noPanel
	}
	p.reader.Shell.Redraw()
}

// pageText returns the text of the current page. On a cache miss it starts a background fetch and returns false.
func (p *annotator) pageText() (protocol.PageText, bool) {
	r := p.reader
	key := pageKey{r.hash, r.data.Page}
	if t, ok := p.textCache[key]; ok {
		return t, len(t.Lines) > 0
	}
	doc := r.doc
	if doc == nil || p.textLoading[key] {
		return protocol.PageText{}, false
	}
	p.textLoading[key] = true
	go func() {
		t, err := doc.Text(p.ctx, key.page)
		mainthread.Do(func() {
			delete(p.textLoading, key)
			if err != nil {
				return
			}
			if len(p.textCache) >= maxCachedPageTexts {
				clear(p.textCache)
			}
			p.textCache[key] = t
		})
	}()
	return protocol.PageText{}, false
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
	if !p.view.Drawing() || !p.data.Target.IsShared {
		return page
	}
	edge := canvas.NewRectangle(color.Transparent)
	edge.StrokeColor, edge.StrokeWidth = theme.Color(theme.SharedInk), theme.Scaled(5)
	return container.NewStack(page, edge)
}

// layerChip names the active layer, or returns nil if the user is not annotating.
func (p *annotator) layerChip() fyne.CanvasObject {
	switch {
	case !p.view.Drawing():
		return nil
	case p.data.Target.IsShared:
		return widget.NewChip(i18n.T("reader.shared_note"), widget.ChipShared)
	}
	return widget.NewChip(i18n.T("ink.private_note"), widget.ChipNeutral)
}

// exportPDF saves the current document as a PDF. An annotated copy is named as a copy, because signatures apply only
// to the original.
func (p *annotator) exportPDF(variant session.DownloadVariant) {
	r := p.reader
	if fyne.CurrentDevice().IsBrowser() {
		if u, err := url.Parse(r.Ink.DownloadURL(r.meetingID, variant)); err == nil {
			_ = fyne.CurrentApp().OpenURL(u) // the browser reports the outcome
		}
		return
	}
	save := dialog.NewFileSave(func(to fyne.URIWriteCloser, err error) {
		if err != nil {
			r.Shell.ShowResult(err)
			return
		}
		if to == nil {
			return // cancelled
		}
		r.Ink.Download(r.meetingID, variant, to, func(err error) {
			mainthread.Do(func() {
				if err != nil {
					r.Shell.ShowResult(err)
					return
				}
				r.Shell.Toast(i18n.T("ink.taken_home"))
			})
		})
	}, r.Shell.Window)
	save.SetFileName(exportFileName(r.data.Document.Title, variant))
	save.Show()
}

func exportFileName(title string, variant session.DownloadVariant) string {
	name := annotations.SanitizeFileName(title)
	if variant != session.Original {
		name = i18n.T("ink.copy_name", name)
	}
	return name + ".pdf"
}

// orphanedPosition returns the matching page of an earlier version that has annotations which could not be moved to
// this version, or the zero value.
func (p *annotator) orphanedPosition() agenda.Position {
	if len(p.data.Unanchored) == 0 {
		return agenda.Position{}
	}
	return p.data.Unanchored[0].Position
}

// orphanedNotesButton returns the button that opens annotations left on an earlier version, or nil if there are none.
func (p *annotator) orphanedNotesButton() fyne.CanvasObject {
	at, r := p.orphanedPosition(), p.reader
	if at.IsZero() {
		return nil
	}
	return widget.NewIconButton(icons.Pencil, i18n.T("ink.left_on", at.Place.Version), func() {
		r.Shell.ShowResult(r.Reader.OpenDocument(r.meetingID, at.Item, at.Place.Document, at.Place.Version, at.Place.Page))
		r.Shell.Redraw()
	}).WithLabelBeside()
}
