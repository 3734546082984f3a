package browser

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/andybalholm/brotli"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"phonghop/test/fixtures"
)

// buildOverlay maps source files to their replacements, for go build -overlay.
type buildOverlay map[string]string

// replaceFile replaces a file, given by its path from the repository root.
func (s buildOverlay) replaceFile(t testing.TB, repoPath, replacement string) {
	t.Helper()
	from, err := filepath.Abs(filepath.Join("..", "..", repoPath))
	if err != nil {
		t.Fatal(err)
	}
	s[from] = replacement
}

// writeFileAndReturnFlag writes the overlay file and returns the -overlay flag.
func (s buildOverlay) writeFileAndReturnFlag(t testing.TB) string {
	t.Helper()
	data, err := json.Marshal(map[string]buildOverlay{"Replace": s})
	if err != nil {
		t.Fatal(err)
	}

	file := filepath.Join(t.TempDir(), "swap.json")
	if err := os.WriteFile(file, data, 0o600); err != nil {
		t.Fatal(err)
	}

	return "-overlay=" + file
}

// buildServer builds the server with the overlay.
func (s buildOverlay) buildServer(t testing.TB) (program string) {
	t.Helper()
	program = filepath.Join(t.TempDir(), "phonghop-server")
	cmd := fixtures.Build(program, s.writeFileAndReturnFlag(t), "phonghop/server")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build another server: %v\n%s", err, out)
	}
	return program
}

// useWebClient replaces the embedded web client with the one in a directory.
func (s buildOverlay) useWebClient(t testing.TB, dir string) {
	t.Helper()
	for _, name := range []string{"phonghop.wasm.br", "phonghop.wasm.gz", "wasm_exec.js", "built.json"} {
		s.replaceFile(t, "server/internal/web/webclient/files/"+name, filepath.Join(dir, name))
	}
}

// modifiedWebClient returns a directory with a modified copy of the web client. The copy behaves like the original but
// has different bytes, so it counts as a new version.
func modifiedWebClient(t *testing.T) (dir string) {
	t.Helper()
	packed, err := os.Open(filepath.Join(webClientDir, "phonghop.wasm.gz"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = packed.Close() }()

	unpacked, err := gzip.NewReader(packed)
	if err != nil {
		t.Fatal(err)
	}

	program, err := io.ReadAll(unpacked)
	if err != nil {
		t.Fatal(err)
	}

	program = append(program, "\x00\x06\x05other"...) // a custom WebAssembly section, which is ignored
	runtime, err := os.ReadFile(filepath.Join(webClientDir, "wasm_exec.js"))
	if err != nil {
		t.Fatal(err)
	}

	var br, gz bytes.Buffer
	quick, err := gzip.NewWriterLevel(&gz, gzip.BestSpeed)
	if err != nil {
		t.Fatal(err)
	}

	for _, w := range []io.WriteCloser{brotli.NewWriterLevel(&br, 1), quick} {
		if _, err := w.Write(program); err != nil {
			t.Fatal(err)
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
	}

	sum := sha256.Sum256(program)
	var built map[string]any

	description, err := os.ReadFile(filepath.Join(webClientDir, "built.json"))
	if err == nil {
		err = json.Unmarshal(description, &built)
	}
	if err != nil {
		t.Fatal(err)
	}

	built["hash"] = hex.EncodeToString(sum[:])
	built["uncompressed_bytes"] = len(program)
	if description, err = json.Marshal(built); err != nil {
		t.Fatal(err)
	}

	dir = t.TempDir()
	for name, data := range map[string][]byte{
		"phonghop.wasm.br": br.Bytes(), "phonghop.wasm.gz": gz.Bytes(), "wasm_exec.js": runtime,
		"built.json": description,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	return dir
}

// clientURL returns the URL of the client binary that the tab runs.
func (b *browserTab) clientURL() string {
	b.t.Helper()
	return eval[string](b, `document.body.dataset.program`)
}

// clientCacheNames lists the browser's caches of client files, one per version.
func (b *browserTab) clientCacheNames() []string {
	b.t.Helper()
	eval[int](
		b,
		`(() => { window.kept = null; caches.keys().then(all => { window.kept = all.filter(n => n.startsWith("phonghop-client-")) }); return 0 })()`,
	)
	b.waitFor("the cache names are listed", func() bool { return eval[bool](b, `!!window.kept`) })
	return eval[[]string](b, `window.kept`)
}

// replaceServer stops the server and turns the page in the chair's tab while the server is down. It then starts another
// server behind the existing proxy, so the browser's address does not change.
func (srv *testServer) replaceServer(b *browserTab, refPages referencePages, page int, program string) {
	srv.t.Helper()
	srv.stop()
	b.turnPageByKey(refPages, page)
	b.waitForPageTurnInOutbox(page)
	srv.serve(program, nil)
	srv.pointProxyAt(srv.url)
}

// waitCommandSent waits until the server has received the page turn and the tab has no pending commands left.
func (srv *testServer) waitCommandSent(b *browserTab, refPages referencePages, page int) {
	srv.t.Helper()
	srv.waitUntilPagePresented(b, page)
	b.waitForPage(refPages, page)
	b.waitFor("the outbox is empty", func() bool { return b.countOutboxes() == 0 })
}

// countPageLoads counts the tab's page loads from now on.
func (b *browserTab) countPageLoads() *atomic.Int32 {
	b.t.Helper()
	var n atomic.Int32
	callCDP(b, page.Enable, page.EnableParams{})

	if err := chromedp.Listen(b.ctx, func(e any) {
		if at, ok := e.(*page.EventFrameNavigated); ok && at.Frame.ParentID == "" {
			n.Add(1)
		}
	}); err != nil {
		b.t.Fatal(err)
	}

	return &n
}

// startWithPresenterTab opens a meeting in which the chair presents from a browser tab. The tab has cached the web
// client, so it can reload while offline.
func startWithPresenterTab(t *testing.T) (*testServer, *browserTab, referencePages) {
	t.Helper()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("chair"))
	b.followPresenter(all, 1)
	b.waitUntilReadyForOffline()
	b.reload() // now controlled by the service worker
	b.waitForPage(all, 1)

	return h, b, all
}

// waitClientUpdated waits until the browser's cache contains only the files of the running client version, and the
// client can start offline from those files.
func (srv *testServer) waitClientUpdated(b *browserTab, refPages referencePages, page int, before, old string) {
	srv.t.Helper()
	var now string
	b.waitFor("only the new client is cached", func() bool {
		sets := b.clientCacheNames()
		if len(sets) == 1 {
			now = sets[0]
		}
		return now != "" && now != before
	})

	b.waitUntilReadyForOffline()
	running := b.clientURL()
	if running == old {
		srv.t.Errorf("the old client %s is still running", old)
	}

	srv.proxy.setDisconnected(true)
	b.reload()
	b.waitForPage(refPages, page)
	if is := b.clientURL(); is != running {
		srv.t.Errorf("client after an offline reload: got %s, want %s", is, running)
	}

	srv.proxy.setDisconnected(false)
}

// After a server upgrade, the open tab keeps working and sends its pending commands. The next page load runs the new
// client, and the old files are deleted.
func TestServerUpgradeReplacesCachedClient(t *testing.T) {
	t.Parallel()
	h, b, all := startWithPresenterTab(t)
	other := buildOverlay{}
	other.useWebClient(t, modifiedWebClient(t))
	program := other.buildServer(t)
	before := b.clientCacheNames()
	old := b.clientURL()
	loads := b.countPageLoads()
	if len(before) != 1 {
		t.Fatalf("unexpected client caches: %v", before)
	}

	h.replaceServer(b, all, 2, program)
	h.waitCommandSent(b, all, 2)
	if n := loads.Load(); n != 0 {
		t.Errorf("the page was reloaded %d times while in use", n)
	}
	if b.clientURL() != old {
		t.Error("the open tab switched to another client")
	}

	b.reload()
	b.waitForPage(all, 2)
	b.turnPageByKey(all, 3)
	h.waitCommandSent(b, all, 3)
	h.waitClientUpdated(b, all, 3, before[0], old)
	b.assertNoConsoleErrors()
}

// If the network fails while the client's files are being cached, caching resumes without a reload.
func TestClientFilesAreCachedAfterNetworkReturns(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.do("open the page", chromedp.Navigate(h.proxyURL+"/"))
	b.waitFor("the client is downloaded", func() bool {
		return eval[bool](b, `performance.getEntriesByName("phonghop-fetched").length > 0`)
	})
	h.proxy.setDisconnected(true)
	b.waitForClient()
	time.Sleep(2 * time.Second)
	if eval[bool](b, `!!navigator.serviceWorker.controller`) {
		t.Error("the client files were cached while offline")
	}

	h.proxy.setDisconnected(false)
	b.waitUntilReadyForOffline()
	if sets := b.clientCacheNames(); len(sets) != 1 {
		t.Errorf("unexpected client caches: %v", sets)
	}

	b.assertNoConsoleErrors()
}

// A service worker that is killed during activation does not delete the old cache. The next page load deletes it.
func TestStaleClientCachesAreDeleted(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.waitUntilReadyForOffline()
	b.reload() // now controlled by the service worker
	eval[int](
		b,
		`(() => { window.planted = false; caches.open("phonghop-client-earlier").then(() => { window.planted = true }); return 0 })()`,
	)
	b.waitFor("the stale cache is created", func() bool { return eval[bool](b, `window.planted`) })
	if sets := b.clientCacheNames(); len(sets) != 2 {
		t.Fatalf("unexpected client caches: %v", sets)
	}

	b.reload()
	b.waitFor("the stale cache is deleted", func() bool { return len(b.clientCacheNames()) == 1 })
	if sets := b.clientCacheNames(); sets[0] == "phonghop-client-earlier" {
		t.Errorf("unexpected client caches: %v", sets)
	}

	b.assertNoConsoleErrors()
}
