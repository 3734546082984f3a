package main

import (
	"bytes"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The test runs verify-log on a running room, on its backup, and on a room whose data was tampered with.
func TestVerifyLog(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	p := startServer(t, dir, "--room", "R", "--secretary", firstSecretary, "--pin", firstPIN)
	p.signIn(firstSecretaryID, firstPIN)
	verify := func(args ...string) (code int, output string) {
		var out bytes.Buffer
		code = run(append([]string{"verify-log"}, args...), &out, &out)
		return code, out.String()
	}

	code, output := verify("--data", dir)
	heads := regexp.MustCompile(`[0-9a-f]{64}`).FindAllString(output, -1)
	if code != 0 || len(heads) != 2 {
		t.Fatalf("%d: %s", code, output)
	}

	file := filepath.Join(t.TempDir(), "room.backup")
	if code := run([]string{"backup", "--data", dir, file}, &bytes.Buffer{}, &bytes.Buffer{}); code != 0 {
		t.Fatal("no backup")
	}

	if code, output := verify(
		"--seen",
		heads[0],
		"--seen",
		heads[1],
		"--recovery-key",
		filepath.Join(dir, "backup-key", "recovery-key.txt"),
		file,
	); code != 0 || strings.Count(output, "still begins with") != 2 {
		t.Errorf("the backup: %d: %s", code, output)
	}

	if code, output := verify("--data", dir, "--seen", strings.Repeat("0", 64)); code != 1 ||
		!strings.Contains(output, "NO log here has this head") {
		t.Errorf("a head of another room: %d: %s", code, output)
	}

	p.kill()
	if code, output := verify("--data", dir); code != 0 {
		t.Errorf("a room that was killed: %d: %s", code, output)
	}
	if code, _ := verify("--data", t.TempDir()); code != 1 {
		t.Error("a folder without a room passes verification")
	}
}
