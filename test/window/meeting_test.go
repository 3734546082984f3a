package window

import (
	"context"
	"errors"
	"image"
	"path/filepath"

	"phonghop/test/harness"
)

// addedItemTitle is the title of the agenda item that the secretary adds after publishing the meeting.
const addedItemTitle = "Phuong an 2027"

// addItem adds an agenda item as the secretary.
func (c *scenario) addItem() (err error) {
	c.secretary, err = c.OpenWindow(c.ctx, harness.WindowSpec{Name: "secretary", Role: "secretary", Width: 1440, Height: 900})
	if err != nil {
		return err
	}

	s := c.secretary
	return runAll(
		c.openNextMeeting(s),
		c.tapButton(s, c.label("desk.add_item_short")),
		c.waitForText(s, c.label("desk.item_minutes")),
		c.typeText(s, addedItemTitle),
		func() error { return s.Tap(c.ctx, c.label("common.add"), "widget.Button") },
		c.waitForText(s, addedItemTitle),
		c.waitForText(c.delegate, "6/14"), // readers are not interrupted
	)
}

// openMeeting opens the sitting and the first item in the chair's window, and presents the item's document.
func (c *scenario) openMeeting() (err error) {
	c.chair, err = c.OpenWindow(c.ctx, harness.WindowSpec{Name: "chair", Role: "chair", Width: 1280, Height: 800})
	if err != nil {
		return err
	}

	w := c.chair
	return runAll(
		c.openNextMeeting(w),
		c.tap(w, c.label("chair.title")),
		c.press(w, c.label("chair.open_meeting")),
		c.press(w, c.label("attendance.open_anyway")),
		c.press(w, c.label("chair.start_item", "1")),
		c.waitForText(w, "1/14"),
		c.chooseFromMenu(w, "reader.presenting", "presenter.take"), // the item starts with its reporter
	)
}

// followPresenter makes a delegate follow the presenter, turn pages independently, and then follow the presenter again.
func (c *scenario) followPresenter() error {
	d, w := c.delegate, c.chair
	back := c.label("reader.back_to_presenter", "3")
	return runAll(
		c.tap(d, c.label("reader.back_to_presenter", "1")),
		c.waitUntilTextGone(d, c.label("reader.back_to_presenter", "1")),
		c.tap(w, c.label("reader.next")),
		c.waitForText(d, "2/14"),
		c.tap(w, c.label("reader.next")),
		c.waitForText(d, "3/14"),
		c.pressKeys(d, "Right", "Right"),
		c.waitForText(d, "5/14"),
		c.tap(d, back),
		c.waitForText(d, "3/14"),
		c.waitUntilTextGone(d, back),
	)
}

// Two separate lines that the tests draw on the page.
var (
	firstDrawnLine  = []image.Point{{250, 300}, {450, 320}, {600, 290}}
	secondDrawnLine = []image.Point{{250, 420}, {450, 440}, {600, 410}}
)

// countInkPixels counts the blue pixels around a line.
func countInkPixels(img *image.RGBA, linePoints []image.Point) int {
	n := 0
	for x := linePoints[0].X; x < linePoints[len(linePoints)-1].X; x++ {
		for y := linePoints[0].Y - 40; y < linePoints[0].Y+40; y++ {
			p := img.PixOffset(x, y)
			if r, b := int(img.Pix[p]), int(img.Pix[p+2]); b-r > 90 {
				n++
			}
		}
	}

	return n
}

// waitForLine waits until a drawn line is on screen.
func (c *scenario) waitForLine(w *harness.Window, linePoints []image.Point) func() error {
	return func() error {
		return c.WaitFor(c.ctx, w.Spec.Name+" shows the line", func(ctx context.Context) (found bool, err error) {
			if w.LastScreenshot, err = w.Screenshot(ctx); err != nil {
				return false, err
			}
			return countInkPixels(w.LastScreenshot, linePoints) > 300, nil
		})
	}
}

// annotate draws a private line, undoes it, and draws it again.
func (c *scenario) annotate() error {
	d := c.delegate
	return runAll(
		c.tap(d, c.label("reader.pen")),
		c.waitForText(d, c.label("ink.read")),
		func() (err error) {
			if d.LastScreenshot, err = d.Screenshot(c.ctx); err == nil && countInkPixels(d.LastScreenshot, firstDrawnLine) > 50 {
				err = errors.New("the page has ink before the first stroke")
			}
			return err
		},
		func() error { return d.Drag(c.ctx, firstDrawnLine...) },
		c.waitForLine(d, firstDrawnLine),
		c.tap(d, c.label("ink.undo")),
		func() error {
			return c.WaitFor(c.ctx, "the line is gone", func(ctx context.Context) (gone bool, err error) {
				if d.LastScreenshot, err = d.Screenshot(ctx); err != nil {
					return false, err
				}
				return countInkPixels(d.LastScreenshot, firstDrawnLine) < 50, nil
			})
		},
		func() error { return d.Drag(c.ctx, firstDrawnLine...) },
		c.waitForLine(d, firstDrawnLine),
	)
}

// addTextNote places a text note with one click and types immediately. No typed key may trigger a shortcut of the
// reader. A click outside the note ends the editing.
func (c *scenario) addTextNote() error {
	d := c.delegate
	text := "p? ghi chu"
	return runAll(
		c.tap(d, c.label("ink.note")),
		func() error { return d.Click(c.ctx, image.Pt(300, 560)) },
		c.waitForText(d, c.label("ink.note_text")),
		c.typeText(d, text),
		c.waitForText(d, text),
		func() error { return d.Click(c.ctx, image.Pt(60, 400)) },
		c.waitUntilTextGone(d, c.label("ink.note_text")),
		c.tap(d, c.label("ink.undo")),
		c.tap(d, c.label("reader.pen")),
	)
}

// killServerWhileDrawing kills the server while a delegate draws. After the restart, the stroke must reach the
// delegate's other device.
func (c *scenario) killServerWhileDrawing() error {
	d := c.delegate
	who, err := c.PersonFor(d.Spec)
	if err != nil {
		return err
	}

	spec := d.Spec
	spec.Name = "second-device"
	var other *harness.Window

	return runAll(
		func() error {
			c.Server.Kill()
			return nil
		},
		func() error { return d.Drag(c.ctx, secondDrawnLine...) },
		c.waitForLine(d, secondDrawnLine),
		c.waitForText(d, c.label("state.offline_short")),
		func() error { return c.RestartServer(c.ctx) },
		c.waitUntilTextGone(d, c.label("state.offline_short")),
		func() (err error) {
			at := c.API.Address.URL()
			other, err = c.OpenWindow(
				c.ctx,
				spec,
				"--server",
				at,
				"--as",
				who.ID,
				"--pin",
				who.PIN,
				"--data",
				filepath.Join(c.Dir, spec.Name),
			)

			return err
		},
		func() error { return c.press(other, c.label("attendance.i_am_here"))() },
		func() error { return c.waitUntilTextGone(other, c.label("attendance.i_am_here"))() },
		func() error { return other.PressButton(c.ctx, c.label("agenda.enter_presented")) },
		func() error { return c.tap(other, c.label("reader.pen"))() },
		func() error { return c.waitForLine(other, firstDrawnLine)() },
		func() error { return c.waitForLine(other, secondDrawnLine)() },
	)
}

// closeMeeting closes the meeting as the chair.
func (c *scenario) closeMeeting() error {
	w := c.chair
	return runAll(
		c.chooseFromMenu(w, "common.more", "chair.close_meeting"),
		c.waitForText(w, c.label("chair.close_ask")),
		c.press(w, c.label("chair.close_meeting")),
		c.waitUntilTextGone(w, c.label("chair.close_ask")),
	)
}
