package api

import (
	"context"
	"errors"
	"slices"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// archiveKeyPrefix and a meeting's ID name the record of its latest archive package. The record's title is the dossier's
// number, and its value is ExportRequest.Documents.
const archiveKeyPrefix kvstore.Prefix[[]protocol.DossierDocument] = "archived/"

// recordArchive remembers a finished archive package. It ignores other exports.
func (h *ExportHandler) recordArchive(ctx context.Context, caller httpx.Caller, request protocol.ExportRequest) {
	if request.Kind != protocol.ExportArchive {
		return
	}

	// Another person may have confirmed the documents of items that the caller does not see.
	earlier, _ := h.confirmedDocuments(ctx, request.Meeting)
	all := slices.Concat(request.Documents, slices.DeleteFunc(earlier, func(d protocol.DossierDocument) bool {
		return indexOfHash(request.Documents, d.Hash) >= 0
	}))
	confirmed := all[:min(len(all), protocol.MaxDossierDocuments)]

	key := archiveKeyPrefix.Key(request.Meeting)
	metadata := kvstore.Metadata{Title: request.Dossier.Number, By: caller.ID(), At: h.Registry.Now()}
	if err := key.Put(context.WithoutCancel(ctx), h.KV, confirmed, metadata); err != nil { // the caller has the file in any case
		h.Auth.Log.Error("cannot record an archive package", "meeting", request.Meeting, "err", err)
	}
}

// serveArchiveStatus describes the latest archive package of a meeting. See [X10].
func (h *ExportHandler) serveArchiveStatus(r httpx.Request) (out protocol.ArchiveStatus, err error) {
	state, err := h.Registry.Meetings().StateForSecretaryOrChair(r.Context(), r.Caller.Person.ID, r.PathValue("meeting"))
	if err != nil {
		return out, err
	}

	// As a struct{}, the value is not decoded: the status is valid even if the list of documents is unreadable.
	key := kvstore.Key[struct{}](archiveKeyPrefix.Key(r.PathValue("meeting")))
	record, ok, err := key.Record(r.Context(), h.KV)
	if err != nil || !ok {
		return out, err
	}

	out = protocol.ArchiveStatus{At: record.At, Number: record.Title}
	out.By = h.Registry.Roster().State().People[roster.PersonID(record.By)].Name
	out.Outdated = slices.ContainsFunc(state.ReadableOfficialVersions(r.Caller.Person.ID),
		func(v meeting.OfficialVersion) bool { return v.Issued.At.After(record.At) })

	return out, nil
}

// serveArchiveContents lists a meeting's incoming documents with the facts that were last confirmed, or else with those of
// their letterheads. See [X11].
func (h *ExportHandler) serveArchiveContents(r httpx.Request) (out protocol.ArchiveContents, err error) {
	httpx.SetDeadlines(r.Writer, exportTimeout, 0)
	ticket, err := h.Documents.Admission.Enter(r.Context(), admission.ZIPExport, r.Caller.ID())
	if err != nil {
		return out, err
	}
	defer ticket.Close()

	id := r.PathValue("meeting")
	job := h.newJob(r.Caller, protocol.ExportRequest{Kind: protocol.ExportArchive, Meeting: id, Restricted: true}, ticket)
	job.Progress = func(float64) error { return ticket.Yield(r.Context(), nil) }

	if out, err = job.ArchiveContents(r.Context()); err != nil {
		return protocol.ArchiveContents{}, err
	}

	confirmed, err := h.confirmedDocuments(r.Context(), id)
	for i, d := range out.Documents {
		if at := indexOfHash(confirmed, d.Hash); at >= 0 {
			out.Documents[i] = confirmed[at]
			out.Documents[i].Title = d.Title
			out.Documents[i].Version = d.Version
			out.Documents[i].Confirmed = true
		}
	}

	return out, err
}

func (h *ExportHandler) confirmedDocuments(ctx context.Context, meetingID string) (out []protocol.DossierDocument, err error) {
	out, _, err = archiveKeyPrefix.Key(meetingID).Get(context.WithoutCancel(ctx), h.KV)
	if errors.Is(err, kvstore.ErrDecode) {
		return nil, nil // the documents can be confirmed again
	}
	return out, err
}

func indexOfHash(all []protocol.DossierDocument, hash string) int {
	return slices.IndexFunc(all, func(d protocol.DossierDocument) bool { return d.Hash == hash })
}
