//go:build unix

package sqlite_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/store/sqlite"
	"phonghop/test/prereq"
)

// The service's user owns the data folder, and must not make a command of root write somewhere else.
func TestRootFollowsNoLinkInTheDataFolder(t *testing.T) {
	prereq.SkipInQuickTier(t, "root")
	if os.Geteuid() != 0 {
		prereq.SkipOrFailIfMissing(t, errors.New("needs root"))
	}

	dir := t.TempDir()
	target := filepath.Join(t.TempDir(), "target")

	err := errors.Join(os.WriteFile(target, []byte("kept"), 0o600), os.Symlink(target, filepath.Join(dir, "phonghop.lock")))
	if err != nil {
		t.Fatal(err)
	}

	release, err := sqlite.LockDir(dir)
	if err == nil {
		t.Error("the folder was locked through a link", release())
	}

	got, err := os.ReadFile(target) //nolint:gosec // a path made by the test
	if err != nil || string(got) != "kept" {
		t.Errorf("the link's target has %q, %v", got, err)
	}
}
