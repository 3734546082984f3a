// Package attendance records who is present at a sitting (one session of a meeting), and since when. The package never
// reads the clock; callers pass in all times.
package attendance

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/roster"
)

// MaxPresences limits how often one person's presence can change in a sitting.
const MaxPresences = 100

// Presence is a person's attendance status. Empty means not recorded.
type Presence string

// Values of Presence.
const (
	Present        Presence = "present"
	Left           Presence = "left"   // was present and left early
	Absent         Presence = "absent" // with or without a reason
	AttendsByPhone Presence = "phone"  // attends by telephone: listed in the minutes, but not counted for the quorum
	// CalledIntoRoom marks a guest who was asked to enter the room for an agenda item. This value is used only for a
	// single item, not for attendance at a whole sitting.
	CalledIntoRoom Presence = "called"
)

// ValidForSitting reports whether the presence can be recorded for a sitting.
func (p Presence) ValidForSitting() bool {
	return p == Present || p == Left || p == Absent || p == AttendsByPhone
}

// PresenceChange is one recorded change of a person's presence.
type PresenceChange struct {
	As Presence  `json:"as"`
	At time.Time `json:"at"`
	// By is the person who recorded the entry: the attendee or a secretary.
	By roster.PersonID `json:"by"`
	// Corrected is true if the entry comes from a secretary's correction. At is then the stated time, or zero
	// for "from the opening".
	Corrected bool `json:"corrected,omitempty"`
}

// Register maps each person's ID to their attendance entries for one sitting, oldest first. A Register is immutable:
// WithEntry returns a modified copy.
type Register map[roster.PersonID][]PresenceChange

// WithEntry returns a copy with the entry appended for each of the people.
func (s Register) WithEntry(entry PresenceChange, people ...roster.PersonID) Register {
	if len(people) == 0 {
		return s
	}

	out := maps.Clone(s)
	if out == nil {
		out = Register{}
	}

	for _, who := range people {
		out[who] = append(slices.Clip(out[who]), entry)
	}

	return out
}

// WithoutEntriesBefore returns a copy of the register. The copy omits every person whose latest entry is older than the
// given time.
func (s Register) WithoutEntriesBefore(from time.Time) Register {
	var out Register
	for who, marks := range s {
		if s.LatestEntry(who).At.Before(from) {
			continue
		}
		if out == nil {
			out = Register{}
		}
		out[who] = marks
	}

	return out
}

// LatestEntry returns the person's latest entry, or the zero Entry.
func (s Register) LatestEntry(who roster.PersonID) PresenceChange {
	marks := s[who]
	if len(marks) == 0 {
		return PresenceChange{}
	}
	return marks[len(marks)-1]
}

// IsMarkedAwayByOther reports whether another person made the latest entry, and recorded who as absent or on the telephone.
func (s Register) IsMarkedAwayByOther(who roster.PersonID) bool {
	last := s.LatestEntry(who)
	return (last.As == Absent || last.As == AttendsByPhone) && last.By != who
}

// HasEntryByOther reports whether somebody else made one of the person's entries.
func (s Register) HasEntryByOther(who roster.PersonID) bool {
	return slices.ContainsFunc(s[who], func(e PresenceChange) bool { return e.By != who })
}

// ArrivalTime returns when the person was first present, or zero if never.
func (s Register) ArrivalTime(who roster.PersonID) time.Time {
	for _, m := range s[who] {
		if m.As == Present {
			return m.At
		}
	}
	return time.Time{}
}

// IsLate reports whether the arrival time is after the due time. It returns false if either time is zero. Seconds are
// ignored, so someone who arrives within the due minute is not late.
func IsLate(arrived, due time.Time) bool {
	return !arrived.IsZero() && !due.IsZero() && arrived.Truncate(time.Minute).After(due)
}

// Quorum compares the members present with the number required.
type Quorum struct {
	Members int `json:"members"` // all members, present or not
	Present int `json:"present"` // members present
	Needed  int `json:"needed"`  // 0 if the rule requires no quorum
}

// IsMet reports whether enough members are present.
func (q Quorum) IsMet() bool { return q.Present >= q.Needed }
