// Package entry describes how a secretary knows a fact that she enters for another person, or after it happened (SPEC [C50]).
// Meetings, written opinions and tasks use the same description. The package is pure.
package entry

import (
	"strings"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Evidence is how the secretary learnt of a fact.
type Evidence string

// The kinds of evidence.
const (
	Seen  Evidence = "seen"
	Paper Evidence = "paper"
	Phone Evidence = "phone"
)

// AllEvidence returns the kinds of evidence in display order.
func AllEvidence() []Evidence { return []Evidence{Seen, Paper, Phone} }

// MaxScanName is the maximum length of the file name of a scan, in runes.
const MaxScanName = 200

// Scan is an uploaded picture of a paper. Hash is its SHA-256 in lower-case hexadecimal.
type Scan struct {
	Hash string `json:"hash"`
	Name string `json:"name"`
}

// Source is what a secretary states about a fact, beside the fact itself.
type Source struct {
	// At is when the fact happened. Zero means at the time of entry.
	At time.Time `json:"at,omitzero"`
	// Evidence is Seen if it is empty.
	Evidence Evidence `json:"evidence,omitempty"`
	// Scan is optional, and only for Paper.
	Scan Scan `json:"scan,omitzero"`
}

// MaxClockLead is how far At may lie after the time of entry. A device's clock is not exact, and forms take whole minutes.
const MaxClockLead = 2 * time.Minute

// Normalize returns the source with its defaults filled in, and At in UTC, in whole milliseconds and not after now. If a field is
// invalid, it returns that field's name: "at" for a time in the future or before the year 2000, "evidence" or "scan".
func (s Source) Normalize(now time.Time) (_ Source, invalidField string) {
	switch {
	case s.At.Sub(now) > MaxClockLead, !s.At.IsZero() && s.At.Year() < 2000:
		return s, "at"
	case s.At.IsZero(), s.At.After(now):
		s.At = now
	}
	s.At = s.At.UTC().Truncate(time.Millisecond)

	switch s.Evidence {
	case "":
		s.Evidence = Seen
	case Seen, Paper, Phone:
	default:
		return s, "evidence"
	}

	if s.Scan == (Scan{}) {
		return s, ""
	}

	var isNameValid bool
	s.Scan.Name, isNameValid = text.CleanLine(s.Scan.Name, 1, MaxScanName)
	isHashValid := len(s.Scan.Hash) == 64 && strings.Trim(s.Scan.Hash, "0123456789abcdef") == ""
	if s.Evidence != Paper || !isNameValid || !isHashValid {
		return s, "scan"
	}

	return s, ""
}

// Entry is a normalized Source, with who entered it and when. The zero value means that the person acted for themselves.
type Entry struct {
	Source
	By        roster.PersonID `json:"by"`
	EnteredAt time.Time       `json:"entered_at"`
}

// IsZero reports whether there is no entry.
func (e Entry) IsZero() bool { return e.By == "" }
