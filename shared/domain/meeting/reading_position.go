package meeting

import (
	"time"

	"phonghop/shared/text"
)

// These commands save a person's reading position, bookmarks, speaking notes and last visit. They are sent to that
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
	// SetSpeakingNote replaces what the person plans to say on an agenda item. An empty Text deletes it.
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

// Kind implements Command.
func (SaveReadingPosition) Kind() string { return "reading_position.save" }
func (BookmarkPage) Kind() string        { return "page.bookmark" }
func (SetSpeakingNote) Kind() string     { return "speaking_note.set" }

// Kind implements Command.
func (MarkMeetingSeen) Kind() string { return "meeting.mark_seen" }

var (
	_ = declare(command[SaveReadingPosition]{decide: onlyInPrivateNotes[SaveReadingPosition]})
	_ = declare(command[BookmarkPage]{decide: onlyInPrivateNotes[BookmarkPage]})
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
