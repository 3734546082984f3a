package main

import (
	"encoding/json"
	"strconv"
	"syscall/js"
	"time"

	"phonghop/client/internal/controller"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/shell"
)

// These are keys in the browser's sessionStorage. Each tab has its own sessionStorage, which survives page reloads and
// is deleted when the tab closes.
const (
	tabKeyStarted    = "phonghop-tab"
	tabKeyRoute      = "phonghop-stay"
	tabKeyReloadedAt = "phonghop-loaded"
)

// getTabItem reads a value from the browser's sessionStorage. Like setTabItem, it fails silently if the browser has no
// sessionStorage.
func getTabItem(name string) (text string) {
	defer func() { _ = recover() }()
	if v := js.Global().Get("sessionStorage").Call("getItem", name); v.Type() == js.TypeString {
		return v.String()
	}
	return ""
}

func setTabItem(name, text string) {
	defer func() { _ = recover() }()
	js.Global().Get("sessionStorage").Call("setItem", name, text)
}

func removeTabItem(name string) {
	defer func() { _ = recover() }()
	js.Global().Get("sessionStorage").Call("removeItem", name)
}

// isResumed reports whether the client already ran in this tab.
func isResumed() bool {
	was := getTabItem(tabKeyStarted) != ""
	setTabItem(tabKeyStarted, "1")
	return was
}

// tabRouteStore saves which screen the user is on. It uses the sessionStorage of the browser tab.
type tabRouteStore struct{}

func routeStore() shell.RouteStore { return tabRouteStore{} }

// Load implements shell.RouteStore.
func (tabRouteStore) Load() (route shell.Route, ok bool) {
	return route, json.Unmarshal([]byte(getTabItem(tabKeyRoute)), &route) == nil
}

// Save implements shell.RouteStore.
func (tabRouteStore) Save(route shell.Route) {
	if data, err := json.Marshal(route); err == nil {
		setTabItem(tabKeyRoute, string(data))
	}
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
		if st.ConnState != session.Ended {
			return
		}
		why = st.EndErrorCode
	}
	if !session.IsVersionMismatch(why) {
		return
	}
	last, err := strconv.ParseInt(getTabItem(tabKeyReloadedAt), 10, 64)
	if err == nil && time.Since(time.Unix(last, 0)) < minReloadInterval {
		return
	}
	setTabItem(tabKeyReloadedAt, strconv.FormatInt(time.Now().Unix(), 10))
	js.Global().Get("location").Call("reload")
}
