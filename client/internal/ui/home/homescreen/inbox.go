package homescreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/home/inbox"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// inboxKinds says how each kind of row looks, and where it leads.
var inboxKinds = [inbox.KindCount]struct {
	icon    icons.Name
	verbKey string
	open    func(*Area, inbox.Row)
}{
	inbox.AnswerInvitation:  {icons.Calendar, "inbox.answer_invitation", openInvitation},
	inbox.AnswerAgain:       {icons.Calendar, "inbox.answer_again", openInvitation},
	inbox.NameAttendees:     {icons.Users, "inbox.name_attendees", openUnits},
	inbox.GiveOpinion:       {icons.MessageSquareText, "inbox.give_opinion", openOpinion},
	inbox.AnswerPoll:        {icons.MessageSquareText, "inbox.give_opinion", openPoll},
	inbox.ApprovePoll:       {icons.MessageSquareText, "inbox.approve_poll", openPoll},
	inbox.CorrectPoll:       {icons.MessageSquareText, "inbox.correct_poll", openPoll},
	inbox.ReadSchedule:      {icons.Clock, "inbox.read_schedule", openUpdate},
	inbox.ReadItem:          {icons.List, "inbox.read_item", openUpdate},
	inbox.ReadDocument:      {icons.FileText, "inbox.read_document", openUpdate},
	inbox.ReadVersion:       {icons.FileDiff, "inbox.read_version", openUpdate},
	inbox.SubmitDocuments:   {icons.Upload, "inbox.submit_documents", openSubmissionRow},
	inbox.AcceptTask:        {icons.ListChecks, "inbox.accept_task", openTask},
	inbox.ReworkTask:        {icons.Undo2, "task.did.returned", openTask},
	inbox.ReportOnTask:      {icons.ListChecks, "inbox.report_on_task", openTask},
	inbox.ConfirmTask:       {icons.ListChecks, "inbox.confirm_task", openTask},
	inbox.DecideOnTask:      {icons.ListChecks, "inbox.decide_on_task", openTask},
	inbox.SubmitOfficial:    {icons.FilePenLine, "inbox.submit_official", openOfficial},
	inbox.CommentOnOfficial: {icons.FilePenLine, "inbox.comment_on_official", openOfficial},
	inbox.ApproveOfficial:   {icons.FilePenLine, "inbox.approve_official", openOfficial},
	inbox.SignOfficial:      {icons.FilePenLine, "inbox.sign_official", openOfficial},
	inbox.NumberOfficial:    {icons.FilePenLine, "inbox.number_official", openOfficial},
	inbox.SealOfficial:      {icons.FilePenLine, "inbox.seal_official", openOfficial},
	inbox.ScanOfficial:      {icons.FilePenLine, "inbox.scan_official", openOfficial},
	inbox.IssueOfficial:     {icons.FilePenLine, "inbox.issue_official", openOfficial},
	inbox.ReadOfficial:      {icons.FileText, "inbox.read_official", openUnread},
	inbox.RecoverText:       {icons.Undo2, "inbox.recover_text", showRefusedText},
	inbox.ReadRestoreReport: {icons.Undo2, "inbox.read_restore_report", showRestoreReport},
	inbox.ReadAuditAlert:    {icons.Eye, "inbox.read_audit_alert", openAuditLog},
	inbox.AcceptUnitDraft:   {icons.Calendar, "inbox.accept_unit_draft", func(a *Area, r inbox.Row) { a.OpenAgenda(r.Meeting) }},
	inbox.ApproveExport:     {icons.Download, "inbox.approve_export", func(a *Area, _ inbox.Row) { a.OpenExportRequests() }},
	inbox.SetUpOffice:       {icons.Settings, "inbox.set_up_office", func(a *Area, _ inbox.Row) { a.OpenAdministration("overview") }},
	inbox.JoinRoom:          {icons.Users, "inbox.join_room", askToJoinRoom},
}

// askToJoinRoom shows another room's request. Closing the dialog gives no answer.
func askToJoinRoom(a *Area, r inbox.Row) {
	dialog := widget.NewDialog(widget.NewScroll(widget.Column(18, widget.NewText(i18n.T("join_room.ask", r.Title), widget.StyleHeading),
		widget.NewText(i18n.T("join_room.help"), widget.StyleBody))), 520)
	answer := func(endpoint protocol.Endpoint[protocol.None, protocol.None]) func() {
		return func() {
			dialog.Hide()
			a.Shell.Host.Send(endpoint.At(r.Room).Call, a.Shell.ShowCommandResult)
		}
	}

	dialog.WithFooter(
		widget.NewButton(i18n.T("join_room.decline"), widget.ButtonTinted, answer(protocol.DeclineRoomRequest)).WithDoubleTapGuard(),
		widget.NewButton(i18n.T("join_room.accept"), widget.ButtonFilled, answer(protocol.AcceptRoomRequest)).WithDoubleTapGuard(),
	)
	dialog.ShowOn(a.Shell.Window.Canvas())
}

// showRefusedText shows why a text was not accepted, and lets the user copy it. Closing the dialog keeps the text.
func showRefusedText(a *Area, r inbox.Row) {
	help := i18n.T("inbox.recover_help")
	if code := officialdocs.SpecificCode(r.Refused.Kind, r.Refused.Code, r.Refused.What); code != "" {
		help = i18n.Refusal(code)
	} else if r.Refused.Code != string(meeting.BadState) { // the message for BadState suggests a retry, which cannot succeed
		help = i18n.Refusal(device.TranslatableErrorCode(r.Refused.Code))
	}

	dialog := widget.NewDialog(widget.NewScroll(widget.Column(18, widget.NewText(i18n.T("inbox.recover_text"), widget.StyleHeading),
		widget.NewText(i18n.Join("\n", r.Source, help), widget.StyleSecondary),
		pane.Paragraphs(r.Refused.Text, widget.StyleBody))), 600)
	discard := widget.NewButton(i18n.T("common.delete"), widget.ButtonTinted, func() {
		dialog.Hide()
		a.Drafts.DiscardRefusedText(r.Refused.ID)
	})
	dialog.WithFooter(discard.WithDoubleTapGuard(), widget.NewButton(i18n.T("reader.copy"), widget.ButtonFilled, func() {
		dialog.Hide()
		input.CopyText(r.Refused.Text)
		a.Shell.ShowToast(i18n.T("desk.copied"))
	}))

	dialog.ShowOn(a.Shell.Window.Canvas())
}

func openUnread(a *Area, r inbox.Row) {
	if r.More == 0 || !a.Shell.OpenPlace(shell.PlaceDocuments) {
		openOfficial(a, r)
	}
}

func openUnits(a *Area, _ inbox.Row)         { a.OpenAdministration("invitation") }
func openAuditLog(a *Area, _ inbox.Row)      { a.OpenAdministration("log") }
func openPoll(a *Area, r inbox.Row)          { a.OpenConsultation(r.Meeting) }
func openUpdate(a *Area, r inbox.Row)        { a.OpenDocument(r.Meeting, r.Item, r.Document) }
func openSubmissionRow(a *Area, r inbox.Row) { a.openSubmission(r.Meeting, string(r.Item)) }
func openTask(a *Area, r inbox.Row)          { a.OpenTask(r.Task) }

func openOfficial(a *Area, r inbox.Row) {
	a.OpenOfficial(r.Official.Meeting, r.Official.Ref, 0, r.Official.IsExternal)
}

func openOpinion(a *Area, r inbox.Row) {
	a.OpenDocument(r.Meeting, r.Item, "")
	a.Shell.OpenVote(agenda.VoteRef{Meeting: r.Meeting, Item: r.Item, Vote: r.Vote})
}

func openInvitation(a *Area, r inbox.Row) {
	if a.Agenda.Meeting(r.Meeting).Exists {
		a.OpenInvitationReply(r.Meeting)
	} else { // in another room, or too far ahead to be loaded; its page asks for the answer
		a.openMeeting(a.findMeeting(r.Meeting))
	}
}

// Inbox returns what waits for the user, except the steps for which this program has no screen.
func (a *Area) Inbox(meetings agenda.MeetingsView) []inbox.Row {
	rows := inbox.Build(inbox.Sources{
		Meetings:    meetings,
		Updates:     a.Agenda.Updates(),
		Polls:       a.Polls.Register().Rows,
		Submissions: a.requestedSubmissions(),
		Tasks:       a.Tasks.Board(),
		Official:    a.Official.Inbox(),
		Unread:      a.Official.Unread(),
		Refused:     a.Drafts.RefusedTexts(),
	})

	return slices.DeleteFunc(rows, func(r inbox.Row) bool {
		switch r.Kind { // drop the rows that lead to a screen that is not available
		case inbox.NameAttendees, inbox.ReadAuditAlert, inbox.SetUpOffice:
			return a.OpenAdministration == nil
		case inbox.ApproveExport:
			return a.OpenExportRequests == nil
		default:
			return false
		}
	})
}

func (a *Area) inboxCards(rows []inbox.Row, today time.Time) (out []fyne.CanvasObject) {
	if len(rows) == 0 {
		return append(out, widget.NewCard(widget.CardData{
			Badge:    widget.Badge{ShowsCheckMark: true},
			Title:    i18n.T("inbox.none"),
			Subtitle: i18n.T("inbox.none_help"),
		}, nil))
	}

	for _, r := range rows {
		kind := inboxKinds[r.Kind]
		data := widget.CardData{ClampsTitle: true, Chips: inboxChips(r, today), ChipsBelow: a.Shell.IsCompact()}
		if r.Official.Meeting != "" {
			r.Title = display.OfficialName(r.Official.Row)
			data.Subtitle = r.Source // only the meeting distinguishes two minutes
		}

		if r.Refused.Meeting != "" {
			r.Source = a.findMeeting(r.Refused.Meeting).Title
		}
		if r.More > 0 {
			r.Title = i18n.N("inbox.documents", r.More+1)
		}

		data.Title = i18n.Join(": ", i18n.T(kind.verbKey), r.Title)
		if !a.Shell.IsCompact() {
			data.Badge.Icon = kind.icon
			data.Subtitle = r.Source
			data.ShowChevron = true
		}

		data.Subtitle = display.Truncate(data.Subtitle, 90)
		out = append(out, widget.NewCard(data, func() { kind.open(a, r) }))
	}

	return out
}

// inboxChips returns at most one chip.
func inboxChips(r inbox.Row, today time.Time) []*widget.Chip {
	switch due := r.Due.Local(); {
	case r.IsLate:
		return []*widget.Chip{widget.NewChip(i18n.N("inbox.late", max(int(today.Sub(due).Hours()/24), 0)+1), widget.ChipNegative)}
	case !due.IsZero() && datefmt.Date(due) == datefmt.Date(today):
		return []*widget.Chip{widget.NewChip(i18n.T("task.today"), widget.ChipWaiting)}
	case !due.IsZero():
		return []*widget.Chip{widget.NewChip(i18n.T("inbox.due", datefmt.DayAndMonth(due)), widget.ChipWaiting)}
	case r.Official.NeedsResubmission():
		return []*widget.Chip{widget.NewChip(i18n.T("inbox.submit_again"), widget.ChipWaiting)}
	case r.Official.Returned:
		return []*widget.Chip{widget.NewChip(i18n.T("issuing.state_returned"), widget.ChipWaiting)}
	case r.IsNew:
		return []*widget.Chip{widget.NewChip(i18n.T("reading_list.new"), widget.ChipAccent)}
	}

	return nil
}

func (a *Area) openInbox() { a.Shell.Push(&inboxPage{Area: a, scroll: pane.NewScroll()}) }

// inboxPage shows the whole inbox.
type inboxPage struct {
	shell.BaseView
	*Area
	meetings agenda.MeetingsView
	rows     []inbox.Row
	scroll   *widget.Scroll
}

func (v *inboxPage) Title() string { return i18n.T("inbox.title") }

func (v *inboxPage) Model() any {
	v.meetings = v.Agenda.Meetings()
	v.rows = v.Inbox(v.meetings)
	return []any{v.rows, v.meetings.Status, v.meetings.Today}
}

func (v *inboxPage) Draw() fyne.CanvasObject {
	return v.Shell.ListPage(widget.PageHeader{Title: v.Title()}, v.meetings.Status, v.scroll, v.inboxCards(v.rows, v.meetings.Today)...)
}
