//go:build !linux && !darwin && !windows

package blob

// diskSpace is not supported on this platform.
func diskSpace(string) (free, total uint64, ok bool) { return 0, 0, false }
