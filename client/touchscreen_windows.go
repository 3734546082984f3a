package main

import "golang.org/x/sys/windows"

func hasTouchScreen() bool {
	const maximumTouches = 95 // SM_MAXIMUMTOUCHES
	count, _, _ := windows.NewLazySystemDLL("user32.dll").NewProc("GetSystemMetrics").Call(maximumTouches)
	return count > 0
}
