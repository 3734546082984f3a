package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// scheduleChangePanel states that the meeting was cancelled or moved, and why. It returns nil otherwise.
func (v *Page) scheduleChangePanel() fyne.CanvasObject {
	m, moved := v.view, v.view.Rescheduled
	var title, details string
	reason, color := moved.Reason, theme.AccentColor
	switch {
	case m.CancellationReason != "":
		title, reason, color = i18n.T("schedule.cancelled"), m.CancellationReason, theme.NegativeColor
	case moved.At.IsZero(), moved.Starts.IsZero() && reason == "":
		return nil
	case m.Starts.IsZero():
		title = i18n.T("schedule.postponed")
	default:
		title = i18n.T("schedule.moved")
	}
	if before := display.JoinWithDots(display.FormatSchedule(moved.Starts, moved.Ends), moved.Place); before != "" {
		details = i18n.T("schedule.before", before)
	}
	if reason != "" {
		details = i18n.Join("\n", i18n.T("rsvp.because", reason), details)
	}
	return widget.NewPanel(widget.Column(8, widget.NewText(title, widget.StyleHeading), widget.NewText(details, widget.StyleBody))).WithColors(theme.CardBackground, color)
}

// buildInvitationReplyPanel asks whether the user will attend, or shows the reply already given. It returns nil before
// the invitation is sent and once the sitting has started.
func (v *Page) buildInvitationReplyPanel() fyne.CanvasObject {
	i := v.view.Invitation
	if v.view.Phase != meeting.Published && v.view.Phase != meeting.Adjourned || !i.CanAnswer || v.view.CheckIn.Presence != "" {
		return nil
	}
	if i.NeedsAnswer() || v.isEditingInvitationReply {
		kind := widget.ButtonTinted
		if v.roleOfConsoleToOpenNext() == "" && !v.view.CheckIn.NeedsCheckIn() { // check-in has priority for a user who is in the room
			kind = widget.ButtonFilled
		}
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("rsvp.title"), widget.StyleHeading)}
		if moved := v.view.Rescheduled; i.NeedsAnswer() && !v.view.Starts.IsZero() && !moved.Starts.IsZero() && !moved.Starts.Equal(v.view.Starts) {
			objects = append(objects, widget.NewText(i18n.T("schedule.answer_again"), widget.StyleBody))
		} else if i.Reminded {
			objects = append(objects, widget.NewText(i18n.T("rsvp.reminded"), widget.StyleBody))
		}
		objects = append(objects, v.BuildInvitationReplyButtons(v.MeetingID, kind, func() { v.isEditingInvitationReply = false }))
		return widget.NewPanel(widget.Column(theme.Gap, objects...)).WithColors(theme.CardBackground, theme.AccentColor)
	}
	word, icon := display.InvitationReplyLabel(i.Answer.Reply)
	caption := i18n.T("rsvp.said", word)
	if i.Answer.Reply == meeting.SendsSubstitute {
		caption = i18n.T("rsvp.said_stand_in", display.JoinWithDots(i.Answer.Name, i.Answer.Position))
	}
	change := widget.NewButton(i18n.T("rsvp.change"), widget.ButtonTinted, func() {
		v.isEditingInvitationReply = true
		v.Shell.Update()
	})
	return widget.NewPanel(widget.Column(8, widget.Row(10, 1, widget.NewIcon(icon, theme.AccentColor, 24), widget.NewText(display.JoinWithDots(caption, i.Answer.Reason), widget.StyleStrong)),
		widget.NewWrappingRow(theme.Gap, change)))
}

// BuildInvitationReplyButtons returns the three reply buttons: attend, decline and send a stand-in. onAnswered, if not
// nil, runs after a reply is accepted.
func (a *Area) BuildInvitationReplyButtons(meetingID string, attendKind widget.ButtonKind, onAnswered func()) fyne.CanvasObject {
	button := func(r meeting.RSVPReply, kind widget.ButtonKind, do func()) fyne.CanvasObject {
		word, icon := display.InvitationReplyLabel(r)
		return widget.NewButton(word, kind, do).WithIcon(icon).WithHeight(widget.ButtonHeightLarge)
	}
	form := func(r meeting.RSVPReply) func() {
		return func() { a.Shell.Push(newInvitationReplyForm(a, meetingID, r, onAnswered)) }
	}
	return widget.NewWrappingRow(theme.Gap,
		button(meeting.Coming, attendKind, func() { a.submitInvitationReply(meetingID, meeting.GiveRSVP{Reply: meeting.Coming}, onAnswered) }),
		button(meeting.Absent, widget.ButtonTinted, form(meeting.Absent)),
		button(meeting.SendsSubstitute, widget.ButtonTinted, form(meeting.SendsSubstitute)))
}

// OpenInvitationReply asks in a dialog whether the user will attend a meeting.
func (a *Area) OpenInvitationReply(meetingID string) {
	var items []widget.MenuItem
	for _, reply := range []meeting.RSVPReply{meeting.Coming, meeting.Absent, meeting.SendsSubstitute} {
		word, icon := display.InvitationReplyLabel(reply)
		items = append(items, widget.MenuItem{Icon: icon, Label: word, Run: func() {
			if reply == meeting.Coming {
				a.submitInvitationReply(meetingID, meeting.GiveRSVP{Reply: reply}, nil)
			} else {
				a.Shell.Push(newInvitationReplyForm(a, meetingID, reply, nil))
			}
		}})
	}
	widget.ShowMenu(a.Shell.Window.Canvas(), items...)
}

// submitInvitationReply sends a reply to an invitation, shows the outcome, and reports whether it was accepted.
func (a *Area) submitInvitationReply(meetingID string, reply meeting.GiveRSVP, onAnswered func()) bool {
	err := a.Agenda.AnswerInvitation(meetingID, reply)
	if err != nil {
		a.Shell.ShowCommandResult(err)
		return false
	}
	if onAnswered != nil {
		onAnswered()
	}
	a.Shell.ShowSent(a.Agenda.Meetings().Status, "rsvp.thanks")
	a.Shell.Update()
	return true
}

// invitationReplyForm is the screen for entering a reason for absence or the name of a stand-in.
type invitationReplyForm struct {
	shell.BaseView
	*Area
	meetingID                             string
	reply                                 meeting.RSVPReply
	onAnswered                            func()
	scroll                                *widget.Scroll
	nameField, positionField, reasonField *input.TextField
	language                              i18n.Language // the UI language when the fields were built
	draft                                 *pane.Draft
}

func newInvitationReplyForm(a *Area, meetingID string, reply meeting.RSVPReply, onAnswered func()) *invitationReplyForm {
	return &invitationReplyForm{Area: a, meetingID: meetingID, reply: reply, onAnswered: onAnswered, scroll: pane.NewScroll()}
}

type invitationReplyFormModel struct {
	Title    string
	Language i18n.Language
}

func (v *invitationReplyForm) Model() any {
	return invitationReplyFormModel{v.meetingTitle(), i18n.CurrentLanguage()}
}

func (v *invitationReplyForm) meetingTitle() string {
	if m := v.Agenda.Meeting(v.meetingID); m.Exists {
		return m.Title
	}
	return ""
}

func (v *invitationReplyForm) Title() string {
	word, _ := display.InvitationReplyLabel(v.reply)
	return word
}

// buildFieldsIfNeeded builds the form's input fields on first use and again when the UI language changes. Text that the
// user typed is saved as a draft and restored into the new fields.
func (v *invitationReplyForm) buildFieldsIfNeeded() {
	if v.reasonField != nil && v.language == i18n.CurrentLanguage() {
		return
	}
	v.language = i18n.CurrentLanguage()
	field := func(label string) *input.TextField {
		f := input.NewTextField(label, "")
		f.OnSubmitted = func(string) { v.sendReply() }
		f.OnCancelled = v.Shell.Pop
		return f
	}
	v.nameField = field(i18n.T("rsvp.stand_in_name"))
	v.positionField = field(i18n.T("rsvp.stand_in_position"))
	reason := i18n.T("rsvp.reason")
	if v.reply == meeting.SendsSubstitute {
		reason = i18n.T("rsvp.reason_if_any")
	}
	v.reasonField = field(reason)
	v.draft = pane.NewDraft(v.Shell.Drafts, "answer/"+v.meetingID+"/"+string(v.reply), v.nameField, v.positionField, v.reasonField)
}

func (v *invitationReplyForm) Draw() fyne.CanvasObject {
	v.buildFieldsIfNeeded()
	top := widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title())
	objects := []fyne.CanvasObject{widget.NewText(v.meetingTitle(), widget.StyleHeading)}
	if v.reply == meeting.SendsSubstitute {
		objects = append(objects, v.nameField, v.positionField, widget.NewText(i18n.T("rsvp.stand_in_help"), widget.StyleSecondary))
	}
	objects = append(objects, v.reasonField, v.reasonButtons(),
		widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.ButtonTinted, v.Shell.Pop).WithHeight(widget.ButtonHeightLarge),
			widget.NewButton(i18n.T("common.send"), widget.ButtonFilled, v.sendReply).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Send)))
	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, 640, objects...), nil)
}

// reasonButtons returns one button for each common reason for absence. Tapping a button enters that reason in the form.
func (v *invitationReplyForm) reasonButtons() fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, key := range []string{"rsvp.away", "rsvp.other_meeting", "rsvp.ill", "rsvp.private"} {
		out = append(out, widget.NewButton(i18n.T(key), widget.ButtonTinted, func() { v.reasonField.SetText(i18n.T(key)) }))
	}
	return widget.NewWrappingRow(8, out...)
}

func (v *invitationReplyForm) sendReply() {
	v.nameField.SetError("")
	v.reasonField.SetError("")
	switch {
	case v.reply == meeting.SendsSubstitute && v.nameField.Text() == "":
		v.nameField.SetError(i18n.T("desk.needed"))
	case v.reply == meeting.Absent && v.reasonField.Text() == "":
		v.reasonField.SetError(i18n.Refusal(string(meeting.NeedsReason)))
	default:
		a := meeting.GiveRSVP{Reply: v.reply, Reason: v.reasonField.Text(), Name: v.nameField.Text(), Position: v.positionField.Text()}
		if v.submitInvitationReply(v.meetingID, a, v.onAnswered) {
			v.draft.Discard()
			v.Shell.Pop()
		}
		return
	}
	v.scroll.Refresh() // the error text under a field changes the layout
}
