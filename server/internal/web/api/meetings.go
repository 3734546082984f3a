package api

import (
	"cmp"
	"context"
	"slices"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/export"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/notify/notice"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// MeetingHandler serves meetings, their commands and their votes.
type MeetingHandler struct {
	Mail      *sendqueue.Service
	Notices   *notice.Service
	Restore   *restorestate.State
	Registry  *engine.Registry
	AuditLog  *audit.Log
	Accounts  *account.Service
	Ballots   *ballotbox.Service                 // nil disables secret votes
	Directory Directory                          // nil on a single server
	Alerts    func() *protocol.MaintenanceAlerts // may be nil
	Gate      *gate.Gate
	Approvals *export.Approvals

	ballotSemaphore chan struct{} // semaphore for secret ballots in progress
}

// Register initializes h and adds its routes.
func (h *MeetingHandler) Register(r *httpx.Router) {
	h.ballotSemaphore = make(chan struct{}, maxConcurrentBallots)
	h.registerUnits(r)
	h.registerVotes(r)
	httpx.Handle(r, protocol.ListMeetings, h.listMeetings, httpx.Route{Summary: "List the person's meetings"})
	httpx.Handle(r, protocol.GetMeeting, h.serveMeetingView, httpx.Route{Summary: "Get the snapshots of a meeting's streams"})
	httpx.Handle(r, protocol.ExecuteCommand, h.executeCommand, httpx.Route{Summary: "Execute a command"})
	httpx.Handle(r, protocol.ListEntries, h.listEntries, httpx.Route{Summary: "List what a secretary has entered for the caller"})
	httpx.Handle(r, protocol.ListConnectedPeople, h.listConnectedPeople, httpx.Route{Summary: "List who is connected to a meeting"})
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

func (h *MeetingHandler) listMeetings(r httpx.Request) (protocol.Meetings, error) {
	out := protocol.Meetings{
		Meetings:           h.Registry.Catalog().Meetings(r.Caller.ID()),
		SubmissionRequests: h.Registry.Catalog().SubmissionRequests(r.Caller.ID()),
		Epoch:              h.Registry.Epoch().Name(),
	}

	out.Bookings = h.Registry.Catalog().Bookings(r.Caller.ID())
	out.UnitInvitations = h.Registry.UnansweredUnitInvitations(r.Caller.Person.ID)
	out.Owed, out.Reminded = h.Notices.Owed(r.Caller.Person.ID)
	out.Received = h.Registry.Catalog().Received(r.Caller.ID())
	out.ClockInDoubt = h.Registry.Clock().IsInDoubt()
	out.RestoredTo = h.Restore.RecentBackupAt(h.Registry.Now())
	out.ExportRequests, _ = h.Approvals.CountWaiting(r.Context(), r.Caller.Person) // the list matters more than this count
	out.NonMeetings = append(h.Registry.Catalog().List(r.Caller.ID(), meeting.ForOpinions), h.Registry.Catalog().Shelves(r.Caller.ID())...)
	out.FileStatesVersion = h.Gate.Version()
	for _, list := range [][]protocol.MeetingSummary{out.Meetings, out.NonMeetings, out.Received} {
		for i, m := range list {
			list[i].Official = slices.DeleteFunc(m.Official, func(n protocol.OfficialNotice) bool {
				return !h.Gate.Allows(protocol.FileRef{Hash: n.Hash}, meeting.FormReference)
			})
		}
	}

	if h.Directory != nil {
		out.OtherRooms = h.Directory.RemoteMeetings(r.Caller.Person.ID)
		out.RoomRequests = h.Directory.RequestsFor(r.Caller.Person.ID)
	}

	if r.Caller.Person.IsSecretary() {
		out.TakeoverCandidates = h.Registry.Catalog().TakeoverCandidates(r.Caller.ID())
		out.OthersConsultations = h.Registry.Catalog().ConsultationTakeoverCandidates(r.Caller.ID())
	}

	if r.Caller.Person.Admin {
		out.AwaitedHandovers, _ = h.Registry.Handovers().Awaited(r.Context()) // the list matters more than this reminder
		if h.Alerts != nil {
			out.Maintenance = h.Alerts()
		}
		if count, _ := h.Mail.HeldCount(r.Context()); count > 0 { // the list matters more than this count
			alerts := *cmp.Or(out.Maintenance, &protocol.MaintenanceAlerts{})
			out.Maintenance = &alerts
			alerts.HeldMail = protocol.HeldMail{Count: count, BackupAt: h.Restore.BackupAt()}
		}
		if held := h.Restore.HeldFiles(); held.Count > 0 {
			alerts := *cmp.Or(out.Maintenance, &protocol.MaintenanceAlerts{})
			out.Maintenance = &alerts
			alerts.HeldFiles = held
		}
	}

	if r.Caller.Person.Admin || r.Caller.Person.IsAuditor() {
		out.Maintenance = h.addPINGuessingAlerts(out.Maintenance)
	}

	if r.Caller.Person.IsAuditor() && h.AuditLog.HasUnreadAlert(r.Caller.ID()) {
		alerts := *cmp.Or(out.Maintenance, &protocol.MaintenanceAlerts{})
		out.Maintenance = &alerts
		alerts.AuditAlert = true
	}

	if problem := h.clockProblemFor(r.Caller.Person, out.Meetings); problem != "" {
		alerts := *cmp.Or(out.Maintenance, &protocol.MaintenanceAlerts{})
		out.Maintenance = &alerts
		alerts.Clock = problem
	}

	return out, nil
}

// clockProblemFor tells administrators about every problem of the clock, and secretaries about a doubt.
func (h *MeetingHandler) clockProblemFor(p roster.Person, meetings []protocol.MeetingSummary) protocol.ClockProblem {
	problem := h.Registry.Clock().Problem()
	isSecretaryOf := func(m protocol.MeetingSummary) bool { return slices.Contains(m.Roles, string(meeting.Secretary)) }
	if p.Admin {
		return problem
	}
	if problem.IsDoubt() && (p.IsSecretary() || slices.ContainsFunc(meetings, isSecretaryOf)) {
		return problem
	}
	return ""
}

func (h *MeetingHandler) serveMeetingView(r httpx.Request) (out protocol.MeetingView, err error) {
	streams, err := h.Registry.Meetings().View(r.Context(), r.Caller.ID(), r.PathValue("meeting"))
	if err != nil {
		return out, err
	}
	if len(streams) == 0 {
		return out, httpx.ErrNotFound
	}
	return protocol.MeetingView{Streams: streams}, nil
}

func (h *MeetingHandler) executeCommand(r httpx.Request, body protocol.CommandRequest) (out protocol.CommandResponse, err error) {
	if !text.ValidID(body.Client) || !text.ValidID(body.Command) {
		return out, httpx.NewBadRequestError("client, command")
	}

	cmd, err := meeting.DecodeCommand(body.Body)
	if err != nil {
		return out, err
	}

	ctx, cancel := context.WithTimeout(r.Context(), httpx.CommandTimeout)
	defer cancel()

	res, err := httpx.Submit(ctx, h.Registry, r.PathValue("meeting"), engine.Command{
		Key:     engine.CommandKey{PersonID: r.Caller.ID(), ClientID: body.Client, CommandID: body.Command},
		Actor:   meeting.Actor{Person: r.Caller.Person.ID},
		Payload: cmd,
	})
	if err != nil {
		return out, err
	}

	return protocol.CommandResponse{Positions: res.Positions}, nil
}

func (h *MeetingHandler) listEntries(r httpx.Request) (out protocol.Entries, err error) {
	out.Facts, err = h.Registry.Meetings().Entries(r.Context(), r.Caller.Person.ID, r.PathValue("meeting"))
	return out, err
}

func (h *MeetingHandler) listConnectedPeople(r httpx.Request) (out protocol.ConnectedPeople, err error) {
	if _, err := h.Registry.Meetings().StateForSecretaryOrChair(r.Context(), r.Caller.Person.ID, r.PathValue("meeting")); err != nil {
		return out, err
	}

	out.People, err = h.Registry.Meetings().ConnectedPeople(r.Context(), r.PathValue("meeting"))
	return out, err
}
