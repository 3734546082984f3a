//go:build linux || darwin

package sqlite_test

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"phonghop/server/internal/store/sqlite"
)

// tryExclusiveLock tries to take an exclusive lock on the byte range that SQLite readers lock. SQLite takes this
// exclusive lock when it closes a database, before it deletes the WAL.
func tryExclusiveLock(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0) //nolint:gosec // a path made by the test
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()

	return syscall.FcntlFlock(f.Fd(), syscall.F_SETLK, &syscall.Flock_t{
		Type:   syscall.F_WRLCK,
		Whence: io.SeekStart,
		Start:  1<<30 + 2,
		Len:    510,
	})
}

// The integrity check must not release SQLite's file locks. Without these locks, another program such as sqlite3 could
// delete the WAL, and a power cut would then lose all later writes.
func TestDeferredIntegrityCheckKeepsFileLocks(t *testing.T) {
	dir := newDataDirWithEntries(t)
	db := openAt(t, dir)
	for _, when := range []string{"before", "after"} {
		cmd := exec.Command(os.Args[0])
		cmd.Env = append(os.Environ(), tryLockEnvVar+"="+filepath.Join(dir, sqlite.FileName))
		if output, err := cmd.CombinedOutput(); err != nil || string(output) == "<nil>" {
			t.Errorf("%s the check, another process could lock the database: %v, %s", when, err, output)
		}
		if err := db.Monitor(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
}
