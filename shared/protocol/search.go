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

	// Excerpt is the text around a match, in the order of its fields. Match and each MarkedText.Match are the words that were found.
	Excerpt struct {
		Before string `json:"before,omitempty"`
		Match  string `json:"match"`
		After  string `json:"after,omitempty"`
		// More is empty unless Fit is text.WordsFit.
		More []MarkedText `json:"more,omitempty"`
		Fit  text.Fit     `json:"fit,omitempty"`
	}

	// MarkedText continues an Excerpt.
	MarkedText struct {
		Match string `json:"match"`
		After string `json:"after,omitempty"`
	}

	// PageMatch is one occurrence of a query on a page. The excerpt of a phrase is its first line. Boxes has one bounding box for each
	// run of matching words on a line, in the format of TextWord.Box.
	PageMatch struct {
		Excerpt
		Boxes [][4]float64 `json:"boxes"`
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

	matches := q.Find(words, limit)
	out := make([]PageMatch, 0, len(matches))
	for _, m := range matches {
		out = append(out, p.matchAt(words, m))
	}

	return out
}

func (p PageText) matchAt(words []string, m text.Match) PageMatch {
	out := PageMatch{Excerpt: excerptOf(words, m), Recognized: p.Recognized}
	begin := 0 // page-wide index of the line's first word
	for _, line := range p.Lines {
		end := begin + len(line.Words)
		for _, r := range m.Ranges {
			onLine := text.WordRange{First: max(r.First, begin) - begin, Last: min(r.Last, end-1) - begin}
			if onLine.First > onLine.Last {
				continue
			}

			if len(out.Boxes) == 0 && len(m.Ranges) == 1 {
				out.Excerpt = excerptOf(words[begin:end], text.Match{Fit: m.Fit, Ranges: []text.WordRange{onLine}})
			}
			out.Boxes = append(out.Boxes, line.Words[onLine.First:onLine.Last+1].Box())
		}

		begin = end
	}

	return out
}

// maxGapRunes limits the text between two marked parts of an Excerpt.
const maxGapRunes = 60

func excerptOf(words []string, m text.Match) Excerpt {
	join := func(from, to int) string { return strings.Join(words[from:to], " ") }

	var parts []MarkedText
	for i, r := range m.Ranges {
		part := MarkedText{Match: truncateEnd(join(r.First, r.Last+1), 2*MaxSnippetContext)}
		if i+1 < len(m.Ranges) {
			part.After = truncateEnd(join(r.Last+1, m.Ranges[i+1].First), maxGapRunes)
		} else {
			part.After = truncateEnd(join(r.Last+1, min(len(words), r.Last+1+MaxSnippetContext)), MaxSnippetContext)
		}
		parts = append(parts, part)
	}

	first := m.Ranges[0].First
	before := truncateStart(join(max(0, first-MaxSnippetContext), first), MaxSnippetContext)
	return Excerpt{Before: before, Match: parts[0].Match, After: parts[0].After, More: append([]MarkedText(nil), parts[1:]...), Fit: m.Fit}
}

// Parts returns the texts in order. Those with an odd index are marked.
func (e Excerpt) Parts() []string {
	out := []string{e.Before, e.Match, e.After}
	for _, part := range e.More {
		out = append(out, part.Match, part.After)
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
