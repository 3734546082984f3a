package attending

import (
	"context"
	"io"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// SessionPaper fetches a paper that the meeting leaves: one of protocol.ReportKinds, as "pdf", "docx" or
// session.InOwnForm; with an item, the minutes of that alone. done is called once, on any goroutine.
func (c *Attending) SessionPaper(id, paper, form string, item meeting.ItemID, done func(data []byte, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		data, err := s.SessionPaper(ctx, id, paper, form, item)
		done(data, device.Code(err))
	}, func(code string) { done(nil, code) })
}

// PaperText fetches what a paper says, with what was changed by hand. done is
// called once, on any goroutine.
func (c *Attending) PaperText(id, paper string, item meeting.ItemID, done func(t protocol.ReportText, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		t, err := s.PaperText(ctx, id, paper, item)
		done(t, device.Code(err))
	}, func(code string) { done(protocol.ReportText{}, code) })
}

// ChangePaper gives a passage of it other words. done gets the whole text, once,
// on any goroutine.
func (c *Attending) ChangePaper(id, paper string, item meeting.ItemID, x protocol.PassageChange, done func(t protocol.ReportText, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		t, err := s.ChangePaper(ctx, id, paper, item, x)
		done(t, device.Code(err))
	}, func(code string) { done(protocol.ReportText{}, code) })
}

// PaperForms tells which forms of its own the office has for the papers of a
// meeting. done is called once, on any goroutine.
func (c *Attending) PaperForms(id string, done func(forms []protocol.ReportTemplate, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		found, err := s.PaperForms(ctx, id)
		done(found.Templates, device.Code(err))
	}, func(code string) { done(nil, code) })
}

// KeepForm gives a paper a form of the office's own, a file for Word, for all
// secretaries. done is called once, on any goroutine.
func (c *Attending) KeepForm(paper, name string, open func() (io.ReadCloser, error), done func(code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		template, code := readTemplate(open)
		if code == "" {
			code = device.Code(s.KeepForm(ctx, paper, name, template))
		}
		done(code)
	}, done)
}

// DropForm takes it away. done is called once, on any goroutine.
func (c *Attending) DropForm(paper string, done func(code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) { done(device.Code(s.DropForm(ctx, paper))) }, done)
}

func readTemplate(open func() (io.ReadCloser, error)) (data []byte, code string) {
	file, err := open()
	if err != nil {
		return nil, session.CodeOther
	}
	defer func() { _ = file.Close() }() // only read
	data, err = io.ReadAll(io.LimitReader(file, protocol.MaxTemplate+1))
	switch {
	case err != nil:
		return nil, session.CodeOther
	case len(data) > protocol.MaxTemplate:
		return nil, protocol.CodeTooLarge
	}
	return data, ""
}
