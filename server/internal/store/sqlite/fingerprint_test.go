package sqlite_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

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

// A restored copy reuses sequence numbers that devices already have, however it was copied.
func TestCopyStartsNewEpoch(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the copies are made with programs of other systems")
	}
	for name, how := range map[string]string{
		"copied":                  `cp -a "$OLD" "$NEW"`,
		"moved":                   `mv "$DATA" "$NEW"`,
		"packed":                  `mkdir "$NEW" && tar -C "$OLD" -cf - . | tar -C "$NEW" -xpf -`,
		"put back into its place": `rm -r "$DATA" && cp -a "$OLD" "$DATA"`,
		"written over":            `cp -a "$OLD/." "$DATA"`,
		"the database alone":      `cp -a "$OLD/phonghop.db" "$DATA"`,
		"with other rights":       `chmod 700 "$DATA"`,
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			data, old, other := filepath.Join(dir, "data"), filepath.Join(dir, "old"), filepath.Join(dir, "new")
			readEpoch(t, data)
			run(t, `cp -a "$DATA" "$OLD"`, data, old, other)
			was := readEpoch(t, data)
			run(t, how, data, old, other)
			at := data
			if _, err := os.Stat(other); err == nil {
				at = other
			}
			same := name == "moved" || name == "with other rights"
			if is := readEpoch(t, at); (is == was) != same {
				t.Errorf("the epoch was %s and is %s", was, is)
			}
			if is, again := readEpoch(t, at), readEpoch(t, at); is != again {
				t.Errorf("started again, the epoch was %s and is %s", is, again)
			}
		})
	}
}

func run(t *testing.T, script, data, old, other string) {
	t.Helper()
	cmd := exec.Command("sh", "-c", script) //nolint:gosec // of this test
	cmd.Env = append(os.Environ(), "DATA="+data, "OLD="+old, "NEW="+other)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v %s", script, err, out)
	}
}
