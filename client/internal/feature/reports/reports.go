// Package reports downloads a meeting's generated documents, such as the minutes, and manages their text and templates.
// It needs a connection.
package reports

import (
	"context"
	"io"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Service fetches generated documents.
type Service struct{ device device.Host }

// New creates the service.
func New(d device.Host) *Service { return &Service{device: d} }

// GeneratedDocument fetches one of a meeting's generated documents (see protocol.ReportKinds) as "pdf", "docx" or
// session.FormatCustomTemplate. A non-empty item limits the minutes to that item. done is called once, on any
// goroutine.
func (svc *Service) GeneratedDocument(meetingID, kind, format string, item meeting.ItemID, done func(session.File, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (session.File, error) {
		return s.GeneratedDocument(ctx, meetingID, kind, format, item)
	})
}

// GeneratedText fetches the text of a generated document, including manual edits. done is called once, on any
// goroutine.
func (svc *Service) GeneratedText(meetingID, kind string, item meeting.ItemID, done func(t protocol.ReportText, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.ReportText, error) {
		return s.GeneratedText(ctx, meetingID, kind, item)
	})
}

// EditGeneratedText replaces one passage of a generated document. done receives the whole text once, on any goroutine.
func (svc *Service) EditGeneratedText(meetingID, kind string, item meeting.ItemID, change protocol.PassageChange, done func(t protocol.ReportText, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.ReportText, error) {
		return s.EditGeneratedText(ctx, meetingID, kind, item, change)
	})
}

// Templates fetches the office's custom templates for a meeting's generated documents. done is called once, on any
// goroutine.
func (svc *Service) Templates(meetingID string, done func(templates []protocol.ReportTemplate, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]protocol.ReportTemplate, error) {
		found, err := s.Templates(ctx, meetingID)
		return found.Templates, err
	})
}

// SaveTemplate uploads a DOCX template for a generated document, shared by all secretaries. done is called once, on
// any goroutine.
func (svc *Service) SaveTemplate(kind, name string, open func() (io.ReadCloser, error), done func(error)) {
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		template, err := readTemplate(open)
		if err == nil {
			err = s.SaveTemplate(ctx, kind, name, template)
		}
		done(err)
	}, done)
}

// SampleTemplate fetches the sample template for a kind of document. done is called once, on any goroutine.
func (svc *Service) SampleTemplate(kind string, done func(session.File, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (session.File, error) { return s.SampleTemplate(ctx, kind) })
}

// DeleteTemplate deletes a custom template. done is called once, on any goroutine.
func (svc *Service) DeleteTemplate(kind string, done func(error)) {
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) { done(s.DeleteTemplate(ctx, kind)) }, done)
}

func readTemplate(open func() (io.ReadCloser, error)) (data []byte, err error) {
	file, err := open()
	if err != nil {
		return nil, &session.Error{Code: session.CodeFileUnreadable, Err: err}
	}
	defer func() { _ = file.Close() }() // read-only
	data, err = io.ReadAll(io.LimitReader(file, protocol.MaxTemplate+1))
	switch {
	case err != nil:
		return nil, &session.Error{Code: session.CodeFileUnreadable, Err: err}
	case len(data) > protocol.MaxTemplate:
		return nil, device.NewError(device.CodeTemplateTooLarge)
	}
	return data, nil
}
