package official

import (
	"slices"
	"time"

	"phonghop/shared/domain/roster"
)

// Step is what a person should do next with a document.
type Step string

// Steps. A screen shows the step as the main action; other actions may be allowed too.
const (
	StepNone    Step = ""        // the document does not concern the person now
	StepSubmit  Step = "submit"  // secretary: finish the text and send it to the chair
	StepComment Step = "comment" // member: read it and comment
	StepApprove Step = "approve" // chair: approve or return it
	StepSign    Step = "sign"    // sign digitally; a secretary may instead have the paper signed, and then number it
	StepNumber  Step = "number"  // secretary: take or type the number
	StepSeal    Step = "seal"    // secretary: add the office's digital seal
	StepScan    Step = "scan"    // secretary: attach the scan of the signed, numbered and stamped paper
	StepIssue   Step = "issue"   // secretary: issue it
	StepWait    Step = "wait"    // someone else has the next step
	StepRead    Step = "read"    // it is issued
)

// StepEnterApproval takes the place of a secretary's StepWait if only people without an account may approve the document.
const StepEnterApproval Step = "enter_approval"

// StepAmend comes before StepSubmit for a draft that was adopted with its amendments: a secretary supplies the amended text, and a chair
// confirms it.
const StepAmend Step = "amend"

// StepNewSigner is the secretary's step for a submitted or approved version whose signer has left office.
const StepNewSigner Step = "new_signer"

// StepTransfer is the secretary's step for a version with InDocumentSystem: take the approved file there, and bring the issued one back.
const StepTransfer Step = "transfer"

// NeedsAction reports whether the step asks the person to do something.
func (s Step) NeedsAction() bool { return s != StepNone && s != StepWait && s != StepRead }

// Viewer describes a person's relation to one document.
type Viewer struct {
	// Person is empty if the document has nothing for the person. A signer or recipient who takes no part in the meeting has
	// only this field.
	Person roster.PersonID
	// IsSecretary and IsChair are the person's roles in the meeting. IsMember is true for every participant except
	// guests and projectors. IsReader is true for a participant who reads every issued version, whatever its recipients.
	IsSecretary, IsChair, IsMember, IsReader bool
	// IsApprover is true for a chair who has the power of approval; see meeting.State.MayApprove.
	IsApprover bool
	// ApprovesAsSigner is true for the signer of an invitation, who is its only approver (SPEC [O23]).
	ApprovesAsSigner bool
}

// MayApprove reports whether the viewer may approve a version now. No chair approves what they have submitted.
func (w Viewer) MayApprove(v Version) bool {
	isOthersSubmission := v.Submitted.By != w.Person
	return v.State == Submitted && (w.ApprovesAsSigner || (w.IsApprover && isOthersSubmission))
}

// MayRead reports whether the viewer may read the files of a version.
func (w Viewer) MayRead(v Version) bool {
	wasAskedForComments := !v.CommentsUntil.IsZero() && v.State != Cancelled
	readsAsCommenter := w.IsMember && wasAskedForComments
	return w.IsSecretary || w.IsChair || readsAsCommenter || w.Signs(v) || w.Receives(v)
}

// Signs reports whether the viewer is a signer of a version that has a current file.
func (w Viewer) Signs(v Version) bool { return v.State != Draft && v.Signers.Has(w.Person) }

// Receives reports whether a version was issued to the viewer.
func (w Viewer) Receives(v Version) bool {
	if !v.WasIssued() {
		return false
	}

	_, isRecipient := slices.BinarySearch(v.Readers, w.Person)
	return w.IsReader || isRecipient || w.Signs(v)
}

// ReadableBy returns the document as a person outside its meeting gets it: without its settings, the other readers, and the
// details of the versions that the viewer may not read.
func (d Document) ReadableBy(w Viewer) Document {
	out := Document{Kind: d.Kind, Key: d.Key}
	for _, v := range d.Versions {
		if !w.MayRead(v) {
			v = Version{Version: v.Version, State: v.State}
		} else {
			v.Commenters = nil
			v.EarlierDrafts = nil
			v.Readers = nil
			v.NextScan = File{}
			if v.WasIssued() {
				v.Readers = []roster.PersonID{w.Person}
			}
		}
		out.Versions = append(out.Versions, v)
	}

	return out
}

// NextStep returns what the viewer should do next with the document.
func (d Document) NextStep(w Viewer, now time.Time) Step {
	v := d.Latest()
	inForce, _ := d.InForce()
	switch {
	case w.IsSecretary && (v.State == "" || v.State == Draft):
		return StepSubmit
	case w.MayApprove(v):
		return StepApprove
	case w.IsSecretary && v.State == Approved:
		return v.nextStepOfSecretary(d.Kind, w.IsSigner(v, ChairSigner))
	case w.IsSecretary && v.NextScan.Hash != "":
		return StepIssue
	case w.IsSecretary && v.IsScanWithdrawn():
		return StepScan
	case v.awaitsSignatureOf(d.Kind, w):
		return StepSign
	case (w.IsSecretary || w.IsChair) && v.IsInProgress():
		return StepWait
	case w.IsMember && v.AcceptsComments(now):
		return v.nextStepOfCommenter(w)
	case w.Signs(v) && v.State != Issued:
		return StepWait
	case w.Receives(inForce):
		return StepRead
	}

	return StepNone
}

// IsInProgress reports whether the version has been submitted or started as a correction, and is not issued.
func (v Version) IsInProgress() bool { return v.State != "" && v.State != Issued }

func (v Version) awaitsSignatureOf(kind Kind, w Viewer) bool {
	return v.State == Approved && !v.isSignedOnPaper() && !v.InDocumentSystem &&
		slices.ContainsFunc(v.MissingSignatures(kind), func(role SignerRole) bool { return w.IsSigner(v, role) })
}

func (v Version) nextStepOfCommenter(w Viewer) Step {
	if slices.Contains(v.Commenters, w.Person) {
		return StepWait
	}
	return StepComment
}

// isSignedOnPaper reports whether the office has chosen paper: it took the number before any digital signature.
func (v Version) isSignedOnPaper() bool { return v.Number.Serial > 0 && len(v.Revisions) == 0 }

func (v Version) nextStepOfSecretary(kind Kind, signsAsChair bool) Step {
	missing := v.MissingSignatures(kind)
	switch {
	case v.InDocumentSystem && v.Scan.Hash == "":
		return StepTransfer
	case v.InDocumentSystem && v.Number.Serial == 0:
		return StepNumber
	case len(missing) == 0 && v.NeedsSignedScan():
		return StepScan
	case len(missing) == 0:
		return StepIssue
	case v.isSignedOnPaper():
		return StepScan
	case missing[0] == SecretarySigner, missing[0] == ChairSigner && (signsAsChair || len(v.Revisions) == 0):
		return StepSign
	case missing[0] == ChairSigner:
		return StepWait
	case v.Number.Serial == 0:
		return StepNumber
	}

	return StepSeal
}
