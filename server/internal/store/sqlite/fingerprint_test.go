package sqlite_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/store/sqlite"
)

// readEpoch opens the database in a directory and returns its epoch.
func readEpoch(t *testing.T, dir string) string {
	t.Helper()
	db, err := sqlite.Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}

	epoch, err := db.Log().Epoch(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}

	return epoch
}

func holdsMail(t *testing.T, dir string) bool {
	t.Helper()
	db, err := sqlite.Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}

	state, err := restorestate.Open(t.Context(), db.KVStore())
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}

	return state.HoldsMail()
}

// A restored copy of the database reuses sequence numbers that devices have already seen. It must therefore get a new
// epoch (history ID), regardless of how it was copied, and ask what left the room since ([E17]).
func TestCopyStartsNewEpoch(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the test needs Unix tools")
	}

	for name, script := range map[string]string{
		"copied":                             `cp -a "$OLD" "$NEW"`,
		"moved":                              `mv "$DATA" "$NEW"`,
		"archived with tar":                  `mkdir "$NEW" && tar -C "$OLD" -cf - . | tar -C "$NEW" -xpf -`,
		"restored to the same path":          `rm -r "$DATA" && cp -a "$OLD" "$DATA"`,
		"overwritten":                        `cp -a "$OLD/." "$DATA"`,
		"only the database file overwritten": `cp -a "$OLD/phonghop.db" "$DATA"`,
		"permissions changed":                `chmod 700 "$DATA"`,
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			data := filepath.Join(dir, "data")
			old := filepath.Join(dir, "old")
			other := filepath.Join(dir, "new")
			readEpoch(t, data)
			runShell(t, `cp -a "$DATA" "$OLD"`, data, old, other)
			before := readEpoch(t, data)
			runShell(t, script, data, old, other)

			openedDir := data
			if _, err := os.Stat(other); err == nil {
				openedDir = other
			}

			wantSameEpoch := name == "moved" || name == "permissions changed"
			if after := readEpoch(t, openedDir); (after == before) != wantSameEpoch {
				t.Errorf("epoch before = %s, after = %s", before, after)
			}
			if holds := holdsMail(t, openedDir); holds == wantSameEpoch {
				t.Errorf("treated as a restore: %t", holds)
			}
			if after, again := readEpoch(t, openedDir), readEpoch(t, openedDir); after != again {
				t.Errorf("a restart changed the epoch from %s to %s", after, again)
			}
		})
	}
}

func TestBackupOfAStoppedServerIsNoRestore(t *testing.T) {
	dir := t.TempDir()
	readEpoch(t, dir)
	if err := sqlite.Copy(t.Context(), dir, filepath.Join(t.TempDir(), "copy.db")); err != nil || holdsMail(t, dir) {
		t.Errorf("the room counts as restored, or: %v", err)
	}
}

func runShell(t *testing.T, script, data, old, other string) {
	t.Helper()
	cmd := exec.Command("sh", "-c", script) //nolint:gosec // a fixed test script
	cmd.Env = append(os.Environ(), "DATA="+data, "OLD="+old, "NEW="+other)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v %s", script, err, out)
	}
}
