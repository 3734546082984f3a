//go:build !js

package render

func isIPadBrowser() bool { return false }
