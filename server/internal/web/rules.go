package web

import (
	"net/http"
	"strconv"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// setRule adds or changes a voting rule.
func (s *Server) setRule(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := readJSON[roster.Rule](w, r)
	if err != nil {
		return 0, nil, err
	}
	body.ID = roster.RuleID(r.PathValue("rule"))
	if err := s.Registry.Roster().Do(r.Context(), roster.Actor{Person: who.person.ID}, roster.SetRule{Rule: body}); err != nil {
		return 0, nil, err
	}
	return http.StatusOK, s.Registry.Roster().State().Rules[body.ID], nil
}

// removeRule deletes a voting rule.
func (s *Server) removeRule(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	rule := r.PathValue("rule")
	if !text.ValidID(rule) {
		return 0, nil, errNotFound
	}
	return http.StatusNoContent, nil, s.Registry.Roster().Do(r.Context(), roster.Actor{Person: who.person.ID}, roster.RemoveRule{Rule: roster.RuleID(rule)})
}

// setDaysOff stores a year's official holiday schedule.
func (s *Server) setDaysOff(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	year, err := strconv.Atoi(r.PathValue("year"))
	if err != nil {
		return 0, nil, errNotFound
	}
	body, err := readJSON[workday.Schedule](w, r)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, s.Registry.Roster().Do(r.Context(), roster.Actor{Person: who.person.ID}, roster.SetDaysOff{Year: year, Notice: body})
}

// removeDaysOff deletes a year's holiday schedule.
func (s *Server) removeDaysOff(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	year, err := strconv.Atoi(r.PathValue("year"))
	if err != nil {
		return 0, nil, errNotFound
	}
	return http.StatusNoContent, nil, s.Registry.Roster().Do(r.Context(), roster.Actor{Person: who.person.ID}, roster.RemoveDaysOff{Year: year})
}
