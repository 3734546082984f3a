package browser

import (
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
)

// A delegate signs in, follows the presenter, writes, types a note, votes openly and secretly, and reloads offline, in
// the engines other than Chromium.
func TestTourInOtherBrowsers(t *testing.T) {
	t.Run("Firefox", func(t *testing.T) {
		h := startServer(t)
		newFirefoxTab(t, h, portraitTablet).playTour(h)
	})
	t.Run("WebKitGTK", func(t *testing.T) {
		h := startServer(t)
		newWebKitTab(t, laptop).playTour(h)
	})
}

func (b *browserTab) playTour(h *testServer) {
	b.t.Helper()
	h.signInChair()
	h.openMeeting()
	delegate := h.personWithRole("delegate")
	pages := h.renderReferencePages()
	b.visit(h.proxyURL + "/")
	b.signIn(delegate)
	b.followPresenter(pages, 1)
	b.waitFor("the server has the check-in", func() bool { return h.isPresent(delegate) })
	h.presentPage(2)
	b.waitForPage(pages, 2)
	h.presentPage(1)
	b.waitForPage(pages, 1)
	b.writeStrokeAndNote(h, h.signInOverAPI(delegate))

	h.openVote("open", []person{delegate, h.personWithRole("chair")})
	b.voteAndCloseResult(h, "open")
	h.openSecretVote("secret", delegate)
	b.voteAndCloseResult(h, "secret")

	b.waitUntilPresentedDocumentIsCached()
	b.waitUntilReadyForOffline()
	h.proxy.setDisconnected(true)
	b.reload()
	b.waitForPage(pages, 1)
	b.saveScreenshot("tour-offline")
	b.assertNoConsoleErrors()
}

func (b *browserTab) writeStrokeAndNote(h *testServer, token string) {
	b.t.Helper()
	const note = "Số liệu?"
	b.tapAndExpect(button("reader.pen"), button("ink.read"))
	page := b.waitForControl(pageRegion(1))
	at := func(x, y float64) point { return point{page.x + page.w*x, page.y + page.h*y} }
	b.drag(10, [2]point{at(0.3, 0.3), at(0.6, 0.35)})
	b.waitFor("the stroke is saved", func() bool { return len(h.privateStrokes(token)) == 1 })

	b.selectButton(button("ink.note"))
	b.waitFrames()
	b.tap(at(0.4, 0.5).x, at(0.4, 0.5).y)
	b.waitFor("the note editor is open", func() bool { return eval[bool](b, `document.activeElement.id === "keyboard-lines"`) })
	b.typeText(note)
	b.tapAndWait(button("common.save"), func() bool { return len(h.privateStrokes(token)) == 2 })
	if got := h.privateStrokes(token)[1].Text; got != note {
		b.t.Errorf("note text: got %q, want %q", got, note)
	}

	b.saveScreenshot("tour-ink")
	b.tapAndExpect(button("ink.read"), button("reader.find"))
}

// voteAndCloseResult votes in favour. Then the chair announces the result, and the delegate closes it.
func (b *browserTab) voteAndCloseResult(h *testServer, vote meeting.VoteID) {
	b.t.Helper()
	b.voteYes("tour-"+string(vote), func() bool { return h.ballotCount(vote) == 1 })
	h.sendAsChair(meeting.CloseVote{Item: h.item, Vote: vote})
	find := func() meeting.Voting {
		v, _ := h.meetingState().Contents[h.item].FindVote(vote)
		return v
	}
	b.waitFor("the vote is tallied", func() bool { return find().State == meeting.Tallied })
	h.sendAsChair(meeting.AnnounceVote{Item: h.item, Vote: vote})
	if result := find().Result; result.For != 1 {
		b.t.Errorf("the result of the vote %q is %+v", vote, result)
	}

	b.waitFor("the result is announced", func() bool { return strings.HasPrefix(b.text("#announcements"), label("vote.result")) })
	b.tapAndExpect(button("vote.dismiss"), button("reader.pen"))
}
