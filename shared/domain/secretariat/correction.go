package secretariat

import (
	"slices"
	"time"
)

// MaxCorrectionReason is the maximum length of the reason for a correction, in runes.
const MaxCorrectionReason = 200

// Correction records who corrected a fact of the meeting, and why. Either Sitting or Note is set.
type Correction struct {
	// Sitting is the 1-based number of the sitting whose attendance was corrected.
	Sitting int `json:"sitting,omitempty"`
	// Note is the note whose speaker was corrected.
	Note NoteID `json:"note,omitempty"`
	// Person is the attendee, or the note's new speaker. It is empty if the note now has no speaker.
	Person PersonID `json:"person,omitempty"`
	// Excuse is an absent attendee's reason for absence.
	Excuse string    `json:"excuse,omitempty"`
	Reason string    `json:"reason"`
	By     PersonID  `json:"by"`
	At     time.Time `json:"at"`
}

// AddCorrection adds c, in place of an earlier correction of the same fact. If c names a note, it also sets that note's speaker.
func (s State) AddCorrection(c Correction) State {
	s.Corrections = append(slices.DeleteFunc(slices.Clone(s.Corrections), func(old Correction) bool {
		return old.Sitting == c.Sitting && old.Note == c.Note && (c.Note != "" || old.Person == c.Person)
	}), c)
	if at := s.noteIndex(c.Note); at >= 0 {
		s.Notes = slices.Clone(s.Notes)
		s.NotesBytes -= s.Notes[at].size()
		s.Notes[at].Speaker = c.Person
		s.NotesBytes += s.Notes[at].size()
	}
	return s
}

// AttendanceCorrection returns the latest correction of a person's attendance at a sitting.
func (s State) AttendanceCorrection(sitting int, who PersonID) (Correction, bool) {
	for _, c := range slices.Backward(s.Corrections) {
		if c.Sitting == sitting && c.Person == who {
			return c, true
		}
	}
	return Correction{}, false
}

// SpeakerCorrections returns the latest correction of each note whose speaker was corrected, including deleted notes.
func (s State) SpeakerCorrections() map[NoteID]Correction {
	out := map[NoteID]Correction{}
	for _, c := range s.Corrections {
		if c.Note != "" {
			out[c.Note] = c
		}
	}
	return out
}
