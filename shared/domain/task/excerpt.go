package task

import (
	"math"
	"slices"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// Limits on an Excerpt. With them, its command fits in one message.
const (
	MaxExcerptStrokes = 300
	MaxExcerptBytes   = 24 << 10 // of packed ink
)

// Excerpt is the passage of a page on which an instruction was written ("bút phê", SPEC [Z16]). The task's Source names the page. It has
// the assigner's own marks, but nothing of the document, which each reader gets with their own permissions.
type Excerpt struct {
	// Box is the place of the marks: left, top, right and bottom, in the coordinates of ink.Paper.
	Box [4]float64 `json:"box"`
	// Strokes has highlights and handwriting. Typed notes become the task's description.
	Strokes []ink.Stroke `json:"strokes,omitempty"`
}

// normalize checks an excerpt, which may be nil, from a source.
func (e *Excerpt) normalize(source Source) (*Excerpt, error) {
	if e == nil {
		return nil, nil //nolint:nilnil // it is optional
	}

	isOutside := func(v float64) bool { return !(math.Abs(v) <= ink.MaxCoordinate) }
	isBox := !slices.ContainsFunc(e.Box[:], isOutside) && e.Box[0] <= e.Box[2] && e.Box[1] <= e.Box[3]
	if !isBox || source.Version < 1 || source.Page < 1 || source.Conclusion != 0 || source.Vote != "" {
		return nil, newRefusal(meeting.Invalid, "excerpt")
	}

	out := &Excerpt{Box: e.Box}
	size := 0
	for _, s := range e.Strokes {
		size += len(s.Ink)
		if size > MaxExcerptBytes || len(out.Strokes) == MaxExcerptStrokes {
			return nil, newRefusal(meeting.TooMany, "strokes")
		}

		s = ink.Stroke{ID: s.ID, Page: source.Page, Version: source.Version, Tool: s.Tool, Colour: s.Colour, Width: s.Width, Ink: s.Ink}
		s, err := s.Normalize()
		if err != nil || s.Tool == ink.BlankPage {
			return nil, newRefusal(meeting.Invalid, "excerpt")
		}
		out.Strokes = append(out.Strokes, s)
	}
	return out, nil
}

// IsOfMeeting reports whether the task was given by a meeting, and not by one of its participants on a page of a document. Only such a task
// belongs in the meeting's documents and reports.
func (t Task) IsOfMeeting() bool { return t.Source.Meeting != "" && t.Excerpt == nil }

// checkForInformation checks an assignment that asks only to be read. Anyone who sees the excerpt may send it.
func (d *decision) checkForInformation(c Assign, assigned Assigned) error {
	isPlain := c.Parent == "" && c.Group == "" && c.Every == "" && c.Due == "" && len(c.Helpers) == 0 && !c.IsImported
	switch {
	case !isPlain || c.Excerpt == nil || c.Assignee.Person == "" || c.Assignee.Person == d.actor.Person:
		return newRefusal(meeting.Invalid, "is_for_information")
	case assigned.Assigner.Person != d.actor.Person:
		return newRefusal(meeting.NotAllowed, c.Kind())
	}
	return nil
}

// admits reports whether a command applies to a task. One for information can only be acknowledged or withdrawn.
func (t Task) admits(c Command) bool {
	switch c.(type) {
	case Assign, Accept, Withdraw:
		return true
	}
	return !t.IsForInformation
}
