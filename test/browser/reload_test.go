package browser

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"phonghop/shared/protocol"
)

// reload reloads the page and waits until the client is displayed.
func (b *browserTab) reload() {
	b.t.Helper()
	// Navigating to the same URL would not reload the page, because the URL has a fragment.
	eval[int](b, `(window.isOldPage = true, setTimeout(() => location.reload(), 0), 0)`)
	b.waitFor("the page is reloaded", func() bool { return eval[bool](b, `!window.isOldPage`) })
	b.waitForClient()
}

// waitUntilReadyForOffline waits until the service worker can start the client offline.
func (b *browserTab) waitUntilReadyForOffline() {
	b.t.Helper()
	eval[int](
		b,
		`navigator.serviceWorker.ready.then(r => { window.startable = r.active && r.active.state; if (r.active) r.active.onstatechange = () => { window.startable = r.active.state } }), 0`,
	)
	b.waitFor("the client files are cached", func() bool { return eval[bool](b, `window.startable === "activated"`) })
}

// countStoredKeys counts the keys in an IndexedDB store that match a pattern.
func (b *browserTab) countStoredKeys(storeName, pattern string) int {
	b.t.Helper()
	return b.countInDB(storeName, "getAllKeys", "k => /"+pattern+"/.test(k)")
}

// Patterns of the keys of cached document parts.
const (
	pageImageKeyPattern  = `-(1600|2400)\.\d+$`
	textRunKeyPattern    = `[/]r\d+(-pending)?\.\d+$`
	checkedPDFKeyPattern = `[/]checked\.\d+$`
)

// waitUntilPresentedDocumentIsCached waits for the PDF or the page images of the document that is downloaded first.
func (b *browserTab) waitUntilPresentedDocumentIsCached() {
	b.t.Helper()
	b.waitFor("the document is cached", func() bool {
		return b.countStoredKeys("pages", checkedPDFKeyPattern) > 0 || b.countStoredKeys("pages", pageImageKeyPattern) >= referencePageCount
	})
}

func countTextRuns(pages int) int { return (pages + protocol.TextRunPages - 1) / protocol.TextRunPages }

// waitUntilAllDocumentsAreCached waits for the 77 page texts of the sample's first document. Texts are downloaded after
// all documents.
func (b *browserTab) waitUntilAllDocumentsAreCached() {
	b.t.Helper()
	b.waitFor("the page texts are cached", func() bool { return b.countStoredKeys("pages", textRunKeyPattern) >= countTextRuns(77) })
}

// countRecordsContaining counts the records in the IndexedDB store named "small" that contain the given text.
func (b *browserTab) countRecordsContaining(text string) int {
	b.t.Helper()
	return b.countInDB("small", "getAll", "d => new TextDecoder().decode(d).includes("+strconv.Quote(text)+")")
}

// countOutboxes counts the outboxes (queues of pending commands) in the browser's storage. It recognises them by the
// record name, which follows the integrity header at the start of each record.
func (b *browserTab) countOutboxes() int {
	b.t.Helper()
	return b.countInDB("small", "getAll", `d => new TextDecoder().decode(d.slice(8, 15)) === "outbox/"`)
}

// countPendingPageTurns counts the stored outboxes that hold an unacknowledged command to show the given page. It
// ignores other pending commands, such as reading positions.
func (b *browserTab) countPendingPageTurns(pageNumber int) int {
	b.t.Helper()
	return b.countInDB("small", "getAll", `d => { const t = new TextDecoder().decode(d.slice(8)), at = t.indexOf("{");
		return t.startsWith("outbox/") && JSON.parse(t.slice(at)).pending.some(p => !p.acked && p.body.kind === "page.show" && p.body.data.page === `+
		strconv.Itoa(pageNumber)+`) }`)
}

// waitForPageTurnInOutbox waits until the command to show the page is stored on the device.
func (b *browserTab) waitForPageTurnInOutbox(pageNumber int) {
	b.t.Helper()
	b.waitFor("the command is in the outbox", func() bool { return b.countPendingPageTurns(pageNumber) == 1 })
}

func (b *browserTab) countInDB(storeName, getMethod, jsPredicate string) int {
	b.t.Helper()
	eval[int](b, `(() => { window.counted = -1; const open = indexedDB.open("phonghop-store-1", 1);
		open.onsuccess = () => { const db = open.result, all = db.transaction("`+storeName+`").objectStore("`+storeName+`").`+getMethod+`();
		all.onsuccess = () => { window.counted = all.result.filter(`+jsPredicate+`).length; db.close(); }; };
		return 0; })()`)
	b.waitFor("IndexedDB responds", func() bool { return eval[bool](b, `window.counted >= 0`) })
	return eval[int](b, `window.counted`)
}

// recordCommands starts recording the page turns that the tab sends. The returned function gives a map from each command
// ID to the highest number of times that the command was sent on one connection. A new connection must repeat the
// unanswered commands ([C9]), and the client reconnects whenever its health check times out.
func (b *browserTab) recordCommands() func() map[string]int {
	b.t.Helper()
	type transmission struct{ socket, command string }
	sent := map[transmission]int{}

	err := chromedp.Listen(b.ctx, func(e any) {
		frame, ok := e.(*network.EventWebSocketFrameSent)
		var m protocol.Message
		if !ok ||
			json.Unmarshal(frame.Response.PayloadData, &m) != nil ||
			m.Type != protocol.TypeCommand ||
			!strings.Contains(string(m.Body), `"page.show"`) {
			return
		}

		b.mu.Lock()
		defer b.mu.Unlock()

		sent[transmission{string(frame.RequestID), m.Command}]++
	})
	if err != nil {
		b.t.Fatal(err)
	}

	return func() map[string]int {
		b.mu.Lock()
		defer b.mu.Unlock()
		out := map[string]int{}
		for key, n := range sent {
			out[key.command] = max(out[key.command], n)
		}
		return out
	}
}

// turnPageByKey presses the right arrow key and waits for the next page.
func (b *browserTab) turnPageByKey(refPages referencePages, pageNumber int) {
	b.t.Helper()
	b.waitForPage(refPages, pageNumber-1)
	b.pressKeys(kb.ArrowRight)
	b.waitForPage(refPages, pageNumber)
}

// waitUntilPagePresented waits until the server records the given page as the presented page.
func (srv *testServer) waitUntilPagePresented(b *browserTab, pageNumber int) {
	b.t.Helper()
	b.waitFor("the server has the page turn", func() bool { return srv.meetingState().Contents[srv.item].Shown.Page == pageNumber })
}

// countItemEvents returns the number of events in the stream of the presented item.
func (srv *testServer) countItemEvents() uint64 {
	srv.t.Helper()
	var view protocol.MeetingView
	srv.call("GET", "/v1/meetings/"+srv.meetingID, nil, &view)

	for _, v := range view.Streams {
		if v.Stream == protocol.ItemStream(srv.meetingID, string(srv.item)) {
			return v.Seq
		}
	}

	return 0
}

// The presenter's tablet goes offline, turns the page and reloads. It restarts offline on the same page, and sends each
// command once per connection when back online. The server executes each command once.
func TestOfflineReloadKeepsPageAndSendsCommandOnce(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("chair"))
	b.followPresenter(all, 1)
	b.waitUntilReadyForOffline()

	from := time.Now()
	b.reload()
	b.waitForPage(all, 1)
	t.Logf("online reload: page shown after %v", time.Since(from).Round(10*time.Millisecond))
	b.turnPageByKey(all, 2)
	h.waitUntilPagePresented(b, 2)
	b.waitUntilPresentedDocumentIsCached()

	h.proxy.setDisconnected(true)
	b.turnPageByKey(all, 3)
	b.waitForPageTurnInOutbox(3)
	sent := b.recordCommands()
	eventsBefore := h.countItemEvents()
	from = time.Now()
	b.reload()
	b.waitForPage(all, 3)
	t.Logf("offline reload: page shown after %v", time.Since(from).Round(10*time.Millisecond))
	b.saveScreenshot("without-network")
	b.turnPageByKey(all, 4)
	b.waitForPageTurnInOutbox(4)
	if n := b.countPendingPageTurns(3); n != 1 {
		t.Errorf("the first command is stored %d times, want 1", n)
	}

	if n := len(sent()); n != 0 {
		t.Errorf("%d commands were sent while offline", n)
	}

	h.proxy.setDisconnected(false)
	h.waitUntilPagePresented(b, 4)
	b.waitFor("the outbox is empty", func() bool { return b.countOutboxes() == 0 })

	for id, n := range sent() {
		if n != 1 {
			t.Errorf("command %s was sent %d times on one connection", id, n)
		}
	}

	if n := len(sent()); n != 2 {
		t.Errorf("%d commands were sent, want 2", n)
	}
	if n := h.countItemEvents() - eventsBefore; n != 2 {
		t.Errorf("the server recorded %d events, want 2", n)
	}

	b.assertNoConsoleErrors()
}

// limitStorageQuota limits an origin's browser storage to the size of a few page images.
func (b *browserTab) limitStorageQuota(origin string) {
	b.t.Helper()
	quota := 600_000.0
	callCDP(b, storage.OverrideQuotaForOrigin, storage.OverrideQuotaForOriginParams{Origin: origin, QuotaSize: &quota})
}

func TestSecondTabSendsCommandsOfClosedTab(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	browser := startBrowser(t, h)
	one := newTab(t, browser, portraitTablet)
	two := newTab(t, browser, portraitTablet)
	front := func(b *browserTab) { callCDP(b, page.BringToFront, cdp.Empty{}) }
	front(one)
	one.visit(h.proxyURL + "/")
	one.signIn(h.personWithRole("chair"))
	one.followPresenter(all, 1)
	front(two)
	two.visit(h.proxyURL + "/")
	two.followPresenter(all, 1)
	two.waitUntilPresentedDocumentIsCached()
	sent := two.recordCommands()
	front(one)
	one.turnPageByKey(all, 2)
	front(two)
	two.waitForPage(all, 2)

	front(one)
	one.waitFor("the first turn is acknowledged, so that nobody resends it", func() bool { return one.countPendingPageTurns(2) == 0 })
	h.proxy.setDisconnected(true)
	one.turnPageByKey(all, 3)
	one.waitForPageTurnInOutbox(3)
	if err := chromedp.Cancel(one.ctx); err != nil {
		t.Fatal(err)
	}

	front(two)
	h.proxy.setDisconnected(false)
	h.waitUntilPagePresented(two, 3)
	two.waitForPage(all, 3)
	two.waitFor("the outbox is empty", func() bool { return two.countOutboxes() == 0 })
	if got := sent(); len(got) != 1 {
		t.Errorf("the other tab sent %v", got)
	}

	two.assertNoConsoleErrors()
}

func TestClientWorksWithLittleOrNoStorage(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()

	try := func(t *testing.T, b *browserTab) {
		t.Helper()
		h.t = t
		h.presentPage(1)
		b.visit(h.proxyURL + "/")
		b.signIn(h.personWithRole("delegate"))
		b.followPresenter(all, 1)
		h.presentPage(2)
		b.waitForPage(all, 2)
		time.Sleep(3 * time.Second)
		b.saveScreenshot(strings.ReplaceAll(t.Name(), "/", "-"))
		h.presentPage(3)
		b.waitForPage(all, 3)
		b.reload()
		b.followPresenter(all, 3)
		b.assertNoConsoleErrors()
	}

	t.Run("storage denied", func(t *testing.T) {
		b := newTab(t, startBrowser(t, h), portraitTablet)
		callCDP(b, page.Enable, page.EnableParams{})
		callCDP(b, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
			Source: `IDBFactory.prototype.open = () => { throw new DOMException("no", "SecurityError") }; ServiceWorkerContainer.prototype.register = () => Promise.reject(new DOMException("no", "SecurityError"));
				Object.defineProperty(window, "localStorage", {configurable: true, value: null});
				Object.defineProperty(window, "sessionStorage", {configurable: true, get() { throw new DOMException("no", "SecurityError") }})`})
		try(t, b)
	})

	t.Run("quota exceeded", func(t *testing.T) {
		b := newTab(t, startBrowser(t, h), portraitTablet)
		b.limitStorageQuota(h.proxyURL)
		try(t, b)
	})

	t.Run("incognito", func(t *testing.T) {
		ctx, end := launchBrowser(
			t,
			chromiumPath(t),
			chromedp.Flag("ignore-certificate-errors-spki-list", h.spkiHash()),
			chromedp.Flag("incognito", true),
		)
		t.Cleanup(end)
		try(t, newTab(t, ctx, portraitTablet))
	})
}
