package desk

import (
	"slices"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// MeetingToTakeOver is a meeting that other secretaries manage and that the user, a secretary of the room, can take
// over.
type MeetingToTakeOver struct {
	ID, Title           string
	PhaseTranslationKey string
	Starts              time.Time // zero if not scheduled
	// SecretaryNames holds the names of the meeting's current secretaries.
	SecretaryNames []string
	// IsConsultation is true for a request for written opinions.
	IsConsultation bool
	IsUnitDraft    bool // see meeting.State
}

// TakeoverCandidates lists the meetings that a room secretary can take over, by start time and with finished ones
// last.
func (svc *MeetingService) TakeoverCandidates() (out []MeetingToTakeOver) {
	v := svc.device.SessionView()
	for _, m := range slices.Concat(v.List.TakeoverCandidates, v.List.OthersConsultations) {
		row := MeetingToTakeOver{
			ID:                  m.ID,
			Title:               m.Title,
			PhaseTranslationKey: agenda.MessageKeyByPhase[meeting.Phase(m.Phase)],
			Starts:              m.Starts,
			IsUnitDraft:         m.IsUnitDraft,
		}
		if m.Purpose == string(meeting.ForOpinions) {
			row.IsConsultation = true
			row.PhaseTranslationKey = "consultation.title"
		}

		for _, id := range m.Secretaries {
			if p, ok := v.Roster.People[roster.PersonID(id)]; ok {
				row.SecretaryNames = append(row.SecretaryNames, p.Name)
			}
		}

		out = append(out, row)
	}

	return out
}
