package app

import (
	"fmt"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/shell"
)

// Start shows the user interface of a controller in a window, and keeps it up to date. Call Close to release it.
func Start(ctrl *controller.Controller, window fyne.Window, options shell.Options) *App {
	var ui shellMessages
	files := filepicker.FileDialogs{Window: window, Messages: &ui, PDFEngine: options.PDFEngine}
	options.SaveFile = func(_ fyne.Window, name string, data []byte, done func(error)) { files.Save(name, data, done) }
	options.SaveStream = files.SaveStream
	options.PickFiles = files.Pick
	options.Consoles = newConsoles(ctrl, files, options.LoadDesk)

	a := New(ServicesFromController(ctrl), window, options)
	ui.Shell = a.Shell
	a.Shell.Go = a.open
	a.unsubscribe = []func(){
		ctrl.Device.Subscribe(a.Shell.ScheduleUpdate),
		ctrl.Device.OnNotice(func(n device.UserNotice) { a.Shell.ShowErrorToast(device.NewError(n.ErrorCode)) }),
	}
	a.Shell.ScheduleUpdate() // the controller may have changed since the first screen was drawn

	return a
}

// Close closes all screens. It does not close the window or the controller.
func (a *App) Close() {
	for _, cancel := range a.unsubscribe {
		cancel()
	}
	a.Shell.Close()
	a.Covers.Clear()
}

func (a *App) open(r route.Route) {
	switch r := r.(type) {
	case route.Settings:
		a.Settings.Open()
	case route.Help:
		a.OpenHelp()
	case route.Meeting:
		if r.Item == "" {
			a.openMeetingOrShelf(r.ID)
		} else {
			a.openItemOrFolder(r.ID, r.Item)
		}
	case route.InvitationReply:
		a.Agenda.OpenInvitationReply(r.Meeting)
	case route.Exports:
		a.Exports.Open(r.Meeting)
	case route.OfficeExport:
		a.Exports.OpenOffice()
	case route.Reader:
		a.Reader.Open(r.Meeting)
	case route.Document:
		a.Reader.OpenDocument(r.Meeting, r.Row)
	case route.DocumentInAgenda:
		a.openDocumentOrItem(r.Meeting, r.Item, r.Document)
	case route.PresentedPage:
		a.Reader.OpenPresentedPage(r.Meeting)
	case route.File:
		a.Reader.OpenFile(r.Title, r.Ref)
	case route.DocumentSearch:
		a.Reader.OpenSearch(r.Meeting)
	case route.SearchHit:
		a.openSearchHit(r.Meeting, r.Hit, r.Phrase)
	case route.SearchResults:
		a.openAllSearchHits(r.Meeting, r.Phrase)
	case route.MarkedArea:
		a.showInReader(r.Meeting, r.At, r.Box)
	case route.VersionComparison:
		a.VersionComparison.Open(r.Meeting, r.At, r.OldVersion)
	case route.SideBySide:
		a.VersionComparison.OpenSideBySide(r.Meeting, r.At)
	case route.Notes:
		a.Notes.Open(r.Meeting)
	case route.SpeakingNote:
		a.Notes.EditSpeakingNote(r.Meeting, r.Item)
	case route.ChairConsole:
		a.OpenChairConsole(r.Meeting)
	case route.Attendance:
		a.Attendance.Open(r.Meeting)
	case route.Recusals:
		a.Attendance.OpenRecusals(r.Meeting)
	case route.Questions:
		a.SpeakingScreens.OpenQuestions(r.Meeting)
	case route.ServiceRequests:
		a.Requests.Open(r.Meeting)
	case route.Conclusion:
		a.Minutes.OpenConclusion(r.Meeting, r.Item)
	case route.OfficialDocuments:
		a.Official.Open(r.Meeting)
	case route.OfficialDocument:
		a.Official.OpenOfficial(r.Meeting, r.Ref, r.Page)
	case route.ListedOfficialDocument:
		a.Official.OpenFromList(r.Meeting, r.Ref, r.Page, r.IsExternal)
	case route.Signature:
		a.Signing.Open(r.Document, r.Title, r.OnPaper)
	case route.SigningKeys:
		a.Signing.OpenBindings()
	case route.Task:
		a.Tasks.OpenTask(r.ID)
	case route.TaskOrigin:
		a.openTaskOrigin(tasks.Origin{Meeting: r.Meeting, Item: r.Item})
	case route.Poll:
		a.Consultations.Open(r.ID)
	case route.LibraryCopy:
		a.Library.OpenCopy(r.Source)
	case route.NewMeeting:
		a.Home.OpenNewMeeting(r.IsCopy)
	case route.PollEditor:
		a.Consultations.Edit(r.ID)
	case route.Administration:
		a.openAddress("/admin/" + r.Section)
	case route.Statistics:
		a.openAddress("/statistics/" + r.Section)
	default:
		panic(fmt.Sprintf("app: no screen for %T", r))
	}
}
