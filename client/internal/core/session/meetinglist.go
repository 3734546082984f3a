package session

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/protocol"
)

// meetingListRetryDelay is the delay before retrying a failed fetch of the meeting list.
const meetingListRetryDelay = 5 * time.Second

// Cache records of the meeting list.
const (
	meetingListRecordName    = "meeting-list"
	submissionsDueRecordName = "submissions-due"
	nonMeetingsRecordName    = "non-meetings"
	owedRecordName           = "owed"
	otherRoomsRecordName     = "other-rooms"
)

// MeetingList keeps the list of the user's meetings up to date.
type MeetingList struct {
	server *Server
	conn   *Connection
	// onFetched applies a new list, which includes calling set.
	onFetched func(protocol.Meetings)
	wake      signal

	// The session lock guards the following fields.
	list     protocol.Meetings
	isLoaded bool
}

func newMeetingList(server *Server, conn *Connection, onFetched func(protocol.Meetings)) *MeetingList {
	return &MeetingList{server: server, conn: conn, onFetched: onFetched, wake: newSignal()}
}

// Refresh triggers a reload of the meeting list.
func (l *MeetingList) Refresh() { l.wake.send() }

// run fetches the meeting list whenever it may have changed.
func (l *MeetingList) run(ctx context.Context) {
	var again <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case <-l.wake:
		case <-again:
		}

		again = nil
		if err := l.fetch(ctx); err != nil && l.conn.isConnected() {
			again = time.After(meetingListRetryDelay)
		}
	}
}

func (l *MeetingList) fetch(ctx context.Context) error {
	list, err := Fetch(ctx, l.server, protocol.ListMeetings.At())
	if err != nil {
		if CodeOf(err) == protocol.CodeSignInRequired {
			l.conn.handleUnauthorized()
		}
		return err
	}

	l.onFetched(list)
	return nil
}

// set replaces the list, and returns the previous one. The caller holds the session lock.
func (l *MeetingList) set(list protocol.Meetings) (previous protocol.Meetings) {
	previous = l.list
	l.list = list
	l.isLoaded = true
	return previous
}

// addToView fills in the list. The caller holds the session lock.
func (l *MeetingList) addToView(v *View) {
	v.List = l.list
	v.ListLoaded = l.isLoaded
}

// loadRecords loads what encodeRecords saved: the parts that are useful offline. The others, such as alerts and counts of
// requests, would be misleading once they are old. The server sends the list again, so an unreadable record does no harm.
func (l *MeetingList) loadRecords(area *cache.Area) {
	l.isLoaded = area.LoadJSON(meetingListRecordName, &l.list.Meetings)
	area.LoadJSON(submissionsDueRecordName, &l.list.SubmissionRequests)
	area.LoadJSON(nonMeetingsRecordName, &l.list.NonMeetings)
	area.LoadJSON(owedRecordName, &l.list.Owed)
	area.LoadJSON(otherRoomsRecordName, &l.list.OtherRooms)
}

// encodeRecords adds the list's cache records to records. A nil record is to be deleted. The caller holds the
// session lock.
func (l *MeetingList) encodeRecords(records map[string][]byte) (err error) {
	records[meetingListRecordName], err = json.Marshal(l.list.Meetings)
	records[submissionsDueRecordName] = encodeUnlessEmpty(l.list.SubmissionRequests)
	records[nonMeetingsRecordName] = encodeUnlessEmpty(l.list.NonMeetings)
	records[owedRecordName] = encodeUnlessEmpty(l.list.Owed)
	records[otherRoomsRecordName] = encodeUnlessEmpty(l.list.OtherRooms)
	return err
}

func encodeUnlessEmpty[T any](list []T) []byte {
	if len(list) == 0 {
		return nil
	}

	data, _ := json.Marshal(list) // only strings and times, so it cannot fail
	return data
}

// listedMeetingIDs returns the set of the IDs of a list's meetings and non-meetings.
func listedMeetingIDs(list protocol.Meetings) map[string]bool {
	ids := map[string]bool{}
	for _, m := range slices.Concat(list.Meetings, list.NonMeetings) {
		ids[m.ID] = true
	}
	return ids
}
