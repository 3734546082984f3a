package officialscreen

import (
	"errors"
	"slices"
	"time"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// failureText returns the message of a failed step, with the place in the text that it is about.
func failureText(err error) string {
	quoting := []string{protocol.CodeTextUnfinished, protocol.CodeTextNoSpace, protocol.CodeTextIssuer, protocol.CodeTextSigner,
		protocol.CodeTextSignatureSpace, protocol.CodeTextNotAdopted, protocol.CodeTextIncomplete}
	if refused, ok := errors.AsType[*session.Error](err); ok && refused.Detail != "" && slices.Contains(quoting, refused.Code) {
		return i18n.ErrorMessage(err) + "\n" + i18n.T("issuing.in_text", refused.Detail)
	}
	return i18n.ErrorMessage(err)
}

// stateChip returns the document's state, in the waiting colour if it needs the user.
func stateChip(r officialdocs.Row) *widget.Chip {
	label, kind := display.OfficialState(r)
	if r.Step.NeedsAction() {
		kind = widget.ChipWaiting
	}

	chip := widget.NewChip(label, kind)
	if r.State == official.Issued {
		chip.WithIcon(icons.Check)
	}

	return chip
}

var stepKeys = map[official.Step]string{
	official.StepSubmit: "issuing.step_submit", official.StepApprove: "issuing.step_approve", official.StepSign: "issuing.step_sign",
	official.StepNumber: "issuing.step_number", official.StepSeal: "issuing.step_seal", official.StepScan: "issuing.step_scan",
	official.StepIssue: "issuing.step_issue", official.StepEnterApproval: "issuing.step_enter_approval",
	official.StepAmend: "issuing.step_amend", official.StepTransfer: "issuing.step_transfer",
	official.StepNewSigner: "issuing.step_new_signer",
}

// stepText returns one line with the user's next step, or with the number of an issued document. It may be empty.
func stepText(r officialdocs.Row) string {
	if key, ok := stepKeys[r.Step]; ok {
		return i18n.T(key)
	}

	switch {
	case r.Step == official.StepComment:
		return i18n.T("issuing.step_comment", timeText(r.CommentsUntil))
	case r.State == official.Submitted && r.Ref.Type == official.Invitation:
		return i18n.T("issuing.wait_signer")
	case r.State == official.Submitted:
		return i18n.T("issuing.wait_approval")
	case r.IsSigned:
		return i18n.T("issuing.wait_issuing")
	case r.State == official.Approved:
		return i18n.T("issuing.wait_signing")
	case r.State == official.Draft:
		return i18n.T("issuing.wait_secretary")
	}

	return numberText(r)
}

func signHelpKey(v officialdocs.View) string {
	if v.TellersSign {
		return "issuing.help_sign_tellers"
	} else if v.Viewer.IsSecretary {
		return "issuing.help_sign"
	}
	return "issuing.help_sign_chair"
}

// helpKeyOfOutsideCopy returns the key of the help for the steps that involve the document system, a print or an issued scan, or "".
func helpKeyOfOutsideCopy(v officialdocs.View) string {
	switch {
	case v.Step == official.StepTransfer:
		return "issuing.help_transfer"
	case v.NextScanHash != "" && v.Viewer.IsSecretary:
		return "issuing.help_next_scan"
	case v.Scan != "":
		return "issuing.scan_state_help." + string(v.Scan)
	case v.Step == official.StepEnterApproval:
		return "issuing.help_enter_approval"
	}
	return ""
}

// stepHelpText explains the next step. It may be empty.
func stepHelpText(v officialdocs.View) string {
	if key := helpKeyOfOutsideCopy(v); key != "" {
		return i18n.T(key)
	}

	notStarted := v.Step == official.StepNone && v.State == ""
	switch {
	case notStarted && !v.Viewer.IsSecretary && v.Viewer.IsChair:
		return i18n.T("issuing.help_not_submitted")
	case awaitsSignedScan(v):
		return i18n.Refusal(string(meeting.NeedsSignedScan))
	case v.Step == official.StepSign:
		return i18n.T(signHelpKey(v))
	case v.Step == official.StepSeal:
		return i18n.T("issuing.help_seal", v.Number, datefmt.Date(v.Date))
	case v.Step == official.StepScan && v.Number != "":
		return i18n.T("issuing.help_scan", v.Number, datefmt.Date(v.Date))
	case v.Step == official.StepWait && v.State == official.Approved && v.Viewer.IsSecretary:
		return i18n.T("issuing.help_wait_chair")
	case notStarted && v.Viewer.IsSecretary && v.Ref.Type != official.Invitation && !v.Ref.IsAdded():
		return i18n.T("issuing.help_after_closing")
	case v.Step != official.StepComment && !v.CommentsUntil.IsZero():
		return i18n.T("issuing.help_comments", timeText(v.CommentsUntil))
	}

	return ""
}

// timeText formats a local time with its date, such as "17:00 26/11/2026".
func timeText(t time.Time) string {
	return datefmt.Time(t.Local()) + " " + datefmt.Date(t.Local())
}

// numberText returns the document's number and date, or "" if it has no number.
func numberText(r officialdocs.Row) string {
	if r.Number == "" {
		return ""
	}
	return i18n.T("issuing.number_and_date", r.Number, datefmt.Date(r.Date))
}

// milestoneText returns who took a step and when, or "" if nobody has.
func milestoneText(m officialdocs.Milestone) string {
	if m.At.IsZero() {
		return ""
	}
	return display.JoinWithDots(m.Name, timeText(m.At))
}

// approvalText is milestoneText for the approval, which a secretary may have entered.
func approvalText(v officialdocs.View) string {
	text := milestoneText(v.Approved)
	if v.IsImported {
		return i18n.T("issuing.imported_by", text)
	}

	if !v.OnPaper.At.IsZero() {
		day := datefmt.Date(v.OnPaper.At.Local())
		text = i18n.T("entry.approved_on_paper", v.OnPaper.Name, day, v.Approved.Name, timeText(v.Approved.At))
	}
	if v.ConfirmedDifferences > 0 {
		text = i18n.Join("\n", text, i18n.N("differences.confirmed", v.ConfirmedDifferences))
	}
	return text
}

var signatureKeyByRole = map[official.SignerRole]string{
	official.SecretarySigner: "issuing.signed_secretary",
	official.ChairSigner:     "issuing.signed_chair",
	official.Seal:            "issuing.signed_seal",
}

// signatureLines lists the digital signatures and the people who have yet to sign, one per line, or mentions the scan
// that replaces them.
func signatureLines(v officialdocs.View) string {
	switch {
	case v.InDocumentSystem:
		return i18n.T("issuing.signed_in_system")
	case v.HasScan:
		return i18n.T("issuing.signed_paper")
	case v.Scan != "":
		return i18n.T("issuing.scan_state." + string(v.Scan))
	}

	var lines []string
	for _, s := range v.Signatures {
		line := i18n.T(signatureKeyByRole[s.Role], s.Name)
		if !s.Trusted {
			line = display.JoinWithDots(line, i18n.T("issuing.signed_untrusted"))
		}
		lines = append(lines, line)
	}

	if at := v.Extension.Timestamp; !at.IsZero() {
		lines = append(lines, i18n.T("issuing.timestamped", timeText(at)))
	} else if v.LacksTimestamp && v.Viewer.IsSecretary {
		lines = append(lines, i18n.T("issuing.no_timestamp"))
	}

	for _, role := range v.MissingSignatures {
		if name := v.Signers.Of(role).Name; name != "" && v.State == official.Approved {
			lines = append(lines, i18n.T("issuing.to_be_signed_by", name))
		} else if role == official.Seal && v.State == official.Approved {
			lines = append(lines, i18n.Join(": ", i18n.T("issuing.to_be_sealed"), v.IssuerName))
		}
	}

	return i18n.Join("\n", lines...)
}

// scanWarning returns "" unless a scan has fewer pages than the approved file. More pages are usual: scanners add blank backs.
func scanWarning(v officialdocs.View) string {
	if !v.HasScan || v.State != official.Approved || v.ScanPages >= v.ApprovedPages {
		return ""
	}
	return i18n.T("issuing.scan_too_short", v.ScanPages, v.ApprovedPages)
}

// awaitsSignedScan reports whether the secretary's next step for a version that was approved on paper is its signed scan.
func awaitsSignedScan(v officialdocs.View) bool {
	return v.NeedsSignedScan && v.Viewer.IsSecretary && (v.Step == official.StepSign || len(v.MissingSignatures) == 0)
}
