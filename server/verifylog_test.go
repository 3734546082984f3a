package main

import (
	"bytes"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Covers a running room, its backup, and a tampered room.
func TestVerifyLog(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	p := start(t, dir, "--room", "R", "--secretary", firstSecretary, "--pin", firstPIN)
	p.signIn(firstID, firstPIN)
	verify := func(args ...string) (code int, said string) {
		var out bytes.Buffer
		code = run(append([]string{"verify-log"}, args...), &out, &out)
		return code, out.String()
	}
	code, said := verify("--data", dir)
	heads := regexp.MustCompile(`[0-9a-f]{64}`).FindAllString(said, -1)
	if code != 0 || len(heads) != 2 {
		t.Fatalf("%d: %s", code, said)
	}
	file := filepath.Join(t.TempDir(), "room.backup")
	if code := run([]string{"backup", "--data", dir, file}, &bytes.Buffer{}, &bytes.Buffer{}); code != 0 {
		t.Fatal("no backup")
	}
	if code, said := verify("--seen", heads[0], "--seen", heads[1], "--recovery-key", filepath.Join(dir, "backup-key", "recovery-key.txt"), file); code != 0 || strings.Count(said, "still begins with") != 2 {
		t.Errorf("the backup: %d: %s", code, said)
	}
	if code, said := verify("--data", dir, "--seen", strings.Repeat("0", 64)); code != 1 || !strings.Contains(said, "NO log here has this head") {
		t.Errorf("a head of another room: %d: %s", code, said)
	}
	p.kill()
	if code, said := verify("--data", dir); code != 0 {
		t.Errorf("a room that was killed: %d: %s", code, said)
	}
	if code, _ := verify("--data", t.TempDir()); code != 1 {
		t.Error("no room at all is no error")
	}
}
