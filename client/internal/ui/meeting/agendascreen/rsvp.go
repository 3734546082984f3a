package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

var _ = shell.Handle(openInvitationReply)

// openInvitationReply asks in a dialog whether the user will attend a meeting.
func openInvitationReply(env shell.Env, r route.InvitationReply) {
	m := env.Agenda.Meeting(r.Meeting)
	column := widget.Column(theme.Gap, widget.NewText(i18n.T("rsvp.title"), widget.StyleHeading), widget.NewText(m.Title, widget.StyleBody),
		widget.NewText(i18n.Join("\n", scheduleText(m), invitationHelp(m)), widget.StyleSecondary))
	dialog := widget.NewDialog(widget.NewScroll(widget.WithPadding(4, 4, column)), 680)

	buttons := buildReplyButtons(env, r.Meeting, m.Invitation, dialog.Hide)
	if env.Shell.IsCompact() {
		column.Add(widget.Column(8, buttons...))
	} else {
		column.Add(widget.DialogButtons(buttons...))
	}

	dialog.ShowOn(env.Shell.Window.Canvas())
}

// buildReplyButtons returns a button for each reply, and one to give none.
func buildReplyButtons(env shell.Env, meetingID string, invitation agenda.InvitationStatus, closeDialog func()) []fyne.CanvasObject {
	button := func(reply meeting.RSVPReply, kind widget.ButtonKind) fyne.CanvasObject {
		label, _ := display.InvitationReplyLabel(reply)
		return widget.NewButton(label, kind, func() {
			closeDialog()
			if reply == meeting.Coming {
				env.Shell.ShowCommandResult(sendInvitationReply(env, meetingID, meeting.GiveRSVP{Reply: reply}))
			} else {
				openAbsenceForm(env, meetingID, reply)
			}
		})
	}

	out := []fyne.CanvasObject{widget.NewButton(i18n.T("common.close"), widget.ButtonPlain, closeDialog),
		button(meeting.Absent, widget.ButtonTinted)}
	if !invitation.MustAttendInPerson {
		out = append(out, button(meeting.SendsSubstitute, widget.ButtonTinted))
	}

	return append(out, button(meeting.Coming, widget.ButtonFilled))
}

// invitationHelp returns the earlier date, if any, and the user's reply or why one is needed now.
func invitationHelp(m agenda.MeetingView) string {
	moved := m.Rescheduled
	help := invitationReplyText(m.Invitation)
	hasNewStart := !m.Starts.IsZero() && !moved.Starts.IsZero() && !moved.Starts.Equal(m.Starts)
	if m.Invitation.Answer.IsForOldTime || (help == "" && hasNewStart) {
		help = i18n.Join("\n", help, i18n.T("schedule.answer_again"))
	} else if m.Invitation.Reminded {
		help = i18n.T("rsvp.reminded")
	}

	if before := display.JoinWithDots(display.FormatSchedule(moved.Starts, moved.Ends), moved.Place); before != "" {
		return i18n.Join("\n", i18n.T("schedule.before", before), help)
	}

	return help
}

// invitationReplyText describes a reply, or returns "" if there is none.
func invitationReplyText(invitation agenda.InvitationStatus) string {
	answer := invitation.Answer
	if answer.Reply == "" {
		return ""
	}

	label, _ := display.InvitationReplyLabel(answer.Reply)
	oldTime := display.OldTimeOfReply(answer)
	if invitation.IsUnsent {
		return display.JoinWithDots(label, answer.Name, i18n.T("state.will_send"))
	}
	if answer.Reply == meeting.SendsSubstitute {
		return display.JoinWithDots(i18n.T("rsvp.said_stand_in", answer.Name), answer.Position, answer.Reason, oldTime)
	}

	return display.JoinWithDots(i18n.T("rsvp.said", label), answer.Reason, oldTime)
}

func sendInvitationReply(env shell.Env, meetingID string, reply meeting.GiveRSVP) error {
	err := env.Agenda.AnswerInvitation(meetingID, reply)
	if err == nil {
		env.Shell.Update()
		env.Shell.ShowSent(env.Agenda.Meetings().Status, "rsvp.thanks")
	}
	return err
}

// openAbsenceForm asks for the reason of an absence, or for the stand-in.
func openAbsenceForm(env shell.Env, meetingID string, reply meeting.RSVPReply) {
	field := func(key string) *input.TextField { return input.NewTextField(i18n.T(key), "") }
	name := field("rsvp.stand_in_name")
	position := field("rsvp.stand_in_position")
	reason := field("rsvp.reason")
	if old := env.Agenda.Meeting(meetingID).Invitation.Answer; old.IsForOldTime && old.Reply == reply { // one tap confirms it
		name.SetText(old.Name)
		position.SetText(old.Position)
		reason.SetText(old.Reason)
	}

	draft := pane.NewDraft(env.Drafts, "answer/"+meetingID+"/"+string(reply), name, position, reason)
	required := reason

	var objects []fyne.CanvasObject
	if reply == meeting.SendsSubstitute {
		required = name
		objects = []fyne.CanvasObject{name, position, widget.NewText(i18n.T("rsvp.stand_in_help"), widget.StyleSecondary)}
		reason.SetLabel(i18n.T("rsvp.reason_if_any"))
	}

	submit := func() bool {
		if required.Text() == "" {
			required.SetError(i18n.T("desk.needed"))
			return false
		}

		answer := meeting.GiveRSVP{Reply: reply, Reason: reason.Text(), Name: name.Text(), Position: position.Text()}
		if err := sendInvitationReply(env, meetingID, answer); err != nil {
			required.SetError(i18n.ErrorMessage(err))
			return false
		}

		draft.Discard()
		return true
	}

	title, _ := display.InvitationReplyLabel(reply)
	env.Shell.ShowForm(shell.FormDialog{
		Title:       title,
		SubmitLabel: i18n.T("common.send"),
		Submit:      submit,
		Objects:     append(objects, reason, display.AbsenceReasonButtons(reason.SetText)),
	})
}
