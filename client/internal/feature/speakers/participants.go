package speakers

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// Participant is a person in the list of participants that every participant may see.
type Participant struct {
	device.PersonRow
	Roles   []meeting.Role
	Present bool
}

// Participants lists the people of a published meeting by precedence, without projectors.
func (svc *Service) Participants(meetingID string) (out []Participant) {
	s := svc.device.SessionView().Meetings[meetingID]
	if s.Phase == meeting.Draft {
		return nil
	}
	for _, p := range agenda.ParticipantsByPrecedence(s) {
		if !p.HasRole(meeting.Projector) {
			out = append(out, Participant{agenda.PersonRowOf(p), p.Roles, s.IsPresent(p.Person)})
		}
	}
	return out
}

// CountParticipants returns the length of the list that Participants returns, without building it.
func (svc *Service) CountParticipants(meetingID string) (n int) {
	s := svc.device.SessionView().Meetings[meetingID]
	for _, p := range s.People {
		if s.Phase != meeting.Draft && !p.HasRole(meeting.Projector) {
			n++
		}
	}
	return n
}
