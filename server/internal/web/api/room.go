package api

import (
	"context"
	"net/http"
	"strconv"
	"time"

	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// RoomHandler serves the room's details, settings and health.
type RoomHandler struct {
	Identity                            *identity.Service
	Auth                                *httpx.Authenticator
	Registry                            *engine.Registry
	Mail                                *mailqueue.Service
	Translator                          *httpx.Translator
	RoomID, ProgramVersion, Fingerprint string
	CheckHealth                         func(ctx context.Context, language string) (protocol.HealthReport, error) // may be nil
	RecentLogs                          func() []protocol.LogEntry                                                // may be nil
	StartedAt                           time.Time                                                                 // when the server started
	Now                                 func() time.Time

	peopleListCache peopleCache
}

// serveHealthReport reports the health of the server and its host. Administrators may call it, and programs on the
// same machine may call it without signing in.
func (h *RoomHandler) serveHealthReport(_ http.ResponseWriter, r *http.Request) (int, any, error) {
	if httpx.SessionToken(r) != "" || !httpx.IsLocal(r) {
		caller, err := h.Auth.Authenticate(r)
		if err != nil {
			return 0, nil, err
		}
		if !caller.Person.Admin {
			return 0, nil, httpx.ErrNotAllowed
		}
	}
	if h.CheckHealth == nil {
		return 0, nil, httpx.ErrNotFound
	}
	language := r.URL.Query().Get("lang")
	if language == "" {
		language = r.Header.Get("Accept-Language")
	}
	report, err := h.CheckHealth(r.Context(), h.Translator.Language(language))
	return http.StatusOK, report, err
}

// setVotingRule adds or changes a voting rule.
func (h *RoomHandler) setVotingRule(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[roster.Rule](w, r)
	if err != nil {
		return 0, nil, err
	}
	body.ID = roster.RuleID(r.PathValue("rule"))
	if err := h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, roster.SetRule{Rule: body}); err != nil {
		return 0, nil, err
	}
	return http.StatusOK, h.Registry.Roster().State().VotingRules[body.ID], nil
}

// removeVotingRule deletes a voting rule.
func (h *RoomHandler) removeVotingRule(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	rule := r.PathValue("rule")
	if !text.ValidID(rule) {
		return 0, nil, httpx.ErrNotFound
	}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, roster.RemoveRule{Rule: roster.RuleID(rule)})
}

// setGroup adds or replaces a saved group of participants.
func (h *RoomHandler) setGroup(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[roster.Group](w, r)
	if err != nil {
		return 0, nil, err
	}
	body.ID = roster.GroupID(r.PathValue("group"))
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, roster.SetGroup{Group: body})
}

// removeGroup deletes a saved group of participants.
func (h *RoomHandler) removeGroup(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	c := roster.RemoveGroup{Group: roster.GroupID(r.PathValue("group"))}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, c)
}

// setDaysOff stores a year's official holiday schedule.
func (h *RoomHandler) setDaysOff(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	year, err := strconv.Atoi(r.PathValue("year"))
	if err != nil {
		return 0, nil, httpx.ErrNotFound
	}
	body, err := httpx.ReadJSON[workday.HolidaySchedule](w, r)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, roster.SetDaysOff{Year: year, Notice: body})
}

// removeDaysOff deletes a year's holiday schedule.
func (h *RoomHandler) removeDaysOff(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	year, err := strconv.Atoi(r.PathValue("year"))
	if err != nil {
		return 0, nil, httpx.ErrNotFound
	}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, roster.RemoveDaysOff{Year: year})
}

func (h *RoomHandler) serveLivenessCheck(http.ResponseWriter, *http.Request) (int, any, error) {
	return http.StatusOK, protocol.Health{
		Status: "ok", Room: h.RoomID, Name: h.Registry.Roster().State().Name, Program: h.ProgramVersion, Protocol: protocol.Version,
	}, nil
}

func (h *RoomHandler) setRoomName(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[roster.SetRoomName](w, r)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, body)
}

func (h *RoomHandler) setEmblem(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[roster.SetEmblem](w, r)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, body)
}

// setSuggestionList replaces one of the room's suggestion lists.
func (h *RoomHandler) setSuggestionList(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.SuggestionList](w, r)
	if err != nil {
		return 0, nil, err
	}
	c := roster.SetList{List: roster.ListName(r.PathValue("list")), Entries: body.Entries, Defaults: body.Defaults}
	return http.StatusNoContent, nil, h.Registry.Roster().Do(r.Context(), roster.Actor{Person: caller.Person.ID}, c)
}

// serveRecentLogs returns recent warnings and errors to administrators.
func (h *RoomHandler) serveRecentLogs(_ http.ResponseWriter, _ *http.Request, _ httpx.Caller) (int, any, error) {
	out := protocol.ServerLog{Since: h.StartedAt, Lines: []protocol.LogEntry{}}
	if h.RecentLogs != nil {
		out.Lines = append(out.Lines, h.RecentLogs()...)
	}
	return http.StatusOK, out, nil
}
