package browser

import (
	"bytes"
	"context"
	"encoding/json"
	"image"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"

	"phonghop/test/harness"
	"phonghop/test/prereq"
)

// browserTab is a browser tab that emulates a device.
type browserTab struct {
	taps    int // how many so far
	lastTap harness.LastTap
	device
	t                       testing.TB
	driver                  browserDriver
	ctx                     context.Context // Chromium's tab context; nil in other browsers
	typeNamesLetterByLetter bool            // type names letter by letter, as in other browsers, instead of inserting them

	mu            sync.Mutex
	consoleLog    []string
	bytesReceived float64
}

// device is an emulated device: its screen size in CSS pixels and its device pixel ratio.
type device struct {
	width, height int64
	scale         float64
	userAgent     string // "" for a laptop, which has a mouse
	platform      string
}

// These are the emulated devices. An iPad identifies itself as a Mac with a touch screen.
var (
	landscapeTablet = device{
		1180,
		820,
		2,
		"Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15",
		"MacIntel",
	}
	portraitTablet = device{
		800,
		1280,
		1,
		"Mozilla/5.0 (Linux; Android 14; SM-X200) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/150.0.0.0 Safari/537.36",
		"Linux armv8l",
	}
	phone = device{
		360,
		780,
		3,
		"Mozilla/5.0 (Linux; Android 14; SM-A155F) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/150.0.0.0 Mobile Safari/537.36",
		"Linux armv8l",
	}
	laptop = device{1366, 768, 1, "", ""}
)

// lowDPI returns the device with a pixel ratio of 1, which is faster with software graphics. Use it unless sharpness
// matters.
func (d device) lowDPI() device {
	d.scale = 1
	return d
}

// chromiumPath returns the path of Chromium or skips the test.
func chromiumPath(t testing.TB) string {
	t.Helper()
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	prereq.RequirePrograms(t, "chromium")
	return ""
}

// headlessShellPath returns the path of Chromium's headless shell, which starts three times faster than the full
// browser. If the shell is not installed, it returns the path of the full browser.
func headlessShellPath(t testing.TB) string {
	t.Helper()
	whole := chromiumPath(t)
	if path, err := exec.LookPath("chromium-headless-shell"); err == nil {
		return path
	}
	return whole
}

// wasmBaselineCompilerFlags disables the optimising WebAssembly compiler, which costs more time than it saves in a
// short test.
var wasmBaselineCompilerFlags = []chromedp.ExecAllocatorOption{chromedp.Flag("js-flags", "--liftoff-only")}

// startBrowser starts a browser that trusts the server's key and exits with the test.
func startBrowser(t testing.TB, srv *testServer) context.Context {
	t.Helper()
	return startBrowserTrustingServer(t, srv, headlessShellPath(t), wasmBaselineCompilerFlags...)
}

// startFullBrowser is like startBrowser but uses the full browser, for end-to-end flows and benchmarks.
func startFullBrowser(t testing.TB, srv *testServer) context.Context {
	t.Helper()
	return startBrowserTrustingServer(t, srv, chromiumPath(t))
}

func startBrowserTrustingServer(
	t testing.TB,
	srv *testServer,
	program string,
	extraOptions ...chromedp.ExecAllocatorOption,
) context.Context {
	t.Helper()
	ctx, end := launchBrowser(
		t,
		program,
		append(slices.Clone(extraOptions), chromedp.Flag("ignore-certificate-errors-spki-list", srv.spkiHash()))...,
	)
	t.Cleanup(end)
	return ctx
}

// launchBrowser starts a browser with a new profile.
func launchBrowser(t testing.TB, program string, extraOptions ...chromedp.ExecAllocatorOption) (ctx context.Context, end func()) {
	t.Helper()
	return launchWithProfile(t, program, t.TempDir(), extraOptions...)
}

// graphicsFlags returns the Chromium flags for software rendering. They select Mesa if it is installed, because Mesa is
// faster than SwiftShader.
func graphicsFlags() []chromedp.ExecAllocatorOption {
	if mesa, _ := filepath.Glob("/usr/lib/*/libEGL_mesa.so.0"); len(mesa) == 0 {
		return []chromedp.ExecAllocatorOption{
			chromedp.Flag("use-gl", "angle"),
			chromedp.Flag("use-angle", "swiftshader"),
			chromedp.Flag("enable-unsafe-swiftshader", true),
		}
	}

	return []chromedp.ExecAllocatorOption{
		chromedp.Flag("use-gl", "angle"), chromedp.Flag("use-angle", "gl-egl"), chromedp.Flag("ignore-gpu-blocklist", true),
		chromedp.Flag("disable-gpu-compositing", true), chromedp.Flag("disable-gpu-rasterization", true),
		chromedp.Env("EGL_PLATFORM=surfaceless", "LIBGL_ALWAYS_SOFTWARE=1", "LP_NUM_THREADS=0"),
	}
}

// launchWithProfile starts a browser with the given profile directory.
func launchWithProfile(t testing.TB, program, dir string, extraOptions ...chromedp.ExecAllocatorOption) (ctx context.Context, end func()) {
	t.Helper()
	allocator, stop := chromedp.NewExecAllocator(context.Background(), slices.Concat([]chromedp.ExecAllocatorOption{
		chromedp.ExecPath(program),
		chromedp.NoSandbox,
		chromedp.Headless,
		chromedp.NoFirstRun,
		chromedp.NoDefaultBrowserCheck,
		chromedp.Flag("hide-scrollbars", true),
		chromedp.Flag("disable-background-timer-throttling", true),
		chromedp.Flag("disable-backgrounding-occluded-windows", true),
		chromedp.Flag("disable-renderer-backgrounding", true),
		chromedp.UserDataDir(dir),
		chromedp.WSURLReadTimeout(2 * time.Minute),
		// A headless browser reports no pointer. This gives it a mouse, which touch emulation replaces.
		chromedp.Flag("blink-settings", "primaryPointerType=4,availablePointerTypes=4"),
		// Disable updates and other background features.
		chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-extensions", true),
		chromedp.Flag(
			"disable-features",
			"WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI,Translate,OptimizationHints,SpareRendererForSitePerProcess",
		),
	}, graphicsFlags(), extraOptions)...)

	touches := new(touchCounter)
	ctx, cancel := chromedp.NewContext(context.WithValue(allocator, touchCounterKey{}, touches), chromedp.WithDebugf(touches.observe))

	end = sync.OnceFunc(func() {
		if err := chromedp.Cancel(ctx); err != nil { // closes the browser and waits for its exit
			t.Logf("close the browser: %v", err)
		}
		cancel()
		stop()
	})
	if err := chromedp.Do(ctx); err != nil {
		end()
		t.Fatalf("start the browser: %v", err)
	}

	return ctx, end
}

// newTab opens a tab that emulates d.
func newTab(t testing.TB, browser context.Context, d device) *browserTab {
	t.Helper()
	ctx, cancel := chromedp.NewContext(browser)
	t.Cleanup(cancel)
	b := &browserTab{t: t, driver: chrome{}, ctx: ctx, device: d}
	b.do("open a tab")
	if err := chromedp.Listen(ctx, b.onEvent); err != nil {
		t.Fatal(err)
	}

	// chromedp attaches its debugger to every worker. Chromium then keeps an idle service worker running, which it does
	// not do on a user's device, and page loads have hung.
	callCDP(b, target.SetAutoAttach, target.SetAutoAttachParams{AutoAttach: false, Flatten: new(true)})
	callCDP(b, network.Enable, network.EnableParams{})
	callCDP(b, log.Enable, cdp.Empty{})
	callCDP(b, runtime.Enable, cdp.Empty{})

	callCDP(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
		Width:             d.width,
		Height:            d.height,
		DeviceScaleFactor: d.scale,
		Mobile:            d.userAgent != "",
	})

	if d.userAgent != "" {
		callCDP(b, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true, MaxTouchPoints: 10})
		callCDP(b, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{
			UserAgent:      d.userAgent,
			AcceptLanguage: "vi",
			Platform:       d.platform,
		})
	}

	return b
}

// callCDP sends a Chrome DevTools Protocol command.
func callCDP[P, R any](b *browserTab, command cdp.Command[P, R], params P) R {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, 3*time.Minute)
	defer cancel()
	out, err := chromedp.Call(ctx, command, params)
	if err != nil {
		b.t.Fatalf("%s: %v; console: %q", command.Method, err, b.takeConsoleOutput())
	}
	return out
}

func (b *browserTab) onEvent(e any) {
	var text string
	switch e := e.(type) {
	case *runtime.EventConsoleAPICalled:
		text = string(e.Type) + ":"
		for _, a := range e.Args {
			text += " " + string(a.Value) + a.Description
		}
	case *runtime.EventExceptionThrown:
		text = "exception: " + e.ExceptionDetails.Text
	case *log.EventEntryAdded:
		text = string(e.Entry.Level) + " (browser): " + e.Entry.Text + " " + e.Entry.URL
	case *network.EventLoadingFinished:
		b.mu.Lock()
		b.bytesReceived += e.EncodedDataLength
		b.mu.Unlock()
		return
	default:
		return
	}

	b.logConsole(text)
}

// logConsole records a line of console output.
func (b *browserTab) logConsole(text string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.consoleLog = append(b.consoleLog, text)
}

// runDriver runs a driver operation with a timeout and fails the test on an error.
func (b *browserTab) runDriver(description string, do func(ctx context.Context) error) {
	b.t.Helper()
	ctx := b.ctx
	if ctx == nil {
		ctx = b.t.Context()
	}

	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()

	if err := do(ctx); err != nil {
		b.t.Fatalf("%s: %v; console: %q", description, err, b.takeConsoleOutput())
	}
}

// takeConsoleOutput returns the console output since the previous call.
func (b *browserTab) takeConsoleOutput() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	output := b.consoleLog
	b.consoleLog = nil
	return output
}

func (b *browserTab) do(description string, steps ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	if description == "open a tab" { // no timeout: the tab lives as long as this context
		if err := chromedp.Do(b.ctx); err != nil {
			b.t.Fatal(err)
		}
		return
	}

	ctx, cancel := context.WithTimeout(b.ctx, 3*time.Minute)
	defer cancel()

	if err := chromedp.Do(ctx, steps...); err != nil {
		b.t.Fatalf("%s: %v; console: %q", description, err, b.takeConsoleOutput())
	}
}

// eval evaluates a JavaScript expression in the page.
func eval[T any](b *browserTab, expression string) (out T) {
	b.t.Helper()
	b.runDriver(expression, func(ctx context.Context) error {
		data, err := b.driver.evaluate(ctx, expression)
		if err != nil {
			return err
		}
		return json.Unmarshal(data, &out)
	})

	return out
}

// visit opens a URL and waits until the client is displayed.
func (b *browserTab) visit(url string) {
	b.t.Helper()
	b.navigate(url)
	b.waitForClient()
}

// navigate opens a URL.
func (b *browserTab) navigate(url string) {
	b.t.Helper()
	b.runDriver("open "+url, func(ctx context.Context) error { return b.driver.navigate(ctx, url) })
}

// waitTimeout limits each wait for a condition. It is long so that tests also pass on busy machines.
var waitTimeout = 2 * time.Minute

// waitFor polls a condition and fails the test after waitTimeout.
func (b *browserTab) waitFor(description string, condition func() bool) {
	b.t.Helper()
	deadline := time.Now().Add(waitTimeout)
	for from := time.Now(); !condition(); from = time.Now() {
		if time.Now().After(deadline) {
			b.saveScreenshot("not-" + description)
			b.t.Fatalf("timed out waiting until %s (%v); console: %q", description, waitTimeout, b.takeConsoleOutput())
		}
		time.Sleep(pollDelay(from))
	}
}

// pollDelay returns how long to pause after a poll, given the time when the poll began. Without a pause, continuous
// screenshots would leave no CPU time for the web page.
func pollDelay(from time.Time) time.Duration {
	return min(max(time.Since(from), 100*time.Millisecond), 300*time.Millisecond)
}

// screenshot captures the page, with at least one pixel per CSS pixel.
func (b *browserTab) screenshot() (img image.Image) {
	b.t.Helper()
	b.runDriver("take a screenshot", func(ctx context.Context) error {
		data, err := b.driver.screenshot(ctx)
		if err != nil {
			return err
		}
		actual, err := png.Decode(bytes.NewReader(data))
		if err == nil {
			img = toRGBA(actual)
		}
		return err
	})

	return img
}

// saveScreenshot saves a screenshot if PHONGHOP_PICTURES is set.
func (b *browserTab) saveScreenshot(name string) {
	b.t.Helper()
	folder := os.Getenv("PHONGHOP_PICTURES")
	if folder == "" {
		return
	}

	var out bytes.Buffer
	if err := png.Encode(&out, b.screenshot()); err != nil {
		b.t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(folder, name+".png"), out.Bytes(), 0o600); err != nil {
		b.t.Fatal(err)
	}
}
