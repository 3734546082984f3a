package officialscreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/official/issuingform"
	"phonghop/client/internal/ui/official/signscreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// actionButton describes the button of an officialdocs.Action.
type actionButton struct {
	labelKey    string
	icon        icons.Name
	run         func(*document)
	needsServer bool
}

var actionButtons = map[officialdocs.Action]actionButton{
	officialdocs.ActionEdit:             {"official.open", icons.Pencil, (*document).edit, false},
	officialdocs.ActionSubmit:           {"issuing.submit", icons.Send, (*document).submit, true},
	officialdocs.ActionRequestComments:  {"issuing.request_comments", icons.Users, (*document).requestComments, true},
	officialdocs.ActionComment:          {"issuing.comment", icons.Pencil, (*document).openCommentForm, false},
	officialdocs.ActionApprove:          {"issuing.approve", icons.Check, (*document).approve, true},
	officialdocs.ActionEnterApproval:    {"entry.approve_on_paper", icons.FilePenLine, (*document).openPaperApprovalForm, true},
	officialdocs.ActionReturn:           {"issuing.return", icons.Undo2, (*document).openReturnForm, false},
	officialdocs.ActionSign:             {"issuing.sign", icons.KeyRound, (*document).sign, true},
	officialdocs.ActionDownload:         {"issuing.download", icons.Download, (*document).download, true},
	officialdocs.ActionUploadSigned:     {"issuing.upload_signed", icons.Upload, (*document).uploadSigned, true},
	officialdocs.ActionNumber:           {"issuing.number", icons.List, (*document).openNumberForm, true},
	officialdocs.ActionAttachScan:       {"issuing.attach_scan", icons.ScanText, (*document).attachScan, true},
	officialdocs.ActionIssue:            {"issuing.issue", icons.Send, (*document).issue, true},
	officialdocs.ActionIssueWithoutMail: {"issuing.issue_without_mail", icons.Check, (*document).issueWithoutMail, true},
	officialdocs.ActionTimestamp:        {"issuing.timestamp", icons.Clock, (*document).addTimestamp, true},
	officialdocs.ActionDownloadArchival: {"issuing.download_archival", icons.Download, (*document).downloadArchival, true},
	officialdocs.ActionCorrect:          {"issuing.correct", icons.RotateCcw, (*document).openCorrectionForm, false},
	officialdocs.ActionReplaceSigner:    {"issuing.replace_signer", icons.UserCheck, (*document).replaceSigner, false},
	officialdocs.ActionChooseIssuing:    {"issuing.choose_issuing", icons.UserCheck, (*document).openIssuingForm, true},
	officialdocs.ActionFillBlanks:       {"issuing.fill_blanks", icons.Pencil, (*document).openBlanksForm, true},
	officialdocs.ActionUploadText:       {"issuing.upload_text", icons.Upload, (*document).uploadText, true},
	officialdocs.ActionUseTemplate:      {"issuing.use_template", icons.FileText, func(v *document) { v.resetText(true) }, true},
	officialdocs.ActionResetText:        {"issuing.reset_text", icons.RotateCcw, func(v *document) { v.resetText(false) }, true},
	officialdocs.ActionRemove:           {"issuing.remove", icons.Trash2, (*document).remove, false},
	officialdocs.ActionAmend:            {"amended.title", icons.FilePenLine, (*document).openAmendments, true},
	officialdocs.ActionCompare:          {"differences.open", icons.PanelLeft, (*document).compare, true},
	officialdocs.ActionDownloadWord:     {"issuing.download_word", icons.Download, (*document).downloadWord, true},
	officialdocs.ActionImport:           {"issuing.import", icons.Upload, (*document).importIssued, true},
	officialdocs.ActionIssueNextScan:    {"issuing.issue_next_scan", icons.Send, (*document).issueNextScan, true},
	officialdocs.ActionKeepScan:         {"issuing.keep_scan", icons.Undo2, (*document).keepScan, true},
	officialdocs.ActionWithdrawScan:     {"issuing.withdraw_scan", icons.X, (*document).withdrawScan, true},
}

// buildButtons returns the buttons of the actions that this device supports. If fillFirst is true, the first one is
// the screen's primary button.
func (v *document) buildButtons(actions []officialdocs.Action, fillFirst bool) (out []fyne.CanvasObject) {
	for _, a := range actions {
		if !v.supports(a) {
			continue
		}

		kind := widget.ButtonTinted
		spec := actionButtons[a]
		if fillFirst && len(out) == 0 {
			kind = widget.ButtonFilled
		}

		b := widget.NewButton(i18n.T(v.labelKey(a)), kind, func() { v.run(a) }).WithIcon(spec.icon)
		b.SetEnabled(v.isEnabled(a))
		out = append(out, b)
	}

	return out
}

// signingActions are those by which a signature or the seal gets onto a document, on a device or on paper.
var signingActions = []officialdocs.Action{officialdocs.ActionSign, officialdocs.ActionNumber, officialdocs.ActionUploadSigned}

// run takes an action. Before a signature or the seal, it asks if the document states a doubtful result.
func (v *document) run(a officialdocs.Action) {
	take := func() { actionButtons[a].run(v) }
	if slices.Contains(signingActions, a) {
		v.afterCheckingResults(take)
	} else {
		take()
	}
}

func (v *document) afterCheckingResults(take func()) {
	doubts := v.doubtsAboutResults()
	if doubts == "" {
		take()
		return
	}

	v.Shell.Confirm(widget.Confirmation{
		Title:    i18n.T("issuing.check_result"),
		HelpText: doubts,
		YesLabel: i18n.T("issuing.continue_anyway"),
	}, take)
}

// doubtsAboutResults returns the text of the warnings that have DoubtsResult, or "".
func (v *document) doubtsAboutResults() (text string) {
	for _, w := range v.warnings {
		if w.DoubtsResult {
			text = i18n.Join("\n\n", text, i18n.T(w.Key, w.List))
		}
	}
	return text
}

func (v *document) isEnabled(a officialdocs.Action) bool {
	cannotBeRead := a == officialdocs.ActionApprove && !v.pages.IsLoaded()
	awaitsServer := actionButtons[a].needsServer && !v.view.InSync
	return v.busyKey == "" && !awaitsServer && !cannotBeRead
}

// fileActions returns the downloads of a draft, including all edits, or the action that files an issued document.
func (v *document) fileActions() (out []widget.MenuItem) {
	m := v.view
	if m.State == official.Issued && !m.IsExternal && !v.Agenda.Meetings().Me.IsOutsider {
		return []widget.MenuItem{{Icon: icons.FolderOpen, Label: i18n.T("library.add_official"), Run: func() { v.addToLibrary(m.Target) }}}
	}

	mayDownloadDraft := m.Viewer.IsSecretary || m.Viewer.IsChair
	isDraft := m.IsGenerated && m.Approved.At.IsZero()
	if !mayDownloadDraft || !isDraft {
		return nil
	}

	add := func(labelKey, format string, usesTemplate bool) {
		request := protocol.GetOfficialDraft.At(v.meetingID, string(v.ref.Type)+"."+format).
			ForDocument(v.ref).
			Flag("custom_template", usesTemplate)
		out = append(out, widget.MenuItem{Icon: icons.Download, Label: i18n.T(labelKey), Run: func() {
			v.afterSaving(func() { v.Shell.Download(request, "") })
		}})
	}

	add("official.draft_pdf", "pdf", false)
	add("official.draft_word", "docx", false)
	if m.HasTemplate && m.Ref.Key == "" {
		add("official.word_own", "docx", true)
	}

	return out
}

func (v *document) supports(a officialdocs.Action) bool {
	return a != officialdocs.ActionSign || signscreen.CanSign(v.Env)
}

// labelKey returns the translation key of an action's label, which for some actions depends on the document's state.
func (v *document) labelKey(a officialdocs.Action) string {
	switch m := v.view; {
	case a == officialdocs.ActionSubmit && (m.State == official.Submitted || m.Returned):
		return "issuing.resubmit"
	case a == officialdocs.ActionSubmit && m.Ref.Type == official.Invitation:
		return "issuing.submit_to_signer"
	case a == officialdocs.ActionRequestComments && !m.CommentsUntil.IsZero():
		return "issuing.move_deadline"
	case a == officialdocs.ActionSign && m.SignerRole == official.Seal:
		return "issuing.seal"
	case a == officialdocs.ActionNumber && m.Number != "":
		return "issuing.change_number"
	case a == officialdocs.ActionNumber && m.InDocumentSystem:
		return "issuing.enter_number"
	case a == officialdocs.ActionNumber && m.Step != official.StepNumber:
		return "issuing.sign_on_paper"
	case a == officialdocs.ActionAttachScan && m.InDocumentSystem:
		return "issuing.attach_issued"
	case a == officialdocs.ActionAttachScan && m.HasScan:
		return "issuing.replace_scan"
	}

	return actionButtons[a].labelKey
}

// startRequest disables the buttons and shows the text with the given key. It returns the callback for the request's
// result, which is safe to call from any goroutine.
func (v *document) startRequest(busyKey string) func(error) {
	v.busyKey = busyKey
	v.failure = ""
	v.Shell.Update()
	return func(err error) {
		mainthread.DoAfterTap(func() {
			v.busyKey = ""
			if err != nil {
				v.failure = failureText(err)
				v.scroll.ScrollToTop()
			}
			if err != nil && !v.isShown() {
				v.Shell.ShowToast(v.failure)
			}
			v.Shell.Update()
		})
	}
}

// afterSaving calls f once the server has this device's edits of the text.
func (v *document) afterSaving(f func()) {
	afterEditsAreSaved(v.Env, documentKey{v.meetingID, v.ref}, f)
}

// beforeSubmitting is like afterSaving, but asks first if there are warnings.
func (v *document) beforeSubmitting(f func()) {
	v.Minutes.SaveTexts(v.meetingID)
	submit := func() { v.afterSaving(f) }
	help := ""
	for _, w := range v.warnings {
		help = i18n.Join("\n\n", help, i18n.T(w.Key, w.List))
	}

	switch {
	case len(v.warnings) == 0 && len(v.view.Problems) == 0:
		submit()
	case v.Shell.HasDesk():
		v.openReview(submit)
	default:
		v.Shell.Confirm(widget.Confirmation{
			Title:    i18n.T("issuing.check_first"),
			HelpText: help,
			YesLabel: i18n.T("issuing.submit_anyway"),
		}, submit)
	}
}

// openReview lists the document's problems and warnings. onSubmit may be nil.
func (v *document) openReview(onSubmit func()) {
	warnings := func() []officialdocs.Warning { return v.warnings }
	v.Shell.Go(route.Review{Meeting: v.meetingID, Ref: v.ref, Warnings: warnings, OnSubmit: onSubmit})
}

func (v *document) submit() {
	t := v.view.Target
	v.beforeSubmitting(func() { v.Official.Submit(t, time.Time{}, v.startRequest("issuing.busy")) })
}

func (v *document) requestComments() { v.beforeSubmitting(v.openDeadlineForm) }

// approve asks first, because approving freezes the text. It reads the target at once, so that the answer applies to the
// file that was on the screen, even if another version arrives meanwhile.
func (v *document) approve() {
	t := v.view.Target
	name := i18n.JoinWithDots(v.Title(), v.view.MeetingTitle)
	question := widget.Confirmation{
		Title:    i18n.T("issuing.approve_ask"),
		HelpText: i18n.Join("\n\n", name, i18n.T("issuing.approve_help"), v.includedConclusionsText()),
		YesLabel: i18n.T("issuing.approve"),
	}

	approve := func(confirmed int) { v.Official.Approve(t, confirmed, v.startRequest("issuing.busy")) }
	if v.view.IsAdopted {
		v.afterComparingWithAdopted("issuing.approve", approve)
		return
	}

	v.Shell.Confirm(question, func() { approve(0) })
}

// sign first shows the differences from the adopted text to a signer who has not approved the file in person.
func (v *document) sign() {
	if v.view.SignerRole != official.ChairSigner || v.view.IsOwnApproval {
		v.openSignature()
		return
	}
	v.afterComparingWithAdopted("issuing.sign", func(int) { v.openSignature() })
}

func (v *document) openAmendments() {
	item, _, _ := v.ref.Vote()
	v.Shell.Go(route.AmendedText{Meeting: v.meetingID, Item: item, Document: v.view.AmendedDraft})
}

func (v *document) downloadWord() {
	v.Shell.Download(protocol.GetApprovedWord.At(v.meetingID, string(v.ref.Type)).ForDocument(v.ref), "")
}

func (v *document) keepScan() { v.Official.KeepScan(v.view.Target, v.startRequest("issuing.busy")) }

func (v *document) openSignature() {
	v.failure = ""
	var onPaper func()
	if slices.Contains(v.view.MainActions, officialdocs.ActionNumber) && v.view.Number == "" {
		onPaper = v.openNumberForm
	} else if slices.Contains(v.view.MainActions, officialdocs.ActionAttachScan) {
		onPaper = v.download
	}
	t := v.view.Target
	v.Shell.Go(route.Signature{
		Document: signing.Document{
			MeetingID:     t.Meeting,
			Ref:           t.Ref,
			SigningTarget: protocol.SigningTarget{Version: t.Version, Hash: t.Hash, Role: v.view.SignerRole},
		},
		Title:   i18n.JoinWithDots(v.Title(), v.view.MeetingTitle),
		OnPaper: onPaper,
	})
}

func (v *document) addTimestamp() {
	t := v.view.Target
	request := protocol.TimestampDocument.With(protocol.OfficialFile{Version: t.Version, Hash: t.Hash}, t.Meeting, string(t.Ref.Type))
	v.Shell.Host.Send(request.ForDocument(t.Ref).Call, v.startRequest("issuing.busy"))
}

func (v *document) download() { v.downloadFile(v.view.Hash) }

func (v *document) downloadArchival() { v.downloadFile(v.view.Extension.File.Hash) }

func (v *document) downloadFile(hash string) {
	ref := session.DocumentRef{Meeting: v.view.Meeting, Item: v.view.Ref.RouteItem(), Hash: hash}
	v.Shell.Download(ref.Download(session.OriginalDocument), v.view.FileName)
}

func (v *document) uploadSigned() {
	role := v.view.SignerRole
	v.pickAndUpload(func(t officialdocs.Target, file session.UploadFile, done func(error)) {
		v.Official.AttachSignedFile(t, role, file, done)
	})
}

func (v *document) attachScan() { v.pickAndUpload(v.Official.AttachScan) }

func (v *document) pickAndUpload(upload func(officialdocs.Target, session.UploadFile, func(error))) {
	t := v.view.Target
	v.Shell.Files.Pick(false, func(files []desk.File) {
		if len(files) > 0 {
			upload(
				t,
				session.UploadFile{Name: files[0].Name, Size: files[0].Size, Open: files[0].Open},
				v.startRequest("issuing.uploading"),
			)
		}
	})
}

func (v *document) issue() { v.confirmIssue(true) }

func (v *document) issueWithoutMail() { v.confirmIssue(false) }

// confirmIssue asks before issuing, which cannot be undone.
func (v *document) confirmIssue(mail bool) {
	t := v.view.Target
	label := i18n.T("issuing.issue")

	mail = mail && v.view.CanMail
	if mail {
		label = i18n.T("issuing.issue_and_mail")
	}

	help := i18n.JoinWithDots(v.Title(), numberText(v.view.Row))
	changed := v.view.ChangedSinceApproval
	if v.view.HasScan && !v.view.InDocumentSystem {
		help = i18n.Join("\n\n", help, i18n.Join(" ", scanWarning(v.view), i18n.T("issuing.issue_check_scan")))
	}
	if v.view.Number != "" && (!v.view.HasScan || v.view.InDocumentSystem) { // the server may not have read what was written
		help = i18n.Join("\n\n", help, i18n.T("issuing.issue_check_number"))
	}
	if changed {
		help = i18n.Join("\n\n", help, i18n.T("issuing.issue_changed"))
	}

	if v.Agenda.Meeting(v.meetingID).Phase == meeting.Draft {
		help = i18n.Join("\n\n", help, i18n.T("issuing.issue_publishes"))
	}

	unreached := issuingform.UnreachedText(v.Official.Office(), v.view.Issuing, org.DateOf(clock.Now()))
	help = i18n.Join(
		"\n\n",
		help,
		v.doubtsAboutResults(),
		issuingform.AddresseesText(v.view.Addressees, mail),
		unreached,
		i18n.T("issuing.issue_help"),
	)

	question := widget.Confirmation{Title: i18n.T("issuing.issue_ask"), HelpText: help, YesLabel: label}
	issue := func(reason string, done func(error)) { v.Official.Issue(t, mail, changed, reason, done) }
	if v.view.HasScan {
		v.issueScan(question, issue)
		return
	}

	v.Shell.Confirm(question, func() { issue("", v.startRequest("issuing.busy")) })
}

func (v *document) edit() {
	v.reloadWhenShown = true
	openEditor(v.Env, documentKey{v.meetingID, v.ref}, false)
}

func (v *document) addToLibrary(t officialdocs.Target) {
	v.Shell.Go(route.LibraryCopy{Source: library.Source{Place: library.Place{MeetingID: t.Meeting}, OfficialHash: t.Hash}})
}
