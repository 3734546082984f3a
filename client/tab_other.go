//go:build !js

package main

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/ui/app"
	"phonghop/client/internal/ui/shell"
)

// hasAlreadyRunInBrowserTab always returns false. Only the web client can resume an earlier run, after a page reload;
// a native client always starts afresh.
func hasAlreadyRunInBrowserTab() bool { return false }

// currentTab returns nil, because a native client always starts at home.
func currentTab() shell.Tab { return nil }

func continueStartPage(*device.Options) {}

func connectToTab(*device.Device, *app.App) (stop func()) { return func() {} }

// reloadOnVersionMismatch does nothing in a native client. Only the web client can get a matching version from the
// server by reloading.
func reloadOnVersionMismatch(*controller.Controller) {}

// browserHistory returns nil, because a native client has no address bar.
func browserHistory(func() *shell.Shell) shell.History { return nil }

// tabKeyStore returns nil, because a native client keeps the cache key of a shared device only in memory.
func tabKeyStore() device.TabKeyStore { return nil }
