package notescreen

import (
	"context"
	"reflect"
	"time"

	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
)

const (
	loadTimeout = 10 * time.Second
	retryDelay  = 15 * time.Second
)

type pageKey struct {
	item         meeting.ItemID
	at           meeting.PageRef
	hidesContent bool // only the user's own writing is shown
}

// page holds the entries of a listed page. They show the user's own writing at once, and the document once it has loaded.
type page struct {
	pageKey
	notes           notesummary.Page
	entries         []*entry
	doc             display.Document // nil until content is known
	content         notesummary.Content
	failedAt        time.Time // zero unless the last attempt to load the text failed
	wasTextReplaced bool      // doc.WasTextReplaced at that attempt
}

type entry struct {
	notesummary.Entry
	page     *page
	warnings []annotations.MarkWarning
	picture  *canvas.Image // has an image only while it is near the viewport
	retryAt  time.Time     // not zero if the image lacks the page
}

func (p *page) setNotes(n notesummary.Page) {
	if p.entries == nil || !reflect.DeepEqual(p.notes, n) {
		p.notes = n
		p.deriveEntries()
	}
}

func (p *page) deriveEntries() {
	p.entries = nil
	for _, e := range notesummary.Entries(p.notes, p.content) {
		p.entries = append(p.entries, &entry{Entry: e, page: p, picture: &canvas.Image{}})
	}
}

func (p *page) needsText() bool {
	switch {
	case p.hidesContent || len(p.notes.Strokes) == 0:
		return false
	case !p.failedAt.IsZero():
		return clock.IsPollDue(new(p.failedAt), retryDelay) // it stays due until the next attempt ends
	}
	return p.doc == nil || p.doc.WasTextReplaced(p.at.Page) != p.wasTextReplaced
}

// textLoad is the request for a page's text, and its result.
type textLoad struct {
	page        *page
	doc         display.Document
	text        protocol.PageText
	wasReplaced bool
	err         error
}

// loadText loads the text of the pages in the background. It shows all results together, so that rows move only once.
func (l *list) loadText(pages []*page) {
	var loads []*textLoad
	errorByHash := map[string]error{} // asking again after an error would start another download
	for _, p := range pages {
		if l.isLoadingText || !p.needsText() {
			continue
		}

		load := &textLoad{page: p, err: errorByHash[p.notes.Hash]}
		if load.err == nil {
			load.doc, load.err = display.LoadedDocument(l.Reader.Document(l.meetingID, p.item, p.notes.Hash))
		}

		errorByHash[p.notes.Hash] = load.err
		if load.doc != nil || load.err != nil {
			loads = append(loads, load)
		}
	}

	if len(loads) > 0 {
		l.isLoadingText = true
		go l.fetchText(loads)
	}
}

func (l *list) fetchText(loads []*textLoad) {
	ctx, cancel := context.WithTimeout(context.Background(), loadTimeout)
	defer cancel()

	for _, load := range loads {
		if load.err == nil {
			load.wasReplaced = load.doc.WasTextReplaced(load.page.at.Page)
			load.text, load.err = load.doc.Text(ctx, load.page.at.Page)
		}
	}

	mainthread.DoAfterTap(func() {
		for _, load := range loads {
			if load.apply() {
				l.model.revision++
			}
		}
		l.isLoadingText = false
		l.Shell.Update()
	})
}

// apply stores the result in the page, and reports whether its entries may have changed.
func (t *textLoad) apply() bool {
	p := t.page
	hadFailed := !t.page.failedAt.IsZero()

	p.failedAt = time.Time{}
	if t.err != nil {
		clock.UpdateAfter(retryDelay)
		p.failedAt = time.Now()
		if hadFailed {
			return false
		}
	}

	p.doc = t.doc
	p.content = notesummary.Content{}
	p.wasTextReplaced = t.wasReplaced

	if t.doc != nil {
		w, h := t.doc.PageSize(p.at.Page)
		p.content = notesummary.Content{Width: float64(w), Height: float64(h), Text: t.text}
	}

	p.deriveEntries()
	return true
}
