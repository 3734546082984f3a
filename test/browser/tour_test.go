package browser

import (
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
)

// A delegate signs in, follows the presenter, writes, types a note, votes openly and secretly, and reloads offline, in
// the engines other than Chromium. Controls are found by their names.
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
	delegate, pages := h.personWithRole("delegate"), h.renderReferencePages()
	b.visit(h.proxyURL + "/")
	b.signInByControlNames(delegate)
	b.tapControlUntil(label("attendance.i_am_here"), func() bool { return h.isPresent(delegate) })
	b.tapControlUntilShown(label("agenda.enter_presented"), label("a11y.page", "1", ""))
	h.presentPage(2)
	b.waitForPage(pages, 2)
	h.presentPage(1)
	b.waitForPage(pages, 1)
	b.writeStrokeAndNote(h, h.signInOverAPI(delegate))

	h.openVote("open", []person{delegate, h.personWithRole("chair")})
	b.castBallotByControlNames(h, "open")
	h.openSecretVote("secret", delegate)
	b.castBallotByControlNames(h, "secret")

	b.waitUntilPresentedDocumentIsCached()
	b.waitUntilReadyForOffline()
	h.proxy.setDisconnected(true)
	b.reload()
	b.waitForPage(pages, 1)
	b.saveScreenshot("tour-offline")
	b.assertNoConsoleErrors()
}

func (b *browserTab) signInByControlNames(p person) {
	b.t.Helper()
	b.tapControlUntil(label("signin.search_name"), func() bool { return eval[bool](b, `document.activeElement.id === "keyboard"`) })
	b.typeText(p.Name)
	b.waitFor("the list shows one name", func() bool { return eval[int](b, `document.querySelectorAll("#mirror button").length`) < 4 })
	b.tapControlUntilShown(p.Name, label("signin.own"))
	b.tapControlUntilShown(label("signin.own"), label("a11y.pin"))
	b.pressKeys(p.PIN + "\r")
}

func (b *browserTab) writeStrokeAndNote(h *testServer, token string) {
	b.t.Helper()
	const note = "Số liệu?"
	b.tapControlUntilShown(label("ink.write"), label("ink.read"))
	page := b.waitForControl(label("a11y.page", "1", ""))
	at := func(x, y float64) point { return point{page.x + page.w*x, page.y + page.h*y} }
	b.drag(10, [2]point{at(0.3, 0.3), at(0.6, 0.35)})
	b.waitFor("the stroke is saved", func() bool { return len(h.privateStrokes(token)) == 1 })

	b.tapControl(label("ink.note"))
	b.waitFor("the note editor is open", func() bool {
		b.waitFrames()
		b.tap(at(0.4, 0.5).x, at(0.4, 0.5).y)
		return b.waitUpToRetryInterval(func() bool { return eval[bool](b, `document.activeElement.id === "keyboard-lines"`) })
	})
	b.typeText(note)
	b.tapControlUntil(label("common.save"), func() bool { return len(h.privateStrokes(token)) == 2 })
	if got := h.privateStrokes(token)[1].Text; got != note {
		b.t.Errorf("note text: got %q, want %q", got, note)
	}
	b.saveScreenshot("tour-ink")
	b.tapControlUntilShown(label("ink.read"), label("ink.write"))
}

// castBallotByControlNames votes in favour. Then the chair announces the result, and the delegate closes it.
func (b *browserTab) castBallotByControlNames(h *testServer, vote meeting.VoteID) {
	b.t.Helper()
	b.tapControlUntilShown(label("vote.option.approve"), label("vote.send"))
	b.waitFrames()
	b.tapControlUntil(label("vote.send"), func() bool { return h.ballotCount(vote) == 1 })
	h.sendAsChair(meeting.CloseVote{Item: h.item, Vote: vote})
	find := func() meeting.Voting { v, _ := h.meetingState().Contents[h.item].FindVote(vote); return v }
	b.waitFor("the vote is tallied", func() bool { return find().State == meeting.Tallied })
	h.sendAsChair(meeting.AnnounceVote{Item: h.item, Vote: vote})
	if result := find().Result; result.For != 1 {
		b.t.Errorf("the result of the vote %q is %+v", vote, result)
	}
	b.waitFor("the result is announced", func() bool { return strings.HasPrefix(b.text("#announcements"), label("vote.result")) })
	b.tapControlUntilShown(label("vote.dismiss"), label("ink.write"))
}
