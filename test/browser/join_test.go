package browser

import (
	"context"
	"image"
	"strings"
	"testing"
	"time"

	"phonghop/test/harness"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// referencePages maps a page number to the image of that page, for the first pages of the presented document. Tests
// compare screenshots with these images to recognise the page on screen.
type referencePages map[int]integralImage

const referencePageCount = 12

func (srv *testServer) renderReferencePages() referencePages {
	all := referencePages{}
	for n := 1; n <= referencePageCount; n++ {
		all[n] = newIntegralImage(srv.renderPage(n, 200))
	}
	return all
}

func (p referencePages) aspectRatio() float64 {
	return float64(p[1].h) / float64(p[1].w)
}

// visiblePage returns the number and position of the page on screen; the number is 0 if there is none.
func (b *browserTab) visiblePage(refPages referencePages) (int, rect) {
	return b.recognisePage(b.screenshot(), refPages)
}

// recognisePage is like visiblePage for a given screenshot.
func (b *browserTab) recognisePage(img image.Image, refPages referencePages) (int, rect) {
	in, ok := b.findPage(img, refPages.aspectRatio())
	if !ok {
		return 0, in
	}

	// Compare only the upper part of the page, because a button may cover the bottom.
	part := rect{in.x, in.y, in.w, min(in.h, float64(b.height)*0.78-in.y)}
	screen := newIntegralImage(img)

	best := 0
	least := 255.0
	second := 255.0
	for n, picture := range refPages {
		switch d := b.pageImageDifference(screen, picture, in, part); {
		case d < least:
			best = n
			second = least
			least = d
		case d < second:
			second = d
		}
	}

	if least > 9 || second-least < 2 {
		return 0, in
	}

	return best, in
}

// waitForPage waits until the page is on screen and returns its position.
func (b *browserTab) waitForPage(refPages referencePages, pageNumber int) (at rect) {
	b.t.Helper()
	b.waitFor("page "+string(rune('0'+pageNumber/10))+string(rune('0'+pageNumber%10))+" is shown", func() bool {
		var n int
		n, at = b.visiblePage(refPages)
		return n == pageNumber
	})
	return at
}

// resetZoom double-taps, and waits until the whole page is visible.
func (b *browserTab) resetZoom(refPages referencePages, pageNumber int) {
	b.t.Helper()
	b.doubleTap(float64(b.width)/2, float64(b.height)/2)
	b.waitForPage(refPages, pageNumber)
}

// followPresenter waits until the presented page is on screen. If a button leads there, it taps that button, once. It
// first checks in, if the meeting's page asks for that.
func (b *browserTab) followPresenter(refPages referencePages, pageNumber int) {
	b.t.Helper()
	checkIn := button("attendance.i_am_here")
	ways := []control{checkIn, button("agenda.enter_presented"), button("reader.back_to_presenter", ""), button("reader.back_short", "")}

	b.waitFor("the presented page is shown", func() bool {
		if n, _ := b.visiblePage(refPages); n == pageNumber {
			return true
		}

		for _, c := range ways {
			at, ok := b.findStillControl(c)
			if !ok {
				continue
			}
			if c != checkIn && b.hasControl(checkIn) { // the page appeared, with both buttons, after the first was looked for
				break
			}

			b.tap(at.x+at.w/2, at.y+at.h/2)
			if c == checkIn {
				b.waitUntilCheckedIn()
				ways = ways[1:]
			} else {
				ways = nil
			}

			break
		}

		return false
	})
}

// waitUntilCheckedIn waits until the button that replaces the check-in accepts taps.
func (b *browserTab) waitUntilCheckedIn() {
	b.t.Helper()
	b.waitFor("the check-in button is gone", func() bool { return !b.hasControl(button("attendance.i_am_here")) })
	time.Sleep(harness.ButtonGuardDelay)
}

// typeText enters text like a Vietnamese input method, if the browser allows that.
func (b *browserTab) typeText(text string) {
	b.t.Helper()
	b.runDriver("write", func(ctx context.Context) error { return b.driver.typeText(ctx, text) })
}

// openNameField taps the field above the list of names.
func (b *browserTab) openNameField() {
	b.t.Helper()
	b.tapAndWait(textBox("signin.search_name"), func() bool {
		return eval[bool](b, `document.getElementById("keyboard").className === "open"`)
	})
}

// signIn signs a person in on a shared device, by touch and keyboard.
func (b *browserTab) signIn(p person) {
	b.t.Helper()
	b.choosePerson(p)
	b.pressKeys(p.PIN)
	b.pressKeys("\r")
}

// choosePerson searches for a person and taps their name, which leads to the PIN pad.
func (b *browserTab) choosePerson(p person) {
	b.t.Helper()
	b.openNameField()
	if b.ctx == nil || b.typeNamesLetterByLetter {
		b.typeText(p.Name)
	} else { // each letter is a frame
		callCDP(b, input.InsertText, input.InsertTextParams{Text: p.Name})
	}

	b.waitFor("the name is in the field", func() bool {
		return eval[string](b, textBox("signin.search_name").element()+`.value`) == p.Name
	})
	b.saveScreenshot("name")
	shared := button("signin.shared")
	pin := textBox("a11y.pin")
	b.tapAndExpect(control{"button", p.Name}, shared, pin) // a device is asked only once whether it is shared
	if b.hasControl(shared) {
		b.tapAndExpect(shared, pin)
	}
}

// assertNoConsoleErrors fails the test if the console shows an exception, a CSP violation or a panic.
func (b *browserTab) assertNoConsoleErrors() {
	b.t.Helper()
	for _, output := range b.takeConsoleOutput() {
		low := strings.ToLower(output)
		if strings.Contains(low, "exception") || strings.Contains(low, "content security policy") || strings.Contains(low, "panic") {
			b.t.Errorf("console: %q", output)
		}
	}
}

// A delegate opens the QR code link, follows the presenter, reads independently, follows again, and recovers from a
// network outage.
func TestDelegateJourneyOnTablet(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()

	all := h.renderReferencePages()
	for name, d := range map[string]device{"landscape": landscapeTablet, "portrait": portraitTablet} {
		t.Run(name, func(t *testing.T) {
			h.t = t
			h.presentPage(1)
			b := newTab(t, startFullBrowser(t, h), d)
			b.typeNamesLetterByLetter = true
			b.do("open the link of the QR code", chromedp.Navigate(h.proxyURL+"/join?fp=x&id=y"))
			b.tapElement(`document.querySelector("a.go")`)
			b.waitForClient()
			b.signIn(h.personWithRole("delegate"))
			b.followPresenter(all, 1)
			b.saveScreenshot(name + "-following")
			h.presentPage(7)
			b.waitForPage(all, 7)

			at := b.swipeToPage(all, 8)
			b.checkPinchZoom(h, at)
			b.resetZoom(all, 8)
			h.presentPage(9)
			b.followPresenter(all, 9)

			b.visit(h.proxyURL + "/") // still signed in after the reload
			b.followPresenter(all, 9)

			h.proxy.setDisconnected(true)
			h.presentPage(11)
			time.Sleep(time.Second)
			h.proxy.setDisconnected(false)
			b.waitForPage(all, 11)
			b.saveScreenshot(name + "-back")
			b.assertNoConsoleErrors()
		})
	}
}

// swipeToPage swipes from the previous page, and returns the new page's position on screen.
func (b *browserTab) swipeToPage(refPages referencePages, pageNumber int) rect {
	b.t.Helper()
	middle := float64(b.height) / 2
	b.waitForPage(refPages, pageNumber-1)
	b.swipe(point{float64(b.width) * 0.7, middle}, point{float64(b.width) * 0.3, middle + 6})
	return b.waitForPage(refPages, pageNumber)
}

// waitForClient waits until the client is displayed.
func (b *browserTab) waitForClient() {
	b.t.Helper()
	b.waitFor("the client is displayed", func() bool { return eval[bool](b, `!!document.querySelector("#boot.gone")`) })
}

// checkPinchZoom spreads two fingers to zoom in. It checks that the page is enlarged around the fingers, by the factor
// by which their distance grew.
func (b *browserTab) checkPinchZoom(srv *testServer, at rect) {
	b.t.Helper()
	const ratio = 2.0
	m := point{at.x + at.w*0.5, at.y + at.h*0.3}
	b.drag(12, [2]point{{m.x - 40, m.y}, {m.x - 40*ratio, m.y}}, [2]point{{m.x + 40, m.y}, {m.x + 40*ratio, m.y}})
	picture := newIntegralImage(srv.renderPage(8, 800))
	view := rect{float64(b.width) * 0.05, float64(b.height) * 0.15, float64(b.width) * 0.9, float64(b.height) * 0.6}
	least, zoom := 255.0, 0.0

	b.waitFor("the page is zoomed in", func() bool {
		screen := newIntegralImage(b.screenshot())
		least = 255
		for r := 0.8; r <= 2.6; r += 0.05 {
			for dx := -40.0; dx <= 40; dx += 10 {
				for dy := -40.0; dy <= 40; dy += 10 {
					in := rect{m.x + (at.x-m.x)*r + dx, m.y + (at.y-m.y)*r + dy, at.w * r, at.h * r}
					if d := b.pageImageDifference(screen, picture, in, view); d < least {
						least, zoom = d, r
					}
				}
			}
		}

		return zoom > 1.1
	})

	b.saveScreenshot("pinched")
	if zoom < ratio*0.88 || zoom > ratio*1.12 || least > 14 {
		b.t.Errorf("a pinch by a factor of %.2f zoomed the page by %.2f (image distance %.1f)", ratio, zoom, least)
	}
}

// On every device a finger scrolls the list of names, and the HTML page itself does not move.
func TestTouchScrollsLists(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	browser := startBrowser(t, h)
	for name, d := range map[string]device{"landscape": landscapeTablet, "portrait": portraitTablet, "phone": phone} {
		t.Run(name, func(t *testing.T) {
			b := newTab(t, browser, d.lowDPI())
			b.visit(h.proxyURL + "/")
			time.Sleep(time.Second)
			before := b.screenshot()
			b.saveScreenshot(name + "-names")
			x := float64(b.width) / 2
			b.drag(12, [2]point{{x, float64(b.height) * 0.8}, {x, float64(b.height) * 0.4}})
			b.waitFor("the list has moved", func() bool { return changedPixelRatio(before, b.screenshot()) > 0.02 })

			moved := eval[float64](
				b,
				"Math.abs(scrollX)+Math.abs(scrollY)+Math.abs(visualViewport.offsetTop)+Math.abs(visualViewport.scale-1)",
			)
			if moved != 0 {
				t.Errorf("the page itself moved: %v", moved)
			}

			b.assertNoConsoleErrors()
		})
	}
}

// changedPixelRatio returns the fraction of pixels in which two images differ.
func changedPixelRatio(a, b image.Image) float64 {
	n, all := 0, 0
	was := newIntegralImage(a)
	is := newIntegralImage(b)
	for y := 0; y < a.Bounds().Dy(); y += 4 {
		for x := 0; x < a.Bounds().Dx(); x += 4 {
			all++
			if d := was.meanAround(float64(x), float64(y), 1) - is.meanAround(float64(x), float64(y), 1); d > 30 || d < -30 {
				n++
			}
		}
	}

	return float64(n) / float64(all)
}

// The client accepts Vietnamese text from an input method, from single key presses, and from the clipboard. It drops
// emoji.
func TestVietnameseTextInput(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.openNameField()
	const text = "Nguyễn Thị Phượng, quận Bình Thạnh"
	field := func(want string) {
		t.Helper()
		b.waitFor(want+" is in the field", func() bool { return eval[string](b, `document.getElementById("keyboard").value`) == want })
	}
	b.typeText(text)
	field(text)

	for range []rune(text) {
		b.pressKeys("\b")
	}

	field("")
	callCDP(b, input.InsertText, input.InsertTextParams{Text: "Phượng 😀☕✓"}) // a decomposed word, two emoji and a symbol of our font
	field("Phượng ✓")
	b.assertNoConsoleErrors()
}

func TestUnsupportedBrowserMessageIsLocalised(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	browser := startBrowser(t, h)
	for name, c := range map[string]struct{ script, message string }{
		"no WebGL":       {`HTMLCanvasElement.prototype.getContext = () => null`, "WebGL"},
		"no WebAssembly": {`delete window.WebAssembly`, "quá cũ"},
		"download fails": {`window.fetch = () => Promise.reject(new TypeError("gone"))`, "kiểm tra mạng"},
		"corrupt client": {`WebAssembly.instantiateStreaming = () => Promise.reject(new Error("broken"))`, "tải lại"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newTab(t, browser, phone)
			callCDP(b, page.Enable, page.EnableParams{})
			callCDP(b, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: c.script})
			b.do("open the page", chromedp.Navigate(h.proxyURL+"/"))
			b.waitFor("the page shows the error", func() bool {
				return strings.Contains(eval[string](b, `document.getElementById("boot-text").textContent`), c.message)
			})
			b.saveScreenshot(strings.ReplaceAll(name, " ", "-"))
		})
	}
}

// The page runs only its own scripts, and no script can read the session.
func TestPageBlocksForeignScriptsAndHidesSession(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), laptop)
	b.visit(h.proxyURL + "/")
	p := h.personWithRole("delegate")

	got := eval[string](b, `(() => { const r = new XMLHttpRequest(); r.open("POST", "/v1/sessions", false);
		r.setRequestHeader("Content-Type", "application/json"); r.setRequestHeader("X-Phonghop-Cookie", "1");
		r.send(JSON.stringify({person: "`+p.ID+`", pin: "`+p.PIN+
		`", device: {id: "d"}})); return r.status + " " + JSON.parse(r.responseText).token + document.cookie; })()`)
	if got != "201 " {
		t.Errorf("signed in with %q: scripts must not see the session token", got)
	}

	// The script is inserted from a timer, because expressions run by the debugger have more rights than the page.
	eval[int](
		b,
		`setTimeout(() => { const s = document.createElement("script"); s.textContent = "window.injected = 1"; document.body.appendChild(s);
		try { eval("window.injected = 1") } catch (e) { window.refused = 1 } }, 0)`,
	)

	b.waitFor("the injection has run", func() bool { return eval[bool](b, `!!window.refused || !!window.injected`) })
	ran := eval[bool](b, `!!window.injected`)
	if ran {
		t.Error("an injected script ran")
	}
}
