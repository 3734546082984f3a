//go:build unix

package fileowner

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// Inherit gives root's files in dir to the owner of dataDir. dir is dataDir or a folder below it. Inherit does nothing
// unless this process runs as root and dataDir belongs to another user.
//
// It does not touch other users' files, because a changed database file counts as restored from a copy. It follows no link
// out of dataDir, whose owner may create links there.
func Inherit(dataDir, dir string) error {
	if os.Geteuid() != 0 {
		return nil
	}

	start, err := filepath.Rel(dataDir, dir)
	if err != nil {
		return err
	}

	root, err := os.OpenRoot(dataDir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }() // nothing is written through it

	uid, gid, err := ownerOf(root, ".")
	if err != nil || uid == 0 {
		return err
	}

	return fs.WalkDir(root.FS(), start, func(name string, _ fs.DirEntry, err error) error {
		if err == nil {
			err = chownIfOwnedByRoot(root, name, uid, gid)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil // a temporary file of the running server
		}
		return err
	})
}

func chownIfOwnedByRoot(root *os.Root, name string, uid, gid int) error {
	current, _, err := ownerOf(root, name)
	if err != nil || current != 0 {
		return err
	}
	return root.Lchown(name, uid, gid)
}

func ownerOf(root *os.Root, name string) (uid, gid int, err error) {
	info, err := root.Lstat(name)
	if err != nil {
		return 0, 0, err
	}

	stat, ok := info.Sys().(*syscall.Stat_t)
	if !ok {
		return 0, 0, errors.ErrUnsupported
	}

	return int(stat.Uid), int(stat.Gid), nil
}

func noFollowFlag() int {
	if os.Geteuid() != 0 {
		return 0
	}
	return syscall.O_NOFOLLOW
}
