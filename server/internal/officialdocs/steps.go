package officialdocs

import (
	"context"
	"errors"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// Status returns the state of a document, with what the caller needs for their next step. See [O4].
func (s *Service) Status(ctx context.Context, caller meeting.PersonID, id ID) (out protocol.OfficialStatus, err error) {
	o, err := s.open(ctx, caller, id)
	if err != nil {
		return out, err
	}

	now := s.Registry.Now()
	latest := o.document.Latest()

	out = protocol.OfficialStatus{
		Document: o.document,
		Step:     o.state.OfficialStepOn(caller, o.Ref, s.Registry.Roster().State(), now),
		Remarks:  o.state.OfficialRemarks(caller, o.Ref),
		Mail:     o.viewer.IsSecretary && s.canMail(o),
	}
	_, _, out.IsAdopted = o.state.AdoptedText(o.Ref)
	if !o.state.MaySeeMeeting(caller) {
		out.Document = o.document.ReadableBy(o.viewer)
	}

	if o.viewer.IsSecretary {
		if err := s.addFactsForSecretary(ctx, o, now, &out); err != nil {
			return out, err
		}
	}

	if (o.viewer.IsSecretary || o.viewer.IsChair || o.viewer.ApprovesAsSigner) && latest.TextDigest != "" {
		current, err := s.buildText(ctx, o)
		if err != nil {
			return out, err
		}
		out.Outdated = current.differsFrom(latest) || s.hasErasedFile(latest)
		if !out.Outdated {
			out.ChangedFigures = current.changedFigures
		}
	}

	return out, nil
}

func (s *Service) addFactsForSecretary(ctx context.Context, o openedDocument, now time.Time, out *protocol.OfficialStatus) (err error) {
	latest := o.document.Latest()
	if latest.IsFrozen() {
		out.Addressees, err = s.distribution.Addressees(ctx, o.Meeting, o.state, meeting.OfficialVersion{Ref: o.Ref, Version: latest})
	} else {
		err = s.addDraftFacts(ctx, o, out)
	}
	if err != nil {
		return err
	}

	if o.Ref.Type == official.Notice && latest.IsImported && latest.Number.Serial > 0 {
		out.ImportedText = s.importedText(ctx, o, latest)
	}
	if o.Ref.Type.IsNumbered() && !latest.InDocumentSystem {
		s.addSerials(o, now, out)
	}

	return nil
}

// hasErasedFile reports whether the submitted file of a version or its source was erased, so that it must be submitted again.
func (s *Service) hasErasedFile(v official.Version) bool {
	return !s.Gate.Allows(protocol.FileRef{Hash: v.File.Hash}, meeting.FormReference) ||
		!s.Gate.Allows(protocol.FileRef{Hash: v.Source.Hash}, meeting.FormReference)
}

// Configure adds a document, or chooses its text, issuer, signer and recipients. A new text must be a file that the caller has
// uploaded. See [O14].
func (s *Service) Configure(ctx context.Context, caller meeting.PersonID, id ID, body protocol.ConfigureOfficial) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}

	if err := s.checkStatisticsPeriod(o, body.Settings.Statistics); err != nil {
		return err
	}

	source := &body.Settings.Source
	old := o.document.Settings.Source
	switch source.Hash {
	case "":
		*source = official.File{}
	case old.Hash:
		*source = old
	default:
		if *source, err = s.uploadedFile(ctx, caller, source.Hash); err != nil {
			return err
		}
	}

	return s.Registry.ExecuteTrusted(ctx, o.Meeting, caller,
		meeting.ConfigureOfficial{OfficialRef: o.Ref, Version: body.Version, Settings: body.Settings})
}

// Submit renders the current text, stores the file and sends it to the chair. See [O5].
func (s *Service) Submit(ctx context.Context, caller meeting.PersonID, id ID, body protocol.SubmitOfficial) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}

	text, err := s.buildText(ctx, o)
	if err != nil {
		return err
	}
	if text.hasUnreviewedEdits {
		return refuse(protocol.CodeUnreviewedEdits, "text")
	}
	if err := s.checkDeadlines(ctx, o, text); err != nil {
		return err
	}

	latest := o.document.Latest()
	cmd := meeting.SubmitOfficial{
		OfficialRef: o.Ref,
		Version:     body.Version,
		File:        latest.File,
		Anchors:     latest.Anchors,
		TextDigest:  text.digest,
		Issuing:     *text.data.Issuing,
		Source:      text.source,
		Signers:     text.signers(),
		Until:       body.CommentsUntil,
	}

	// After a return, a template or statistics may have changed.
	if text.differsFrom(latest) || latest.State == official.Draft || s.hasErasedFile(latest) {
		// Stored files are never deleted, so do not store one for a command that will be refused.
		trial := cmd
		trial.File = official.File{Hash: text.digest, Pages: 1, Bytes: 1}
		trial.Source = official.File{} // storeFile gives the more exact refusal for an erased one
		actor := meeting.Actor{Person: caller, IsServer: true, Roster: s.Registry.Roster().State()}
		if _, err := meeting.Decide(o.state, actor, trial, s.Registry.Now()); err != nil {
			return err
		}
		if cmd.File, cmd.Anchors, err = s.storeFile(ctx, text); err != nil {
			return err
		}
	}

	return s.Registry.ExecuteTrusted(ctx, o.Meeting, caller, cmd)
}

// Approve freezes the file that the chair has read, unless the text or the facts have changed since. See [O5].
func (s *Service) Approve(ctx context.Context, caller meeting.PersonID, id ID, body protocol.Approval) error {
	o, err := s.openAs(ctx, caller, id, AsApprover)
	if err != nil {
		return err
	}

	return s.approve(ctx, o, meeting.ApproveOfficial{Version: body.Version, Hash: body.Hash, Confirmed: body.Confirmed})
}

// ApproveOnPaper is like Approve for the secretary who enters a chair's approval of the printed file. She must have uploaded the
// scan, if there is one. See [C62].
func (s *Service) ApproveOnPaper(ctx context.Context, caller meeting.PersonID, id ID, body protocol.PaperApproval) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}
	if body.Approver == "" {
		return refuse(meeting.MayNotApprove, "approver")
	}
	if hash := body.Entry.Scan.Hash; hash != "" {
		if _, err := s.uploadedFile(ctx, caller, hash); err != nil {
			return err
		}
	}

	return s.approve(ctx, o, meeting.ApproveOfficial{
		Entered:   meeting.Entered{Entry: body.Entry},
		OnPaperBy: body.Approver,
		Version:   body.Version,
		Hash:      body.Hash,
		Confirmed: body.Confirmed,
	})
}

// Return is meeting.ReturnOfficial for a signer whose device does not get the meeting.
func (s *Service) Return(ctx context.Context, caller meeting.PersonID, id ID, body protocol.ReturnOfficial) error {
	o, err := s.openAs(ctx, caller, id, AsApprover)
	if err != nil {
		return err
	}

	cmd := meeting.ReturnOfficial{OfficialRef: o.Ref, Version: body.Version, Hash: body.Hash, Reason: body.Reason, Marks: body.Marks}
	return s.Registry.ExecuteTrusted(ctx, o.Meeting, caller, cmd)
}

// approve completes the command with the facts about the current text, and executes it.
func (s *Service) approve(ctx context.Context, o openedDocument, cmd meeting.ApproveOfficial) error {
	latest := o.document.Latest()
	if _, _, isAdopted := o.state.AdoptedText(o.Ref); isAdopted && latest.State == official.Submitted && latest.File.Hash == cmd.Hash {
		differences, err := s.Differences(ctx, o.caller, o.ID)
		if err != nil {
			return err
		}
		if _, adopted, _ := o.state.AdoptedText(o.Ref); o.document.Settings.Source.Hash == "" && latest.Source.Hash != adopted.Hash {
			return refuse(meeting.ChangedSinceRead, "text")
		}
		if differences.BlocksApproval {
			return refusalOfOtherText(differences)
		}
		cmd.Differences = differences.CountToConfirm()
	} else if isAdopted && !latest.IsFrozen() {
		return refuse(meeting.ChangedSinceRead, "hash") // the file that is submitted by the time of the command was not compared
	}

	s.editMu.Lock()
	defer s.editMu.Unlock()

	return s.Registry.ExecuteTrustedIfUnchanged(ctx, o.Meeting, o.caller, func() (meeting.Command, error) {
		text, err := s.buildText(ctx, o)
		cmd.OfficialRef = o.Ref
		cmd.TextDigest = text.digest
		cmd.Concluded = text.concludedItems()
		return cmd, err
	})
}

// Number gives an approved version its number and date. See [O6].
func (s *Service) Number(ctx context.Context, caller meeting.PersonID, id ID, body protocol.NumberOfficial) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}

	version, _ := o.document.Version(body.Version)
	if body.LastSerial.Year != 0 && o.viewer.IsSecretary && version.State == official.Approved {
		series := official.SeriesOf(o.Ref.Type, version.Issuing.Issuer, version.Issuing.Symbol)
		if err := s.saveLastSerial(ctx, caller, series, body.LastSerial); err != nil {
			return err
		}
	}
	return s.Registry.Register().NumberOfficial(ctx, o.Meeting, caller,
		meeting.NumberOfficial{OfficialRef: o.Ref, Version: body.Version, Number: official.Number{Serial: body.Serial, Date: body.Date}})
}

// uploadedFile returns a file that the caller has uploaded. Knowing the hash of a file is not enough, because using it in a
// document makes it readable.
func (s *Service) uploadedFile(ctx context.Context, caller meeting.PersonID, hash string) (official.File, error) {
	uploaded, err := s.Documents.UploadedBy(ctx, hash, string(caller))
	if err != nil {
		return official.File{}, err
	}
	if !uploaded {
		return official.File{}, refuse(protocol.CodeNotFound, "hash")
	}
	return s.storedFile(ctx, hash)
}

func (s *Service) storedFile(ctx context.Context, hash string) (official.File, error) {
	pages, bytes, err := s.Documents.Size(ctx, hash)
	return official.File{Hash: hash, Pages: pages, Bytes: bytes}, err
}

// canMail is false for the invitation to a meeting that is over, which may still be issued for the archive.
func (s *Service) canMail(o openedDocument) bool {
	return s.Mail.Enabled() && (o.Ref.Type != official.Invitation || o.state.Phase != meeting.Closed)
}

// Issue issues a signed version and queues its e-mails. It checks the text again, because notes, conclusions and settings can
// change after the approval. See [O8].
func (s *Service) Issue(ctx context.Context, caller meeting.PersonID, id ID, body protocol.IssueOfficial) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}

	isScanInDoubt, err := s.isScanInDoubt(ctx, o, body)
	if err != nil {
		return err
	}

	err = s.Registry.ExecuteTrustedIfUnchanged(ctx, o.Meeting, caller, func() (meeting.Command, error) {
		cmd := meeting.IssueOfficial{
			IsScanInDoubt: isScanInDoubt,
			Reason:        body.Reason,
			OfficialRef:   o.Ref,
			Version:       body.Version,
			Hash:          body.Hash,
			Mail:          s.canMail(o) && !body.NoMail,
		}
		if body.AcceptOutdated {
			return cmd, nil
		}

		text, err := s.buildText(ctx, o)
		cmd.TextDigest = text.digest
		return cmd, err
	})
	if err != nil {
		return err
	}

	if o.Ref.Type == official.Invitation && !body.AcceptOutdated {
		err := errors.Join(s.recordIssuedInvitation(ctx, caller, id.Meeting), s.mailIssuedInvitation(ctx, caller, id.Meeting))
		if err != nil { // the document is issued in any case
			s.Log.Error("cannot record or mail an issued invitation", "meeting", o.Meeting, "err", err)
		}
	}

	s.distribution.QueueIssued(ctx)
	s.keepValidationData(ctx, o, body.Version)
	return nil
}
