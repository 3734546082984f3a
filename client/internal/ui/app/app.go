package app

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/account/settingsscreen"
	"phonghop/client/internal/ui/account/signinscreen"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/meeting/cover"
	"phonghop/client/internal/ui/meeting/exportscreen"
	"phonghop/client/internal/ui/office/consultationscreen"
	"phonghop/client/internal/ui/office/libraryscreen"
	"phonghop/client/internal/ui/office/taskscreen"
	"phonghop/client/internal/ui/official/officialscreen"
	"phonghop/client/internal/ui/official/signscreen"
	"phonghop/client/internal/ui/reader/comparescreen"
	"phonghop/client/internal/ui/reader/notescreen"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/attendancescreen"
	"phonghop/client/internal/ui/sitting/minutesscreen"
	"phonghop/client/internal/ui/sitting/projectorscreen"
	"phonghop/client/internal/ui/sitting/requestscreen"
	"phonghop/client/internal/ui/sitting/speakscreen"
)

// App is the user interface of one window. It implements shell.Router.
type App struct {
	Shell  *shell.Shell
	Covers *cover.Cache

	SignIn            signinscreen.Area
	Settings          settingsscreen.Area
	Home              homescreen.Area
	Agenda            agendascreen.Area
	Attendance        attendancescreen.Area
	SpeakingScreens   speakscreen.Area
	Requests          requestscreen.Area
	Minutes           minutesscreen.Area
	Official          officialscreen.Area
	Reader            readerscreen.Area
	VersionComparison comparescreen.Area
	Exports           exportscreen.Area
	Projector         projectorscreen.Area
	Tasks             taskscreen.Area
	Signing           signscreen.Area
	Library           libraryscreen.Area
	Notes             notescreen.Area
	Consultations     consultationscreen.Area

	openStatistics     func(section string) // nil if the program lacks it
	openAdministration func(section string) // likewise
	requestedSection   string               // of the administration or the statistics, while an address is being opened

	openPollEditor func(id string) // nil if the program neither has it nor can load it

	unsubscribe []func()

	device DeviceService
	agenda AgendaService
	reader ReaderService

	autoOpenedMeetingID string                     // ID of the meeting that was opened automatically
	consoleCheckedFor   string                     // the autoOpenedMeetingID that autoOpenChairConsole has handled
	servedMeetingID     string                     // ID of the meeting in session that the user has open as its secretary
	skipAutoOpen        bool                       // the user or an address has opened a meeting, so going back must stop at home
	pendingSearchHit    *selectedSearchHit         // search hit or address waiting for its data, or nil
	routeToRestore      *shell.SavedScreenLocation // route saved by the previous run, until it has been restored
	pendingAddress      string                     // address of a place that waits for the user's roles
	routeLoaded         bool
	isAgendaRestored    bool // restoreRoute has already opened the agenda
	savedRoute          shell.SavedScreenLocation

	isResuming       bool // until finishResuming has uncovered the window
	resumeTimer      *time.Timer
	restoredViewport pageview.ViewportState
	checkInMeetingID string // see pendingCheckIn
	picturedHash     string // of the document in the tab's stored picture, or ""
}

// New builds the user interface in a window and shows the first screen. Call Shell.Close to release it.
func New(services Services, window fyne.Window, options shell.Options) *App {
	a := &App{
		Shell:  shell.New(services.Shell, window, options),
		device: services.Device,
		agenda: services.Meetings,
		reader: services.Documents,
	}

	a.isResuming = options.Tab != nil
	a.Covers = cover.NewCache(services.Covers, window.Canvas())
	a.connectScreenCallbacks(services)
	a.connectConsoleCallbacks()
	a.connectDeskTabs()
	a.connectChairConsole(services.Console)
	a.connectConsultations(services.Consultations)
	a.Agenda.AddAbsentChairPrompt()
	a.Agenda.AddCheckInPrompt(a.pendingCheckIn)
	a.Attendance.AddGuestCallPrompt()
	a.Home.AddClockPrompt()
	a.Home.AddRestorePrompt()

	var ballot shell.BallotOverlay
	if !options.ShowProjectorView && options.Consoles.Ballot != nil {
		ballot = options.Consoles.Ballot(window, a.openDocumentPageOfVote)
	}

	a.Shell.Start(a, ballot)
	return a
}

// connectScreenCallbacks sets the callbacks with which one screen package opens the screens of another.
func (a *App) connectScreenCallbacks(services Services) {
	s := a.Shell
	a.SignIn = signinscreen.Area{Shell: s, Services: services.SignIn, SettingsButton: a.Settings.SettingsButton}
	a.Settings = settingsscreen.Area{Shell: s, Services: services.Settings, OpenBindings: a.Signing.OpenBindings}

	a.Home = homescreen.Area{
		Shell:               s,
		Services:            services.Home,
		OpenFile:            a.Reader.OpenFile,
		OpenAgenda:          a.openMeetingOrShelf,
		OpenSearchHit:       a.openSearchHit,
		OpenAllSearchHits:   a.openAllSearchHits,
		OpenDocument:        a.openDocumentOrItem,
		OpenInvitationReply: a.Agenda.OpenInvitationReply,
		OpenOfficial:        a.Official.OpenFromList,
		OpenConsultation:    a.Consultations.Open,
		OpenTask:            a.Tasks.OpenTask,
		TaskCard:            a.Tasks.TaskCard,
		NewCover:            a.Covers.New,
	}

	a.Agenda = agendascreen.Area{
		Shell:               s,
		Services:            services.Agenda,
		OpenDocument:        a.Reader.OpenDocument,
		OpenPresentedPage:   a.Reader.OpenPresentedPage,
		OpenSearch:          a.Reader.OpenSearch,
		OpenRecusals:        a.Attendance.OpenRecusals,
		OpenAttendance:      a.Attendance.Open,
		OpenQuestions:       a.SpeakingScreens.OpenQuestions,
		OfficialSection:     a.Official.MeetingSection,
		Covers:              a.Covers,
		ConclusionCard:      a.Minutes.ConclusionCard,
		OpenServiceCalls:    a.Requests.Open,
		ServiceCallSection:  a.Requests.PendingCallsSection,
		NewNotesSection:     a.Notes.NewSection,
		SpeakingNoteSection: a.Notes.SpeakingNoteSection,
		AnnouncementBanner:  a.Requests.AnnouncementBanner,
		NewFloorControls:    a.SpeakingScreens.NewFloorControls,
		DebateSection:       a.SpeakingScreens.DebateSection,
		PeopleSection:       a.SpeakingScreens.PeopleSection,
	}

	a.Attendance = attendancescreen.Area{Shell: s, Services: services.Attendance, ServiceCallSection: a.Requests.PendingCallsSection}
	a.SpeakingScreens = speakscreen.Area{Shell: s, Services: services.SpeakingScreens, OpenItem: a.Agenda.OpenItem}
	a.Requests = requestscreen.Area{Shell: s, Services: services.Requests}
	a.Minutes = minutesscreen.Area{Shell: s, Services: services.Minutes, TaskSection: a.Tasks.ConclusionSection}

	a.Official = officialscreen.Area{
		Shell:              s,
		Services:           services.Official,
		OpenConclusion:     a.Minutes.OpenConclusion,
		AddToLibrary:       a.addToLibrary,
		OpenReader:         a.Reader.OpenWith,
		EmbedReader:        a.Reader.Embed,
		OpenTab:            a.openDocumentsTab,
		HasTab:             a.hasDocumentsTab,
		PreparesPoll:       a.Consultations.IsSecretaryOf,
		LacksTasks:         a.Tasks.LacksTasks,
		HasOutdatedTasks:   a.Tasks.HasOutdatedTasks,
		UnsavedConclusions: a.Minutes.UnsavedConclusions,
	}

	a.Reader = readerscreen.Area{
		Shell:                 s,
		Services:              services.Reader,
		OpenItem:              a.openItemOrFolder,
		OpenVersionComparison: a.VersionComparison.Open,
		OpenSideBySide:        a.VersionComparison.OpenSideBySide,
		OpenServiceCalls:      a.Requests.Open,
		OpenOfficial:          a.Official.OpenOfficial,
		OpenHelp:              a.OpenHelp,
		OpenNotes:             a.Notes.Open,
		EditSpeakingNote:      a.Notes.EditSpeakingNote,
		AnnouncementBanner:    a.Requests.AnnouncementBanner,
		NewFloorControls:      a.SpeakingScreens.NewFloorControls,
	}

	a.Library = libraryscreen.Area{
		Shell:        s,
		Services:     services.Library,
		OpenDocument: a.Reader.OpenDocument,
		OpenSearch:   a.Reader.OpenSearch,
	}

	a.Notes = notescreen.Area{
		Shell:        s,
		Services:     services.Notes,
		ShowInReader: a.showInReader,
		OpenReader:   a.Reader.OpenWith,
	}

	a.VersionComparison = comparescreen.Area{Shell: s, Services: services.VersionComparison, EmbedReader: a.Reader.Embed}
	a.Exports = exportscreen.Area{Shell: s, Services: services.Exports}
	if s.Options.SaveStream != nil {
		a.Agenda.OpenExports = a.Exports.Open
		a.Settings.OpenExports = func() { a.Exports.Open("") }
	}

	a.Projector = projectorscreen.Area{Shell: s, Services: services.Projector}
	a.Signing = signscreen.Area{Shell: s, Services: services.Signing, PickKeyFile: filepicker.FileDialogs{Window: s.Window}.PickKeyFile}
	if a.Signing.CanSign() {
		a.Official.OpenSignDialog = a.openSignDialog
	}

	a.Tasks = taskscreen.Area{
		Shell:          s,
		Services:       services.Tasks,
		OpenTaskOrigin: a.openTaskOrigin,
		OpenFile:       a.Reader.OpenFile,
	}
}

// FirstView implements shell.Router.
func (a *App) FirstView(stage device.SignInStage) shell.View {
	a.autoOpenedMeetingID = ""
	a.consoleCheckedFor = ""
	a.Covers.Clear()

	if stage == device.StageLocked {
		a.routeLoaded, a.isAgendaRestored = false, false // unlocking reopens the meeting and the page
		return a.SignIn.NewLockPage()
	}

	if stage != device.StageSignedIn {
		a.checkInMeetingID = ""
		a.Reader.ForgetUser() // the next user has other documents
	}

	switch {
	case stage == device.StageSignIn:
		return a.SignIn.NewSignInPage()
	case stage != device.StageSignedIn:
		return a.SignIn.NewJoinPage()
	case a.Shell.Options.ShowProjectorView || a.agenda.CurrentUser().IsProjector:
		return a.Projector.NewPage()
	}

	return a.Home.NewPage()
}

// LockIfIdle implements shell.Router.
func (a *App) LockIfIdle() bool {
	locked := a.device.CheckIdle(render.TakeInput(), render.IsPhoneOrTablet())
	if locked {
		a.Shell.ResetToFirstView()
	}
	return locked
}

// BeforeDraw implements shell.Router. It continues navigation that was waiting for data.
func (a *App) BeforeDraw() {
	a.openRequestedAddress()
	a.restoreRoute()
	a.autoOpenMeeting()
	a.autoOpenChairConsole()
	a.openPendingSearchHit()
	a.openOfficialTabAfterClosing()
	a.Settings.ShowPINResetNotices()
}

// AfterDraw implements shell.Router.
func (a *App) AfterDraw() {
	if !a.agenda.IsInOtherSitting("") { // the alerts are kept until the sitting ends
		a.Tasks.NotifyUpdates()
	}

	a.Covers.Update()
	if r, ok := a.Shell.TopView().(*readerscreen.Page); ok && a.Shell.IsBallotOpen() {
		mainthread.Do(r.PageView().InterruptOverlay) // a browser would draw the stroke over the ballot
	}

	a.finishResuming()
	a.saveRoute()
	a.deleteOutdatedPicture()
}

// OpenHelp opens the help on top of any screen except the projector view.
func (a *App) OpenHelp() {
	if _, projector := a.Shell.TopView().(*projectorscreen.Page); !projector {
		a.Settings.OpenHelp()
	}
}
