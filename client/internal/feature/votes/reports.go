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
func (c *VoteService) VoteReport(at agenda.VoteRef, form string, done func(data []byte, code string)) {
	c.fetchFile(done, func(ctx context.Context, s *session.Server) ([]byte, error) { return s.VoteReport(ctx, at, form) })
}

// OpinionSummary fetches the summary table of all written opinions.
func (c *VoteService) OpinionSummary(at agenda.VoteRef, done func(data []byte, code string)) {
	c.fetchFile(done, func(ctx context.Context, s *session.Server) ([]byte, error) {
		return s.OpinionReport(ctx, at, protocol.OpinionSummary)
	})
}

// OpinionForms fetches all submitted opinion forms as one file.
func (c *VoteService) OpinionForms(at agenda.VoteRef, done func(data []byte, code string)) {
	c.fetchFile(done, func(ctx context.Context, s *session.Server) ([]byte, error) {
		return s.OpinionReport(ctx, at, protocol.OpinionForms)
	})
}

// OpinionForm fetches one person's opinion form; the user's own if who is "".
func (c *VoteService) OpinionForm(at agenda.VoteRef, who meeting.PersonID, done func(data []byte, code string)) {
	if who == "" {
		who = c.device.SessionView().Me.ID
	}
	c.fetchFile(done, func(ctx context.Context, s *session.Server) ([]byte, error) {
		return s.OpinionForm(ctx, at, string(who))
	})
}

// fetchFile fetches a file in the background and calls done once.
func (c *VoteService) fetchFile(done func(data []byte, code string), fetch func(context.Context, *session.Server) ([]byte, error)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		data, err := fetch(ctx, s)
		done(data, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}
