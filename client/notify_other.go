//go:build !js

package main

import "fyne.io/fyne/v2"

// newNotifier returns a function that shows a system notification while the app is in the background.
func newNotifier(a fyne.App, isInForeground func() bool) func(title, text string) {
	return func(title, text string) {
		if !isInForeground() {
			a.SendNotification(fyne.NewNotification(title, text))
		}
	}
}
