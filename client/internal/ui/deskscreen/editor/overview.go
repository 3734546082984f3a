package editor

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/participants"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// copyMeeting opens the form that copies the open meeting.
func (ed *Editor) copyMeeting() {
	f := ed.Meeting.View.Form
	ed.options.MeetingForms.OpenCopyMeetingForm(agenda.MeetingRow{ID: ed.Meeting.ID, Title: f.Title, Kind: f.Kind, Place: f.Place, Starts: f.Starts, Ends: f.Ends}, true)
}

// buildSummary builds the meeting's details, the card that opens its participants, and what must be seen without
// scrolling.
func (ed *Editor) buildSummary() fyne.CanvasObject {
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
	contents := i18n.JoinWithDots(v.Form.Kind, i18n.T("desk.summary", len(v.Items), v.PlannedMinutes, v.DocumentCount))
	details := widget.CardData{Badge: widget.Badge{Icon: icons.Clock}, Title: when, Subtitle: v.Form.Place, ShowChevron: v.CanEdit, Compact: true}
	var edit func()
	if v.CanEdit {
		edit = ed.detailsForms.Open
	}
	var objects []fyne.CanvasObject
	if !v.DraftDeletion.At.IsZero() {
		objects = append(objects, ed.detailsForms.BuildDiscardedDraftPanel())
	}
	header := widget.NewWrappingRow(0, widget.NewText(contents, widget.StyleSecondary))
	if v.CanEdit {
		header.Add(widget.NewButton(i18n.T("desk.edit_details"), widget.ButtonPlain, edit).WithIcon(icons.Pencil))
	}
	people := widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: i18n.T("desk.people"), Subtitle: ed.Meeting.ParticipantSummary(), ShowChevron: true, Compact: true}
	if v.CanReschedule && !v.Form.Starts.IsZero() {
		edit = func() { ed.detailsForms.OpenRescheduleForm(ed.invitationPages.OpenEmails) }
	}
	objects = append(objects, header, ed.arrangeCards(widget.NewCard(details, edit), widget.NewCard(people, ed.participantPages.OpenParticipantList)))
	return widget.Column(8, slices.Concat(objects, ed.readiness.build(), ed.invitationPages.OutdatedBanner(), ed.detailsForms.BuildScheduleSection(ed.invitationPages.OpenEmails))...)
}

// arrangeCards stacks objects. In a wide column, it puts neighbouring cards side by side in pairs.
func (ed *Editor) arrangeCards(objects ...fyne.CanvasObject) fyne.CanvasObject {
	isCard := func(i int) bool { _, ok := objects[i].(*widget.Card); return ok }
	column := widget.Column(theme.Gap)
	for i := 0; i < len(objects); i++ {
		if ed.hasWideMainColumn() && i+1 < len(objects) && isCard(i) && isCard(i+1) {
			column.Objects = append(column.Objects, widget.EqualColumnsOrStack(theme.Gap, 280, objects[i], objects[i+1]))
			i++
		} else {
			column.Objects = append(column.Objects, objects[i])
		}
	}
	return column
}

// buildOverview builds the checklist of what is missing, and the cards for invitations and other actions.
func (ed *Editor) buildOverview() fyne.CanvasObject {
	v := ed.Meeting.View
	if !v.Exists {
		return nil
	}
	var objects []fyne.CanvasObject
	if v.Phase != meeting.Draft && v.CancellationReason == "" && v.InvitationResponses.InviteeCount() > 0 {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.UserCheck}, Title: i18n.T("rsvp.list"), Subtitle: participants.InvitationReplySummary(v.InvitationResponses), ShowChevron: true}, ed.participantPages.OpenInvitationReplies))
	}
	objects = append(objects, ed.invitationPages.EmailCard()...)
	draft := v.Phase == meeting.Draft && v.DraftDeletion.At.IsZero()
	if draft && !v.DocumentDeadline.IsZero() {
		objects = append(objects, documentDeadlineLine(v))
	}
	if draft {
		objects = append(objects, ed.buildPublishProblemCards(v.PublishProblems)...)
	}
	objects = append(objects, widget.Divider())
	row := func(title string, icon icons.Name, open func()) {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: title, ShowChevron: true, Compact: true}, open))
	}
	if v.CanEdit {
		row(i18n.T("desk.invitation"), icons.Send, ed.invitationPages.OpenInvitationText)
	}
	if ed.services.Agenda.Meetings().CanCreate {
		row(i18n.T("desk.copy_this"), icons.Copy, ed.copyMeeting)
	}
	return ed.arrangeCards(objects...)
}

// documentDeadlineLine shows the deadline for documents. It adds a warning if the holidays of the deadline's year are
// not known yet, because the date may then be wrong.
func documentDeadlineLine(v admin.MeetingEditorView) fyne.CanvasObject {
	text := i18n.T("desk.due", datefmt.Date(v.DocumentDeadline), v.WorkingDaysFromDeadlineToMeeting)
	if v.DocumentDeadlinePassed {
		text = i18n.T("desk.overdue", datefmt.Date(v.DocumentDeadline), v.WorkingDaysFromDeadlineToMeeting)
	}
	if v.DeadlineUncertain {
		text += ". " + i18n.T("vote.ahead.deadline_lunar")
	}
	return deskui.TextLineWithIcon(icons.Clock, text)
}
