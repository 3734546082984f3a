package browser

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// testPage runs a Go test binary in a page and records its exit code.
const testPage = `<!DOCTYPE html><meta charset="utf-8"><script src="wasm_exec.js"></script><script>
const go = new Go();
go.argv = ["test", "-test.v", "-test.timeout=2m"].concat(ARGUMENTS);
go.exit = code => { window.ended = code; };
WebAssembly.instantiateStreaming(fetch("test.wasm"), go.importObject).then(made => go.run(made.instance)).catch(e => { console.log(String(e)); window.ended = -1; });
</script>`

// The cache that uses browser storage must pass the tests that were written for the cache on disk.
func TestCacheInBrowser(t *testing.T) {
	t.Parallel()
	runPackageTestsInBrowser(t, "phonghop/client/internal/core/cache", http.NotFoundHandler(), 10, "-rapid.nofailfile", "-rapid.checks=20")
}

func TestFetchInBrowser(t *testing.T) {
	t.Parallel()
	runPackageTestsInBrowser(t, "phonghop/client/internal/platform/httpmsg", fetchTestHandler(), 5, "-test.run=^TestBrowserFetch")
}

// Long computations must yield, so that the browser can handle input and draw.
func TestYieldInBrowser(t *testing.T) {
	t.Parallel()
	runPackageTestsInBrowser(t, "phonghop/client/internal/platform/jsyield", http.NotFoundHandler(), 1)
}

func TestSignServiceInBrowser(t *testing.T) {
	t.Parallel()
	runPackageTestsInBrowser(t, "phonghop/client/internal/platform/signservice", http.NotFoundHandler(), 1)
}

// fetchTestHandler serves the endpoints of the fetch tests.
func fetchTestHandler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("/heard", func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(io.LimitReader(r.Body, 1<<20))
		cookie := ""
		if c, err := r.Cookie("who"); err == nil {
			cookie = c.Value
		}

		_ = json.NewEncoder(w).Encode(map[string]string{
			"Method": r.Method,
			"Header": r.Header.Get("X-Header"),
			"Cookie": cookie,
			"Body":   string(body),
		})
	})

	mux.HandleFunc("/large", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "5000000")
		_, _ = w.Write(bytes.Repeat([]byte("0123456789"), 500_000))
	})
	mux.HandleFunc("/missing", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "7")
		http.Error(w, "{}", http.StatusNotFound)
	})
	mux.HandleFunc("/nothing", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	mux.HandleFunc("/stalls", func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, "the beginning")
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done() // until the browser cancels the request
	})

	mux.Handle("/elsewhere", http.RedirectHandler("/large", http.StatusFound))
	return mux
}

// runPackageTestsInBrowser runs a Go package's tests in a web page and checks that a minimum number of tests pass. The
// handler fallback serves every request that is not for the page's own files.
func runPackageTestsInBrowser(t *testing.T, pkgPath string, fallback http.Handler, minPassed int, arguments ...string) {
	t.Helper()
	program := headlessShellPath(t)
	folder := t.TempDir()
	build := exec.Command("../../packaging/go.sh", "test", "-c", "-vet=off", "-o", filepath.Join(folder, "test.wasm"), pkgPath)
	build.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("build the tests: %v\n%s", err, out)
	}

	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}

	run, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		t.Fatal(err)
	}

	output, err := json.Marshal(arguments)
	if err != nil {
		t.Fatal(err)
	}

	for name, data := range map[string][]byte{
		"wasm_exec.js": run,
		"index.html":   []byte(strings.Replace(testPage, "ARGUMENTS", string(output), 1)),
	} {
		if err := os.WriteFile(filepath.Join(folder, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	mux := http.NewServeMux()
	mux.Handle("/", fallback)

	files := http.FileServer(http.Dir(folder))
	for _, name := range []string{"/{$}", "/wasm_exec.js", "/test.wasm"} {
		mux.Handle(name, files)
	}

	runTestPage(t, program, mux, minPassed)
}

// runTestPage opens a test page and waits until the tests finish.
func runTestPage(t *testing.T, program string, page http.Handler, minPassed int) {
	t.Helper()
	server := httptest.NewServer(page)
	t.Cleanup(server.Close)
	ctx, end := launchBrowser(t, program, wasmBaselineCompilerFlags...)
	t.Cleanup(end)
	tab, cancel := chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	b := &browserTab{t: t, driver: chrome{}, ctx: tab, device: laptop}
	b.do("open a tab")
	if err := chromedp.Listen(tab, b.onEvent); err != nil {
		t.Fatal(err)
	}

	callCDP(b, runtime.Enable, cdp.Empty{})
	b.do("run the tests", chromedp.Navigate(strings.Replace(server.URL, "127.0.0.1", "localhost", 1)+"/"))
	b.waitFor("the tests have finished", func() bool { return eval[bool](b, `window.ended !== undefined`) })

	var output bytes.Buffer
	passed := 0
	for _, line := range b.takeConsoleOutput() {
		output.WriteString(line + "\n")
		passed += strings.Count(line, "--- PASS")
	}

	if code := eval[int](b, `window.ended`); code != 0 || passed < minPassed {
		t.Errorf("exit code %d, %d tests passed:\n%s", code, passed, output.String())
	}
}
