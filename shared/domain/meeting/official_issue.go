package meeting

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// Commands that sign and issue an approved document. Like SubmitOfficial, they come from HTTP handlers.
type (
	// SignOfficial appends a revision whose new signatures the server has verified. It is refused with
	// ChangedSinceRead unless PreviousHash is the hash of the version's latest file and, for a seal, Number is the
	// version's number. A secretary may add signatures in any role, for example from an uploaded file. A signer may add
	// only their own.
	SignOfficial struct {
		OfficialRef
		Version      int
		PreviousHash string
		File         official.File
		Signatures   []official.Signature
		Number       official.Number
	}
	// AttachOfficialScan attaches the scan of the signed paper, which has the version's number, or the file of the document system.
	// To a version that was issued with a scan, it attaches the one that is to replace it; the issued scan itself takes that back.
	AttachOfficialScan struct {
		OfficialRef
		Version int
		File    official.File
	}
	// ReplaceOfficialScan issues the version's NextScan, whose hash is Hash, or withdraws its scan if Hash is "". It needs a reason.
	ReplaceOfficialScan struct {
		OfficialRef
		Version      int
		Hash, Reason string
		Mail         bool
	}
	// ImportOfficial takes the document's own text, whose hash is Hash, as the file that the province's document system has issued. It
	// applies to notices and added documents.
	ImportOfficial struct {
		OfficialRef
		Version int
		Hash    string
		Issuing org.Issuing
	}
	// NumberOfficial gives an approved version a number that the server has found free in the register. The date must
	// be between State.EarliestOfficialDate and today. A number can be changed until the version is sealed or issued.
	NumberOfficial struct {
		OfficialRef
		Version int
		Number  official.Number
	}
	// IssueOfficial issues a version that is completely signed or scanned. Hash is that of its latest file. A
	// TextDigest, if set, is that of the current text, and must equal the approved one (ChangedSinceRead). Issuing the invitation
	// publishes a meeting that is a draft.
	IssueOfficial struct {
		OfficialRef
		Version          int
		Hash, TextDigest string
		Mail             bool
		// IsScanInDoubt means that the server could not confirm that the scan has the approved text. It then needs a Reason.
		IsScanInDoubt bool
		Reason        string
	}
	// ExtendOfficial sets the extension of a version that was issued with digital signatures. It is refused with
	// ChangedSinceRead unless PreviousHash is the hash of the version's archival file. Chairs may send it too, because they
	// may archive a meeting.
	ExtendOfficial struct {
		OfficialRef
		Version      int
		PreviousHash string
		File         official.File
		Timestamp    time.Time
		Complete     bool
	}
)

// Kind implements Command or Body.
func (SignOfficial) Kind() string        { return "official.sign" }
func (AttachOfficialScan) Kind() string  { return "official.attach_scan" }
func (ReplaceOfficialScan) Kind() string { return "official.replace_scan" }
func (ImportOfficial) Kind() string      { return "official.import" }
func (NumberOfficial) Kind() string      { return "official.number" }
func (IssueOfficial) Kind() string       { return "official.issue" }
func (ExtendOfficial) Kind() string      { return "official.extend" }

var (
	_ = canServe && declare(command[SignOfficial]{purposes: meetingsAndPolls, byServer: (*decision).signOfficialOrAnswer})
	_ = canServe && declare(command[AttachOfficialScan]{purposes: meetingsAndPolls, byServer: decideOfficial[AttachOfficialScan]})
	_ = canServe && declare(command[ReplaceOfficialScan]{purposes: meetingsAndPolls, byServer: decideOfficial[ReplaceOfficialScan]})
	_ = canServe && declare(command[ImportOfficial]{purposes: meetingsAndPolls, byServer: decideOfficial[ImportOfficial]})
	_ = canServe && declare(command[NumberOfficial]{purposes: meetingsAndPolls, byServer: decideOfficial[NumberOfficial]})
	_ = canServe && declare(command[IssueOfficial]{purposes: meetingsAndPolls, byServer: decideOfficial[IssueOfficial]})
	_ = canServe && declare(command[ExtendOfficial]{purposes: meetingsAndPolls, byServer: decideOfficial[ExtendOfficial]})
)

func (c ExtendOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c SignOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c AttachOfficialScan) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c ReplaceOfficialScan) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c ImportOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c NumberOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c IssueOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (AttachOfficialScan) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (ReplaceOfficialScan) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (ImportOfficial) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (NumberOfficial) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (IssueOfficial) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (ExtendOfficial) isAllowedFor(w official.Viewer) bool { return w.IsSecretary || w.IsChair }

func (SignOfficial) isAllowedFor(w official.Viewer) bool { return w.Person != "" }

func (c SignOfficial) decide(o officialDecision) error {
	isOthers := func(s official.Signature) bool { return !o.viewer.IsSigner(o.version, s.Role) }
	switch {
	case !o.viewer.IsSecretary && slices.ContainsFunc(c.Signatures, isOthers):
		return newRefusal(NotAllowed, c.Kind())
	case slices.ContainsFunc(o.version.Revisions, func(r official.Revision) bool { return r.File == c.File }):
		return nil
	case o.version.State != official.Approved:
		return o.badState()
	case o.version.InDocumentSystem:
		return newRefusal(BadState, "document_system")
	case c.PreviousHash != o.version.LatestFile().Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case len(c.Signatures) == 0 || c.File.Bytes <= o.version.LatestFile().Bytes:
		return newRefusal(Invalid, "signatures")
	}

	if err := cmp.Or(o.checkDigitalSigners(c.Signatures), checkOfficialFile(c.File), o.checkNotErased(c.File)); err != nil {
		return err
	}

	missing := o.version.MissingSignatures(c.Type)
	signatures := slices.Clone(c.Signatures)
	for n, s := range signatures {
		switch seals := s.Role == official.Seal; {
		case !slices.Contains(missing, s.Role), seals && len(missing) > 1:
			return newRefusal(BadState, "role")
		case seals && o.version.Number.Serial == 0:
			return newRefusal(BadState, "number")
		case seals && c.Number != o.version.Number:
			return newRefusal(ChangedSinceRead, "number")
		}

		missing = slices.DeleteFunc(missing, func(r official.SignerRole) bool { return r == s.Role })
		signatures[n].Name = cleanSignerName(s.Name)
		signatures[n].Issuer = cleanSignerName(s.Issuer)
	}

	o.record(official.VersionSigned{Target: o.target, File: c.File, Signatures: signatures})
	return nil
}

// cleanSignerName shortens a long name instead of refusing it, because the signer cannot change the certificate.
func cleanSignerName(name string) string {
	out, _ := text.CleanLine(text.Truncate(name, roster.MaxName), 0, MaxTitle)
	return out
}

func (c AttachOfficialScan) decide(o officialDecision) error {
	switch {
	case o.version.WasIssued():
		return o.attachNextScan(c.File)
	case c.File.Hash != "" && c.File == o.version.Scan:
		return nil
	case o.version.State != official.Approved, o.version.IsImported:
		return o.badState()
	case c.Type.IsNumbered() && o.version.Number.Serial == 0 && !o.version.InDocumentSystem:
		return newRefusal(BadState, "number")
	case o.state.hasOfficialFile(c.File) && (o.version.Scan.Hash == "" || o.state.countUnissuedWithScan(c.File) == 0):
		return newRefusal(Invalid, "scan") // it is not a scan, or it shows another version or document
	}

	if err := cmp.Or(checkOfficialFile(c.File), o.checkNotErased(c.File)); err != nil {
		return err
	}

	o.record(official.VersionScanned{Target: o.target, File: c.File})
	return nil
}

// attachNextScan accepts the scan of another document, because two may have been issued with each other's.
func (o officialDecision) attachNextScan(file official.File) error {
	v := o.version
	keepsScan := file.Hash != "" && file == v.Scan
	switch {
	case keepsScan && v.NextScan.Hash == "", file.Hash != "" && file == v.NextScan:
		return nil
	case keepsScan:
		o.record(official.VersionScanned{Target: o.target})
		return nil
	case !v.HasReplaceableScan():
		return o.badState()
	case slices.Contains(v.Files(), file):
		return newRefusal(Invalid, "scan")
	case hasLastScan(v):
		return newRefusal(TooMany, "scans")
	}

	if err := cmp.Or(checkOfficialFile(file), o.checkNotErased(file)); err != nil {
		return err
	}

	o.record(official.VersionScanned{Target: o.target, File: file})
	return nil
}

// hasLastScan is false while the scan is withdrawn, so that no version is left without one.
func hasLastScan(v official.Version) bool {
	return len(v.ScanChanges) >= official.MaxScanChanges && !v.IsScanWithdrawn()
}

func (c ReplaceOfficialScan) decide(o officialDecision) error {
	v := o.version
	replaced := official.ScanReplaced{Target: o.target, Mail: c.Mail}
	if c.Hash != "" {
		replaced.File = v.NextScan
	}

	switch {
	case !v.HasReplaceableScan(), v.IsImported && c.Hash == "":
		return o.badState()
	case c.Hash == v.Scan.Hash:
		return nil
	case c.Hash != replaced.File.Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case hasLastScan(v):
		return newRefusal(TooMany, "scans")
	}

	if err := o.checkNotErased(replaced.File); err != nil {
		return err
	}

	return o.recordWithReason(replaced, official.ScanReason, c.Reason, false)
}

// usesDocumentSystem reports whether a version with this issuer is signed and numbered in the province's document system.
func (o officialDecision) usesDocumentSystem(i org.Issuing) bool {
	return o.ref.Type.IsNumbered() && o.actor.Roster.Org.Units[i.Issuer].Letterhead.UsesDocumentSystem
}

// IsImportable reports whether a document of this kind may have been written in the province's document system. The others state
// what the meeting's record says.
func (r OfficialRef) IsImportable() bool { return r.Type == official.Notice || r.IsAdded() }

func (c ImportOfficial) decide(o officialDecision) error {
	c.Issuing.Signer = "" // the file says who has signed
	c.Issuing.Capacity = nil
	issuing, err := o.checkIssuing(c.Issuing)
	source := o.document.Settings.Source
	switch {
	case o.version.IsImported && o.version.File.Hash == c.Hash:
		return nil
	case o.version.IsFrozen(), !c.IsImportable():
		return o.badState()
	case !o.state.AcceptsOfficialSubmission(o.ref):
		return newRefusal(BadState, string(o.state.Phase))
	case err != nil:
		return err
	case !o.usesDocumentSystem(issuing):
		return newRefusal(BadState, "document_system")
	case c.Hash == "" || c.Hash != source.Hash:
		return newRefusal(ChangedSinceRead, "hash")
	}

	if err := o.checkNotErased(source); err != nil {
		return err
	}

	o.record(official.VersionImported{Target: o.target, File: source, Issuing: issuing, IssuerName: o.issuerName(issuing)})
	return nil
}

// hasOfficialFile reports whether any version of any of the meeting's documents has the file.
func (s State) hasOfficialFile(file official.File) bool {
	return slices.ContainsFunc(s.RecordedOfficialRefs(), func(ref OfficialRef) bool {
		return slices.ContainsFunc(s.OfficialDocument(ref).Versions, func(v official.Version) bool {
			return slices.Contains(v.Files(), file)
		})
	})
}

// countUnissuedWithScan counts the approved documents that have a scan. Two may share one while swapped scans are being
// replaced, but neither can then be issued.
func (s State) countUnissuedWithScan(scan official.File) (n int) {
	for _, ref := range s.RecordedOfficialRefs() {
		if v := s.OfficialDocument(ref).Latest(); v.State == official.Approved && scan.Hash != "" && v.Scan == scan {
			n++
		}
	}
	return n
}

// EarliestOfficialDate returns the time whose day is the first that an approved version may bear: that of its approval.
// A resolution or a vote's protocol may bear the day of the vote although it is signed later, unless it corrects an issued one.
// An imported version was approved elsewhere, on any day since the meeting began; an added one also before that.
func (s State) EarliestOfficialDate(ref OfficialRef, v official.Version) time.Time {
	switch {
	case v.IsImported && ref.IsAdded():
		return v.Approved.At.AddDate(-1, 0, 0)
	case v.IsImported && len(s.Sittings) > 0:
		return s.Sittings[0].Started
	}

	item, id, _ := ref.Vote()
	vote, ok := s.Contents[item].FindVote(id)
	if deciding := s.Contents[item].MatterOf(vote).Deciding; ref.Type == official.Resolution && len(deciding) > 0 {
		vote = deciding[len(deciding)-1]
	}

	approvedAt := cmp.Or(v.OnPaper.At, v.Approved.At)
	replacesIssued := slices.ContainsFunc(s.OfficialDocument(ref).Versions, official.Version.WasIssued)
	if !ok || replacesIssued || vote.Closed.IsZero() || vote.Closed.After(approvedAt) {
		return approvedAt
	}

	return vote.Closed
}

func (c NumberOfficial) decide(o officialDecision) error {
	dateOf := func(t time.Time) string { return t.In(workday.VietnamTimeZone).Format(time.DateOnly) }
	symbolYear := official.YearOfSymbol(o.version.Issuing.Symbol)
	switch {
	case !c.Type.IsNumbered():
		return newRefusal(Invalid, "type")
	case c.Number.Serial < 1 || c.Number.Serial > official.MaxSerial:
		return newRefusal(Invalid, "serial")
	case c.Number == o.version.Number:
		return nil
	case o.version.State != official.Approved:
		return o.badState()
	case o.version.HasSignature(official.Seal):
		return newRefusal(BadState, "sealed")
	case c.Number.Day().IsZero() || !isPlausibleTime(c.Number.Day()):
		return newRefusal(Invalid, "date")
	case !o.actor.IsClockInDoubt &&
		(c.Number.Date < dateOf(o.state.EarliestOfficialDate(o.ref, o.version)) || c.Number.Date > dateOf(o.now)):
		return newRefusal(Invalid, "date")
	case symbolYear != 0 && symbolYear != c.Number.Day().Year():
		return newRefusal(Invalid, "year")
	}

	numbered := o.version
	numbered.Number = c.Number
	if err := o.checkSigners(numbered); err != nil {
		return err
	}

	o.record(official.VersionNumbered{Target: o.target, Number: c.Number})
	return nil
}

func (c IssueOfficial) decide(o officialDecision) error {
	switch {
	case c.Hash != o.version.LatestFile().Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case o.version.WasIssued():
		return nil
	case o.version.State != official.Approved:
		return o.badState()
	case len(o.version.MissingSignatures(c.Type)) > 0:
		return newRefusal(BadState, "signatures")
	case c.Type.IsNumbered() && o.version.Number.Serial == 0:
		return newRefusal(BadState, "number")
	case o.version.NeedsSignedScan():
		return newRefusal(NeedsSignedScan, "scan")
	case o.state.IsApprovalDenied(o.ref, o.target.Version):
		return newRefusal(NeedsReview, "objection")
	case o.state.countUnissuedWithScan(o.version.Scan) > 1:
		return newRefusal(InUse, "scan")
	case c.TextDigest != "" && c.TextDigest != o.version.TextDigest && !o.version.IsImported:
		return newRefusal(ChangedSinceRead, "approved_text")
	}

	if err := o.checkSigners(o.version); err != nil {
		return err
	}

	if o.state.Phase == Draft { // only an invitation can be that far
		if err := o.publishMeeting(Publish{}); err != nil {
			return err
		}
	}

	readers := o.stateAfterEvents().readersIfIssued(OfficialVersion{Ref: o.ref, Version: o.version}, o.actor.Roster, o.now)
	issued := official.VersionIssued{Target: o.target, Hash: c.Hash, Mail: c.Mail, Readers: readers}
	if c.IsScanInDoubt {
		return o.recordWithReason(issued, official.ScanReason, c.Reason, false)
	}

	o.record(issued)
	return nil
}

func (c ExtendOfficial) decide(o officialDecision) error {
	switch {
	case !o.version.WasIssued(), !o.version.IsSignedDigitally():
		return o.badState()
	case c.File.Hash != "" && c.File == o.version.Extension.File:
		return nil
	case c.PreviousHash != o.version.ArchivalFile().Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case c.File.Bytes <= o.version.ArchivalFile().Bytes:
		return newRefusal(Invalid, "file")
	}

	if err := cmp.Or(checkOfficialFile(c.File), o.checkNotErased(c.File)); err != nil {
		return err
	}

	o.record(official.VersionExtended{
		Target:    o.target,
		Extension: official.Extension{File: c.File, Timestamp: c.Timestamp.UTC(), Complete: c.Complete},
	})

	return nil
}
