//go:build !linux

package backup

import "os"

// evictFromPageCache does nothing on this platform. A check that reads a file back may therefore get the data from
// memory instead of the disk.
func evictFromPageCache(*os.File) {}
