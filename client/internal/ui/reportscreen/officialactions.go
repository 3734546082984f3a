package reportscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/official"
)

// actionButton describes the button of an officialdocs.Action.
type actionButton struct {
	labelKey    string
	icon        icons.Name
	run         func(*officialPage)
	needsServer bool
}

var actionButtons = map[officialdocs.Action]actionButton{
	officialdocs.ActionEdit:             {"reports.open", icons.Pencil, (*officialPage).edit, false},
	officialdocs.ActionSubmit:           {"issuing.submit", icons.Send, (*officialPage).submit, true},
	officialdocs.ActionRequestComments:  {"issuing.request_comments", icons.Users, (*officialPage).requestComments, true},
	officialdocs.ActionComment:          {"issuing.comment", icons.Pencil, (*officialPage).openCommentForm, false},
	officialdocs.ActionApprove:          {"issuing.approve", icons.Check, (*officialPage).approve, true},
	officialdocs.ActionReturn:           {"issuing.return", icons.Undo2, (*officialPage).openReturnForm, false},
	officialdocs.ActionSign:             {"issuing.sign", icons.KeyRound, (*officialPage).sign, true},
	officialdocs.ActionDownload:         {"issuing.download", icons.Download, (*officialPage).download, true},
	officialdocs.ActionUploadSigned:     {"issuing.upload_signed", icons.Upload, (*officialPage).uploadSigned, true},
	officialdocs.ActionNumber:           {"issuing.number", icons.List, (*officialPage).openNumberForm, true},
	officialdocs.ActionAttachScan:       {"issuing.attach_scan", icons.ScanText, (*officialPage).attachScan, true},
	officialdocs.ActionIssue:            {"issuing.issue", icons.Send, (*officialPage).issue, true},
	officialdocs.ActionIssueWithoutMail: {"issuing.issue_without_mail", icons.Check, (*officialPage).issueWithoutMail, true},
	officialdocs.ActionCorrect:          {"issuing.correct", icons.RotateCcw, (*officialPage).openCorrectionForm, false},
	officialdocs.ActionChooseIssuing:    {"issuing.choose_issuing", icons.UserCheck, (*officialPage).openIssuingForm, true},
	officialdocs.ActionFillBlanks:       {"issuing.fill_blanks", icons.Pencil, (*officialPage).openBlanksForm, true},
	officialdocs.ActionUploadText:       {"issuing.upload_text", icons.Upload, (*officialPage).uploadText, true},
	officialdocs.ActionUseTemplate:      {"issuing.use_template", icons.FileText, func(v *officialPage) { v.resetText(true) }, true},
	officialdocs.ActionResetText:        {"issuing.reset_text", icons.RotateCcw, func(v *officialPage) { v.resetText(false) }, true},
	officialdocs.ActionRemove:           {"issuing.remove", icons.Trash2, (*officialPage).remove, false},
}

// buildButtons returns the buttons of the actions that this device supports. If fillFirst is true, the first one is
// the screen's primary button.
func (v *officialPage) buildButtons(actions []officialdocs.Action, fillFirst bool) (out []fyne.CanvasObject) {
	for _, a := range actions {
		if !v.supports(a) {
			continue
		}
		kind, spec := widget.ButtonTinted, actionButtons[a]
		if fillFirst && len(out) == 0 {
			kind = widget.ButtonFilled
		}
		b := widget.NewButton(i18n.T(v.labelKey(a)), kind, func() { spec.run(v) }).WithIcon(spec.icon)
		cannotBeRead := a == officialdocs.ActionApprove && !v.pages.IsLoaded()
		b.SetEnabled(v.busyKey == "" && (v.view.InSync || !spec.needsServer) && !cannotBeRead)
		out = append(out, b)
	}
	return out
}

func (v *officialPage) supports(a officialdocs.Action) bool {
	switch a {
	case officialdocs.ActionSign:
		return v.OpenSignDialog != nil
	case officialdocs.ActionDownload:
		return v.Shell.Options.SaveFile != nil
	case officialdocs.ActionUploadSigned, officialdocs.ActionAttachScan, officialdocs.ActionUploadText:
		return v.Shell.Options.PickFiles != nil
	}
	return true
}

// labelKey returns the translation key of an action's label, which for some actions depends on the document's state.
func (v *officialPage) labelKey(a officialdocs.Action) string {
	switch m := v.view; {
	case a == officialdocs.ActionSubmit && (m.State == official.Submitted || m.Returned):
		return "issuing.resubmit"
	case a == officialdocs.ActionRequestComments && !m.CommentsUntil.IsZero():
		return "issuing.move_deadline"
	case a == officialdocs.ActionSign && m.SignerRole == official.Seal:
		return "issuing.seal"
	case a == officialdocs.ActionNumber && m.Number != "":
		return "issuing.change_number"
	case a == officialdocs.ActionNumber && m.Step != official.StepNumber:
		return "issuing.sign_on_paper"
	case a == officialdocs.ActionAttachScan && m.HasScan:
		return "issuing.replace_scan"
	}
	return actionButtons[a].labelKey
}

// startRequest disables the buttons and shows the text with the given key. It returns the callback for the request's
// result, which is safe to call from any goroutine.
func (v *officialPage) startRequest(busyKey string) func(error) {
	v.busyKey, v.failure = busyKey, ""
	v.Shell.Update()
	return func(err error) {
		mainthread.DoAfterTap(func() {
			if v.busyKey = ""; err != nil {
				v.failure = failureText(err)
				v.scroll.ScrollToTop()
			}
			if err != nil && v.Shell.TopView() != v {
				v.Shell.ShowToast(v.failure)
			}
			v.Shell.Update()
		})
	}
}

func (v *officialPage) edit() {
	v.reloadWhenShown = true
	v.newReportsPage(v.meetingID).openText(v.view.Row)
}

// afterSaving calls f once the server has this device's edits of the text.
func (v *officialPage) afterSaving(f func()) {
	v.afterEditsAreSaved(documentKey{v.meetingID, v.ref}, f)
}

func (v *officialPage) submit() {
	t := v.view.Target
	v.afterSaving(func() { v.Official.Submit(t, time.Time{}, v.startRequest("issuing.busy")) })
}

func (v *officialPage) requestComments() { v.afterSaving(v.openDeadlineForm) }

// approve reads the target before startRequest updates the view model, so that it names the file on the screen.
func (v *officialPage) approve() {
	t := v.view.Target
	v.Official.Approve(t, v.startRequest("issuing.busy"))
}

func (v *officialPage) sign() {
	v.failure = ""
	v.OpenSignDialog(v.view.Target, v.view.SignerRole, i18n.JoinWithDots(v.Title(), v.view.MeetingTitle))
}

func (v *officialPage) download() {
	t := v.view.Target
	ref := session.DocumentRef{Meeting: t.Meeting, Item: t.Ref.RouteItem(), Hash: t.Hash}
	v.Shell.Download(ref.Download(session.OriginalDocument), v.view.FileName)
}

func (v *officialPage) uploadSigned() {
	role := v.view.SignerRole
	v.pickAndUpload(func(t officialdocs.Target, file session.UploadFile, done func(error)) {
		v.Official.AttachSignedFile(t, role, file, done)
	})
}

func (v *officialPage) attachScan() { v.pickAndUpload(v.Official.AttachScan) }

func (v *officialPage) pickAndUpload(upload func(officialdocs.Target, session.UploadFile, func(error))) {
	t := v.view.Target
	v.Shell.Options.PickFiles(v.Shell.Window, func(files []admin.File) {
		switch len(files) {
		case 0:
		case 1:
			upload(t, session.UploadFile{Name: files[0].Name, Size: files[0].Size, Open: files[0].Open}, v.startRequest("issuing.uploading"))
		default: // taking only the first would issue a document with missing pages
			v.failure = i18n.T("issuing.one_file")
			v.Shell.Update()
		}
	})
}

func (v *officialPage) issue() { v.confirmIssue(true) }

func (v *officialPage) issueWithoutMail() { v.confirmIssue(false) }

// confirmIssue asks before issuing, which cannot be undone.
func (v *officialPage) confirmIssue(mail bool) {
	t, label := v.view.Target, i18n.T("issuing.issue")
	if mail && v.view.CanMail {
		label = i18n.T("issuing.issue_and_mail")
	}
	help, changed := i18n.JoinWithDots(v.Title(), numberText(v.view.Row)), v.view.ChangedSinceApproval
	if v.view.Number != "" { // the server cannot read what a clerk or another program has written
		help = i18n.Join("\n\n", help, i18n.T("issuing.issue_check_number"))
	}
	if changed {
		help = i18n.Join("\n\n", help, i18n.T("issuing.issue_changed"))
	}
	help = i18n.Join("\n\n", help, i18n.T("issuing.issue_help"))
	v.Shell.Confirm(widget.Confirmation{Title: i18n.T("issuing.issue_ask"), HelpText: help, YesLabel: label, NoLabel: i18n.T("common.cancel")},
		func() { v.Official.Issue(t, mail, changed, v.startRequest("issuing.busy")) })
}
