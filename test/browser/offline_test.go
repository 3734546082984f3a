package browser

import (
	"context"
	"image"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/inspector"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestFrozenTabCatchesUpAfterNetworkLoss(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)
	b.waitUntilPresentedDocumentIsCached()

	for _, to := range []int{5, 7} {
		callCDP(b, page.SetWebLifecycleState, page.SetWebLifecycleStateParams{State: page.SetWebLifecycleStateStateFrozen})
		h.proxy.setDisconnected(true)
		h.presentPage(to)
		time.Sleep(5 * time.Second) // real browser time, which a test cannot fake
		h.proxy.setDisconnected(false)
		from := time.Now()
		callCDP(b, page.SetWebLifecycleState, page.SetWebLifecycleStateParams{State: page.SetWebLifecycleStateStateActive})
		b.waitForPage(all, to)
		t.Logf("the resumed tab caught up after %v", time.Since(from).Round(10*time.Millisecond))
	}

	b.assertNoConsoleErrors()
}

func TestSearchWorksOfflineAfterReload(t *testing.T) {
	t.Parallel()
	h := startServerWithAllDocuments(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), laptop)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)
	b.waitUntilReadyForOffline()
	b.waitUntilAllDocumentsAreCached()
	h.proxy.setDisconnected(true)
	b.reload()
	b.waitForPage(all, 1)
	before := b.screenshot()
	b.do("open the search", chromedp.KeyEvent("f", chromedp.KeyModifiers(2)))
	b.waitFor("the field is open", func() bool { return eval[string](b, `document.getElementById("keyboard").className`) == "open" })
	b.typeText("nông thôn")
	b.pressKeys("\r")
	isHit := func(n axNode) bool { return n.role == "button" && strings.Contains(n.name, "nông thôn") }
	b.waitForAXNode("a match is listed", isHit)
	tree := b.accessibilityTree()
	b.tapControl(control{"button", tree[slices.IndexFunc(tree, isHit)].name})
	b.waitFor("a match is highlighted", func() bool { return countHighlightPixels(b.screenshot()) > 200 })
	if changedPixelRatio(before, b.screenshot()) < 0.05 {
		t.Error("the screen shows no list")
	}

	b.saveScreenshot("search-without-network")
	// The test does not check the console, because requests that were running when the network was cut log errors
	// there.
}

// countHighlightPixels counts the pixels that have the yellow colour of a search highlight.
func countHighlightPixels(img image.Image) (n int) {
	size := img.Bounds().Size()
	for y := 0; y < size.Y; y++ {
		for x := 0; x < size.X; x++ {
			if r, g, b := colourAt(img, x, y); r > 230 && g > 200 && r >= b+24 {
				n++
			}
		}
	}

	return n
}

// The tab crashes after the server has signed the secret ballot but before the ballot is cast. A new tab casts the
// ballot, and it counts once.
func TestSecretBallotSurvivesTabCrash(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	browser := startBrowser(t, h)
	b := newTab(t, browser, portraitTablet)
	callCDP(b, page.Enable, page.EnableParams{})
	callCDP(b, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{ // the ballot never reaches the server
		Source: `const carry = window.fetch; window.fetch = function (to) { return String(to).endsWith("/v1/ballots") ? new Promise(() => {}) : carry.apply(this, arguments) }`})
	b.visit(h.proxyURL + "/")
	voter := h.votingDelegate()
	b.signIn(voter)
	b.followPresenter(all, 1)

	plan, ok := meeting.VoteTemplate(meeting.TemplatePersonnel)
	if !ok || plan.Poll.Mode != poll.Secret {
		t.Fatal("no template for a secret vote")
	}

	plan.Question = "Nhân sự?"
	h.markAllPresent()
	h.sendAsChair(
		meeting.PrepareVote{Item: h.item, Vote: "v1", Plan: plan},
		meeting.PoseVote{Item: h.item, Vote: "v1"},
		meeting.OpenVote{Item: h.item, Vote: "v1"},
	)

	if v, _ := h.meetingState().Contents[h.item].FindVote("v1"); v.State != meeting.AcceptingBallots {
		t.Fatalf("the vote is %s", v.State)
	}

	b.voteYes("secret-chosen", func() bool { return b.countRecordsContaining(`"stage":"signed"`) == 1 })
	if n := b.countRecordsContaining(`"stage":"counted"`); n != 0 {
		t.Fatal("the ballot was cast before the crash")
	}

	b.crash()
	t.Log("the tab has crashed")

	next := newTab(t, browser, portraitTablet)
	next.visit(h.proxyURL + "/")
	next.waitFor("the ballot is cast", func() bool { return next.countRecordsContaining(`"stage":"counted"`) == 1 })
	h.sendAsChair(meeting.CloseVote{Item: h.item, Vote: "v1"})
	next.waitFor("the vote is tallied", func() bool {
		v, _ := h.meetingState().Contents[h.item].FindVote("v1")
		return v.State == meeting.Tallied
	})
	h.sendAsChair(meeting.AnnounceVote{Item: h.item, Vote: "v1"})

	v, _ := h.meetingState().Contents[h.item].FindVote("v1")
	if v.Result.Cast != 1 || v.Result.For+v.Result.Against != 1 {
		t.Errorf("the result is %+v", v.Result)
	}

	next.saveScreenshot("secret-counted")
	next.assertNoConsoleErrors()
}

// votingDelegate returns a delegate who is a voting member.
func (srv *testServer) votingDelegate() person {
	srv.t.Helper()
	s := srv.meetingState()
	for _, p := range srv.people {
		if s.People[meeting.PersonID(p.ID)].Member && p.Role == "delegate" {
			return p
		}
	}

	srv.t.Fatal("the sample has no members")
	return person{}
}

// crash kills the tab's process without warning.
func (b *browserTab) crash() {
	b.t.Helper()
	gone := make(chan struct{}, 1)
	if err := chromedp.Listen(b.ctx, func(e any) {
		if _, ok := e.(*inspector.EventTargetCrashed); ok {
			select {
			case gone <- struct{}{}:
			default:
			}
		}
	}); err != nil {
		b.t.Fatal(err)
	}

	ctx, cancel := context.WithTimeout(b.ctx, waitTimeout)
	defer cancel()

	go func() { _, _ = chromedp.Call(ctx, page.Crash, cdp.Empty{}) }() // a crashed tab never answers
	select {
	case <-gone:
	case <-ctx.Done():
		b.t.Fatal("the tab did not crash")
	}
}
