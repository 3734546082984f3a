package browser

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// penUser is a member with a tablet in landscape, who follows the presenter and never chooses a tool.
type penUser struct {
	*browserTab
	server *testServer
	pages  referencePages
	token  string
}

func TestReadingWithAPen(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	member := h.personWithRole("delegate")
	u := penUser{newTab(t, startBrowser(t, h), landscapeTablet.lowDPI()), h, h.renderReferencePages(), h.signInOverAPI(member)}
	u.visit(h.proxyURL + "/")
	u.signIn(member)
	h.presentPage(2)
	u.followPresenter(u.pages, 2)

	u.checkUnderliningDoesNotTurn()
	u.checkWritingPausesFollowing()
	u.checkChairsCallWaitsForTheStroke()
	u.checkUndoReturnsToItsPage()
	u.checkFingerTapsBesideAHandThatGrew()
	u.checkScrollingNeverTurns()
	u.checkStrokeOnTheOtherVisiblePageIsKept()
	u.assertNoConsoleErrors()
}

// underline draws a level line at y while the hand rests and slides on the page, and checks what the server stores.
// midway may be nil.
func (u penUser) underline(y float64, wantPage int, midway func()) {
	u.t.Helper()
	count := len(u.server.privateStrokes(u.token))
	palm := point{700, 560}
	u.sendPalmTouch(input.DispatchTouchEventTypeTouchStart, palm)
	u.sendPalmTouch(input.DispatchTouchEventTypeTouchMove, point{palm.x, palm.y - 30})

	u.drawLine(point{150, y}, point{550, y}, func(step int) {
		u.sendPalmTouch(input.DispatchTouchEventTypeTouchMove, point{palm.x + float64(step)*9, palm.y})
		if step == 6 && midway != nil {
			u.waitFrames()
			midway()
		}
	})

	u.sendPalmTouch(input.DispatchTouchEventTypeTouchEnd)
	u.waitFor("the stroke is saved", func() bool { return len(u.server.privateStrokes(u.token)) > count })
	all := u.server.privateStrokes(u.token)[count:]
	s := all[0]

	b := all[0].Bounds()
	if len(all) != 1 || s.Page != wantPage || b.MaxY-b.MinY > 4 || b.MaxX-b.MinX < 200 || !ink.HasPressure(s.Ink) {
		u.t.Fatalf("got %v at %v, want one whole level line with pressure on page %d", all, b, wantPage)
	}
}

// scroll drags a finger upwards, and rests before lifting it.
func (u penUser) scroll(distance float64) {
	time.Sleep(500 * time.Millisecond) // a touch just after the pen is a palm
	path := linePoints(point{300, 620}, point{310, 620 - distance}, 12)
	u.touchPath(40*time.Millisecond, append(path, slices.Repeat(path[len(path)-1:], 4)...)...)
	u.waitUntilScreenIsStable()
}

func (u penUser) checkUnderliningDoesNotTurn() {
	before := u.waitForPage(u.pages, 2)
	u.underline(200, 2, nil)
	next := u.waitForControl(button("reader.next"))
	u.sendPalmTouch(input.DispatchTouchEventTypeTouchStart, point{next.x + next.w/2, next.y + next.h/2})
	u.sendPalmTouch(input.DispatchTouchEventTypeTouchEnd)
	u.waitUntilScreenIsStable()
	if after := u.waitForPage(u.pages, 2); math.Abs(after.y-before.y) > 1 || after.w != before.w {
		u.t.Errorf("the page moved from %v to %v", before, after)
	}

	back := button("reader.follow_again")
	u.tapAndWait(back, func() bool { return !u.hasControl(back) })
}

func (u penUser) checkWritingPausesFollowing() {
	back := button("reader.back_to_presenter", "3")
	u.underline(250, 2, func() {
		u.server.presentPage(3)
		u.waitForControl(back)
	})
	u.underline(300, 2, nil)
	u.saveScreenshot("pen-paused")
	u.tapAndExpect(back, pageRegion(3))
}

func (u penUser) checkChairsCallWaitsForTheStroke() {
	u.underline(200, 3, func() {
		u.server.sendAsChair(meeting.RecallFollowers{Item: u.server.item})
		u.server.presentPage(4)
		u.waitForControl(button("reader.back_to_presenter", "4"))
	})
	u.waitForControl(pageRegion(4))
}

func (u penUser) checkUndoReturnsToItsPage() {
	u.tapAndExpect(button("ink.undo"), pageRegion(3), button("ink.redo"))
	u.waitFor("the stroke is erased", func() bool { return len(u.server.privateStrokes(u.token)) == 3 })
}

// The hand touches the page with a small part first. The finger must not be taken for the second one of a pinch.
func (u penUser) checkFingerTapsBesideAHandThatGrew() {
	page := u.waitForPage(u.pages, 3)
	redo := u.waitForControl(button("ink.redo"))
	time.Sleep(500 * time.Millisecond) // a touch just after the pen is a palm at once

	// In the margin, because on a busy machine the first touch lasts long enough to select a word, which moves the toast.
	hand := &input.TouchPoint{X: page.x + page.w/25, Y: 620, ID: new(0.0), RadiusX: new(10.0), RadiusY: new(10.0)}
	finger := &input.TouchPoint{X: redo.x + redo.w/2, Y: redo.y + redo.h/2, ID: new(1.0), RadiusX: new(10.0), RadiusY: new(10.0)}
	touch := func(kind input.DispatchTouchEventType, points ...*input.TouchPoint) {
		callCDP(u.browserTab, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: points})
		u.waitFrames()
	}
	touch(input.DispatchTouchEventTypeTouchStart, hand)
	hand.X += 2
	hand.RadiusX = new(46.0)
	hand.RadiusY = new(46.0)
	touch(input.DispatchTouchEventTypeTouchMove, hand)
	touch(input.DispatchTouchEventTypeTouchStart, hand, finger)
	touch(input.DispatchTouchEventTypeTouchEnd, finger)
	u.waitFor("the finger restores the stroke", func() bool { return len(u.server.privateStrokes(u.token)) == 4 })
	touch(input.DispatchTouchEventTypeTouchEnd, hand)
	u.tapAndWait(button("ink.undo"), func() bool { return len(u.server.privateStrokes(u.token)) == 3 })
}

func (u penUser) checkScrollingNeverTurns() {
	u.scroll(400)
	u.scroll(500) // reaches the end of the page
	if !u.hasControl(pageRegion(3)) {
		u.t.Fatal("a drag that scrolled has turned the page")
	}
	u.scroll(200)
	u.waitForControl(pageRegion(4))
}

func (u penUser) checkStrokeOnTheOtherVisiblePageIsKept() {
	u.tapAndExpect(button("common.more"), button("reader.text"))
	u.pressButton(label("reader.display"))
	u.tapControl(button("reader.layout_rolling"))
	u.tapAndWait(button("common.close"), func() bool { return !u.hasControl(button("common.close")) })

	page := u.waitForPage(u.pages, 4)
	for range 2 {
		u.scroll((page.y + page.h - 480) / 2)
	}

	if !u.hasControl(pageRegion(4)) {
		u.t.Fatal("page 4 is no longer the current one")
	}

	u.underline(600, 5, nil)
	u.saveScreenshot("pen-continuous")
}
