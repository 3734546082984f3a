package main

import (
	"encoding/hex"
	"encoding/json"
	"strconv"
	"syscall/js"
	"time"

	"phonghop/client/internal/controller"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/platform/history"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/shell"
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

// tabRouteStore saves which screen the user is on. It uses the sessionStorage of the browser tab.
type tabRouteStore struct{}

func routeStore() shell.ScreenLocationStore { return tabRouteStore{} }

// Load implements shell.ScreenLocationStore.
func (tabRouteStore) Load() (route shell.SavedScreenLocation, ok bool) {
	ok = json.Unmarshal([]byte(readSessionStorage(routeStorageKey)), &route) == nil
	return route, ok
}

// Save implements shell.ScreenLocationStore.
func (tabRouteStore) Save(route shell.SavedScreenLocation) {
	if data, err := json.Marshal(route); err == nil {
		writeSessionStorage(routeStorageKey, string(data))
	}
}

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
