package consultations

import (
	"slices"

	"phonghop/shared/domain/meeting"
)

// IsConsultation reports whether an ID is that of one of the user's consultations.
func (svc *Service) IsConsultation(id string) bool {
	return slices.ContainsFunc(svc.Register().Rows, func(r Row) bool { return r.ID == id })
}

// IsSecretaryOf reports whether the user is a secretary of the consultation with an ID.
func (svc *Service) IsSecretaryOf(id string) bool {
	return slices.ContainsFunc(svc.Register().Rows, func(r Row) bool { return r.ID == id && r.IsSecretary })
}

// OfItem returns the user's consultations that belong to an agenda item, latest first.
func (svc *Service) OfItem(subject meeting.Subject) (out []Row) {
	v := svc.device.SessionView()
	for _, m := range v.List.NonMeetings {
		if m.Consultation.Subject == subject && m.Consultation.Subject.Meeting != "" && m.Discarded == "" {
			out = append(out, buildOwnRow(v, m, v.Now(svc.device.Now())))
		}
	}
	return out
}
