package browsertest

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
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// tablet is a browser with one tab, as a device of a certain size.
type tablet struct {
	device
	t      testing.TB
	engine engine
	ctx    context.Context // of Chromium's tab; nil in other browsers
	spells bool            // a name is composed letter by letter, as in other browsers, and not put in at once

	mu    sync.Mutex
	said  []string
	bytes float64 // over the wire
}

// device is the size of a device's screen in CSS pixels, and its pixels for
// each of them.
type device struct {
	wide, high int64
	scale      float64
	agent      string // "" for a laptop, which has a mouse
	platform   string
}

// The devices of the tests. A Mac with fingers is what an iPad says it is.
var (
	landscape = device{1180, 820, 2, "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15", "MacIntel"}
	portrait  = device{800, 1280, 1, "Mozilla/5.0 (Linux; Android 14; SM-X200) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/150.0.0.0 Safari/537.36", "Linux armv8l"}
	phone     = device{360, 780, 3, "Mozilla/5.0 (Linux; Android 14; SM-A155F) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/150.0.0.0 Mobile Safari/537.36", "Linux armv8l"}
	laptop    = device{1366, 768, 1, "", ""}
)

// coarse is the same device with one pixel for each CSS pixel: graphics are
// software here, and what is not about sharpness is seen as well on it.
func (d device) coarse() device {
	d.scale = 1
	return d
}

// chromium finds the browser or skips the test.
func chromium(t testing.TB) string {
	t.Helper()
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	t.Skip("there is no Chromium here: apt-get install chromium")
	return ""
}

// shell is Chromium without its own windows and services where the machine has that, which starts in a third of the time.
func shell(t testing.TB) string {
	t.Helper()
	whole := chromium(t)
	if path, err := exec.LookPath("chromium-headless-shell"); err == nil {
		return path
	}
	return whole
}

// modest has the client compiled once, and not what runs often a second time: a test is over before that pays.
var modest = []chromedp.ExecAllocatorOption{chromedp.Flag("js-flags", "--liftoff-only")}

// browse starts a browser of its own, which trusts the house's key and ends
// with the test.
func browse(t testing.TB, h *house) context.Context {
	t.Helper()
	return trusting(t, h, shell(t), modest...)
}

// browseWhole is browse with the browser as people have it: for their whole way, and for what is measured.
func browseWhole(t testing.TB, h *house) context.Context {
	t.Helper()
	return trusting(t, h, chromium(t))
}

func trusting(t testing.TB, h *house, program string, more ...chromedp.ExecAllocatorOption) context.Context {
	t.Helper()
	ctx, end := started(t, program, append(slices.Clone(more), chromedp.Flag("ignore-certificate-errors-spki-list", h.key()))...)
	t.Cleanup(end)
	return ctx
}

// started starts a browser in a folder of its own.
func started(t testing.TB, program string, more ...chromedp.ExecAllocatorOption) (ctx context.Context, end func()) {
	t.Helper()
	return startedIn(t, program, t.TempDir(), more...)
}

// graphics are made by the processor: by Mesa where the machine has it, which is quicker
// than the browser's own way.
func graphics() []chromedp.ExecAllocatorOption {
	if mesa, _ := filepath.Glob("/usr/lib/*/libEGL_mesa.so.0"); len(mesa) == 0 {
		return []chromedp.ExecAllocatorOption{chromedp.Flag("use-gl", "angle"), chromedp.Flag("use-angle", "swiftshader"), chromedp.Flag("enable-unsafe-swiftshader", true)}
	}
	return []chromedp.ExecAllocatorOption{
		chromedp.Flag("use-gl", "angle"), chromedp.Flag("use-angle", "gl-egl"), chromedp.Flag("ignore-gpu-blocklist", true),
		chromedp.Flag("disable-gpu-compositing", true), chromedp.Flag("disable-gpu-rasterization", true),
		chromedp.Env("EGL_PLATFORM=surfaceless", "LIBGL_ALWAYS_SOFTWARE=1", "LP_NUM_THREADS=0"),
	}
}

// startedIn starts a browser in a folder, where it finds what it kept before.
func startedIn(t testing.TB, program, folder string, more ...chromedp.ExecAllocatorOption) (ctx context.Context, end func()) {
	t.Helper()
	allocator, stop := chromedp.NewExecAllocator(context.Background(), slices.Concat([]chromedp.ExecAllocatorOption{
		chromedp.ExecPath(program), chromedp.NoSandbox, chromedp.Headless, chromedp.NoFirstRun, chromedp.NoDefaultBrowserCheck,
		chromedp.Flag("hide-scrollbars", true), chromedp.Flag("disable-background-timer-throttling", true),
		chromedp.Flag("disable-backgrounding-occluded-windows", true), chromedp.Flag("disable-renderer-backgrounding", true),
		chromedp.UserDataDir(folder), chromedp.WSURLReadTimeout(2 * time.Minute),
		// What a browser does for its own sake: updates, and windows of its own that nobody opens here.
		chromedp.Flag("disable-background-networking", true), chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-extensions", true),
		chromedp.Flag("disable-features", "WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI,Translate,OptimizationHints,SpareRendererForSitePerProcess"),
	}, graphics(), more)...)
	ctx, cancel := chromedp.NewContext(allocator)
	end = sync.OnceFunc(func() {
		if err := chromedp.Cancel(ctx); err != nil { // asks the browser to end and waits for it
			t.Logf("end the browser: %v", err)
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

// tab opens a tab of the browser as a device.
func tab(t testing.TB, browser context.Context, d device) *tablet {
	t.Helper()
	ctx, cancel := chromedp.NewContext(browser)
	t.Cleanup(cancel)
	b := &tablet{t: t, engine: chrome{}, ctx: ctx, device: d}
	b.do("open a tab")
	if err := chromedp.Listen(ctx, b.listen); err != nil {
		t.Fatal(err)
	}
	send(b, network.Enable, network.EnableParams{})
	send(b, log.Enable, cdp.Empty{})
	send(b, runtime.Enable, cdp.Empty{})
	send(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: d.wide, Height: d.high, DeviceScaleFactor: d.scale, Mobile: d.agent != ""})
	if d.agent != "" {
		send(b, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true, MaxTouchPoints: 10})
		send(b, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{UserAgent: d.agent, AcceptLanguage: "vi", Platform: d.platform})
	}
	return b
}

// send sends a command of the debugging protocol.
func send[P, R any](b *tablet, command cdp.Command[P, R], params P) R {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, 3*time.Minute)
	defer cancel()
	out, err := chromedp.Call(ctx, command, params)
	if err != nil {
		b.t.Fatalf("%s: %v; the page said %q", command.Method, err, b.console())
	}
	return out
}

func (b *tablet) listen(e any) {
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
		text = string(e.Entry.Level) + " of the browser: " + e.Entry.Text + " " + e.Entry.URL
	case *network.EventLoadingFinished:
		b.mu.Lock()
		b.bytes += e.EncodedDataLength
		b.mu.Unlock()
		return
	default:
		return
	}
	b.hear(text)
}

// hear keeps what the page says.
func (b *tablet) hear(text string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.said = append(b.said, text)
}

// drive has the browser do something that every browser does.
func (b *tablet) drive(what string, do func(ctx context.Context) error) {
	b.t.Helper()
	ctx := b.ctx
	if ctx == nil {
		ctx = b.t.Context()
	}
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()
	if err := do(ctx); err != nil {
		b.t.Fatalf("%s: %v; the page said %q", what, err, b.console())
	}
}

// console is what the page has said since the last call.
func (b *tablet) console() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	said := b.said
	b.said = nil
	return said
}

func (b *tablet) do(what string, steps ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	if what == "open a tab" { // the tab lives as long as this context
		if err := chromedp.Do(b.ctx); err != nil {
			b.t.Fatal(err)
		}
		return
	}
	ctx, cancel := context.WithTimeout(b.ctx, 3*time.Minute)
	defer cancel()
	if err := chromedp.Do(ctx, steps...); err != nil {
		b.t.Fatalf("%s: %v; the page said %q", what, err, b.console())
	}
}

// value is what an expression of the page says.
func value[T any](b *tablet, expression string) (out T) {
	b.t.Helper()
	b.drive(expression, func(ctx context.Context) error {
		data, err := b.engine.evaluate(ctx, expression)
		if err != nil {
			return err
		}
		return json.Unmarshal(data, &out)
	})
	return out
}

// visit opens an address and waits until the client has drawn itself.
func (b *tablet) visit(url string) {
	b.t.Helper()
	b.goTo(url)
	b.shownUp()
}

// goTo opens an address.
func (b *tablet) goTo(url string) {
	b.t.Helper()
	b.drive("open "+url, func(ctx context.Context) error { return b.engine.navigate(ctx, url) })
}

// patience is how long something may take that a person waits for: far longer
// than it does, for a machine that has other things to do.
var patience = 2 * time.Minute

// until waits for a condition of the page, which each frame may bring about.
func (b *tablet) until(what string, is func() bool) {
	b.t.Helper()
	deadline := time.Now().Add(patience)
	for from := time.Now(); !is(); from = time.Now() {
		if time.Now().After(deadline) {
			b.keep("not-" + what)
			b.t.Fatalf("%s: not within %v; the page said %q", what, patience, b.console())
		}
		time.Sleep(pause(from))
	}
}

// pause is how long to wait before the next look at a page, after one that began at a time: a page that is photographed without end
// has no time left for what the test waits for.
func pause(from time.Time) time.Duration {
	return min(max(time.Since(from), 100*time.Millisecond), 300*time.Millisecond)
}

// look is a picture of the screen, one pixel for each CSS pixel or more.
func (b *tablet) look() (img image.Image) {
	b.t.Helper()
	b.drive("photograph the page", func(ctx context.Context) error {
		data, err := b.engine.photograph(ctx)
		if err != nil {
			return err
		}
		seen, err := png.Decode(bytes.NewReader(data))
		if err == nil {
			img = plain(seen)
		}
		return err
	})
	return img
}

// keep keeps a picture for a person to look at, where one is wanted.
func (b *tablet) keep(name string) {
	b.t.Helper()
	folder := os.Getenv("PHONGHOP_PICTURES")
	if folder == "" {
		return
	}
	var out bytes.Buffer
	if err := png.Encode(&out, b.look()); err != nil {
		b.t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(folder, name+".png"), out.Bytes(), 0o600); err != nil {
		b.t.Fatal(err)
	}
}

// point is a place in CSS pixels.
type point struct{ x, y float64 }

// press types keys as a keyboard does.
func (b *tablet) press(keys string) {
	b.t.Helper()
	b.drive("press keys", func(ctx context.Context) error { return b.engine.press(ctx, keys) })
}

// fingers sends a touch event with all fingers that are down.
func (b *tablet) fingers(kind input.DispatchTouchEventType, at ...point) {
	b.t.Helper()
	b.drive("touch", func(ctx context.Context) error { return b.engine.touch(ctx, kind, at) })
}

// tap touches a place for a moment.
func (b *tablet) tap(x, y float64) {
	b.t.Helper()
	b.fingers(input.DispatchTouchEventTypeTouchStart, point{x, y})
	time.Sleep(60 * time.Millisecond)
	b.fingers(input.DispatchTouchEventTypeTouchEnd)
}

// arrived lets the client take in what was done: it draws some frames, however
// long a busy machine needs for them.
func (b *tablet) arrived() {
	b.t.Helper()
	value[int](b, `(() => { window.toDraw = 12; const drawn = () => { if (--window.toDraw > 0) requestAnimationFrame(drawn) }; requestAnimationFrame(drawn); return 0 })()`)
	time.Sleep(400 * time.Millisecond)
	b.until("frames are drawn", func() bool { return value[int](b, `window.toDraw`) <= 0 })
}

// again is after how long something is done once more that nothing came of. A
// busy machine is slow, but it seldom loses a key: what is done anew too early
// is done twice.
const again = 20 * time.Second

// led waits for what is to come of something that was just done, and reports
// whether it came before it should be done again.
func (b *tablet) led(to func() bool) bool {
	b.t.Helper()
	for deadline := time.Now().Add(again); time.Now().Before(deadline); {
		from := time.Now()
		if to() {
			return true
		}
		time.Sleep(pause(from))
	}
	b.t.Logf("nothing came of it within %v", again)
	return false
}

// doubleTap touches a place twice, as fast as a finger does: the second touch
// does not wait for a busy page to have taken in the first.
func (b *tablet) doubleTap(x, y float64) {
	b.t.Helper()
	if b.ctx == nil { // the other browsers take a time for each touch themselves
		for range 2 {
			b.fingers(input.DispatchTouchEventTypeTouchStart, point{x, y})
			b.fingers(input.DispatchTouchEventTypeTouchEnd)
		}
		return
	}
	id := 0.0
	down := input.DispatchTouchEventParams{Type: input.DispatchTouchEventTypeTouchStart, TouchPoints: []*input.TouchPoint{{X: x, Y: y, ID: &id}}}
	up := input.DispatchTouchEventParams{Type: input.DispatchTouchEventTypeTouchEnd, TouchPoints: []*input.TouchPoint{}}
	ctx, cancel := context.WithTimeout(b.ctx, 3*time.Minute)
	defer cancel()
	errs := make(chan error, 4)
	from := time.Now()
	for i, p := range []input.DispatchTouchEventParams{down, up, down, up} {
		p.Timestamp = input.TimeSinceEpoch(from.Add(time.Duration(i)*40*time.Millisecond).UnixMicro()) / 1e6
		go func() {
			_, err := chromedp.Call(ctx, input.DispatchTouchEvent, p)
			errs <- err
		}()
		time.Sleep(40 * time.Millisecond)
	}
	for range cap(errs) {
		if err := <-errs; err != nil {
			b.t.Fatalf("tap twice: %v", err)
		}
	}
}

// swipe moves a finger across the screen and lets it go. Each step says when it was made, so that
// it is as quick however long a busy page takes to accept the one before.
func (b *tablet) swipe(from, to point) {
	b.t.Helper()
	const steps = 4
	at := func(step int) point {
		part := float64(step) / steps
		return point{from.x + (to.x-from.x)*part, from.y + (to.y-from.y)*part}
	}
	if f, ok := b.engine.(*firefox); ok { // which takes the times itself: it gets all steps at once
		all := pointerSteps(input.DispatchTouchEventTypeTouchStart, from)
		for i := range steps {
			all = append(all, pointerSteps(input.DispatchTouchEventTypeTouchMove, at(i+1))...)
		}
		all = append(all, pointerSteps(input.DispatchTouchEventTypeTouchEnd, to)...)
		b.drive("swipe", func(ctx context.Context) error { return f.act(ctx, []any{finger(0, all)}) })
		return
	}
	id, began := 0.0, time.Now()
	for i := range steps + 2 {
		p := input.DispatchTouchEventParams{
			Type: input.DispatchTouchEventTypeTouchMove, Timestamp: input.TimeSinceEpoch(began.Add(time.Duration(i)*16*time.Millisecond).UnixMicro()) / 1e6,
			TouchPoints: []*input.TouchPoint{{X: at(i).x, Y: at(i).y, ID: &id}},
		}
		switch i {
		case 0:
			p.Type = input.DispatchTouchEventTypeTouchStart
		case steps + 1:
			p.Type, p.TouchPoints = input.DispatchTouchEventTypeTouchEnd, p.TouchPoints[:0]
		}
		send(b, input.DispatchTouchEvent, p)
		time.Sleep(16 * time.Millisecond)
	}
}

// drag moves fingers, each on a straight line, in so many steps of a frame.
func (b *tablet) drag(steps int, lines ...[2]point) {
	b.t.Helper()
	at := func(part float64) (all []point) {
		for _, l := range lines {
			all = append(all, point{l[0].x + (l[1].x-l[0].x)*part, l[0].y + (l[1].y-l[0].y)*part})
		}
		return all
	}
	b.fingers(input.DispatchTouchEventTypeTouchStart, at(0)...)
	for i := 1; i <= steps; i++ {
		b.fingers(input.DispatchTouchEventTypeTouchMove, at(float64(i)/float64(steps))...)
		time.Sleep(16 * time.Millisecond)
	}
	b.fingers(input.DispatchTouchEventTypeTouchEnd)
}
