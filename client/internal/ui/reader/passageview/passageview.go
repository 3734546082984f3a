// Package passageview shows a person's mark with the passage that it is on, outside the reader: in a list of notes, among the points, and
// in a task. The passage comes from the document each time, so it follows the reader's own permissions and the file's state.
//
// Use it only on the main goroutine.
package passageview

import (
	"context"
	"image"
	"reflect"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
)

const (
	loadTimeout = 10 * time.Second
	retryDelay  = 15 * time.Second
)

// Mark is a mark on a page of an agenda item's document.
type Mark struct {
	Meeting string
	Item    meeting.ItemID
	// Page has the mark's strokes. Without a Hash, only these are shown.
	notesummary.Page
	// Box is the mark's place; see notesummary.PlaceOf.
	Box ink.Box
}

// View shows one mark. The zero value shows nothing.
type View struct {
	mark    Mark
	doc     display.Document
	content notesummary.Content
	model   Model

	picture, remark *canvas.Image
	failedAt        time.Time // of the last attempt to load the page's image
}

// Model is the visible state of a View.
type Model struct {
	notesummary.Entry
	Remark   notesummary.Entry // the handwriting in the margin
	Warnings []annotations.MarkWarning
	// Refusal says why the file withholds the passage, and IsMissing that it has not loaded.
	Refusal   meeting.Code
	IsMissing bool
}

// Load updates the view, and starts to load what it lacks. It does not block.
func (v *View) Load(env shell.Env, m Mark) Model {
	file := session.DocumentRef{Meeting: m.Meeting, Item: m.Item, Hash: m.Hash}
	var refusal meeting.Code
	var doc display.Document
	var content notesummary.Content
	if m.Hash != "" {
		refusal = env.Device.SessionView().FileState(file).Refusal(meeting.FormExact)
	}
	if m.Hash != "" && refusal == "" && (v.failedAt.IsZero() || clock.IsPollDue(new(v.failedAt), retryDelay)) {
		var err error
		v.failedAt = time.Time{}
		if doc, err = display.LoadedDocument(env.Reader.Document(m.Meeting, m.Item, m.Hash)); err != nil {
			v.fail()
		}
	}
	if doc != nil && m.Page.Page <= doc.Pages() {
		w, h := doc.PageSize(m.Page.Page)
		content = notesummary.Content{Width: float64(w), Height: float64(h), Text: env.Annotations.PageText(file, m.Page.Page)}
	}

	hasChanged := v.picture == nil || doc != v.doc || len(content.Text.Lines) != len(v.content.Text.Lines) || !reflect.DeepEqual(m, v.mark)
	if hasChanged {
		v.mark = m
		v.doc = doc
		v.content = content
		v.model.Entry, v.model.Remark = notesummary.Passage(m.Page, m.Box, content)
		v.picture = &canvas.Image{}
		v.remark = &canvas.Image{}
		if v.model.HasPicture() {
			go v.draw(env.Shell, *v)
		}
		if v.model.Remark.HasPicture() {
			go drawRemark(*v)
		}
	}

	v.model.Refusal = refusal
	v.model.IsMissing = m.Hash != "" && refusal == "" && doc == nil
	v.model.Warnings = env.Annotations.Describe(m.Meeting, meeting.LayerID{Item: m.Item, Document: m.Document}, m.Hash, m.Warnings...)
	return v.model
}

func (v *View) fail() {
	v.failedAt = time.Now()
	clock.UpdateAfter(retryDelay)
}

// draw runs in the background, with a copy of the view.
func (v *View) draw(s *shell.Shell, of View) {
	ctx, cancel := context.WithTimeout(context.Background(), loadTimeout)
	defer cancel()

	var page image.Image
	var err error
	if of.content.Width > 0 {
		page, err = of.doc.PageImage(ctx, of.mark.Page.Page, pageview.ImageWidthLarge)
	}
	if err != nil {
		page = nil
	}

	picture := of.model.Draw(context.WithoutCancel(ctx), of.mark.Page, of.content, page)
	mainthread.Do(func() {
		of.picture.Image = picture
		of.picture.Refresh()
		if err != nil && v.picture == of.picture {
			v.fail()
			s.ScheduleUpdate()
		}
	})
}

// drawRemark runs in the background. It does not wait for the page's image.
func drawRemark(of View) {
	picture := of.model.Remark.Draw(context.Background(), of.mark.Page, of.content, nil)
	mainthread.Do(func() {
		of.remark.Image = picture
		of.remark.Refresh()
	})
}

// Lines returns notesummary.LinesOf for the mark. There are none until the document has loaded.
func (v *View) Lines() [][4]float64 { return notesummary.LinesOf(v.mark.Strokes, v.content) }

// Objects returns the quoted words or the picture, and what else the reader must know of them. It omits the mark's typed note.
func (v *View) Objects(quoteStyle widget.Style) (out []fyne.CanvasObject) {
	m := v.model
	switch {
	case m.HasPicture():
		out = append(out, NewPicture(m.Entry, v.picture, func() {}))
	case m.Quote != "":
		out = append(out, NewQuote(m.Quote, m.Colour, quoteStyle))
	}

	out = append(out, display.MarkWarnings(m.Warnings)...)
	if m.Remark.HasPicture() {
		out = append(out, NewPicture(m.Remark, v.remark, func() {}))
	}

	var remark string
	switch {
	case m.Refusal == meeting.Confidential:
		remark = i18n.T("summary.confidential")
	case m.Refusal != "":
		remark = i18n.T("summary.withheld")
	case m.IsMissing:
		remark = i18n.T("summary.not_loaded")
	case v.mark.IsGone:
		remark = i18n.T("summary.gone", v.mark.Version)
	case m.IsMachineRead && !m.HasPicture():
		remark = i18n.T("reader.machine_read")
	default:
		return slices.Clip(out)
	}
	return append(out, widget.NewText(remark, widget.StyleSecondary))
}
