package browser

import (
	"image"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"phonghop/shared/domain/meeting"
	"phonghop/test/harness"
)

// nativeClient is the native client on a virtual screen with the pixels of the landscape tablet.
type nativeClient struct {
	*harness.Window
	t     testing.TB
	env   *harness.Env
	srv   *testServer
	pixel *browserTab // only for its methods that examine screenshots
}

// measureNativeClient reads pages in the native client, and then leaves it idle.
func measureNativeClient(b *testing.B, srv *testServer, binDir string, s subject, results *table) {
	c := startNativeClient(b, srv, binDir)
	c.waitForPage(1, true)
	waitUntilSteady(b, 3*time.Second, 3000, srv.proxy.bytesToClients.Load) // until the pack is downloaded

	position := 1
	backwards := false
	for range *pagesFlag {
		check(b, c.PressKeys(b.Context(), map[string]string{kb.ArrowLeft: "Left", kb.ArrowRight: "Right"}[nextKey(&position, &backwards)]))
		waitUntilSteady(b, 50*time.Millisecond, 25*time.Millisecond, func() time.Duration { return threadDemand(c.Client.PID(), "") })
		if position == typedDocument.Pages {
			c.waitForPage(position, false)
		}
	}

	c.waitForPage(position, false)
	results.set(rowNativeMemory, s, residentMB(b, c.Client.PID()))
	time.Sleep(idlePause)
	before, _ := threadTimes(c.Client.PID(), "")
	time.Sleep(idlePeriod)
	after, _ := threadTimes(c.Client.PID(), "")
	results.set(rowNativeIdle, s, float64((after-before).Milliseconds())*float64(time.Minute)/float64(idlePeriod))
}

func startNativeClient(b *testing.B, srv *testServer, binDir string) *nativeClient {
	check(b, harness.CheckScreenTools())
	srv.presentedPage.Document = meeting.DocumentID(typedDocument.ID)
	srv.presentPage(1)
	d := landscapeTablet
	c := &nativeClient{t: b, srv: srv, env: &harness.Env{Dir: b.TempDir(), StepTimeout: waitTimeout}, pixel: &browserTab{device: d}}
	b.Cleanup(c.env.StopAll)
	screen, err := c.env.NewScreen(b.Context(), harness.WindowSpec{Name: "native", Width: int(d.width * 2), Height: int(d.height * 2)})
	check(b, err)
	p := srv.personWithRole("delegate")
	c.Window = &harness.Window{Screen: screen}

	c.Client, err = c.env.Start("native", filepath.Join(binDir, "phonghop"),
		[]string{
			"--server",
			strings.Replace(srv.joinURL(), srv.url, srv.proxyURL, 1),
			"--as",
			p.ID,
			"--data",
			filepath.Join(c.env.Dir, "data"),
		},
		append(screen.Env(), "PHONGHOP_PIN="+p.PIN, "PHONGHOP_DENSITY=touch", "FYNE_SCALE=2", "LP_NUM_THREADS=0",
			"XDG_CONFIG_HOME="+filepath.Join(c.env.Dir, "config")))

	check(b, err)
	return c
}

// waitForPage waits until a page is on screen. With enter, it clicks the primary button to get there.
func (c *nativeClient) waitForPage(number int, enter bool) {
	c.t.Helper()
	reference := referencePages{number: newIntegralImage(c.srv.renderPage(number, 200))}
	var clicked point // each screen's button is clicked once
	for deadline := time.Now().Add(waitTimeout); time.Now().Before(deadline); time.Sleep(time.Second) {
		var err error
		c.LastScreenshot, err = c.Screenshot(c.t.Context())
		check(c.t, err)
		if folder := os.Getenv("PHONGHOP_PICTURES"); folder != "" {
			check(c.t, c.SaveScreenshot(folder, ""))
		}
		if shown, _ := c.pixel.recognisePage(c.LastScreenshot, reference); shown == number {
			return
		}

		if at, ok := c.pixel.findPrimaryButton(c.LastScreenshot); ok && enter && at != clicked {
			clicked = at
			check(c.t, c.Click(c.t.Context(), image.Pt(int(at.x*c.pixel.scale), int(at.y*c.pixel.scale))))
		}
	}

	c.t.Fatalf("the native client does not show page %d:\n%s", number, c.Client.LogTail())
}
