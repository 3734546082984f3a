package app

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/ui/account/settingsscreen"
	"phonghop/client/internal/ui/account/signinscreen"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/meeting/cover"
	_ "phonghop/client/internal/ui/meeting/exportscreen" // for its routes
	"phonghop/client/internal/ui/office/taskscreen"
	_ "phonghop/client/internal/ui/reader/comparescreen" // for its routes
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/attendancescreen"
	"phonghop/client/internal/ui/sitting/projectorscreen"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/domain/obligation"
)

// App is the user interface of one window. It implements shell.Router.
type App struct {
	shell.Env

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

// Start shows the user interface of a controller in a window, and keeps it up to date. Call Close to release it.
func Start(services *controller.Controller, window fyne.Window, options shell.Options) *App {
	env := shell.New(services, window, options).Env()
	a := shell.State[App](env.Shell)
	a.Env = env
	a.isResuming = options.Tab != nil

	agendascreen.AddAbsentChairPrompt(env)
	agendascreen.AddCheckInPrompt(env, a.pendingCheckIn)
	attendancescreen.AddGuestCallPrompt(env)
	homescreen.AddClockPrompt(env)
	homescreen.AddRestorePrompt(env)
	homescreen.AddReminderPrompt(env)

	var ballot shell.BallotOverlay
	if !options.ShowProjectorView {
		ballot = voteview.NewBallot(env, a.openDocumentPageOfVote)
	}

	env.Shell.Start(a, ballot)
	return a
}

// Close closes all screens. It does not close the window or the controller.
func (a *App) Close() {
	a.Shell.Close()
	cover.CacheOf(a.Env).Clear()
}

// FirstView implements shell.Router.
func (a *App) FirstView(stage device.SignInStage) pane.View {
	a.autoOpenedMeetingID = ""
	a.consoleCheckedFor = ""
	cover.CacheOf(a.Env).Clear()

	if stage == device.StageLocked {
		a.routeLoaded, a.isAgendaRestored = false, false // unlocking reopens the meeting and the page
		return signinscreen.NewLockPage(a.Env)
	}

	if stage != device.StageSignedIn {
		a.checkInMeetingID = ""
		readerscreen.ForgetUser(a.Env) // the next user has other documents
	}

	switch {
	case stage == device.StageSignIn:
		return signinscreen.NewSignInPage(a.Env)
	case stage != device.StageSignedIn:
		return signinscreen.NewJoinPage(a.Env)
	case a.Shell.Options.ShowProjectorView || a.Agenda.CurrentUser().IsProjector:
		return projectorscreen.NewPage(a.Env)
	}

	return homescreen.NewPage(a.Env)
}

// LockIfIdle implements shell.Router.
func (a *App) LockIfIdle() bool {
	locked := a.Device.CheckIdle(render.TakeInput(), render.IsPhoneOrTablet())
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
	settingsscreen.ShowPINResetNotices(a.Env)
}

// AfterDraw implements shell.Router.
func (a *App) AfterDraw() {
	if !a.Agenda.IsInOtherSitting("") { // the alerts are kept until the sitting ends
		homescreen.NotifyReminders(a.Env)
		taskscreen.NotifyUpdates(a.Env)
	}

	switch top := a.Shell.TopView().(type) {
	case taskView:
		a.Owed.MarkSeen(obligation.Subject{Task: top.TaskID()})
	case pollView:
		a.Owed.MarkSeen(obligation.Subject{Meeting: top.ConsultationID()})
	case *agendascreen.Page:
		a.Owed.MarkSeen(obligation.Subject{Meeting: top.MeetingID})
	}

	cover.CacheOf(a.Env).Update()
	if r, ok := a.Shell.TopView().(*readerscreen.Page); ok && a.Shell.IsBallotOpen() {
		mainthread.Do(r.PageView().InterruptOverlay) // a browser would draw the stroke over the ballot
	}

	a.finishResuming()
	a.saveRoute()
	a.deleteOutdatedPicture()
}
