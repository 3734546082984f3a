package main

import (
	"os"

	"golang.org/x/sys/unix"
)

// datasync flushes the file's data to disk.
func datasync(f *os.File) error { return unix.Fdatasync(int(f.Fd())) }

// dropPageCache evicts a file from the page cache, as a power cut would.
func dropPageCache(f *os.File) error {
	if err := f.Sync(); err != nil {
		return err
	}
	return unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED)
}
