package protocol

import (
	"strings"

	"phonghop/shared/domain/official"
	"phonghop/shared/text"
)

// Limits on a search across meetings.
const (
	// MaxFoundMeetings is the number of meetings per response. Use the response's Next to fetch more.
	MaxFoundMeetings = 10
	// MaxMeetingHits is the maximum number of hits per meeting. It applies separately to hits in titles and
	// conclusions, and to hits in document pages.
	MaxMeetingHits = 3
)

// Locations of a search hit.
const (
	HitInMeeting    = "meeting"    // the meeting's title, kind or venue
	HitInItem       = "item"       // the item's title
	HitInConclusion = "conclusion" // an item's current conclusion
	HitInDocument   = "document"   // the document's title
	HitInPage       = "page"       // a page of a document
)

type (
	// MeetingSearchResponse is the response of GET /v1/search.
	MeetingSearchResponse struct {
		// Exact is true if the search was accent-sensitive.
		Exact    bool           `json:"exact"`
		Meetings []MeetingMatch `json:"meetings"`
		// Next is the "from" value for the next page of results, or 0 if there is none.
		Next int `json:"next,omitempty"`
	}

	// MeetingMatch is a meeting that contains the phrase.
	MeetingMatch struct {
		Meeting MeetingSummary `json:"meeting"`
		// Hits holds the first hits in the meeting. Hits in titles and conclusions come before hits in document pages.
		Hits []MeetingHit `json:"places,omitempty"`
		// Pages is the number of document pages that contain the phrase.
		Pages int `json:"pages,omitempty"`
	}

	// MeetingHit is one occurrence of the phrase in a meeting.
	MeetingHit struct {
		In   string `json:"in"`
		Item string `json:"item,omitempty"`
		// Number is the number of the agenda item that contains the hit. Title is the document's title if the hit is in
		// a document, and the item's title otherwise.
		Number   string `json:"number,omitempty"`
		Title    string `json:"title,omitempty"`
		Document string `json:"document,omitempty"`
		// Official and Hash are set instead of Document for a hit in an issued official document. Item is then empty,
		// except for the minutes of a restricted item.
		Official official.Kind `json:"paper,omitempty"`
		Hash     string        `json:"hash,omitempty"`
		Version  int           `json:"version,omitempty"`
		Page     int           `json:"page,omitempty"` // 1-based
		Before   string        `json:"before,omitempty"`
		Match    string        `json:"match"`
		After    string        `json:"after,omitempty"`
	}
)

// Snippet returns the first match of q in content, with the text before and after the match. That text is shortened
// like the snippet of a PageMatch. ok is false if there is no match.
func Snippet(content string, q text.Query) (before, match, after string, ok bool) {
	words := strings.Fields(content)
	at := q.Find(words, 1)
	if len(at) == 0 {
		return "", "", "", false
	}
	join := func(some []string) string { return strings.Join(some, " ") }
	return truncateStart(join(words[:at[0].First]), MaxSnippetContext), truncateEnd(join(words[at[0].First:at[0].Last+1]), 2*MaxSnippetContext), truncateEnd(join(words[at[0].Last+1:]), MaxSnippetContext), true
}
