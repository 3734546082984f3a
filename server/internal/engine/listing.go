package engine

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"phonghop/shared/protocol"
)

// Listing is a decoded meeting summary, used to list meetings across rooms.
type Listing struct {
	summary Summary
	body    summaryBody
}

// ParseListing decodes a stored summary.
func ParseListing(s Summary) (Listing, error) {
	l := Listing{summary: s}
	if err := json.Unmarshal(s.Body, &l.body); err != nil {
		return l, fmt.Errorf("summary of %s: %w", s.MeetingID, err)
	}
	return l, nil
}

// IsFinished reports whether the meeting is closed or discarded.
func (l Listing) IsFinished() bool { return isClosed(l.body.Phase) || l.body.Discarded != "" }

// People returns the sorted IDs of the participants.
func (l Listing) People() []string { return slices.Sorted(maps.Keys(l.body.RolesByPerson)) }

// SummaryFor returns the list entry for person, and whether they may see it.
func (l Listing) SummaryFor(person string) (protocol.MeetingSummary, bool) {
	return l.body.forPerson(person, l.summary)
}
