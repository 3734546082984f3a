package api

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"hash"
	"net/http"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/export"
	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// maxExportsPerPerson limits the remembered exports. Finished ones are forgotten first.
const maxExportsPerPerson = 4

// ExportHandler serves meeting packs, archive packages and data exports. An export is only a request and its progress,
// in memory. Its file is produced while it is downloaded, so nothing is left to clean up.
type ExportHandler struct {
	Auth           *httpx.Authenticator
	Documents      *DocumentHandler
	Official       *officialdocs.Service
	Registry       *engine.Registry
	KV             kvstore.Store
	Ballots        *ballotbox.Service // nil disables secret votes
	ProgramVersion string
	Approvals      *export.Approvals

	mu           sync.Mutex // guards jobsByPerson and each status
	jobsByPerson map[string][]*exportJob
}

type exportJob struct {
	request protocol.ExportRequest
	status  protocol.ExportStatus
}

// Register initializes h and adds its routes.
func (h *ExportHandler) Register(r *httpx.Router) {
	h.jobsByPerson = map[string][]*exportJob{}
	httpx.Handle(r, protocol.CreateExport, h.createExport,
		httpx.Route{Summary: "Request an export", Routine: true, Status: http.StatusCreated})
	httpx.Handle(r, protocol.GetExportStatus, h.serveExportStatus, httpx.Route{Summary: "Get the progress of an export"})
	httpx.Handle(r, protocol.GetArchiveStatus, h.serveArchiveStatus, httpx.Route{Summary: "Get when a meeting was last archived"})
	httpx.Handle(r, protocol.GetArchiveContents, h.serveArchiveContents,
		httpx.Route{Summary: "List what an archive package would have and lack"})
	httpx.Handle(r, protocol.DownloadExport, h.serveExportFile, httpx.Route{Summary: "Download an export", Produces: "pdf zip"})
	h.registerApprovals(r)
}

func (h *ExportHandler) registerApprovals(r *httpx.Router) {
	a := h.Approvals
	mayReview := func(c httpx.Caller) bool { return export.MayReview(c.Person) }
	listAfter := func(change func(r httpx.Request) error) func(httpx.Request) (protocol.ExportApprovals, error) {
		return func(r httpx.Request) (protocol.ExportApprovals, error) {
			if err := change(r); err != nil {
				return protocol.ExportApprovals{}, err
			}
			a.Registry.Roster().NotifyMeetingListChanged()
			return a.List(r.Context())
		}
	}

	httpx.Handle(r, protocol.ListExportApprovals, func(r httpx.Request) (protocol.ExportApprovals, error) { return a.List(r.Context()) },
		httpx.Route{Summary: "List the requests to export the office", Allow: mayReview})
	httpx.Handle(r, protocol.RequestExportApproval,
		listAfter(func(r httpx.Request) error { return a.Request(r.Context(), r.Caller.ID()) }),
		httpx.Route{Summary: "Ask for approval to export the office", Role: roster.Secretary})
	httpx.Handle(r, protocol.ApproveExport,
		listAfter(func(r httpx.Request) error { return a.Approve(r.Context(), r.Caller.ID(), r.PathValue("person")) }),
		httpx.Route{Summary: "Approve an export of the office", Allow: mayReview})
	httpx.Handle(r, protocol.WithdrawExportApproval,
		listAfter(func(r httpx.Request) error { return a.Withdraw(r.Context(), r.PathValue("person")) }),
		httpx.Route{Summary: "Withdraw a request to export the office", Allow: mayReview})
}

func (j *exportJob) isActive() bool {
	return j.status.State == protocol.ExportWaiting || j.status.State == protocol.ExportRunning
}

var errTooManyExports = httpx.NewError(http.StatusTooManyRequests, protocol.CodeTooManyAttempts, "exports")

// newJob returns an export for the caller, without its Progress and Warn functions. Only Job.Check works without a ticket.
func (h *ExportHandler) newJob(caller httpx.Caller, request protocol.ExportRequest, ticket *admission.Ticket) *export.Job {
	d := h.Documents
	extender := h.Official.NewExtender(ticket)
	return &export.Job{
		ExportRequest: request,
		Person:        caller.Person,
		Now:           d.Now().In(workday.VietnamTimeZone).Truncate(time.Second),
		Program:       h.ProgramVersion,
		Registry:      d.Registry,
		Documents:     d.Documents,
		Gate:          d.Gate,
		Device:        caller.Session.Device,
		Notebooks:     d.Notes,
		Ballots:       h.Ballots,
		Worker:        d.Annotator,
		Approvals:     h.Approvals,
		Record: func(ctx context.Context) (generator.MeetingData, error) {
			return h.Official.MeetingData(ctx, request.Meeting)
		},
		Extend: func(ctx context.Context, v meeting.OfficialVersion) (official.File, signing.Extension, error) {
			return h.Official.Extend(ctx, extender, request.Meeting, caller.Person.ID, v)
		},
		Strokes: func(ctx context.Context, item meeting.ItemID, hash string) ([]annotate.Stroke, error) {
			return d.strokesForExport(ctx, caller, protocol.FileRef{Meeting: request.Meeting, Item: item, Hash: hash}, "private")
		},
	}
}

// createExport checks a request and remembers it.
func (h *ExportHandler) createExport(r httpx.Request, request protocol.ExportRequest) (out protocol.ExportStatus, err error) {
	name, err := h.newJob(r.Caller, request, nil).Check(r.Context())
	if err != nil {
		return out, err
	}

	h.mu.Lock()
	defer h.mu.Unlock()

	jobs := h.jobsByPerson[r.Caller.ID()]
	if len(jobs) >= maxExportsPerPerson {
		oldest := slices.IndexFunc(jobs, func(j *exportJob) bool { return !j.isActive() })
		if oldest < 0 {
			return out, errTooManyExports
		}
		jobs = slices.Delete(jobs, oldest, oldest+1)
	}

	job := &exportJob{request, protocol.ExportStatus{ID: rand.Text(), Name: name, State: protocol.ExportReady}}
	h.jobsByPerson[r.Caller.ID()] = append(jobs, job)
	return job.status, nil
}

// findExport returns the caller's export that the URL path identifies. The caller must hold h.mu.
func (h *ExportHandler) findExport(r httpx.Request) (*exportJob, error) {
	for _, job := range h.jobsByPerson[r.Caller.ID()] {
		if job.status.ID == r.PathValue("export") {
			return job, nil
		}
	}
	return nil, httpx.ErrNotFound
}

func (h *ExportHandler) serveExportStatus(r httpx.Request) (out protocol.ExportStatus, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	job, err := h.findExport(r)
	if err != nil {
		return out, err
	}
	return job.status, nil
}

// claimExport starts an export from the beginning, unless it is being downloaded.
func (h *ExportHandler) claimExport(r httpx.Request) (*exportJob, error) {
	h.mu.Lock()
	defer h.mu.Unlock()

	job, err := h.findExport(r)
	switch {
	case err != nil:
		return nil, err
	case job.isActive():
		return nil, httpx.NewError(http.StatusConflict, string(meeting.InUse), "export")
	}

	job.status = protocol.ExportStatus{ID: job.status.ID, Name: job.status.Name, State: protocol.ExportWaiting}
	return job, nil
}

func (h *ExportHandler) update(job *exportJob, change func(*protocol.ExportStatus)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	change(&job.status)
}

// serveExportFile produces and sends the file. If that fails after the first byte, it aborts the connection, so that the
// client cannot take the part for the whole.
func (h *ExportHandler) serveExportFile(r httpx.Request) error {
	job, err := h.claimExport(r)
	if err != nil {
		return err
	}

	end := protocol.ExportStatus{State: protocol.ExportFailed, Code: protocol.CodeUnavailable} // stays so after a panic
	defer h.update(job, func(s *protocol.ExportStatus) {
		s.State = end.State
		s.Code = end.Code
		s.SHA256 = end.SHA256
	})

	out := &exportResponse{
		handler:    h,
		job:        job,
		name:       job.status.Name,
		response:   r.Writer,
		controller: http.NewResponseController(r.Writer),
		sum:        sha256.New(),
	}

	_ = out.controller.SetReadDeadline(time.Time{})
	_ = out.controller.SetWriteDeadline(time.Time{})

	err = h.writeExport(r, out)
	if blob.IsDiskFull(err) || errors.Is(err, &document.Refusal{Code: document.CodeNoSpace}) {
		err = engine.ErrStorageFull
	}

	attributes := []any{"person", r.Caller.ID(), "kind", job.request.Kind, "meeting", job.request.Meeting}
	if err == nil {
		end = protocol.ExportStatus{State: protocol.ExportDone, SHA256: hex.EncodeToString(out.sum.Sum(nil))}
		h.recordArchive(r.Context(), r.Caller, job.request)
		h.Auth.Log.Info("export finished", append(attributes, "sha256", end.SHA256)...)
		return nil
	}

	problem := h.Auth.ToClientError(r.Request, err)
	end.Code = problem.Code
	if out.isBroken || r.Context().Err() != nil {
		end.Code = ""
	}

	h.Auth.Log.Info("export stopped", append(attributes, "err", err)...)
	if out.started {
		panic(http.ErrAbortHandler)
	}

	return &problem
}

// writeExport writes the file to out. It takes a slot to prepare each document, and holds it until it has bytes to send.
func (h *ExportHandler) writeExport(r httpx.Request, out *exportResponse) error {
	kind := admission.ZIPExport
	out.contentType = "application/zip"
	if export.IsPDF(out.job.request.Kind) {
		out.contentType = "application/pdf"
		kind = admission.PDFExport
	}

	var err error
	if out.ticket, err = h.Documents.Admission.Open(kind, r.Caller.ID()); err != nil {
		return err
	}
	defer out.ticket.Close()

	job := h.newJob(r.Caller, out.job.request, out.ticket)
	job.Progress = func(share float64) error {
		if err := out.ticket.Yield(r.Context(), nil); err != nil {
			return err
		}
		h.update(out.job, func(s *protocol.ExportStatus) {
			s.State = protocol.ExportRunning
			s.Percent = int(100 * share)
		})
		_, err := h.Auth.Reauthenticate(r.Request) // the device may have been reported lost meanwhile
		return err
	}

	job.Warn = func(code, what string) {
		h.update(out.job, func(s *protocol.ExportStatus) {
			if len(s.Warnings) < protocol.MaxExportWarnings {
				s.Warnings = append(slices.Clip(s.Warnings), protocol.ExportWarning{Code: code, What: what})
			}
		})
	}

	h.recordExport(r.Context(), job, out.name)
	const bufferBytes = 64 << 10
	buffered := bufio.NewWriterSize(out, bufferBytes)

	if err := job.Progress(0); err != nil {
		return err
	}
	if err := job.Write(r.Context(), buffered); err != nil {
		return err
	}
	if err := buffered.Flush(); err != nil {
		return err
	}

	h.update(out.job, func(s *protocol.ExportStatus) { s.Percent = 100 })
	return nil
}

// recordExport writes the start of an export to the audit log, and makes the job record each document that it includes.
func (h *ExportHandler) recordExport(ctx context.Context, job *export.Job, fileName string) {
	log := h.Auth.AuditLog
	// After an error, the log tries again and reports it.
	_ = log.Record(ctx, audit.Entry{
		Action:  protocol.AuditExported,
		Object:  string(job.Kind),
		Title:   fileName,
		Meeting: job.Meeting,
		Detail:  job.Registry.Meetings().MeetingTitle(ctx, job.Meeting),
	})

	job.OnFile = func(hash, name string) {
		log.Enqueue(ctx, audit.Entry{
			Action:  protocol.AuditIncluded,
			Object:  hash,
			Title:   name,
			Meeting: job.Meeting,
			Detail:  fileName,
		})
	}
}

// exportResponse sends the headers with the first bytes, so that an early error can still be answered as one.
type exportResponse struct {
	handler     *ExportHandler
	job         *exportJob
	ticket      *admission.Ticket
	name        string // of the file
	response    http.ResponseWriter
	controller  *http.ResponseController
	contentType string
	sum         hash.Hash
	started     bool
	isBroken    bool // a write to the client has failed
}

func (e *exportResponse) Write(p []byte) (total int, err error) {
	const chunkBytes = 256 << 10
	e.ticket.Release()
	for chunk := range slices.Chunk(p, chunkBytes) {
		e.handler.update(e.job, func(s *protocol.ExportStatus) {
			s.Bytes += int64(len(chunk))
			if !e.started {
				e.started = true
				e.response.Header().Set("Content-Type", e.contentType)
				e.response.Header().Set("Content-Disposition", `attachment; filename="`+s.Name+`"`)
				e.response.Header().Set("X-Accel-Buffering", "no") // nginx would store the whole file on its disk
			}
		})

		// The deadline covers only the write: over HTTP/2 it would also expire while the next document is prepared.
		_ = e.controller.SetWriteDeadline(time.Now().Add(bodyIdleTimeout))
		n, err := e.response.Write(chunk)
		_ = e.controller.SetWriteDeadline(time.Time{})

		total += n
		if err != nil {
			e.isBroken = true
			return total, err
		}

		e.sum.Write(chunk)
	}

	return total, nil
}
