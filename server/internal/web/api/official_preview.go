package api

import (
	"bytes"
	"net/http"
	"strconv"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// serveDraftPage renders a page of the text that a secretary would submit now. See [O18].
func (h *OfficialHandler) serveDraftPage(r httpx.Request) (out protocol.DraftPage, err error) {
	o, err := h.loadOfficial(r)
	if err != nil {
		return out, err
	}
	if !o.viewer.IsSecretary {
		return out, httpx.ErrNotAllowed
	}

	text, err := h.buildOfficialText(r, o)
	if err != nil {
		return out, err
	}

	ticket, err := h.Admission.Enter(r.Context(), admission.Generate, r.Caller.ID())
	if err != nil {
		return out, err
	}
	defer ticket.Close()

	pdf, err := h.draftPDF(r, text)
	if err != nil {
		return out, err
	}

	page, _ := strconv.Atoi(r.Query("page")) // Preview refuses 0
	width, _ := strconv.Atoi(r.Query("width"))
	img, pages, err := h.Documents.Preview(r.Context(), pdf, page, width)
	return protocol.DraftPage{Pages: pages, Image: img.Data}, err
}

// draftPDF returns the own or adopted file, or else the generated text. It refuses a confidential file, because its pages
// would have no watermark.
func (h *OfficialHandler) draftPDF(r httpx.Request, t officialText) ([]byte, error) {
	switch {
	case t.source.Hash == "": // there is no uploaded text, so the PDF is generated below
	case h.Registry.Confidential().IsConfidential(t.source.Hash), h.Registry.Confidential().IsConfidential(t.adopted.Hash):
		return nil, &meeting.Refusal{Code: meeting.ConfidentialElsewhere, What: "document"}
	case t.source.Bytes > protocol.MaxOwnText:
		return nil, httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeTextUnusable, "")
	default:
		return h.readFile(r.Context(), t.source.Hash)
	}

	t, err := h.withStatistics(r, t)
	if err != nil {
		return nil, err
	}

	var out bytes.Buffer
	_, err = t.PDFForSigning(&out)
	return out.Bytes(), err
}
