package conventions

import (
	"bytes"
	"encoding/json"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

const module = "phonghop/"

// listedPackage is a package as reported by go list.
type listedPackage struct {
	ImportPath   string
	Dir          string
	Standard     bool
	GoFiles      []string
	CgoFiles     []string
	Imports      []string
	TestImports  []string
	XTestImports []string
	Deps         []string
}

// platforms are the targets that have platform-specific files.
var platforms = []string{"linux/amd64", "windows/amd64", "darwin/arm64", "js/wasm", "android/arm64"}

// listPackages returns the project's packages for each platform, without building or using the network.
var listPackages = sync.OnceValues(func() (map[string][]listedPackage, error) {
	all := map[string][]listedPackage{}
	for _, system := range platforms {
		goos, goarch, _ := strings.Cut(system, "/")
		cmd := exec.Command(
			"go",
			"list",
			"-e",
			"-deps",
			"-json=ImportPath,Dir,Standard,GoFiles,CgoFiles,Imports,TestImports,XTestImports,Deps",
			"./...",
		)

		cmd.Env = append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=1", "GOPROXY=off")
		var stderr bytes.Buffer
		cmd.Stderr = &stderr

		out, err := cmd.Output()
		if err != nil {
			return nil, errors.Join(err, errors.New(system+": "+stderr.String()))
		}

		for d := json.NewDecoder(bytes.NewReader(out)); ; {
			var p listedPackage
			if err := d.Decode(&p); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				return nil, err
			}
			if strings.HasPrefix(p.ImportPath, module) {
				all[system] = append(all[system], p)
			}
		}
	}

	return all, nil
})

// forEachPackage calls check for every package under the folders, on every platform. It fails if there is none,
// because such a rule would always pass.
func forEachPackage(t *testing.T, check func(t *testing.T, system string, p listedPackage), folders ...string) {
	t.Helper()
	all, err := listPackages()
	if err != nil {
		t.Fatal(err)
	}

	seen := 0
	for _, system := range platforms {
		for _, p := range all[system] {
			if slices.ContainsFunc(folders, func(f string) bool { return isUnder(p.ImportPath, module+f) }) {
				seen++
				check(t, system, p)
			}
		}
	}

	if seen == 0 {
		t.Fatalf("there is no package below %v", folders)
	}
}

// isUnder reports whether path is folder or a package below it.
func isUnder(path, folder string) bool {
	folder = strings.TrimSuffix(folder, "/")
	return path == folder || strings.HasPrefix(path, folder+"/")
}

// isUnderAny reports whether path is one of the folders or below one.
func isUnderAny(path string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(f string) bool { return isUnder(path, f) })
}

var domainPackages = []string{
	"shared/domain/meeting", "shared/domain/attendance", "shared/domain/floor", "shared/domain/seating",
	"shared/domain/secretariat", "shared/domain/official", "shared/domain/search", "shared/domain/ink",
	"shared/domain/reanchor", "shared/domain/notes", "shared/domain/poll", "shared/protocol", "client/replica",
	"shared/domain/roster", "shared/domain/org", "shared/domain/task", "shared/text", "shared/datefmt",
	"shared/domain/workday", "shared/domain/security",
	"client/internal/feature/reader/reflow",
}

// pureStdlib lists the standard packages that the domain may import: those that only compute, without I/O or
// randomness.
var pureStdlib = []string{
	"bytes", "cmp", "container", "encoding", "errors", "fmt", "hash", "iter", "maps", "math", "net/url", "reflect", "regexp", "slices",
	"sort", "strconv", "strings", "time", "unicode", "crypto/sha256", "crypto/subtle",
}

func TestDomainIsPure(t *testing.T) {
	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		for _, i := range p.Imports {
			switch {
			case isUnderAny(i, "math/rand"):
				t.Errorf("%s, %s: the domain must be deterministic, but imports %s", p.ImportPath, system, i)
			case isUnderAny(i, pureStdlib...), isUnderAny(i, "golang.org/x/text"):
			case isUnderAny(i, withModulePrefix(domainPackages)...):
			default:
				t.Errorf("%s, %s: the domain imports %s", p.ImportPath, system, i)
			}
		}
	}, domainPackages...)
}

func withModulePrefix(folders []string) []string {
	var out []string
	for _, f := range folders {
		out = append(out, module+f)
	}
	return out
}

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
	}, domainPackages...)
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

// Transitive imports count too.
func TestClientServerAndSharedAreIndependent(t *testing.T) {
	for _, rule := range []struct {
		folders   []string
		forbidden []string
	}{
		{[]string{"shared"}, []string{module + "server", module + "client", "fyne.io"}},
		{
			[]string{"client"},
			[]string{module + "server", "modernc.org", "github.com/klippa-app/go-pdfium", "github.com/tetratelabs/wazero"},
		},
		{[]string{"server"}, []string{module + "client", "fyne.io"}},
		{
			append(slices.Collect(maps.Keys(featureImports)), "client/internal/core/session", "client/internal/core/cache"),
			[]string{"fyne.io", module + "client/internal/ui"},
		},
		// The parts of the HTTP server share code only through httpx, except that the API uses the WebSocket hub.
		{
			[]string{"server/internal/web/httpx", "server/internal/web/ws"},
			withModulePrefix([]string{"server/internal/web/api", "server/internal/web/pages"}),
		},
		{[]string{"server/internal/web/pages"}, withModulePrefix([]string{"server/internal/web/api", "server/internal/web/ws"})},
		{[]string{"server/internal/web/api"}, []string{module + "server/internal/web/pages"}},
		// The ledger must be independent of the code that it checks.
		{
			[]string{"client/tools/chaos/ledger"},
			[]string{module + "server", module + "shared", module + "assets", module + "client/internal"},
		},
		{[]string{"assets"}, []string{module + "server", module + "client", module + "shared", "net"}},
	} {
		forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
			for _, d := range p.Deps {
				if isUnderAny(d, rule.forbidden...) {
					t.Errorf("%s, %s: depends on %s", p.ImportPath, system, d)
				}
			}
		}, rule.folders...)
	}
}

// featureImports maps each of the client's feature packages to the others that it may import. Add a new feature as a
// new package here.
var featureImports = map[string][]string{
	"client/internal/core/device":            nil,
	"client/internal/feature/meeting/agenda": {"client/internal/core/device"},
	"client/internal/feature/reader":         {"client/internal/core/device", "client/internal/feature/meeting/agenda"},
	"client/internal/feature/reader/annotations": {
		"client/internal/core/device",
		"client/internal/feature/meeting/agenda",
		"client/internal/feature/reader",
	},
	"client/internal/feature/sitting/votes":    {"client/internal/core/device", "client/internal/feature/meeting/agenda"},
	"client/internal/feature/home/drafts":      {"client/internal/core/device"},
	"client/internal/feature/meeting/exports":  {"client/internal/core/device"},
	"client/internal/feature/official/signing": {"client/internal/core/device"},
	"client/internal/feature/office/tasks":     {"client/internal/core/device", "client/internal/feature/admin"},
	"client/internal/feature/office/library": {
		"client/internal/core/device",
		"client/internal/feature/meeting/agenda",
		"client/internal/feature/admin",
	},
	"client/internal/feature/sitting/rollcall":    {"client/internal/core/device", "client/internal/feature/meeting/agenda"},
	"client/internal/feature/sitting/requests":    {"client/internal/core/device", "client/internal/feature/meeting/agenda"},
	"client/internal/feature/sitting/conclusions": {"client/internal/core/device", "client/internal/feature/meeting/agenda"},
	"client/internal/feature/sitting/minutes":     {"client/internal/core/device", "client/internal/feature/meeting/agenda"},
	"client/internal/feature/sitting/speakers":    {"client/internal/core/device", "client/internal/feature/meeting/agenda"},
	"client/internal/feature/sitting/chair": {
		"client/internal/core/device",
		"client/internal/feature/meeting/agenda",
		"client/internal/feature/reader/annotations",
		"client/internal/feature/sitting/votes",
		"client/internal/feature/sitting/rollcall",
	},
	"client/internal/feature/admin":                 {"client/internal/core/device", "client/internal/feature/meeting/agenda"},
	"client/internal/feature/official/officialdocs": {"client/internal/core/device", "client/internal/feature/meeting/agenda"},

	"client/internal/feature/office/consultations": {
		"client/internal/core/device",
		"client/internal/feature/meeting/agenda",
		"client/internal/feature/admin",
	},

	"client/internal/feature/home/inbox": {"client/internal/feature"},
	"client/internal/controller":         {"client/internal"},
}

func TestFeatureImportsAreAllowed(t *testing.T) {
	all := withModulePrefix(slices.Collect(maps.Keys(featureImports)))
	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		allowed, listed := featureImports[strings.TrimPrefix(p.ImportPath, module)]
		for _, i := range p.Imports {
			if listed && isUnderAny(i, all...) && !isUnderAny(i, withModulePrefix(allowed)...) {
				t.Errorf("%s, %s: imports %s, which featureImports does not allow", p.ImportPath, system, i)
			}
		}
	}, slices.Collect(maps.Keys(featureImports))...)
}

// A browser downloads the whole client on its first visit, so code that cannot run there must stay out.
func TestWebClientHasNoUnneededDependencies(t *testing.T) {
	forbidden := []string{
		"github.com/alecthomas/kong",
		"github.com/grandcat/zeroconf",
		"github.com/miekg/dns",
		"github.com/gorilla/websocket",
		"golang.org/x/net/ipv4",
		"golang.org/x/net/ipv6",
		"github.com/prometheus",
		"codeberg.org/go-pdf/fpdf",
		"github.com/pdfcpu/pdfcpu",
		"github.com/ebitengine/purego",
		"software.sslmate.com/src/go-pkcs12",
		module + "server/typeset",
		module + "server/internal/app/demodata",
		"os/exec",
		"go/doc",
		"net/http/pprof",
		"net/http/httptest",
		"testing",
	}

	seen := false
	natively := map[string]bool{}
	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		if p.ImportPath != module+"client" {
			return
		}

		for _, d := range p.Deps {
			switch {
			case system != "js/wasm":
				natively[d] = true
			case isUnderAny(d, forbidden...):
				t.Errorf("the browser client depends on %s", d)
			default:
				seen = true
			}
		}
	}, "client")

	if !seen || !natively["github.com/alecthomas/kong"] || !natively["github.com/grandcat/zeroconf"] {
		t.Error("the client was not checked, or the native client no longer uses the libraries that this test forbids")
	}
}

// Importing these packages adds more than 1 MB to the browser client; see package httpmsg. The test checks only our
// own imports, because the unpatched Fyne has them too.
func TestWebClientImportsNoTLS(t *testing.T) {
	var linked []string
	forEachPackage(t, func(_ *testing.T, system string, p listedPackage) {
		if system == "js/wasm" && p.ImportPath == module+"client" {
			linked = append(slices.Clone(p.Deps), p.ImportPath)
		}
	}, "client")

	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		for _, i := range p.Imports {
			if system == "js/wasm" && slices.Contains(linked, p.ImportPath) && isUnderAny(i, "net/http", "crypto/tls", "crypto/x509") {
				t.Errorf("%s imports %s in the browser", p.ImportPath, i)
			}
		}
	}, "client", "shared")
}

// Client tests may start a whole server, but must not import its internals.
func TestClientTestsImportOnlyServertest(t *testing.T) {
	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		for _, i := range slices.Concat(p.TestImports, p.XTestImports) {
			if isUnderAny(i, module+"server") && !isUnderAny(i, module+"server/servertest") {
				t.Errorf("%s, %s: a test imports %s", p.ImportPath, system, i)
			}
		}
	}, "client")
}

// Each replaceable library is imported by only one package.
func TestLibrariesHaveOneImporter(t *testing.T) {
	importers := map[string][]string{
		"modernc.org":                     {"server/internal/store/sqlite"},
		"database/sql":                    {"server/internal/store/sqlite"},
		"github.com/jackc":                {"server/internal/store/postgres"},
		"github.com/minio/minio-go":       {"server/internal/store/blob/s3"},
		"github.com/klippa-app/go-pdfium": {"server/internal/files/pdf"},
		"github.com/tetratelabs/wazero":   {"server/internal/files/pdf"},
		"github.com/pdfcpu/pdfcpu": {
			"server/internal/files/annotate",
			"server/internal/files/signature",
			"server/internal/official/pades",
			"server/internal/files/pdffont",
			"server/internal/files/pdfjoin",
		},
		"github.com/ebitengine/purego":     {"client/internal/platform/signkey"},
		"github.com/arran4/golang-ical":    {"server/internal/notify/invite"},
		"github.com/wneessen/go-mail":      {"server/internal/notify/mailqueue"},
		"github.com/go-ldap/ldap":          {"server/internal/auth/identity"},
		"github.com/coreos/go-oidc":        {"server/internal/auth/identity"},
		"github.com/grandcat/zeroconf":     {"shared/discovery"},
		"github.com/danielgtaylor/huma":    {"server/internal/web/openapi"},
		"github.com/aymanbagabas/go-udiff": {"server/internal/files/versiondiff"},
		"rsc.io/qr":                        {"shared/discovery"},
		"codeberg.org/go-pdf/fpdf":         {"server/typeset"},
		"github.com/cloudflare/circl":      {"shared/ballot", "server/internal/engine/ballotbox"},
		"fyne.io":                          {"client/internal/ui", "client/internal/platform/pointer", "client/internal/platform/android"},
	}

	found := map[string]bool{}
	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		for library, folders := range importers {
			for _, i := range p.Imports {
				if !isUnderAny(i, library) {
					continue
				}
				found[library] = true
				// The client's main package wires everything together.
				if p.ImportPath != module+"client" && !isUnderAny(p.ImportPath, withModulePrefix(folders)...) {
					t.Errorf("%s, %s: imports %s, which only %v may import", p.ImportPath, system, i, folders)
				}
			}
		}
	}, "shared", "server", "client", "assets")

	for library := range importers {
		if !found[library] {
			t.Errorf("no package imports %s: remove it from the list", library)
		}
	}
}
