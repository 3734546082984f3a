package officialdocs

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/versiondiff"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/faircopy"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/letterhead"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// This file implements rules [O21] and [O22] of the specification: the copies that are signed outside the room, on paper or in the
// province's document system.

// AttachScan attaches the scan of the signed paper, or the file of the document system. The caller must have uploaded it. See [O7].
func (s *Service) AttachScan(ctx context.Context, caller meeting.PersonID, id ID, body protocol.OfficialFile) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}

	version, _ := o.document.Version(body.Version)
	cmd := meeting.AttachOfficialScan{OfficialRef: o.Ref, Version: body.Version, File: version.Scan}
	if body.Hash != version.Scan.Hash {
		if cmd.File, err = s.uploadedFile(ctx, caller, body.Hash); err != nil {
			return err
		}
	}

	return s.Registry.ExecuteTrusted(ctx, o.Meeting, caller, cmd)
}

// ReplaceScan issues the next scan of an issued version, or withdraws its scan, and tells the recipients.
func (s *Service) ReplaceScan(ctx context.Context, caller meeting.PersonID, id ID, body protocol.ScanReplacement) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}

	version, _ := o.document.Version(body.Version)
	wasMailed, err := s.wasMailed(ctx, o, version)
	if err != nil {
		return err
	}

	err = s.Registry.ExecuteTrusted(ctx, o.Meeting, caller, meeting.ReplaceOfficialScan{
		OfficialRef: o.Ref,
		Version:     body.Version,
		Hash:        body.Hash,
		Reason:      body.Reason,
		Mail:        wasMailed,
	})
	if err == nil {
		s.distribution.QueueIssued(ctx)
	}

	return err
}

// wasMailed reports whether an issued version was sent by e-mail. The invitations of [H34] carry an issued invitation too.
func (s *Service) wasMailed(ctx context.Context, o openedDocument, v official.Version) (bool, error) {
	if v.Mail || o.Ref.Type != official.Invitation || !s.Mail.Enabled() {
		return v.Mail, nil
	}

	deliveries, err := s.Mail.Store.Deliveries(ctx, o.Meeting)
	return slices.ContainsFunc(deliveries, func(d sendqueue.Delivery) bool { return !d.At.Before(v.Issued.At) }), err
}

// Import takes a document's own text as the file that the document system has issued. Its letterhead must have the recorded issuer and
// symbol, because the register states them.
func (s *Service) Import(ctx context.Context, caller meeting.PersonID, id ID, body protocol.OfficialFile) error {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return err
	}

	t, err := s.buildText(ctx, o)
	if err != nil {
		return err
	}

	if t.source.Hash != "" {
		own, err := s.readOwnText(ctx, t, t.source.Hash)
		if err != nil {
			return err
		}
		if err := own.CheckHead(); err != nil && !own.isScan {
			return asMeetingRefusal(err)
		}
	}

	cmd := meeting.ImportOfficial{OfficialRef: o.Ref, Version: body.Version, Hash: body.Hash, Issuing: *t.data.Issuing}
	return s.Registry.ExecuteTrusted(ctx, o.Meeting, caller, cmd)
}

// importedText is empty for a file that cannot be read, such as a confidential one.
func (s *Service) importedText(ctx context.Context, o openedDocument, v official.Version) string {
	file, err := s.readText(ctx, s.formOfVersion(o, v), v.File.Hash)
	if err != nil {
		return ""
	}
	return text.Truncate(file.Paragraphs(), protocol.MaxImportedText)
}

// isScanInDoubt reports whether the file that a request issues is a scan that needs a reason.
func (s *Service) isScanInDoubt(ctx context.Context, o openedDocument, body protocol.IssueOfficial) (bool, error) {
	v, _ := o.document.Version(body.Version)
	switch {
	case v.WasIssued():
		return false, nil
	case body.Hash != v.LatestFile().Hash:
		return false, refuse(meeting.ChangedSinceRead, "hash") // it may be attached by the time of the command, and was not compared
	case v.Scan.Hash == "":
		return false, nil
	}

	differences, err := s.differencesOfScan(ctx, o, v, v.Scan.Hash)
	return len(differences.Doubts) > 0, err
}

// differencesOfScan compares a scan with the approved file of a version.
func (s *Service) differencesOfScan(ctx context.Context, o openedDocument, v official.Version, hash string) (protocol.Differences, error) {
	out := protocol.Differences{OldItem: o.Ref.RouteItem(), OldHash: v.File.Hash, Hash: hash}
	if !s.isComparable(v.File.Hash) || !s.isComparable(hash) {
		out.Doubts = []protocol.ScanDoubt{protocol.DoubtUnreadable}
		return out, nil
	}

	form := s.formOfVersion(o, v)
	approved, err := s.readText(ctx, form, v.File.Hash)
	if err != nil {
		return out, err
	}

	scan, err := s.readText(ctx, form, hash)
	if err != nil {
		return out, err
	}

	if !v.IsImported {
		if out.Changes, err = scan.file.ChangesOfFairCopy(ctx, approved.file, faircopy.FormOfScan(approved.Text, scan.Text)); err != nil {
			return out, err
		}
		out.Doubts = doubtsAboutText(out.Changes, v.File.Pages, scan.record.Info.PageCount())
	}

	if !v.InDocumentSystem {
		return out, nil
	}

	return withFactsOfIssuedFile(ctx, out, v, scan)
}

// formOfVersion returns the form that an approved version has, whatever the meeting's record says now.
func (s *Service) formOfVersion(o openedDocument, v official.Version) faircopy.Form {
	form := faircopy.Form{
		Letterhead: s.Registry.Roster().State().Org.Units[v.Issuing.Issuer].Letterhead,
		Kind:       o.Ref.Type.TitleWithKey(o.Ref.Key),
		Symbol:     v.Issuing.Symbol,
		Left:       decree30.Signature{Name: v.Signers.Secretary.Name},
		Right:      decree30.Signature{Name: v.Signers.Chair.Name},
	}
	for _, line := range v.Issuing.Capacity {
		form.Right.Lines = append(form.Right.Lines, line.String())
	}
	return form
}

// doubtsAboutText accepts unreadable pages beyond the number of the approved ones, because scanners add the blank backs.
func doubtsAboutText(c protocol.Changes, approvedPages, scanPages int) []protocol.ScanDoubt {
	isUnexplained := func(c protocol.Change) bool {
		return c.Scope != protocol.ScopeForm && !versiondiff.IsRecognitionError(c)
	}
	switch {
	case c.Provisional:
		return []protocol.ScanDoubt{protocol.DoubtPending}
	case len(c.OldUnread) > 0, len(c.NewUnread) > 0 && scanPages-len(c.NewUnread) < approvedPages:
		return []protocol.ScanDoubt{protocol.DoubtUnreadable}
	case c.Omitted > 0, slices.ContainsFunc(c.Changes, isUnexplained):
		return []protocol.ScanDoubt{protocol.DoubtOtherText}
	}

	return nil
}

// withFactsOfIssuedFile adds the number of a file of the document system, and the doubts about that and its signatures. Without a date in
// its text, it proposes the day of the last signature.
func withFactsOfIssuedFile(
	ctx context.Context,
	d protocol.Differences,
	v official.Version,
	issued analysedFile,
) (protocol.Differences, error) {
	page, err := issued.file.Text(ctx, 1)
	if err != nil {
		return d, err
	}

	signatures, err := issued.file.Signatures(ctx)
	if err != nil {
		return d, err
	}

	origin := letterhead.ReadOrigin(page.PageText(1))
	serial, _, _ := strings.Cut(origin.Number, "/")
	d.Number.Serial, _ = strconv.Atoi(serial)
	d.Number.Date = origin.Date

	stated := official.Number{Serial: cmp.Or(d.Number.Serial, v.Number.Serial), Date: cmp.Or(d.Number.Date, v.Number.Date)}
	hasOtherHead := !issued.isScan && issued.CheckHead() != nil
	if hasOtherHead || (v.Number.Serial > 0 && stated != v.Number) {
		d.Doubts = append(d.Doubts, protocol.DoubtOtherNumber)
	}

	if len(signatures) == 0 {
		d.Doubts = append(d.Doubts, protocol.DoubtUnsigned)
		return d, nil
	}

	isBad := func(s document.Signature) bool {
		return s.State != document.SignatureIntact || (!s.Trusted && !s.RevokedAt.IsZero())
	}
	if slices.ContainsFunc(signatures, isBad) {
		d.Doubts = append(d.Doubts, protocol.DoubtBadSignature)
	}
	if at := signatures[len(signatures)-1].SignedAt; d.Number.Date == "" && !at.IsZero() {
		d.Number.Date = string(org.DateOf(at))
	}

	return d, nil
}

// ApprovedWordFile returns the approved text as a Word file, for the document system. It is not found if the approved file was not made
// from one alone, or if a generated text has changed since.
func (s *Service) ApprovedWordFile(ctx context.Context, caller meeting.PersonID, id ID) (File, error) {
	o, err := s.openAs(ctx, caller, id, AsSecretary)
	if err != nil {
		return File{}, err
	}

	v := o.document.Latest()
	if !v.IsFrozen() || v.IsImported {
		return File{}, errNotFound
	}

	name := strings.TrimSuffix(protocol.OfficialFileName(o.state, meeting.OfficialVersion{Ref: o.Ref, Version: v}), "pdf") + "docx"
	if v.Source.Hash != "" || o.document.Settings.UseTemplate {
		return s.originalWordFile(ctx, v.File.Hash, name)
	}

	t, err := s.buildText(ctx, o)
	if err != nil {
		return File{}, err
	}
	if t.digest != v.TextDigest || o.document.Settings.Statistics != (org.Period{}) {
		return File{}, errNoWordFile
	}

	return File{Name: name, Write: t.DOCX, IsLarge: true}, nil
}

var errNoWordFile = refuse(protocol.CodeNoWordFile, "")

func (s *Service) originalWordFile(ctx context.Context, hash, name string) (File, error) {
	file, err := s.Gate.OpenOrdinary(ctx, hash)
	if err != nil {
		return File{}, err
	}

	content, _, err := s.readWordFile(ctx, file)
	if _, isRefused := errors.AsType[*document.Refusal](err); isRefused {
		return File{}, errNoWordFile
	}

	return File{Name: name, Write: func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}}, err
}
