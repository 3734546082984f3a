package protocol

import (
	"slices"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// SearchAllMeetings searches all meetings that the caller may see. See [H24a].
const SearchAllMeetings Endpoint[None, MeetingSearchResponse] = "GET /v1/search{?q,unit,kind,after,before,from,library}"

// Limits on a search across meetings.
const (
	// MaxFoundMeetings is the number of meetings per response. Use the response's Next to fetch more.
	MaxFoundMeetings = 10
	// MaxMeetingHits is the maximum number of hits per meeting. It applies separately to hits in titles and
	// conclusions, to hits in the caller's own texts, and to hits in document pages.
	MaxMeetingHits = 3
)

// Locations of a search hit.
const (
	HitInMeeting    = "meeting"    // the meeting's title, kind or venue
	HitInItem       = "item"       // the item's title
	HitInConclusion = "conclusion" // an item's current conclusion
	HitInDocument   = "document"   // the document's title
	HitInPage       = "page"       // a page of a document
	HitInNote       = "note"       // the caller's typed note or speaking note, or a note that the caller took as secretary
	HitInQuestion   = "question"   // the caller's formal question
	HitInOpinion    = "opinion"    // the comment on the caller's ballot
	HitInPoll       = "poll"       // a question or the note of a consultation
	HitInOfficial   = "official"   // the kind, number or subject of an issued document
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

	// MeetingMatch is a meeting, a consultation or a shelf that contains the phrase.
	MeetingMatch struct {
		Meeting MeetingSummary `json:"meeting"`
		// External means that the caller takes no part in the meeting, and may open only the issued documents in Hits.
		External bool `json:"external,omitempty"`
		// Hits holds the first hits in the meeting, by MeetingHit.Rank. Among equal hits, those in document pages come last.
		Hits []MeetingHit `json:"hits,omitempty"`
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
		Official    official.Kind `json:"official,omitempty"`
		OfficialKey string        `json:"official_key,omitempty"`
		Hash        string        `json:"hash,omitempty"`
		Version     int           `json:"version,omitempty"`
		Page        int           `json:"page,omitempty"` // 1-based
		// Day is the date that an issued document bears, or on which a document of the library was added. Others have their meeting's.
		Day org.Date `json:"day,omitempty"`
		Excerpt
	}
)

// WithSnippet returns h with the best match of q in content, and the text before and after the match. That text is
// shortened like the snippet of a PageMatch. ok is false if there is no match.
func (h MeetingHit) WithSnippet(content string, q text.Query) (hit MeetingHit, ok bool) {
	words := strings.Fields(content)
	found := q.Find(words, 1)
	if len(found) == 0 {
		return h, false
	}

	h.Excerpt = excerptOf(words, found[0])
	return h, true
}

// Rank orders search results; smaller values come first. Within a fit, titles precede other text.
type Rank int

// RankOf returns the rank of a match in a title or in other text.
func RankOf(fit text.Fit, isInTitle bool) Rank {
	if isInTitle {
		return Rank(2 * fit)
	}
	return Rank(2*fit + 1)
}

// Rank returns the hit's rank.
func (h MeetingHit) Rank() Rank {
	return RankOf(h.Fit, slices.Contains([]string{HitInMeeting, HitInItem, HitInDocument, HitInOfficial}, h.In))
}

// BestHits returns the first limit hits by rank. It reorders hits in place.
func BestHits(hits []MeetingHit, limit int) []MeetingHit {
	slices.SortStableFunc(hits, func(a, b MeetingHit) int { return int(a.Rank() - b.Rank()) })
	return hits[:min(len(hits), limit)]
}

// IsPoll reports whether the match is a consultation (a written opinion poll) in which the caller takes part.
func (m MeetingMatch) IsPoll() bool { return m.Meeting.Purpose == string(meeting.ForOpinions) }

// OfficialRef returns the document of a hit that has Official set.
func (h MeetingHit) OfficialRef() meeting.OfficialRef {
	return meeting.OfficialRef{Type: h.Official, Item: meeting.ItemID(h.Item), Key: h.OfficialKey}
}

// Rank returns the rank of the meeting's best hit, or 0 if it has none.
func (m MeetingMatch) Rank() Rank {
	if len(m.Hits) == 0 {
		return 0
	}
	return m.Hits[0].Rank()
}
