package protocol

import (
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/workday"
)

// Endpoints for the room's details, its settings and the health of its server.
const (
	GetHealth         Endpoint[None, Health]                   = "GET /healthz"
	GetHealthReport   Endpoint[None, HealthReport]             = "GET /v1/health-report{?lang}"
	GetServerLog      Endpoint[None, ServerLog]                = "GET /v1/server-log"
	GetRoom           Endpoint[None, RoomInfo]                 = "GET /v1/room"
	RenameRoom        Endpoint[roster.SetRoomName, None]       = "PUT /v1/room"
	SetSuggestionList Endpoint[SuggestionList, None]           = "PUT /v1/lists/{list}"
	SetEmblem         Endpoint[roster.SetEmblem, None]         = "PUT /v1/emblem"
	SaveGroup         Endpoint[roster.Group, None]             = "PUT /v1/groups/{group}"
	DeleteGroup       Endpoint[None, None]                     = "DELETE /v1/groups/{group}"
	ConfirmPrecedence Endpoint[roster.ConfirmPrecedence, None] = "PUT /v1/precedence"
	SaveVotingRule    Endpoint[roster.Rule, roster.Rule]       = "PUT /v1/rules/{rule}"
	DeleteVotingRule  Endpoint[None, None]                     = "DELETE /v1/rules/{rule}"
	SaveDaysOff       Endpoint[workday.HolidaySchedule, None]  = "PUT /v1/days-off/{year}"
	DeleteDaysOff     Endpoint[None, None]                     = "DELETE /v1/days-off/{year}"
	SaveHall          Endpoint[roster.SetHall, None]           = "PUT /v1/halls"
)

type (
	// Health is the response of GET /healthz.
	Health struct {
		Status   string `json:"status"` // "ok", or a description of the problem
		Room     string `json:"room"`   // room ID
		Name     string `json:"name"`
		Program  string `json:"program"`
		Protocol int    `json:"protocol"`
	}

	// RoomInfo is the response of GET /v1/room. It needs no sign-in.
	RoomInfo struct {
		Room        string         `json:"room"`
		Name        string         `json:"name"`
		Protocol    int            `json:"protocol"`
		Program     string         `json:"program"`
		Fingerprint string         `json:"fingerprint"`
		Now         time.Time      `json:"now"`
		Identity    IdentityMethod `json:"identity,omitzero"`
		// Profile is the room's security profile. NamesHidden is true if it keeps People empty for this device.
		Profile     security.Profile `json:"profile,omitempty"`
		NamesHidden bool             `json:"names_hidden,omitempty"`
		People      []roster.Person  `json:"people"` // by precedence, without roles
	}

	// SuggestionList is the body of PUT /v1/lists/{list}. It sets the entries of an autocomplete list. If Defaults is
	// true, it restores the built-in entries instead.
	SuggestionList struct {
		Entries  []string `json:"entries,omitempty"`
		Defaults bool     `json:"defaults,omitempty"`
	}

	// ServerLog is the response of GET /v1/server-log, newest first.
	ServerLog struct {
		Since time.Time  `json:"since"` // server start time; there are no older entries
		Lines []LogEntry `json:"lines"` // at most MaxLogEntries
	}

	// LogEntry is a warning or an error from the server's log, untranslated.
	LogEntry struct {
		At      time.Time `json:"at"`
		Error   bool      `json:"error,omitempty"` // false for a warning
		Message string    `json:"message"`
		Details string    `json:"details,omitempty"`
		Count   int       `json:"count"` // number of repeats; At is the latest
	}

	// HealthReport is the response of GET /v1/health-report.
	HealthReport struct {
		Checked time.Time     `json:"checked"`        // at most a few seconds ago
		Version string        `json:"version"`        // the server's program version
		Checks  []HealthCheck `json:"checks"`         // in display order
		Jobs    []JobStatus   `json:"jobs,omitempty"` // sorted by name
	}

	// JobStatus is the state of one background job since the server started.
	JobStatus struct {
		Name    string    `json:"name"`
		State   string    `json:"state"`             // one of the Job constants
		LastRun time.Time `json:"last_run,omitzero"` // when the latest run began; zero if there was none
		Error   string    `json:"error,omitempty"`   // why the last run failed, in English; at most 300 characters
	}

	// HealthCheck is the result of one check.
	HealthCheck struct {
		ID      string `json:"id"`
		State   string `json:"state"`            // one of the Check constants
		Summary string `json:"summary"`          // one sentence on the current state
		Advice  string `json:"advice,omitempty"` // suggested fix, if any
	}
)
