package protocol

// ListNotes lists the caller's private notes. See [H24b].
const ListNotes Endpoint[None, NoteList] = "GET /v1/notes{?from}"

// Limits of GET /v1/notes.
const (
	// NotedPagesPerResponse is the number of pages after which a response ends with the current meeting.
	NotedPagesPerResponse = 200
	// MaxNoteExcerpt is the length in runes to which the text of a page's notes is shortened.
	MaxNoteExcerpt = 300
)

type (
	// NoteList is the response of GET /v1/notes: the caller's private notes, by shelf and meeting.
	NoteList struct {
		Meetings []MeetingNotes `json:"meetings"`
		// Next is the "from" value for the next response, or 0 if there is none.
		Next int `json:"next,omitempty"`
	}

	// MeetingNotes lists the pages of one meeting or shelf on which a person has notes, in agenda and page order.
	MeetingNotes struct {
		Meeting MeetingSummary `json:"meeting"`
		Pages   []NotedPage    `json:"pages"`
	}

	// NotedPage is a page with private annotations or a bookmark.
	NotedPage struct {
		Item     string `json:"item"`
		Document string `json:"document"`
		Title    string `json:"title"` // of the document
		Version  int    `json:"version"`
		Page     int    `json:"page"`              // 1-based
		Strokes  int    `json:"strokes,omitempty"` // annotations without text
		// Text is the text of the typed notes, one per line.
		Text       string `json:"text,omitempty"`
		Bookmarked bool   `json:"bookmarked,omitempty"`
	}
)

// AddText appends a typed note to Text, which stays within MaxNoteExcerpt.
func (p *NotedPage) AddText(note string) {
	if p.Text != "" {
		note = p.Text + "\n" + note
	}
	p.Text = truncateEnd(note, MaxNoteExcerpt)
}
