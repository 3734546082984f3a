//go:build !windows

package service

// DefaultSettingsPath returns the default path of the settings file.
func DefaultSettingsPath() string { return "/etc/phonghop/server.json" }

// DefaultDataDir returns the data directory of the installed service.
func DefaultDataDir() string { return "/var/lib/phonghop" }
