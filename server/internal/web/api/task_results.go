package api

import (
	"context"
	"fmt"
	"os"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/export"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// serveGroupResults sends the results of a task's group as a ZIP file. See [Z15].
func (h *DocumentHandler) serveGroupResults(r httpx.Request) error {
	httpx.SetDeadlines(r.Writer, exportTimeout, httpx.ResponseTimeout)
	ctx, cancel := context.WithTimeout(r.Context(), exportTimeout)
	defer cancel()

	group, err := h.Registry.Tasks().GroupOf(ctx, r.Caller.Person.ID, task.ID(r.PathValue("task")))
	if err != nil {
		return err
	}
	if len(group) == 0 {
		return httpx.ErrNotFound
	}

	ticket, err := h.Admission.Enter(ctx, admission.ZIPExport, r.Caller.ID())
	if err != nil {
		return err
	}
	defer ticket.Close()

	folder, err := h.Documents.MkdirTemp()
	if err != nil {
		return fmt.Errorf("create export directory: %w", err)
	}
	defer func() { _ = os.RemoveAll(folder) }() // the next start removes leftovers

	if err := document.CheckTempSpace(folder, 2*resultBytes(group)); err != nil { // the PDFs and their originals
		return err
	}
	out, err := os.CreateTemp(folder, "results")
	if err != nil {
		return err
	}
	defer func() { _ = out.Close() }() // temporary

	results := export.TaskResults{
		Gate:          h.Gate,
		To:            recipientOf(r.Caller),
		Tasks:         group,
		WithOriginals: h.mayPrepareMeetings(r.Caller),
		Now:           h.Now(),
	}
	if err := results.Write(ctx, out); err != nil {
		return err
	}
	ticket.Release()

	if err := h.recheckResults(r, results.Files); err != nil {
		return err
	}
	for _, f := range results.Files {
		file := audittrail.File{Task: string(f.Task), Hash: f.Hash}
		h.Audit.Log.Enqueue(ctx, h.Audit.FileEntry(ctx, protocol.AuditDownloaded, r.Caller.ID(), file))
	}

	r.Writer.Header().Set("Content-Type", httpx.MediaType("zip"))
	r.Writer.Header().Set("Content-Disposition", "attachment; filename*=UTF-8''ket-qua.zip")
	r.Writer.Header().Set("Cache-Control", "no-store")
	serveLongContent(r, out)
	return nil
}

func resultBytes(tasks []task.Task) (total int64) {
	for _, t := range tasks {
		for _, f := range t.Result.Files {
			total += f.Bytes
		}
	}
	return total
}

// recheckResults returns an error if the caller has lost access while the files were being packed.
func (h *DocumentHandler) recheckResults(r httpx.Request, files []export.TaskResultFile) error {
	for _, f := range files {
		if err := f.Recheck(r.Context()); err != nil {
			return err
		}
	}
	_, err := h.Auth.Reauthenticate(r.Request)
	return err
}
