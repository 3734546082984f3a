package conventions

import (
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/release"
)

// maxSubfolders is how many folders a reader can take in at a glance. Group them by topic if there are more.
const maxSubfolders = 16

func TestNoFolderHasTooManySubfolders(t *testing.T) {
	folders := map[string]bool{}
	for file := range readFiles(t, ".go") {
		for folder := path.Dir(file); folder != "."; folder = path.Dir(folder) {
			folders[folder] = true
		}
	}

	for folder := range folders {
		if n := len(subfolders(t, folder)); n > maxSubfolders {
			t.Errorf("%s has %d subfolders", folder, n)
		}
	}
}

func TestTopFoldersAreDescribed(t *testing.T) {
	folders := []string{"assets", "client", "server", "shared", "test"}
	for _, parent := range []string{"client/internal", uiFolder, "server/internal"} {
		for _, name := range subfolders(t, parent) {
			folders = append(folders, path.Join(parent, name))
		}
	}

	contributing := readFiles(t, "CONTRIBUTING.md")["CONTRIBUTING.md"]
	for _, folder := range folders {
		if _, err := os.Stat(path.Join(folder, "doc.go")); err != nil {
			t.Errorf("%s needs a doc.go that states what belongs there and what it may import", folder)
		}
		if !regexp.MustCompile(`(?m)^ {4}.*\b` + path.Base(folder) + `/`).MatchString(contributing) {
			t.Errorf("%s is missing from the tree in CONTRIBUTING.md", folder)
		}
	}
}

func TestSharedPackagesAreUsedByBothPrograms(t *testing.T) {
	users := map[string]map[string]bool{}
	forEachPackage(t, func(_ *testing.T, _ string, p listedPackage) {
		if len(p.GoFiles) > 0 && !slices.Equal(p.GoFiles, []string{"doc.go"}) {
			users[p.ImportPath] = map[string]bool{}
		}
	}, "shared")

	forEachPackage(t, func(_ *testing.T, _ string, program listedPackage) {
		for _, dependency := range program.Deps {
			if users[dependency] != nil {
				users[dependency][program.ImportPath] = true
			}
		}
	}, "client$", "server$")

	for name, programs := range users {
		if len(programs) < 2 {
			t.Errorf("%s is used only by %v; move it there", name, slices.Collect(maps.Keys(programs)))
		}
	}
}

// Every version of a picture stays in the history for ever. Tests compare text, or pictures that they make themselves.
func TestPicturesAreOnlyInTheDocumentation(t *testing.T) {
	for _, top := range []string{"client", "server", "shared", "test"} {
		err := filepath.WalkDir(top, func(name string, _ fs.DirEntry, err error) error {
			name = filepath.ToSlash(name)
			isIcon := matches(name, "server/internal/web/webclient")
			isIgnored := strings.Contains(name, "/testdata/failed/")
			if path.Ext(name) == ".png" && !isIcon && !isIgnored {
				t.Errorf("%s: do not commit pictures for tests", name)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestBuildsAreNamedAfterTheRelease(t *testing.T) {
	out, err := exec.Command("sh", "packaging/version.sh").Output()
	if err != nil {
		t.Fatal(err)
	}

	form := regexp.MustCompile(`^` + regexp.QuoteMeta(release.Version) + `(-\d+-g[0-9a-f]+(-dirty)?)?\n$`)
	if !form.Match(out) {
		t.Errorf("the build is named %q, and the release is %s", out, release.Version)
	}
}
