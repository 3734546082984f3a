package protocol

import (
	"slices"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// DefaultMeetingDuration is assumed for a meeting that has no planned end.
const DefaultMeetingDuration = 3 * time.Hour

// Booking is the time for which an unfinished meeting needs its venue and its chairs.
type Booking struct {
	Meeting string            `json:"meeting"`
	Title   string            `json:"title,omitempty"` // empty if the caller may not know it
	Place   string            `json:"place,omitempty"`
	Starts  time.Time         `json:"starts"`
	Ends    time.Time         `json:"ends,omitzero"`
	Chairs  []roster.PersonID `json:"chairs,omitempty"` // sorted
}

// EndOrDefault returns the planned end, or the start plus DefaultMeetingDuration if there is none.
func (b Booking) EndOrDefault() time.Time {
	if b.Ends.After(b.Starts) {
		return b.Ends
	}
	return b.Starts.Add(DefaultMeetingDuration)
}

// ConflictWith returns what two different meetings need at the same time: the venue, and the chairs. Venues are
// compared without case, accents and punctuation. A meeting may start when another one ends.
func (b Booking) ConflictWith(o Booking) (samePlace bool, chairs []roster.PersonID) {
	if b.Meeting == o.Meeting || b.Starts.IsZero() || !b.Starts.Before(o.EndOrDefault()) || !o.Starts.Before(b.EndOrDefault()) {
		return false, nil
	}

	for _, who := range b.Chairs {
		if slices.Contains(o.Chairs, who) {
			chairs = append(chairs, who)
		}
	}

	place := text.FoldedForm(b.Place)
	return place != "" && place == text.FoldedForm(o.Place), chairs
}
