package app

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// An address names a place, a meeting, or a page in it:
//
//	/PLACE
//	/admin/SECTION
//	/statistics/export
//	/tasks/TASK[/result]
//	/opinions/POLL
//	/owed/OBLIGATION
//	/meeting/MEETING[/tab/TAB]
//	/meeting/MEETING/item/ITEM/document/DOCUMENT[/version/N][/page/N]
//
// The client itself requests these, when it has loaded the program that includes the desk:
//
//	/meetings/new, /meetings/copy
//	/console/poll/meeting/consultation-[POLL]
//	/console/reports/meeting/MEETING
//
// Without a version it means the newest one. An address holds only IDs and grants no access.

type (
	pollView           interface{ ConsultationID() string }
	administrationView interface{ Section() string }
	taskView           interface{ TaskID() task.ID }
)

// Address implements shell.Router.
func (a *App) Address() (address string) {
	if place := a.Shell.CurrentPlace(); place != shell.PlaceHome {
		address = "/" + string(place)
	}

	for _, v := range a.Shell.Views() {
		switch v := v.(type) {
		case pollView:
			address = "/opinions/" + v.ConsultationID()
		case administrationView:
			address = route.Administration{Section: v.Section()}.Address()
		case taskView:
			address = "/tasks/" + string(v.TaskID())
		case *agendascreen.Page:
			address = "/meeting/" + v.MeetingID
			if v.Tab() != agendascreen.TabAgenda {
				address += "/tab/" + string(v.Tab())
			}
		case *readerscreen.Page:
			if !a.Consultations.IsConsultation(v.MeetingID()) { // it has no agenda to open
				address = formatAddress(v.MeetingID(), a.Reader.View(v.MeetingID()))
			}
		}
	}

	return address
}

func formatAddress(meetingID string, v reader.View) string {
	address := "/meeting/" + meetingID
	at := v.Position
	if at.IsZero() {
		return address
	}

	address += "/item/" + string(at.Item) + "/document/" + string(at.Place.Document)
	if v.HasNewerVersion {
		address += "/version/" + strconv.Itoa(at.Place.Version)
	}

	return address + "/page/" + strconv.Itoa(at.Place.Page)
}

// parseAddress returns the console, the meeting and the page that an address names. All are zero if it is invalid.
func parseAddress(address string) (console, meetingID string, at protocol.MeetingHit) {
	values := map[string]string{}
	for pair := range slices.Chunk(strings.Split(strings.Trim(address, "/"), "/"), 2) {
		if len(pair) < 2 || !text.ValidID(pair[1]) {
			return "", "", at
		}
		values[pair[0]] = pair[1]
	}

	version, _ := strconv.Atoi(values["version"]) // 0 if it is absent
	page, _ := strconv.Atoi(values["page"])
	return values["console"], values["meeting"], protocol.MeetingHit{
		Item:     values["item"],
		Document: values["document"],
		Version:  max(version, 0),
		Page:     max(page, 1),
	}
}

// parsePlace returns the place of an address, and the ID of the task, poll or meeting to open there. meetingID is that of
// parseAddress.
func parsePlace(address, meetingID string) (place shell.PlaceID, id string) {
	if id, isPoll := strings.CutPrefix(meetingID, consultations.ConsolePrefix); isPoll {
		return shell.PlaceOpinions, id
	}
	if meetingID != "" {
		return shell.PlaceHome, meetingID
	}

	name, id, _ := strings.Cut(strings.Trim(strings.TrimSuffix(address, route.ResultSuffix), "/"), "/")
	if !text.ValidID(id) {
		id = ""
	}

	return shell.PlaceID(name), id
}

// openRequestedAddress opens the address that the user has asked for, above the meeting list.
func (a *App) openRequestedAddress() {
	if _, home := a.Shell.Views()[0].(*homescreen.Page); !home || a.Shell.Options.History == nil {
		return
	}
	address := cmp.Or(a.Shell.Options.History.TakeRequest(), a.pendingAddress)
	a.pendingAddress = ""
	if address != "" {
		a.openAddress(address)
	}
}

// openOwed opens what a notice links to, once the server has said whether it is still owed.
func (a *App) openOwed(address string, id obligation.ID) {
	if a.Device.SessionView().List.Epoch == "" {
		a.pendingAddress = address
		return
	}

	a.routeLoaded = true
	a.routeToRestore = nil
	a.skipAutoOpen = true
	homescreen.OpenOwed(a.Env, id)
}

func (a *App) openAddress(address string) {
	if id, isOwed := strings.CutPrefix(address, "/owed/"); isOwed {
		a.openOwed(address, obligation.ID(id))
		return
	}

	_, meetingID, _ := parseAddress(address)
	place, id := parsePlace(address, meetingID)
	isLoading := !a.Agenda.Meetings().Loaded && len(a.Shell.Views()) == 1 // the user's roles are not known yet
	awaitsRoles := isLoading && place == shell.PlaceMeetings && id != ""

	if awaitsRoles || !a.Shell.EnterPlace(place, a.sectionOpener(place, id)) {
		if isLoading {
			a.pendingAddress = address
		}
		return
	}

	a.routeLoaded = true
	a.routeToRestore = nil
	a.skipAutoOpen = true
	a.openInPlace(address)
}

// openInPlace opens what an address names in its place, which is open.
func (a *App) openInPlace(address string) {
	console, meetingID, at := parseAddress(address)
	place, id := parsePlace(address, meetingID)

	isPollEditor := console == "poll" && a.Shell.HasDesk()
	switch {
	case id == "": // the address names only the place
	case address == route.PastMeeting{}.Address() && a.Shell.HasDesk() && a.Agenda.Meetings().CanCreate:
		a.Shell.Go(route.PastMeeting{})
	case place == shell.PlaceMeetings && a.Shell.HasDesk() && a.Agenda.Meetings().CanDraft():
		a.Shell.Go(route.NewMeeting{IsCopy: address == route.NewMeeting{IsCopy: true}.Address()})
	case place == shell.PlaceOpinions && isPollEditor: // it is opened below
	case place == shell.PlaceOpinions:
		a.Shell.Go(route.Poll{ID: id})
	case place == shell.PlaceTasks:
		a.Shell.Go(route.Task{ID: task.ID(id), EntersResult: address == "/tasks/"+id+route.ResultSuffix})
	case meetingID != "":
		a.Shell.Go(route.Meeting{ID: meetingID})
		a.showTabOf(address)
	}

	switch {
	case isPollEditor:
		a.Shell.Go(route.PollEditor{ID: id})
	case console == "reports" && meetingID != "":
		a.Shell.Go(route.OfficialDocuments{Meeting: meetingID})
	case at.Item != "":
		a.pendingSearchHit = &selectedSearchHit{meetingID: meetingID, hit: at, deadline: time.Now().Add(searchHitLoadTimeout)}
	}
}

// sectionOpener returns the function that opens a section of a place, or nil if the place has no sections.
func (a *App) sectionOpener(place shell.PlaceID, section string) func() {
	switch place {
	case shell.PlaceAdministration:
		return func() { a.Shell.Go(route.Administration{Section: section}) }
	case shell.PlaceStatistics:
		return func() { a.Shell.Go(route.Statistics{Section: section}) }
	default:
		return nil
	}
}

// showTabOf selects the tab that an address names, if a meeting's page is on top.
func (a *App) showTabOf(address string) {
	_, tab, hasTab := strings.Cut(address, "/tab/")
	if page, ok := a.Shell.TopView().(*agendascreen.Page); ok && hasTab {
		page.ShowTab(agendascreen.Tab(tab))
	}
}
