package consultations

import "slices"

// IsConsultation reports whether an ID is that of one of the user's consultations.
func (svc *Service) IsConsultation(id string) bool {
	return slices.ContainsFunc(svc.Register().Rows, func(r Row) bool { return r.ID == id })
}

// IsSecretaryOf reports whether the user is a secretary of the consultation with an ID.
func (svc *Service) IsSecretaryOf(id string) bool {
	return slices.ContainsFunc(svc.Register().Rows, func(r Row) bool { return r.ID == id && r.IsSecretary })
}
