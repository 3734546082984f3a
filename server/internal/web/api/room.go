package api

import (
	"bytes"
	"context"
	"net/http"
	"strconv"
	"time"

	"phonghop/docs/images"
	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/sms"
	"phonghop/server/internal/store/kvstore"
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
	KV                                  kvstore.Store // for a setting that needs no service of its own
	Mail                                *sendqueue.Service
	SMS                                 *sms.Gateway
	Translator                          *httpx.Translator
	RoomID, ProgramVersion, Fingerprint string
	CheckHealth                         func(ctx context.Context, language string) (protocol.HealthReport, error) // may be nil
	RecentLogs                          func() []protocol.LogEntry                                                // may be nil
	StartedAt                           time.Time                                                                 // when the server started
	Now                                 func() time.Time

	peopleListCache peopleCache
}

// Register adds h's routes.
func (h *RoomHandler) Register(r *httpx.Router) {
	h.registerMail(r)
	h.registerSMS(r)
	h.registerRoomInfo(r)
	h.registerUnits(r)
	httpx.Handle(r, protocol.GetHealth, h.serveLivenessCheck, httpx.Route{Summary: "Check that the server runs", Public: true})
	httpx.Handle(r, protocol.GetGuidePicture, serveGuidePicture,
		httpx.Route{Summary: "Get a picture of the user guides", Public: true, Produces: "image/*"})
	httpx.Handle(r, protocol.RenameRoom, h.setRoomName, httpx.Route{Summary: "Rename the room"})
	httpx.Handle(r, protocol.SetSuggestionList, h.setSuggestionList, httpx.Route{Summary: "Replace a suggestion list"})
	httpx.Handle(r, protocol.SetEmblem, h.setEmblem, httpx.Route{Summary: "Replace the emblem"})
	httpx.Handle(r, protocol.SaveGroup, h.setGroup, httpx.Route{Summary: "Save a group of participants"})
	httpx.Handle(r, protocol.DeleteGroup, h.removeGroup, httpx.Route{Summary: "Delete a group of participants"})
	httpx.Handle(r, protocol.ConfirmPrecedence, h.confirmPrecedence, httpx.Route{Summary: "Confirm ranks, titles and standing groups"})
	httpx.Handle(r, protocol.SaveVotingRule, h.setVotingRule, httpx.Route{Summary: "Save a voting rule"})
	httpx.Handle(r, protocol.DeleteVotingRule, h.removeVotingRule, httpx.Route{Summary: "Delete a voting rule"})
	httpx.Handle(r, protocol.SaveDaysOff, h.setDaysOff, httpx.Route{Summary: "Save a year's holiday schedule"})
	httpx.Handle(r, protocol.DeleteDaysOff, h.removeDaysOff, httpx.Route{Summary: "Delete a year's holiday schedule"})
	httpx.Handle(r, protocol.GetHealthReport, h.serveHealthReport,
		httpx.Route{Summary: "Check the server and its host", OwnAuth: true})
	httpx.Handle(r, protocol.GetServerLog, h.serveRecentLogs,
		httpx.Route{Summary: "List recent warnings and errors", Role: roster.Administrator})
}

func serveGuidePicture(r httpx.Request) error {
	data, err := images.Files.ReadFile(r.PathValue("file"))
	if err != nil {
		return httpx.NewError(http.StatusNotFound, protocol.CodeNotFound, "file")
	}
	r.Writer.Header().Set("Cache-Control", "max-age=3600")
	http.ServeContent(r.Writer, r.Request, "picture.png", time.Time{}, bytes.NewReader(data))
	return nil
}

// serveHealthReport reports the health of the server and its host. Administrators may call it, and programs on the
// same machine may call it without signing in.
func (h *RoomHandler) serveHealthReport(r httpx.Request) (out protocol.HealthReport, err error) {
	if httpx.SessionToken(r.Request) != "" || !httpx.IsLocal(r.Request) {
		caller, err := h.Auth.Authenticate(r.Request)
		if err != nil {
			return out, err
		}
		if !caller.Person.Admin {
			return out, httpx.ErrNotAllowed
		}
	}

	if h.CheckHealth == nil {
		return out, httpx.ErrNotFound
	}

	language := r.Query("lang")
	if language == "" {
		language = r.Header.Get("Accept-Language")
	}

	return h.CheckHealth(r.Context(), h.Translator.Language(language))
}

// setVotingRule adds or changes a voting rule.
func (h *RoomHandler) setVotingRule(r httpx.Request, body roster.Rule) (out roster.Rule, err error) {
	body.ID = roster.RuleID(r.PathValue("rule"))
	if err := changeRoster(r, h.Registry, roster.SetRule{Rule: body}); err != nil {
		return out, err
	}
	return h.Registry.Roster().State().VotingRules[body.ID], nil
}

// removeVotingRule deletes a voting rule.
func (h *RoomHandler) removeVotingRule(r httpx.Request) error {
	rule := r.PathValue("rule")
	if !text.ValidID(rule) {
		return httpx.ErrNotFound
	}
	return changeRoster(r, h.Registry, roster.RemoveRule{Rule: roster.RuleID(rule)})
}

// setGroup adds or replaces a saved group of participants.
func (h *RoomHandler) setGroup(r httpx.Request, body roster.Group) error {
	body.ID = roster.GroupID(r.PathValue("group"))
	return changeRoster(r, h.Registry, roster.SetGroup{Group: body})
}

func (h *RoomHandler) confirmPrecedence(r httpx.Request, body roster.ConfirmPrecedence) error {
	return changeRoster(r, h.Registry, body)
}

// removeGroup deletes a saved group of participants.
func (h *RoomHandler) removeGroup(r httpx.Request) error {
	c := roster.RemoveGroup{Group: roster.GroupID(r.PathValue("group"))}
	return changeRoster(r, h.Registry, c)
}

// setDaysOff stores a year's official holiday schedule.
func (h *RoomHandler) setDaysOff(r httpx.Request) error {
	year, err := strconv.Atoi(r.PathValue("year"))
	if err != nil {
		return httpx.ErrNotFound
	}

	body, err := httpx.ReadJSON[workday.HolidaySchedule](r)
	if err != nil {
		return err
	}

	return changeRoster(r, h.Registry, roster.SetDaysOff{Year: year, Notice: body})
}

// removeDaysOff deletes a year's holiday schedule.
func (h *RoomHandler) removeDaysOff(r httpx.Request) error {
	year, err := strconv.Atoi(r.PathValue("year"))
	if err != nil {
		return httpx.ErrNotFound
	}
	return changeRoster(r, h.Registry, roster.RemoveDaysOff{Year: year})
}

func (h *RoomHandler) serveLivenessCheck(httpx.Request) (protocol.Health, error) {
	return protocol.Health{
		Status:   "ok",
		Room:     h.RoomID,
		Name:     h.Registry.Roster().State().Name,
		Program:  h.ProgramVersion,
		Protocol: protocol.Version,
	}, nil
}

func (h *RoomHandler) setRoomName(r httpx.Request, body roster.SetRoomName) error {
	return changeRoster(r, h.Registry, body)
}

func (h *RoomHandler) setEmblem(r httpx.Request, body roster.SetEmblem) error {
	return changeRoster(r, h.Registry, body)
}

// setSuggestionList replaces one of the room's suggestion lists.
func (h *RoomHandler) setSuggestionList(r httpx.Request, body protocol.SuggestionList) error {
	c := roster.SetList{List: roster.ListName(r.PathValue("list")), Entries: body.Entries, Defaults: body.Defaults}
	return changeRoster(r, h.Registry, c)
}

// serveRecentLogs returns recent warnings and errors to administrators.
func (h *RoomHandler) serveRecentLogs(httpx.Request) (protocol.ServerLog, error) {
	out := protocol.ServerLog{Since: h.StartedAt, Lines: []protocol.LogEntry{}}
	if h.RecentLogs != nil {
		out.Lines = append(out.Lines, h.RecentLogs()...)
	}
	return out, nil
}

// changeRoster executes a command of the caller. The roster checks the permissions.
func changeRoster(r httpx.Request, registry *engine.Registry, c roster.Command) error {
	return registry.Roster().Do(r.Context(), roster.Actor{Person: r.Caller.Person.ID}, c)
}
