//go:build !windows

package service

// Settings returns the default path of the settings file.
func Settings() string { return "/etc/phonghop/server.json" }

// Data returns the data directory of the installed service.
func Data() string { return "/var/lib/phonghop" }
