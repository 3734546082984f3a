package meeting

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// Commands on official documents that clients send. They are accepted even after the meeting is closed. Version is the
// version that the sender saw.
type (
	// RequestOfficialComments asks the members to comment on a submitted version, or moves the deadline. A secretary
	// or a chair may send it.
	RequestOfficialComments struct {
		OfficialRef
		Version int       `json:"version"`
		Until   time.Time `json:"until"`
	}
	// CommentOnOfficial adds a comment before the deadline. The client chooses the ID.
	CommentOnOfficial struct {
		OfficialRef
		Version int    `json:"version"`
		ID      string `json:"id"`
		Text    string `json:"text"`
	}
	// ReturnOfficial is a chair's refusal to approve the submitted file with the given hash.
	ReturnOfficial struct {
		OfficialRef
		Version int    `json:"version"`
		Hash    string `json:"hash"`
		Reason  string `json:"reason"` // may be empty if there are marks
		// Marks are the chair's annotations on the file. The chair repeats the command with those that do not fit in one message.
		Marks []ink.Stroke `json:"marks,omitempty"`
	}
	// CorrectOfficial starts a new version after an approved or issued one. A secretary may send it. An issued version
	// stays in force until the new one is issued.
	CorrectOfficial struct {
		OfficialRef
		Version int    `json:"version"`
		Reason  string `json:"reason"`
	}
)

// Commands on official documents that state facts which only the server knows. An HTTP handler gives them with an
// Actor that has IsServer set and names the caller, whose permissions apply.
type (
	// SubmitOfficial sends a file that the server has rendered to the chair. Until, if set, also asks for comments.
	SubmitOfficial struct {
		OfficialRef
		Version    int
		File       official.File
		TextDigest string
		Issuing    org.Issuing
		Source     official.File
		Anchors    official.Anchors
		Signers    official.Signers
		Until      time.Time
	}
	// ApproveOfficial approves the file with the given hash. TextDigest is the digest of the document's current text.
	// If either differs from what was submitted, the command is refused with ChangedSinceRead.
	ApproveOfficial struct {
		Entered
		OfficialRef
		// OnPaperBy is the chair who has approved the printed file, if a secretary enters that.
		OnPaperBy        PersonID
		Version          int
		Hash, TextDigest string
		// Concluded lists the items whose current conclusion the file prints in full. These conclusions are approved with it.
		Concluded []ItemID
		// Differences is how many differences from the adopted text need a confirmation. It must equal Confirmed (NeedsConfirmation).
		Differences, Confirmed int
	}
)

// Kind implements Command or Body.
func (RequestOfficialComments) Kind() string { return "official.request_comments" }
func (CommentOnOfficial) Kind() string       { return "official.comment" }
func (ReturnOfficial) Kind() string          { return "official.return" }
func (CorrectOfficial) Kind() string         { return "official.correct" }
func (SubmitOfficial) Kind() string          { return "official.submit" }
func (ApproveOfficial) Kind() string         { return "official.approve" }

var (
	_ = declare(officialCommandOfClients[RequestOfficialComments]())
	_ = declare(officialCommandOfClients[CommentOnOfficial]())
	_ = declare(officialCommandOfClients[ReturnOfficial]())
	_ = declare(officialCommandOfClients[CorrectOfficial]())
	_ = canServe && declare(command[SubmitOfficial]{purposes: meetingsAndPolls, byServer: decideOfficial[SubmitOfficial]})
	_ = canServe && declare(command[ApproveOfficial]{purposes: meetingsAndPolls, byServer: decideOfficial[ApproveOfficial]})
)

func (c RequestOfficialComments) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c CommentOnOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c ReturnOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c CorrectOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c SubmitOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c ApproveOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

// A secretary who acts for the chair during a sitting may not approve, return or sign for the chair.

func (RequestOfficialComments) isAllowedFor(w official.Viewer) bool {
	return w.IsSecretary || w.IsChair
}

func (CommentOnOfficial) isAllowedFor(w official.Viewer) bool { return w.IsMember }

func (ReturnOfficial) isAllowedFor(w official.Viewer) bool { return w.IsChair || w.ApprovesAsSigner }

func (CorrectOfficial) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (SubmitOfficial) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (c ApproveOfficial) isAllowedFor(w official.Viewer) bool {
	if c.OnPaperBy != "" {
		return w.IsSecretary
	}
	return w.IsChair || w.ApprovesAsSigner
}

func (c SubmitOfficial) decide(o officialDecision) error {
	unchanged := o.version.TextDigest == c.TextDigest
	issuing, err := o.checkIssuing(c.Issuing)
	lacksSigner := slices.ContainsFunc(c.Type.SignerRoles(), func(role official.SignerRole) bool {
		return role != official.Seal && !o.state.isInAudience(c.Signers.Of(role).Person, o.ref)
	})
	approverErr := o.requireOfficialApprover()
	switch {
	case o.version.IsFrozen() && unchanged:
		return nil // a late retry
	case o.version.IsFrozen():
		return o.badState()
	case !o.state.AcceptsOfficialSubmission(o.ref):
		return newRefusal(BadState, string(o.state.Phase))
	case approverErr != nil:
		return approverErr
	case err != nil:
		return err
	case lacksSigner:
		return newRefusal(NotFound, "signer")
	case c.IsAdded() && o.document.Settings.Subject == "":
		return newRefusal(NotFound, "key")
	case !validHash(c.TextDigest):
		return newRefusal(Invalid, "text_digest")
	case slices.ContainsFunc(o.review(), func(p Problem) bool { return p.Kind.BlocksSubmission() }):
		return newRefusal(NeedsReview, "review")
	}

	signersErr := o.checkSigners(official.Version{State: official.Submitted, Issuing: issuing, Signers: c.Signers})
	if err := cmp.Or(signersErr, checkOfficialFile(c.File), o.checkNotErased(c.File), o.checkNotErased(c.Source)); err != nil {
		return err
	}

	replacesErasedFile := o.checkNotErased(o.version.File) != nil
	lacksApprover := len(o.state.OfficialApprovers(o.ref, o.version)) == 0
	if o.version.State != official.Submitted || !unchanged || replacesErasedFile || lacksApprover || c.Source != o.version.Source {
		o.record(official.VersionSubmitted{
			Target:     o.target,
			File:       c.File,
			TextDigest: c.TextDigest,
			Issuing:    issuing,
			IssuerName: o.issuerName(issuing),
			Source:     c.Source,
			Anchors:    c.Anchors,
			Signers:    c.Signers,
		})
	}

	if c.Until.IsZero() {
		return nil
	}

	return o.requestComments(c.Until)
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
	case !o.version.AcceptsComments(o.earliestNow()):
		return newRefusal(BadState, "comments")
	case len(o.version.Commenters)-len(without(o.version.Commenters, o.actor.Person)) >= official.MaxCommentsPerPerson:
		return newRefusal(TooMany, "comments")
	}

	o.record(official.Commented{Target: o.target})
	// Comments must leave space for the reasons, which other steps require.
	return o.addRemark(official.RemarkAdded{Target: o.target, ID: c.ID, Purpose: official.Comment, Text: body}, official.MaxRemarksSize/2)
}

func (o officialDecision) addRemark(r official.RemarkAdded, maxSize int) error {
	all := append(slices.Clip(o.state.Secretariat[o.ref.Item].Remarks), official.Remark{
		RemarkAdded: r,
		Action:      official.Action{By: o.actor.Person, At: o.now},
	})

	all = slices.DeleteFunc(all, func(r official.Remark) bool { return r.Purpose == official.ReturnMarks }) // see addMarks
	if encoded, err := json.Marshal(all); err != nil || len(encoded) > maxSize {
		return newRefusal(TooMany, "remarks")
	}

	o.emitTo(SecretariatStream(o.ref.Item), r)
	return nil
}

// recordWithReason records an event together with its reason, which is mandatory unless hasMarks is true.
func (o officialDecision) recordWithReason(e official.Event, purpose official.RemarkPurpose, reason string, hasMarks bool) error {
	body, ok := text.CleanParagraphs(reason, 0, official.MaxRemarkText)
	switch {
	case !ok:
		return newRefusal(Invalid, "reason")
	case body == "" && !hasMarks:
		return newRefusal(NeedsReason, "reason")
	}

	o.record(e)
	return o.addRemark(official.RemarkAdded{Target: o.target, Purpose: purpose, Text: body}, official.MaxRemarksSize)
}

func (c ReturnOfficial) decide(o officialDecision) error {
	switch {
	case c.Hash != o.version.File.Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case o.version.Returned.By == o.actor.Person:
		return o.addMarks(c.Marks)
	case !o.version.Returned.At.IsZero():
		return nil
	case o.version.State != official.Submitted:
		return o.badState()
	}

	err := o.recordWithReason(official.VersionReturned{Target: o.target}, official.ReturnReason, c.Reason, len(c.Marks) > 0)
	if err != nil {
		return err
	}

	return o.addMarks(c.Marks)
}

// addMarks records the marks that the current return does not have yet.
func (o officialDecision) addMarks(marks []ink.Stroke) error {
	isKnown := map[string]bool{}
	size := 0
	otherSize := 0
	for _, r := range o.state.Secretariat[o.ref.Item].Remarks {
		if !r.HasMarksOn(o.target) {
			otherSize += official.MarksSize(r.Marks...)
		} else if o.version.State == official.Draft { // otherwise they belong to the previous return
			for _, s := range r.Marks {
				isKnown[s.ID] = true
				size += official.MarksSize(s)
			}
		}
	}

	var added []ink.Stroke
	for _, s := range marks {
		s.Author = ""
		s.At = 0

		s, err := s.Normalize()
		if err != nil || s.Version != 1 || s.Page > o.version.File.Pages {
			return newRefusal(Invalid, "marks")
		}

		if !isKnown[s.ID] {
			isKnown[s.ID] = true
			size += official.MarksSize(s)
			added = append(added, s)
		}
	}

	if size > official.MaxMarksSize || size+otherSize > official.MaxStreamMarksSize {
		return newRefusal(TooMany, "marks")
	}
	if len(added) > 0 {
		o.emitTo(SecretariatStream(o.ref.Item), official.RemarkAdded{Target: o.target, Purpose: official.ReturnMarks, Marks: added})
	}

	return nil
}

func (c CorrectOfficial) decide(o officialDecision) error {
	switch {
	case c.Version < len(o.document.Versions):
		return nil // already corrected
	case !o.version.IsFrozen():
		return o.badState()
	case !o.state.AcceptsOfficialSubmission(o.ref):
		return newRefusal(BadState, string(o.state.Phase))
	case c.Version >= official.MaxVersions:
		return newRefusal(TooMany, "versions")
	}

	o.target.Version++
	return o.recordWithReason(official.CorrectionStarted{Target: o.target}, official.CorrectionReason, c.Reason, false)
}

func (c ApproveOfficial) decide(o officialDecision) error {
	switch {
	case c.Hash != o.version.File.Hash:
		return newRefusal(ChangedSinceRead, "hash")
	case o.version.IsFrozen():
		return nil
	case o.version.State != official.Submitted:
		return o.badState()
	case o.state.awaitsClosingAgain(o.ref):
		return newRefusal(BadState, string(o.state.Phase))
	case c.TextDigest != o.version.TextDigest:
		return newRefusal(ChangedSinceRead, "text")
	case slices.ContainsFunc(o.review(), func(p Problem) bool { return p.Kind == OpenObjection }): // since the submission
		return newRefusal(ObjectionUnanswered, "review")
	case slices.ContainsFunc(o.review(), func(p Problem) bool { return p.Kind == NoAmendedText }):
		return newRefusal(NeedsAmendedText, "document")
	case c.Differences != c.Confirmed:
		return newRefusal(NeedsConfirmation, "confirmed")
	}

	approvalErr := cmp.Or(o.checkOfficialApproval(c.OnPaperBy), o.checkSignersAtApproval(c.OnPaperBy))
	if err := cmp.Or(approvalErr, o.checkNotErased(o.version.File), o.checkNotErased(o.version.Source)); err != nil {
		return err
	}

	o.onBehalfOf = c.OnPaperBy
	for _, item := range o.state.ItemsConcludedIn(o.ref) {
		if last, n := o.state.Contents[item].Conclusion(); n > 0 && last.ApprovedAt.IsZero() && slices.Contains(c.Concluded, item) {
			o.emit(item, ConclusionApproved{Number: n, OnPaper: c.OnPaperBy != ""})
		}
	}

	o.record(official.VersionApproved{
		Target:               o.target,
		Hash:                 c.Hash,
		OnPaper:              o.paperApproval(c.OnPaperBy),
		ConfirmedDifferences: c.Confirmed,
		InDocumentSystem:     o.usesDocumentSystem(o.version.Issuing),
	})
	return nil
}
