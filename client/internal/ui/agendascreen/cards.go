package agendascreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func (v *Page) itemCard(i agenda.ItemRow) fyne.CanvasObject {
	var tap func()
	if i.CanReadDocuments && len(i.Documents) > 0 {
		tap = func() { v.openItem(i) }
	}
	return widget.NewCard(widget.CardData{
		Badge: widget.Badge{Text: i.Number, ShowsCheckMark: i.State == meeting.Done, IsCurrent: i.IsCurrent}, Title: display.ItemTitle(i), Subtitle: itemSubtitle(i),
		Chips: buildItemStatusChips(i), Selected: i.IsCurrent, ShowChevron: tap != nil}, tap)
}

// itemSubtitle returns one line of text about an agenda item: the responsible organisational unit, the person who
// presents the item, its duration and its number of documents.
func itemSubtitle(i agenda.ItemRow) string {
	var docs, timeText string
	if i.CanReadDocuments && len(i.Documents) > 0 {
		docs = i18n.N("agenda.documents", len(i.Documents))
	}
	planned, used := int(i.PlannedTime/time.Minute), int(i.UsedTime/time.Minute)
	switch {
	case planned > 0 && used > 0:
		timeText = i18n.T("agenda.minutes_used", used, planned)
	case planned > 0:
		timeText = i18n.T("agenda.minutes", planned)
	}
	return display.JoinWithDots(i.Unit, i.ReporterName, timeText, docs, i.ReasonPostponedOrWithdrawn)
}

func buildItemStatusChips(i agenda.ItemRow) []*widget.Chip {
	var out []*widget.Chip
	if i.Restricted && i.Title != "" {
		out = append(out, widget.NewChip(i18n.T("state.restricted"), widget.ChipNeutral).WithIcon(icons.Lock))
	}
	switch {
	case i.NotYetSeenByUser:
		out = append(out, widget.NewChip(i18n.T("reading_list.new"), widget.ChipAccent))
	case i.AddedAfterInvitation:
		out = append(out, widget.NewChip(i18n.T("reading_list.late"), widget.ChipNeutral))
	}
	renewed := slices.IndexFunc(i.Documents, agenda.DocumentRow.HasUnreadVersion)
	if renewed >= 0 && !(i.IsCurrent && len(i.Documents) > 1) {
		out = append(out, display.ReadingStatusChips(i.Documents[renewed], false)...)
	}
	switch i.State {
	case meeting.Running:
		out = append(out, widget.NewChip(i18n.T(i.StateTranslationKey), widget.ChipAccent))
		if i.ExceedsPlannedTime {
			out = append(out, widget.NewChip(i18n.T("agenda.late", max(int((i.UsedTime-i.PlannedTime)/time.Minute), 1)), widget.ChipNegative).WithIcon(icons.Clock))
		}
	case meeting.Suspended, meeting.Postponed, meeting.Withdrawn:
		out = append(out, widget.NewChip(i18n.T(i.StateTranslationKey), widget.ChipNeutral))
	}
	ready, n := 0, 0
	for _, d := range i.Documents {
		if d.MayBeStored() {
			n++
		}
		if d.Progress.IsComplete() {
			ready++
		}
	}
	if i.CanReadDocuments && n > 0 && ready < n && !(i.IsCurrent && n > 1) {
		out = append(out, widget.NewChip(i18n.T("agenda.loaded_of", ready, n), widget.ChipNeutral).WithIcon(icons.Download))
	}
	return out
}

// checkInPanel asks the user to check in, or confirms the check-in. It returns nil if neither applies.
func (v *Page) checkInPanel() fyne.CanvasObject {
	in := v.view.CheckIn
	if in.NeedsCheckIn() {
		kind := widget.ButtonFilled
		if len(v.presentedPageButton()) > 0 || v.roleOfConsoleToOpenNext() != "" {
			kind = widget.ButtonTinted // only one button per screen is filled
		}
		here := widget.NewButton(i18n.T("attendance.i_am_here"), kind, func() {
			if err := v.RollCall.CheckIn(v.MeetingID); err != nil {
				v.Shell.ShowCommandResult(err)
			}
			v.Shell.Update()
		}).WithIcon(icons.UserCheck).WithHeight(widget.ButtonHeightLarge)
		return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(i18n.T("attendance.ask"), widget.StyleHeading), widget.NewWrappingRow(theme.Gap, here))).WithColors(theme.CardBackground, theme.AccentColor)
	}
	if in.Presence != attendance.Present || !in.CanCheckIn || in.Since.IsZero() {
		return nil
	}
	return widget.Row(10, 1, widget.NewIcon(icons.UserCheck, theme.AccentColor, 24),
		widget.NewText(i18n.T("attendance.noted", datefmt.Time(in.Since.Local())), widget.StyleBody))
}

// attendanceCard returns the card that opens the attendance list, or nil unless the user is the chair or a secretary.
func (v *Page) attendanceCard() fyne.CanvasObject {
	if !v.view.IsSecretary && !v.view.IsChair || v.view.Phase == meeting.Draft {
		return nil
	}
	a := v.RollCall.Attendance(v.MeetingID)
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.UserCheck}, Title: i18n.T("attendance.title"), Subtitle: i18n.FormatQuorum(a.Quorum.Present, a.Quorum.Members, a.Quorum.Needed), ShowChevron: true},
		func() { v.OpenAttendance(v.MeetingID) })
}

// buildServiceCallAndMinutesCards returns the cards shown beside the agenda. One card lets the user request assistance.
// For a secretary, another card opens the minutes.
func (v *Page) buildServiceCallAndMinutesCards() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if card := v.ServiceCallCard(v.MeetingID); card != nil {
		out = append(out, card)
	}
	if !v.view.IsSecretary || v.view.Phase == meeting.Draft {
		return out
	}
	return append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: i18n.T("notes.title"), Subtitle: i18n.T("notes.lead"), ShowChevron: true, Compact: true},
		func() { v.OpenMinutes(v.MeetingID) }))
}

// reportsCard returns the card that opens the meeting's generated documents, such as the minutes. Only the chair and
// secretaries see the card, and only while the meeting is paused, adjourned or closed.
func (v *Page) reportsCard() fyne.CanvasObject {
	held := v.view.Phase == meeting.Paused || v.view.Phase == meeting.Adjourned || v.view.Phase == meeting.Closed
	if !held || v.view.CancellationReason != "" || !v.view.IsSecretary && !v.view.IsChair || v.Shell.Options.SaveFile == nil {
		return nil
	}
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: i18n.T("reports.title"), Subtitle: i18n.T("reports.which"), ShowChevron: true},
		func() { v.OpenReports(v.MeetingID) })
}

// exportButton returns the button below the agenda that leads to printing and exporting, if the user can do that.
func (v *Page) exportButton() []fyne.CanvasObject {
	if v.OpenExports == nil || v.view.IsProjector {
		return nil
	}
	return []fyne.CanvasObject{widget.NewWrappingRow(0, widget.NewButton(i18n.T("export.title"), widget.ButtonTinted, func() { v.OpenExports(v.MeetingID) }).WithIcon(icons.Download))}
}
