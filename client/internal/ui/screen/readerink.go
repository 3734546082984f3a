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

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/inkview"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/writing"
	"phonghop/shared/ink"
	"phonghop/shared/protocol"
)

// InkActions is writing on pages, as the screens need it; *controller.Controller has it.
type InkActions interface {
	Ink(id string) writing.InkView
	ProjectorInk() writing.InkView
	SetPenSettings(h writing.PenSettings)
	ShareInk(id string, on bool) (code string)
	AddStroke(id string, to writing.InkTarget, s ink.Stroke) (code string)
	SendLiveStroke(id string, to writing.InkTarget, s ink.Stroke, from int, points []ink.Point)
	EraseStrokes(id string, to writing.InkTarget, all []writing.EraseResult) (code string)
	MoveLaser(id string, x, y float64, off bool)
	UndoInk(id string) (code string)
	RedoInk(id string) (code string)
	SetInkOpenToAll(id string, on bool) (code string)
	LockInk(id string, on bool) (code string)
	HideInk(id string, on bool) (code string)
	ClearInk(id string) (code string)
	CopyInk(id string, toShared bool) (code string)
	MyNotes(id string) []writing.NoteRow
	Download(id string, which session.DownloadVariant, to io.WriteCloser, done func(code string))
	DownloadURL(id string, which session.DownloadVariant) string
	DownloadAll(id string, to writing.Folder, told func(writing.DownloadProgress))
}

// pen is the reader's writing: the ink over its page, the palette, and what is asked before a note is there.
type pen struct {
	reader *reader
	view   *inkview.View
	seen   writing.InkView
	again  string // the document of which a note that was being written has been looked for

	words   map[pageOf]protocol.PageText
	reading map[pageOf]bool
	scroll  *widget.Scroll
	taking  *writing.DownloadProgress // the documents being taken home, nil while none are
	cancel  context.CancelFunc
	ctx     context.Context
}

// pageOf is a page of a document by its content.
type pageOf struct {
	hash string
	page int
}

// wordsKept is how many pages' words are held for marking them.
const wordsKept = 20

func newPen(r *reader) *pen {
	p := &pen{reader: r, words: map[pageOf]protocol.PageText{}, reading: map[pageOf]bool{}, scroll: newScroll()}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	act, id := r.shell.act, r.id
	p.view = inkview.New(r.page, inkview.Callbacks{
		OnStroke: func(to writing.InkTarget, s ink.Stroke) { p.did(act.AddStroke(id, to, s)) },
		OnErase:  func(to writing.InkTarget, all []writing.EraseResult) { p.did(act.EraseStrokes(id, to, all)) },
		OnLiveStroke: func(to writing.InkTarget, s ink.Stroke, from int, points []ink.Point) {
			act.SendLiveStroke(id, to, s, from, points)
		},
		OnLaser:            func(x, y float64, off bool) { act.MoveLaser(id, x, y, off) },
		OnNote:             p.askNote,
		PageText:           p.pageWords,
		OnSelectionChanged: func() { r.shell.refresh() },
	})
	return p
}

func (p *pen) close() {
	p.cancel()
	p.view.Close()
}

// did shows what came of a wish at once, and tells where it was refused.
func (p *pen) did(code string) { p.reader.shell.refused(code) }

// look is what of writing can be seen besides the ink itself.
type penLook struct {
	On                                    bool
	Hand                                  writing.PenSettings
	Shared, MayShare                      bool
	WhyNot                                string
	CanUndo, CanRedo, CanPoint            bool
	Common, Locked, Hidden                bool
	CanCommon, CanLock, CanHide, CanClear bool
	OldVersion, Caught                    int
	Written                               string
	Writers                               string
	Stylus                                bool
	Left                                  agenda.Position // of strokes that have no place on this version
}

// model takes what is written now and shows it.
func (p *pen) model() penLook {
	r := p.reader
	p.seen = writing.InkView{}
	if r.doc != nil && r.hash == r.seen.Hash {
		p.seen = r.shell.act.Ink(r.id)
	}
	p.view.Show(p.seen)
	p.takeUpNote()
	r.showOthers()
	v := p.seen
	var pages, people []string
	for _, n := range v.AnnotatedPages {
		pages = append(pages, words.Number(n))
	}
	for _, w := range v.Authors {
		people = append(people, words.T("ink.writer", w.Name, w.Strokes))
	}
	return penLook{p.view.Drawing(), v.Pen, v.Target.Shared, v.MayShare, v.ShareDeniedKey, v.CanUndo, v.CanRedo, v.CanPoint, v.OpenToAll, v.Locked, v.Hidden,
		v.CanOpenToAll, v.CanLock, v.CanHide, v.CanClear, v.OldVersion, p.view.SelectedCount(), strings.Join(pages, ", "), strings.Join(people, "\n"), p.view.StylusSeen(), p.left()}
}

// toggle turns between reading and writing.
func (p *pen) toggle() {
	p.set(!p.view.Drawing())
}

func (p *pen) set(on bool) {
	r := p.reader
	p.view.SetDrawing(on)
	r.bare = false
	if on {
		r.text.on = false
		r.panel = noPanel
		r.shell.window.Canvas().Unfocus()
	} else if p.seen.Target.Shared {
		r.shell.act.ShareInk(r.id, false)
	}
	r.shell.redraw()
}

// share chooses the layer.
func (p *pen) share(on bool) {
	r := p.reader
	if on && !p.seen.MayShare {
		r.shell.note.show(words.T(p.seen.ShareDeniedKey))
		r.shell.redraw()
		return
	}
	p.did(r.shell.act.ShareInk(r.id, on))
	r.shell.redraw()
}

func (p *pen) take(h writing.PenSettings) {
	p.reader.shell.act.SetPenSettings(h)
	if p.reader.panel == inkPanel && p.reader.shell.narrowBar() {
		p.reader.panel = noPanel
	}
	p.reader.shell.redraw()
}

// pageWords are the words of the page at hand, fetched when they are first asked for.
func (p *pen) pageWords() (protocol.PageText, bool) {
	r := p.reader
	key := pageOf{r.hash, r.seen.Page}
	if t, ok := p.words[key]; ok {
		return t, len(t.Lines) > 0
	}
	doc := r.doc
	if doc == nil || p.reading[key] {
		return protocol.PageText{}, false
	}
	p.reading[key] = true
	go func() {
		t, err := doc.Text(p.ctx, key.page)
		mainthread.Do(func() {
			delete(p.reading, key)
			if err != nil {
				return
			}
			if len(p.words) >= wordsKept {
				clear(p.words)
			}
			p.words[key] = t
		})
	}()
	return protocol.PageText{}, false
}

// lettersFor is how many letters of a note stand in so many points.
func lettersFor(h writing.PenSettings, points float64) int {
	size := ink.Stroke{Tool: ink.Note, Width: h.Width}.Thickness()
	return max(int(points/(size*0.58)), 8)
}

// folded breaks the lines of a text into such of so many letters, between words.
func folded(text string, letters int) string {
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

// over is the page with the edge that says whose layer one writes on.
func (p *pen) over(page fyne.CanvasObject) fyne.CanvasObject {
	if !p.view.Drawing() || !p.seen.Target.Shared {
		return page
	}
	edge := canvas.NewRectangle(color.Transparent)
	edge.StrokeColor, edge.StrokeWidth = theme.Color(theme.Shared), theme.Scaled(5)
	return container.NewStack(page, edge)
}

// chip says whose layer it is, wherever one writes.
func (p *pen) chip() fyne.CanvasObject {
	switch {
	case !p.view.Drawing():
		return nil
	case p.seen.Target.Shared:
		return widget.NewChip(words.T("reader.shared_note"), widget.ChipShared)
	}
	return widget.NewChip(words.T("ink.private_note"), widget.ChipNeutral)
}

// takeHome saves the document at hand as a PDF. A copy is named as one: a signature is the original's.
func (p *pen) takeHome(which session.DownloadVariant) {
	r := p.reader
	if fyne.CurrentDevice().IsBrowser() {
		if u, err := url.Parse(r.shell.act.DownloadURL(r.id, which)); err == nil {
			_ = fyne.CurrentApp().OpenURL(u) // the browser says what it does with it
		}
		return
	}
	save := dialog.NewFileSave(func(to fyne.URIWriteCloser, err error) {
		if err != nil {
			r.shell.refused(device.ErrorCode(err))
			return
		}
		if to == nil {
			return // thought better of it
		}
		r.shell.act.Download(r.id, which, to, func(code string) {
			mainthread.Do(func() {
				if code != "" {
					r.shell.refused(code)
					return
				}
				r.shell.note.show(words.T("ink.taken_home"))
			})
		})
	}, r.shell.window)
	save.SetFileName(takeHomeName(r.seen.Document.Title, which))
	save.Show()
}

func takeHomeName(title string, which session.DownloadVariant) string {
	name := writing.SanitizeFileName(title)
	if which != session.Original {
		name = words.T("ink.copy_name", name)
	}
	return name + ".pdf"
}
