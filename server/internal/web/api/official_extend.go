package api

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net/http"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// timestampOfficial adds validation data and a document timestamp to an issued version. See [O19].
func (h *OfficialHandler) timestampOfficial(r httpx.Request, o officialRequest, body protocol.OfficialFile) error {
	version, _ := o.document.Version(body.Version)
	if url, err := h.Documents.Trust().TimestampServer(r.Context()); err != nil || url == "" {
		return timestampError(errors.Join(err, trust.ErrNoTimestampServer))
	}

	httpx.SetDeadlines(r.Writer, exportTimeout, 0)
	ticket, err := h.Admission.Enter(r.Context(), admission.Rewrite, r.Caller.ID())
	if err != nil {
		return err
	}
	defer ticket.Close()

	v := meeting.OfficialVersion{Ref: o.ref, Version: version}
	_, result, err := h.extendOfficial(r.Context(), h.newExtender(ticket), o.meetingID, o.viewer.Person, v)
	if err == nil && result.TimestampErr != nil {
		return timestampError(result.TimestampErr)
	}
	if err == nil && result.LacksValidationData {
		return httpx.NewError(http.StatusConflict, protocol.CodeTimestampIncomplete, "")
	}

	return err
}

// keepValidationData extends a version that has just been issued with today's revocation lists. Verifiers judge a timestamped
// signature by a list of its time, and the room will have replaced that when the meeting is archived.
func (h *OfficialHandler) keepValidationData(r httpx.Request, o officialRequest, number int) {
	version, _ := o.document.Version(number)
	if !version.HasTimestampedSignature() {
		return
	}

	x := h.newExtender(nil)
	v := meeting.OfficialVersion{Ref: o.ref, Version: version}
	x.Offline = true

	if _, _, err := h.extendOfficial(context.WithoutCancel(r.Context()), x, o.meetingID, o.viewer.Person, v); err != nil {
		slog.Error("cannot add validation data to an issued document", "meeting", o.meetingID, "err", err)
	}
}

func timestampError(err error) error {
	switch {
	case errors.Is(err, trust.ErrNoTimestampServer):
		return httpx.NewError(http.StatusConflict, protocol.CodeTimestampServerMissing, "")
	case errors.Is(err, trust.ErrUntrustedAuthority):
		return httpx.NewError(http.StatusConflict, protocol.CodeTimestampUntrusted, "")
	}
	return httpx.NewError(http.StatusConflict, protocol.CodeTimestampFailed, "")
}

// newExtender returns an Extender that holds no slot of the ticket while it waits. An offline one needs no ticket.
func (h *OfficialHandler) newExtender(ticket *admission.Ticket) *signing.Extender {
	return &signing.Extender{Worker: h.Worker, Trust: h.Documents.Trust(), Now: h.Now(), Yield: ticket.Yield}
}

// extendOfficial extends the signatures of an issued version as far as it can, and returns the version's archival file.
func (h *OfficialHandler) extendOfficial(ctx context.Context, x *signing.Extender, meetingID string, by meeting.PersonID,
	v meeting.OfficialVersion,
) (file official.File, result signing.Extension, err error) {
	state, err := h.Registry.Meetings().UnfilteredState(ctx, meetingID)
	if err != nil {
		return file, result, err
	}
	if current, ok := state.OfficialDocument(v.Ref).Version(v.Version.Version); ok { // it may have been extended during the wait for a slot
		v.Version = current
	}

	file = v.ArchivalFile()
	cmd := meeting.ExtendOfficial{
		OfficialRef:  v.Ref,
		Version:      v.Version.Version,
		PreviousHash: file.Hash,
		File:         placeholderFile,
	}
	if _, err := meeting.Decide(state, meeting.Actor{Person: by, IsServer: true}, cmd, h.Registry.Now()); err != nil {
		return file, result, err
	}
	if h.Registry.Confidential().IsConfidential(file.Hash) { // a longer copy has no rules until it is recorded
		return file, result, &meeting.Refusal{Code: meeting.ConfidentialElsewhere, What: "document"}
	}

	signatures, err := h.Documents.Signatures(ctx, file.Hash)
	if err != nil {
		return file, result, err
	}

	old := signing.Extension{Timestamp: v.Extension.Timestamp, Complete: v.Extension.Complete}
	if old.File, err = h.readFile(ctx, file.Hash); err != nil {
		return file, result, err
	}
	if result, err = x.Extend(ctx, old, signatures); err != nil || len(result.File) == len(old.File) {
		return file, result, err
	}

	stored, err := h.Documents.Upload(ctx, "extended.pdf", bytes.NewReader(result.File))
	if err != nil {
		return file, result, err
	}

	cmd.File = official.File{Hash: stored.Hash, Pages: stored.Info.PageCount(), Bytes: stored.SizeBytes}
	cmd.Timestamp = result.Timestamp
	cmd.Complete = result.Complete
	return cmd.File, result, h.Registry.ExecuteTrusted(ctx, meetingID, by, cmd)
}
