package notes

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// Limits on a person's speaking notes in one meeting. Their text also counts towards MaxSizeBytes.
const (
	MaxSpeakingNoteText = 8000 // runes, about ten minutes of speech; merging can make it twice as long
	MaxSpeakingNotes    = 500  // agenda items that have or had one
)

// SpeakingNoteSet replaces the speaking note of the event's agenda item. The event names no document.
type SpeakingNoteSet struct {
	Text string `json:"text"`
}

// Kind implements ink.Body. The value is persisted and must never change.
func (SpeakingNoteSet) Kind() string { return "speaking_note.set" }

// speakingNote keeps its time after its text is deleted, so that a device with an older copy does not restore it.
type speakingNote struct {
	Text string    `json:"text"`
	At   time.Time `json:"at"`
}

// SpeakingNote returns the speaking note on an agenda item, or "".
func (s State) SpeakingNote(item meeting.ItemID) string { return s.speakingNotes[item].Text }

// itemsWithSpeakingNotes returns sorted IDs.
func (s State) itemsWithSpeakingNotes() []meeting.ItemID {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.speakingNotes)), func(id meeting.ItemID) bool { return s.SpeakingNote(id) == "" })
}

func (s State) decideSetSpeakingNote(c meeting.SetSpeakingNote, at time.Time) (*Event, error) {
	cleaned, ok := text.CleanParagraphs(c.Text, 0, MaxSpeakingNoteText)
	switch {
	case !text.ValidID(string(c.Item)):
		return nil, &meeting.Refusal{Code: meeting.Invalid, What: "item"}
	case !ok:
		return nil, &meeting.Refusal{Code: meeting.Invalid, What: "text"}
	}

	merged, err := meeting.MergeText(s.SpeakingNote(c.Item), c.Replaces, cleaned, 2*MaxSpeakingNoteText)
	if err != nil || merged == s.SpeakingNote(c.Item) {
		return nil, err
	}

	return s.checkLimits(Event{Layer: meeting.LayerID{Item: c.Item}, At: at, Body: SpeakingNoteSet{merged}})
}

func (s State) withSpeakingNote(item meeting.ItemID, note speakingNote) State {
	if text.ValidID(string(item)) {
		s.speakingNotes = cloneMap(s.speakingNotes)
		s.speakingNotes[item] = note
	}
	return s
}
