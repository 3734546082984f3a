package protocol

import (
	"strings"
	"unicode/utf8"

	"phonghop/shared/text"
)

// SearchMeeting searches the documents of one meeting, and the caller's own texts in it. See [H23].
const SearchMeeting Endpoint[None, SearchResponse] = "GET /v1/meetings/{meeting}/search{?q,item,hash,from}"

// Limits on a search in documents.
const (
	// MaxHits is the number of hits per response. Use the response's Next to fetch more.
	MaxHits = 50
	// MaxSnippetContext is the number of runes of context returned before and after a hit.
	MaxSnippetContext = 80
)

type (
	// SearchResponse is the response of GET …/search.
	SearchResponse struct {
		// Exact is true if the search was accent-sensitive.
		Exact bool  `json:"exact"`
		Hits  []Hit `json:"hits"`
		// Next is the "from" value for the next page of results, or 0 if there is none.
		Next int `json:"next,omitempty"`
		// Unsearched lists the documents that could not be searched completely.
		Unsearched []UnsearchedDocument `json:"unsearched,omitempty"`
		// Own holds the hits in the caller's own notes, questions and opinions, at most MaxHits.
		Own []MeetingHit `json:"own,omitempty"`
	}

	// Hit is one occurrence of the phrase in a document.
	Hit struct {
		Item     string `json:"item"`
		Document string `json:"document"`
		Version  int    `json:"version"`
		Hash     string `json:"hash"`
		Page     int    `json:"page"` // 1-based
		PageMatch
	}

	// PageMatch is one occurrence of a search phrase on a page. It has a text snippet of the first matching line, and
	// one bounding box for each matching line, in the format of TextWord.Box.
	PageMatch struct {
		Before string       `json:"before,omitempty"`
		Match  string       `json:"match"`
		After  string       `json:"after,omitempty"`
		Boxes  [][4]float64 `json:"boxes"`
		// Near is true for a near miss; see text.Query.
		Near bool `json:"near,omitempty"`
		// Recognized is true if the page's text was read from a scan; see PageText.
		Recognized bool `json:"recognized,omitempty"`
	}

	// UnsearchedDocument is a document with pages that have no text (scans) or are not indexed yet.
	UnsearchedDocument struct {
		Item     string `json:"item"`
		Document string `json:"document"`
		Hash     string `json:"hash"`
		Pages    int    `json:"pages"`            // total pages
		Scanned  int    `json:"scanned"`          // pages without text
		Unread   int    `json:"unread,omitempty"` // pages not indexed or recognised yet
		// Confidential is true for a document whose text is withheld. The page counts are then 0.
		Confidential bool `json:"confidential,omitempty"`
	}
)

// Scan reports whether no page of the document has text.
func (u UnsearchedDocument) Scan() bool { return u.Scanned >= u.Pages }

// HasLegibleText reports whether the page has readable text. A scanned page has no text, and some fonts yield only
// Unicode private-use characters.
func (p PageText) HasLegibleText() bool {
	var b strings.Builder
	for _, line := range p.Lines {
		for _, w := range line.Words {
			b.WriteString(w.Text)
		}
	}
	return b.Len() > 0 && text.IsLegible(b.String())
}

// Find returns up to limit matches of q on the page, in the order of text.Query.Find, and then those in its comments.
func (p PageText) Find(q text.Query, limit int) []PageMatch {
	out := p.findInLines(q, limit)
	for _, c := range p.Comments {
		var line TextLine
		for _, word := range strings.Fields(c.Text) {
			line.Words = append(line.Words, TextWord{Text: word, Box: c.Box})
		}
		if len(out) < limit {
			out = append(out, PageText{Lines: []TextLine{line}}.findInLines(q, limit-len(out))...)
		}
	}

	return out
}

func (p PageText) findInLines(q text.Query, limit int) []PageMatch {
	var words []string
	for _, line := range p.Lines {
		for _, w := range line.Words {
			words = append(words, w.Text)
		}
	}

	spans := q.Find(words, limit)
	out := make([]PageMatch, 0, len(spans))
	for _, s := range spans {
		out = append(out, p.matchAt(s))
	}

	return out
}

func (p PageText) matchAt(s text.WordRange) (out PageMatch) {
	out.Near = s.Near
	out.Recognized = p.Recognized
	begin := 0 // page-wide index of the line's first word
	for _, line := range p.Lines {
		end := begin + len(line.Words)
		first := max(s.First-begin, 0)
		last := min(s.Last-begin, len(line.Words)-1)
		begin = end

		if first > last {
			continue
		}

		if len(out.Boxes) == 0 {
			out.Before = truncateStart(line.Words[:first].Text(), MaxSnippetContext)
			out.Match = truncateEnd(line.Words[first:last+1].Text(), 2*MaxSnippetContext)
			out.After = truncateEnd(line.Words[last+1:].Text(), MaxSnippetContext)
		}

		out.Boxes = append(out.Boxes, line.Words[first:last+1].Box())
	}

	return out
}

// truncateEnd shortens s to at most limit runes by replacing the end of s with an ellipsis.
func truncateEnd(s string, limit int) string {
	if utf8.RuneCountInString(s) <= limit {
		return s
	}
	return strings.TrimRight(string([]rune(s)[:limit-1]), " ") + "…"
}

func truncateStart(s string, limit int) string {
	n := utf8.RuneCountInString(s)
	if n <= limit {
		return s
	}
	return "…" + strings.TrimLeft(string([]rune(s)[n-limit+1:]), " ")
}
