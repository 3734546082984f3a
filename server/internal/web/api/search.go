package api

import (
	"net/http"
	"net/url"
	"strconv"
	"time"

	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// maxSearchOffset is the largest number of results that a search request may skip. A result is a matching document
// page, or a meeting when all meetings are searched.
const maxSearchOffset = 1_000_000

// search searches the documents of a meeting that the caller may read.
func (h *DocumentHandler) search(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	query := r.URL.Query()
	q, ok := text.ParseQuery(query.Get("q"))
	if !ok {
		return 0, nil, httpx.NewBadRequestError("q")
	}
	offset, err := parseOffset(query)
	if err != nil {
		return 0, nil, err
	}
	files, ok, err := h.Registry.ReadableFiles(r.Context(), caller.ID(), r.PathValue("meeting"), query.Get("item"), query.Get("hash"))
	if err == nil && !ok {
		err = httpx.ErrNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	hashes, filesByHash := make([]string, len(files)), map[string]engine.ReadableFile{}
	for i, file := range files {
		hashes[i], filesByHash[file.Hash] = file.Hash, file
	}
	out := protocol.SearchResponse{Exact: q.IsAccentSensitive(), Hits: []protocol.Hit{}}
	pages := offset
	err = h.Documents.Search(r.Context(), hashes, q, offset, func(hash string, page int, pageText document.Text) bool {
		if len(out.Hits) >= protocol.MaxHits {
			out.Next = pages
			return false
		}
		pages++
		file := filesByHash[hash]
		for _, match := range toPageText(page, pageText).Find(q, protocol.MaxHits) {
			out.Hits = append(out.Hits, protocol.Hit{Item: string(file.Item), Document: string(file.Document), Version: file.Version, Hash: hash, Page: page, PageMatch: match})
		}
		return true
	})
	if err == nil && offset == 0 {
		out.Unsearched, err = h.listUnsearchableDocuments(r, files, hashes)
	}
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, out, nil
}

// parseOffset parses the "from" parameter of a search.
func parseOffset(query url.Values) (int, error) {
	f := query.Get("from")
	if f == "" {
		return 0, nil
	}
	n, err := strconv.Atoi(f)
	if err != nil || n < 0 || n > maxSearchOffset {
		return 0, httpx.NewBadRequestError("from")
	}
	return n, nil
}

// listUnsearchableDocuments lists the documents that cannot be searched completely, because some of their pages are
// scanned images or are not yet indexed.
func (h *DocumentHandler) listUnsearchableDocuments(r *http.Request, files []engine.ReadableFile, hashes []string) (out []protocol.UnsearchedDocument, err error) {
	coverage, err := h.Documents.Coverage(r.Context(), hashes)
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		c, ok := coverage[file.Hash]
		if ok && (c.BlankPages > 0 || c.ExtractedPages < c.TotalPages) {
			out = append(out, protocol.UnsearchedDocument{Item: string(file.Item), Document: string(file.Document), Hash: file.Hash,
				Pages: c.TotalPages, Scanned: c.BlankPages, Unread: max(c.TotalPages-c.ExtractedPages, 0)})
		}
	}
	return out, nil
}

// toPageText converts a page's text to its wire format.
func toPageText(page int, pageText document.Text) protocol.PageText {
	out := protocol.PageText{Page: page, Lines: make([]protocol.TextLine, 0, len(pageText.Lines))}
	for _, line := range pageText.Lines {
		words := make([]protocol.TextWord, 0, len(line.Words))
		for _, word := range line.Words {
			b := word.Box
			words = append(words, protocol.TextWord{Text: word.Text,
				Box: [4]float64{roundToHundredthOfPoint(b.X), roundToHundredthOfPoint(b.Y), roundToHundredthOfPoint(b.X + b.W), roundToHundredthOfPoint(b.Y + b.H)}})
		}
		out.Lines = append(out.Lines, protocol.TextLine{Words: words, Bold: line.Bold, CustomEncoding: line.LegacyEncoded})
	}
	for _, l := range pageText.Links {
		b := l.Box
		out.Links = append(out.Links, protocol.PageLink{Page: l.Page, URI: l.URI,
			Box: [4]float64{roundToHundredthOfPoint(b.X), roundToHundredthOfPoint(b.Y), roundToHundredthOfPoint(b.X + b.W), roundToHundredthOfPoint(b.Y + b.H)}})
	}
	return out
}

// searchAllMeetings searches all meetings that the caller may see.
func (h *DocumentHandler) searchAllMeetings(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	q, filter, offset, err := parseSearchQuery(r.URL.Query())
	if err != nil {
		return 0, nil, err
	}
	pagesByHash := map[string]int{}
	if q.Phrase() != "" {
		if pagesByHash, err = h.Documents.SearchAll(r.Context(), q); err != nil {
			return 0, nil, err
		}
	}
	out := protocol.MeetingSearchResponse{Exact: q.IsAccentSensitive(), Meetings: []protocol.MeetingMatch{}}
	var matches []matchingFiles
	matched := 0
	err = h.Registry.Search(r.Context(), caller.ID(), filter, func(m engine.SearchableMeeting) bool {
		match := protocol.MeetingMatch{Meeting: m.Summary, Hits: m.FindText(q, protocol.MaxMeetingHits)}
		files := matchingFiles{SearchableMeeting: m, filesByHash: map[string]engine.ReadableFile{}}
		for _, d := range m.Documents() {
			if n := pagesByHash[d.Hash]; n > 0 {
				match.Pages += n
				files.hashes, files.filesByHash[d.Hash] = append(files.hashes, d.Hash), d
			}
		}
		switch {
		case q.Phrase() != "" && len(match.Hits) == 0 && match.Pages == 0:
			return true
		case len(out.Meetings) == protocol.MaxFoundMeetings:
			out.Next = matched
			return false
		}
		if matched++; matched > offset {
			out.Meetings, matches = append(out.Meetings, match), append(matches, files)
		}
		return true
	})
	for i := range matches {
		if err == nil && len(matches[i].hashes) > 0 {
			err = h.addMatchingPages(r, matches[i], q, &out.Meetings[i])
		}
	}
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, out, nil
}

// parseSearchQuery parses the phrase, filter and offset of a search.
func parseSearchQuery(params url.Values) (q text.Query, filter engine.MeetingFilter, offset int, err error) {
	filter.Kind = params.Get("kind")
	hasCriteria := filter.Kind != ""
	for name, phrase := range map[string]*text.Query{"q": &q, "unit": &filter.Unit} {
		if value := params.Get(name); value != "" {
			var ok bool
			if *phrase, ok = text.ParseQuery(value); !ok {
				return q, filter, 0, httpx.NewBadRequestError(name)
			}
			hasCriteria = true
		}
	}
	for name, bound := range map[string]*time.Time{"after": &filter.After, "before": &filter.Before} {
		if value := params.Get(name); value != "" {
			if *bound, err = time.Parse(time.RFC3339, value); err != nil {
				return q, filter, 0, httpx.NewBadRequestError(name)
			}
			hasCriteria = true
		}
	}
	if !hasCriteria {
		return q, filter, 0, httpx.NewBadRequestError("q")
	}
	offset, err = parseOffset(params)
	return q, filter, offset, err
}

// matchingFiles holds those documents of one meeting in which the search phrase was found.
type matchingFiles struct {
	engine.SearchableMeeting
	hashes      []string
	filesByHash map[string]engine.ReadableFile
}

// addMatchingPages adds the first matching pages to a meeting's results.
func (h *DocumentHandler) addMatchingPages(r *http.Request, files matchingFiles, q text.Query, result *protocol.MeetingMatch) error {
	count := 0
	return h.Documents.Search(r.Context(), files.hashes, q, 0, func(hash string, page int, pageText document.Text) bool {
		hit := files.SearchHitForPage(files.filesByHash[hash], page)
		if matches := toPageText(page, pageText).Find(q, 1); len(matches) > 0 {
			hit.Before, hit.Match, hit.After = matches[0].Before, matches[0].Match, matches[0].After
		}
		result.Hits = append(result.Hits, hit)
		count++
		return count < protocol.MaxMeetingHits
	})
}
