package libraryscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// MeetingNotesSection lists the user's notes in one meeting.
func (a *Area) MeetingNotesSection(meetingID string) display.Section {
	pages := a.Library.MeetingNotes(meetingID)
	return display.Section{Model: pages, Draw: func() (out []fyne.CanvasObject) {
		for _, p := range pages {
			out = append(out, a.noteCard(meetingID, p, func() {}))
		}
		if len(out) == 0 {
			out = append(out, widget.EmptyState(icons.Pencil, i18n.T("library.no_notes"), i18n.T("library.notes_help"), nil))
		}
		return out
	}}
}
