package display

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// RoundDownloadProgress rounds the download progress of documents to steps of 25 %. Without rounding, every downloaded
// page would cause a redraw, which costs more than loading the page.
func RoundDownloadProgress(docs []agenda.DocumentRow) []agenda.DocumentRow {
	out := make([]agenda.DocumentRow, len(docs))
	copy(out, docs)
	for i := range out {
		if l := out[i].Progress; l.TotalPages > 0 {
			out[i].Progress = session.DownloadProgress{CachedPages: l.CachedPages * 4 / l.TotalPages, TotalPages: 4}
		}
	}
	return out
}

// ItemTitle returns the title of an item, or a neutral placeholder if the title is hidden from the user.
func ItemTitle(i agenda.ItemRow) string {
	if i.Title == "" && i.TitleTranslationKey != "" {
		return i18n.T(i.TitleTranslationKey)
	}
	return i.Title
}

// ConnectionChip returns a chip with the connection state, or nil while connected.
func ConnectionChip(status agenda.Status) fyne.CanvasObject {
	switch status.ConnState {
	case session.ConnOffline, session.ConnEnded:
		return widget.NewChip(i18n.T("state.offline_short"), widget.ChipOffline)
	case session.ConnConnecting:
		return widget.NewChip(i18n.T("state.connecting"), widget.ChipNeutral)
	}
	return nil
}

// readingStatusChips returns a status chip if the document has a version newer than the version that the user read.
func readingStatusChips(d agenda.DocumentRow) []*widget.Chip {
	if !d.HasUnreadVersion() {
		return nil
	}
	return []*widget.Chip{widget.NewChip(i18n.T("reading_list.version"), widget.ChipAccent).WithIcon(icons.RefreshCw)}
}

// InvitationReplyLabel returns the label and icon of a reply to an invitation.
func InvitationReplyLabel(r meeting.RSVPReply) (label string, icon icons.Name) {
	switch r {
	case meeting.Coming:
		return i18n.T("rsvp.coming"), icons.Check
	case meeting.Absent:
		return i18n.T("rsvp.absent"), icons.X
	case meeting.SendsSubstitute:
		return i18n.T("rsvp.stand_in"), icons.Users
	}

	return i18n.T("rsvp.none"), icons.Clock
}

// SeatState returns how a seat is drawn, based on its occupant's state.
func SeatState(s rollcall.SeatRow) chart.SeatState {
	switch {
	case s.Person.ID == "":
		return chart.SeatFree
	case s.IsSpeaking:
		return chart.SeatSpeaking
	case s.Presence == attendance.Present:
		return chart.SeatPresent
	case s.Presence == "":
		return chart.SeatAwaitingOccupant
	}

	return chart.SeatAbsent
}

// maxPromptTitleRunes limits a meeting's title in a prompt.
const maxPromptTitleRunes = 80

// MeetingAndItem returns the line with which a prompt names its meeting and agenda item. itemNumber may be "".
func MeetingAndItem(meetingTitle, itemNumber string) string {
	if itemNumber != "" {
		itemNumber = i18n.T("agenda.item", itemNumber)
	}
	return JoinWithDots(Truncate(meetingTitle, maxPromptTitleRunes), itemNumber)
}

// AnnouncementText returns an announcement with its sender and audience.
func AnnouncementText(n requests.Announcement) string {
	audience := MeetingAndItem("", n.ItemNumber)
	if n.Private {
		audience = i18n.T("announcement.private")
	}
	return i18n.T("announcement.from", JoinWithDots(audience, n.SenderName), n.Text)
}

// SpeakerTime returns the text and style of a speaker's clock.
func SpeakerTime(s agenda.SpeechClock, now time.Time) (string, widget.ChipKind) {
	left := s.Remaining(now)
	switch {
	case !s.HasTimeLimit():
		return i18n.FormatDuration(s.Elapsed(now)), widget.ChipNeutral
	case left < 0:
		return i18n.T("floor.over", i18n.FormatDuration(-left)), widget.ChipNegative
	case s.InLastMinute(now):
		return i18n.T("floor.left", i18n.FormatDuration(left)), widget.ChipWaiting
	}

	return i18n.T("floor.left", i18n.FormatDuration(left)), widget.ChipNeutral
}

// FollowSpeech makes a chip show the SpeakerTime until the next update; see clock.Follow.
func FollowSpeech(chip *widget.Chip, s agenda.SpeechClock) {
	clock.Follow(chip, s.Since, func(now time.Time) { chip.Set(SpeakerTime(s, now)) })
}

// AbsenceReasonButtons returns a row of the common reasons for an absence. A tap passes the text to choose.
func AbsenceReasonButtons(choose func(reason string)) fyne.CanvasObject {
	row := widget.NewWrappingRow(8)
	for _, key := range []string{"rsvp.away", "rsvp.other_meeting", "rsvp.ill", "rsvp.private"} {
		row.Add(widget.NewButton(i18n.T(key), widget.ButtonTinted, func() { choose(i18n.T(key)) }))
	}
	return row
}

// PresentedTitle returns the title of the presented document, cut to maxRunes, and marked as old if a newer version exists.
func PresentedTitle(presenting agenda.PresentationView, maxRunes int) string {
	title := Truncate(presenting.DocumentTitle, maxRunes)
	if presenting.HasNewerVersion {
		return i18n.T("presenter.old_version", title)
	}
	return title
}

// UnsentChip marks a change that has not reached the server.
func UnsentChip() *widget.Chip {
	return widget.NewChip(i18n.T("state.unsent"), widget.ChipOffline).WithIcon(icons.CloudOff)
}

// PresenterRequestChip shows whether the user's request to present waits for the network or for the chair.
func PresenterRequestChip(isUnsent bool) *widget.Chip {
	if isUnsent {
		return UnsentChip().WithIcon(icons.Presentation)
	}
	return widget.NewChip(i18n.T("presenter.ask_waits"), widget.ChipAccent).WithIcon(icons.Presentation)
}

// MeetingEndedLabel returns the message for a closed or adjourned meeting, or "" for other phases.
func MeetingEndedLabel(p meeting.Phase) string {
	switch p {
	case meeting.Closed:
		return i18n.T("projector.closed")
	case meeting.Adjourned:
		return i18n.T("chair.adjourned")
	}
	return ""
}

// OldTimeOfReply says for which start a reply was given, or returns "" if the meeting has not been moved since.
func OldTimeOfReply(r meeting.RSVP) string {
	switch {
	case !r.IsForOldTime:
		return ""
	case r.OldStart.IsZero():
		return i18n.T("rsvp.for_old_time")
	}
	return i18n.Join(": ", i18n.T("rsvp.for_old_time"), datefmt.TimeAndDate(r.OldStart.Local()))
}
