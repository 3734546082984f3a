package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"phonghop/server/internal/app"
)

func TestUnlockPrintsTemporaryPINWhileServerRuns(t *testing.T) {
	t.Parallel()
	dir, p := newRoom(t)
	if output, err := serverCommand(t, "unlock", "--data", dir, "nobody").
		CombinedOutput(); err == nil || !strings.Contains(string(output), firstSecretaryID) {
		t.Errorf("an unknown name: %v %s", err, output)
	}

	output, err := serverCommand(t, "unlock", "--data", dir, firstSecretary).CombinedOutput()
	pin := regexp.MustCompile(`\d{12}`).Find(output)
	if err != nil || pin == nil {
		t.Fatalf("%v: %s", err, output)
	}

	p.signIn(firstSecretaryID, string(pin))
}

// The command runs as root, in a folder to which the server's own user can write.
func TestUnlockDoesNotWriteThroughSymlinks(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	victim := filepath.Join(t.TempDir(), "victim")
	for _, name := range []string{app.UnlockRequestFile, app.UnlockRequestFile + ".tmp"} {
		if err := os.Symlink(victim, filepath.Join(dir, name)); err != nil {
			t.Skip("no symbolic links:", err)
		}
	}

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := (unlockCommand{Administrator: "x", DataDir: dir}).Run(ctx, io.Discard); !errors.Is(err, errUnlockUnanswered) {
		t.Error(err)
	}
	if _, err := os.Stat(victim); err == nil {
		t.Error("the command wrote a file outside the data folder")
	}
}
