package browser

import (
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
)

func TestBallotCoversANoteThatIsBeingTyped(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	delegate := h.personWithRole("delegate")
	token := h.signInOverAPI(delegate)
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.visit(h.proxyURL + "/")
	b.signIn(delegate)
	b.followPresenter(h.renderReferencePages(), 1)

	b.tapAndExpect(button("reader.pen"), button("ink.read"))
	page := b.waitForControl(pageRegion(1))
	b.selectButton(button("ink.note"))
	b.waitFrames()
	b.tap(page.x+page.w*0.4, page.y+page.h*0.3)
	isTyping := func() bool { return eval[bool](b, `document.activeElement.matches("#keyboard-lines.open")`) }
	b.waitFor("the note editor is open", isTyping)
	b.typeText("Đề nghị ")
	callCDP(b, input.ImeSetComposition, input.ImeSetCompositionParams{Text: "xem", SelectionStart: 3, SelectionEnd: 3})

	h.openVote("v1", []person{delegate})
	b.waitForControl(button("vote.option.approve"))
	if eval[bool](b, `!!document.querySelector("#keyboard-lines.open")`) || b.hasControl(button("common.save")) {
		t.Error("the note is still over the ballot")
	}

	b.pressKeys(" 1" + kb.Enter)
	b.waitUntilScreenIsStable()
	b.saveScreenshot("ballot-over-note")
	if b.hasControl(button("vote.send")) {
		t.Error("typing chose an answer")
	}

	b.voteYes("ballot-over-note-confirm", func() bool { return h.ballotCount("v1") == 1 })
	b.tapAndWait(button("vote.dismiss"), isTyping)
	b.typeText(" lại")
	b.saveScreenshot("note-after-ballot")
	b.tapAndWait(button("common.save"), func() bool { return len(h.privateStrokes(token)) == 1 })
	if got := h.privateStrokes(token)[0].Text; got != "Đề nghị xem lại" {
		t.Errorf("the note is %q", got)
	}

	b.assertNoConsoleErrors()
}
