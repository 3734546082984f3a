package api

import (
	"cmp"
	"context"
	"net/http"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/confidential"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/vote/ballotbox"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// MeetingHandler serves meetings, their commands and their votes.
type MeetingHandler struct {
	Registry     *engine.Registry
	AuditLog     *audit.Log
	Accounts     *account.Service
	Ballots      *ballotbox.Service                 // nil disables secret votes
	Directory    Directory                          // nil on a single server
	Alerts       func() *protocol.MaintenanceAlerts // may be nil
	Confidential *confidential.Service

	ballotSemaphore chan struct{} // semaphore for secret ballots in progress
}

// addPINGuessingAlerts adds the current PIN guessing alerts to alerts, which may be nil.
func (h *MeetingHandler) addPINGuessingAlerts(alerts *protocol.MaintenanceAlerts) *protocol.MaintenanceAlerts {
	targets := h.Accounts.AccountsUnderAttack()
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

func (h *MeetingHandler) listMeetings(_ http.ResponseWriter, _ *http.Request, caller httpx.Caller) (int, any, error) {
	out := protocol.Meetings{Meetings: h.Registry.Meetings(caller.ID()), SubmissionRequests: h.Registry.SubmissionRequests(caller.ID()), Epoch: h.Registry.Epoch().Name()}
	out.Bookings, out.UnitInvitations = h.Registry.Bookings(caller.ID()), h.Registry.UnansweredUnitInvitations(caller.ID())
	out.NonMeetings = append(h.Registry.List(caller.ID(), meeting.ForOpinions), h.Registry.Shelves(caller.ID())...)
	out.Recalled = h.Confidential.RecalledFiles(caller.ID(), caller.Session.Device.ID)
	if h.Directory != nil {
		out.OtherRooms = h.Directory.RemoteMeetings(caller.Person.ID)
	}
	if caller.Person.IsSecretary() {
		out.TakeoverCandidates = h.Registry.TakeoverCandidates(caller.ID())
		out.OthersConsultations = h.Registry.ConsultationTakeoverCandidates(caller.ID())
	}
	if caller.Person.Admin {
		if h.Alerts != nil {
			out.Maintenance = h.Alerts()
		}
	}
	if caller.Person.Admin || caller.Person.IsAuditor() {
		out.Maintenance = h.addPINGuessingAlerts(out.Maintenance)
	}
	if caller.Person.IsAuditor() && h.AuditLog.HasUnreadAlert(caller.ID()) {
		alerts := *cmp.Or(out.Maintenance, &protocol.MaintenanceAlerts{})
		alerts.AuditAlert, out.Maintenance = true, &alerts
	}
	return http.StatusOK, out, nil
}

func (h *MeetingHandler) serveMeetingView(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	streams, err := h.Registry.View(r.Context(), caller.ID(), r.PathValue("meeting"))
	if err != nil {
		return 0, nil, err
	}
	if len(streams) == 0 {
		return 0, nil, httpx.ErrNotFound
	}
	return http.StatusOK, protocol.MeetingView{Streams: streams}, nil
}

func (h *MeetingHandler) executeCommand(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.CommandRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if !text.ValidID(body.Client) || !text.ValidID(body.Command) {
		return 0, nil, httpx.NewBadRequestError("client, command")
	}
	cmd, err := meeting.DecodeCommand(body.Body)
	if err != nil {
		return 0, nil, err
	}
	ctx, cancel := context.WithTimeout(r.Context(), httpx.CommandTimeout)
	defer cancel()
	res, err := h.submit(ctx, r.PathValue("meeting"), engine.Command{
		Key:     engine.CommandKey{PersonID: caller.ID(), ClientID: body.Client, CommandID: body.Command},
		Actor:   meeting.Actor{Person: caller.Person.ID},
		Payload: cmd,
	})
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, protocol.CommandResponse{Positions: res.Positions}, nil
}

// submit executes a command and waits until it is durable. A refusal is returned as an error.
func (h *MeetingHandler) submit(ctx context.Context, meetingID string, cmd engine.Command) (engine.CommandResult, error) {
	results := make(chan engine.CommandResult, 1)
	cmd.OnResult = func(res engine.CommandResult) { results <- res }
	if err := h.Registry.Submit(ctx, meetingID, cmd); err != nil {
		return engine.CommandResult{}, err
	}
	select {
	case res := <-results:
		if res.Code != "" {
			return res, httpx.NewError(httpx.HTTPStatusForCode(res.Code), res.Code, res.RefusalSubject)
		}
		return res, nil
	case <-ctx.Done():
		return engine.CommandResult{}, ctx.Err()
	}
}
