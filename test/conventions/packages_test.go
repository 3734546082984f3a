package conventions

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
)

const module = "phonghop/"

// listedPackage is a package as reported by go list.
type listedPackage struct {
	ImportPath   string
	Dir          string
	Standard     bool
	GoFiles      []string
	CgoFiles     []string
	Imports      []string
	TestImports  []string
	XTestImports []string
	Deps         []string
}

// platforms are the targets that have platform-specific files.
var platforms = []string{"linux/amd64", "windows/amd64", "darwin/arm64", "js/wasm", "android/arm64"}

// listPackages returns the project's packages for each platform, without building or using the network.
var listPackages = sync.OnceValues(func() (map[string][]listedPackage, error) {
	all := map[string][]listedPackage{}
	for _, system := range platforms {
		goos, goarch, _ := strings.Cut(system, "/")
		cmd := exec.Command(
			"go",
			"list",
			"-e",
			"-deps",
			"-json=ImportPath,Dir,Standard,GoFiles,CgoFiles,Imports,TestImports,XTestImports,Deps",
			"./...",
		)

		cmd.Env = append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=1", "GOPROXY=off")
		var stderr bytes.Buffer
		cmd.Stderr = &stderr

		out, err := cmd.Output()
		if err != nil {
			return nil, errors.Join(err, errors.New(system+": "+stderr.String()))
		}

		for d := json.NewDecoder(bytes.NewReader(out)); ; {
			var p listedPackage
			if err := d.Decode(&p); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				return nil, err
			}
			if strings.HasPrefix(p.ImportPath, module) {
				all[system] = append(all[system], p)
			}
		}
	}

	return all, nil
})

// forEachPackage calls check for every package that matches a pattern, on every platform. It fails if a pattern matches
// nothing, because such a rule would always pass.
func forEachPackage(t *testing.T, check func(t *testing.T, system string, p listedPackage), patterns ...string) {
	t.Helper()
	all, err := listPackages()
	if err != nil {
		t.Fatal(err)
	}

	unused := slices.Clone(patterns)
	for _, system := range platforms {
		for _, p := range all[system] {
			if matches(p.ImportPath, patterns...) {
				check(t, system, p)
			}
			unused = slices.DeleteFunc(unused, func(pattern string) bool { return matches(p.ImportPath, pattern) })
		}
	}

	if len(unused) > 0 {
		t.Errorf("no package matches %v", unused)
	}
}

// matches reports whether an import path or a file is in a folder that matches one of the patterns, at any depth. A pattern has
// the syntax of path.Match. With a final "$", it matches only the folder itself. Our own packages are written without the
// name of the module.
func matches(name string, patterns ...string) bool {
	elements := strings.Split(strings.TrimPrefix(name, module), "/")
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		pattern, isExact := strings.CutSuffix(pattern, "$")
		depth := strings.Count(pattern, "/") + 1
		if len(elements) < depth || (isExact && len(elements) > depth) {
			return false
		}

		ok, err := path.Match(pattern, path.Join(elements[:depth]...))
		if err != nil {
			panic(err)
		}
		return ok
	})
}

func TestMatches(t *testing.T) {
	for _, c := range []struct {
		name, pattern string
		want          bool
	}{
		{"phonghop/server", "server", true},
		{"phonghop/server/internal/web", "server", true},
		{"phonghop/server/internal/web", "server$", false},
		{"phonghop/servertest", "server", false},
		{"phonghop/client/internal/ui/home/homescreen", "client/internal/ui/*/*screen", true},
		{"phonghop/client/internal/ui/home", "client/internal/ui/*/*screen", false},
		{"math/rand", "math/rand$", true},
		{"math/rand/v2", "math/rand$", false},
	} {
		if got := matches(c.name, c.pattern); got != c.want {
			t.Errorf("matches(%q, %q) = %v", c.name, c.pattern, got)
		}
	}
}

// subfolders returns the sorted names of the folders in a folder.
func subfolders(t *testing.T, folder string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}

	for _, entry := range entries {
		if entry.IsDir() && entry.Name() != "testdata" {
			names = append(names, entry.Name())
		}
	}
	return names
}
