package app

import (
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/office/libraryscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Search hits, notes and addresses may name a library shelf or a poll wherever they name a meeting.

func (a *App) openLibrary() { a.Library.Open(meeting.SharedShelfID) }

func (a *App) openMeetingOrShelf(id string) {
	if meeting.IsShelfID(id) {
		a.Library.Open(id)
		return
	}

	if a.Consultations.IsConsultation(id) {
		a.Consultations.Open(id)
		return
	}

	a.Agenda.Open(id)
}

func (a *App) openItemOrFolder(id string, item meeting.ItemID) {
	if meeting.IsShelfID(id) {
		a.Library.OpenFolder(id, item)
		return
	}

	if a.Consultations.IsConsultation(id) {
		a.Consultations.Open(id)
		return
	}

	a.Agenda.OpenItem(id, item)
}

// meetingOrShelfOf returns the ID that a view from openMeetingOrShelf shows, or "" for any other view.
func meetingOrShelfOf(v shell.View) string {
	switch v := v.(type) {
	case *agendascreen.Page:
		return v.MeetingID
	case *libraryscreen.Page:
		return v.ShelfID
	case pollView:
		return v.ConsultationID()
	}

	return ""
}

func (a *App) addToLibrary(t officialdocs.Target) {
	a.Library.OpenCopy(library.Source{Place: library.Place{MeetingID: t.Meeting}, OfficialHash: t.Hash})
}
