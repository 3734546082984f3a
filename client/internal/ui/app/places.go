package app

import (
	"slices"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/account/settingsscreen"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/office/consultationscreen"
	"phonghop/client/internal/ui/office/libraryscreen"
	"phonghop/client/internal/ui/office/taskscreen"
	"phonghop/client/internal/ui/official/officialscreen"
	"phonghop/client/internal/ui/reader/notescreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// Places implements shell.Router.
func (a *App) Places() []shell.Place {
	v := a.Agenda.Meetings()
	with := func(open func(shell.Env)) func() { return func() { open(a.Env) } }
	places := []shell.Place{
		{ID: shell.PlaceHome, Icon: icons.House, LabelKey: "place.home", Count: len(homescreen.Inbox(a.Env, v))},
		{ID: shell.PlaceMeetings, Icon: icons.Calendar, LabelKey: "meetings.title", Open: with(homescreen.OpenMeetings)},
		{
			ID:       shell.PlaceOpinions,
			Icon:     icons.MessageSquareText,
			LabelKey: "place.opinions",
			Open:     with(consultationscreen.OpenRegister),
		},
		{ID: shell.PlaceDocuments, Icon: icons.FileText, LabelKey: "place.documents", Open: with(officialscreen.OpenRegister)},
		{ID: shell.PlaceTasks, Icon: icons.ListChecks, LabelKey: "place.tasks", Open: with(taskscreen.OpenBoard)},
		{ID: shell.PlaceLibrary, Icon: icons.Library, LabelKey: "library.title", Open: a.openLibrary},
		{ID: shell.PlaceNotes, Icon: icons.NotebookPen, LabelKey: "place.notes", Open: with(notescreen.OpenAll)},
		{ID: shell.PlaceSearch, Icon: icons.Search, LabelKey: "common.search", Open: with(homescreen.OpenSearch)},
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
	if hasFigures {
		out = append(out, shell.Place{
			ID:       shell.PlaceStatistics,
			Icon:     icons.ChartColumn,
			LabelKey: "stats.title",
			Open:     a.sectionOpener(shell.PlaceStatistics, ""),
		})
	}

	seesAdministration := v.CanCreate || v.CanAdminister || v.AdministersUnit || v.Me.Has(roster.Auditor)
	if seesAdministration {
		out = append(out, shell.Place{
			ID:       shell.PlaceAdministration,
			Icon:     icons.Settings,
			LabelKey: "admin.title",
			HasAlert: v.Maintenance.NeedsAdministrator(),
			Open:     a.sectionOpener(shell.PlaceAdministration, ""),
		})
	}

	return out
}

func (a *App) openLibrary() { libraryscreen.Open(a.Env, meeting.SharedShelfID) }

// OpenAccountMenu implements shell.Router.
func (a *App) OpenAccountMenu() { settingsscreen.OpenAccountMenu(a.Env) }
