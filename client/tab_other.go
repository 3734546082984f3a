//go:build !js

package main

import (
	"phonghop/client/internal/controller"
	"phonghop/client/internal/ui/shell"
)

// isResumed always returns false. Only the web client can resume an earlier run, after a page reload; a native client
// always starts afresh.
func isResumed() bool { return false }

// routeStore returns nil, because a native client always starts at the meeting list.
func routeStore() shell.RouteStore { return nil }

// reloadOnVersionMismatch does nothing in a native client. Only the web client can get a matching version from the
// server by reloading.
func reloadOnVersionMismatch(*controller.Controller) {}
