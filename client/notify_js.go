package main

import (
	"syscall/js"

	"fyne.io/fyne/v2"
)

// newNotifier returns a function that shows a browser notification while the page has no focus. It returns nil if the
// browser does not support notifications. The function asks the user for permission on first use, and does not ask
// again after a denial.
func newNotifier(fyne.App, func() bool) func(title, text string) {
	api := js.Global().Get("Notification")
	page := js.Global().Get("document")
	if api.Type() != js.TypeFunction {
		return nil
	}

	return func(title, text string) {
		switch api.Get("permission").String() {
		case "default":
			if asked := api.Call("requestPermission"); asked.Truthy() {
				asked.Call("catch", ignorePromiseRejection)
			}
		case "granted":
			if !page.Call("hasFocus").Bool() {
				showNotification(api, title, text)
			}
		}
	}
}

// showNotification shows a browser notification. On some tablets, the browser's Notification API exists but throws an
// exception when it is called.
func showNotification(api js.Value, title, text string) {
	defer func() { _ = recover() }()
	api.New(title, map[string]any{"body": text, "tag": "phonghop"})
}
