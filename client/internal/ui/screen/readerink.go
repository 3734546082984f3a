package screen

import (
	"context"
	"image/color"
	"io"
	"net/url"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/dialog"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/ui/inkview"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// InkActions covers page annotations. *controller.Controller implements it.
type InkActions interface {
	Ink(id string) annotations.InkView
	ProjectorInk() annotations.InkView
	SetPenSettings(h annotations.PenSettings)
	ShareInk(id string, on bool) (code string)
	AddStroke(id string, to annotations.InkTarget, s ink.Stroke) (code string)
	SendLiveStroke(id string, to annotations.InkTarget, s ink.Stroke, from int, points []ink.Point)
	EraseStrokes(id string, to annotations.InkTarget, all []annotations.EraseResult) (code string)
	MoveLaser(id string, x, y float64, off bool)
	UndoInk(id string) (code string)
	RedoInk(id string) (code string)
	SetInkOpenToAll(id string, on bool) (code string)
	LockInk(id string, on bool) (code string)
	HideInk(id string, on bool) (code string)
	ClearInk(id string) (code string)
	CopyInk(id string, toShared bool) (code string)
	MyNotes(id string) []annotations.NoteRow
	Download(id string, which session.DownloadVariant, to io.WriteCloser, done func(code string))
	DownloadURL(id string, which session.DownloadVariant) string
	DownloadAll(id string, to annotations.Folder, told func(annotations.DownloadProgress))
}

// annotator handles annotation in the reader: the ink layer over the page, the palette and the text note dialog.
type annotator struct {
	reader           *readerPage
	view             *inkview.View
	data             annotations.InkView
	draftCheckedHash string // hash of the document last checked for a note draft

	textCache   map[pageKey]protocol.PageText
	textLoading map[pageKey]bool
	scroll      *widget.Scroll
	export      *annotations.DownloadProgress // progress of the running export, or nil
	cancel      context.CancelFunc
	ctx         context.Context
}

// pageKey identifies a page by document hash and page number.
type pageKey struct {
	hash string
	page int
}

// maxCachedPageTexts limits the page texts cached for text highlighting.
const maxCachedPageTexts = 20

func newAnnotator(r *readerPage) *annotator {
	p := &annotator{reader: r, textCache: map[pageKey]protocol.PageText{}, textLoading: map[pageKey]bool{}, scroll: newScroll()}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	act, id := r.shell.actions, r.id
	p.view = inkview.New(r.page, inkview.Callbacks{
		OnStroke: func(to annotations.InkTarget, s ink.Stroke) { p.handleResult(act.AddStroke(id, to, s)) },
		OnErase: func(to annotations.InkTarget, all []annotations.EraseResult) {
			p.handleResult(act.EraseStrokes(id, to, all))
		},
		OnLiveStroke: func(to annotations.InkTarget, s ink.Stroke, from int, points []ink.Point) {
			act.SendLiveStroke(id, to, s, from, points)
		},
		OnLaser:            func(x, y float64, off bool) { act.MoveLaser(id, x, y, off) },
		OnNote:             p.startNote,
		PageText:           p.pageText,
		OnSelectionChanged: func() { r.shell.refresh() },
	})
	return p
}

func (p *annotator) close() {
	p.cancel()
	p.view.Close()
}

// handleResult updates the screen after a command and shows a refusal, if any.
func (p *annotator) handleResult(code string) { p.reader.shell.showResult(code) }

// annotatorState is the visible annotation state, apart from the strokes themselves.
type annotatorState struct {
	On                                    bool
	Hand                                  annotations.PenSettings
	Shared, MayShare                      bool
	WhyNot                                string
	CanUndo, CanRedo, CanPoint            bool
	Common, Locked, Hidden                bool
	CanCommon, CanLock, CanHide, CanClear bool
	OldVersion, Caught                    int
	Written                               string
	Writers                               string
	Stylus                                bool
	Left                                  agenda.Position // where the strokes are that could not be moved to this version
}

// model loads and shows the current annotations, and returns the visible state.
func (p *annotator) model() annotatorState {
	r := p.reader
	p.data = annotations.InkView{}
	if r.doc != nil && r.hash == r.data.Hash {
		p.data = r.shell.actions.Ink(r.id)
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
		people = append(people, i18n.T("ink.writer", w.Name, w.Strokes))
	}
	return annotatorState{p.view.Drawing(), v.Pen, v.Target.Shared, v.MayShare, v.ShareDeniedKey, v.CanUndo, v.CanRedo, v.CanPoint, v.OpenToAll, v.Locked, v.Hidden,
		v.CanOpenToAll, v.CanLock, v.CanHide, v.CanClear, v.OldVersion, p.view.SelectedCount(), strings.Join(pages, ", "), strings.Join(people, "\n"), p.view.StylusSeen(), p.orphanedSpot()}
}

// toggle switches between reading and annotating.
func (p *annotator) toggle() {
	p.setEnabled(!p.view.Drawing())
}

func (p *annotator) setEnabled(on bool) {
	r := p.reader
	p.view.SetDrawing(on)
	r.barsHidden = false
	if on {
		r.reflow.on = false
		r.panel = noPanel
		r.shell.window.Canvas().Unfocus()
	} else if p.data.Target.Shared {
		r.shell.actions.ShareInk(r.id, false)
	}
	r.shell.redraw()
}

// setShared selects the shared or the private layer.
func (p *annotator) setShared(on bool) {
	r := p.reader
	if on && !p.data.MayShare {
		r.shell.toast.show(i18n.T(p.data.ShareDeniedKey))
		r.shell.redraw()
		return
	}
	p.handleResult(r.shell.actions.ShareInk(r.id, on))
	r.shell.redraw()
}

func (p *annotator) applySettings(h annotations.PenSettings) {
	p.reader.shell.actions.SetPenSettings(h)
	if p.reader.panel == inkPanel && p.reader.shell.isNarrowReader() {
		p.reader.panel = noPanel
	}
	p.reader.shell.redraw()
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
func noteRunesPerLine(h annotations.PenSettings, points float64) int {
	size := ink.Stroke{Tool: ink.Note, Width: h.Width}.Thickness()
	return max(int(points/(size*0.58)), 8)
}

// wrapText wraps text at word boundaries to lines of the given number of runes.
func wrapText(text string, letters int) string {
	var lines []string
	for written := range strings.Lines(text) {
		line := ""
		for _, word := range strings.Fields(written) {
			if line != "" && len([]rune(line))+1+len([]rune(word)) > letters {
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
	if !p.view.Drawing() || !p.data.Target.Shared {
		return page
	}
	edge := canvas.NewRectangle(color.Transparent)
	edge.StrokeColor, edge.StrokeWidth = theme.Color(theme.Shared), theme.Scaled(5)
	return container.NewStack(page, edge)
}

// layerChip names the active layer, or returns nil if the user is not annotating.
func (p *annotator) layerChip() fyne.CanvasObject {
	switch {
	case !p.view.Drawing():
		return nil
	case p.data.Target.Shared:
		return widget.NewChip(i18n.T("reader.shared_note"), widget.ChipShared)
	}
	return widget.NewChip(i18n.T("ink.private_note"), widget.ChipNeutral)
}

// exportPDF saves the current document as a PDF. An annotated copy is named as a copy, because signatures apply only
// to the original.
func (p *annotator) exportPDF(which session.DownloadVariant) {
	r := p.reader
	if fyne.CurrentDevice().IsBrowser() {
		if u, err := url.Parse(r.shell.actions.DownloadURL(r.id, which)); err == nil {
			_ = fyne.CurrentApp().OpenURL(u) // the browser reports the outcome
		}
		return
	}
	save := dialog.NewFileSave(func(to fyne.URIWriteCloser, err error) {
		if err != nil {
			r.shell.showResult(device.ErrorCode(err))
			return
		}
		if to == nil {
			return // cancelled
		}
		r.shell.actions.Download(r.id, which, to, func(code string) {
			mainthread.Do(func() {
				if code != "" {
					r.shell.showResult(code)
					return
				}
				r.shell.toast.show(i18n.T("ink.taken_home"))
			})
		})
	}, r.shell.window)
	save.SetFileName(exportFileName(r.data.Document.Title, which))
	save.Show()
}

func exportFileName(title string, which session.DownloadVariant) string {
	name := annotations.SanitizeFileName(title)
	if which != session.Original {
		name = i18n.T("ink.copy_name", name)
	}
	return name + ".pdf"
}
