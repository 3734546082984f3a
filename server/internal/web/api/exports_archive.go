package api

import (
	"context"
	"slices"

	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// archiveKeyPrefix and a meeting's ID name the record of its latest archive package. The record's title is the dossier's number.
const archiveKeyPrefix = "archived/"

// recordArchive remembers a finished archive package. It ignores other exports.
func (h *ExportHandler) recordArchive(ctx context.Context, caller httpx.Caller, request protocol.ExportRequest) {
	if request.Kind != protocol.ExportArchive {
		return
	}
	record := kvstore.File{Name: archiveKeyPrefix + request.Meeting, Title: request.Dossier.Number, By: caller.ID(),
		At: h.Reports.Registry.Now(), Data: []byte{}}
	if err := h.Reports.KV.Put(context.WithoutCancel(ctx), record); err != nil { // the caller has the file in any case
		h.Auth.Log.Error("cannot record an archive package", "meeting", request.Meeting, "err", err)
	}
}

// serveArchiveStatus describes the latest archive package of a meeting. See [X10].
func (h *ExportHandler) serveArchiveStatus(r httpx.Request) (out protocol.ArchiveStatus, err error) {
	state, err := h.Reports.loadMeetingForSecretaryOrChair(r)
	if err != nil {
		return out, err
	}
	record, ok, err := h.Reports.KV.Open(r.Context(), archiveKeyPrefix+r.PathValue("meeting"))
	if err != nil || !ok {
		return out, err
	}
	out = protocol.ArchiveStatus{At: record.At, Number: record.Title}
	out.By = h.Reports.Registry.Roster().State().People[roster.PersonID(record.By)].Name
	out.Outdated = slices.ContainsFunc(state.ReadableOfficialVersions(r.Caller.Person.ID),
		func(v meeting.OfficialVersion) bool { return v.Issued.At.After(record.At) })
	return out, nil
}
