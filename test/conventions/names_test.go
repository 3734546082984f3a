package conventions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// foreignJSONTypes lists the structs whose JSON names are chosen by others, each with the owner of the format.
var foreignJSONTypes = map[string]string{
	"client/internal/platform/signservice.Request": "the request of VGCA SignService",
	"shared/protocol.SignServiceReceipt":           "the response that VGCA SignService expects",
}

var snakeCase = regexp.MustCompile(`^[a-z0-9]+(_[a-z0-9]+)*$`)

// parseSources returns the syntax of all Go files except tests, by path, whatever their build tags.
func parseSources(t *testing.T) map[string]*ast.File {
	t.Helper()
	files := map[string]*ast.File{}
	for name, source := range readFiles(t, ".go") {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files[name] = file
	}

	return files
}

// squash returns a name in lower case without underscores, so that "RSVPByPerson" equals "rsvp_by_person".
func squash(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }

// stringValue returns the value of a string literal.
func stringValue(e ast.Expr) (value string, ok bool) {
	literal, ok := e.(*ast.BasicLit)
	if !ok || literal.Kind != token.STRING {
		return "", false
	}
	value, err := strconv.Unquote(literal.Value)
	return value, err == nil
}

// jsonName returns the name in a field's JSON tag, or "".
func jsonName(field *ast.Field) string {
	if field.Tag == nil {
		return ""
	}
	tag, _ := stringValue(field.Tag)
	name, _, _ := strings.Cut(reflect.StructTag(tag).Get("json"), ",")
	return name
}

// structDecl is a struct type and the file that declares it.
type structDecl struct {
	name   string // "FOLDER.Type", or the file for an unnamed struct
	folder string
	file   *ast.File
	fields []*ast.Field
}

// findStructs returns all struct types, including unnamed ones.
func findStructs(files map[string]*ast.File) (all []structDecl) {
	for name, file := range files {
		named := map[ast.Expr]string{}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.TypeSpec:
				named[n.Type] = path.Dir(name) + "." + n.Name.Name
			case *ast.StructType:
				s := structDecl{named[n], path.Dir(name), file, n.Fields.List}
				if s.name == "" {
					s.name = name
				}
				all = append(all, s)
			}

			return true
		})
	}

	return all
}

// typeName returns the "FOLDER.Type" of an embedded field's type, or "" if it belongs to another module.
func (s structDecl) typeName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.StarExpr:
		return s.typeName(e.X)
	case *ast.Ident:
		return s.folder + "." + e.Name
	case *ast.SelectorExpr:
		for _, spec := range s.file.Imports {
			imported, _ := stringValue(spec.Path)
			if folder, ours := strings.CutPrefix(imported, module); ours && path.Base(folder) == e.X.(*ast.Ident).Name {
				return folder + "." + e.Sel.Name
			}
		}
	}

	return ""
}

// taggedNames returns the JSON names in the tags of a struct and of the structs that it embeds.
func (s structDecl) taggedNames(byName map[string]structDecl) (names []string) {
	for _, field := range s.fields {
		switch name := jsonName(field); {
		case name == "" && len(field.Names) == 0:
			names = append(names, byName[s.typeName(field.Type)].taggedNames(byName)...)
		case name != "" && name != "-":
			names = append(names, name)
		}
	}

	return names
}

func TestJSONTagsMatchTheirFields(t *testing.T) {
	structs := findStructs(parseSources(t))
	byName := map[string]structDecl{}
	for _, s := range structs {
		byName[s.name] = s
	}

	for name := range foreignJSONTypes {
		if _, ok := byName[name]; !ok {
			t.Errorf("foreignJSONTypes lists %s, which does not exist", name)
		}
	}

	for _, s := range structs {
		if foreignJSONTypes[s.name] != "" {
			continue
		}

		for _, field := range s.fields {
			tag := jsonName(field)
			if tag == "" || tag == "-" {
				continue
			}

			name := strings.TrimPrefix(path.Ext(s.typeName(field.Type)), ".")
			if len(field.Names) > 0 {
				name = field.Names[0].Name
			}
			if !snakeCase.MatchString(tag) || squash(tag) != squash(name) {
				t.Errorf("%s: the field %s has the JSON name %q; use its name in snake case", s.name, name, tag)
			}
		}

		// Of two fields with one name, encoding/json silently drops one or both.
		names := slices.Sorted(slices.Values(s.taggedNames(byName)))
		for i := 1; i < len(names); i++ {
			if names[i] == names[i-1] {
				t.Errorf("%s: two fields have the JSON name %q", s.name, names[i])
			}
		}
	}
}

var wordOfTypeName = regexp.MustCompile(`RSVP|[A-Z][a-z]*`)

// kindMatchesType reports whether a kind "topic.action" has the words of its type's name in any order, and no others.
// The type may omit the topic, as Create does for "meeting.create", and the kind may omit the word "on".
func kindMatchesType(kind, typeName string) bool {
	topic, action, _ := strings.Cut(kind, ".")
	var want []string
	for _, word := range wordOfTypeName.FindAllString(typeName, -1) {
		if word != "On" {
			want = append(want, strings.ToLower(word))
		}
	}

	slices.Sort(want)
	hasWords := func(s string) bool { return slices.Equal(slices.Sorted(strings.SplitSeq(s, "_")), want) }
	return hasWords(action) || hasWords(topic+"_"+action)
}

func TestKindsMatchTheirTypes(t *testing.T) {
	checked := 0
	for name, file := range parseSources(t) {
		for _, decl := range file.Decls {
			method, ok := decl.(*ast.FuncDecl)
			if !ok || !matches(name, "shared/domain") || method.Name.Name != "Kind" || method.Recv == nil {
				continue
			}

			result, ok := method.Body.List[0].(*ast.ReturnStmt)
			if !ok {
				continue
			}

			if kind, ok := stringValue(result.Results[0]); ok {
				checked++
				if typeName := method.Recv.List[0].Type.(*ast.Ident).Name; !kindMatchesType(kind, typeName) {
					t.Errorf("%s: the kind %q does not have the words of %s", name, kind, typeName)
				}
			}
		}
	}

	if checked == 0 {
		t.Error("found no kinds")
	}
}

// A code is a constant of the type Code, or one whose name starts with "Code". Its value may add a topic before the name,
// as "pdf_broken" does for CodeBroken.
func TestCodesMatchTheirConstants(t *testing.T) {
	files := parseSources(t)
	checked := 0
	for _, name := range slices.Sorted(maps.Keys(files)) {
		ast.Inspect(files[name], func(n ast.Node) bool {
			spec, ok := n.(*ast.ValueSpec)
			if !ok || len(spec.Values) != 1 {
				return true
			}

			constant := spec.Names[0].Name
			rest, isCode := strings.CutPrefix(strings.ToUpper(constant[:1])+constant[1:], "Code")
			if typ, ok := spec.Type.(*ast.Ident); ok && typ.Name == "Code" {
				isCode = true
			}

			if value, ok := stringValue(spec.Values[0]); ok && isCode {
				checked++
				if !snakeCase.MatchString(value) || !strings.HasSuffix(squash(value), squash(rest)) {
					t.Errorf("%s: the code %q does not end with the name of %s", name, value, constant)
				}
			}

			return true
		})
	}

	if checked == 0 {
		t.Error("found no codes")
	}
}

// valuesThatAreNotNames lists the exported constants of shared whose values are not meant to repeat their names.
var valuesThatAreNotNames = regexp.MustCompile(`^(Grade\w+|ALPNProtocol|\w+Prefix|Code[A-Z]\w+|SharedShelfID|ConsultationItem|RouteItem)$`)

func TestEnumeratedValuesMatchTheirConstants(t *testing.T) {
	for name, file := range parseSources(t) {
		ast.Inspect(file, func(n ast.Node) bool {
			spec, ok := n.(*ast.ValueSpec)
			if !ok || !matches(name, "shared") || len(spec.Values) != 1 || !spec.Names[0].IsExported() {
				return true
			}

			constant := spec.Names[0].Name
			value, _ := stringValue(spec.Values[0])
			if !snakeCase.MatchString(value) || valuesThatAreNotNames.MatchString(constant) {
				return true
			}

			for word := range strings.SplitSeq(value, "_") {
				if !strings.Contains(squash(constant), strings.TrimSuffix(word, "s")) {
					t.Errorf("%s: the value %q has a word that %s lacks", name, value, constant)
				}
			}

			return true
		})
	}
}
