package meeting

import (
	"encoding/json"
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// officialDecision is a decision about one version of an official document.
type officialDecision struct {
	*decision
	ref      OfficialRef
	target   official.Target
	viewer   official.Viewer
	document official.Document
	// version is the zero Version if it does not exist.
	version official.Version
}

// officialCommand is a command on a version of an official document.
type officialCommand interface {
	Command
	officialTarget() (OfficialRef, int)
	isAllowedFor(official.Viewer) bool
	decide(officialDecision) error
}

func (c RequestOfficialComments) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }
func (c CommentOnOfficial) officialTarget() (OfficialRef, int)       { return c.OfficialRef, c.Version }
func (c ReturnOfficial) officialTarget() (OfficialRef, int)          { return c.OfficialRef, c.Version }
func (c CorrectOfficial) officialTarget() (OfficialRef, int)         { return c.OfficialRef, c.Version }
func (c SubmitOfficial) officialTarget() (OfficialRef, int)          { return c.OfficialRef, c.Version }
func (c ApproveOfficial) officialTarget() (OfficialRef, int)         { return c.OfficialRef, c.Version }
func (c SignOfficial) officialTarget() (OfficialRef, int)            { return c.OfficialRef, c.Version }
func (c AttachOfficialScan) officialTarget() (OfficialRef, int)      { return c.OfficialRef, c.Version }
func (c NumberOfficial) officialTarget() (OfficialRef, int)          { return c.OfficialRef, c.Version }
func (c IssueOfficial) officialTarget() (OfficialRef, int)           { return c.OfficialRef, c.Version }

// A secretary who acts for the chair during a sitting may not approve, return or sign for the chair.

func (RequestOfficialComments) isAllowedFor(w official.Viewer) bool {
	return w.IsSecretary || w.IsChair
}
func (CommentOnOfficial) isAllowedFor(w official.Viewer) bool  { return w.IsMember }
func (ReturnOfficial) isAllowedFor(w official.Viewer) bool     { return w.IsChair }
func (CorrectOfficial) isAllowedFor(w official.Viewer) bool    { return w.IsSecretary }
func (SubmitOfficial) isAllowedFor(w official.Viewer) bool     { return w.IsSecretary }
func (ApproveOfficial) isAllowedFor(w official.Viewer) bool    { return w.IsChair }
func (AttachOfficialScan) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }
func (NumberOfficial) isAllowedFor(w official.Viewer) bool     { return w.IsSecretary }
func (IssueOfficial) isAllowedFor(w official.Viewer) bool      { return w.IsSecretary }

func (c SignOfficial) isAllowedFor(w official.Viewer) bool {
	return w.IsSecretary || w.IsChair && !slices.ContainsFunc(c.Signatures, func(s official.Signature) bool { return s.Role != official.ChairSigner })
}

func (d *decision) decideOfficialCommand(c officialCommand) error {
	ref, number := c.officialTarget()
	o := officialDecision{decision: d, ref: ref, target: official.Target{Type: ref.Type, Version: number},
		viewer: d.state.OfficialViewer(d.actor.Person, ref), document: d.state.OfficialDocument(ref)}
	o.version, _ = o.document.Version(number)
	switch {
	case !d.state.MaySeeMeeting(d.actor.Person):
		return newRefusal(NotFound, "meeting")
	case !slices.Contains(d.state.OfficialRefs(), ref), ref.Item != "" && !d.state.MaySeeItem(d.actor.Person, ref.Item):
		return newRefusal(NotFound, "paper")
	case !c.isAllowedFor(o.viewer):
		return newRefusal(NotAllowed, c.Kind())
	case d.state.IsCancelled(): // commands from HTTP handlers do not pass checkPreconditions
		return newRefusal(BadState, "cancelled")
	}
	if _, submits := c.(SubmitOfficial); o.version.Version == 0 && (!submits || number != 1) {
		return newRefusal(NotFound, "version")
	}
	return c.decide(o)
}

func (o officialDecision) record(e official.Event) { o.emit(o.ref.Item, e) }

func (o officialDecision) badState() error { return newRefusal(BadState, string(o.version.State)) }

func (c SubmitOfficial) decide(o officialDecision) error {
	unchanged := o.version.TextDigest == c.TextDigest
	symbol, err := cleanLine("symbol", c.Symbol, 0, official.MaxSymbol)
	hasChair := o.state.firstByPrecedence(func(p Participant) bool { return o.state.OfficialViewer(p.Person, o.ref).IsChair }) != ""
	switch {
	case o.version.IsFrozen() && unchanged:
		return nil // a late retry
	case o.version.IsFrozen():
		return o.badState()
	case !o.state.AcceptsOfficialSubmission(c.Type):
		return newRefusal(BadState, string(o.state.Phase))
	case !hasChair:
		return newRefusal(NoChair, "audience")
	case err != nil:
		return err
	case !validHash(c.TextDigest):
		return newRefusal(Invalid, "digest")
	}
	if err := checkOfficialFile(c.File); err != nil {
		return err
	}
	if o.version.State != official.Submitted || !unchanged {
		signers := official.Signers{Secretary: cleanSignerName(c.Signers.Secretary), Chair: cleanSignerName(c.Signers.Chair)}
		o.record(official.VersionSubmitted{Target: o.target, File: c.File, TextDigest: c.TextDigest, Symbol: symbol, Anchors: c.Anchors, Signers: signers})
	}
	if c.Until.IsZero() {
		return nil
	}
	return o.requestComments(c.Until)
}

func checkOfficialFile(f official.File) error {
	_, err := checkFile(f.Hash, "file", f.Pages, f.Bytes)
	return err
}

func (c RequestOfficialComments) decide(o officialDecision) error {
	if o.version.State != official.Submitted {
		return o.badState()
	}
	return o.requestComments(c.Until)
}

func (o officialDecision) requestComments(until time.Time) error {
	until = until.UTC().Truncate(time.Millisecond)
	switch {
	case !until.IsZero() && until.Equal(o.version.CommentsUntil):
		return nil
	case !until.After(o.now) || until.Sub(o.now) > official.MaxCommentPeriod:
		return newRefusal(Invalid, "until")
	}
	o.record(official.CommentsRequested{Target: o.target, Until: until})
	return nil
}

func (c CommentOnOfficial) decide(o officialDecision) error {
	body, ok := text.CleanParagraphs(c.Text, 1, official.MaxRemarkText)
	isRetry := slices.ContainsFunc(o.state.Secretariat[c.Item].Remarks, func(r official.Remark) bool {
		return r.Target == o.target && r.By == o.actor.Person && r.ID == c.ID
	})
	switch {
	case !text.ValidID(c.ID):
		return newRefusal(Invalid, "id")
	case !ok:
		return newRefusal(Invalid, "text")
	case isRetry:
		return nil
	case !o.version.AcceptsComments(o.now):
		return newRefusal(BadState, "comments")
	case len(o.version.Commenters)-len(without(o.version.Commenters, o.actor.Person)) >= official.MaxCommentsPerPerson:
		return newRefusal(TooMany, "comments")
	}
	o.record(official.Commented{Target: o.target})
	// Comments must leave space for the reasons, which other steps require.
	return o.addRemark(official.RemarkAdded{Target: o.target, ID: c.ID, Purpose: official.Comment, Text: body}, official.MaxRemarksSize/2)
}

func (o officialDecision) addRemark(r official.RemarkAdded, maxSize int) error {
	all := append(slices.Clip(o.state.Secretariat[o.ref.Item].Remarks), official.Remark{RemarkAdded: r, Action: official.Action{By: o.actor.Person, At: o.now}})
	if encoded, err := json.Marshal(all); err != nil || len(encoded) > maxSize {
		return newRefusal(TooMany, "remarks")
	}
	o.emitToSecretariatStream(o.ref.Item, r)
	return nil
}

// recordWithReason records an event together with its mandatory reason.
func (o officialDecision) recordWithReason(e official.Event, purpose official.RemarkPurpose, reason string) error {
	body, ok := text.CleanParagraphs(reason, 0, official.MaxRemarkText)
	switch {
	case !ok:
		return newRefusal(Invalid, "reason")
	case body == "":
		return newRefusal(NeedsReason, "reason")
	}
	o.record(e)
	return o.addRemark(official.RemarkAdded{Target: o.target, Purpose: purpose, Text: body}, official.MaxRemarksSize)
}

func (c ReturnOfficial) decide(o officialDecision) error {
	switch {
	case c.Hash != o.version.File.Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case !o.version.Returned.At.IsZero():
		return nil
	case o.version.State != official.Submitted:
		return o.badState()
	}
	return o.recordWithReason(official.VersionReturned{Target: o.target}, official.ReturnReason, c.Reason)
}

func (c CorrectOfficial) decide(o officialDecision) error {
	switch {
	case c.Version < len(o.document.Versions):
		return nil // already corrected
	case !o.version.IsFrozen():
		return o.badState()
	case !o.state.AcceptsOfficialSubmission(c.Type):
		return newRefusal(BadState, string(o.state.Phase))
	case c.Version >= official.MaxVersions:
		return newRefusal(TooMany, "versions")
	}
	o.target.Version++
	return o.recordWithReason(official.CorrectionStarted{Target: o.target}, official.CorrectionReason, c.Reason)
}

func (c ApproveOfficial) decide(o officialDecision) error {
	switch {
	case c.Hash != o.version.File.Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case o.version.IsFrozen():
		return nil
	case o.version.State != official.Submitted:
		return o.badState()
	case c.TextDigest != o.version.TextDigest:
		return newRefusal(ChangedSinceRead, "text")
	}
	o.record(official.VersionApproved{Target: o.target, Hash: c.Hash})
	return nil
}

func (c SignOfficial) decide(o officialDecision) error {
	switch {
	case slices.ContainsFunc(o.version.Revisions, func(r official.Revision) bool { return r.File == c.File }):
		return nil
	case o.version.State != official.Approved:
		return o.badState()
	case c.PreviousHash != o.version.LatestFile().Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case len(c.Signatures) == 0 || c.File.Bytes <= o.version.LatestFile().Bytes:
		return newRefusal(Invalid, "signatures")
	}
	if err := checkOfficialFile(c.File); err != nil {
		return err
	}
	missing, signatures := o.version.MissingSignatures(c.Type), slices.Clone(c.Signatures)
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
		signatures[n].Name, signatures[n].Issuer = cleanSignerName(s.Name), cleanSignerName(s.Issuer)
	}
	o.record(official.VersionSigned{Target: o.target, File: c.File, Signatures: signatures})
	return nil
}

// cleanSignerName shortens a long name instead of refusing it, because the signer cannot change the certificate.
func cleanSignerName(name string) string {
	runes := []rune(name)
	out, _ := text.CleanLine(string(runes[:min(len(runes), roster.MaxName)]), 0, MaxTitle)
	return out
}

func (c AttachOfficialScan) decide(o officialDecision) error {
	switch {
	case c.File.Hash != "" && c.File == o.version.Scan:
		return nil
	case o.version.State != official.Approved:
		return o.badState()
	case c.Type.IsNumbered() && o.version.Number.Serial == 0:
		return newRefusal(BadState, "number")
	case o.state.hasOfficialFile(c.File):
		return newRefusal(Invalid, "scan") // it is not a scan, or it shows another version or document
	}
	if err := checkOfficialFile(c.File); err != nil {
		return err
	}
	o.record(official.VersionScanned{Target: o.target, File: c.File})
	return nil
}

// hasOfficialFile reports whether any version of any of the meeting's documents has the file.
func (s State) hasOfficialFile(file official.File) bool {
	return slices.ContainsFunc(s.OfficialRefs(), func(ref OfficialRef) bool {
		return slices.ContainsFunc(s.OfficialDocument(ref).Versions, func(v official.Version) bool { return slices.Contains(v.Files(), file) })
	})
}

func (c NumberOfficial) decide(o officialDecision) error {
	dateOf := func(t time.Time) string { return t.In(workday.VietnamTimeZone).Format(time.DateOnly) }
	switch {
	case !c.Type.IsNumbered():
		return newRefusal(Invalid, "paper")
	case c.Number.Serial < 1 || c.Number.Serial > official.MaxSerial:
		return newRefusal(Invalid, "serial")
	case c.Number == o.version.Number:
		return nil
	case o.version.State != official.Approved:
		return o.badState()
	case o.version.HasSignature(official.Seal):
		return newRefusal(BadState, "sealed")
	case c.Number.Day().IsZero() || c.Number.Date < dateOf(o.version.Approved.At) || c.Number.Date > dateOf(o.now):
		return newRefusal(Invalid, "date")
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
	case c.TextDigest != "" && c.TextDigest != o.version.TextDigest:
		return newRefusal(ChangedSinceRead, "approved_text")
	}
	o.record(official.VersionIssued{Target: o.target, Hash: c.Hash, Mail: c.Mail})
	return nil
}
