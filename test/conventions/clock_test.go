package conventions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// clockFuncs are the functions of package time that use the clock.
var clockFuncs = []string{"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick"}

func TestDomainHasNoClock(t *testing.T) {
	forEachPackage(t, func(t *testing.T, _ string, p listedPackage) {
		for _, name := range p.GoFiles {
			path := filepath.Join(p.Dir, name)
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			for _, use := range usedSymbols(file, "time") {
				if slices.Contains(clockFuncs, use) {
					t.Errorf("%s uses time.%s: pass the time in as a parameter", path, use)
				}
			}
		}
	}, pureFolders...)
}

// Servers often run in UTC. Times shown to users must be in the room's time zone, never the machine's.
func TestServerNeverUsesLocalTimeZone(t *testing.T) {
	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		if system != platforms[0] {
			return
		}

		for _, name := range p.GoFiles {
			file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, 0)
			if err != nil {
				t.Fatal(err)
			}

			ast.Inspect(file, func(n ast.Node) bool {
				s, ok := n.(*ast.SelectorExpr)
				if !ok || s.Sel.Name != "Local" {
					return true
				}
				if of, ok := s.X.(*ast.SelectorExpr); !ok || of.Sel.Name != "Name" { // xml.Name.Local is unrelated
					t.Errorf("%s/%s uses the machine's time zone", p.ImportPath, name)
				}
				return true
			})
		}
	}, "server", "shared")
}

// usedSymbols returns the symbols that a file uses from the package with the given import path.
func usedSymbols(file *ast.File, path string) []string {
	name := ""
	for _, i := range file.Imports {
		if p, err := strconv.Unquote(i.Path.Value); err == nil && p == path {
			name = path[strings.LastIndexByte(path, '/')+1:]
			if i.Name != nil {
				name = i.Name.Name
			}
		}
	}

	if name == "" {
		return nil
	}

	var all []string
	ast.Inspect(file, func(n ast.Node) bool {
		if s, ok := n.(*ast.SelectorExpr); ok {
			if x, ok := s.X.(*ast.Ident); ok && x.Name == name {
				all = append(all, s.Sel.Name)
			}
		}
		return true
	})

	return all
}

// Uses must be found even if the import is renamed.
func TestUsedSymbols(t *testing.T) {
	for src, want := range map[string][]string{
		"package p; import \"time\"; var _ = time.Now()":             {"Now"},
		"package p; import c \"time\"; func f() { c.Sleep(c.Hour) }": {"Sleep", "Hour"},
		"package p; import \"fmt\"; var _ = fmt.Sprint()":            nil,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "p.go", src, 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := usedSymbols(file, "time"); !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", src, got, want)
		}
	}
}
