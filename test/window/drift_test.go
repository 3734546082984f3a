package window

import (
	"context"
	"fmt"
	"image"
	"testing"

	"phonghop/test/harness"
)

// A desktop gets a touch screen's touches as presses of the mouse, so both drivers get the same input here.
func TestDragThatStartsOnAControlScrolls(t *testing.T) {
	t.Parallel()
	if err := sharedFixtures.BuildMobileClient(); err != nil {
		t.Fatal(err)
	}

	for name, mobile := range map[string]bool{"desktop": false, "mobile": true} {
		t.Run(name, func(t *testing.T) {
			c := &scenario{Env: startServer(t), ctx: t.Context(), t: t, label: labelLookup(t)}
			spec := harness.WindowSpec{Name: "secretary", Role: "secretary", Width: 900, Height: 520, Mobile: mobile}
			if !mobile {
				spec.Height = 380 // the form must not fit at the mouse density either
			}

			w, err := c.OpenWindow(c.ctx, spec)
			if err == nil && mobile {
				err = w.Resize(c.ctx, spec.Width, spec.Height)
			}
			if err != nil {
				t.Fatal(err)
			}

			c.secretary = w
			place := c.label("desk.place")
			c.run(
				step{"a drag on a button scrolls", c.dragUp(w, c.label("home.open_documents"), "widget.Button")},
				step{"a drag on a text field scrolls", func() error {
					return runAll(c.openNextMeeting(w), c.chooseFromMenu(w, "common.more_actions", "schedule.move"),
						c.dragUp(w, place, "input.TextField"))
				}},
				step{"a tap focuses the field", func() error {
					return runAll(func() error { return w.Tap(c.ctx, place, "input.TextField") }, c.waitForFocus(w, place))
				}},
			)
		})
	}
}

// dragUp returns a step that drags an element upwards, and waits until it has scrolled along.
func (c *scenario) dragUp(w *harness.Window, text, kind string) func() error {
	const distance = 40
	return func() error {
		before, err := w.Find(c.ctx, text, kind)
		if err != nil {
			return err
		}

		to := before.Centre().Add(image.Pt(4, -distance))
		if err := w.Drag(c.ctx, before.Centre(), to.Add(image.Pt(0, 8)), to); err != nil { // it ends slowly, so nothing glides on
			return err
		}

		after, err := w.Find(c.ctx, text, kind)
		if moved := before.Y - after.Y; err == nil && (moved < distance-2 || moved > distance+2) {
			err = fmt.Errorf("%q moved by %d px, want %d", text, moved, distance)
		}

		return err
	}
}

func (c *scenario) waitForFocus(w *harness.Window, text string) func() error {
	return func() error {
		return c.WaitFor(c.ctx, text+" has the focus", func(ctx context.Context) (bool, error) {
			field, err := w.Find(ctx, text, "input.TextField")
			return field.Focused, err
		})
	}
}
