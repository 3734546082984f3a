package engine

import (
	"maps"
	"slices"

	"phonghop/shared/protocol"
)

// MeetingListEntry is a decoded meeting summary, used to list meetings across rooms.
type MeetingListEntry struct {
	entry cachedMeetingSummary
}

// ParseMeetingListEntry decodes a stored summary. It returns ErrOutdatedRow for one of another program version.
func ParseMeetingListEntry(s StoredMeetingSummary) (MeetingListEntry, error) {
	if !IsCurrentRow(s.Body) {
		return MeetingListEntry{}, ErrOutdatedRow
	}
	entry, err := decodeSummary(s)
	return MeetingListEntry{entry}, err
}

// IsFinished reports whether the meeting is closed or discarded.
func (l MeetingListEntry) IsFinished() bool {
	return isClosed(l.entry.body.Phase) || l.entry.body.Discarded != ""
}

// ParticipantIDs returns the sorted IDs of the participants.
func (l MeetingListEntry) ParticipantIDs() []string {
	return slices.Sorted(maps.Keys(l.entry.body.RolesByPerson))
}

// SummaryFor returns the list entry for person, and whether they may see it. Only meetings are listed in other rooms.
func (l MeetingListEntry) SummaryFor(person string) (protocol.MeetingSummary, bool) {
	summary, ok := l.entry.body.summaryForPerson(person, l.entry.StoredMeetingSummary)
	return summary, ok && l.entry.body.isMeeting()
}
