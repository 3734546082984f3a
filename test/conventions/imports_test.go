package conventions

import (
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
)

// This file is the only place that states import rules. See matches for the syntax of the patterns.

const (
	featureFolder = "client/internal/feature"
	uiFolder      = "client/internal/ui"
)

// importScope selects the imports of a package to which a rule applies.
type importScope func(listedPackage) []string

func direct(p listedPackage) []string     { return p.Imports }
func transitive(p listedPackage) []string { return p.Deps }
func inTests(p listedPackage) []string    { return slices.Concat(p.TestImports, p.XTestImports) }
func anywhere(p listedPackage) []string   { return slices.Concat(p.Imports, inTests(p)) }

// importRule forbids imports. Each string is a list of patterns, separated by spaces.
type importRule struct {
	reason    string
	packages  string
	exempt    string // those of packages to which the rule does not apply
	scope     importScope
	forbidden string
	allowed   string // exceptions to forbidden
}

// pureFolders have no clock, randomness or I/O.
var pureFolders = []string{
	"shared/domain", "shared/protocol", "shared/text", "shared/pagetext", "shared/datefmt", "shared/envelope", "client/replica",
	featureFolder + "/reader/reflow",
}

// pureLibraries only compute.
const pureLibraries = `bytes cmp container encoding errors fmt hash iter maps math$ math/big math/bits net/url reflect regexp
	slices sort strconv strings time unicode crypto/sha256 crypto/subtle golang.org/x/text`

var importRules = []importRule{
	{
		reason:    "the domain is pure",
		packages:  strings.Join(pureFolders, " "),
		scope:     direct,
		forbidden: "*",
		allowed:   pureLibraries + " " + strings.Join(pureFolders, " "),
	},
	{
		reason:    "shared code depends on neither program",
		packages:  "shared",
		scope:     transitive,
		forbidden: "server client fyne.io",
	},
	{
		reason:    "the tests of shared code use neither program",
		packages:  "shared",
		scope:     inTests,
		forbidden: "server client",
	},
	{
		reason:    "assets are only data",
		packages:  "assets",
		scope:     transitive,
		forbidden: "server client shared net",
	},
	{
		reason:    "the client reaches the server only over the network",
		packages:  "client",
		exempt:    "client/tools " + uiFolder + "/app/apptest",
		scope:     transitive,
		forbidden: "server modernc.org github.com/klippa-app/go-pdfium github.com/tetratelabs/wazero",
	},
	{
		reason:    "the client's tools run the server as a process, and only typeset their sample documents",
		packages:  "client/tools",
		scope:     transitive,
		forbidden: "server modernc.org github.com/klippa-app/go-pdfium github.com/tetratelabs/wazero",
		allowed:   "server/typeset",
	},
	{
		reason:    "the client's tests start a whole server",
		packages:  "client",
		exempt:    "client/tools",
		scope:     anywhere,
		forbidden: "server",
		allowed:   "server/servertest",
	},
	{
		reason:    "the server contains no part of the client",
		packages:  "server",
		scope:     transitive,
		forbidden: "client fyne.io",
	},
	{
		reason:    "the server's tests need only the replica, to check that devices converge",
		packages:  "server",
		scope:     inTests,
		forbidden: "client",
		allowed:   "client/replica",
	},
	{
		reason:    "the client's logic does not depend on its screens",
		packages:  "client/internal/core client/internal/route " + featureFolder,
		scope:     transitive,
		forbidden: "fyne.io " + uiFolder,
	},
	{
		reason:    "the core knows no feature",
		packages:  "client/internal/core client/internal/platform",
		scope:     direct,
		forbidden: featureFolder,
	},
	{
		reason:    "package app starts the screens; open one by its route",
		packages:  uiFolder,
		exempt:    uiFolder + "/app",
		scope:     direct,
		forbidden: uiFolder + "/app",
	},
	{
		reason:    "the shell and the shared parts know no screen",
		packages:  uiFolder + "/shell " + uiFolder + "/display " + uiFolder + "/entryfields " + uiFolder + "/filepicker",
		scope:     transitive,
		forbidden: uiFolder + "/*/*screen",
	},
	{
		reason:    "the controller creates the features",
		packages:  featureFolder + " client/internal/route",
		exempt:    featureFolder + "/controller",
		scope:     direct,
		forbidden: featureFolder + "/controller",
	},
	{
		reason:    "the kit knows nothing about meetings",
		packages:  uiFolder + "/kit",
		scope:     direct,
		forbidden: uiFolder + " " + featureFolder,
		allowed:   uiFolder + "/kit",
	},
	{
		reason:    "only package app connects the server's parts, and only it knows the HTTP server",
		packages:  "server/internal",
		exempt:    "server/internal/app server/internal/web",
		scope:     direct,
		forbidden: "server/internal/app server/internal/web",
	},
	{
		reason:    "the engine and the cluster declare their storage as interfaces",
		packages:  "server/internal/engine server/internal/cluster",
		scope:     direct,
		forbidden: "server/internal/store",
	},
	{
		reason:    "official documents are made from the record alone",
		packages:  "server/internal/officialdocs/*",
		scope:     direct,
		forbidden: "server/internal/engine server/internal/officialdocs$",
	},
	{
		reason:    "the service for official documents works without HTTP",
		packages:  "server/internal/officialdocs$ server/internal/app/sample",
		scope:     direct,
		forbidden: "net/http server/internal/web",
	},
	{
		reason:    "the parts of the HTTP server share code through httpx; only the API uses the WebSocket hub",
		packages:  "server/internal/web/httpx server/internal/web/ws server/internal/web/pages",
		scope:     transitive,
		forbidden: "server/internal/web/api server/internal/web/pages server/internal/web/ws",
	},
	{
		reason:    "the API does not use the HTML pages",
		packages:  "server/internal/web/api",
		scope:     transitive,
		forbidden: "server/internal/web/pages",
	},
	{
		reason:    "the ledger is independent of the code that it checks",
		packages:  "client/tools/chaos/ledger",
		scope:     transitive,
		forbidden: "server shared assets client",
	},
	{
		reason:    "use io, os, errors and math/rand/v2",
		packages:  "*",
		scope:     anywhere,
		forbidden: "io/ioutil github.com/pkg/errors math/rand$",
	},
}

func (r importRule) check(t *testing.T) {
	t.Helper()
	forbidden := strings.Fields(r.forbidden)
	allowed := strings.Fields(r.allowed)

	forEachPackage(t, func(t *testing.T, system string, p listedPackage) {
		if matches(p.ImportPath, strings.Fields(r.exempt)...) {
			return
		}
		for _, imported := range r.scope(p) {
			if matches(imported, forbidden...) && !matches(imported, allowed...) {
				t.Errorf("%s (%s) uses %s, but %s", p.ImportPath, system, imported, r.reason)
			}
		}
	}, strings.Fields(r.packages)...)
}

func TestImportRules(t *testing.T) {
	for _, rule := range importRules {
		rule.check(t)
	}
}

// areaImports maps each area of the client to the other areas whose features its own features may import.
var areaImports = map[string][]string{
	"account":  nil,
	"meeting":  nil,
	"reader":   {"meeting"},
	"official": {"meeting"},
	"desk":     {"meeting"},
	"sitting":  {"meeting", "reader"},
	"admin":    {"meeting", "desk"},
	"office":   {"meeting", "desk", "admin"},
	"home":     {"*"}, // the inbox lists what waits in every area
}

func TestFeaturesImportOnlyTheAreasBelowThem(t *testing.T) {
	for area, others := range areaImports {
		allowed := path.Join(featureFolder, area)
		for _, other := range others {
			allowed += " " + path.Join(featureFolder, other)
		}

		importRule{
			reason:    "areaImports does not allow it",
			packages:  path.Join(featureFolder, area),
			scope:     direct,
			forbidden: featureFolder,
			allowed:   allowed,
		}.check(t)
	}
}

func TestFeaturesAndScreensHaveTheSameAreas(t *testing.T) {
	areas := slices.Sorted(maps.Keys(areaImports))
	featureAreas := slices.DeleteFunc(subfolders(t, featureFolder), func(name string) bool { return name == "controller" })
	if !slices.Equal(featureAreas, areas) {
		t.Errorf("%s has the folders %v, and the areas are %v", featureFolder, featureAreas, areas)
	}

	common := []string{"app", "display", "entryfields", "filepicker", "kit", "shell", "uitest"}
	got := slices.DeleteFunc(subfolders(t, uiFolder), func(name string) bool { return slices.Contains(common, name) })
	if !slices.Equal(got, areas) {
		t.Errorf("%s has the folders %v, and the areas are %v", uiFolder, got, areas)
	}
}

// libraryUsers maps each replaceable library to the packages that may import it, also in their tests.
var libraryUsers = map[string]string{
	"fyne.io":                          "client$ " + uiFolder + " client/internal/platform/pointer client/internal/platform/android",
	"modernc.org":                      "server/internal/store/sqlite",
	"database/sql":                     "server/internal/store/sqlite",
	"github.com/jackc":                 "server/internal/store/postgres",
	"github.com/minio/minio-go":        "server/internal/store/blob/s3",
	"github.com/klippa-app/go-pdfium":  "server/internal/files/pdf$",
	"github.com/tetratelabs/wazero":    "server/internal/files/pdf$",
	"github.com/aymanbagabas/go-udiff": "server/internal/files/versiondiff",
	"github.com/ebitengine/purego":     "client/internal/platform/signkey",
	"github.com/arran4/golang-ical":    "server/internal/notify/invite",
	"github.com/nyaruka/phonenumbers":  "server/internal/notify/sms",
	"github.com/wneessen/go-mail":      "server/internal/notify/sendqueue",
	"github.com/go-ldap/ldap":          "server/internal/auth/identity",
	"github.com/coreos/go-oidc":        "server/internal/auth/identity",
	"github.com/danielgtaylor/huma":    "server/internal/web/openapi",
	"github.com/cloudflare/circl":      "shared/secretballot server/internal/engine/ballotbox",
	"github.com/grandcat/zeroconf":     "shared/discovery",
	"github.com/miekg/dns":             "shared/discovery",
	"rsc.io/qr":                        "shared/discovery",
	"codeberg.org/go-pdf/fpdf":         "server/typeset server/tools/compare",
	"github.com/pdfcpu/pdfcpu": `server/internal/files/annotate server/internal/files/pdffont server/internal/files/pdfjoin
		server/internal/files/signature$ server/internal/files/signature/signaturetest server/internal/officialdocs/pades`,
}

// libraryUsersInTests adds the packages that use a library only to make or check test data.
var libraryUsersInTests = map[string]string{
	"database/sql":                "server$ server/internal/web$",
	"github.com/cloudflare/circl": "server$ client/internal/feature/sitting/votes",
	"codeberg.org/go-pdf/fpdf":    "server/internal/files/document server/internal/files/pdf$",
	"github.com/miekg/dns":        "server/internal/auth/pki", // the test CA needs a DNS server
}

func TestLibrariesStayInTheirPackages(t *testing.T) {
	for library, users := range libraryUsers {
		rule := importRule{
			reason:    "only these may: " + users,
			packages:  "*",
			exempt:    users + " test/fixtures packaging/patches", // sample documents, and parts of the patched Fyne
			scope:     direct,
			forbidden: library,
		}
		rule.check(t)

		rule.scope = inTests
		rule.exempt += " " + libraryUsersInTests[library]
		rule.check(t)

		isUsed := false
		forEachPackage(t, func(_ *testing.T, _ string, p listedPackage) {
			isUsed = isUsed || slices.ContainsFunc(p.Imports, func(imported string) bool { return matches(imported, library) })
		}, strings.Fields(users)...)
		if !isUsed {
			t.Errorf("no package imports %s: remove it from libraryUsers", library)
		}
	}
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
		"server/typeset",
		"server/internal/app/demodata",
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
			case matches(d, forbidden...):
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
			if system == "js/wasm" && slices.Contains(linked, p.ImportPath) && matches(i, "net/http", "crypto/tls", "crypto/x509") {
				t.Errorf("%s imports %s in the browser", p.ImportPath, i)
			}
		}
	}, "client", "shared")
}
