package session

import (
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

// rebuildView recomputes s.view. The caller holds s.mu.
func (s *Session) rebuildView() {
	if s.Connection.becomeLiveIfReady() {
		s.Presence.sendFollowStatus()
	}

	v := View{
		RoomID:                   s.replica.Room(),
		Me:                       s.opt.Me,
		Roster:                   s.replica.Roster(),
		Meetings:                 map[string]meeting.State{},
		ErrorCodeByDeniedMeeting: map[string]string{},
		Notes:                    map[string]notes.State{},
		NotesLoaded:              map[string]bool{},
		LiveStrokes:              s.LiveInk.prune(),
		Outbox:                   s.replica.PendingCommands(),
		DownloadProgressByHash:   s.progress.byHash(),
		Memo:                     &s.memo,
	}

	s.Connection.addToView(&v)
	s.MeetingList.addToView(&v)
	s.Restore.addToView(&v)
	s.Presence.addToView(&v)
	s.Files.addToView(&v)
	s.Shelves.addToView(&v)
	s.store.addToView(&v)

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

	v.ConfirmedVoters = s.replica.confirmedVoters(v.Outbox)
	v.Tasks, v.TasksLoaded = s.replica.Tasks()
	v.ClockOffset, _ = s.replica.ClockOffset()

	if p, ok := v.Roster.People[s.opt.Me.ID]; ok {
		v.Me = p
	}

	for id := range s.replica.subscribedMeetingIDs() {
		if m, ok := s.replica.Meeting(id); ok {
			v.Meetings[id] = m
		}
		v.Notes[id], v.NotesLoaded[id] = s.replica.Notes(id)
		if st, code := s.replica.Status(protocol.MeetingStream(id)); st == replica.Denied {
			v.ErrorCodeByDeniedMeeting[id] = code
		}
	}

	s.view = v
}
