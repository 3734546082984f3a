package officialdocs

import (
	"bytes"
	"context"

	"phonghop/server/internal/admission"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// DraftPage renders a page (1-based) of the text that a secretary would submit now. width is in pixels. See [O18].
func (s *Service) DraftPage(ctx context.Context, caller meeting.PersonID, id ID, page, width int) (out protocol.DraftPage, err error) {
	o, err := s.open(ctx, caller, id)
	if err != nil {
		return out, err
	}
	if !o.viewer.IsSecretary {
		return out, errNotAllowed
	}

	text, err := s.buildText(ctx, o)
	if err != nil {
		return out, err
	}

	ticket, err := s.Admission.Enter(ctx, admission.Generate, string(caller))
	if err != nil {
		return out, err
	}
	defer ticket.Close()

	pdf, err := s.draftPDF(ctx, text)
	if err != nil {
		return out, err
	}

	img, pages, err := s.Documents.Preview(ctx, pdf, page, width)
	return protocol.DraftPage{Pages: pages, Image: img.Data}, err
}

// draftPDF returns the own or adopted file, or else the generated text. It refuses a confidential file, because its pages
// would have no watermark.
func (s *Service) draftPDF(ctx context.Context, t officialText) ([]byte, error) {
	if t.source.Hash != "" {
		return s.ownTextPDF(ctx, t)
	}

	t, err := s.withStatistics(ctx, t)
	if err != nil {
		return nil, err
	}

	var out bytes.Buffer
	_, err = t.PDFForSigning(&out)
	return out.Bytes(), err
}

func (s *Service) ownTextPDF(ctx context.Context, t officialText) ([]byte, error) {
	file, err := s.Gate.OpenOrdinary(ctx, t.source.Hash)
	if err == nil && t.adopted.Hash != "" { // it has the same words
		_, err = s.Gate.OpenOrdinary(ctx, t.adopted.Hash)
	}

	switch {
	case err != nil:
		return nil, err
	case t.source.Bytes > protocol.MaxOwnText:
		return nil, refuse(protocol.CodeTextUnusable, "")
	}

	return readAll(ctx, file)
}
