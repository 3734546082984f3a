package meeting

import (
	"slices"
	"time"

	"phonghop/shared/text"
)

// These commands save a person's reading position, bookmarks, points and last visit. They are sent to that
// person's private notes stream and never to the shared meeting stream, so nobody else learns what the person reads.
type (
	// SaveReadingPosition saves the reading position in a document for all of the person's devices.
	SaveReadingPosition struct {
		Item ItemID `json:"item"`
		PageRef
	}
	// BookmarkPage sets or clears a bookmark. Version is the version being read.
	BookmarkPage struct {
		Item ItemID `json:"item"`
		PageRef
		On bool `json:"on"`
	}
	// SetPoint adds a point to the end of those on an agenda item, or replaces the one with its ID. A point without text and marks is
	// deleted. Replaces names the text that the person began with.
	SetPoint struct {
		Item     ItemID    `json:"item"`
		Point    Point     `json:"point"`
		Replaces text.Base `json:"replaces,omitempty"`
	}
	// MovePoint puts a point before another or, if there is no such point, last.
	MovePoint struct {
		Item   ItemID `json:"item"`
		ID     string `json:"id"`
		Before string `json:"before,omitempty"`
	}
	// SetSpeakingNote is what a client of release 0.1.0 may have queued. Each line becomes a point.
	SetSpeakingNote struct {
		Item     ItemID    `json:"item"`
		Text     string    `json:"text"`
		Replaces text.Base `json:"replaces,omitempty"`
	}
	// MarkMeetingSeen records that the person has viewed the meeting. Later changes appear as new on all their devices.
	MarkMeetingSeen struct {
		// Through is the time up to which the device showed all changes. Zero means the time of arrival of a first view.
		Through time.Time `json:"through,omitzero"`
	}
)

// Point is something that a person plans to say on an agenda item (SPEC [W9a]). It has a text, a mark, or both.
type Point struct {
	ID   string `json:"id"` // chosen by the client
	Text string `json:"text,omitempty"`
	// Marks has the IDs of private strokes on Document. The point holds no words of the document.
	Document DocumentID `json:"document,omitempty"`
	Marks    []string   `json:"marks,omitempty"`
}

// Equal reports whether all fields are equal.
func (p Point) Equal(o Point) bool {
	return p.ID == o.ID && p.Text == o.Text && p.Document == o.Document && slices.Equal(p.Marks, o.Marks)
}

// Kind implements Command.
func (SetPoint) Kind() string            { return "point.set" }
func (MovePoint) Kind() string           { return "point.move" }
func (SaveReadingPosition) Kind() string { return "reading_position.save" }
func (BookmarkPage) Kind() string        { return "page.bookmark" }
func (SetSpeakingNote) Kind() string     { return "speaking_note.set" }

// Kind implements Command.
func (MarkMeetingSeen) Kind() string { return "meeting.mark_seen" }

var (
	_ = declare(command[SaveReadingPosition]{decide: onlyInPrivateNotes[SaveReadingPosition]})
	_ = declare(command[BookmarkPage]{decide: onlyInPrivateNotes[BookmarkPage]})
	_ = declare(command[SetPoint]{decide: onlyInPrivateNotes[SetPoint]})
	_ = declare(command[MovePoint]{decide: onlyInPrivateNotes[MovePoint]})
	_ = declare(command[SetSpeakingNote]{decide: onlyInPrivateNotes[SetSpeakingNote]})
	_ = declare(command[MarkMeetingSeen]{decide: onlyInPrivateNotes[MarkMeetingSeen]})
)

// onlyInPrivateNotes refuses a command that package notes decides, on the stream of a person's private notes.
func onlyInPrivateNotes[C Command](_ *decision, c C) error { return newRefusal(UnknownKind, c.Kind()) }

// TargetLayer returns the ID of the document to which a private notes command adds data, so that the caller can
// validate the page numbers. It returns the zero value if the command names no document or only removes data.
func TargetLayer(c Command) LayerID {
	switch c := c.(type) {
	case AddStroke:
		return LayerID{c.Item, c.Document}
	case ReplaceStrokes:
		return LayerID{c.Item, c.Document}
	case SaveReadingPosition:
		return LayerID{c.Item, c.Document}
	case BookmarkPage:
		if c.On {
			return LayerID{c.Item, c.Document}
		}
	}

	return LayerID{}
}
