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

// Keys in sessionStorage, which is private to a tab, survives reloads and ends with the tab.
const (
	tabKeyStarted    = "phonghop-tab"
	tabKeyRoute      = "phonghop-stay"
	tabKeyReloadedAt = "phonghop-loaded"
)

// getTabItem reads from sessionStorage. Like setTabItem, it fails silently if the browser has none.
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

// tabRouteStore saves the user's current screen in the tab.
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

// minReloadInterval prevents reload loops after a version mismatch.
const minReloadInterval = time.Minute

// reloadOnVersionMismatch reloads the page if the server has another version, which fetches the matching client.
// Pending commands are saved and sent after the reload.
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
