package browser

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/test/harness"
)

// penTap taps with a pen that drifts to another point.
func (b *browserTab) penTap(from, to point) {
	b.t.Helper()
	b.sendPenEvent(input.DispatchMouseEventTypeMousePressed, from, 0.4)
	for _, at := range linePoints(from, to, 3)[1:] {
		time.Sleep(harness.TapDuration / 3)
		b.sendPenEvent(input.DispatchMouseEventTypeMouseMoved, at, 0.4)
	}
	b.sendPenEvent(input.DispatchMouseEventTypeMouseReleased, to, 0)
}

// Signing in proves that each tap on the PIN pad counted exactly once. The taps begin in a corner of their key, so
// most of them end outside it.
func TestTapsThatDriftPressTheKeyThatTheyTouched(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	drifts := []point{{3, 0}, {-16, 0}, {0, -16}, {-11, -11}, {16, 16}, {-6, 9}}
	for name, tap := range map[string]func(b *browserTab, from, to point){
		"finger":      func(b *browserTab, from, to point) { b.touchPath(40*time.Millisecond, linePoints(from, to, 3)...) },
		"slow finger": func(b *browserTab, from, to point) { b.touchPath(250*time.Millisecond, linePoints(from, to, 3)...) },
		"pen":         (*browserTab).penTap,
		"pen after a hand that touched with a small part first": func(b *browserTab, from, to point) {
			b.sendPenEvent(input.DispatchMouseEventTypeMouseMoved, from, 0)
			callCDP(b, input.DispatchTouchEvent, input.DispatchTouchEventParams{
				Type:        input.DispatchTouchEventTypeTouchStart,
				TouchPoints: []*input.TouchPoint{{X: from.x, Y: from.y, ID: new(0.0), RadiusX: new(15.0), RadiusY: new(15.0)}},
			})
			b.sendPalmTouch(input.DispatchTouchEventTypeTouchMove, point{from.x + 2, from.y + 2})
			b.sendPalmTouch(input.DispatchTouchEventTypeTouchEnd)
			b.penTap(from, to)
		},
		"pen beside a resting hand": func(b *browserTab, from, to point) {
			b.sendPalmTouch(input.DispatchTouchEventTypeTouchStart, point{float64(b.width) - 30, from.y + 90})
			b.penTap(from, to)
			b.sendPalmTouch(input.DispatchTouchEventTypeTouchEnd)
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newTab(t, startBrowser(t, h), portraitTablet.lowDPI())
			p := h.personWithRole("delegate")
			b.visit(h.proxyURL + "/")
			b.choosePerson(p)

			keys := map[rune]rect{}
			for _, digit := range p.PIN {
				keys[digit] = b.waitForControl(control{"button", string(digit)})
			}

			for i, digit := range p.PIN {
				from := point{keys[digit].x + 6, keys[digit].y + 6}
				by := drifts[i%len(drifts)]
				tap(b, from, point{from.x + by.x, from.y + by.y})
			}

			b.tapAndWait(button("pin.enter"), func() bool { return !b.hasControl(textBox("a11y.pin")) })
			b.assertNoConsoleErrors()
		})
	}
}

func (b *browserTab) hasKeyboard() bool {
	b.t.Helper()
	return eval[bool](b, `document.activeElement.matches("#keyboard.open, #keyboard-lines.open")`)
}

// dragUp drags a control upwards, and waits until it has scrolled along.
func (b *browserTab) dragUp(c control) {
	b.t.Helper()
	const distance = 40
	at := b.waitForControl(c)
	from := point{at.x + at.w/3, at.y + at.h/2}

	path := linePoints(from, point{from.x + 4, from.y - distance}, 8)
	for range 6 { // the finger rests, so the list does not glide on
		path = append(path, path[len(path)-1])
	}

	b.touchPath(30*time.Millisecond, path...)
	b.waitFor("the drag on "+c.name+" scrolls", func() bool {
		now, ok := b.findControl(c)
		return ok && now.y <= at.y-distance+2
	})
}

func TestDragThatStartsOnAControlScrolls(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	b.visit(h.proxyURL + "/")
	b.dragUp(control{"button", h.personWithRole("delegate").Name})

	b.signIn(h.personWithRole("secretary"))
	b.tapAndExpect(button("home.open_documents"), button("desk.title"))
	loads := b.countPageLoads()
	b.tapAndWait(button("desk.title"), func() bool { return loads.Load() > 0 })
	b.waitForClient()
	field := textBox("desk.kind")
	b.tapAndExpect(button("common.more_actions"), button("desk.edit_details"))
	b.tapAndExpect(button("desk.edit_details"), field)

	callCDP(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
		Width:             b.width,
		Height:            620,
		DeviceScaleFactor: b.scale,
		Mobile:            true,
	})

	eval[int](b, `(document.activeElement.blur(), 0)`)
	b.dragUp(field)
	if b.hasKeyboard() {
		t.Errorf("scrolling opened the keyboard for %q", eval[string](b, `document.activeElement.ariaLabel`))
	}

	b.tapAndWait(field, b.hasKeyboard)
	b.dragUp(field) // now an HTML input covers it

	callCDP(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
		Width:             b.width,
		Height:            400,
		DeviceScaleFactor: b.scale,
		Mobile:            true,
	})

	inputMiddle := func() float64 {
		return eval[float64](b, `(r => r.y + r.height / 2)(document.getElementById("keyboard").getBoundingClientRect())`)
	}
	b.waitUntilScreenIsStable()
	b.tapAndWait(field, b.hasKeyboard)

	const headerHeight = 56
	for i := 0; i < 10 && inputMiddle() > headerHeight; i++ {
		y := inputMiddle() + 20 // a finger that lifts beside the field would end the input
		b.touchPath(
			30*time.Millisecond,
			append(linePoints(point{100, y}, point{100, y - 40}, 8), slices.Repeat([]point{{100, y - 40}}, 6)...)...,
		)
		b.waitUntilScreenIsStable()
	}

	b.saveScreenshot("field-behind-the-header")
	if y := inputMiddle(); y < 0 || y > headerHeight || !b.hasKeyboard() {
		t.Fatalf("the focused field is not behind the header: its middle is at %.0f", y)
	} else if eval[bool](b, fmt.Sprintf(`document.elementFromPoint(100, %f) === document.activeElement`, y-1)) {
		t.Error("the HTML input covers the header")
	}

	b.assertNoConsoleErrors()
}

// press puts a finger on a control and leaves it there.
func (b *browserTab) press(c control) {
	b.t.Helper()
	at := b.waitForControl(c)
	b.touch(input.DispatchTouchEventTypeTouchStart, point{at.x + at.w/2, at.y + at.h/2})
}

func TestSlowTapSurvivesAnUpdateOfTheScreen(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	h.markAllPresent()
	b.waitForControl(button("agenda.enter_presented"))
	b.waitUntilCheckedIn()
	b.press(button("agenda.enter_presented"))
	h.presentPage(7)
	time.Sleep(800 * time.Millisecond) // the new page number would rebuild the button
	b.touch(input.DispatchTouchEventTypeTouchEnd)
	b.waitForPage(h.renderReferencePages(), 7)
}

func TestRestingFingerTapsNothingThatTheBallotCoversOrReplaces(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	delegate := h.personWithRole("delegate")
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.visit(h.proxyURL + "/")
	b.signIn(delegate)
	b.press(button("floor.ask_short"))
	h.openVote("first", []person{delegate})
	b.waitForControl(button("vote.option.approve"))
	b.touch(input.DispatchTouchEventTypeTouchEnd)
	b.tapAndExpect(button("vote.option.approve"), button("vote.send"))
	time.Sleep(harness.ButtonGuardDelay)
	b.press(button("vote.send"))

	plan := h.newTestVotePlan([]person{delegate}) // an empty choice is a valid ballot in the next vote
	plan.Poll.Method = poll.ChooseMany
	plan.Poll.MaxChoices = 1
	plan.Poll.Options = []poll.Option{{Label: "Phương án 1"}}
	plan.Poll.Rule = plan.Poll.Rule.AdaptToMethod(poll.ChooseMany, 1)
	h.sendAsChair(meeting.CancelVote{Item: h.item, Vote: "first", Reason: "Nhầm nội dung"},
		meeting.PrepareVote{Item: h.item, Vote: "second", Plan: plan}, meeting.OpenVote{Item: h.item, Vote: "second"})
	b.waitForControl(button("vote.go_on"))
	b.touch(input.DispatchTouchEventTypeTouchEnd)
	b.waitStableThreeSeconds()
	if n := h.ballotCount("second"); n != 0 {
		t.Errorf("%d ballots were cast", n)
	}

	if h.meetingState().Contents[h.item].Floor.QueuePosition(meeting.PersonID(delegate.ID)) > 0 {
		t.Error("the covered button asked for the floor")
	}

	b.assertNoConsoleErrors()
}

// slowFramesScript delays each animation frame by window.frameDelay milliseconds.
const slowFramesScript = `(() => {
	const request = requestAnimationFrame.bind(window);
	window.requestAnimationFrame = f => window.frameDelay ? setTimeout(() => request(f), window.frameDelay) : request(f);
})()`

func TestTextFieldKeepsTheKeyboardWhileFramesAreSlow(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.addInitScript(slowFramesScript)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(h.renderReferencePages(), 1)

	find := b.waitForControl(button("reader.find"))
	eval[int](b, `window.frameDelay = 1500`)
	b.tap(find.x+find.w/2, find.y+find.h/2) // the new field has the focus long before it is painted
	b.waitFor("the field has the keyboard", b.hasKeyboard)
	time.Sleep(2 * time.Second)
	if !b.hasKeyboard() {
		t.Fatal("the field lost the keyboard")
	}

	box := eval[[]float64](b, `(r => [r.x + r.width / 2, r.y + r.height / 2])(document.activeElement.getBoundingClientRect())`)
	eval[int](b, `(document.activeElement.blur(), 0)`) // as when the user hides the keyboard
	b.tap(box[0], box[1])
	b.waitFor("a tap brings the keyboard back", b.hasKeyboard)
	b.assertNoConsoleErrors()
}
