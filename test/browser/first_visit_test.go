package browser

import (
	"context"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"phonghop/test/prereq"
)

// addInitScript runs a script in each new page before the page's own scripts.
func (b *browserTab) addInitScript(script string) {
	b.t.Helper()
	callCDP(b, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
}

func (b *browserTab) text(selector string) string {
	b.t.Helper()
	return eval[string](b, `(document.querySelector("`+selector+`")||{}).textContent||""`)
}

// isVisible reports whether the selected element is displayed.
func (b *browserTab) isVisible(selector string) bool {
	b.t.Helper()
	return eval[bool](b, `((e) => !!e && e.getClientRects().length > 0)(document.querySelector("`+selector+`"))`)
}

// In an unsupported browser, the page explains the problem and links to the alternatives.
func TestUnsupportedBrowserOffersFallback(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	browser := startBrowser(t, h)
	wrongAnswer := `const real = window.fetch; window.fetch = (to, o) => String(to).includes(".wasm")
		? Promise.resolve(new Response("<html>sign in</html>", {headers: {"Content-Type": "text/html"}})) : real(to, o);`

	// This script delays the result of the WebGL check until the client has finished downloading.
	lateWorker := `window.Worker = function () { this.terminate = () => {} }; HTMLCanvasElement.prototype.getContext = () => null`
	for name, x := range map[string]struct {
		script, message string
		links           []string
	}{
		"no WebAssembly":          {`delete window.WebAssembly`, "quá cũ", []string{"#boot-plain", "#boot-help"}},
		"no Go runtime":           {`Object.defineProperty(window, "Go", {set() {}})`, "quá cũ", []string{"#boot-plain", "#boot-help"}},
		"no WebGL":                {`HTMLCanvasElement.prototype.getContext = () => null`, "WebGL", []string{"#boot-plain", "#boot-help"}},
		"no WebGL, detected late": {lateWorker, "WebGL", []string{"#boot-plain", "#boot-help"}},
		"no WebGL API": {
			`delete window.WebGLRenderingContext; HTMLCanvasElement.prototype.getContext = () => null`,
			"WebGL",
			[]string{"#boot-plain", "#boot-help"},
		},
		"captive portal": {wrongAnswer, "đăng nhập mạng", []string{"#boot-again", "#boot-help"}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newTab(t, browser, phone)
			b.addInitScript(x.script)
			b.do("visit", chromedp.Navigate(h.proxyURL+"/"))
			b.waitFor("the page shows the error", func() bool { return strings.Contains(b.text("#boot-text"), x.message) })
			time.Sleep(2 * time.Second)
			if output := b.text("#boot-text"); !strings.Contains(output, x.message) || !b.isVisible("#boot-text") {
				t.Errorf("the error was replaced by %q", output)
			}

			b.saveScreenshot("cannot-" + strings.ReplaceAll(name, " ", "-"))
			for _, link := range x.links {
				if b.text(link) == "" {
					t.Errorf("the link %s is missing", link)
				}
			}

			if x.links[0] != "#boot-plain" {
				return
			}

			b.takeConsoleOutput() // the client may have started before the WebGL check, and then logged its failure
			b.do(
				"open the HTML reader",
				chromedp.Navigate(h.proxyURL+eval[string](b, `document.querySelector("#boot-plain").getAttribute("href")`)),
			)
			b.readDocumentWithoutJS(h)
		})
	}
}

// The page reports missing WebGL while the client is still downloading.
func TestMissingWebGLStopsDownload(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	browser, end := launchBrowser(
		t,
		chromiumPath(t),
		chromedp.Flag("ignore-certificate-errors-spki-list", h.spkiHash()),
		chromedp.Flag("disable-3d-apis", true),
	)

	t.Cleanup(end)
	b := newTab(t, browser, phone)
	h.proxy.setBandwidth(300_000)
	b.do("visit", chromedp.Navigate(h.proxyURL+"/"))
	b.waitFor("the page shows the error", func() bool { return strings.Contains(b.text("#boot-text"), "WebGL") })
	h.proxy.setBandwidth(0)
	time.Sleep(2 * time.Second)
	if b.text("#boot-plain") == "" || eval[bool](b, `performance.getEntriesByName("phonghop-fetched").length > 0`) {
		t.Error("the client was downloaded anyway, or the link to the HTML reader is missing")
	}

	b.assertNoConsoleErrors()
}

// readDocumentWithoutJS signs in and reads using only forms and links.
func (b *browserTab) readDocumentWithoutJS(srv *testServer) {
	b.t.Helper()
	p := srv.personWithRole("delegate")
	b.signInOnPages(p, p.PIN, "")
	b.waitFor("meetings are listed", func() bool { return eval[bool](b, `!!document.querySelector("main[data-person] li a")`) })
	b.saveScreenshot("plain-meetings")

	for _, step := range []string{
		`document.querySelector("li a[href^='/read/']")`,
		`document.querySelector("li a[href*='/read/'][href*='/i']")||document.querySelector("li a")`,
	} {
		b.tapElement(step)
		time.Sleep(time.Second)
		b.saveScreenshot("plain-step")
	}

	b.waitFor("the page image is loaded", func() bool {
		return eval[bool](b, `(i => !!i && i.complete && i.naturalWidth > 100)(document.querySelector("img.sheet"))`)
	})
	b.saveScreenshot("plain-page")
	b.assertNoConsoleErrors()
	b.do("leave", chromedp.Navigate(srv.proxyURL+"/read"))
	b.tapElement(`document.querySelector("form button")`)
	b.waitFor("signed out", func() bool { return eval[bool](b, `!!document.getElementById("names")`) })
}

func TestInterruptedDownloadIsReportedAndRetried(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), portraitTablet)
	h.proxy.setBandwidth(600_000)
	b.do("visit", chromedp.Navigate(h.proxyURL+"/"))
	b.waitFor("the download has started", func() bool { return eval[float64](b, `document.getElementById("boot-progress").value`) > 0.2 })
	if output := b.text("#boot-text"); !strings.Contains(output, "%") || !strings.Contains(output, "MB") {
		t.Errorf("the download progress is missing from %q", output)
	}

	b.saveScreenshot("progress")
	h.proxy.setDisconnected(true)
	b.waitFor("the page announces a retry", func() bool { return strings.Contains(b.text("#boot-text"), "Đang tự tải lại") })
	b.saveScreenshot("interrupted")
	h.proxy.setBandwidth(0)
	h.proxy.setDisconnected(false)
	b.waitForClient()
	b.assertNoConsoleErrors()
}

// With the room's CA installed, the browser trusts the server without any flag.
func TestInstalledCAIsTrusted(t *testing.T) {
	t.Parallel()
	prereq.RequirePrograms(t, "certutil")

	h := startServer(t)
	name := h.roomName()
	for _, installed := range []bool{false, true} {
		home := t.TempDir()
		if installed {
			installCA(t, home, h.fetchBody("/authority.pem"))
		}

		ctx, end := launchBrowser(t, chromiumPath(t), chromedp.Env(
			"HOME="+home,
			"XDG_CONFIG_HOME="+filepath.Join(home, "config"),
			"XDG_DATA_HOME="+filepath.Join(home, "data"),
		))

		b := newTab(t, ctx, laptop)
		opened, cancel := context.WithTimeout(b.ctx, time.Minute)
		err := chromedp.Do(opened, chromedp.Navigate(h.url+"/join"))
		cancel()

		trusted := err == nil && eval[string](b, `document.title`) == name
		if trusted != installed {
			t.Errorf("CA installed: %v; server trusted: %v (%v)", installed, trusted, err)
		}

		if installed {
			b.saveScreenshot("join")
			b.do("help", chromedp.Navigate(h.url+"/help"))
			b.saveScreenshot("help")
			b.visit(h.url + "/")
			if !eval[bool](b, `isSecureContext`) {
				t.Error("the page is not in a secure context")
			}

			b.assertNoConsoleErrors()
			helped := newTab(t, ctx, portraitTablet)
			helped.do("help on a tablet", chromedp.Navigate(h.url+"/help"))
			helped.saveScreenshot("help-tablet")
		}

		end()
	}
}

// installCA installs the CA certificate by following the Linux instructions on the server's help page.
func installCA(t *testing.T, home string, caCert []byte) {
	t.Helper()
	file := filepath.Join(home, "phonghop.crt")

	db := filepath.Join(home, ".pki", "nssdb")
	if err := os.MkdirAll(db, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, caCert, 0o600); err != nil {
		t.Fatal(err)
	}

	for _, args := range [][]string{
		{"-d", "sql:" + db, "-N", "--empty-password"},
		{"-d", "sql:" + db, "-A", "-t", "C,,", "-n", "phonghop", "-i", file},
	} {
		if out, err := exec.Command("certutil", args...).CombinedOutput(); err != nil {
			t.Fatalf("certutil %v: %v\n%s", args, err, out)
		}
	}
}

func (srv *testServer) fetchBody(path string) []byte {
	srv.t.Helper()
	var data []byte
	srv.call("GET", path, nil, &data)
	return data
}

func (srv *testServer) roomName() string {
	srv.t.Helper()
	var room struct{ Name string }
	srv.call("GET", "/v1/room", nil, &room)
	return room.Name
}

// An iPad opens its keyboard only if the input is focused during a touch event.
func TestInputIsFocusedDuringTouchEvent(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.addInitScript(`window.asked = []; const focus = HTMLElement.prototype.focus;
		HTMLElement.prototype.focus = function (o) { if (this.id.startsWith("keyboard")) window.asked.push(window.event ? window.event.type : ""); return focus.call(this, o); }`)
	b.visit(h.proxyURL + "/")
	b.tapAndWait(textBox("signin.search_name"), func() bool {
		return eval[bool](b, `document.getElementById("keyboard").className === "open"`)
	})
	if asked := eval[string](b, `window.asked.join(" ")`); !strings.Contains(asked, "touchend") {
		t.Errorf("focus was set during the events %q, want touchend", asked)
	}
	if !eval[bool](b, `document.activeElement === document.getElementById("keyboard")`) {
		t.Error("the input has no focus")
	}

	b.typeText("Nguyễn")
	b.waitFor("the typed text is in the field", func() bool {
		return eval[string](b, `document.getElementById("keyboard").value`) == "Nguyễn"
	})
	b.assertNoConsoleErrors()
}

// A delegate signs in and reads, and every screen shows that the connection is not encrypted.
func TestReadingOverPlainHTTP(t *testing.T) {
	t.Parallel()
	h := startServer(t, "--http", "127.0.0.1:0")
	if h.plainHTTPURL == "" {
		t.Fatal("the server does not serve plain HTTP")
	}

	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.plainHTTPURL + "/")
	b.saveScreenshot("plain-http-names")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)
	b.saveScreenshot("plain-http-page")
	h.presentPage(3)
	b.waitForPage(all, 3)
	if eval[string](b, `document.cookie`) != "" {
		t.Error("scripts can read the cookie")
	}

	b.visit(h.plainHTTPURL + "/") // the cookie persists
	b.followPresenter(all, 3)
	b.assertNoConsoleErrors()

	resp, err := http.Get(h.plainHTTPURL + "/healthz") //nolint:noctx // once, at the end
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()

	if body, err := io.ReadAll(resp.Body); err != nil || len(body) == 0 {
		t.Errorf("%s %v", body, err)
	}
}

// The script of Go's runtime is requested after the names. If that fails, the browser is not too old.
func TestLostRuntimeScriptIsRequestedAgain(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	block := func(on bool) {
		callCDP(b, network.SetBlockedURLs, network.SetBlockedURLsParams{
			URLPatterns: []*network.BlockPattern{{URLPattern: "*://*:*/client/wasm_exec*", Block: on}},
		})
	}

	block(true)
	b.navigate(h.proxyURL + "/")
	b.waitFor("the page announces a retry", func() bool { return b.text("#boot-text") == label("browser.retrying") })
	block(false)
	b.waitForClient()
	if count := eval[int](b, `document.querySelectorAll("script[src*=mirror]").length`); count != 1 {
		t.Errorf("the mirror's script ran %d times, want once", count)
	}
}
