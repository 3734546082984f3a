package conventions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// kvStoreImplementations are the folders and files that implement, wrap or test kvstore.Store.
var kvStoreImplementations = []string{
	"server/internal/store/kvstore",
	"server/internal/store/sqlcommon",
	"server/internal/store/storetest",
	"server/internal/auth/secretkey/store.go",
	"server/internal/app/clock.go",
}

var kvStoreMethods = []string{"Open", "Put", "Delete", "List"}

// The test has no type information. It recognises a store by its name: KV, a call of KVStore, or a field or parameter
// that the same package declares as a kvstore.Store. It misses a store that was copied to a variable with another name.
func TestKeyValueStoreIsUsedThroughTypedKeys(t *testing.T) {
	positions := token.NewFileSet()
	files := map[string]*ast.File{}
	storeNamesByFolder := map[string][]string{}

	for path, source := range readFiles(t, ".go") {
		path = filepath.ToSlash(path)
		if !matches(path, "server") || strings.HasSuffix(path, "_test.go") || matches(path, kvStoreImplementations...) {
			continue
		}

		file, err := parser.ParseFile(positions, path, source, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}

		files[path] = file
		folder := filepath.Dir(path)
		storeNamesByFolder[folder] = append(storeNamesByFolder[folder], kvStoreNames(file)...)
	}

	for path, file := range files {
		if slices.Contains(usedSymbols(file, module+"server/internal/store/kvstore"), "File") {
			t.Errorf("%s uses kvstore.File: declare a kvstore.Key or a kvstore.Prefix", path)
		}

		storeNames := slices.Concat(storeNamesByFolder[filepath.Dir(path)], []string{"KV", "KVStore"})
		for node := range ast.Preorder(file) {
			method, ok := node.(*ast.SelectorExpr)
			if ok && slices.Contains(kvStoreMethods, method.Sel.Name) && slices.Contains(storeNames, lastName(method.X)) {
				t.Errorf("%s calls Store.%s: declare a kvstore.Key or a kvstore.Prefix", positions.Position(node.Pos()), method.Sel.Name)
			}
		}
	}
}

// kvStoreNames returns the names of a file's fields and parameters of type kvstore.Store.
func kvStoreNames(file *ast.File) []string {
	var names []string
	for node := range ast.Preorder(file) {
		field, ok := node.(*ast.Field)
		if !ok || types.ExprString(field.Type) != "kvstore.Store" {
			continue
		}
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}

	return names
}

// lastName returns "c" for the expressions c, a.b.c and a.c(), and "" for other kinds.
func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.CallExpr:
		return lastName(e.Fun)
	}
	return ""
}
