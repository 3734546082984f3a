//go:build no_desk

package main

import (
	"syscall/js"

	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/shell"
)

// deskConsoles returns only a way to load the larger program, so that members' tablets do not download the desk.
func deskConsoles(*controller.Controller, filepicker.FileDialogs) shell.ConsoleConstructors {
	return shell.ConsoleConstructors{LoadDesk: func(address string) {
		location := js.Global().Get("location")
		query := js.Global().Get("URLSearchParams").New(location.Get("search"))
		query.Call("set", "desk", "") // read by boot.js
		location.Call("replace", "/?"+query.Call("toString").String()+"#"+address)
	}}
}
