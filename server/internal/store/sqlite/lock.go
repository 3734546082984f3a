package sqlite

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"phonghop/server/internal/ops/fileowner"
)

// lockFileName is the file whose lock protects the whole data directory. The OS releases the lock when the process
// ends; the file stays. It contains the process ID, for error messages, and the database fingerprint (see
// matchesFingerprint).
const lockFileName = "phonghop.lock"

// errLockHeld is returned by tryLock if another process holds the lock.
var errLockHeld = errors.New("held by another process")

type dirLock struct {
	f               *os.File
	prevFingerprint string // database fingerprint written by the previous process
	// needsFullCheck is set when corruption was found, so that the next start checks the whole database.
	needsFullCheck bool
}

// lockDir locks a data directory, or returns ErrLocked without waiting.
func lockDir(dir string) (*dirLock, error) {
	f, err := fileowner.OpenFile(filepath.Join(dir, lockFileName), os.O_RDWR|os.O_CREATE)
	if err != nil {
		return nil, fmt.Errorf("lock the data folder: %w", wrapDiskFull(err))
	}

	if err := tryLock(f); err != nil {
		if errors.Is(err, errLockHeld) {
			err = fmt.Errorf("%w: another server%s is running in %s; stop it, or choose another folder",
				ErrLocked, describeLockHolder(f), dir)
		} else {
			err = fmt.Errorf("lock %s: %w", dir, err)
		}
		return nil, errors.Join(err, f.Close())
	}

	var b [lockFileSize]byte
	n, _ := f.ReadAt(b[:], 0)
	_, fingerprint, _ := strings.Cut(string(b[:n]), "\n")
	fingerprint, needsFullCheck := strings.CutSuffix(strings.TrimSpace(fingerprint), corruptionFoundSuffix)

	return &dirLock{f: f, prevFingerprint: fingerprint, needsFullCheck: needsFullCheck}, nil
}

// LockDir creates and locks a data directory whose database is stored elsewhere. The lock is held until release is
// called. The error wraps ErrLocked if another server uses the directory.
func LockDir(dir string) (release func() error, err error) {
	if err := createDir(dir); err != nil {
		return nil, fmt.Errorf("create data directory: %w", wrapDiskFull(err))
	}

	l, err := lockDir(dir)
	if err != nil {
		return nil, err
	}

	l.write("")
	return l.release, nil
}

// lockFileSize is the size of the lock file in bytes. The size is fixed, so that rewriting the file needs no free disk
// space.
const lockFileSize = 80

// corruptionFoundSuffix follows the fingerprint in the lock file when corruption was found.
const corruptionFoundSuffix = " damaged"

// NeedsFullCheck reports whether corruption was found in the database of a data directory, so that the next start runs
// a full check. It can be called while a server runs.
func NeedsFullCheck(dir string) (bool, error) {
	data, err := os.ReadFile(filepath.Join(dir, lockFileName))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return strings.HasSuffix(strings.TrimSpace(string(data)), corruptionFoundSuffix), err
}

// requireFullCheck makes the next start check the whole database.
func (l *dirLock) requireFullCheck(fingerprint string) {
	l.needsFullCheck = true
	l.write(fingerprint)
}

// write saves the process ID and the database fingerprint in the lock file. If this fails, no data is lost. The next
// start then finds no matching fingerprint and treats the database as a restored copy.
func (l *dirLock) write(fingerprint string) {
	text := fmt.Sprintf("%d\n%s", os.Getpid(), fingerprint)
	if l.needsFullCheck {
		text += corruptionFoundSuffix
	}
	if _, err := l.f.WriteAt(fmt.Appendf(nil, "%-*s\n", lockFileSize-1, text), 0); err == nil {
		_ = l.f.Sync()
	}
}

// describeLockHolder returns " (process N)" for the process that holds the lock, or "" if unknown.
func describeLockHolder(f *os.File) string {
	var b [20]byte
	n, _ := f.ReadAt(b[:], 0)
	number, _, _ := strings.Cut(string(b[:n]), "\n")
	pid, err := strconv.Atoi(strings.TrimSpace(number))
	if err != nil {
		return ""
	}
	return fmt.Sprintf(" (process %d)", pid)
}

// release unlocks the directory.
func (l *dirLock) release() error { return l.f.Close() }
