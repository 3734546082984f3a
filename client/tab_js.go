package main

import (
	"encoding/hex"
	"encoding/json"
	"strconv"
	"syscall/js"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/platform/history"
	"phonghop/client/internal/ui/app"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// These are keys in the browser's sessionStorage. Each tab has its own sessionStorage, which survives page reloads and
// is deleted when the tab closes.
const (
	clientStartedStorageKey = "phonghop-tab"
	routeStorageKey         = "phonghop-route"
	cacheKeyStorageKey      = "phonghop-cache-key"
	reloadTimeStorageKey    = "phonghop-reload-time"
)

// readSessionStorage reads a value from the browser's sessionStorage. Like writeSessionStorage, it fails silently if
// the browser has no sessionStorage.
func readSessionStorage(name string) (text string) {
	defer func() { _ = recover() }()
	if v := js.Global().Get("sessionStorage").Call("getItem", name); v.Type() == js.TypeString {
		return v.String()
	}
	return ""
}

func writeSessionStorage(name, text string) {
	defer func() { _ = recover() }()
	js.Global().Get("sessionStorage").Call("setItem", name, text)
}

func removeFromSessionStorage(name string) {
	defer func() { _ = recover() }()
	js.Global().Get("sessionStorage").Call("removeItem", name)
}

// hasAlreadyRunInBrowserTab reports whether the client already ran in this tab.
func hasAlreadyRunInBrowserTab() bool {
	was := readSessionStorage(clientStartedStorageKey) != ""
	writeSessionStorage(clientStartedStorageKey, "1")
	return was
}

// startPage returns the object of start.js, which documents its functions.
func startPage() js.Value { return js.Global().Get("phonghopStart") }

// continueStartPage gives the device the identity and the sign-in of the start page, and lets it delete that page's picture.
func continueStartPage(o *device.Options) {
	o.DeletePicture = browserTab{}.DeletePicture

	identity := startPage().Get("device")
	o.ID = identity.Get("id").String()
	o.Key = identity.Get("key").String()
	_ = json.Unmarshal([]byte(startPage().Call("takeSignIn").String()), &o.PageSignIn) // without it, the cookie still works
}

// connectToTab tells the start page whether a user is signed in, takes a name that was tapped there, and saves the screen
// when the tab is hidden.
func connectToTab(d *device.Device, ui *app.App) (stop func()) {
	startPage().Call("onHidden", js.FuncOf(func(js.Value, []js.Value) any {
		go mainthread.Do(ui.SaveScreen) // it has run when this callback returns, because Go returns only once it is idle
		return nil
	}))

	startPage().Call("onPersonTapped", js.FuncOf(func(_ js.Value, args []js.Value) any {
		person := meeting.PersonID(args[0].String())
		go mainthread.Do(func() {
			ui.Shell.Options.TappedPerson = person
			ui.Shell.Update()
		})
		return nil
	}))

	var last device.SignInStage
	report := func() {
		stage := d.Stage()
		if last == "" && stage == device.StageSignIn && d.SignIn().RoomName == "" {
			return // the cookie is being checked
		}

		if stage != last {
			last = stage
			startPage().Call("setSignedIn", stage == device.StageSignedIn, string(d.SignIn().Usage))
		}

		if stage != device.StageSignedIn {
			browserTab{}.Uncover()
		}
	}

	report()
	return d.Subscribe(report)
}

// browserTab implements shell.Tab. It keeps the location in the tab's sessionStorage.
type browserTab struct{}

func currentTab() shell.Tab { return browserTab{} }

// Load implements shell.Tab.
func (browserTab) Load() (route shell.SavedScreenLocation, ok bool) {
	saved := startPage().Call("place").String()
	if saved == "null" {
		saved = readSessionStorage(routeStorageKey)
	}
	ok = json.Unmarshal([]byte(saved), &route) == nil
	return route, ok
}

// Save implements shell.Tab.
func (browserTab) Save(route shell.SavedScreenLocation) {
	if data, err := json.Marshal(route); err == nil {
		writeSessionStorage(routeStorageKey, string(data))
	}
}

// IsCovered implements shell.Tab.
func (browserTab) IsCovered() bool { return startPage().Call("isCovered").Bool() }

// Uncover implements shell.Tab.
func (browserTab) Uncover() { startPage().Call("uncover") }

// StorePicture implements shell.Tab.
func (browserTab) StorePicture(at fyne.Position, size fyne.Size, until time.Time) {
	var millis int64
	if !until.IsZero() {
		millis = until.UnixMilli()
	}
	startPage().Call("requestPicture", at.X, at.Y, size.Width, size.Height, millis)
}

// DeletePicture implements shell.Tab.
func (browserTab) DeletePicture() { startPage().Call("deletePicture") }

// browserHistory connects the browser's Back and Forward buttons to the shell that ui returns once the client runs.
func browserHistory(ui func() *shell.Shell) shell.History {
	var tracker *history.Tracker
	tracker = history.Listen(func(to history.Entry) {
		go mainthread.Do(func() { // browser callbacks must not block
			tracker.Moved(to, ui().TryGoBack)
			ui().Update()
		})
	})
	return tracker
}

// sessionKeyStore keeps the cache key of a shared device in the sessionStorage of the browser tab.
type sessionKeyStore struct{}

func tabKeyStore() device.TabKeyStore { return sessionKeyStore{} }

// Load implements device.TabKeyStore.
func (sessionKeyStore) Load() []byte {
	key, _ := hex.DecodeString(readSessionStorage(cacheKeyStorageKey)) // the device rejects an incomplete key
	return key
}

// Save implements device.TabKeyStore.
func (sessionKeyStore) Save(key []byte) {
	writeSessionStorage(cacheKeyStorageKey, hex.EncodeToString(key))
}

// minReloadInterval is the shortest time between two automatic page reloads. It prevents endless reloading when the
// client and server versions keep differing.
const minReloadInterval = time.Minute

// reloadOnVersionMismatch reloads the page if the server's version differs from the client's version. The reload
// downloads the client that matches the server. Pending commands are saved and sent after the reload.
func reloadOnVersionMismatch(ctrl *controller.Controller) {
	why := ctrl.Device.SignIn().ErrorCode
	if ctrl.Device.Stage() == device.StageSignedIn {
		st := ctrl.Agenda.Meetings().Status
		if st.ConnState != session.ConnEnded {
			return
		}
		why = st.EndErrorCode
	}

	if !session.IsVersionMismatch(why) {
		return
	}

	last, err := strconv.ParseInt(readSessionStorage(reloadTimeStorageKey), 10, 64)
	if err == nil && time.Since(time.Unix(last, 0)) < minReloadInterval {
		return
	}

	writeSessionStorage(reloadTimeStorageKey, strconv.FormatInt(time.Now().Unix(), 10))
	js.Global().Get("location").Call("reload")
}
