//go:build unix

package fileowner

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"phonghop/test/prereq"
)

func TestOnlyRootsFilesInTheFolderChangeTheirOwner(t *testing.T) {
	prereq.SkipInQuickTier(t, "root")
	if os.Geteuid() != 0 {
		prereq.SkipOrFailIfMissing(t, errors.New("needs root"))
	}

	const service, other = 4711, 4712
	top := t.TempDir()
	data := filepath.Join(top, "data")

	err := errors.Join(
		os.MkdirAll(filepath.Join(data, "documents"), 0o700),
		os.WriteFile(filepath.Join(data, "documents", "new"), nil, 0o600),
		os.WriteFile(filepath.Join(data, "foreign"), nil, 0o600),
		os.WriteFile(filepath.Join(top, "outside"), nil, 0o600),
		os.Symlink(top, filepath.Join(data, "link")),
		os.Chown(filepath.Join(data, "foreign"), other, other),
		os.Chown(data, service, service),
	)
	if err != nil {
		t.Fatal(err)
	}

	if err := Inherit(data, data); err != nil {
		t.Fatal(err)
	}

	root, err := os.OpenRoot(top)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = root.Close() }()

	owners := map[string]int{".": 0, "outside": 0, "data/documents": service, "data/documents/new": service, "data/foreign": other}
	for name, want := range owners {
		uid, _, err := ownerOf(root, name)
		if err != nil || uid != want {
			t.Errorf("%s belongs to %d, want %d; error %v", name, uid, want, err)
		}
	}
}
