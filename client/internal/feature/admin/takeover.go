package admin

import (
	"context"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// TakeoverCandidate is a meeting that other secretaries manage and that the user, a secretary of the room, can take
// over.
type TakeoverCandidate struct {
	ID, Title string
	PhaseKey  string
	Starts    time.Time // zero if not scheduled
	// Secretaries holds the names of the meeting's current secretaries.
	Secretaries []string
}

// TakeoverCandidates lists the meetings that a room secretary can take over, by start time and with finished ones
// last.
func (svc *MeetingService) TakeoverCandidates() (out []TakeoverCandidate) {
	v := svc.device.SessionView()
	for _, m := range v.TakeoverCandidates {
		row := TakeoverCandidate{ID: m.ID, Title: m.Title, PhaseKey: agenda.MessageKeyByPhase[meeting.Phase(m.Phase)], Starts: m.Starts}
		for _, id := range m.Secretaries {
			if p, ok := v.Roster.People[roster.PersonID(id)]; ok {
				row.Secretaries = append(row.Secretaries, p.Name)
			}
		}
		out = append(out, row)
	}
	return out
}

// TakeOverMeeting makes the user a secretary of the meeting. done is called once, on any goroutine.
func (svc *MeetingService) TakeOverMeeting(meetingID string, done func(error)) {
	command := uuid.NewString()
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		done(s.SendCommand(ctx, meetingID, command, meeting.TakeOver{}))
	}, done)
}
