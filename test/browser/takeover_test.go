package browser

import (
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

// waitInHTML signs a member in, who then follows the presenter while the download of the client is held.
func (srv *testServer) waitInHTML(t *testing.T, d device, member person) *browserTab {
	t.Helper()
	b := newTab(t, startBrowser(t, srv), d.lowDPI())
	b.addInitScript(holdProgramScript)
	b.navigate(srv.proxyURL + "/")
	b.waitForHTML("#names", member.Name)
	at := eval[[]float64](
		b,
		`(e => (e.scrollIntoView({block: "center"}), (r => [r.x + 90, r.y + 30])(e.getBoundingClientRect())))(`+
			inPages(`a[href$="person=`+member.ID+`"]`)+`)`,
	)

	b.penTap(point{at[0], at[1]}, point{at[0] + 9, at[1] + 5})
	b.waitFor("the pen's tap opens the sign-in", func() bool { return eval[bool](b, `!!`+inPages("#pin")) })
	b.signInOnPages(member, member.PIN, "personal")
	return b
}

func TestClientGoesOnAskingForTheCheckIn(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	member := h.personWithRole("delegate")
	b := h.waitInHTML(t, portraitTablet, member)
	b.waitForSheet(1)
	b.releaseProgram()
	checkIn := button("attendance.i_am_here")
	b.waitForControl(checkIn)
	b.saveScreenshot("takeover-check-in")
	b.reloadWithoutProgram()
	b.releaseProgram()
	b.tapAndWait(checkIn, func() bool { return h.isPresent(member) && !b.hasControl(checkIn) })
	b.assertNoConsoleErrors()
}

func TestClientFollowsAfterATakeoverWithoutAPresentedPage(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.sendAsChair(meeting.OpenSitting{})
	h.markAllPresent()
	b := h.waitInHTML(t, landscapeTablet, h.personWithRole("delegate"))
	b.waitForHTML(".paper", label("noscript.nothing_shown"))
	b.releaseProgram()
	b.saveScreenshot("takeover-no-page")
	h.openMeeting()
	b.waitForPage(h.renderReferencePages(), 1)
	b.assertNoConsoleErrors()
}

func TestEnlargedPageKeepsItsPlaceAtTheTakeover(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	h.markAllPresent()
	b := h.waitInHTML(t, phone, h.personWithRole("delegate"))
	b.waitForSheet(1)
	b.saveScreenshot("takeover-phone")
	b.tapElement(inPages(".sheet"))
	b.waitFor("the page is enlarged", func() bool { return eval[float64](b, inPages(".sheet")+`.width`) > 1.5*float64(b.width) })
	eval[int](b, inPages(".paper")+`.scrollTo(30, 0), 0`)
	b.waitUntilScreenIsStable()
	before := b.screenshot()
	b.saveScreenshot("takeover-large-before")
	b.releaseProgram()
	b.saveScreenshot("takeover-large-after")
	if moved := b.textShift(before, b.screenshot()); moved > 4 {
		t.Errorf("the text moved by %.0f pixels", moved)
	}

	b.assertNoConsoleErrors()
}

func TestHTMLPageStaysDuringAnOutageAtTheTakeover(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	h.markAllPresent()
	all := h.renderReferencePages()
	b := h.waitInHTML(t, landscapeTablet, h.personWithRole("delegate"))
	b.waitForSheet(1)
	eval[int](
		b,
		`(real => { Go.prototype.run = function (program) { return new Promise(run => { window.runProgram = run }).then(() => real.call(this, program)) } })(Go.prototype.run), releaseProgram(), 0`,
	)
	b.waitFor("the program is loaded", func() bool { return eval[bool](b, `!!window.runProgram`) })
	h.proxy.setDisconnected(true)
	eval[int](b, `runProgram(), 0`)
	b.waitFor("the client draws", func() bool { return eval[bool](b, `!!document.querySelector("body > canvas")`) })
	time.Sleep(18 * time.Second) // longer than the cover's usual limit
	if !b.isVisible("#start") || !eval[bool](b, hasLoadedSheet(1)) {
		t.Fatalf("the page is gone; the client shows %q", strings.TrimSpace(b.text("#mirror")))
	}

	h.proxy.setDisconnected(false)
	b.waitForClient()
	h.presentPage(2)
	b.waitForPage(all, 2)
}
