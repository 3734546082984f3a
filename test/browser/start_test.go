package browser

import (
	"image"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// holdProgramScript delays the download of the client until releaseProgram is called.
const holdProgramScript = `(() => {
	const real = fetch, released = new Promise(resolve => { window.releaseProgram = resolve });
	window.fetch = (to, o) => String(to).includes("/phonghop-") ? released.then(() => real(to, o)) : real(to, o);
})()`

func (b *browserTab) releaseProgram() {
	b.t.Helper()
	eval[int](b, `releaseProgram(), 0`)
	b.waitForClient()
}

// inPages returns the expression for an element of the HTML pages, whether or not the start page shows them.
func inPages(selector string) string {
	return `(document.getElementById("start")?.shadowRoot ?? document).querySelector(` + strconv.Quote(selector) + `)`
}

func (b *browserTab) waitForHTML(selector, text string) {
	b.t.Helper()
	b.waitFor(selector+" shows "+text, func() bool {
		return eval[bool](b, `!!`+inPages(selector)+`?.textContent.includes(`+strconv.Quote(text)+`)`)
	})
}

// hasLoadedSheet is an expression that is true once the HTML pages show the image of a page.
func hasLoadedSheet(page int) string {
	return `(i => !!i && i.complete && i.naturalWidth > 0 && i.src.includes("/pages/` + strconv.Itoa(page) + `?"))(` + inPages(".sheet") + `)`
}

func (b *browserTab) waitForSheet(page int) {
	b.t.Helper()
	b.waitFor("the HTML page shows page "+strconv.Itoa(page), func() bool { return eval[bool](b, hasLoadedSheet(page)) })
}

// signInOnPages signs in on the HTML pages. usage is "personal" or "shared", or "" on the pages without scripts.
func (b *browserTab) signInOnPages(p person, pin, usage string) {
	b.t.Helper()
	if !eval[bool](b, `!!`+inPages("#pin")) {
		b.tapElement(inPages(`a[href$="person=` + p.ID + `"]`))
	}
	if usage != "" {
		b.tapElement(inPages(`input[value=` + usage + `]`))
	}

	b.tapElement(inPages("#pin"))
	b.waitFor("the field has the focus", func() bool { return eval[bool](b, `!!`+inPages("#pin:focus")) })
	callCDP(b, input.InsertText, input.InsertTextParams{Text: pin})
	b.saveScreenshot("start-pin")
	b.tapElement(inPages("#sign-in button"))
}

// maxBytesBeforeSignIn limits what a browser downloads until the names are shown: half a second at 1.25 Mbit/s.
const maxBytesBeforeSignIn = 78_000

func TestMemberFollowsInHTMLUntilTheClientTakesOver(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	member := h.personWithRole("delegate")
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.addInitScript(holdProgramScript)
	b.navigate(h.proxyURL + "/")
	b.waitForHTML("#names", member.Name)
	b.saveScreenshot("start-names")
	if got := h.proxy.bytesToClients.Load(); got > maxBytesBeforeSignIn {
		t.Errorf("%d bytes until the names are shown, want at most %d", got, maxBytesBeforeSignIn)
	}

	b.tapElement(inPages("[type=search]"))
	b.typeText("khong co ai")
	b.waitForHTML("#names", label("signin.no_name"))
	b.pressKeys(strings.Repeat("\b", len("khong co ai")))
	b.waitForHTML("#names", member.Name)
	b.signInOnPages(member, "000000", "personal")
	b.waitForHTML("[role=alert]", label("refusal.wrong_pin"))
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForSheet(1)
	b.saveScreenshot("start-page")
	b.tapElement(inPages(".notices button"))
	b.waitFor("the member is checked in", func() bool { return h.isPresent(member) && !eval[bool](b, `!!`+inPages(".notices button")) })
	h.presentPage(3)
	b.waitForSheet(3)

	h.proxy.setDisconnected(true)
	b.waitForHTML("#offline", label("browser.offline"))
	h.proxy.setDisconnected(false)
	h.presentPage(2)
	b.waitForSheet(2)
	eval[int](b, inPages(".paper")+`.scrollTop = 120`)
	b.waitUntilScreenIsStable()
	before := b.screenshot()
	b.saveScreenshot("start-before")
	b.releaseProgram()
	b.saveScreenshot("start-after")
	if moved := b.textShift(before, b.screenshot()); moved > 2 {
		t.Errorf("the text moved by %.0f pixels when the client took over", moved)
	}

	h.presentPage(4)
	b.waitForPage(all, 4)
	b.reloadWithoutProgram()
	b.releaseProgram()
	b.waitForPage(all, 4)
	b.assertNoConsoleErrors()
}

func TestVoteIsAnnouncedWhileTheClientLoads(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	member := h.personWithRole("delegate")
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	b.addInitScript(holdProgramScript)
	b.navigate(h.proxyURL + "/")
	b.signInOnPages(member, member.PIN, "shared")
	b.waitForSheet(1)
	h.openVote("v", []person{member, h.personWithRole("chair")})
	b.waitForHTML("[role=alert]", label("browser.vote_waits"))
	b.saveScreenshot("start-vote")

	loading := func() []poll.PersonID {
		var view protocol.VoteView
		h.call("GET", "/v1/meetings/"+h.meetingID+"/items/"+string(h.item)+"/votes/v", nil, &view)
		return view.Loading
	}
	if got := loading(); !slices.Equal(got, []poll.PersonID{poll.PersonID(member.ID)}) {
		t.Errorf("the chair sees %v loading", got)
	}

	b.releaseProgram()
	b.waitFor("the ballot is shown", func() bool { return strings.Contains(b.text("#mirror"), "Thông qua dự thảo Nghị quyết") })
	if got := loading(); len(got) > 0 {
		t.Errorf("the chair still sees %v loading", got)
	}
	if b.countRecordsContaining("Thông qua dự thảo") > 0 || b.countRecordsContaining(`"shared_device":true`) == 0 {
		t.Error("the client does not treat the device as shared")
	}

	b.assertNoConsoleErrors()
}

func TestClientWaitsForASignInThatHasBegun(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	member := h.personWithRole("delegate")
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.addInitScript(holdProgramScript)
	b.navigate(h.proxyURL + "/")
	b.tapElement(inPages(`a[href$="person=` + member.ID + `"]`))
	eval[int](b, `releaseProgram(), 0`)
	b.waitFor("the program is loaded", func() bool { return eval[bool](b, `performance.getEntriesByName("phonghop-loaded").length > 0`) })
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForClient()
	if title := eval[string](b, `document.title`); !strings.Contains(title, member.Name) {
		t.Errorf("the client shows %q", title)
	}

	b.assertNoConsoleErrors()
}

func TestNameTappedWhileTheClientStartsIsSelected(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	member := h.personWithRole("delegate")
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.addInitScript(holdProgramScript)
	b.navigate(h.proxyURL + "/")
	b.waitForHTML("#names", member.Name)

	// Keep the names on screen after the hand-over, as on a slow tablet.
	eval[int](b, `phonghopStart.whenUncovered = then => { window.uncoverClient = then }, releaseProgram(), 0`)
	b.waitFor("the client has drawn", func() bool { return eval[bool](b, `!!window.uncoverClient`) })
	b.tapElement(inPages(`a[href$="person=` + member.ID + `"]`))
	eval[int](b, `uncoverClient(), 0`)
	b.waitForClient()
	b.tapAndExpect(button("signin.own"), textBox("signin.pin"))
	if !eval[bool](b, `document.getElementById("mirror").textContent.includes(`+strconv.Quote(member.Name)+`)`) {
		t.Error("another person is selected")
	}

	b.assertNoConsoleErrors()
}

// textShift returns the largest distance in CSS pixels between the edges of the dark pixels in the middle of two screenshots.
func (b *browserTab) textShift(before, after image.Image) (shift float64) {
	var edges [2]image.Rectangle
	for i, img := range []image.Image{before, after} {
		size := img.Bounds().Size()
		for y := size.Y * 12 / 100; y < size.Y*75/100; y++ {
			for x := size.X / 20; x < size.X*70/100; x++ {
				if r, _, _ := colourAt(img, x, y); r < 150 {
					edges[i] = edges[i].Union(image.Rect(x, y, x+1, y+1))
				}
			}
		}
	}

	if edges[0].Empty() {
		b.t.Fatal("the screenshot shows no text")
	}

	for _, d := range []image.Point{edges[0].Min.Sub(edges[1].Min), edges[0].Max.Sub(edges[1].Max)} {
		shift = max(shift, math.Abs(float64(d.X)), math.Abs(float64(d.Y)))
	}

	return shift / b.scale
}

// reloadWithoutProgram reloads a tab that has holdProgramScript, and reports whether it shows the picture of the last page.
func (b *browserTab) reloadWithoutProgram() (showsLastPage bool) {
	b.t.Helper()
	eval[int](b, `(window.isOldPage = true, setTimeout(() => location.reload(), 0), 0)`)
	b.waitFor("the page is reloaded", func() bool { return eval[bool](b, `!window.isOldPage && document.readyState === "complete"`) })
	return b.isVisible("#last-page")
}

// hide tells the page that its tab is hidden, and reports whether a picture of the page is then stored.
func (b *browserTab) hide() (hasPicture bool) {
	b.t.Helper()
	eval[int](
		b,
		`Object.defineProperty(document, "hidden", {value: true, configurable: true}), document.dispatchEvent(new Event("visibilitychange")), 0`,
	)
	return b.hasStoredPicture()
}

func (b *browserTab) hasStoredPicture() bool {
	b.t.Helper()
	return eval[bool](b, `Object.values({...localStorage, ...sessionStorage}).some(v => String(v).includes("data:image"))`)
}

func (srv *testServer) startReadingInHTML(t *testing.T, usage string) *browserTab {
	t.Helper()
	srv.signInChair()
	srv.openMeeting()
	srv.markAllPresent()
	b := newTab(t, startBrowser(t, srv), landscapeTablet.lowDPI())
	member := srv.personWithRole("delegate")
	b.addInitScript(holdProgramScript)
	b.navigate(srv.proxyURL + "/")
	b.signInOnPages(member, member.PIN, usage)
	b.waitForSheet(1)
	b.releaseProgram()

	return b
}

func TestLastPageIsShownAtOnceAfterAReload(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := h.startReadingInHTML(t, "personal")
	b.drag(10, [2]point{{500, 400}, {400, 400}}, [2]point{{600, 400}, {640, 400}})
	b.waitUntilScreenIsStable()
	before := b.screenshot()
	if !b.reloadWithoutProgram() {
		t.Fatal("no picture is shown")
	}

	b.waitUntilScreenIsStable()
	b.saveScreenshot("last-page")
	picture := b.screenshot()
	b.releaseProgram()
	if moved := max(b.textShift(before, picture), b.textShift(picture, b.screenshot())); moved > 2 || b.isVisible("#last-page") {
		t.Errorf("the text moved by %.0f pixels, or the picture stays", moved)
	}

	if !b.hide() {
		t.Fatal("a hidden tab stores no picture")
	}

	h.sessionToken = h.signInOverAPI(h.personWithRole("secretary"))
	h.sendAsChair(meeting.SetDocumentHandling{
		Item:     h.item,
		Document: h.presentedPage.Document,
		Handling: meeting.Handling{Watermark: true},
	})

	b.waitFor("the picture of a document that became confidential is deleted", func() bool { return !b.hasStoredPicture() })
	b.waitUntilScreenIsStable()
	if b.hide() || b.reloadWithoutProgram() {
		t.Error("there is a picture of a confidential document")
	}

	b.assertNoConsoleErrors()
}

func TestSharedDeviceStoresNoPicture(t *testing.T) {
	t.Parallel()
	b := startServer(t).startReadingInHTML(t, "shared")
	if b.hide() || b.reloadWithoutProgram() {
		t.Error("there is a picture")
	}
}

// A sign-out without a network leaves a valid cookie, which the start page must not use.
func TestStartShowsNothingAfterSigningOut(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := h.startReadingInHTML(t, "personal")
	other := newTab(t, b.ctx, portraitTablet)
	other.visit(h.proxyURL + "/#/tasks")
	if !b.hide() {
		t.Fatal("a hidden tab stores no picture")
	}

	h.proxy.setDisconnected(true)
	words := strings.Fields(h.personWithRole("delegate").Name)
	other.tapControl(control{"button", words[len(words)-1]})
	other.tapAndExpect(button("signin.sign_out"), button("common.cancel"))
	time.Sleep(harness.ButtonGuardDelay)
	other.tapControl(button("signin.sign_out"))
	other.waitFor("the picture is deleted", func() bool { return !other.hasStoredPicture() })
	other.closeTab()
	eval[int](b, `localStorage.removeItem("phonghop-program"), location.replace("about:blank"), 0`) // as after an upgrade
	b.waitFor("the client has ended", func() bool { return eval[bool](b, `location.href === "about:blank"`) })
	h.proxy.setDisconnected(false)
	b.navigate(h.proxyURL + "/")
	b.waitForHTML("#names", h.personWithRole("delegate").Name)
	if status := eval[int](b, `(r => (r.open("GET", "/v1/me", false), r.send(), r.status))(new XMLHttpRequest())`); status != 200 {
		t.Errorf("the cookie is no longer valid (%d), so this test shows nothing", status)
	}
}

func TestStartRecoversFromALostRequestAndAnError(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	member := h.personWithRole("delegate")
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	b.addInitScript(holdProgramScript + `;{
		const real = fetch; let isLost = false;
		window.fetch = (to, o) => String(to).endsWith("/now") && !isLost ? (isLost = true, Promise.reject(new TypeError())) : real(to, o);
	}`)
	b.navigate(h.proxyURL + "/")
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForSheet(1)
	b.tapElement(inPages(".sheet"))
	b.waitFor("the page is enlarged", func() bool { return eval[float64](b, inPages(".sheet")+`.width`) > 1.5*float64(b.width) })
	b.tapElement(inPages(".bar .go"))
	b.waitForHTML(".turns", label("noscript.next"))
	b.saveScreenshot("start-own-page")
	eval[int](b, inPages("[rel=next]")+`.href = "/read/nothing", 0`)
	b.tapElement(inPages("[rel=next]"))
	b.waitForHTML("[role=alert]", label("refusal.not_found"))
	b.releaseProgram()
	b.assertNoConsoleErrors()
}

func TestFirstTabLearnsThatTheDeviceIsShared(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	browser := startBrowser(t, h)
	member := h.personWithRole("delegate")
	first := newTab(t, browser, phone.lowDPI())
	first.addInitScript(holdProgramScript)
	first.navigate(h.proxyURL + "/")
	first.waitForHTML("#names", member.Name)
	second := newTab(t, browser, phone.lowDPI())
	second.addInitScript(holdProgramScript)
	second.navigate(h.proxyURL + "/")
	second.signInOnPages(member, member.PIN, "shared")
	second.waitForHTML("main[data-person]", member.Name)
	second.closeTab()
	first.releaseProgram()
	first.waitFor("the device is shared", func() bool { return first.countRecordsContaining(`"shared_device":true`) > 0 })
}

func TestStartShowsASmallImageBeforeTheSharpOne(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	member := h.personWithRole("delegate")
	b.addInitScript(holdProgramScript + `;{
		const decode = HTMLImageElement.prototype.decode, released = new Promise(resolve => { window.releaseSharp = resolve });
		HTMLImageElement.prototype.decode = function () { return released.then(() => decode.call(this)) };
	}`)
	b.navigate(h.proxyURL + "/")
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForSheet(1)
	h.presentPage(2)
	b.waitForSheet(2)
	eval[int](b, inPages(".paper")+`.scrollTop = 120`)
	sheet := inPages(".sheet")
	bounds := func() string {
		return eval[string](b, `(r => [r.x, r.y, r.width, r.height].map(Math.round).join())(`+sheet+`.getBoundingClientRect())`)
	}
	if source := eval[string](b, sheet+`.currentSrc`); !strings.HasSuffix(source, "width=800") {
		t.Errorf("the first image is %s", source)
	}

	small := bounds()
	eval[int](b, `releaseSharp(), 0`)
	b.waitFor("the page is sharp", func() bool { return eval[bool](b, sheet+`.currentSrc.endsWith("width=1600")`) })
	if sharp := bounds(); sharp != small {
		t.Errorf("the image moved from %s to %s", small, sharp)
	}
}

func TestClientKeepsTheSignInAfterALostRequest(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	member := h.personWithRole("delegate")
	b.addInitScript(holdProgramScript + `;{
		const real = fetch;
		window.fetch = (to, o) => String(to).endsWith("/v1/me") && !window.isLost ? (window.isLost = true, Promise.reject(new TypeError())) : real(to, o);
	}`)
	b.navigate(h.proxyURL + "/")
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForHTML("main[data-person]", member.Name)
	b.releaseProgram()
	b.waitFor("the client is signed in", func() bool { return strings.Contains(eval[string](b, `document.title`), member.Name) })
	if !eval[bool](b, `!!window.isLost`) {
		t.Error("no request was lost")
	}
}

func TestStartUsesTheLanguageAndThemeOfTheClient(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	b.addInitScript(holdProgramScript)
	callCDP(b, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{UserAgent: b.userAgent, AcceptLanguage: "en"})
	callCDP(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "dark"}},
	})

	expect := func(query, title, loading, background string) {
		t.Helper()
		b.navigate(h.proxyURL + "/" + query)
		b.waitForHTML("h1", title)
		got := eval[string](b, `["start", "boot"].map(id => getComputedStyle(document.getElementById(id)).backgroundColor).join()`)
		if !strings.HasPrefix(got, background) || !strings.HasPrefix(b.text("#boot-text"), loading) {
			t.Errorf("%q: backgrounds %s, status %q", query, got, b.text("#boot-text"))
		}
	}

	const light, dark = "rgb(246, 245, 241),rgb(255, 255, 255)", "rgb(22, 25, 29),rgb(30, 34, 39)"
	expect("", label("signin.choose_name"), label("browser.loading"), light)
	expect("?look=en+0+100", "name", "Loading", dark)
	eval[int](b, `localStorage.setItem("fyne-preferences.json", '{"language": "en", "theme-mode": 2}'), 0`)
	callCDP(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{})
	expect("", "name", "Loading", dark)
	expect("?lang=vi", label("signin.choose_name"), label("browser.loading"), dark)
}

func TestStartDoesNotFollowAnotherMeetingThanTheLinkedOne(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	member := h.personWithRole("delegate")
	b.addInitScript(holdProgramScript)
	b.navigate(h.proxyURL + "/?open=another")
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForHTML("h1", label("noscript.meetings"))
	b.navigate(h.proxyURL + "/?check_in=" + h.meetingID)
	b.waitForSheet(1)
}

func TestStartLocksWithoutANetwork(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	member := h.personWithRole("delegate")
	b.addInitScript(holdProgramScript + `;{
		const get = Headers.prototype.get; // as at Level 2 outside a sitting
		Headers.prototype.get = function (name) { return name === "X-Phonghop-Idle-Limit" ? "300" : get.call(this, name) };
	}`)
	b.navigate(h.proxyURL + "/")
	b.signInOnPages(member, member.PIN, "personal")
	b.waitForSheet(1)
	h.proxy.setDisconnected(true)
	b.waitForHTML("#offline", label("browser.offline"))
	b.waitForSheet(1)
	eval[int](b, `(now => { Date.now = () => now() + 300000 })(Date.now), 0`)
	b.waitFor("only the notice is left", func() bool { return eval[string](b, inPages("main")+`.textContent`) == label("browser.offline") })
}

func TestBrowserThatIsTooOldForTheStartGetsTheSimplePages(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	b.addInitScript(`delete window.URLSearchParams`)
	b.navigate(h.proxyURL + "/")
	b.waitFor("the error is shown", func() bool { return b.text("#boot-text") == label("browser.no_wasm") && b.isVisible("#boot-plain") })
}
