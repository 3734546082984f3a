package web

import (
	"net/http"
	"net/url"
	"strconv"

	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// maxSearchOffset limits the offset of a search, counted in matching pages or in meetings.
const maxSearchOffset = 1_000_000

// search searches the documents of a meeting that the caller may read.
func (s *Server) search(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	asked := r.URL.Query()
	q, ok := text.ParseQuery(asked.Get("q"))
	if !ok {
		return 0, nil, invalid("q")
	}
	from, err := parseOffset(asked)
	if err != nil {
		return 0, nil, err
	}
	all, ok, err := s.Registry.ReadableFiles(r.Context(), who.id(), r.PathValue("meeting"), asked.Get("item"), asked.Get("hash"))
	if err == nil && !ok {
		err = errNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	hashes, of := make([]string, len(all)), map[string]engine.ReadableFile{}
	for i, d := range all {
		hashes[i], of[d.Hash] = d.Hash, d
	}
	out := protocol.SearchResponse{Exact: q.Exact(), Hits: []protocol.Hit{}}
	pages := from
	err = s.Documents.Search(r.Context(), hashes, q, from, func(hash string, page int, words document.Text) bool {
		if len(out.Hits) >= protocol.MaxHits {
			out.Next = pages
			return false
		}
		pages++
		d := of[hash]
		for _, place := range textOf(page, words).Find(q, protocol.MaxHits) {
			out.Hits = append(out.Hits, protocol.Hit{Item: string(d.Item), Document: string(d.Document), Version: d.Version, Hash: hash, Page: page, PageMatch: place})
		}
		return true
	})
	if err == nil && from == 0 {
		out.Unsearched, err = s.unsearchedDocuments(r, all, hashes)
	}
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, out, nil
}

// parseOffset parses the "from" parameter of a search.
func parseOffset(asked url.Values) (int, error) {
	f := asked.Get("from")
	if f == "" {
		return 0, nil
	}
	n, err := strconv.Atoi(f)
	if err != nil || n < 0 || n > maxSearchOffset {
		return 0, invalid("from")
	}
	return n, nil
}

// unsearchedDocuments lists the documents with pages that are scanned or not yet indexed.
func (s *Server) unsearchedDocuments(r *http.Request, all []engine.ReadableFile, hashes []string) (out []protocol.UnsearchedDocument, err error) {
	coverage, err := s.Documents.Coverage(r.Context(), hashes)
	if err != nil {
		return nil, err
	}
	for _, d := range all {
		c, ok := coverage[d.Hash]
		if ok && (c.Blank > 0 || c.Read < c.Pages) {
			out = append(out, protocol.UnsearchedDocument{Item: string(d.Item), Document: string(d.Document), Hash: d.Hash,
				Pages: c.Pages, Scanned: c.Blank, Unread: max(c.Pages-c.Read, 0)})
		}
	}
	return out, nil
}

// textOf converts a page's text to its wire format.
func textOf(page int, found document.Text) protocol.PageText {
	out := protocol.PageText{Page: page, Lines: make([]protocol.TextLine, 0, len(found.Lines))}
	for _, line := range found.Lines {
		words := make([]protocol.TextWord, 0, len(line.Words))
		for _, word := range line.Words {
			b := word.Box
			words = append(words, protocol.TextWord{Text: word.Text,
				Box: [4]float64{roundPoints(b.X), roundPoints(b.Y), roundPoints(b.X + b.W), roundPoints(b.Y + b.H)}})
		}
		out.Lines = append(out.Lines, protocol.TextLine{Words: words, Bold: line.Bold, CustomEncoding: line.LegacyEncoded})
	}
	for _, l := range found.Links {
		b := l.Box
		out.Links = append(out.Links, protocol.PageLink{Page: l.Page, URI: l.URI,
			Box: [4]float64{roundPoints(b.X), roundPoints(b.Y), roundPoints(b.X + b.W), roundPoints(b.Y + b.H)}})
	}
	return out
}
