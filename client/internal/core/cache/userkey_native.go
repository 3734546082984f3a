//go:build !js

package cache

// cryptInBrowser does nothing outside browsers.
func cryptInBrowser(string, []byte, []byte, string, []byte) (out []byte, ok bool) { return nil, false }
