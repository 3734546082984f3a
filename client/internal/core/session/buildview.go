package session

import (
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

// rebuildView recomputes s.view. The caller holds s.mu.
func (s *Session) rebuildView() {
	v := View{
		ConnState:                s.connState,
		EndErr:                   s.sessionEndReason,
		RoomID:                   s.replica.Room(),
		Me:                       s.opt.Me,
		Address:                  s.address,
		StandbyAddress:           s.standbyAddress,
		Roster:                   s.replica.Roster(),
		MeetingList:              s.meetingList,
		NonMeetings:              s.nonMeetings,
		Received:                 s.received,
		MeetingListLoaded:        s.meetingListLoaded,
		SubmissionsDue:           s.submissionsDue,
		TakeoverCandidates:       s.takeoverCandidates,
		Bookings:                 s.bookings,
		UnitInvitations:          s.unitInvitations,
		RoomRequests:             s.roomRequests,
		WithheldDocuments:        s.withheldDocuments,
		ExportRequests:           s.exportRequests,
		OtherRoomMeetings:        s.otherRoomMeetings,
		Maintenance:              s.maintenanceAlerts,
		RestoreReport:            s.restoreReport,
		Meetings:                 map[string]meeting.State{},
		ErrorCodeByDeniedMeeting: map[string]string{},
		Notes:                    map[string]notes.State{},
		NotesLoaded:              map[string]bool{},
		LiveStrokes:              s.pruneLiveStrokes(),
		Lasers:                   s.ink.laserPointerByStream,
		Followers:                s.followerCountsByStream,
		Viewports:                s.viewportByStream,
		OfflineFolders:           s.offlineFolders,
		Outbox:                   s.replica.PendingCommands(),
		CacheFailing:             len(s.cacheSaveState.saveFailedByDataKind) > 0,
		DownloadProgressByHash:   s.documentDownloads.progressByHash,
		Memo:                     &s.memo,
	}

	for _, p := range v.Outbox {
		if p.Settled {
			continue
		}
		switch p.Command.(type) {
		case meeting.SaveReadingPosition, meeting.MarkMeetingSeen: // background commands are not shown as pending
		default:
			v.PendingCommandCount++
		}
	}

	if v.EndErr != nil && NeedsClientUpdate(v.EndErr.Code) {
		v.UpdateURL = s.opt.Server.UpdateURL()
	}

	v.ConfirmedVoters = s.confirmedVoters(v.Outbox)
	v.Tasks, v.TasksLoaded = s.replica.Tasks()
	v.ClockOffset, _ = s.replica.ClockOffset()
	v.IsClockInDoubt = s.isClockInDoubt

	if p, ok := v.Roster.People[s.opt.Me.ID]; ok {
		v.Me = p
	}

	for id := range s.subscribedMeetingIDs {
		if m, ok := s.replica.Meeting(id); ok {
			v.Meetings[id] = m
		}
		v.Notes[id], v.NotesLoaded[id] = s.replica.Notes(id)
		if st, code := s.replica.Status(protocol.MeetingStream(id)); st == replica.Denied {
			v.ErrorCodeByDeniedMeeting[id] = code
		}
	}

	if s.connState == ConnConnecting || s.connState == ConnOffline {
		if s.replica.IsReady() && s.allSubscriptionsAnswered() {
			s.connState = ConnLive
			s.sendFollowStatus()
		}
		v.ConnState = s.connState
	}

	s.view = v
}

func (s *Session) confirmedVoters(outbox []replica.OutboxCommand) map[VoteKey]meeting.PersonSet {
	voters := map[VoteKey]meeting.PersonSet{}
	for _, p := range outbox {
		if cast, ok := p.Command.(meeting.CastVote); ok {
			stream, _ := protocol.ParseStream(p.Stream)
			m, _ := s.replica.ConfirmedMeeting(stream.Meeting)
			vote, _ := m.Contents[cast.Item].FindVote(cast.Vote)
			voters[VoteKey{stream.Meeting, cast.Item, cast.Vote}] = vote.Voted
		}
	}

	return voters
}

// allSubscriptionsAnswered reports whether the server has answered every subscription.
func (s *Session) allSubscriptionsAnswered() bool {
	if st, _ := s.replica.Status(protocol.RoomStream); st == replica.Subscribing {
		return false
	}

	for id := range s.subscribedMeetingIDs {
		if st, _ := s.replica.Status(protocol.MeetingStream(id)); st == replica.Subscribing {
			return false
		}
		m, _ := s.replica.ConfirmedMeeting(id)
		for _, item := range m.Agenda {
			if st, _ := s.replica.Status(protocol.ItemStream(id, string(item))); st == replica.Subscribing {
				return false
			}
		}
	}

	return true
}
