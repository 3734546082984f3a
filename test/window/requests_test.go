package window

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/test/harness"
)

// In this test, a delegate makes a service request, and a secretary handles it and takes notes. The server is killed
// during both steps.
func TestRequestAndMinutesSurviveServerKill(t *testing.T) {
	t.Parallel()
	c := &scenario{Env: startServer(t), ctx: t.Context(), t: t, label: labelLookup(t)}
	c.run(
		step{"the chair opens the meeting", func() (err error) {
			id, err := c.signInChair()
			if err != nil {
				return err
			}
			if err := c.API.SendCommand(c.ctx, id, meeting.OpenSitting{}); err != nil {
				return err
			}

			c.secretary, err = c.OpenWindow(c.ctx, harness.WindowSpec{Name: "secretary", Role: "secretary", Width: 1440, Height: 900})
			if err != nil {
				return err
			}

			c.delegate, err = c.OpenWindow(c.ctx, harness.WindowSpec{Name: "delegate", Role: "delegate", Width: 1180, Height: 820})
			return err
		}},
		step{"a delegate makes a request, and the secretary sees it", func() error {
			d, s := c.delegate, c.secretary
			return runAll(
				c.chooseFromMenu(d, "common.more_actions", "service.title"),
				c.tap(d, c.label("service.kind.water")),
				c.waitForText(d, c.label("service.state.called")),
				func() error {
					c.Server.Kill()
					return nil
				},
				c.tap(d, c.label("service.kind.pen")),
				func() error { return c.RestartServer(c.ctx) },
				c.chooseFromMenu(s, "common.more_actions", "service.title"),
				c.waitForText(s, c.label("service.kind.pen")),
				c.tap(s, c.label("service.seen")),
				c.waitForText(d, c.label("service.state.seen")),
			)
		}},
		step{"the secretary takes notes", func() error {
			s := c.secretary
			return runAll(
				c.tap(s, c.label("common.back")),
				c.tap(s, c.label("desk.tab_proceedings")),
				c.waitForText(s, c.label("proceedings.who")),
				c.typeText(s, "De nghi bo sung so lieu"),
				c.pressKeys(s, "Return"),
				c.waitForText(s, "De nghi bo sung so lieu"),
				func() error {
					c.Server.Kill()
					return nil
				},
				c.typeText(s, "Ghi khi mat mang"),
				c.pressKeys(s, "Return"),
				func() error { return c.RestartServer(c.ctx) },
				c.waitForText(s, "Ghi khi mat mang"),
			)
		}},
	)
}
