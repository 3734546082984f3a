//go:build !windows && !js

package main

import (
	"bytes"
	"os"
)

// hasTouchScreen looks for a Linux input device with INPUT_PROP_DIRECT. macOS has no touch screens.
func hasTouchScreen() bool {
	devices, _ := os.ReadFile("/proc/bus/input/devices")
	return bytes.Contains(devices, []byte("B: PROP=2\n"))
}
