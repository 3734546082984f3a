package browser

import (
	"image"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/google/uuid"
	"github.com/gorilla/websocket"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/notes"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// privateStrokes returns a user's private strokes, as stored by the server.
func (srv *testServer) privateStrokes(token string) (strokes []ink.Stroke) {
	srv.t.Helper()
	d := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(keypin.New(keypin.Fingerprint{}))}

	ws, resp, err := d.DialContext(
		srv.t.Context(),
		strings.Replace(srv.url, "https:", "wss:", 1)+"/v1/socket",
		http.Header{"Authorization": {"Bearer " + token}},
	)
	if err != nil {
		srv.t.Fatal(err)
	}
	defer func() {
		_ = resp.Body.Close()
		_ = ws.Close()
	}()

	stream := "private_notes/" + srv.meetingID
	if err := ws.WriteJSON(protocol.Message{
		Type:            protocol.TypeHello,
		Version:         protocol.Version,
		ClientID:        uuid.NewString(),
		Program:         "test",
		StreamPositions: []protocol.Position{{Stream: stream}},
	}); err != nil {
		srv.t.Fatal(err)
	}

	for {
		var m protocol.Message
		if err := ws.ReadJSON(&m); err != nil {
			srv.t.Fatal(err)
		}
		if m.Type != protocol.TypeStream || m.Stream != stream {
			continue
		}

		s, err := notes.Restore(m.Snapshot)
		if err != nil {
			srv.t.Fatalf("%s %s: %v", m.Stream, m.Code, err)
		}

		for _, id := range s.LayerIDs() {
			strokes = append(strokes, s.Layer(id).StrokesOnPage(0)...)
		}

		return strokes
	}
}

// signInOverAPI signs a person in on a second device.
func (srv *testServer) signInOverAPI(p person) (token string) {
	srv.t.Helper()
	var s protocol.Session
	srv.call(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: p.ID, PIN: p.PIN, Device: protocol.Device{ID: "beside", Name: "test"}},
		&s,
	)

	return s.Token
}

// sendPenEvent sends a pen event with the given pressure.
func (b *browserTab) sendPenEvent(kind input.DispatchMouseEventType, at point, force float64) {
	b.t.Helper()
	p := input.DispatchMouseEventParams{
		Type:        kind,
		X:           at.x,
		Y:           at.y,
		Force:       force,
		Button:      input.MouseButtonLeft,
		Buttons:     1,
		ClickCount:  1,
		PointerType: input.DispatchMouseEventPointerTypePen,
	}
	if kind == input.DispatchMouseEventTypeMouseReleased {
		p.Buttons = 0
	}

	callCDP(b, input.DispatchMouseEvent, p)
}

// drawLine draws with a pen and increasing pressure.
func (b *browserTab) drawLine(from, to point, onStep func(step int)) {
	b.t.Helper()
	const steps = 12
	b.sendPenEvent(input.DispatchMouseEventTypeMousePressed, from, 0.1)

	for i := 1; i <= steps; i++ {
		part := float64(i) / steps
		b.sendPenEvent(
			input.DispatchMouseEventTypeMouseMoved,
			point{from.x + (to.x-from.x)*part, from.y + (to.y-from.y)*part},
			0.1+0.8*part,
		)
		if onStep != nil {
			onStep(i)
		}
		time.Sleep(16 * time.Millisecond)
	}

	b.sendPenEvent(input.DispatchMouseEventTypeMouseReleased, to, 0)
}

// sendPalmTouch sends large touches, like the side of a hand.
func (b *browserTab) sendPalmTouch(kind input.DispatchTouchEventType, at ...point) {
	b.t.Helper()
	points := []*input.TouchPoint{}
	for i, p := range at {
		id := float64(i)
		wide := 46.0
		high := 31.0
		points = append(points, &input.TouchPoint{X: p.x, Y: p.y, ID: &id, RadiusX: &wide, RadiusY: &high})
	}

	callCDP(b, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: points})
}

// countInkPixels counts the blue pixels in the page area.
func (b *browserTab) countInkPixels() (n int) {
	img := b.screenshot()
	size := img.Bounds().Size()
	for y := size.Y / 10; y < size.Y*85/100; y++ {
		for x := 0; x < size.X*3/4; x++ {
			if r, g, bl := colourAt(img, x, y); bl > 120 && bl >= r+64 && bl >= g+48 {
				n++
			}
		}
	}

	return n
}

// Only intended strokes are drawn: cancelled touches and a palm next to the pen leave none.
func TestWritingWithFingersAndPen(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.visit(h.proxyURL + "/")
	writer := h.personWithRole("delegate")
	b.signIn(writer)
	b.followPresenter(all, 1)
	b.waitUntilScreenIsStable()
	b.tapAndExpect(button("reader.pen"), button("ink.read"))
	token := h.signInOverAPI(writer)
	left := float64(b.width) * 0.15
	right := float64(b.width) * 0.5
	line := func(y float64) [2]point { return [2]point{{left, y}, {right, y + 20}} }

	has := func(what string, want int) {
		t.Helper()
		b.waitFor(what, func() bool { return len(h.privateStrokes(token)) >= want })
		if got := h.privateStrokes(token); len(got) != want {
			t.Fatalf("%s: %d strokes, want %d", what, len(got), want)
		}
	}

	b.drag(10, line(200))
	has("a finger stroke is saved", 1)
	b.waitUntilScreenIsStable()

	before := b.countInkPixels()
	if before == 0 {
		t.Error("the stroke is not visible")
	}

	b.dragAndCancel(line(260))
	b.waitUntilScreenIsStable()
	if after := b.countInkPixels(); after != before {
		t.Errorf("a cancelled stroke is visible: %d more pixels", after-before)
	}

	b.drag(10, line(320))
	has("a finger stroke after a cancelled one is saved", 2)

	b.drawWithPalmDown(line)
	has("the pen stroke is saved, and the palm is ignored", 3)
	b.sendPalmTouch(input.DispatchTouchEventTypeTouchStart, point{right, 600})

	for i := range 8 {
		b.sendPalmTouch(input.DispatchTouchEventTypeTouchMove, point{right - float64(i)*6, 600})
	}

	b.sendPalmTouch(input.DispatchTouchEventTypeTouchEnd)
	b.dragAndCancel(line(440))
	b.drawLine(line(500)[0], line(500)[1], nil)
	has("touches are ignored after pen input", 4)
	b.saveScreenshot("ink-pen")
	if n := h.meetingState().Contents[h.item].Shown.Page; n != 1 {
		t.Errorf("the presented page changed to %d", n)
	}

	b.writeNote(point{left, 600}, "Số liệu?")
	has("a tap outside saves the note", 5)
	if got := h.privateStrokes(token)[4].Text; got != "Số liệu?" {
		t.Errorf("note text: got %q", got)
	}

	b.drawLine(line(560)[0], line(560)[1], nil)
	has("a stroke with pressure is saved", 6)
	b.waitUntilScreenIsStable()
	b.saveScreenshot("ink-pressure")
	pressed := h.privateStrokes(token)[5]

	points, err := ink.Unpack(pressed.Ink)
	if err != nil || !ink.HasPressure(pressed.Ink) {
		t.Fatalf("%s without pressure: %v", pressed, err)
	}
	if first, last := points[0].Pressure, points[len(points)-1].Pressure; first > 0.4 || last < 0.6 {
		t.Errorf("pressure goes from %.2f to %.2f", first, last)
	}

	b.assertNoConsoleErrors()
}

// writeNote places a text note with the pen, types in it, and taps outside the dialog. The hidden HTML input element
// must close with the dialog, or it would cover a corner of the screen.
func (b *browserTab) writeNote(at point, text string) {
	b.t.Helper()
	b.selectButton(button("ink.note"))
	b.drawLine(at, at, nil)
	b.waitFor("the note editor is open", func() bool { return eval[bool](b, `document.activeElement.id === "keyboard-lines"`) })
	callCDP(b, input.InsertText, input.InsertTextParams{Text: text})
	b.waitFrames()
	b.saveScreenshot("ink-note")
	b.tap(20, float64(b.height)/2)
	b.waitFor("the hidden input is closed", func() bool { return eval[bool](b, `!document.querySelector("#keyboard-lines.open")`) })
	b.waitUntilScreenIsStable() // the dialog still takes touches while it closes
	b.selectButton(button("reader.pen"))
	b.saveScreenshot("ink-noted")
}

// drawWithPalmDown draws with a pen while simulating a palm on the screen. The palm touches the screen twice and moves,
// and then the system cancels its touch.
func (b *browserTab) drawWithPalmDown(line func(float64) [2]point) {
	b.t.Helper()
	at := point{float64(b.width) * 0.55, 480}
	b.drawLine(line(380)[0], line(380)[1], func(step int) {
		switch {
		case step == 2:
			b.sendPalmTouch(input.DispatchTouchEventTypeTouchStart, at)
		case step == 4:
			b.sendPalmTouch(input.DispatchTouchEventTypeTouchStart, at, point{at.x + 40, at.y + 60})
		case step > 4 && step < 9:
			b.sendPalmTouch(
				input.DispatchTouchEventTypeTouchMove,
				point{at.x - float64(step)*5, at.y},
				point{at.x + 40 - float64(step)*5, at.y + 60},
			)
		case step == 9:
			b.sendPalmTouch(input.DispatchTouchEventTypeTouchCancel)
		}
	})
}

// The browser draws a stroke until the pen lifts, and Fyne afterwards. The user must not notice that.
func TestStrokeKeepsItsLookWhenThePenLifts(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), landscapeTablet)
	b.addInitScript(workCounterScript)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)
	b.drawLine(point{1000, 100}, point{1010, 100}, nil) // the first stroke changes the toolbar

	for i, tool := range []string{"reader.pen", "reader.highlighter"} {
		const points = 240
		top := 110 + 300*float64(1-i) // the highlighter begins outside the text, to which it would snap
		if i > 0 {
			b.selectButton(button(tool))
		}

		b.waitUntilScreenIsStable()
		b.waitUntilIdle()
		clean := b.screenshot()
		eval[int](b, `resetWork()`)
		b.write(points, top)
		b.waitUntilScreenIsStable()
		live := b.screenshot()
		work := eval[workCounts](b, `work`)
		b.saveScreenshot("live-" + tool)
		b.sendPenEvent(input.DispatchMouseEventTypeMouseReleased, b.handwritingPoint(points, top), 0)
		b.waitFor("the browser's canvas is hidden", func() bool { return !b.isVisible("#live-strokes canvas") })
		b.waitUntilScreenIsStable()
		saved := b.screenshot()
		b.saveScreenshot("saved-" + tool)
		area := image.Rect(0, int((top-45)*b.scale), int(float64(b.width)*0.7*b.scale), int((top+90)*b.scale))
		inked := countChangedPixels(clean, saved, area, 48)
		moved := countChangedPixels(live, saved, area, 112)
		t.Logf("%s: %d of %d pixels change at the lift; %d frames of Fyne", tool, moved, inked, work.Frames)
		if inked < 5000 || moved > inked/100 || work.Frames > 6 {
			t.Errorf("%s: the stroke changes at the lift, or is not drawn by the browser", tool)
		}
	}

	b.write(20, 600)
	h.openVote("v", []person{h.personWithRole("delegate")})
	b.waitFor("the ballot ends the stroke", func() bool { return !b.isVisible("#live-strokes canvas") })
	b.assertNoConsoleErrors()
}

// countChangedPixels counts the pixels in which a channel differs by more than limit.
func countChangedPixels(a, b image.Image, area image.Rectangle, limit int) (n int) {
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			r1, g1, b1 := colourAt(a, x, y)
			r2, g2, b2 := colourAt(b, x, y)
			if max(r1-r2, r2-r1, g1-g2, g2-g1, b1-b2, b2-b1) > limit {
				n++
			}
		}
	}

	return n
}
