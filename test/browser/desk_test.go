package browser

import (
	"strings"
	"testing"
)

func TestDeskIsDownloadedOnlyWhenItIsOpened(t *testing.T) {
	t.Parallel()
	srv := startServer(t)
	b := newTab(t, startBrowser(t, srv), laptop)
	runsDesk := func() bool { return strings.Contains(b.clientURL(), "phonghop-desk-") }

	isDeskCached := func() bool {
		eval[int](
			b,
			`(window.cached = null, caches.match(document.body.dataset.deskProgram, {ignoreVary: true}).then((r) => { window.cached = !!r }), 0)`,
		)
		b.waitFor("the cache responds", func() bool { return eval[bool](b, `window.cached !== null`) })
		return eval[bool](b, `window.cached`)
	}

	const agendaDepth = 2
	waitForDepth := func(depth int) {
		b.waitFor("the screen is open", func() bool { return eval[int](b, `history.state ? history.state.index : 0`) == depth })
	}
	b.visit(srv.proxyURL + "/")
	b.signIn(srv.personWithRole("secretary"))
	b.tapControl(button("home.open_documents"))
	waitForDepth(agendaDepth)
	b.waitUntilReadyForOffline()
	if runsDesk() || isDeskCached() {
		t.Fatal("the desk was downloaded before it was opened")
	}

	loads := b.countPageLoads()
	b.tapAndWait(button("desk.title"), func() bool { return loads.Load() > 0 })
	b.waitForClient()
	waitForDepth(agendaDepth)
	b.waitFor("the desk is cached", isDeskCached)
	b.waitFor("the desk's service worker has replaced the first one", func() bool {
		return eval[bool](b, `(w => !!w && w.scriptURL.endsWith("?desk") && w.state === "activated")(navigator.serviceWorker.controller)`)
	})
	b.saveScreenshot("desk-loaded")

	srv.proxy.setDisconnected(true)
	b.visit(srv.proxyURL + "/")
	if !runsDesk() {
		t.Error("a later visit without a network does not start the program with the desk")
	}
}
