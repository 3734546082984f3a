package engine

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"phonghop/shared/protocol"
)

// MeetingListEntry is a decoded meeting summary, used to list meetings across rooms.
type MeetingListEntry struct {
	summary StoredMeetingSummary
	body    meetingSummaryBody
}

// ParseMeetingListEntry decodes a stored summary.
func ParseMeetingListEntry(s StoredMeetingSummary) (MeetingListEntry, error) {
	l := MeetingListEntry{summary: s}
	if err := json.Unmarshal(s.Body, &l.body); err != nil {
		return l, fmt.Errorf("summary of %s: %w", s.MeetingID, err)
	}
	return l, nil
}

// IsFinished reports whether the meeting is closed or discarded.
func (l MeetingListEntry) IsFinished() bool { return isClosed(l.body.Phase) || l.body.Discarded != "" }

// ParticipantIDs returns the sorted IDs of the participants.
func (l MeetingListEntry) ParticipantIDs() []string {
	return slices.Sorted(maps.Keys(l.body.RolesByPerson))
}

// SummaryFor returns the list entry for person, and whether they may see it. Only meetings are listed in other rooms.
func (l MeetingListEntry) SummaryFor(person string) (protocol.MeetingSummary, bool) {
	summary, ok := l.body.summaryForPerson(person, l.summary)
	return summary, ok && l.body.isMeeting()
}
