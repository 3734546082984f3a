package session

import (
	"context"
	"errors"
	"slices"
	"time"

	"phonghop/shared/protocol"
)

// meetingListRetryDelay is the delay before retrying a failed fetch of the meeting list.
const meetingListRetryDelay = 5 * time.Second

// meetingListLoop fetches the meeting list whenever it may have changed.
func (s *Session) meetingListLoop() {
	var again <-chan time.Time
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-s.wakeMeetingListLoop:
		case <-again:
		case <-s.retryMeetingList:
			if again == nil {
				again = time.After(meetingListRetryDelay)
			}
			continue
		}

		again = nil
		if err := s.fetchMeetingList(s.ctx); err != nil && s.isConnected() {
			again = time.After(meetingListRetryDelay)
		}
	}
}

func (s *Session) isConnected() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.conn != nil
}

// RefreshMeetingList triggers a reload of the meeting list.
func (s *Session) RefreshMeetingList() { trySignal(s.wakeMeetingListLoop) }

func (s *Session) fetchMeetingList(ctx context.Context) error {
	list, err := Fetch(ctx, s.opt.Server, protocol.ListMeetings.At())
	if err != nil {
		if CodeOf(err) == protocol.CodeSignInRequired {
			s.onUnauthorized()
		}
		return err
	}

	exists := map[string]bool{}
	for _, m := range slices.Concat(list.Meetings, list.NonMeetings) {
		exists[m.ID] = true
	}

	s.meetingListFetchCount.Add(1)
	s.update(func(e *followUpActions) {
		s.recordLostMeetings(list)
		s.meetingList = list.Meetings
		s.meetingListLoaded = true
		s.cacheSaveState.meetingListDirty = true
		s.maintenanceAlerts = list.Maintenance
		s.isClockInDoubt = list.ClockInDoubt
		s.submissionsDue = list.SubmissionRequests
		s.takeoverCandidates = slices.Concat(list.TakeoverCandidates, list.OthersConsultations)
		s.otherRoomMeetings = list.OtherRooms
		s.bookings = list.Bookings
		s.nonMeetings = list.NonMeetings
		s.received = list.Received
		s.unitInvitations = list.UnitInvitations
		s.exportRequests = list.ExportRequests
		s.roomRequests = list.RoomRequests
		trySignal(s.wakePersistLoop)

		for id := range s.knownMeetingIDs {
			// Skip subscribed meetings here, because the server sends their changes through the subscription.
			if !exists[id] && !s.subscribedMeetingIDs[id] {
				e.add(s.replica.CloseAndForgetMeeting(id))
				s.cacheSaveState.markDirty(protocol.MeetingStream(id))
				s.cacheSaveState.saveImmediately = true
			}
		}
	})

	err = s.deleteRecalledFiles(ctx, list.Recalled) // first, because the checks take one request each
	for r := range s.View().WithheldDocuments {
		err = errors.Join(err, s.checkRulesOnce(ctx, r))
	}

	return err
}
