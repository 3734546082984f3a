package conventions

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

const (
	maxColumns = 140 // with four columns for a tab
	// maxPairBytes is the longest assignment of two values, such as x and y, that still reads as one step.
	maxPairBytes = 50
	// minUnbreakableBytes is the length from which a string literal excuses its line. A whole message is easier to search for.
	minUnbreakableBytes = 60
)

func TestOneStatementIsOneStep(t *testing.T) {
	for name, source := range readFiles(t, ".go") {
		for _, problem := range layoutProblems(t, name, source) {
			t.Errorf("%s:%s", name, problem)
		}
	}
}

// layoutProblems returns the crowded places of a file, each as "LINE: advice".
func layoutProblems(t *testing.T, name, source string) (problems []string) {
	t.Helper()
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	if ast.IsGenerated(file) {
		return nil
	}

	lineOf := func(p token.Pos) int { return positions.Position(p).Line }
	report := func(line int, advice string) { problems = append(problems, fmt.Sprintf("%d: %s", line, advice)) }

	isUnbreakable := map[int]bool{}
	isComparison := map[ast.Stmt]bool{}
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.IfStmt:
			isComparison[node.Init] = strings.HasSuffix(name, "_test.go") // as in: if got, want := a, b; got != want
			if hidesStatement(node) {
				report(lineOf(node.Pos()), "put the statement on its own line, above the if")
			}
		case *ast.AssignStmt:
			if isPacked(node) && !(isComparison[node] && len(node.Rhs) == 2) {
				report(lineOf(node.Pos()), "assign one value on each line")
			}
		case *ast.Field:
			if node.Tag != nil {
				isUnbreakable[lineOf(node.Tag.Pos())] = true
			}
		case *ast.BasicLit:
			for line := lineOf(node.Pos()); line <= lineOf(node.End()) && len(node.Value) >= minUnbreakableBytes; line++ {
				isUnbreakable[line] = true
			}
		}
	}

	for i, line := range strings.Split(source, "\n") {
		line, _, _ = strings.Cut(line, " //nolint:")
		columns := utf8.RuneCountInString(strings.ReplaceAll(strings.TrimRight(line, " "), "\t", "    "))
		if columns > maxColumns && !isUnbreakable[i+1] {
			report(i+1, fmt.Sprintf("wrap this line of %d columns", columns))
		}
	}
	return problems
}

// hidesStatement reports whether the statement in front of a condition does something other than compute its operands.
func hidesStatement(s *ast.IfStmt) bool {
	switch init := s.Init.(type) {
	case nil:
		return false
	case *ast.AssignStmt:
		return init.Tok != token.DEFINE && !mentionsAny(s.Cond, init.Lhs)
	}
	return true
}

// isPacked reports whether an assignment joins independent steps. In a swap, a later value reads the first target.
func isPacked(s *ast.AssignStmt) bool {
	if len(s.Rhs) < 2 || (len(s.Rhs) == 2 && s.End()-s.Pos() <= maxPairBytes) {
		return false
	}
	return !slices.ContainsFunc(s.Rhs[1:], func(value ast.Expr) bool { return mentionsAny(value, s.Lhs[:1]) })
}

func mentionsAny(expression ast.Expr, targets []ast.Expr) bool {
	for node := range ast.Preorder(expression) {
		part, ok := node.(ast.Expr)
		if ok && slices.ContainsFunc(targets, func(target ast.Expr) bool { return types.ExprString(target) == types.ExprString(part) }) {
			return true
		}
	}
	return false
}

func TestLayoutProblems(t *testing.T) {
	for statement, want := range map[string]int{
		"if add(); ok {}":                             1,
		"if n++; n > 3 {}":                            1,
		"if a = 1; b {}":                              1,
		"if err = f(); err != nil {}":                 0,
		"if err := f(); err != nil {}":                0,
		"a, b, c = 1, 2, 3":                           1,
		"x, y := 1, 2":                                0,
		"a, b, c = b, a, 0":                           0,
		"f(" + strings.Repeat("argument, ", 15) + ")": 1,
		`f("` + strings.Repeat("word ", 30) + `")`:    0,
	} {
		if got := layoutProblems(t, "p.go", "package p\nfunc _() {\n"+statement+"\n}"); len(got) != want {
			t.Errorf("%s: got %q, want %d problems", statement, got, want)
		}
	}
}
