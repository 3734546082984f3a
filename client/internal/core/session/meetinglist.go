package session

import (
	"context"
	"time"

	"phonghop/shared/protocol"
)

// listRetryDelay is the delay before retrying a failed fetch of the meeting list.
const listRetryDelay = 5 * time.Second

// meetingListLoop fetches the meeting list whenever it may have changed.
func (s *Session) meetingListLoop() {
	var again <-chan time.Time
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-s.wakeList:
		case <-again:
		}
		again = nil
		if err := s.fetchList(s.ctx); err != nil && s.connected() {
			again = time.After(listRetryDelay)
		}
	}
}

func (s *Session) connected() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.conn != nil
}

// RefreshList triggers a reload of the meeting list.
func (s *Session) RefreshList() { trySignal(s.wakeList) }

func (s *Session) fetchList(ctx context.Context) error {
	list, err := s.opt.Server.Meetings(ctx)
	if err != nil {
		if CodeOf(err) == protocol.CodeSignInRequired {
			s.onUnauthorized()
		}
		return err
	}
	exists := map[string]bool{}
	for _, m := range list.Meetings {
		exists[m.ID] = true
	}
	s.update(func(e *effects) {
		s.recordMissingMeetings(list)
		s.meetingList, s.listLoaded, s.persist.listDirty, s.maintenance = list.Meetings, true, true, list.Maintenance
		s.submissionsDue, s.reassignable, s.otherRooms = list.SubmissionRequests, list.TakeoverCandidates, list.OtherRooms
		trySignal(s.wakePersist)
		for id := range s.knownMeetings {
			// Subscribed meetings are updated by their own streams.
			if !exists[id] && !s.subscribed[id] {
				e.add(s.replica.Evict(id))
				s.persist.markDirty(protocol.MeetingStream(id))
				s.persist.saveImmediately = true
			}
		}
	})
	return nil
}
