package api

import (
	"bytes"
	"io"
	"net/url"
	"path"
	"strconv"
	"strings"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/web/httpx"
)

// sendDownload sends data as an attachment that must not be cached. The extension of name decides the media type.
func sendDownload(r httpx.Request, name string, data []byte) {
	extension := strings.TrimPrefix(path.Ext(name), ".")

	h := r.Writer.Header()
	h.Set("Content-Type", httpx.MediaType(extension))
	h.Set("Content-Length", strconv.Itoa(len(data)))
	h.Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(name))
	h.Set("Cache-Control", "no-store")
	_, _ = r.Writer.Write(data) //nolint:gosec // the content type is explicit and nosniff is set
}

// sendGenerated is like sendDownload for the file that write produces. It sends nothing if write fails.
func sendGenerated(r httpx.Request, name string, write func(io.Writer) error) error {
	var out bytes.Buffer
	err := write(&out)
	if err == nil {
		sendDownload(r, name, out.Bytes())
	}
	return err
}

// sendLarge is like sendGenerated, but first waits until no other large document is being generated.
func (h *OfficialHandler) sendLarge(r httpx.Request, name string, write func(io.Writer) error) error {
	ticket, err := h.Admission.Enter(r.Context(), admission.Generate, r.Caller.ID())
	if err != nil {
		return err
	}
	defer ticket.Close()

	return sendGenerated(r, name, func(w io.Writer) error {
		defer ticket.Release()
		return write(w)
	})
}
