package conventions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/protocol"
)

// forEachNode calls check for every syntax node of the project's Go files. report fails the test at that node.
func forEachNode(t *testing.T, check func(node ast.Node, report func(problem string))) {
	t.Helper()
	positions := token.NewFileSet()
	for path, source := range readFiles(t, ".go") {
		file, err := parser.ParseFile(positions, path, source, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			check(node, func(problem string) { t.Errorf("%s: %s", positions.Position(node.Pos()), problem) })
		}
	}
}

// Go does not specify whether "return out, decode(&out)" reads out before or after the call.
func TestResultsAreNotFilledInTheirReturnStatement(t *testing.T) {
	forEachNode(t, func(node ast.Node, report func(string)) {
		statement, ok := node.(*ast.ReturnStmt)
		if !ok {
			return
		}

		for inner := range ast.Preorder(statement) {
			call, _ := inner.(*ast.CallExpr)
			for _, result := range statement.Results {
				if name, ok := result.(*ast.Ident); ok && call != nil && takesAddressOf(call, name.Name) {
					report("call first, and then return " + name.Name)
				}
			}
		}
	})
}

func takesAddressOf(call *ast.CallExpr, name string) bool {
	return slices.ContainsFunc(call.Args, func(arg ast.Expr) bool {
		address, ok := arg.(*ast.UnaryExpr)
		return ok && address.Op == token.AND && isIdent(address.X, name)
	})
}

func isIdent(e ast.Expr, name string) bool {
	ident, ok := e.(*ast.Ident)
	return ok && ident.Name == name
}

// An Endpoint panics for a wrong number of path arguments and for an unknown query parameter. This finds both in every
// expression that starts with the constant, also on a path that no other test takes.
func TestRequestsFitTheirEndpoints(t *testing.T) {
	templates := map[string]protocol.Template{}
	checked := 0

	declaration := regexp.MustCompile(`(\w+) +Endpoint\[.*\] += "(.*)"`)
	for path, source := range readFiles(t, ".go") {
		if strings.HasPrefix(path, "shared/protocol/") {
			for _, m := range declaration.FindAllStringSubmatch(source, -1) {
				templates[m[1]] = protocol.Template(m[2])
			}
		}
	}

	forEachNode(t, func(node ast.Node, report func(string)) {
		call, _ := node.(*ast.CallExpr)
		method, template := requestStep(call, templates)
		if template == "" {
			return
		}

		checked++
		variables := strings.Count(template.Pattern(), "{")
		switch {
		case call.Ellipsis.IsValid():
		case method == "At" && len(call.Args) != variables, method == "With" && len(call.Args) != 1+variables:
			report("wrong number of arguments for " + string(template))
		case method == "Query", method == "Flag", method == "Number":
			if name, ok := call.Args[0].(*ast.BasicLit); ok && !slices.Contains(template.QueryNames(), strings.Trim(name.Value, `"`)) {
				report(string(template) + " has no parameter " + name.Value)
			}
		}
	})

	if checked < len(templates) {
		t.Errorf("found only %d calls for %d endpoints", checked, len(templates))
	}
}

// requestStep returns the method that call invokes, and the endpoint with which its chain of calls starts, or "".
func requestStep(call *ast.CallExpr, templates map[string]protocol.Template) (method string, template protocol.Template) {
	if call == nil {
		return "", ""
	}

	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return "", ""
	}

	switch receiver := selector.X.(type) {
	case *ast.CallExpr:
		_, template = requestStep(receiver, templates)
	case *ast.SelectorExpr:
		if isIdent(receiver.X, "protocol") {
			template = templates[receiver.Sel.Name]
		}
	}

	return selector.Sel.Name, template
}
