package meeting_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
)

// Decide and Apply are split into many partial type switches, so a linter cannot check them for missing cases.

func TestDecideHandlesEveryCommand(t *testing.T) {
	_, states := statesByPhase(t)
	for _, c := range append(sampleCommands(), sampleInkCommands()...) { // TestPermissionMatrix checks that every kind has a sample
		switch c.(type) {
		case meeting.SaveReadingPosition, meeting.BookmarkPage, meeting.MarkMeetingSeen,
			meeting.SetPoint, meeting.MovePoint, meeting.SetSpeakingNote:
			continue // decided on the private notes stream
		}

		for phase, s := range states {
			for _, who := range []meeting.PersonID{secretary, chair} {
				if commandPermissionOutcome(s, who, c) == string(meeting.UnknownKind) {
					t.Errorf("Decide has no case for %T (%s, phase %s)", c, who, phase)
				}
			}
		}
	}
}

// Apply ignores unknown events, so a missing switch case would cause no error at run time. This test therefore parses
// the source code and checks that every event type has a case.
func TestApplyHandlesEveryEvent(t *testing.T) {
	handled := map[string]bool{}
	for _, pattern := range []string{"*.go", "../ink/*.go", "../official/*.go"} {
		paths, _ := filepath.Glob(pattern)
		for _, path := range paths {
			if strings.HasSuffix(path, "_test.go") {
				continue
			}

			file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
			if err != nil {
				t.Fatal(err)
			}

			for _, decl := range file.Decls {
				if f, ok := decl.(*ast.FuncDecl); ok && strings.HasPrefix(strings.ToLower(f.Name.Name), "apply") {
					collectHandledTypes(f, file.Name.Name, handled)
				}
			}
		}
	}

	for _, kind := range meeting.EventKinds() {
		if typ := reflect.TypeOf(newEventBodyOfKind(kind, sampleValue)); !handled[typ.String()] {
			t.Errorf("no apply function has a case for %s", typ)
		}
	}
}

// collectHandledTypes adds to handled the types that appear in f's parameters, switch cases and type assertions. It skips a case
// that lists several types and only returns a call, because such a case just forwards to another switch.
func collectHandledTypes(f *ast.FuncDecl, pkg string, handled map[string]bool) {
	ast.Inspect(f, func(n ast.Node) bool {
		var types []ast.Expr
		switch n := n.(type) {
		case *ast.Field:
			types = []ast.Expr{n.Type}
		case *ast.TypeAssertExpr:
			types = []ast.Expr{n.Type}
		case *ast.CaseClause:
			if len(n.List) == 1 || !onlyReturnsCall(n.Body) {
				types = n.List
			}
		}

		for _, typ := range types {
			if id, ok := typ.(*ast.Ident); ok {
				handled[pkg+"."+id.Name] = true
			} else if qualified, ok := typ.(*ast.SelectorExpr); ok {
				handled[fmt.Sprint(qualified.X, ".", qualified.Sel)] = true
			}
		}

		return true
	})
}

func onlyReturnsCall(body []ast.Stmt) bool {
	if len(body) != 1 {
		return false
	}

	ret, ok := body[0].(*ast.ReturnStmt)
	if ok && len(ret.Results) == 1 {
		_, ok = ret.Results[0].(*ast.CallExpr)
		return ok
	}

	return false
}
