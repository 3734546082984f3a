package app

import (
	"slices"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// Places implements shell.Router.
func (a *App) Places() []shell.Place {
	v := a.agenda.Meetings()
	places := []shell.Place{
		{ID: shell.PlaceHome, Icon: icons.House, LabelKey: "place.home", Count: len(a.Home.Inbox(v))},
		{ID: shell.PlaceMeetings, Icon: icons.Calendar, LabelKey: "meetings.title", Open: a.Home.OpenMeetings},
		{
			ID:       shell.PlaceOpinions,
			Icon:     icons.MessageSquareText,
			LabelKey: "place.opinions",
			Open:     a.Consultations.OpenRegister,
		},
		{ID: shell.PlaceDocuments, Icon: icons.FileText, LabelKey: "place.documents", Open: a.Official.OpenRegister},
		{ID: shell.PlaceTasks, Icon: icons.ListChecks, LabelKey: "place.tasks", Open: a.Tasks.Open},
		{ID: shell.PlaceLibrary, Icon: icons.Library, LabelKey: "library.title", Open: a.openLibrary},
		{ID: shell.PlaceNotes, Icon: icons.NotebookPen, LabelKey: "place.notes", Open: a.Notes.OpenAll},
		{ID: shell.PlaceSearch, Icon: icons.Search, LabelKey: "common.search", Open: a.Home.OpenSearch},
	}
	if v.Me.IsOutsider {
		return slices.DeleteFunc(places, func(p shell.Place) bool {
			return slices.Contains([]shell.PlaceID{shell.PlaceOpinions, shell.PlaceDocuments, shell.PlaceTasks, shell.PlaceLibrary}, p.ID)
		})
	}

	return append(places, a.placesOfRoles(v)...)
}

// placesOfRoles returns the places that the user's roles add.
func (a *App) placesOfRoles(v agenda.MeetingsView) (out []shell.Place) {
	hasFigures := v.Me.Has(roster.Leader) || v.Me.Has(roster.Secretary) || slices.ContainsFunc(v.Past, func(m agenda.MeetingRow) bool {
		return m.IsInCurrentRoom() && (slices.Contains(m.Roles, meeting.Chair) || slices.Contains(m.Roles, meeting.Secretary))
	})
	if a.openStatistics != nil && hasFigures {
		out = append(out, shell.Place{
			ID:       shell.PlaceStatistics,
			Icon:     icons.ChartColumn,
			LabelKey: "stats.title",
			Open:     func() { a.openStatistics(a.requestedSection) },
		})
	}

	seesAdministration := v.CanCreate || v.CanAdminister || v.AdministersUnit || v.Me.Has(roster.Auditor)
	if a.openAdministration != nil && seesAdministration {
		out = append(out, shell.Place{
			ID:       shell.PlaceAdministration,
			Icon:     icons.Settings,
			LabelKey: "admin.title",
			HasAlert: v.Maintenance.NeedsAdministrator(),
			Open:     func() { a.openAdministration(a.requestedSection) },
		})
	}

	return out
}

// OpenAccountMenu implements shell.Router.
func (a *App) OpenAccountMenu() { a.Settings.OpenAccountMenu() }
