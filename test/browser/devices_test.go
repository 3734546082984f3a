package browser

import (
	"image"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// typicalDevices are those on which the screens of a delegate are checked.
var typicalDevices = []struct {
	name string
	device
}{{"portrait", portraitTablet}, {"landscape", landscapeTablet}, {"phone", phone}, {"laptop", laptop}}

// setLanguageToVietnamese sets the browser's language to Vietnamese, whatever the system locale.
func (b *browserTab) setLanguageToVietnamese() {
	b.t.Helper()
	callCDP(b, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{
		UserAgent:      eval[string](b, `navigator.userAgent`),
		AcceptLanguage: "vi",
		Platform:       b.platform,
	})
}

// assertShown waits for the controls, and checks that each is completely in view and that the canvas has drawn it.
func (b *browserTab) assertShown(screen string, controls ...control) {
	b.t.Helper()
	for _, c := range controls {
		at := b.waitForControl(c)
		if at.x < 0 || at.y < 0 || at.x+at.w > float64(b.width)+1 || at.y+at.h > float64(b.height)+1 {
			b.t.Errorf("%s: %s is at %v, outside of the window", screen, c.name, at)
		}

		// The mirror only describes the control. Its label must also be in the pixels.
		b.waitFor(screen+": "+c.name+" is drawn", func() bool {
			picture := b.screenshot()
			return hasContrast(picture, at, float64(picture.Bounds().Dx())/float64(b.width))
		})
	}
	b.saveScreenshot(screen)
}

// hasContrast reports whether the inside of an area has dark and light pixels. scale converts the area to pixels.
func hasContrast(picture image.Image, area rect, scale float64) bool {
	const border, minContrast = 6, 80 // in CSS pixels, and out of 255
	darkest, lightest := 255, 0
	for y := (area.y + border) * scale; y < (area.y+area.h-border)*scale; y++ {
		for x := (area.x + border) * scale; x < (area.x+area.w-border)*scale; x++ {
			r, g, b := colourAt(picture, int(x), int(y))
			darkest = min(darkest, (r+g+b)/3)
			lightest = max(lightest, (r+g+b)/3)
		}
	}
	return lightest-darkest >= minContrast
}

func TestJoinPageFitsEveryDevice(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	for _, x := range typicalDevices {
		b := newTab(t, startFullBrowser(t, h), x.device) // the browser renders this text, and the headless shell lays it out differently
		b.setLanguageToVietnamese()
		b.do("open the join page", chromedp.Navigate(h.proxyURL+"/join"))
		b.waitForHTML("a.go", label("web.enter"))
		b.saveScreenshot(x.name + "-join")

		if width := eval[int64](b, `document.documentElement.scrollWidth`); width > x.width {
			t.Errorf("%s: the page is %d pixels wide", x.name, width)
		}
		if bottom := eval[float64](b, `document.querySelector("a.go").getBoundingClientRect().bottom`); bottom > float64(x.height) {
			t.Errorf("%s: the button to enter ends at %.0f, below the window", x.name, bottom)
		}
	}
}

func TestDelegateScreensFitEveryDevice(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	delegates := h.peopleWithRole("delegate")[:len(typicalDevices)]

	tabs := make([]*browserTab, len(typicalDevices))
	for i, x := range typicalDevices {
		h.presentPage(1)
		b := newTab(t, startBrowser(t, h), x.device) // a browser where nobody is signed in
		tabs[i] = b
		b.setLanguageToVietnamese()
		b.visit(h.proxyURL + "/")
		b.assertShown(x.name+"-names", textBox("signin.search_name"))

		b.signIn(delegates[i])
		b.followPresenter(all, 1)
		h.presentPage(8)
		b.waitForPage(all, 8) // compares the screen with the server's rendering
		b.saveScreenshot(x.name + "-reader")
	}

	h.openVote("v1", delegates)
	for i, x := range typicalDevices {
		callCDP(tabs[i], page.BringToFront, cdp.Empty{})
		tabs[i].assertShown(x.name+"-ballot", button("vote.option.approve"), button("vote.option.disapprove"))
		tabs[i].assertNoConsoleErrors()
	}
}
