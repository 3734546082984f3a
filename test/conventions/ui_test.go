package conventions

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// maxUIInterfaceMethods includes the methods of embedded interfaces from UI packages.
const maxUIInterfaceMethods = 20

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
	allowed := []string{"layer", "uitest", "apptest", "screentest", "desktest"}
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

func TestUIInterfacesAreSmall(t *testing.T) {
	interfaces := map[string]*ast.InterfaceType{} // keyed by "package.Name"
	for dir, files := range uiSources(t) {
		for _, data := range files {
			file, err := parser.ParseFile(token.NewFileSet(), dir, data, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}

			for n := range ast.Preorder(file) {
				if spec, ok := n.(*ast.TypeSpec); ok {
					if i, ok := spec.Type.(*ast.InterfaceType); ok {
						interfaces[path.Base(dir)+"."+spec.Name.Name] = i
					}
				}
			}
		}
	}

	for name := range interfaces {
		if n := countMethods(interfaces, name); n > maxUIInterfaceMethods {
			t.Errorf("%s has %d methods, want at most %d", name, n, maxUIInterfaceMethods)
		}
	}
}

// countMethods counts the methods of the named interface. An embedded interface from outside the UI counts as one.
func countMethods(interfaces map[string]*ast.InterfaceType, name string) (n int) {
	if interfaces[name] == nil {
		return 1
	}

	pkg, _, _ := strings.Cut(name, ".")
	for _, m := range interfaces[name].Methods.List {
		switch embedded := m.Type.(type) {
		case *ast.Ident:
			n += countMethods(interfaces, pkg+"."+embedded.Name)
		case *ast.SelectorExpr:
			n += countMethods(interfaces, embedded.X.(*ast.Ident).Name+"."+embedded.Sel.Name)
		default:
			n++
		}
	}

	return n
}
