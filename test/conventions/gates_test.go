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

func TestContentIsReadOnlyThroughTheGates(t *testing.T) {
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

			for _, rule := range gateRules {
				if !matches(p.ImportPath, rule.folder) || matches(p.ImportPath, strings.Fields(rule.exempt)...) {
					continue
				}
				for _, symbol := range rule.usesIn(file) {
					t.Errorf("%s/%s uses %s: %s", p.ImportPath, name, symbol, rule.reason)
				}
			}
		}
	}, "server", "client")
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
