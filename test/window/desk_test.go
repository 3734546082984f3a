package window

import (
	"context"
	"image"
	"os"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/test/harness"
)

// A secretary at a laptop goes through the tabs of a meeting, and then through the other places of the desk.
func TestEveryPlaceOfTheDeskOpens(t *testing.T) {
	t.Parallel()
	c := &scenario{Env: startServer(t), ctx: t.Context(), t: t, label: labelLookup(t)}

	s, err := c.OpenWindow(c.ctx, harness.WindowSpec{Name: "secretary", Role: "secretary", Width: 1366, Height: 768})
	if err != nil {
		t.Fatal(err)
	}

	c.secretary = s
	id, err := c.signInChair()
	if err != nil {
		t.Fatal(err)
	}

	send := func(command meeting.Command) func() error {
		return func() error { return c.API.SendCommand(c.ctx, id, command) }
	}

	visit := func(key, kind, wantKey string) step {
		return step{key, func() error {
			err := runAll(func() error { return s.Tap(c.ctx, c.label(key), kind) }, c.waitForText(s, c.label(wantKey)))
			if dir := os.Getenv("SCREENSHOT_DIR"); dir != "" {
				c.saveScreenshots(dir, wantKey)
			}
			return err
		}}
	}

	const tab, place = "widget.Tab", "pane.NavigationItem"
	c.run(
		visit("home.open_documents", "widget.Button", "desk.paste_agenda"),
		visit("desk.tab_invitation", tab, "desk.column_recipient"),
		step{"the sitting starts", send(meeting.OpenSitting{})},
		visit("desk.tab_proceedings", tab, "proceedings.who"),
		step{"the meeting ends", send(meeting.Close{})},
		visit("place.documents", tab, "official.kind.minutes"),
		step{"the page of the minutes is beside their text", func() error {
			return c.WaitFor(c.ctx, "the page is drawn", func(ctx context.Context) (bool, error) {
				img, err := s.Screenshot(ctx)
				return err == nil && hasPrintedPage(img, image.Rect(920, 120, 1340, 700)), err
			})
		}},
		visit("place.documents", tab, "issuer.issuer"),
		visit("desk.tab_dossier", tab, "export.step_archive"),
		visit("stats.title", place, "stats.by_poll"),
		visit("admin.title", place, "admin.connect"),
		visit("admin.people", "line", "units.staff"),
		visit("admin.log", "line", "audit.column.action"),
		visit("place.documents", place, "register.number"),
		visit("meetings.title", place, "desk.new_meeting"),
	)
}

// signInChair signs the chair in through the API, and returns the ID of the sample meeting.
func (c *scenario) signInChair() (meetingID string, err error) {
	who, err := c.PersonFor(harness.WindowSpec{Role: "chair"})
	if err == nil {
		err = c.API.SignIn(c.ctx, who)
	}
	if err != nil {
		return "", err
	}
	return c.API.PublishedMeeting(c.ctx)
}
