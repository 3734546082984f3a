package votes

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// VoteReport fetches the record of a vote as "pdf", "docx", "csv" or "json". done is called once, on any goroutine.
func (svc *Service) VoteReport(ref agenda.VoteRef, format string, done func(session.File, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (session.File, error) {
		return s.VoteReport(ctx, ref, format)
	})
}

// OpinionSummary fetches the summary table of all written opinions.
func (svc *Service) OpinionSummary(ref agenda.VoteRef, done func(session.File, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (session.File, error) {
		return s.OpinionReport(ctx, ref, protocol.OpinionReportSummary)
	})
}

// OpinionForms fetches all submitted opinion forms as one file.
func (svc *Service) OpinionForms(ref agenda.VoteRef, done func(session.File, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (session.File, error) {
		return s.OpinionReport(ctx, ref, protocol.OpinionReportForms)
	})
}

// OpinionForm fetches the form with one person's written opinion. If person is "", it fetches the current user's form.
func (svc *Service) OpinionForm(ref agenda.VoteRef, person meeting.PersonID, done func(session.File, error)) {
	if person == "" {
		person = svc.device.SessionView().Me.ID
	}
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (session.File, error) {
		return s.OpinionForm(ctx, ref, string(person))
	})
}
