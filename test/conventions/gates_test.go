package conventions

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// gateRule reserves names to the packages that form a gate (docs/adr/0014-file-gate.md). Each string is a list, separated by spaces.
type gateRule struct {
	reason string
	folder string // in which the rule applies
	// symbols are of the package with the path from. If from is empty, they are methods or fields of any type.
	from, symbols string
	exempt        string // patterns of packages
}

var gateRules = []gateRule{
	{
		reason:  "read a stored file through package gate",
		folder:  "server",
		from:    "phonghop/server/internal/files/document",
		symbols: "Service New Store BlobStore",
		exempt: "server/internal/files/gate server/internal/files/erasure server/internal/app$ server/internal/store " +
			"server/tools server/servertest server/internal/web/installers",
	},
	{
		reason:  "read a stored file through package gate",
		folder:  "server",
		from:    "phonghop/server/internal/store/blob",
		symbols: "Store Open",
		exempt:  "server/internal/app$ server/internal/store server/internal/ops/backup server/tools server/servertest",
	},
	{
		reason:  "ask package gate for the state of a file",
		folder:  "server",
		symbols: "FileRecords ErasedFiles CheckNotErased IsRecalled",
		exempt:  "server/internal/files/gate server/internal/files/erasure server/internal/files/document server/internal/engine$",
	},
	{
		reason:  "read a cached file through package session, which applies its state",
		folder:  "client",
		symbols: "GetDocumentPart PutDocumentPart HasDocumentPart",
		exempt:  "client/internal/core/session client/internal/core/cache",
	},
	{
		reason:  "read a file through package session, which applies its state",
		folder:  "client/internal",
		from:    "phonghop/shared/protocol",
		symbols: "GetDocumentInfo GetPageImage GetPageTile GetPageText GetTextRun GetTaskFileInfo GetTaskPageImage GetTaskPageTile GetTaskPageText",
		exempt:  "client/internal/core/session client/internal/ui/app/apptest",
	},
	{
		reason:  "ask session.View.FileState for the state of a file",
		folder:  "client",
		symbols: "ErasedFiles IsRecalled ConfidentialFiles",
		exempt:  "client/internal/core/session",
	},
}

// forEachProgramFile calls check once for each Go file of the server, the client and their shared packages, apart from the tests.
func forEachProgramFile(t *testing.T, check func(t *testing.T, p listedPackage, name string, file *ast.File)) {
	isChecked := map[string]bool{}
	forEachPackage(t, func(t *testing.T, _ string, p listedPackage) {
		for _, name := range p.GoFiles {
			path := filepath.Join(p.Dir, name)
			if isChecked[path] {
				continue
			}
			isChecked[path] = true

			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			check(t, p, name, file)
		}
	}, "server", "client", "shared")
}

func TestContentIsReadOnlyThroughTheGates(t *testing.T) {
	forEachProgramFile(t, func(t *testing.T, p listedPackage, name string, file *ast.File) {
		for _, rule := range gateRules {
			if !matches(p.ImportPath, rule.folder) || matches(p.ImportPath, strings.Fields(rule.exempt)...) {
				continue
			}
			for _, symbol := range rule.usesIn(file) {
				t.Errorf("%s/%s uses %s: %s", p.ImportPath, name, symbol, rule.reason)
			}
		}
	})
}

// stateTests are the methods and fields of meeting.FileState and meeting.Handling that test one state, and so miss the others.
var stateTests = []string{"IsErased()", "IsOrdinary()", "IsConfidential()", "Withheld", "Watermark", "NoDownload", "NoOffline"}

// mayTestStates lists packages, files, and functions as FILE:NAME.
var mayTestStates = []string{
	// The gates. The engine holds the server's records, and decides who may add a file when it commits the command.
	"server/internal/files/gate",
	"server/internal/engine/file_records.go",
	"server/internal/engine/file_claim.go",
	"client/internal/core/session",
	"shared/protocol/confidential.go",

	// The commands and the form that set the states.
	"shared/domain/meeting/documents.go:applyDocument",
	"shared/domain/meeting/file_state.go",
	"shared/domain/meeting/handling.go",
	"client/internal/ui/desk/handling/rules.go",

	// The functions that choose a label.
	"client/internal/ui/desk/documents/document.go:ConfirmRemove",
	"client/internal/ui/desk/documents/document.go:BuildDetails",
	"client/internal/ui/display/documentcard.go",
	"client/internal/ui/meeting/agendascreen/item.go:documentCaption",
	"client/internal/ui/meeting/cover/view.go:newView",
	"client/internal/ui/reader/readerscreen/placeholder.go:build",
	"server/internal/web/pages/noscript.go:ImageURL",

	// Its field Withheld counts events.
	"server/internal/export/bundle",
}

func TestStatesAreTestedOnlyByTheGatesAndForLabels(t *testing.T) {
	isUsed := map[string]bool{}
	forEachProgramFile(t, func(t *testing.T, p listedPackage, name string, file *ast.File) {
		folder := strings.TrimPrefix(p.ImportPath, "phonghop/")
		for _, declaration := range file.Decls {
			places := []string{folder, folder + "/" + name}
			if function, ok := declaration.(*ast.FuncDecl); ok {
				places = append(places, folder+"/"+name+":"+function.Name.Name)
			}

			allowedAt := slices.IndexFunc(places, func(place string) bool { return slices.Contains(mayTestStates, place) })
			for _, test := range stateTestsIn(declaration) {
				if allowedAt < 0 {
					t.Errorf("%s uses %s: ask whether the file's state Allows a form", places[len(places)-1], test)
				} else {
					isUsed[places[allowedAt]] = true
				}
			}
		}
	})

	for _, place := range mayTestStates {
		if !isUsed[place] {
			t.Errorf("%s tests no state: remove it from mayTestStates", place)
		}
	}
}

func stateTestsIn(declaration ast.Decl) (used []string) {
	ast.Inspect(declaration, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			if method, ok := call.Fun.(*ast.SelectorExpr); ok {
				used = append(used, method.Sel.Name+"()")
			}
		} else if field, ok := n.(*ast.SelectorExpr); ok {
			used = append(used, field.Sel.Name)
		}
		return true
	})

	return slices.DeleteFunc(used, func(name string) bool { return !slices.Contains(stateTests, name) })
}

func (r gateRule) usesIn(file *ast.File) []string {
	used := usedSymbols(file, r.from)
	if r.from == "" {
		ast.Inspect(file, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok {
				used = append(used, s.Sel.Name)
			}
			return true
		})
	}

	return slices.DeleteFunc(used, func(symbol string) bool { return !slices.Contains(strings.Fields(r.symbols), symbol) })
}
