//go:build !no_desk

package main

// deskLoader returns nil, because this program has the desk.
func deskLoader() func(address string) { return nil }
