package sqlite

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// lockName is a file in the data folder whose lock stands for the whole
// folder. The system drops the lock with the process, however that ends; the
// file stays. It holds the process's number for whoever is refused, and by
// what the database is known again (see sameFile).
const lockName = "phonghop.lock"

// errHeld is returned by tryLock for a lock that somebody else holds.
var errHeld = errors.New("held by another process")

type folderLock struct {
	f    *os.File
	left string // by what the database is known again, as the one before left it
	// doubt says that something was found in the database, and that the next start
	// is to look at all of it.
	doubt bool
}

// lockFolder claims a data folder, or returns ErrLocked at once.
func lockFolder(folder string) (*folderLock, error) {
	f, err := os.OpenFile(filepath.Join(folder, lockName), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("lock the data folder: %w", full(err))
	}
	if err := tryLock(f); err != nil {
		if errors.Is(err, errHeld) {
			err = fmt.Errorf("%w: another server%s works in %s; stop it, or choose another folder", ErrLocked, holder(f), folder)
		} else {
			err = fmt.Errorf("lock %s: %w", folder, err)
		}
		return nil, errors.Join(err, f.Close())
	}
	var b [lockBytes]byte
	n, _ := f.ReadAt(b[:], 0)
	_, left, _ := strings.Cut(string(b[:n]), "\n")
	left, doubt := strings.CutSuffix(strings.TrimSpace(left), doubted)
	return &folderLock{f, left, doubt}, nil
}

// LockFolder claims a data folder whose database is elsewhere, making it where
// there is none, until it is released. The error wraps ErrLocked when another
// server uses it.
func LockFolder(folder string) (release func() error, err error) {
	if err := makeFolder(folder); err != nil {
		return nil, fmt.Errorf("make the data folder: %w", full(err))
	}
	l, err := lockFolder(folder)
	if err != nil {
		return nil, err
	}
	l.write("")
	return l.release, nil
}

// lockBytes is the file's length, always the same: writing it anew needs no
// room on the disk.
const lockBytes = 80

// doubted ends the mark of a database in which something was found.
const doubted = " doubt"

// Doubted says whether something was found in the database of a data folder, which
// the next start will look at. A server may use the folder meanwhile.
func Doubted(folder string) (bool, error) {
	data, err := os.ReadFile(filepath.Join(folder, lockName))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return strings.HasSuffix(strings.TrimSpace(string(data)), doubted), err
}

// suspect has the next start look at the whole database.
func (l *folderLock) suspect(mark string) {
	l.doubt = true
	l.write(mark)
}

// write keeps this process's number and a mark. Where that fails, the next
// start begins a new epoch, and nothing is lost.
func (l *folderLock) write(mark string) {
	text := fmt.Sprintf("%d\n%s", os.Getpid(), mark)
	if l.doubt {
		text += doubted
	}
	if _, err := l.f.WriteAt(fmt.Appendf(nil, "%-*s\n", lockBytes-1, text), 0); err == nil {
		_ = l.f.Sync()
	}
}

// holder names the process that holds the lock, if it is known.
func holder(f *os.File) string {
	var b [20]byte
	n, _ := f.ReadAt(b[:], 0)
	number, _, _ := strings.Cut(string(b[:n]), "\n")
	pid, err := strconv.Atoi(strings.TrimSpace(number))
	if err != nil {
		return ""
	}
	return fmt.Sprintf(" (process %d)", pid)
}

// release gives the folder back.
func (l *folderLock) release() error { return l.f.Close() }
