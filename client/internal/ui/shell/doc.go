// Package shell owns the client's window. A Shell keeps a stack of Views, redraws the top one when its model changes,
// and provides what every screen needs: toasts, prompts, status banners, keyboard shortcuts and the Preferences.
//
// It knows no particular screen. A Router, implemented by package app, decides which views to show.
//
// A view never accesses the network or the disk: slow work runs on a background goroutine and returns through package
// mainthread. Unless documented otherwise, all code runs on Fyne's main goroutine.
//
// It may import features, the kit and components, but no screen.
package shell
