package window

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"phonghop/test/harness"
)

// The client handles the second click long after the button's dead time has ended.
func TestDoubleClickOnAStalledClientOnlyStartsTheItem(t *testing.T) {
	t.Parallel()
	c := &scenario{Env: startServer(t), ctx: t.Context(), t: t, label: labelLookup(t)}
	spec := harness.WindowSpec{Name: "chair", Role: "chair", Width: 1280, Height: 800}

	chair, err := c.PersonFor(spec)
	if err == nil {
		err = c.API.SignIn(c.ctx, chair)
	}
	if err != nil {
		t.Fatal(err)
	}

	meetingID, err := c.API.PublishedMeeting(c.ctx)
	if err != nil {
		t.Fatal(err)
	}

	w, err := c.OpenWindow(c.ctx, spec)
	if err != nil {
		t.Fatal(err)
	}

	c.chair = w

	openSitting := func() error {
		return runAll(c.openNextMeeting(w), c.tap(w, c.label("chair.title")),
			c.press(w, c.label("chair.open_meeting")), c.press(w, c.label("attendance.open_anyway")))
	}

	doubleClick := func() error {
		start, err := w.Find(c.ctx, c.label("chair.start_item", "1"), "widget.Button")
		if err != nil {
			return err
		}
		time.Sleep(harness.ButtonGuardDelay)
		return w.DoubleClickWhileStalling(c.ctx, start.Centre(), 3*time.Second)
	}

	checkItem := func() error {
		if _, err := w.Find(c.ctx, "1/14"); err != nil { // the window answers after it has handled both clicks
			return err
		}

		elements, err := w.Elements(c.ctx)
		for _, e := range elements {
			if e.Kind == "widget.Dialog" {
				err = errors.Join(err, fmt.Errorf("the second click asks %q", e.Text))
			}
		}

		return errors.Join(err, c.WaitFor(c.ctx, "the first item runs", func(ctx context.Context) (bool, error) {
			state, err := c.API.MeetingState(ctx, meetingID)
			return err == nil && state.Current == state.Agenda[0], err
		}))
	}

	c.run(
		step{"the chair opens the sitting", openSitting},
		step{"the chair double-clicks", doubleClick},
		step{"the item has started and not ended", checkItem},
	)
}
