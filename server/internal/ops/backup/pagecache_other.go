//go:build !linux

package backup

import "os"

// dropCache does nothing: reading a file back may be served from memory here.
func dropCache(*os.File) {}
