package rollcall

import (
	"context"
	"io"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// GeneratedDocument fetches one of a meeting's generated documents (see protocol.ReportKinds) as "pdf", "docx" or
// session.FormatCustomTemplate. A non-empty item limits the minutes to that item. done is called once, on any
// goroutine.
func (c *RollCallService) GeneratedDocument(id, paper, form string, item meeting.ItemID, done func(data []byte, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		data, err := s.GeneratedDocument(ctx, id, paper, form, item)
		done(data, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// GeneratedText fetches the text of a generated document, including manual edits. done is called once, on any
// goroutine.
func (c *RollCallService) GeneratedText(id, paper string, item meeting.ItemID, done func(t protocol.ReportText, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		t, err := s.GeneratedText(ctx, id, paper, item)
		done(t, device.ErrorCode(err))
	}, func(code string) { done(protocol.ReportText{}, code) })
}

// EditGeneratedText replaces one passage of a generated document. done receives the whole text once, on any goroutine.
func (c *RollCallService) EditGeneratedText(id, paper string, item meeting.ItemID, x protocol.PassageChange, done func(t protocol.ReportText, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		t, err := s.EditGeneratedText(ctx, id, paper, item, x)
		done(t, device.ErrorCode(err))
	}, func(code string) { done(protocol.ReportText{}, code) })
}

// Templates fetches the office's custom templates for a meeting's generated documents. done is called once, on any
// goroutine.
func (c *RollCallService) Templates(id string, done func(forms []protocol.ReportTemplate, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := s.Templates(ctx, id)
		done(found.Templates, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// SaveTemplate uploads a DOCX template for a generated document, shared by all secretaries. done is called once, on
// any goroutine.
func (c *RollCallService) SaveTemplate(paper, name string, open func() (io.ReadCloser, error), done func(code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		template, code := readTemplate(open)
		if code == "" {
			code = device.ErrorCode(s.SaveTemplate(ctx, paper, name, template))
		}
		done(code)
	}, done)
}

// DeleteTemplate deletes a custom template. done is called once, on any goroutine.
func (c *RollCallService) DeleteTemplate(paper string, done func(code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) { done(device.ErrorCode(s.DeleteTemplate(ctx, paper))) }, done)
}

func readTemplate(open func() (io.ReadCloser, error)) (data []byte, code string) {
	file, err := open()
	if err != nil {
		return nil, session.CodeOther
	}
	defer func() { _ = file.Close() }() // read-only
	data, err = io.ReadAll(io.LimitReader(file, protocol.MaxTemplate+1))
	switch {
	case err != nil:
		return nil, session.CodeOther
	case len(data) > protocol.MaxTemplate:
		return nil, protocol.CodeTooLarge
	}
	return data, ""
}
