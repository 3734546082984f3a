package engine

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// closedMeetingProjectorListDuration is how long a closed meeting stays in the meeting list of projector accounts.
// During this time, a projector can show that the meeting has ended.
const closedMeetingProjectorListDuration = 12 * time.Hour

// accountLists are the lists from the roster that decide who sees a meeting or a shelf without taking part. Both are sorted, and
// must not be modified.
type accountLists struct{ projectors, excludedFromLibrary []meeting.PersonID }

func accountListsOf(s meeting.State) accountLists {
	return accountLists{s.RoomProjectors, s.ExcludedFromLibrary}
}

func (l accountLists) equal(other accountLists) bool {
	return slices.Equal(l.projectors, other.projectors) && slices.Equal(l.excludedFromLibrary, other.excludedFromLibrary)
}

func (l accountLists) applyTo(s meeting.State) meeting.State {
	s.RoomProjectors = l.projectors
	s.ExcludedFromLibrary = l.excludedFromLibrary
	return s
}

// refreshAccounts updates the meeting's accountLists, and unsubscribes the accounts that have lost access.
func (a *MeetingActor) refreshAccounts() {
	if lists := a.options.accounts(); !lists.equal(accountListsOf(a.state)) {
		a.state = lists.applyTo(a.state)
		a.isSummaryStale = true
		a.unsubscribeThoseWithoutAccess()
	}
}

// summaryForProjector returns the list entry for a projector that is not a participant of the meeting.
func (b meetingSummaryBody) summaryForProjector(stored StoredMeetingSummary, now time.Time) (protocol.MeetingSummary, bool) {
	out := b.MeetingSummary
	out.Changed = stored.ChangedAt
	switch meeting.Phase(out.Phase) {
	case meeting.Draft:
		return protocol.MeetingSummary{}, false
	case meeting.Closed:
		return out, now.Sub(stored.ChangedAt) < closedMeetingProjectorListDuration
	}

	return out, true
}
