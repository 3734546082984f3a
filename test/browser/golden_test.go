package browser

import (
	"encoding/base64"
	"errors"
	"image"
	"image/color"
	"image/color/palette"
	"image/draw"
	"image/png"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"phonghop/assets/fonts"
)

const (
	goldenWidthPixels    = 720   // in pixels
	maxColourChannelDiff = 60    // out of 255: a pixel must differ by more from all its neighbours
	maxDiffRatio         = 0.005 // share of pixels; allows for other browser and driver versions
	minScreenDiffRatio   = 0.015 // share of pixels by which different screens must differ
)

// toRGBA converts an image to RGBA with its origin at 0,0, for fast pixel access.
func toRGBA(img image.Image) *image.RGBA {
	if p, ok := img.(*image.RGBA); ok && p.Rect.Min == (image.Point{}) {
		return p
	}
	out := image.NewRGBA(image.Rectangle{Max: img.Bounds().Size()})
	draw.Draw(out, out.Rect, img, img.Bounds().Min, draw.Src)
	return out
}

// downscale scales an image to goldenWidthPixels by averaging.
func downscale(img image.Image) *image.RGBA {
	in := toRGBA(img)
	size := in.Rect.Size()
	out := image.NewRGBA(image.Rect(0, 0, goldenWidthPixels, int(math.Round(float64(size.Y)*goldenWidthPixels/float64(size.X)))))
	for y := range out.Rect.Dy() {
		top := y * size.Y / out.Rect.Dy()
		below := (y + 1) * size.Y / out.Rect.Dy()
		for x := range out.Rect.Dx() {
			left := x * size.X / out.Rect.Dx()
			right := (x + 1) * size.X / out.Rect.Dx()
			var r, g, b, n int
			for v := top; v < below; v++ {
				for at := in.PixOffset(left, v); at < in.PixOffset(right, v); at += 4 {
					r = r + int(in.Pix[at])
					g = g + int(in.Pix[at+1])
					b = b + int(in.Pix[at+2])
					n = n + 1
				}
			}

			out.SetRGBA(x, y, color.RGBA{byte(r / n), byte(g / n), byte(b / n), 255}) //nolint:gosec // means of bytes
		}
	}

	return out
}

// diffRatio returns the share of pixels in which two images clearly differ, or 1 if their sizes differ. It tolerates a
// shift by one pixel.
func diffRatio(golden, actual *image.RGBA) float64 {
	if golden.Bounds() != actual.Bounds() {
		return 1
	}

	near := func(x, y int) bool {
		for _, d := range [...]image.Point{{0, 0}, {-1, 0}, {1, 0}, {0, -1}, {0, 1}, {-1, -1}, {1, -1}, {-1, 1}, {1, 1}} {
			at := image.Pt(x, y).Add(d)
			if at.In(golden.Rect) && similarColour(golden.RGBAAt(at.X, at.Y), actual.RGBAAt(x, y)) {
				return true
			}
		}
		return false
	}

	n := 0
	size := actual.Bounds().Size()
	for y := range size.Y {
		for x := range size.X {
			if !near(x, y) {
				n++
			}
		}
	}

	return float64(n) / float64(size.X*size.Y)
}

func similarColour(a, b color.RGBA) bool {
	for _, d := range [...]int{int(a.R) - int(b.R), int(a.G) - int(b.G), int(a.B) - int(b.B)} {
		if d > maxColourChannelDiff || d < -maxColourChannelDiff {
			return false
		}
	}
	return true
}

func goldenPath(name string) string { return filepath.Join("testdata", name+".png") }

func readGolden(t testing.TB, name string) *image.RGBA {
	t.Helper()
	f, err := os.Open(goldenPath(name))
	if errors.Is(err, fs.ErrNotExist) {
		t.Fatalf("golden image %s is missing; run `make snapshots`", name)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()

	img, err := png.Decode(f)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}

	return toRGBA(img)
}

// assertMatchesGolden waits until the screen matches its golden image. During `make snapshots`, it updates the golden
// image instead.
func (b *browserTab) assertMatchesGolden(name string) {
	b.t.Helper()
	if os.Getenv("UPDATE_SNAPSHOTS") != "" {
		b.waitStableThreeSeconds()
		b.saveScreenshot(name)
		seen := downscale(b.screenshot())
		if _, err := os.Stat(goldenPath(name)); err != nil || diffRatio(readGolden(b.t, name), seen) > maxDiffRatio {
			writeGolden(b.t, goldenPath(name), seen)
		}
		return
	}

	golden := readGolden(b.t, name)
	for deadline := time.Now().Add(waitTimeout / 2); ; {
		share := diffRatio(golden, downscale(b.screenshot()))
		if share <= maxDiffRatio {
			b.t.Logf("%s: %.2f %% of the pixels differ", name, share*100)
			b.saveScreenshot(name)
			return
		}

		if time.Now().After(deadline) {
			b.saveScreenshot("differs-" + name)
			b.t.Errorf("%s: %.2f %% of the pixels differ, want at most %.2f %%", name, share*100, maxDiffRatio*100)
			return
		}

		time.Sleep(300 * time.Millisecond)
	}
}

// waitStableThreeSeconds waits until the screen has not changed for three seconds.
func (b *browserTab) waitStableThreeSeconds() {
	b.t.Helper()
	b.waitFor("the screen is stable for 3 s", func() bool {
		before := b.waitUntilScreenIsStable()
		time.Sleep(3 * time.Second)
		return changedPixelRatio(before, b.screenshot()) == 0
	})
}

// writeGolden saves an image with a reduced palette.
func writeGolden(t testing.TB, path string, img *image.RGBA) {
	t.Helper()
	few := image.NewPaletted(img.Bounds(), palette.Plan9)
	for y := range img.Rect.Dy() {
		for x := range img.Rect.Dx() {
			few.Set(x, y, img.At(x, y))
		}
	}

	if err := os.MkdirAll(filepath.Dir(path), 0o750); err != nil {
		t.Fatal(err)
	}

	f, err := os.Create(path) //nolint:gosec // the name comes from this test
	if err != nil {
		t.Fatal(err)
	}

	err = (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(f, few)
	if err := errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
}

func TestDiffRatio(t *testing.T) {
	a := image.NewRGBA(image.Rect(0, 0, 100, 100))
	b := image.NewRGBA(image.Rect(0, 0, 100, 100))
	for y := 40; y < 50; y++ {
		for x := 40; x < 50; x++ {
			b.SetRGBA(x, y, color.RGBA{200, 200, 200, 255})
		}
	}

	if d := diffRatio(a, a); d != 0 {
		t.Errorf("equal images: got %v, want 0", d)
	}
	if d := diffRatio(a, b); d != 0.01 {
		t.Errorf("1 %% of the pixels changed: got %v, want 0.01", d)
	}
	if d := diffRatio(a, image.NewRGBA(image.Rect(0, 0, 100, 99))); d != 1 {
		t.Errorf("different sizes: got %v, want 1", d)
	}
}

// goldenDevices are the devices that have golden images.
var goldenDevices = []struct {
	name string
	device
}{{"portrait", portraitTablet}, {"landscape", landscapeTablet}, {"phone", phone}, {"laptop", laptop}}

// goldenScreens are the screens captured on each device.
var goldenScreens = []string{"join", "names", "reader", "ballot"}

// On each device, the golden images of different screens must differ by far more than the comparison tolerance.
// Otherwise a wrong screen could pass a golden test.
func TestGoldenImagesDifferBetweenScreens(t *testing.T) {
	for _, s := range goldenDevices {
		for i, one := range goldenScreens {
			for _, other := range goldenScreens[:i] {
				if d := diffRatio(readGolden(t, s.name+"-"+one), readGolden(t, s.name+"-"+other)); d < minScreenDiffRatio {
					t.Errorf("%s: %s and %s differ by %.1f %% only", s.name, one, other, d*100)
				}
			}
		}
	}
}

// setLanguageToVietnamese sets the browser's language to Vietnamese, whatever the system locale.
func (b *browserTab) setLanguageToVietnamese() {
	b.t.Helper()
	callCDP(b, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{
		UserAgent:      eval[string](b, `navigator.userAgent`),
		AcceptLanguage: "vi",
		Platform:       b.platform,
	})
}

// useBundledFonts loads the project's fonts into the page, because system fonts vary.
func (b *browserTab) useBundledFonts() {
	b.t.Helper()
	for weight, font := range map[string][]byte{"400": fonts.NotoSansRegular, "700": fonts.NotoSansBold} {
		eval[int](
			b,
			`(document.fonts.add(new FontFace("Noto Sans", Uint8Array.from(atob("`+
				base64.StdEncoding.EncodeToString(font)+`"), c => c.charCodeAt(0)), {weight: "`+weight+`"})), 0)`,
		)
	}

	eval[int](b, `(document.querySelectorAll("code").forEach(c => { c.style.fontFamily = "Noto Sans" }), 0)`)
	b.waitFor("the fonts are loaded", func() bool {
		return eval[bool](b, `[...document.fonts].length == 2 && [...document.fonts].every(f => f.status == "loaded")`)
	})
}

func TestJoinPageMatchesGolden(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	for _, x := range goldenDevices {
		b := newTab(t, startFullBrowser(t, h), x.device) // the browser renders this text, and the headless shell lays it out differently
		b.setLanguageToVietnamese()
		b.do("open the join page", chromedp.Navigate(h.proxyURL+"/join"))
		eval[int](
			b,
			`(document.querySelectorAll("code").forEach((c, i) => { c.textContent = ["192.168.1.10:8443", "AAAA BBBB CCCC"][i % 2] }), 0)`,
		)
		b.useBundledFonts()
		b.assertMatchesGolden(x.name + "-join")
	}
}

// The screens that a delegate sees when joining and voting match their golden images on every device.
func TestDelegateScreensMatchGolden(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()

	all := h.renderReferencePages()
	delegates := h.peopleWithRole("delegate")[:len(goldenDevices)]
	tabs := make([]*browserTab, len(goldenDevices))
	for i, x := range goldenDevices {
		h.presentPage(1)
		b := newTab(t, startBrowser(t, h), x.device) // a browser where nobody is signed in
		tabs[i] = b
		b.setLanguageToVietnamese()
		b.visit(h.proxyURL + "/")
		b.assertMatchesGolden(x.name + "-names")
		b.signIn(delegates[i])
		b.followPresenter(all, 1)
		h.presentPage(8)
		b.waitForPage(all, 8)
		b.assertMatchesGolden(x.name + "-reader")
	}

	h.openVote("v1", delegates)
	for i, x := range goldenDevices {
		callCDP(tabs[i], page.BringToFront, cdp.Empty{})
		tabs[i].waitForControl(button("vote.option.approve"))
		tabs[i].assertMatchesGolden(x.name + "-ballot")
		tabs[i].assertNoConsoleErrors()
	}
}
