package conventions

import (
	"bytes"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// uiSources returns the non-test files of all UI packages, for all platforms, keyed by folder.
func uiSources(t *testing.T) map[string][][]byte {
	sources := map[string][][]byte{}
	err := filepath.WalkDir(uiFolder, func(name string, _ os.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		data, err := os.ReadFile(name)
		dir := filepath.ToSlash(filepath.Dir(name))
		sources[dir] = append(sources[dir], data)
		return err
	})
	if err != nil || len(sources) == 0 {
		t.Fatalf("found %d UI packages: %v", len(sources), err)
	}

	return sources
}

// The order of layers holds only if nothing goes around package layer.
func TestOnlyPackageLayerUsesOverlays(t *testing.T) {
	allowed := []string{"layer", "uitest", "apptest"}
	for dir, files := range uiSources(t) {
		if slices.Contains(allowed, path.Base(dir)) {
			continue
		}
		for _, call := range []string{".Overlays()", "PopUp(", "PopUpMenu(", "PopUpAt", "PopUpMenuAt"} {
			if slices.ContainsFunc(files, func(data []byte) bool { return bytes.Contains(data, []byte(call)) }) {
				t.Errorf("%s uses %s; use package kit/layer", dir, call)
			}
		}
	}
}

// A list of some values beside a page's drawing code forgets one sooner or later.
func TestModelsAreNotLists(t *testing.T) {
	otherUses := regexp.MustCompile(`NonTextControlValues = func\(\) any \{\s*return \[\]any|(New|append|Marshal)\(\[\]any|&\[\]any`)
	for dir, files := range uiSources(t) {
		for _, data := range files {
			if bytes.Contains(otherUses.ReplaceAll(data, nil), []byte("[]any{")) {
				t.Errorf("%s has a []any; make the model a struct from which the page is drawn", dir)
			}
		}
	}
}
