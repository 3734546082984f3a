package browser

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/shared/protocol"
)

// bumpProtocolVersion adds a source file with a higher protocol version to the build overlay.
func (s buildOverlay) bumpProtocolVersion(t *testing.T) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "shared", "protocol", "protocol.go"))
	if err != nil {
		t.Fatal(err)
	}

	was := "const Version = " + strconv.Itoa(protocol.Version) + "\n"
	is := "const Version = " + strconv.Itoa(protocol.Version+1) + "\n"
	if !strings.Contains(string(text), was) {
		t.Fatalf("protocol.go has no %q", was)
	}

	file := filepath.Join(t.TempDir(), "protocol.go")
	if err := os.WriteFile(file, []byte(strings.Replace(string(text), was, is, 1)), 0o600); err != nil {
		t.Fatal(err)
	}

	s.replaceFile(t, "shared/protocol/protocol.go", file)
}

// buildWebClient builds the web client with the overlay.
func (s buildOverlay) buildWebClient(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()
	cmd := exec.Command("sh", filepath.Join("..", "..", "packaging", "browser.sh"), "later")
	cmd.Env = append(os.Environ(), "BROTLI=1", "INTO="+dir, "OVERLAY="+strings.TrimPrefix(s.writeFileAndReturnFlag(t), "-overlay="))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build the newer client: %v\n%s", err, out)
	}
	return dir
}

// The server is upgraded to a newer protocol version and then downgraded. After each change, the open tab reloads
// exactly once to get the web client for the server's version, and then sends its pending commands.
func TestProtocolChangeReloadsClient(t *testing.T) {
	t.Parallel()
	h, b, all := startWithPresenterTab(t)
	first := buildServer(t)
	later := buildOverlay{}
	later.bumpProtocolVersion(t)
	later.useWebClient(t, later.buildWebClient(t))
	program := later.buildServer(t)
	before := b.clientCacheNames()
	old := b.clientURL()
	loads := b.countPageLoads()
	h.replaceServer(b, all, 2, program)
	h.waitCommandSent(b, all, 2)
	if n := loads.Load(); n != 1 {
		t.Errorf("the page was reloaded %d times, want 1", n)
	}

	b.saveScreenshot("later-protocol")
	h.waitClientUpdated(b, all, 2, before[0], old)
	b.waitForPage(all, 2)

	eval[int](b, `sessionStorage.removeItem("phonghop-reload-time"), 0`) // simulate a minute passing: a page reloads at most once a minute
	since := b.clientCacheNames()
	middle := b.clientURL()
	h.replaceServer(b, all, 3, first)
	h.waitCommandSent(b, all, 3)
	if is := b.clientURL(); is != old {
		t.Errorf("client after the downgrade: got %s, want %s", is, old)
	}

	h.waitClientUpdated(b, all, 3, since[0], middle)
	b.assertNoConsoleErrors()
}

// A client with an incompatible protocol version reports the mismatch, does not hang or loop, and keeps its pending
// commands.
func TestIncompatibleClientReloadsOnlyOnce(t *testing.T) {
	t.Parallel()
	h, b, all := startWithPresenterTab(t)
	first := buildServer(t)
	later := buildOverlay{}
	later.bumpProtocolVersion(t)
	program := later.buildServer(t)
	loads := b.countPageLoads()
	h.replaceServer(b, all, 2, program)
	b.waitFor("the page is reloaded", func() bool { return loads.Load() > 0 })
	b.waitForClient()
	time.Sleep(5 * time.Second)
	b.waitUntilScreenIsStable()
	b.saveScreenshot("incompatible-client")
	if n := loads.Load(); n != 1 {
		t.Errorf("the page was reloaded %d times, want 1", n)
	}

	if n := b.countPendingPageTurns(2); n != 1 {
		t.Errorf("%d outboxes contain the command, want 1", n)
	}

	h.stop()
	h.serve(first, nil)
	h.pointProxyAt(h.url)
	b.reload()
	h.waitCommandSent(b, all, 2)
	b.assertNoConsoleErrors()
}
