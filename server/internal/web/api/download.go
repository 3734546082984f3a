package api

import (
	"bytes"
	"io"
	"net/url"
	"path"
	"strconv"
	"strings"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/officialdocs"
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

// sendAdmitted is like sendGenerated. For a large file, it first waits until no other large one is being generated.
func sendAdmitted(r httpx.Request, admit *admission.Controller, file officialdocs.File) error {
	if !file.IsLarge {
		return sendGenerated(r, file.Name, file.Write)
	}

	ticket, err := admit.Enter(r.Context(), admission.Generate, r.Caller.ID())
	if err != nil {
		return err
	}
	defer ticket.Close()

	return sendGenerated(r, file.Name, func(w io.Writer) error {
		defer ticket.Release()
		return file.Write(w)
	})
}

// download returns a handler that sends the file that generate returns.
func download(admit *admission.Controller, generate func(httpx.Request) (officialdocs.File, error)) func(httpx.Request) error {
	return func(r httpx.Request) error {
		file, err := generate(r)
		if err != nil {
			return err
		}
		return sendAdmitted(r, admit, file)
	}
}
