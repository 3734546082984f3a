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
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/protocol"
)

func openInboxRow(env shell.Env, r inbox.Row) {
	env.Owed.MarkSeen(r.Subject)
	switch {
	case r.More > 0 && env.Shell.OpenPlace(shell.PlaceDocuments):
	case r.Route != nil:
		env.Shell.Go(r.Route)
	case r.Kind == inbox.AnswerInvitation, r.Kind == inbox.AnswerAgain:
		openInvitation(env, r)
	case r.Kind == inbox.GiveOpinion:
		env.Shell.Go(route.DocumentInAgenda{Meeting: r.Subject.Meeting, Item: r.Subject.Item})
		env.Shell.OpenVote(agenda.VoteRef{Meeting: r.Subject.Meeting, Item: r.Subject.Item, Vote: r.Subject.Vote})
	case r.Kind == inbox.SubmitDocuments:
		openSubmission(env, r.Subject.Meeting, string(r.Subject.Item))
	case r.Kind == inbox.RecoverText:
		showRefusedText(env, r)
	case r.Kind == inbox.ReadRestoreReport:
		showRestoreReport(env)
	case r.Kind == inbox.JoinRoom:
		askToJoinRoom(env, r)
	}
}

// OpenOwed opens the place of something that the user owes in a meeting or a poll, or says that it is no longer owed.
func OpenOwed(env shell.Env, id obligation.ID) {
	owed := env.Owed.InMeetings()
	at := slices.IndexFunc(owed, func(o obligation.Obligation) bool { return o.ID() == id })
	for _, row := range Inbox(env, env.Agenda.Meetings()) {
		if at >= 0 && row.Subject == owed[at].Subject {
			openInboxRow(env, row)
			return
		}
	}

	env.Shell.ShowToast(i18n.T("inbox.no_longer_owed"))
}

// askToJoinRoom shows another room's request. Closing the dialog gives no answer.
func askToJoinRoom(env shell.Env, r inbox.Row) {
	dialog := widget.NewDialog(widget.NewScroll(widget.Column(18, widget.NewText(i18n.T("join_room.ask", r.Title), widget.StyleHeading),
		widget.NewText(i18n.T("join_room.help"), widget.StyleBody))), 520)
	answer := func(endpoint protocol.Endpoint[protocol.None, protocol.None]) func() {
		return func() {
			dialog.Hide()
			env.Shell.Host.Send(endpoint.At(r.Room).Call, env.Shell.ShowCommandResult)
		}
	}

	dialog.WithFooter(
		widget.NewButton(i18n.T("join_room.decline"), widget.ButtonTinted, answer(protocol.DeclineRoomRequest)).WithDoubleTapGuard(),
		widget.NewButton(i18n.T("join_room.accept"), widget.ButtonFilled, answer(protocol.AcceptRoomRequest)).WithDoubleTapGuard(),
	)
	dialog.ShowOn(env.Shell.Window.Canvas())
}

// showRefusedText shows why a text was not accepted, and lets the user copy it. Closing the dialog keeps the text.
func showRefusedText(env shell.Env, r inbox.Row) {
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
		env.Drafts.DiscardRefusedText(r.Refused.ID)
	})
	dialog.WithFooter(discard.WithDoubleTapGuard(), widget.NewButton(i18n.T("reader.copy"), widget.ButtonFilled, func() {
		dialog.Hide()
		input.CopyText(r.Refused.Text)
		env.Shell.ShowToast(i18n.T("desk.copied"))
	}))

	dialog.ShowOn(env.Shell.Window.Canvas())
}

func openInvitation(env shell.Env, r inbox.Row) {
	if env.Agenda.Meeting(r.Subject.Meeting).Exists {
		env.Shell.Go(route.InvitationReply{Meeting: r.Subject.Meeting})
	} else { // in another room, or too far ahead to be loaded; its page asks for the answer
		openMeeting(env, findMeeting(env, r.Subject.Meeting))
	}
}

// Inbox returns what waits for the user.
func Inbox(env shell.Env, meetings agenda.MeetingsView) []inbox.Row {
	view := env.Device.SessionView()
	return inbox.Build(inbox.Sources{
		Meetings: meetings,
		Updates:  env.Agenda.Updates(),
		Owed:     env.Owed.InMeetings(),
		Reminded: env.Owed.Reminded(),
		DaysOff:  view.Roster.DaysOff,
		Now:      view.Now(env.Device.Now()),
		Tasks:    env.Tasks.Board(),
		Official: env.Official.Inbox(),
		Unread:   env.Official.Unread(),
		Refused:  env.Drafts.RefusedTexts(),

		ChangedMarks: env.Annotations.ChangedMarks,
	})
}

func inboxCards(env shell.Env, rows []inbox.Row, today time.Time) (out []fyne.CanvasObject) {
	if len(rows) == 0 {
		return append(out, widget.NewCard(widget.CardData{
			Badge:    widget.Badge{ShowsCheckMark: true},
			Title:    i18n.T("inbox.none"),
			Subtitle: i18n.T("inbox.none_help"),
		}, nil))
	}

	for _, r := range rows {
		data := widget.CardData{ClampsTitle: true, Chips: inboxChips(r, today), ChipsBelow: env.Shell.IsCompact()}
		if r.IsReminded {
			data.Chips = slices.Insert(data.Chips, 0, widget.NewChip(i18n.T("inbox.reminded"), widget.ChipWaiting).WithIcon(icons.Bell))
		}
		if r.Official.Meeting != "" {
			r.Title = display.OfficialName(r.Official.Row)
			data.Subtitle = r.Source // only the meeting distinguishes two minutes
		}

		if r.Refused.Meeting != "" {
			r.Source = findMeeting(env, r.Refused.Meeting).Title
		}
		if to, ok := r.Route.(route.DocumentInAgenda); ok && r.ChangedMarks > 0 {
			r.Source = changedMarksText(env, to.Meeting, r.ChangedMarks)
			data.Subtitle = r.Source
		}
		if r.More > 0 {
			r.Title = i18n.N("inbox.documents", r.More+1)
		}

		data.Title = i18n.Join(": ", i18n.T(r.Kind.VerbKey), r.Title)
		if !env.Shell.IsCompact() {
			data.Badge.Icon = r.Kind.Icon
			data.Subtitle = r.Source
			data.ShowChevron = true
		}

		data.Subtitle = display.Truncate(data.Subtitle, 90)
		out = append(out, widget.NewCard(data, func() { openInboxRow(env, r) }))
	}

	return out
}

func daysLate(due, today time.Time) int { return max(int(today.Sub(due).Hours()/24), 0) + 1 }

// NotifyReminders shows a toast and a system notification for new reminders, unless it is night or a ballot is on the screen.
func NotifyReminders(env shell.Env) {
	if !env.Shell.CanShowPrompts() || env.Tasks.IsQuietTime() {
		return
	}

	if n := env.Owed.TakeReminders(); n > 0 {
		caption := i18n.N("inbox.reminders", n)
		env.Shell.ShowToast(caption)
		if env.Shell.Options.ShowSystemNotification != nil {
			env.Shell.Options.ShowSystemNotification(i18n.T("app.title"), caption)
		}
	}
}

// inboxChips returns at most one chip.
func inboxChips(r inbox.Row, today time.Time) []*widget.Chip {
	switch due := r.Due.Local(); {
	case r.IsLate:
		return []*widget.Chip{widget.NewChip(i18n.N("inbox.late", daysLate(due, today)), widget.ChipNegative)}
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

func openInbox(env shell.Env) {
	env.Shell.Push(&inboxPage{searchable: searchable{env}, scroll: pane.NewScroll()})
}

// inboxPage shows the whole inbox.
type inboxPage struct {
	pane.BaseView
	searchable
	model  inboxModel
	scroll *widget.Scroll
}

type inboxModel struct {
	rows   []inbox.Row
	status agenda.Status
	today  time.Time
}

func (v *inboxPage) Title() string { return i18n.T("inbox.title") }

func (v *inboxPage) Model() any {
	meetings := v.Agenda.Meetings()
	v.model = inboxModel{rows: Inbox(v.Env, meetings), status: meetings.Status, today: meetings.Today}
	return v.model
}

func (v *inboxPage) Draw() fyne.CanvasObject {
	cards := inboxCards(v.Env, v.model.rows, v.model.today)
	return v.Shell.ListPage(widget.PageHeader{Title: v.Title()}, v.model.status, v.scroll, cards...)
}

// changedMarksText uses the meeting's form of address.
func changedMarksText(env shell.Env, meetingID string, count int) string {
	me := meeting.Participant{}.WithDetailsOf(env.Agenda.Meetings().Me.Person())
	if me.AddressIn(findMeeting(env, meetingID).FormOfAddress) == meeting.Comrade {
		return i18n.T("inbox.changed_marks_comrade", count)
	}
	return i18n.T("inbox.changed_marks", count)
}
