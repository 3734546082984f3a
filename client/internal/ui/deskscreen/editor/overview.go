package editor

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/participants"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// copyMeeting opens the form that copies the open meeting.
func (ed *Editor) copyMeeting() {
	f := ed.Meeting.View.Form
	ed.options.MeetingForms.OpenCopyMeetingForm(agenda.MeetingRow{ID: ed.Meeting.ID, Title: f.Title, Kind: f.Kind, Place: f.Place, Starts: f.Starts, Ends: f.Ends}, true)
}

// buildOverview builds the meeting's details, its participants and the checklist of what is missing.
func (ed *Editor) buildOverview() fyne.CanvasObject {
	v := ed.Meeting.View
	switch {
	case !v.Exists && v.UnavailableErrorCode != "":
		return widget.EmptyState(icons.Info, i18n.Refusal(v.UnavailableErrorCode), "", nil)
	case !v.Exists:
		return widget.EmptyState(icons.Clock, i18n.T("common.loading"), "", nil)
	}
	when := i18n.FormatTimeRange(v.Form.Starts, v.Form.Ends)
	if when == "" {
		when = i18n.T("desk.no_time")
	}
	facts := []fyne.CanvasObject{widget.NewText(i18n.JoinWithDots(v.Form.Kind, i18n.T("desk.summary", len(v.Items), v.PlannedMinutes, v.DocumentCount)), widget.StyleSecondary),
		deskui.TextLineWithIcon(icons.Clock, when)}
	if v.Form.Place != "" {
		facts = append(facts, deskui.TextLineWithIcon(icons.MapPin, v.Form.Place))
	}
	if v.CanEdit {
		facts = append(facts, widget.NewButton(i18n.T("desk.edit_details"), widget.ButtonOutlined, ed.detailsForms.Open).WithIcon(icons.Pencil))
	}
	var objects []fyne.CanvasObject
	if !v.DraftDeletion.At.IsZero() {
		objects = append(objects, ed.detailsForms.BuildDiscardedDraftPanel())
	}
	objects = append(objects, widget.NewPanel(widget.Column(10, facts...)),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: i18n.T("desk.people"), Subtitle: ed.Meeting.ParticipantSummary(), ShowChevron: true}, ed.participantPages.OpenParticipantList))
	objects = append(objects, ed.readiness.build()...)
	if v.Phase != meeting.Draft && v.InvitationResponses.InviteeCount() > 0 {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.UserCheck}, Title: i18n.T("answer.list"), Subtitle: participants.InvitationReplySummary(v.InvitationResponses), ShowChevron: true}, ed.participantPages.OpenInvitationReplies))
	}
	if v.CanEdit && v.Phase != meeting.Draft {
		objects = append(objects, ed.invitationPages.EmailCard()...)
	}
	draft := v.Phase == meeting.Draft && v.DraftDeletion.At.IsZero()
	if draft && !v.DocumentDeadline.IsZero() {
		objects = append(objects, documentDeadlineLine(v))
	}
	if draft {
		objects = append(objects, ed.buildPublishProblemCards(v.PublishProblems)...)
	}
	row := func(title string, icon icons.Name, open func()) {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: title, ShowChevron: true, Compact: true}, open))
	}
	if v.CanEdit {
		row(i18n.T("desk.invitation"), icons.Send, ed.invitationPages.OpenInvitationText)
	}
	if ed.services.Agenda.Meetings().CanCreate {
		row(i18n.T("desk.copy_this"), icons.Copy, ed.copyMeeting)
	}
	return widget.Column(theme.Gap, objects...)
}

// documentDeadlineLine shows the deadline for documents. It adds a warning if the holidays of the deadline's year are
// not known yet, because the date may then be wrong.
func documentDeadlineLine(v admin.MeetingEditorView) fyne.CanvasObject {
	text := i18n.T("desk.due", i18n.FormatShortDate(v.DocumentDeadline), v.WorkingDaysFromDeadlineToMeeting)
	if v.DocumentDeadlinePassed {
		text = i18n.T("desk.overdue", i18n.FormatShortDate(v.DocumentDeadline), v.WorkingDaysFromDeadlineToMeeting)
	}
	if v.DeadlineUncertain {
		text += ". " + i18n.T("vote.ahead.deadline_lunar")
	}
	return deskui.TextLineWithIcon(icons.Clock, text)
}
