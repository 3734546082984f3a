package browser

import (
	"strconv"
	"strings"
	"testing"
	"time"
)

// skewClock shifts the clock of the tab's pages.
func (b *browserTab) skewClock(offset time.Duration) {
	b.t.Helper()
	b.addInitScript(`(() => { const Right = Date, by = ` + strconv.FormatInt(offset.Milliseconds(), 10) + `;
		window.Date = class extends Right {
			constructor(...given) { if (given.length) super(...given); else super(Right.now() + by); }
			static now() { return Right.now() + by; }
		}; })()`)
}

// A tablet whose clock is wrong by a year still signs in, follows the presenter, reconnects after a network loss, and
// votes.
func TestClientWorksWithClockOffByAYear(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	electors := h.peopleWithRole("delegate")[:2]

	const year = 365 * 24 * time.Hour
	late := newTab(t, startBrowser(t, h), portraitTablet)
	early := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	for i, b := range []*browserTab{late, early} {
		b.skewClock([]time.Duration{-year, year}[i])
		b.visit(h.proxyURL + "/")
		if at := eval[int64](b, `new Date().getFullYear()`) - int64(time.Now().Year()); at == 0 {
			t.Fatal("the page's clock was not skewed")
		}
		b.signIn(electors[i])
		b.followPresenter(all, 1)
	}

	h.proxy.setDisconnected(true)
	h.presentPage(2)
	time.Sleep(time.Second)
	h.proxy.setDisconnected(false)
	late.waitForPage(all, 2)
	early.waitForPage(all, 2)
	h.openVote("v1", electors)
	late.voteYes("clock-late", func() bool { return h.ballotCount("v1") == 1 })
	early.voteYes("clock-early", func() bool { return h.ballotCount("v1") == 2 })
	late.assertNoConsoleErrors()
	early.assertNoConsoleErrors()
}

// A server with an untrusted key replaces the real server while a tab is open. The untrusted server must receive
// nothing. The tab keeps its data and pending commands, and continues when the real server is back.
func TestUntrustedServerReceivesNothing(t *testing.T) {
	t.Parallel()
	h, b, all := startWithPresenterTab(t)

	other := startServer(t)
	if other.spkiHash() == h.spkiHash() {
		t.Fatal("both servers have the same key")
	}

	own := h.url
	h.proxy.setDisconnected(true)
	b.turnPageByKey(all, 2)
	b.waitForPageTurnInOutbox(2)
	h.pointProxyAt(other.url)
	h.proxy.setDisconnected(false)
	time.Sleep(5 * time.Second)
	b.waitUntilScreenIsStable()
	b.saveScreenshot("another-key")
	b.reload() // the cached client still starts
	b.waitForPage(all, 2)
	b.saveScreenshot("another-key-again")
	if n := b.countPendingPageTurns(2); n != 1 {
		t.Errorf("%d outboxes contain the command, want 1", n)
	}

	if output := strings.Join(b.takeConsoleOutput(), "\n"); !strings.Contains(output, "ERR_CERT") {
		t.Errorf("the browser did not refuse the other server: %s", output)
	}

	h.proxy.setDisconnected(true) // drop connections to the other server
	h.pointProxyAt(own)
	h.proxy.setDisconnected(false)
	h.waitCommandSent(b, all, 2)
}
