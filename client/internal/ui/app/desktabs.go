//go:build !no_desk

package app

import (
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/meeting/agendascreen"
)

// connectDeskTabs gives the meeting's page the secretary's tabs that other areas implement.
func (a *App) connectDeskTabs() {
	a.Agenda.NewDeskTab = map[agendascreen.Tab]func(meetingID string, show func()) pane.Tab{
		agendascreen.TabProceedings: func(id string, _ func()) pane.Tab {
			return a.Minutes.NewTab(id, a.Attendance.NewCompactRollCall(id))
		},
		agendascreen.TabDocuments: func(id string, show func()) pane.Tab {
			return a.Official.NewTab(id, show, func() bool {
				page := a.meetingPage(id)
				return page != nil && page.Tab() == agendascreen.TabDocuments
			})
		},
		agendascreen.TabDossier: func(id string, show func()) pane.Tab { return a.Exports.NewTab(id, show, a.Official.DossierSection) },
	}
}
