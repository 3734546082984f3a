package browser

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"phonghop/shared/protocol"
	"phonghop/test/fixtures"
)

// The program that BenchmarkTablet compares the client with.
const (
	pdfjsVersion = "6.5.438"
	pdfjsSHA512  = "vg8Pw1x+AFKy4AMDvhuWl5cOYV8d698UoEANoFFhc79hqXDnZQqnOXoxw3HG907WHOg1JYOvLhP756boddFxpA=="
)

// cachedDir returns a directory in the user's cache. If it does not exist yet, create fills it first.
func cachedDir(t testing.TB, name string, create func(dir string)) string {
	t.Helper()
	root, err := os.UserCacheDir()
	check(t, err)
	root = filepath.Join(root, "phonghop", "bench-tablet")

	dir := filepath.Join(root, name)
	if _, err := os.Stat(dir); err == nil {
		return dir
	}

	progress("preparing %s, once", dir)
	check(t, os.MkdirAll(root, 0o700))
	unfinished, err := os.MkdirTemp(root, "unfinished-")
	check(t, err)
	defer func() { _ = os.RemoveAll(unfinished) }()

	create(unfinished)
	if err := os.Rename(unfinished, dir); !os.IsExist(err) { // another run may have been faster
		check(t, err)
	}

	return dir
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// runShell runs a script with positional parameters, and returns its standard output.
func runShell(t testing.TB, script string, parameters ...string) []byte {
	t.Helper()
	cmd := exec.Command("sh", append([]string{"-euc", script, "sh"}, parameters...)...) //nolint:gosec // fixed scripts
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return out
}

// pack maps the ID of each document in fixtures.Pack to its PDF.
type pack map[string][]byte

func generatePack(t testing.TB) pack {
	t.Helper()
	generator, err := os.ReadFile("../fixtures/pack.go")
	check(t, err)

	dir := cachedDir(t, fmt.Sprintf("pack-%.4x", sha256.Sum256(generator)), func(dir string) {
		for _, d := range fixtures.Pack {
			file, err := d.PDF()
			check(t, err)
			check(t, os.WriteFile(filepath.Join(dir, d.ID+".pdf"), file, 0o600))
		}
	})

	files := pack{}
	for _, d := range fixtures.Pack {
		files[d.ID], err = os.ReadFile(filepath.Join(dir, d.ID+".pdf")) //nolint:gosec // in the cache directory
		check(t, err)
	}

	return files
}

func (p pack) totals() (bytes, pages int, checksum string) {
	sum := sha256.New()
	for _, d := range fixtures.Pack {
		bytes, pages = bytes+len(p[d.ID]), pages+d.Pages
		sum.Write(p[d.ID])
	}
	return bytes, pages, fmt.Sprintf("%.4x", sum.Sum(nil))
}

// servePDFJS serves the pack and a page with the pdf.js viewer, and returns the page's URL.
func servePDFJS(t testing.TB, files pack) string {
	t.Helper()
	dir := cachedDir(t, "pdfjs-"+pdfjsVersion, func(dir string) { unpackFromNPM(t, dir, "pdfjs-dist@"+pdfjsVersion, pdfjsSHA512) })
	mux := http.NewServeMux()
	mux.Handle("/pdfjs/", http.StripPrefix("/pdfjs", http.FileServer(http.Dir(filepath.Join(dir, "package")))))
	mux.HandleFunc("/documents/{id}", func(w http.ResponseWriter, r *http.Request) { _, _ = w.Write(files[r.PathValue("id")]) })
	mux.HandleFunc("/{$}", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, "testdata/pdfjs.html") })
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)

	return server.URL
}

// startPackServer starts the server in binDir with the sample meeting, whose documents are replaced by the pack. The
// meeting is open, and the chair presents the pack's first page.
func startPackServer(t testing.TB, binDir string, files pack) *testServer {
	t.Helper()
	program := filepath.Join(binDir, "phonghop-server")
	_, _, checksum := files.totals()

	// The sample meeting takes place on the day of its creation. Rendered pages are taken over from an earlier day.
	prepared := cachedDir(t, fmt.Sprintf("room-%s-%s", checksum, time.Now().Format(time.DateOnly)), func(dir string) {
		runShell(t, `mkdir -m 700 "$1/data"
			for earlier in "$1/../room-"*; do
				if [ -d "$earlier" ]; then cp -a "$earlier/data/cache" "$1/data"; rm -r "$earlier"; fi
			done
			"$2" demo --data "$1/data" --json >"$1/people.json"`, dir, program)
		srv := servePrepared(t, program, dir)
		srv.replaceDocuments(files)
		srv.waitUntilServerIsIdle()
		srv.stop()
	})

	dir := t.TempDir()
	runShell(t, `cp -a "$1/." "$2"`, prepared, dir)
	srv := servePrepared(t, program, dir)
	srv.signInChair()
	srv.openMeeting()
	srv.markAllPresent() // so that the filled button leads to the presented page
	srv.waitUntilServerIsIdle()

	return srv
}

func servePrepared(t testing.TB, program, dir string) *testServer {
	t.Helper()
	srv := &testServer{t: t, dataDir: dir}
	people, err := os.ReadFile(filepath.Join(dir, "people.json")) //nolint:gosec // in the cache directory
	check(t, err)
	check(t, json.Unmarshal(people, &srv.people))
	srv.start(program, []string{"--backups", "-"})
	return srv
}

// replaceDocuments replaces the documents of the published meeting with the pack.
func (srv *testServer) replaceDocuments(files pack) {
	srv.t.Helper()
	prefetchedParts := []string{"/text", "?width=2400"} // the image is for the native client
	srv.signInAs("secretary")

	items := srv.removeDocuments()
	for _, d := range fixtures.Pack {
		path := srv.documentPath(items[d.Item], srv.attachPDF(items[d.Item], d.ID, d.Title, files[d.ID]))
		for page := 1; page <= d.Pages; page++ { // so that no measurement includes the server's first rendering
			for _, part := range prefetchedParts {
				srv.call("GET", path+"/pages/"+strconv.Itoa(page)+part, nil, nil)
			}
		}

		// Text recognition has the lowest priority, so on a busy machine the server would look idle before it has finished.
		for progress := (protocol.Recognition{Running: true}); progress.Running; time.Sleep(time.Second) {
			progress = protocol.Recognition{}
			srv.call("GET", path+"/recognition", nil, &progress)
		}
	}
}

// waitUntilServerIsIdle waits until the server and its child processes have prepared all documents.
func (srv *testServer) waitUntilServerIsIdle() {
	waitUntilSteady(srv.t, 2*time.Second, 60*time.Millisecond, func() (sum time.Duration) {
		for _, pid := range processTree(srv.pid) {
			sum += threadDemand(pid, "")
		}
		return sum
	})
}
