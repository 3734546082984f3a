package backup

import (
	"os"

	"golang.org/x/sys/unix"
)

// evictFromPageCache evicts a synced file from the page cache, so that reading it back tests the disk and not memory.
func evictFromPageCache(f *os.File) {
	_ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) //nolint:gosec // a descriptor is a small number; this is only a hint
}
