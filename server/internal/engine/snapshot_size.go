package engine

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// A snapshot must fit one message, or no device could subscribe to its stream any more (SPEC [H82]). The domain bounds each
// field and list, but their product can be larger.
const (
	maxSnapshotBytes = protocol.MaxServerMessage - 4<<10 // the rest is for the message's other fields
	// maxSnapshotBytesForMembers leaves room for the commands of those who run a meeting.
	maxSnapshotBytesForMembers = maxSnapshotBytes - 512<<10
)

// maxRosterBytes returns the size up to which a command may enlarge the roster. The people and units that units' administrators
// add leave half of it for everything else.
func maxRosterBytes(by org.Scope, c roster.Command) int {
	switch c.(type) {
	case roster.SetPerson, roster.ChangeOrg:
		if !by.Everything {
			return maxSnapshotBytes / 2
		}
	}
	return maxSnapshotBytes
}

// snapshotSize is an upper estimate of the size of a stream's snapshot, in bytes, or 0 if unknown. It saves encoding the
// snapshot for every command.
type snapshotSize int

// grow returns the size after a change, which consists of entries. ok is false if the change makes the snapshot larger, and larger than
// limit bytes. before and after encode the snapshot.
func (s snapshotSize) grow(entries []LogEntry, limit int, before, after func() ([]byte, error)) (size snapshotSize, ok bool) {
	size = s
	for _, e := range entries {
		size += snapshotSize(2*len(e.Body) + 256) // a state may also keep an event's IDs as keys, its sender and its time
	}

	if s > 0 && int(size) <= limit {
		return size, true
	}

	encoded, _ := after() // a subscription reports the error
	if len(encoded) > limit {
		if old, _ := before(); len(encoded) > len(old) {
			return s, false
		}
	}

	return snapshotSize(len(encoded)), true
}

// checkSnapshotSizes refuses events that would make a stream of the pending batch too large. after is the state with them.
func (a *MeetingActor) checkSnapshotSizes(sender meeting.PersonID, events []meeting.Event, entries []LogEntry, after meeting.State) error {
	before := a.batch.state
	limit := maxSnapshotBytesForMembers
	if p := before.People[sender]; sender == "" || p.HasRole(meeting.Secretary) || p.HasRole(meeting.Chair) {
		limit = maxSnapshotBytes
	}

	entriesByStream := map[meeting.Stream][]LogEntry{}
	for i, e := range events {
		if e.Stream.Kind != meeting.StreamSealed { // it has no subscribers
			entriesByStream[e.Stream] = append(entriesByStream[e.Stream], entries[i])
		}
	}

	for stream, added := range entriesByStream {
		size, ok := a.sizeByStream[stream].grow(added, limit,
			func() ([]byte, error) { return before.Snapshot(stream) }, func() ([]byte, error) { return after.Snapshot(stream) })
		if !ok {
			return &meeting.Refusal{Code: meeting.TooMany, What: "bytes"}
		}
		a.sizeByStream[stream] = size
	}

	return nil
}
