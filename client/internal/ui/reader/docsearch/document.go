package docsearch

import (
	"context"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// NewForDocument returns a panel that searches only the document that shown returns, which is nil while it loads. It reads
// the text page by page, so it also works for drafts and attachments, which the server does not index.
func NewForDocument(ctx context.Context, s *shell.Shell, shown func() (display.Document, reader.View),
	open func(int, reader.SearchHit)) *SearchPanel {
	return New(s, &documentSearch{ctx: ctx, shell: s, shown: shown, cancel: func() {}}, "", func() string { return "" }, open)
}

// documentSearch implements Searcher for one document. Its fields belong to the main goroutine.
type documentSearch struct {
	ctx      context.Context // ends with the reader
	shell    *shell.Shell
	shown    func() (display.Document, reader.View)
	cancel   context.CancelFunc
	searched display.Document
	results  reader.SearchView
}

func (d *documentSearch) SearchResults(string) reader.SearchView {
	if doc, _ := d.shown(); doc != d.searched {
		return reader.SearchView{}
	}
	return d.results
}

func (d *documentSearch) Search(_ string, _ reader.SearchScope, phrase string) error {
	d.cancel()
	doc, view := d.shown()
	d.searched = doc
	d.results = reader.SearchView{}

	if doc == nil || strings.TrimSpace(phrase) == "" {
		return nil
	}

	query, ok := text.ParseQuery(phrase)
	if !ok {
		return device.NewError(protocol.CodeInvalid)
	}

	ctx, cancel := context.WithCancel(d.ctx)
	d.cancel = cancel
	d.results = reader.SearchView{Phrase: phrase, IsSearching: true}

	go func() {
		found := searchPages(ctx, doc, view, query.UpTo(text.WordsFit))
		found.Phrase = phrase
		mainthread.DoAfterTap(func() {
			if ctx.Err() == nil {
				d.results = found
				d.shell.Refresh()
			}
		})
	}()

	return nil
}

func searchPages(ctx context.Context, doc display.Document, v reader.View, query text.Query) (out reader.SearchView) {
	var hits []reader.SearchHit
	exact := 0
	unread := reader.UnsearchableDocument{Title: v.Document.Title, IsConfidential: !v.Document.File.Allows(meeting.FormExact)}
	at := v.Position
	for at.Place.Page = 1; at.Place.Page <= doc.Pages() && exact <= reader.MaxSearchHits && ctx.Err() == nil; at.Place.Page++ {
		t, err := doc.Text(ctx, at.Place.Page)
		if err != nil {
			out.SearchedCacheOnly = true
			out.UncachedPageCount++
		} else if t.Pending || t.Unreadable || !t.HasLegibleText() {
			unread.ScannedPageCount++
		}

		for _, m := range t.Find(query, protocol.MaxHits) {
			hits = append(hits, reader.NewSearchHit(at, v.DocumentHash, m))
			if m.Fit == text.ExactFit {
				exact++
			}
		}
	}

	reader.SortByFit(hits)
	out.HitCount = min(len(hits), reader.MaxSearchHits)
	out.HasMore = len(hits) > reader.MaxSearchHits
	for i, h := range hits[:out.HitCount] {
		if i == 0 || h.Fit != hits[i-1].Fit {
			out.Groups = append(out.Groups, reader.DocumentSearchHits{Title: v.Document.Title, Hash: v.DocumentHash})
		}
		group := &out.Groups[len(out.Groups)-1]
		group.Hits = append(group.Hits, h)
	}

	unread.AllPagesAreScans = unread.ScannedPageCount == doc.Pages()
	if unread.ScannedPageCount > 0 {
		out.UnsearchableDocuments = []reader.UnsearchableDocument{unread}
	}

	return out
}
