package shell

import (
	"context"
	"reflect"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// Router connects a Shell to the screens of the application.
type Router interface {
	// FirstView returns the view at the bottom of the navigation stack for the given sign-in stage. It is called
	// whenever the stack is reset.
	FirstView(stage device.SignInStage) pane.View
	// LockIfIdle shows the lock screen if the user has been idle for too long, and reports whether it did.
	LockIfIdle() bool
	// BeforeDraw and AfterDraw are called by every Update while a user is signed in.
	BeforeDraw()
	AfterDraw()
	// Address returns the address of the open screens for the History; "" for the first view.
	Address() string
	// AdministrationSections lists the sections that a user may open, the main ones first.
	AdministrationSections(user agenda.MeetingsView) []Section
	// Places returns the places of the signed-in user in the order of the navigation. The first one is the first view.
	Places() []Place
	// OpenAccountMenu handles the user's own entry of the navigation.
	OpenAccountMenu()
	// Footer returns the model of the notice over the top view, and the function that builds it, which may return nil. It is called
	// while a user is signed in.
	Footer() (model any, build func() fyne.CanvasObject)
}

// Shell owns a window. It shows the screen for the current sign-in stage and manages the navigation stack.
type Shell struct {
	Window  fyne.Window
	Options Options
	// Files opens, saves and prints files.
	Files filepicker.FileDialogs
	// Host sends the requests whose responses matter as long as the window is open; see also NewHost.
	Host *pane.Host

	services    *controller.Controller
	router      Router
	prefs       Preferences
	signInStage device.SignInStage
	stack       *pane.Stack
	screenHosts map[int]*pane.Host // by index in Views
	openedPlace PlaceID            // of the second view, if EnterPlace opened it
	navigations int                // in progress; see startNavigation
	states      map[reflect.Type]any

	frame               *frame
	footer              *pane.Component
	pagesWithPrompts    *fyne.Container
	noticeSummary       *widget.NoticeSummary
	toast               *widget.Toast
	toastTimer          *time.Timer
	toastHasAction      bool
	toastText           string
	awaitedConfirmation *string         // see ShowSent
	layers              *fyne.Container // the frame, the summary of notices, the tooltip and the collapsed ballot
	promptColumn        *fyne.Container // the footer and the prompts
	prompts             []func()        // each updates one prompt
	unencryptedWarning  *widget.Banner  // nil if the connection is encrypted
	ballotOverlay       BallotOverlay   // nil in projector mode

	ctx             context.Context
	cancel          context.CancelFunc
	updateScheduled atomic.Bool
	stopClock       func() // nil before StartClocks
	unsubscribe     []func()
	appliedTheme    theme.Options
}

// New creates the Shell for a window and applies the preferences. Call Start next, and Close to release it.
func New(services *controller.Controller, window fyne.Window, options Options) *Shell {
	s := &Shell{
		Window:      window,
		Options:     options,
		services:    services,
		prefs:       options.Preferences,
		stack:       pane.NewStack(),
		screenHosts: map[int]*pane.Host{},
		states:      map[reflect.Type]any{},
	}

	s.Files = filepicker.FileDialogs{Window: window, Messages: s, PDFEngine: options.PDFEngine}
	s.Host = s.NewHost()
	s.stack.OnTopChanged = s.onTopPageChanged
	s.stack.OnTappedOutside = s.GoBack
	s.footer = pane.NewComponent()
	s.promptColumn = widget.Column(4, s.footer.Object())
	s.pagesWithPrompts = widget.WithNotices(s.stack.Object(), s.promptColumn)
	s.frame = newFrame(s.pagesWithPrompts, s.ScheduleUpdate)
	s.noticeSummary = widget.NewNoticeSummary()
	s.layers = container.New(pane.FillLayout{}, s.frame.box, container.NewWithoutLayout(s.noticeSummary), widget.NewTooltipLayer())
	s.toast = widget.NewToast(s.layers)
	s.ctx, s.cancel = context.WithCancel(context.Background())
	i18n.SetLanguage(s.prefs.Language)
	s.ApplyTheme(0)
	s.translateFyneStrings()

	return s
}

// Start fills the window, shows the router's first view, and follows the device from then on.
// ballot is nil if the window shows no ballots.
func (s *Shell) Start(router Router, ballot BallotOverlay) {
	s.router = router
	s.ballotOverlay = ballot
	s.Window.SetPadded(false)

	if ballot != nil {
		s.layers.Add(ballot.Object())
	}

	s.Window.SetContent(s.withUnencryptedWarning(s.toast.Object()))
	s.unsubscribe = []func(){
		i18n.OnLanguageChange(s.translate),
		s.services.Device.Subscribe(s.ScheduleUpdate),
		s.services.Device.OnNotice(func(n device.UserNotice) { s.ShowErrorToast(device.NewError(n.ErrorCode)) }),
	}

	s.bindKeyboardHandlers()
	s.Update()
}

func (s *Shell) translate() {
	s.translateFyneStrings()
	s.translateUnencryptedWarning()
	s.updatePrompts()
	s.Redraw()
}

// Close closes all screens. It does not close the window.
func (s *Shell) Close() {
	if s.IsClosed() {
		return
	}

	s.cancel()
	render.CallIfSet(s.stopClock)
	s.Host.Close()
	for _, cancel := range s.unsubscribe {
		cancel()
	}

	if s.toastTimer != nil {
		s.toastTimer.Stop()
	}

	for _, v := range s.Views() { // without drawing, because the window may be gone
		v.Close()
	}
}

// IsClosed reports whether Close has been called. It is safe to call from any goroutine.
func (s *Shell) IsClosed() bool { return s.ctx.Err() != nil }

// ShowErrorToast shows the message for an error as a toast, unless it is nil. It is safe to call from any goroutine.
func (s *Shell) ShowErrorToast(err error) {
	mainthread.DoAfterTap(func() {
		if !s.IsClosed() {
			s.ShowCommandResult(err)
		}
	})
}

// Update redraws whatever has changed. Nothing calls it periodically; see package clock.
func (s *Shell) Update() {
	s.updateScheduled.Store(false)
	if s.IsClosed() {
		return
	}

	// A view may ask for an update while it is being opened or loaded. The router must not navigate in the middle of that, and the view
	// would lose what it has asked of the clock.
	if s.navigations > 0 || s.stack.IsUpdating() {
		s.Refresh()
		s.ScheduleUpdate()
		return
	}

	s.update()
}

// startNavigation keeps Update from calling the router until end is called.
func (s *Shell) startNavigation() (end func()) {
	s.navigations++
	return func() { s.navigations-- }
}

func (s *Shell) update() {
	defer s.startNavigation()()

	clock.Reset()
	if stage := s.services.Device.Stage(); stage != s.signInStage || len(s.Views()) == 0 {
		s.signInStage = stage
		s.awaitedConfirmation = nil
		s.resetStack()
	}

	s.confirmIfAnswered() // first, so that the toast of a refusal replaces it
	if s.signInStage == device.StageSignedIn {
		if s.router.LockIfIdle() {
			return
		}
		s.router.BeforeDraw()
	}

	s.Refresh()
	s.refreshBallot()
	s.updatePrompts()

	if s.signInStage == device.StageSignedIn {
		s.router.AfterDraw()
	}
	if s.Options.History != nil {
		s.Options.History.Show(s.stack.Len(), s.router.Address())
	}
}

// Stage returns the sign-in stage that the window shows.
func (s *Shell) Stage() device.SignInStage { return s.signInStage }

// RoomName returns the name of the current room.
func (s *Shell) RoomName() string {
	name, _ := s.services.Chair.Office()
	return name
}

// Mark returns the office's emblem, or the program's icon.
func (s *Shell) Mark() fyne.CanvasObject {
	_, emblem := s.services.Chair.Office()
	return pane.NewProductMark(emblem)
}

// Download calls pane.Host.Download, and shows an error as a toast.
func (s *Shell) Download(request protocol.Request[protocol.File], name string) {
	s.Host.Download(request, name, s.ShowCommandResult)
}

// ScheduleUpdate schedules an Update because the models may have changed. It is safe to call from any goroutine.
func (s *Shell) ScheduleUpdate() {
	if s.updateScheduled.CompareAndSwap(false, true) {
		mainthread.DoAfterTap(s.Update)
	}
}

// ShowCommandResult shows a toast for an error, unless it is nil, and updates the screen.
func (s *Shell) ShowCommandResult(err error) {
	taps.ExpectChange() // the server's answer may arrive after both halves of a double tap
	if err != nil {
		s.ShowError(i18n.ErrorMessage(err))
	}
	s.Update()
}

// LeaveRoomAction returns the action that goes back to the room list, or nil in single-room mode.
func (s *Shell) LeaveRoomAction() func() {
	if s.Options.DisableRoomSelection {
		return nil
	}
	return func() {
		s.services.Device.LeaveRoom()
		s.Update()
	}
}

// Confirm asks a question in a dialog and calls onConfirm if the user agrees.
func (s *Shell) Confirm(confirmation widget.Confirmation, onConfirm func()) {
	widget.NewConfirmDialog(confirmation, onConfirm).ShowOn(s.Window.Canvas())
}
