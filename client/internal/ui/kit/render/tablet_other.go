//go:build !js

package render

func isTabletBrowser() bool { return false }
