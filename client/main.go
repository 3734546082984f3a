package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"
	fyneapp "fyne.io/fyne/v2/app"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/watchdog"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/platform/android"
	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/ui/app"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/release"
)

// version is set at link time to the output of packaging/version.sh.
var version = release.Version

// appID identifies the app to the operating system. The app's preferences are also stored under this ID.
const appID = "vn.phonghop.client"

// programName returns the client name and version reported to the server. For browsers, the server detects the
// platform itself.
func programName() string {
	if inBrowser {
		return "phonghop " + version
	}
	system := runtime.GOOS
	if system == "darwin" {
		system = protocol.SystemMacOS
	}
	return "phonghop " + version + " (" + system + ")"
}

func main() {
	go osfile.ExpirePrintFiles()
	settings, err := loadSettings()
	if err != nil {
		fmt.Fprintln(os.Stderr, "phonghop:", err)
		os.Exit(2)
	}

	// Show all times in the meeting room's time zone (Vietnam), because a borrowed tablet may be set to any time zone.
	time.Local = workday.VietnamTimeZone
	if settings.Version {
		fmt.Println("phonghop", version)
		warnIfUnpatched(os.Stdout)
		return
	}

	warnIfUnpatched(os.Stderr)
	if err := checkDisplayIsAvailable(runtime.GOOS, os.Getenv); err != nil {
		fmt.Fprintln(os.Stderr, "phonghop:", err)
		os.Exit(1)
	}

	limitMemory()
	run(settings)
}

// warnIfUnpatched says so if the program was built by plain go build.
func warnIfUnpatched(w io.Writer) {
	if !render.FyneIsPatched() {
		_, _ = fmt.Fprintln(w, "phonghop: built without the patches to Fyne, so touch input is unreliable; build it with make")
	}
}

// prepareUIGoroutine keeps scheduled work from running before or after Fyne's event loop. Call releaseWork when the loop starts.
func prepareUIGoroutine() (releaseWork func()) {
	if render.IsMobileDriver() {
		return func() {}
	}
	if !inBrowser { // browsers and mobile apps end with their process
		mainthread.ClaimCurrentGoroutine() // never released, so that late callbacks do not run after shutdown
	}
	return mainthread.Hold()
}

// run shows the window and returns when it is closed.
func run(settings settings) {
	// All UI updates go through the mainthread package. Fyne therefore does not need to check whether it is called from
	// the wrong goroutine.
	fyneapp.SetMetadata(fyne.AppMetadata{
		ID:         appID,
		Name:       "phonghop",
		Version:    release.Version,
		Migrations: map[string]bool{"fyneDo": true},
	})

	a := fyneapp.NewWithID(appID)
	releaseWork := prepareUIGoroutine()
	widget.ListenToBrowserPointers()
	var size windowSize
	pdfEngine := pdfrender.New()

	deviceOptions := device.Options{
		CacheDir:       settings.Data,
		ClientVersion:  programName(),
		DeviceName:     deviceName(),
		HomeURL:        settings.homeURL(),
		IsResumedTab:   hasAlreadyRunInBrowserTab(),
		SharedDevice:   settings.sharedDevice,
		WindowSize:     size.get,
		AllowMulticast: android.AllowMulticast,
		PDFEngine:      pdfEngine,
		TabKeyStore:    tabKeyStore(),
		OpenRoomPage:   roomPageOpener(func() shell.Preferences { return settings.preferences(a.Preferences()) }),
	}

	continueStartPage(&deviceOptions)
	ctrl := controller.New(deviceOptions)
	defer ctrl.Device.Close()

	var inBackground atomic.Bool
	window := a.NewWindow("phonghop")
	window.Resize(settings.initialWindowSize(a.Preferences()))
	window.SetMaster()
	taps.Watch(window.Canvas())
	var ui *shell.Shell
	defer osfile.RemovePrintFiles()

	screens := app.Start(ctrl, window, shell.Options{
		Preferences:            settings.preferences(a.Preferences()),
		SavePreferences:        func(p shell.Preferences) { settings.savePreferences(a.Preferences(), p) },
		ShowProjectorView:      settings.Projector,
		DisableRoomSelection:   settings.homeURL() != "",
		Tab:                    currentTab(),
		History:                browserHistory(func() *shell.Shell { return ui }),
		QRCodeTarget:           settings.scannedQRCodeTarget,
		Unencrypted:            strings.HasPrefix(settings.homeURL(), "http://"),
		ToggleFullScreen:       fullScreenToggler(),
		ShowSystemNotification: newNotifier(a, func() bool { return !inBackground.Load() }),
		DownloadURL:            filepicker.DownloadURL,
		PDFEngine:              pdfEngine,
		LoadDesk:               deskLoader(),
	})

	ui = screens.Shell
	defer screens.Close()
	defer connectToTab(ctrl.Device, screens)()

	a11y.Start(window.Canvas(), ui.AccessibleScreen)
	defer followSignIn(ctrl, settings)()

	updateSize := func() { size.update(window) }
	defer ctrl.Device.Subscribe(func() { mainthread.Do(updateSize) })()
	defer serveUIInspector(window)()

	defer followAppLifecycle(a, ctrl.Device, &inBackground, settings.Projector)()

	a.Lifecycle().SetOnStarted(func() {
		releaseWork()
		keepScreenAwake()
		if settings.Projector && settings.Size == "" {
			window.SetFullScreen(true)
		}
	})

	window.SetCloseIntercept(func() {
		settings.saveWindowSize(a.Preferences(), window)
		window.Close()
	})
	ui.StartClocks()
	defer startWatchdog(settings, ctrl)()

	window.ShowAndRun()
}

// followAppLifecycle records whether the app is in the background, and checks the connection when it returns. On Android
// it also keeps the screen on during a sitting, and always for a projector.
func followAppLifecycle(a fyne.App, d *device.Device, inBackground *atomic.Bool, isProjector bool) (stop func()) {
	screen := android.NewScreen()
	a.Lifecycle().SetOnExitedForeground(func() {
		inBackground.Store(true)
		screen.SetInBackground(true)
	})
	a.Lifecycle().SetOnEnteredForeground(func() {
		inBackground.Store(false)
		screen.SetInBackground(false)
		go d.CheckConnection() // browser callbacks must not block
	})

	return d.Subscribe(func() {
		v := d.SessionView()
		screen.SetNeeded(isProjector || v.Me.Kind == roster.KindProjector || hasOpenSitting(v.List.Meetings))
	})
}

func hasOpenSitting(meetings []protocol.MeetingSummary) bool {
	return slices.ContainsFunc(meetings, func(m protocol.MeetingSummary) bool { return m.Phase == string(meeting.Open) })
}

// startWatchdog starts a watchdog that writes a goroutine dump to the data directory (or stderr) if the client hangs.
// The watchdog is disabled in browsers, which have only one thread. It is also disabled on mobile, where a suspended
// background app would look like a hang.
func startWatchdog(settings settings, ctrl *controller.Controller) (stop func()) {
	ctx, stop := context.WithCancel(context.Background())
	if inBrowser || fyne.CurrentDevice().IsMobile() {
		return stop
	}

	go watchdog.Watch(ctx, []watchdog.ResponsivenessProbe{
		{Component: "the window", Ping: func(answered func()) { mainthread.Do(answered) }},
		{Component: "the screen", Ping: mainthread.DoAfterTap},
		{Component: "the meeting room", Ping: func(answered func()) {
			go func() {
				ctrl.Device.Stage()
				answered()
			}()
		}},
	}, watchdog.NewHangReporter(settings.Data, time.Now, os.Stderr))

	return stop
}

// followSignIn runs the steps of the automatic sign-in, and reloads a browser whose server has been updated.
func followSignIn(ctrl *controller.Controller, settings settings) (stop func()) {
	auto := newAutoSignIn(settings)
	stop = ctrl.Device.Subscribe(func() {
		reloadOnVersionMismatch(ctrl)
		auto.performNextStep(ctrl.Device)
	})
	auto.performNextStep(ctrl.Device)

	return stop
}
