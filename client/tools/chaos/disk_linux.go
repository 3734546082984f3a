package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// newFullDiskSimulator mounts a small tmpfs at dir. Without permission to mount, it limits the server's file size
// instead, which the server also treats as a full disk.
func newFullDiskSimulator(dir string, s *server) fullDiskSimulator {
	const size = "mode=700,size=96m"
	if os.Geteuid() == 0 && exec.Command("mount", "-t", "tmpfs", "-o", size, "phonghop-faults", dir).Run() == nil { //nolint:noctx,gosec // returns immediately
		return &tmpfsDisk{dir, filepath.Join(dir, "filler")}
	}
	return &sizeLimitedDisk{server: s}
}

// tmpfsDisk is a small in-memory file system.
type tmpfsDisk struct{ dir, fillerPath string }

// fillFreeSpace uses up all free space.
func (d *tmpfsDisk) fillFreeSpace() error {
	f, err := os.Create(d.fillerPath)
	if err != nil {
		return err
	}

	block := make([]byte, 1<<20)
	for size := len(block); size >= 1<<12; { // halve the block on each failure, down to one page
		if _, err := f.Write(block[:size]); err != nil {
			size /= 2
		}
	}

	return f.Close()
}

func (d *tmpfsDisk) restoreFreeSpace() error {
	if err := os.Remove(d.fillerPath); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

func (d *tmpfsDisk) close() error {
	// Unmount lazily, because the file system may still be in use: the page renderer processes of a killed server exit
	// a moment after the server.
	return exec.Command("umount", "-l", d.dir).Run() //nolint:noctx,gosec // returns immediately
}

func (d *tmpfsDisk) String() string { return "simulated with a small tmpfs" }

// sizeLimitedDisk simulates a full disk with RLIMIT_FSIZE.
type sizeLimitedDisk struct {
	server        *server
	originalLimit unix.Rlimit
}

func (l *sizeLimitedDisk) fillFreeSpace() error {
	if err := unix.Prlimit(l.server.process.Pid, unix.RLIMIT_FSIZE, nil, &l.originalLimit); err != nil {
		return err
	}
	none := unix.Rlimit{Cur: 0, Max: l.originalLimit.Max}
	return unix.Prlimit(l.server.process.Pid, unix.RLIMIT_FSIZE, &none, nil)
}

func (l *sizeLimitedDisk) restoreFreeSpace() error {
	return unix.Prlimit(l.server.process.Pid, unix.RLIMIT_FSIZE, &l.originalLimit, nil)
}

func (l *sizeLimitedDisk) close() error { return nil }
func (l *sizeLimitedDisk) String() string {
	return "simulated with a file size limit (a tmpfs needs root)"
}
