package attendance

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/roster"
)

// MaxSpans limits the periods of one person's corrected attendance at a sitting.
const MaxSpans = 20

// Span is a period of attendance. A zero From means "from the opening", and a zero To means "until the end".
type Span struct {
	From time.Time `json:"from,omitzero"`
	To   time.Time `json:"to,omitzero"`
}

// Stay is one person's attendance at a whole sitting.
type Stay struct {
	// As is Present, AttendsByPhone or Absent. It is empty if nothing is known.
	As Presence
	// Spans are the periods of attendance, oldest first. An absent person has none.
	Spans []Span
}

// Covers reports whether one span includes the whole period from "from" to "to", both inclusive.
func (s Stay) Covers(from, to time.Time) bool {
	return slices.ContainsFunc(s.Spans, func(x Span) bool { return !from.Before(x.From) && (x.To.IsZero() || to.Before(x.To)) })
}

// Overlaps reports whether the person attended at any time from "from" to "to", both inclusive.
func (s Stay) Overlaps(from, to time.Time) bool { return s.Covers(to, from) }

// With returns the stay with one more span, joined with those that it touches.
func (s Stay) With(added Span) Stay {
	var before, after []Span
	for _, x := range s.Spans {
		switch {
		case !x.To.IsZero() && x.To.Before(added.From):
			before = append(before, x)
		case !added.To.IsZero() && added.To.Before(x.From):
			after = append(after, x)
		default:
			if x.From.Before(added.From) {
				added.From = x.From
			}
			if x.To.IsZero() || (!added.To.IsZero() && x.To.After(added.To)) {
				added.To = x.To
			}
		}
	}

	s.Spans = slices.Concat(before, []Span{added}, after)
	return s
}

// Entries returns the register entries that describe the stay.
func (s Stay) Entries(by roster.PersonID) (out []PresenceChange) {
	if len(s.Spans) == 0 {
		return []PresenceChange{{As: Absent, By: by, Corrected: true}}
	}

	for _, x := range s.Spans {
		out = append(out, PresenceChange{As: s.As, At: x.From, By: by, Corrected: true})
		if !x.To.IsZero() {
			out = append(out, PresenceChange{As: Left, At: x.To, By: by, Corrected: true})
		}
	}

	return out
}

// WithEntriesReplaced returns a copy in which the person has only the given entries.
func (s Register) WithEntriesReplaced(who roster.PersonID, entries []PresenceChange) Register {
	out := make(Register, len(s)+1)
	maps.Copy(out, s)
	out[who] = entries
	return out
}
