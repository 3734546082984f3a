package officialdocs

import (
	"bytes"
	"context"

	"phonghop/server/internal/admission"
	"phonghop/server/typeset"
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

	pdf, places, err := s.draftPDF(ctx, text)
	if err != nil {
		return out, err
	}

	img, pages, err := s.Documents.Preview(ctx, pdf, page, width)
	out = protocol.DraftPage{Pages: pages, Image: img.Data, Places: map[string]protocol.PassagePlace{}}
	for id, place := range places {
		out.Places[id] = protocol.PassagePlace{Page: place.Page, Top: int(place.Top * protocol.PlaceScale)}
	}

	return out, err
}

// draftPDF returns the own or adopted file, or else the generated text. It refuses a confidential file, because its pages
// would have no watermark.
func (s *Service) draftPDF(ctx context.Context, t officialText) ([]byte, map[string]typeset.Place, error) {
	if t.source.Hash != "" {
		pdf, err := s.ownTextPDF(ctx, t)
		return pdf, nil, err
	}

	t, err := s.withStatistics(ctx, t)
	if err != nil {
		return nil, nil, err
	}

	var out bytes.Buffer
	places, err := t.PDFForPreview(&out)
	return out.Bytes(), places, err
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
