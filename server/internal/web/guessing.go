package web

import (
	"context"
	"errors"
	"net/http"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// reportGuessing writes an alert to both logs and notifies the administrators' devices.
func (s *Server) reportGuessing(person roster.PersonID) {
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	name := s.Registry.Roster().State().People[person].Name
	if person == "" {
		s.Log.Warn("many wrong PINs across accounts; somebody may be guessing, see the sign-in log")
	} else {
		s.Log.Warn("many wrong PINs for one account; somebody may be guessing, see the sign-in log", "person", name)
	}
	if err := s.SignIns.Record(ctx, protocol.SignInRecord{What: protocol.GuessingSeen, Person: string(person), Name: name}, ""); err != nil {
		s.Log.Error("cannot write a guessing alert to the sign-in log", "err", err)
	}
	s.Registry.NotifyListChanged()
}

// withGuessing adds the current PIN guessing alerts to alerts, which may be nil.
func (s *Server) withGuessing(alerts *protocol.MaintenanceAlerts) *protocol.MaintenanceAlerts {
	targets := s.Accounts.Guessing()
	if len(targets) == 0 {
		return alerts
	}
	var out protocol.MaintenanceAlerts
	if alerts != nil {
		out = *alerts
	}
	out.Guessing = true
	for _, person := range targets {
		if person != "" {
			out.Guessed = append(out.Guessed, string(person))
		}
	}
	return &out
}

// issueAdmission gives a secretary a code for a person who is blocked. The code
// is returned only after the sign-in log has the line.
func (s *Server) issueAdmission(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	p, err := s.personOf(r, who)
	if err != nil {
		return 0, nil, err
	}
	if s.Directory != nil && s.Directory.HasIDConflict(p.ID) {
		return 0, nil, errNotFound
	}
	admission, err := s.Accounts.Admit(r.Context(), p.ID)
	if errors.Is(err, account.ErrNoSecret) {
		return 0, nil, errNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	line := protocol.SignInRecord{What: protocol.AdmissionIssued, Person: string(p.ID), Name: p.Name, By: who.person.Name}
	return http.StatusCreated, admission, s.SignIns.Record(r.Context(), line, r.RemoteAddr)
}
