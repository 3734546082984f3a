//go:build linux || darwin

package blob

import "syscall"

// DiskSpace returns the bytes available to this user on a directory's disk, and the disk's size. ok is false if they are unknown.
func DiskSpace(dir string) (free, total uint64, ok bool) {
	var s syscall.Statfs_t
	if err := syscall.Statfs(dir, &s); err != nil {
		return 0, 0, false
	}
	size := uint64(s.Bsize)                                       //nolint:gosec,unconvert // never negative; the type varies by platform
	return uint64(s.Bavail) * size, uint64(s.Blocks) * size, true //nolint:unconvert // as above
}
