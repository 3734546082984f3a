package blob

import "golang.org/x/sys/windows"

// DiskSpace returns the bytes available to this user on a directory's disk, and the disk's size. ok is false if they are unknown.
func DiskSpace(dir string) (free, total uint64, ok bool) {
	name, err := windows.UTF16PtrFromString(dir)
	if err != nil {
		return 0, 0, false
	}
	err = windows.GetDiskFreeSpaceEx(name, &free, &total, nil)
	return free, total, err == nil
}
