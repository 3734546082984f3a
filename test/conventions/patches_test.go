package conventions

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestEveryPatchIsAppliedAndExplained(t *testing.T) {
	patches, err := filepath.Glob("packaging/patches/*/*.patch")
	if err != nil || len(patches) == 0 {
		t.Fatal(patches, err)
	}

	script, scriptErr := os.ReadFile("packaging/patch-modules.sh")
	page, pageErr := os.ReadFile("docs/dev/patches.md")
	if scriptErr != nil || pageErr != nil {
		t.Fatal(scriptErr, pageErr)
	}

	for _, path := range patches {
		module := filepath.Base(filepath.Dir(path))
		name := strings.TrimSuffix(filepath.Base(path), ".patch")
		if !regexp.MustCompile(`(?m)^apply ` + module + `( \S+)* ` + name + `( |$)`).Match(script) {
			t.Errorf("%s is not applied by patch-modules.sh", path)
		}
		if !regexp.MustCompile("(?m)^\\| `(" + name + "|" + filepath.ToSlash(path) + ")` ").Match(page) {
			t.Errorf("%s has no row in docs/dev/patches.md", path)
		}
	}
}
