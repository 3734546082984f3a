package session

import (
	"phonghop/client/internal/core/memo"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/roster"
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
			v.Meetings[id] = withRightNames(v, id, m)
		}
		v.Notes[id], v.NotesLoaded[id] = s.replica.Notes(id)
		if st, code := s.replica.Status(protocol.MeetingStream(id)); st == replica.Denied {
			v.ErrorCodeByDeniedMeeting[id] = code
		}
	}

	s.view = v
}

// withRightNames corrects the misspelt names in a meeting that has been held. The server keeps the names of other meetings current.
func withRightNames(v View, id string, m meeting.State) meeting.State {
	if len(m.Sittings) == 0 {
		return m
	}

	m.People = respelledPeople.Get(v.Memo, id, peopleAndRoster{m.People, v.Roster})
	m.FormerParticipants = meeting.RespellPeople(m.FormerParticipants, v.Roster)
	return m
}

type peopleAndRoster struct {
	People map[meeting.PersonID]meeting.Participant
	Roster roster.State
}

var respelledPeople = memo.New("respelled people", func(in peopleAndRoster) map[meeting.PersonID]meeting.Participant {
	return meeting.RespellPeople(in.People, in.Roster)
})
