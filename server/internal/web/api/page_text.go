package api

import (
	"errors"
	"strconv"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func (h *DocumentHandler) registerPageText(r *httpx.Router) {
	httpx.Handle(r, protocol.GetPageText, h.servePageText, httpx.Route{Summary: "Get a page's text"})
	httpx.Handle(r, protocol.GetTaskPageText, h.servePageText, httpx.Route{Summary: "Get a page's text of a task's file"})
	httpx.Handle(r, protocol.GetTextRun, h.serveTextRun, httpx.Route{
		Summary:  "Get the texts of consecutive pages",
		Produces: "application/octet-stream",
	})
}

func (h *DocumentHandler) servePageText(r httpx.Request) error {
	file, page, err := h.openPage(r, meeting.FormExact)
	if err != nil {
		return err
	}

	text, err := file.CompressedText(r.Context(), page)
	if err != nil {
		return err
	}

	body := text.Gzip
	header := r.Writer.Header()
	if acceptsGzip(r) {
		header.Set("Content-Encoding", "gzip")
	} else if body, err = text.JSON(); err != nil {
		return err
	}

	header.Add("Vary", "Accept-Encoding")
	sendText(r, "application/json", body, !text.Pending)
	return nil
}

// serveTextRun sends a textrun.Run that starts at the page in the URL path.
func (h *DocumentHandler) serveTextRun(r httpx.Request) error {
	file, first, err := h.openPage(r, meeting.FormExact)
	if err != nil {
		return err
	}

	var body []byte
	isFinal := true
	for i := 0; i < protocol.TextRunPages && len(body) < protocol.TextRunBytes; i++ {
		text, err := file.CompressedText(r.Context(), first+i)
		if i > 0 && errors.Is(err, &document.Refusal{Code: document.CodeNoSuchPage}) {
			break
		} else if err != nil {
			return err
		}
		body = text.AppendTo(body)
		isFinal = isFinal && !text.Pending
	}

	sendText(r, "application/octet-stream", body, isFinal)
	return nil
}

func sendText(r httpx.Request, contentType string, body []byte, isFinal bool) {
	if isFinal {
		setImmutableCacheHeaders(r)
	}
	r.Writer.Header().Set("Content-Type", contentType)
	r.Writer.Header().Set("Content-Length", strconv.Itoa(len(body)))
	_, _ = r.Writer.Write(body) // a disconnected client will retry
}
