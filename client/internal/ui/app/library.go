package app

import (
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/office/libraryscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Search hits, notes and addresses may name a library shelf or a poll wherever they name a meeting.

var _ = shell.Handle(openMeetingOrShelf)

func openMeetingOrShelf(env shell.Env, to route.Meeting) {
	switch {
	case meeting.IsShelfID(to.ID) && to.Item != "":
		libraryscreen.OpenFolder(env, to.ID, to.Item)
	case meeting.IsShelfID(to.ID):
		libraryscreen.Open(env, to.ID)
	case env.Consultations.IsConsultation(to.ID):
		env.Shell.Go(route.Poll{ID: to.ID})
	default:
		agendascreen.Open(env, to)
	}
}

// meetingOrShelfOf returns the ID that a view from openMeetingOrShelf shows, or "" for any other view.
func meetingOrShelfOf(v pane.View) string {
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
