//go:build !linux && !darwin && !windows

package blob

// DiskSpace is not supported on this platform.
func DiskSpace(string) (free, total uint64, ok bool) { return 0, 0, false }
