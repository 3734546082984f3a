package protocol

// ListNotes lists the caller's private notes. See [H24b].
const ListNotes Endpoint[None, NoteList] = "GET /v1/notes{?from}"

// GetNoteSummary returns the caller's private notes in one meeting as a PDF. See [H24b].
const GetNoteSummary Endpoint[None, File] = "GET /v1/meetings/{meeting}/notes.pdf"

// CarryOverNotes adds the caller's notes from earlier meetings on the documents of a meeting. See [W11].
const CarryOverNotes Endpoint[None, None] = "POST /v1/meetings/{meeting}/notes/carry-over"

// Limits of GET /v1/notes.
const (
	// NotedMeetingsPerResponse is the most meetings in one response.
	NotedMeetingsPerResponse = 20
	// MaxNoteExcerpt is the length in runes to which the text of a meeting's notes is shortened.
	MaxNoteExcerpt = 300
)

type (
	// NoteList is the response of GET /v1/notes: the caller's private notes, by shelf and meeting.
	NoteList struct {
		Meetings []MeetingNotes `json:"meetings"`
		// Next is the "from" value for the next response, or 0 if there is none.
		Next int `json:"next,omitempty"`
	}

	// MeetingNotes describes a person's notes in one meeting or shelf.
	MeetingNotes struct {
		Meeting MeetingSummary `json:"meeting"`
		Pages   int            `json:"pages"` // with annotations or a bookmark
		// Text is the start of the points and typed notes, one per line.
		Text string `json:"text,omitempty"`
	}
)

// AddText appends a typed note to Text, which stays within MaxNoteExcerpt.
func (p *MeetingNotes) AddText(note string) {
	if note == "" {
		return
	}
	if p.Text != "" {
		note = p.Text + "\n" + note
	}
	p.Text = truncateEnd(note, MaxNoteExcerpt)
}
