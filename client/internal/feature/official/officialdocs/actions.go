package officialdocs

import (
	"slices"

	"phonghop/shared/domain/official"
)

// Action is something that the user can do with a document.
type Action string

// Actions.
const (
	ActionEdit             Action = "edit"
	ActionSubmit           Action = "submit"
	ActionRequestComments  Action = "request_comments" // also submits a draft
	ActionComment          Action = "comment"
	ActionApprove          Action = "approve"
	ActionEnterApproval    Action = "enter_approval" // a chair's, on paper
	ActionReturn           Action = "return"
	ActionSign             Action = "sign" // in View.SignerRole, with a key on this device
	ActionDownload         Action = "download"
	ActionUploadSigned     Action = "upload_signed"
	ActionNumber           Action = "number" // before any digital signature, this chooses signing on paper
	ActionAttachScan       Action = "attach_scan"
	ActionIssue            Action = "issue"
	ActionIssueWithoutMail Action = "issue_without_mail"
	ActionTimestamp        Action = "timestamp"
	ActionDownloadArchival Action = "download_archival"
	ActionCorrect          Action = "correct"
	ActionReplaceSigner    Action = "replace_signer" // a correction, because the signer has left
	ActionChooseIssuing    Action = "choose_issuing"
	ActionFillBlanks       Action = "fill_blanks"
	ActionUploadText       Action = "upload_text"
	ActionUseTemplate      Action = "use_template"
	ActionResetText        Action = "reset_text" // back to the generated or adopted text, in the standard layout
	ActionRemove           Action = "remove"
	ActionAmend            Action = "amend" // supply or confirm the amended text
	ActionCompare          Action = "compare"
	ActionDownloadWord     Action = "download_word"
	ActionImport           Action = "import"
	ActionIssueNextScan    Action = "issue_next_scan"
	ActionKeepScan         Action = "keep_scan"
	ActionWithdrawScan     Action = "withdraw_scan"
)

// mainActionsByStep lists the ways to take each step. View.actions removes those that are not allowed.
var mainActionsByStep = map[official.Step][]Action{
	official.StepSubmit:  {ActionSubmit, ActionEdit, ActionFillBlanks, ActionImport},
	official.StepComment: {ActionComment},
	official.StepApprove: {ActionApprove, ActionReturn},
	official.StepSign:    {ActionSign, ActionNumber, ActionAttachScan, ActionDownload, ActionUploadSigned},
	official.StepNumber:  {ActionNumber},
	official.StepSeal:    {ActionSign, ActionDownload, ActionUploadSigned},
	official.StepScan:    {ActionAttachScan, ActionDownload},
	official.StepIssue:   {ActionIssue, ActionIssueNextScan, ActionKeepScan, ActionAttachScan},
	official.StepRead:    {ActionDownload},

	official.StepAmend:         {ActionAmend},
	official.StepNewSigner:     {ActionChooseIssuing, ActionReplaceSigner, ActionSubmit},
	official.StepTransfer:      {ActionAttachScan, ActionDownloadWord, ActionDownload},
	official.StepEnterApproval: {ActionEnterApproval, ActionDownload},
}

// actions splits the allowed actions into those that take the next step and the rest. acceptsSubmission reports whether
// the meeting's phase allows submitting and correcting the document.
func (v View) actions(acceptsSubmission bool) (main, other []Action) {
	other = v.allowedActions(acceptsSubmission)
	wanted := mainActionsByStep[v.Step]
	if v.Step == official.StepSubmit && len(v.Blanks) > len(v.Settings.Fills) {
		wanted = append([]Action{ActionFillBlanks}, wanted...)
	}
	if v.Step == official.StepSign && v.usesPaper {
		wanted = append([]Action{ActionNumber, ActionAttachScan}, wanted...) // a list has no number
	}
	if v.Step == official.StepWait && v.Viewer.IsSecretary && v.Number != "" { // the signer may sign the numbered paper instead
		wanted = []Action{ActionAttachScan, ActionDownload}
	}
	if v.Step == official.StepWait && len(v.PaperApprovers) > 0 {
		wanted = mainActionsByStep[official.StepEnterApproval]
	}
	if v.Outdated && v.Step != official.StepNewSigner {
		wanted = []Action{ActionSubmit, ActionReturn}
	}

	if v.ChangedSinceApproval && v.Viewer.IsSecretary {
		wanted = append([]Action{ActionCorrect}, wanted...)
	}

	if v.IsApprovalDenied {
		wanted = []Action{ActionCorrect}
	}

	for _, a := range wanted {
		if at := slices.Index(other, a); at >= 0 {
			main = append(main, a)
			other = slices.Delete(other, at, at+1)
		}
	}

	return main, other
}

func (v View) allowedActions(acceptsSubmission bool) (out []Action) {
	allow := func(a Action, conditions ...bool) {
		if !slices.Contains(conditions, false) {
			out = append(out, a)
		}
	}

	secretary := v.Viewer.IsSecretary
	chair := v.Viewer.IsChair
	frozen := !v.Approved.At.IsZero()
	submitted := v.State == official.Submitted
	approved := v.State == official.Approved
	needsNumber := v.Ref.Type.IsNumbered() && v.Number == ""
	sealed := slices.ContainsFunc(v.Signatures, func(s official.Signature) bool { return s.Role == official.Seal })
	managesSubmitted := (secretary || chair) && submitted

	allow(ActionEdit, secretary, !frozen, v.IsGenerated)
	allow(ActionSubmit, secretary, !frozen, acceptsSubmission)
	allow(ActionRequestComments, managesSubmitted || slices.Contains(out, ActionSubmit))
	allow(ActionComment, v.Viewer.IsMember, !secretary, !chair, !v.CommentsUntil.IsZero())
	allow(ActionApprove, v.mayApprove, !v.Outdated)
	allow(ActionEnterApproval, len(v.PaperApprovers) > 0, !v.Outdated)
	allow(ActionReturn, chair || v.mayApprove, submitted)
	allow(ActionSign, v.SignerRole != "", v.Office.DepartedSigner == "")
	allow(ActionDownload, v.Hash != "")

	// A secretary may also upload a file that another person has signed.
	awaitsPersonalSignature := approved && len(v.MissingSignatures) > 0 && v.MissingSignatures[0] != official.Seal && !v.InDocumentSystem
	allow(ActionUploadSigned, v.SignerRole != "" || (secretary && awaitsPersonalSignature))
	allow(ActionNumber, secretary, approved, v.Ref.Type.IsNumbered(), !sealed, v.HasScan || !v.InDocumentSystem)
	allow(ActionAttachScan, secretary, v.acceptsScan())
	allow(ActionIssue, secretary, approved, !needsNumber, len(v.MissingSignatures) == 0, !v.NeedsSignedScan)
	allow(ActionIssueWithoutMail, slices.Contains(out, ActionIssue), v.CanMail)
	allow(ActionTimestamp, secretary, v.State == official.Issued, v.LacksTimestamp || v.LacksValidationData)
	allow(ActionDownloadArchival, v.Extension.File.Hash != "")
	allow(ActionFillBlanks, secretary, !frozen, len(v.Blanks) > 0)
	allow(ActionChooseIssuing, secretary, !frozen)
	allow(ActionUploadText, secretary, !frozen)
	allow(ActionUseTemplate, secretary, !frozen, v.IsGenerated, v.HasTemplate, !v.Settings.UseTemplate)
	allow(ActionResetText, secretary, !frozen, !v.Ref.IsAdded(), v.Settings.UseTemplate || v.Settings.Source.Hash != "")
	allow(ActionRemove, secretary, !frozen, v.Ref.IsAdded(), v.Version == 1)
	allow(ActionCorrect, secretary, frozen, acceptsSubmission, v.Step != official.StepNewSigner)
	allow(ActionReplaceSigner, frozen, acceptsSubmission, v.Step == official.StepNewSigner)
	allow(ActionAmend, v.AmendedDraft != "", secretary || chair)
	allow(ActionCompare, v.isComparable())
	allow(ActionDownloadWord, secretary, approved, v.InDocumentSystem, !v.IsImported)
	allow(ActionImport, secretary, !frozen, acceptsSubmission, v.MayImport)
	allow(ActionIssueNextScan, secretary, v.NextScanHash != "")
	allow(ActionKeepScan, secretary, v.NextScanHash != "", v.HasScan)
	allow(ActionWithdrawScan, secretary, v.HasReplaceableScan, v.HasScan, !v.IsImported)

	return out
}

func (v View) acceptsScan() bool {
	if v.State != official.Approved {
		return v.HasReplaceableScan
	}
	if v.InDocumentSystem {
		return !v.IsImported
	}

	hasNumber := v.Number != "" || !v.Ref.Type.IsNumbered()
	return hasNumber && (v.HasScan || v.NeedsSignedScan || len(v.MissingSignatures) > 0)
}

func (v View) isComparable() bool {
	isEditor := v.Viewer.IsSecretary || v.Viewer.IsChair
	hasText := v.HasScan || v.NextScanHash != "" || v.AdoptedVersion > 0
	return isEditor && hasText && v.Hash != "" && !v.IsImported
}

// signerRole returns the role in which the user can sign now, or "".
func (v View) signerRole(version official.Version) official.SignerRole {
	if v.State != official.Approved || v.InDocumentSystem {
		return ""
	}

	isReadyForSeal := len(v.MissingSignatures) == 1 && v.Number != ""
	for _, role := range v.MissingSignatures {
		if v.Viewer.IsSigner(version, role) && (role != official.Seal || isReadyForSeal) {
			return role
		}
	}

	return ""
}
