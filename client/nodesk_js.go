//go:build no_desk

package main

import "syscall/js"

// deskLoader returns the function that loads the larger program, so that members' tablets do not download the desk.
func deskLoader() func(address string) {
	return func(address string) {
		location := js.Global().Get("location")
		query := js.Global().Get("URLSearchParams").New(location.Get("search"))
		query.Call("set", "desk", "") // read by boot.js
		location.Call("replace", "/?"+query.Call("toString").String()+"#"+address)
	}
}
