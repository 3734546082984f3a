// Package shell owns the client's window. A Shell keeps the stack of pane.Views up to date, opens routes,
// and provides what every screen needs: its Env, toasts, prompts, status banners, keyboard shortcuts and the Preferences.
//
// It knows no particular screen. Screens declare their routes with Handle, and a Router, implemented by package app, decides
// which view comes first.
//
// A view never accesses the network or the disk: slow work runs on a background goroutine and returns through package
// mainthread. Unless documented otherwise, all code runs on Fyne's main goroutine.
//
// It may import features, the kit and components, but no screen.
package shell
