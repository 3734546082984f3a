// Package secretariat holds the data that a meeting's secretaries work with: timestamped notes for the minutes,
// participants' service requests, announcements, and documents submitted by units.
//
// All types are immutable: methods return modified copies. The package has no clock, randomness or I/O.
package secretariat

import (
	"encoding/json"
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
)

// Limits on notes.
const (
	MaxNotes     = 10000   // per meeting, over all items
	MaxNoteText  = 10_000  // runes per note
	MaxNotesSize = 6 << 20 // bytes of one item's notes, as JSON
)

// PersonID identifies a person on the roster.
type PersonID = roster.PersonID

// NoteID identifies a note within its meeting.
type NoteID string

// Note is one turn of a debate, as a secretary has written it down.
type Note struct {
	ID NoteID `json:"id"`
	// At is when the words were spoken. If IsTimeUnknown, it only gives the note's sitting and its place among the others.
	At            time.Time `json:"at"`
	IsTimeUnknown bool      `json:"is_time_unknown,omitempty"`
	// Speaker is who spoke, or "". Unless IsStated, release 0.1.0 took that from the floor.
	Speaker  PersonID `json:"speaker,omitempty"`
	IsStated bool     `json:"is_stated,omitempty"`
	By       PersonID `json:"by"`
	Text     string   `json:"text"`
	// HasConflict is true if Text keeps two writers' versions of a passage, and no secretary has reviewed it since.
	HasConflict bool `json:"has_conflict,omitempty"`
	// EditedAt and EditedBy record the last edit of the text.
	EditedAt time.Time `json:"edited_at,omitzero"`
	EditedBy PersonID  `json:"edited_by,omitempty"`
}

// IsBlank reports whether the note has neither speaker nor text. Such a note only says that a speech which the floor proposes was
// not given.
func (n Note) IsBlank() bool { return n.Speaker == "" && n.Text == "" }

func (n Note) size() int {
	data, err := json.Marshal(n)
	if err != nil { // only for a time that no log can contain
		return MaxNotesSize
	}
	return len(data) + 1
}

// State holds the secretaries' working data for one agenda item or for the meeting as a whole. It is built from one
// event log, called a secretariat stream.
type State struct {
	// Notes are sorted by At.
	Notes []Note `json:"notes,omitempty"`
	// NotesBytes is the encoded size of Notes in bytes.
	NotesBytes int `json:"notes_bytes,omitempty"`
	// ServiceRequests holds the participants' service requests. It is set only in the State of the whole meeting, not
	// in the State of an agenda item.
	ServiceRequests ServiceRequests `json:"service_requests,omitempty"`
	// SubmissionRequest names who submits the item's documents, and Submissions holds what was submitted.
	SubmissionRequest SubmissionRequest `json:"submission_request,omitzero"`
	Submissions       Submissions       `json:"submissions,omitempty"`
	// Remarks holds the comments on official documents and the reasons for returning or correcting them, oldest first.
	Remarks []official.Remark `json:"remarks,omitempty"`
	// Corrections has the latest correction of each speaker that release 0.1.0 corrected. In the State of the whole meeting, it
	// also has the latest of each person's attendance at each sitting.
	Corrections []Correction `json:"corrections,omitempty"`
	// Answers holds all answers to a request for written opinions.
	Answers Answers `json:"answers,omitempty"`
	// Entries lists what secretaries have entered for others, oldest first, and Objections what those people have objected to.
	Entries    []Entry     `json:"entries,omitempty"`
	Objections []Objection `json:"objections,omitempty"`
	// EntriesReadAt holds when each person last read what was entered for them. It is set only in the State of the whole meeting.
	EntriesReadAt map[PersonID]time.Time `json:"entries_read_at,omitempty"`
}

// Note returns the note with the given ID.
func (s State) Note(id NoteID) (Note, bool) {
	if at := s.noteIndex(id); at >= 0 {
		return s.Notes[at], true
	}
	return Note{}, false
}

func (s State) noteIndex(id NoteID) int {
	return slices.IndexFunc(s.Notes, func(n Note) bool { return n.ID == id })
}

// HasSpaceForNote reports whether all notes would still fit within MaxNotesSize after n is stored. An existing note
// with the ID of n counts as replaced.
func (s State) HasSpaceForNote(n Note) bool {
	old, there := s.Note(n.ID)
	size := s.NotesBytes + n.size()
	if there {
		size -= old.size()
	}
	return size <= MaxNotesSize
}

// AddNote inserts n after all notes whose time is not later than the time of n. It changes nothing if a note with the
// ID of n already exists.
func (s State) AddNote(n Note) State {
	if s.noteIndex(n.ID) >= 0 {
		return s
	}

	at := len(s.Notes)
	for at > 0 && n.At.Before(s.Notes[at-1].At) {
		at--
	}

	s.Notes = slices.Insert(slices.Clip(s.Notes), at, n)
	s.NotesBytes += n.size()
	return s
}

// EditNote changes the text of a note and keeps its speaker and time.
func (s State) EditNote(id NoteID, text string, hasConflict bool, by PersonID, now time.Time) State {
	at := s.noteIndex(id)
	if at < 0 {
		return s
	}

	s.Notes = slices.Clone(s.Notes)
	n := &s.Notes[at]
	s.NotesBytes -= n.size()
	n.Text = text
	n.HasConflict = hasConflict
	n.EditedAt = now
	n.EditedBy = by
	s.NotesBytes += n.size()

	return s
}

// RemoveNote deletes a note.
func (s State) RemoveNote(id NoteID) State {
	at := s.noteIndex(id)
	if at < 0 {
		return s
	}

	s.NotesBytes -= s.Notes[at].size()
	s.Notes = slices.Delete(slices.Clone(s.Notes), at, at+1)
	if len(s.Notes) == 0 {
		s.Notes = nil
	}

	return s
}
