//go:build !windows

package main

// SystemCommands holds the OS-specific commands. There are none on this platform.
type SystemCommands struct{}
