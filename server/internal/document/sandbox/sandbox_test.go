package sandbox

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestDataFolderBelowASystemFolderIsHidden(t *testing.T) {
	if Bubblewrap(t.TempDir()) == nil {
		t.Skip("bubblewrap does not work here")
	}
	system, original := t.TempDir(), systemPaths
	systemPaths = append(slices.Clone(original), system)
	t.Cleanup(func() { systemPaths = original })
	dir := filepath.Join(system, "data", "cache", "office")
	for name, isVisible := range map[string]bool{"program": true, "data/secret.key": false, "data/cache/office/input": true} {
		path := filepath.Join(system, name)
		if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(path, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
		cmd, err := Command(t.Context(), dir, append(Bubblewrap(dir), "cat", path))
		if err = errors.Join(err, cmd.Run()); (err == nil) != isVisible {
			t.Errorf("reading %s: %v", name, err)
		}
	}
}
