package officialdocs

import (
	"bytes"
	"context"
	"errors"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// Timestamp adds validation data and a document timestamp to an issued version. It may take minutes. See [O19].
func (s *Service) Timestamp(ctx context.Context, caller meeting.PersonID, id ID, body protocol.OfficialFile) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}

	version, _ := o.document.Version(body.Version)
	if url, err := s.Documents.Trust().TimestampServer(ctx); err != nil || url == "" {
		return timestampError(errors.Join(err, trust.ErrNoTimestampServer))
	}

	ticket, err := s.Admission.Enter(ctx, admission.Rewrite, string(caller))
	if err != nil {
		return err
	}
	defer ticket.Close()

	v := meeting.OfficialVersion{Ref: o.Ref, Version: version}
	_, result, err := s.Extend(ctx, s.NewExtender(ticket), o.Meeting, o.viewer.Person, v)
	if err == nil && result.TimestampErr != nil {
		return timestampError(result.TimestampErr)
	}
	if err == nil && result.LacksValidationData {
		return refuse(protocol.CodeTimestampIncomplete, "")
	}

	return err
}

// keepValidationData extends a version that has just been issued with today's revocation lists. Verifiers judge a timestamped
// signature by a list of its time, and the room will have replaced that when the meeting is archived.
func (s *Service) keepValidationData(ctx context.Context, o openedDocument, number int) {
	version, _ := o.document.Version(number)
	if !version.HasTimestampedSignature() {
		return
	}

	x := s.NewExtender(nil)
	v := meeting.OfficialVersion{Ref: o.Ref, Version: version}
	x.Offline = true

	if _, _, err := s.Extend(context.WithoutCancel(ctx), x, o.Meeting, o.viewer.Person, v); err != nil {
		s.Log.Error("cannot add validation data to an issued document", "meeting", o.Meeting, "err", err)
	}
}

func timestampError(err error) error {
	switch {
	case errors.Is(err, trust.ErrNoTimestampServer):
		return refuse(protocol.CodeTimestampServerMissing, "")
	case errors.Is(err, trust.ErrUntrustedAuthority):
		return refuse(protocol.CodeTimestampUntrusted, "")
	}
	return refuse(protocol.CodeTimestampFailed, "")
}

// NewExtender returns an Extender that holds no slot of the ticket while it waits. An offline one needs no ticket.
func (s *Service) NewExtender(ticket *admission.Ticket) *signing.Extender {
	return &signing.Extender{Worker: s.Worker, Trust: s.Documents.Trust(), Now: s.Now(), Yield: ticket.Yield}
}

// Extend extends the signatures of an issued version as far as it can, and returns the version's archival file. It
// returns the refusals of meeting.ExtendOfficial for the person by.
func (s *Service) Extend(ctx context.Context, x *signing.Extender, meetingID string, by meeting.PersonID,
	v meeting.OfficialVersion,
) (file official.File, result signing.Extension, err error) {
	state, err := s.Registry.Meetings().UnfilteredState(ctx, meetingID)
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
	if _, err := meeting.Decide(state, meeting.Actor{Person: by, IsServer: true}, cmd, s.Registry.Now()); err != nil {
		return file, result, err
	}

	source, err := s.Gate.OpenOrdinary(ctx, file.Hash)
	if err != nil {
		return file, result, err
	}

	signatures, err := source.Signatures(ctx)
	if err != nil {
		return file, result, err
	}

	old := signing.Extension{Timestamp: v.Extension.Timestamp, Complete: v.Extension.Complete}
	if old.File, err = readAll(ctx, source); err != nil {
		return file, result, err
	}
	if result, err = x.Extend(ctx, old, signatures); err != nil || len(result.File) == len(old.File) {
		return file, result, err
	}

	stored, err := source.StoreDerived(ctx, gate.SignedRevision, "extended.pdf", bytes.NewReader(result.File))
	if err != nil {
		return file, result, err
	}

	cmd.File = official.File{Hash: stored.Hash, Pages: stored.Info.PageCount(), Bytes: stored.SizeBytes}
	cmd.Timestamp = result.Timestamp
	cmd.Complete = result.Complete
	return cmd.File, result, s.Registry.ExecuteTrusted(ctx, meetingID, by, cmd)
}
