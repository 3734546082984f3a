//go:build !js

package main

import (
	"phonghop/client/internal/controller"
	"phonghop/client/internal/ui/shell"
)

// isResumed returns false, because every native start is a fresh one.
func isResumed() bool { return false }

// routeStore returns nil, because a native client always starts at the meeting list.
func routeStore() shell.RouteStore { return nil }

// reloadOnVersionMismatch does nothing, because only the web client is delivered by the server.
func reloadOnVersionMismatch(*controller.Controller) {}
