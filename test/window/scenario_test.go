package window

import (
	"context"
	"fmt"
	"image"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/test/harness"
)

// scenario is a running meeting with its windows.
type scenario struct {
	*harness.Env
	ctx                                    context.Context //nolint:containedctx // a scenario lives for one test
	t                                      *testing.T
	label                                  func(key string, values ...string) string
	delegate, chair, secretary             *harness.Window
	secondDelegate                         *harness.Window // a second delegate
	meetingTitle, itemTitle, documentTitle string          // titles as displayed
	isPersonalDevice                       bool            // the delegate's device is personal, not shared
}

// TestTypicalMeeting does what users do in every meeting, in the usual order. A step is complete when the affected
// users see it.
func TestTypicalMeeting(t *testing.T) {
	t.Parallel()
	c := &scenario{
		Env:           startServer(t),
		ctx:           t.Context(),
		t:             t,
		label:         labelLookup(t),
		meetingTitle:  "Phiên họp thường kỳ tháng 11 năm 2026",
		itemTitle:     "Báo cáo tình hình kinh tế",
		documentTitle: "14 trang",
	}

	c.run(
		step{"a delegate joins with a PIN", c.joinAsNewDevice},
		step{"a delegate reads", c.readDocument},
		step{"a delegate searches without accents", c.search},
		step{"a secretary adds an item", c.addItem},
		step{"the chair opens the meeting and starts an item", c.openMeeting},
		step{"a delegate follows, reads alone and follows again", c.followPresenter},
		step{"a delegate draws on a page", c.annotate},
		step{"a delegate writes a note", c.addTextNote},
		step{"strokes survive a server kill", c.killServerWhileDrawing},
		step{"the chair ends the item and closes the meeting", c.closeMeeting},
	)
}

// step is a named part of a scenario.
type step struct {
	name string
	do   func() error
}

// run runs the steps as subtests and stops at the first failure.
func (c *scenario) run(steps ...step) {
	for _, s := range steps {
		from := time.Now()
		ok := c.t.Run(s.name, func(t *testing.T) {
			if err := s.do(); err != nil {
				c.saveScreenshots(os.TempDir(), "failed")
				t.Fatal(err)
			}
		})
		if !ok {
			return
		}

		c.t.Logf("%s: %v", s.name, time.Since(from).Round(100*time.Millisecond))
	}
}

// saveScreenshots saves a screenshot of each window in a directory.
func (c *scenario) saveScreenshots(folder, step string) {
	for _, w := range []*harness.Window{c.delegate, c.secondDelegate, c.chair, c.secretary} {
		if w == nil {
			continue
		}
		var err error
		if w.LastScreenshot, err = w.Screenshot(context.Background()); err == nil {
			err = w.SaveScreenshot(folder, "-"+step)
		}
		c.t.Logf("screenshot of %s: %v", w.Spec.Name, err)
	}
}

// runAll calls the functions in order and stops at the first error.
func runAll(steps ...func() error) error {
	for i, do := range steps {
		if err := do(); err != nil {
			return fmt.Errorf("step %d: %w", i+1, err)
		}
	}
	return nil
}

// tap returns a step that taps a text.
func (c *scenario) tap(w *harness.Window, text string) func() error {
	return func() error { return w.Tap(c.ctx, text) }
}

// tapButton is like tap, but ignores headings and navigation entries with the same text.
func (c *scenario) tapButton(w *harness.Window, label string) func() error {
	return func() error { return w.Tap(c.ctx, label, "widget.Button") }
}

// chooseFromMenu returns a step that opens a menu and taps an entry. It takes translation keys.
func (c *scenario) chooseFromMenu(w *harness.Window, menuKey, entryKey string) func() error {
	return func() error {
		return runAll(
			func() error { return w.Tap(c.ctx, c.label(menuKey), "widget.IconButton") },
			func() error { return w.Tap(c.ctx, c.label(entryKey), "widget.Card") },
		)
	}
}

// openNextMeeting returns a step that goes from home to the page of the next meeting.
func (c *scenario) openNextMeeting(w *harness.Window) func() error {
	return c.tapButton(w, c.label("home.open_documents"))
}

// press returns a step that taps a button once, and waits until it is gone.
func (c *scenario) press(w *harness.Window, label string) func() error {
	return func() error { return w.PressLastButton(c.ctx, label) }
}

// waitForText returns a step that waits for a text.
func (c *scenario) waitForText(w *harness.Window, text string) func() error {
	return func() error {
		_, err := w.Find(c.ctx, text)
		return err
	}
}

func (c *scenario) waitUntilTextGone(w *harness.Window, text string) func() error {
	return func() error { return w.WaitUntilTextGone(c.ctx, text) }
}

func (c *scenario) pressKeys(w *harness.Window, names ...string) func() error {
	return func() error { return w.PressKeys(c.ctx, names...) }
}

func (c *scenario) typeText(w *harness.Window, text string) func() error {
	return func() error { return w.Type(c.ctx, text) }
}

// joinAsNewDevice starts a client that knows only the server's address, like a new tablet.
func (c *scenario) joinAsNewDevice() (err error) {
	spec := harness.WindowSpec{Name: "delegate", Role: "delegate", Width: 1180, Height: 820}
	who, err := c.PersonFor(spec)
	if err != nil {
		return err
	}

	c.delegate, err = c.OpenWindow(c.ctx, spec, "--server", c.API.Address.URL(), "--data", filepath.Join(c.Dir, spec.Name))
	if err != nil {
		return err
	}

	d := c.delegate
	return runAll(
		c.waitForText(d, c.API.FingerprintCode()),
		c.tap(d, c.label("join.fingerprint_same")),
		c.tap(d, who.Name),
		func() error {
			if !c.isPersonalDevice {
				return c.tap(d, c.label("signin.shared"))()
			}
			return c.tap(d, c.label("signin.own"))()
		},
		c.typeText(d, who.PIN),
		c.pressKeys(d, "Return"),
		c.waitForText(d, c.meetingTitle),
		c.waitForText(d, who.Name[strings.LastIndex(who.Name, " ")+1:]), // the rail shows the given name
	)
}

func (c *scenario) readDocument() error {
	d := c.delegate
	return runAll(
		c.openNextMeeting(d),
		c.tap(d, c.itemTitle),
		c.tap(d, c.documentTitle),
		c.waitForText(d, "1/14"),
		c.pressKeys(d, "Right"),
		c.waitForText(d, "2/14"),
		c.tap(d, c.label("reader.next")),
		c.waitForText(d, "3/14"),
		c.swipe(d), c.waitForText(d, "4/14"),
		c.pressKeys(d, "End"),
		c.waitForText(d, "14/14"),
		c.pressKeys(d, "Home"),
		c.waitForText(d, "1/14"),
	)
}

// swipe returns a step that swipes to the next page.
func (c *scenario) swipe(w *harness.Window) func() error {
	return func() error { return w.Drag(c.ctx, image.Pt(800, 400), image.Pt(300, 410)) }
}

func (c *scenario) search() error {
	d := c.delegate
	return runAll(
		c.tap(d, c.label("reader.find")),
		c.waitForText(d, c.label("search.title")),
		c.typeText(d, "dau tu cong"),
		c.waitForText(d, "ĐẦU TƯ CÔNG"),
		c.tap(d, "ĐẦU TƯ CÔNG"),
		c.waitForText(d, "6/14"),
		c.tap(d, c.label("search.end")),
		c.tap(d, c.label("common.close")),
		c.waitUntilTextGone(d, c.label("search.title")),
	)
}
