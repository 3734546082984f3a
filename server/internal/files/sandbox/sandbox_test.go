package sandbox

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestDataFolderBelowASystemFolderIsHidden(t *testing.T) {
	log := slog.New(slog.DiscardHandler)
	if _, err := Confine(t.TempDir(), "reading", Required, log); err != nil {
		t.Skip("bubblewrap does not work here")
	}

	system := t.TempDir()
	original := systemPaths
	systemPaths = append(slices.Clone(original), system)
	t.Cleanup(func() { systemPaths = original })

	dir := filepath.Join(system, "data", "cache", "office")
	for name, isVisible := range map[string]bool{"program": true, "data/secret.key": false, "data/cache/office/input": true} {
		path := filepath.Join(system, name)
		if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(path, nil, 0o600)); err != nil {
			t.Fatal(err)
		}

		prefix, err := Confine(dir, "reading", Required, log)
		if err != nil {
			t.Fatal(err)
		}

		cmd, err := Command(t.Context(), dir, append(prefix, "cat", path))
		if err = errors.Join(err, cmd.Run()); (err == nil) != isVisible {
			t.Errorf("reading %s: %v", name, err)
		}
	}
}

func TestPolicyDecidesWithoutASandbox(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for _, c := range []struct {
		policy  Policy
		wantErr error
		wantLog string
	}{
		{Optional, nil, `level=WARN msg="reading is running without a sandbox`},
		{Required, ErrUnavailable, `level=ERROR msg="reading is turned off`},
	} {
		var log strings.Builder
		prefix, err := Confine(t.TempDir(), "reading", c.policy, slog.New(slog.NewTextHandler(&log, nil)))
		if prefix != nil || !errors.Is(err, c.wantErr) {
			t.Errorf("policy %d: prefix %q, error %v", c.policy, prefix, err)
		}
		if !strings.Contains(log.String(), c.wantLog) || !strings.Contains(log.String(), "bwrap") {
			t.Errorf("policy %d: the log lacks the effect or the cause: %s", c.policy, log.String())
		}
	}
}
