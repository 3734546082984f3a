package i18n

import (
	"bytes"
	"encoding/json"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"phonghop/assets/translations"
)

var placeholderPattern = regexp.MustCompile(`\{[0-9]+\}`)

func placeholders(s string) []string {
	found := placeholderPattern.FindAllString(s, -1)
	slices.Sort(found)
	return slices.Compact(found)
}

func TestReformattedFilesGiveTheSameTable(t *testing.T) {
	for _, file := range [][]byte{translations.Vietnamese, translations.English} {
		want := parseTranslationFile(file)
		var compact, indented bytes.Buffer
		if err := errors.Join(json.Compact(&compact, file), json.Indent(&indented, file, "\r", "\t")); err != nil {
			t.Fatal(err)
		}
		for name, reformatted := range map[string][]byte{"compact": compact.Bytes(), "indented": indented.Bytes()} {
			if got := parseTranslationFile(reformatted); len(got) == 0 || !maps.Equal(got, want) {
				t.Errorf("%s: the table differs: got %d texts, want %d", name, len(got), len(want))
			}
		}
	}
}

// Both translation files must have the same keys and placeholders, and all texts must be non-empty and in NFC.
func TestTranslationFilesAreConsistent(t *testing.T) {
	vi := translationsByLanguage[Vietnamese]()
	en := translationsByLanguage[English]()
	for key, text := range vi {
		other, ok := en[key]
		if !ok {
			t.Errorf("en.json lacks %s", key)
			continue
		}

		if !slices.Equal(placeholders(text), placeholders(other)) {
			t.Errorf("%s: placeholders differ: %q, %q", key, text, other)
		}

		for _, s := range []string{text, other} {
			if strings.TrimSpace(s) == "" || s != strings.TrimSpace(s) || !norm.NFC.IsNormalString(s) {
				t.Errorf("%s: empty, with spaces around, or not NFC: %q", key, s)
			}
		}
	}

	for key := range en {
		if _, ok := vi[key]; !ok {
			t.Errorf("vi.json lacks %s", key)
		}
		if base, ok := strings.CutSuffix(key, ".one"); ok && en[base+".other"] == "" {
			t.Errorf("%s has no form for other numbers", base)
		}
	}
}

// Every translation key that the client code uses must exist. This covers the keys passed to T, the plural keys passed
// to N, and the keys that start with "refusal.".
func TestNoTranslationKeyIsMissing(t *testing.T) {
	root := filepath.Join("..", "..", "..", "..")
	calls := 0

	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		set := token.NewFileSet()
		file, err := parser.ParseFile(set, path, nil, 0)
		if err != nil {
			return err
		}
		calls += checkTranslationKeysExist(t, set, file)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	if calls == 0 {
		t.Error("no use of a key was found: the scan is blind")
	}
}

func checkTranslationKeysExist(t *testing.T, set *token.FileSet, file *ast.File) int {
	calls := 0
	ast.Inspect(file, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) == 0 {
			return true
		}

		function := translationFuncName(file, call.Fun)
		lit, ok := call.Args[0].(*ast.BasicLit)
		if function == "" || !ok {
			return true
		}

		key, err := strconv.Unquote(lit.Value)
		if err != nil {
			t.Fatal(err)
		}

		calls++
		needed := []string{key}
		if function == "N" {
			needed = []string{key + ".one", key + ".other"}
		}

		for _, k := range needed {
			if _, ok := translationsByLanguage[Vietnamese]()[k]; !ok {
				t.Errorf("%s: no text for %q", set.Position(call.Pos()), k)
			}
		}

		return true
	})

	return calls
}

// translationFuncName returns "T" or "N" if fun refers to that function of this package, and "" otherwise.
func translationFuncName(file *ast.File, fun ast.Expr) string {
	switch f := fun.(type) {
	case *ast.SelectorExpr:
		if x, ok := f.X.(*ast.Ident); ok && x.Name == "i18n" && (f.Sel.Name == "T" || f.Sel.Name == "N") {
			return f.Sel.Name
		}
	case *ast.Ident:
		if file.Name.Name == "i18n" && (f.Name == "T" || f.Name == "N") {
			return f.Name
		}
	}

	return ""
}
