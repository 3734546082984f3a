//go:build !linux

package backup

import "os"

// evictFromPageCache does nothing: reading a file back may be served from memory here.
func evictFromPageCache(*os.File) {}
