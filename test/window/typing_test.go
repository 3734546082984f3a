package window

import (
	"testing"

	"phonghop/test/harness"
	"phonghop/test/prereq"
)

// TestVietnameseInputMethods types titles with Telex through a real input method. It deletes a letter inside a word,
// and commits the last word by clicking a button.
func TestVietnameseInputMethods(t *testing.T) {
	prereq.SkipOrFailIfMissing(t, harness.CheckInputMethodTools())
	c := &scenario{
		Env:          startServer(t),
		ctx:          t.Context(),
		t:            t,
		label:        labelLookup(t),
		meetingTitle: "Phiên họp thường kỳ tháng 11 năm 2026",
	}

	for _, k := range []harness.InputMethod{harness.IBus, harness.Fcitx} {
		c.run(step{string(k), func() error { return c.typeTitlesWithInputMethod(k) }})
	}
}

func (c *scenario) typeTitlesWithInputMethod(k harness.InputMethod) (err error) {
	c.secretary, err = c.OpenWindow(c.ctx, harness.WindowSpec{Name: string(k), Role: "secretary", Width: 1440, Height: 900, InputMethod: k})
	if err != nil {
		return err
	}

	s := c.secretary
	defer func() { s.Client.Kill() }()

	add := func() error { return s.Tap(c.ctx, c.label("common.add"), "widget.Button") }
	// IBus handles keys asynchronously, so a click could overtake them. It shows the word being composed; Fcitx does not.
	waitForComposed := func(text string) func() error {
		if k != harness.IBus {
			return func() error { return nil }
		}
		return c.waitForText(s, text)
	}

	return runAll(
		c.openNextMeeting(s),
		c.tapButton(s, c.label("desk.add_item_short")),
		c.waitForText(s, c.label("desk.item_minutes")),
		c.typeText(s, "Uyr ban nhaan daam"),
		c.pressKeys(s, "BackSpace"),
		c.typeText(s, "n tirnh "+string(k)),
		waitForComposed("Ủy ban nhân dân tỉnh "+string(k)),
		add,
		c.waitForText(s, "Ủy ban nhân dân tỉnh "+string(k)),
		c.tapButton(s, c.label("desk.add_item_short")),
		c.waitForText(s, c.label("desk.item_minutes")),
		c.typeText(s, string(k)+" quoocs gia mowis"),
		waitForComposed(string(k)+" quốc gia mới"),
		add,
		c.waitForText(s, string(k)+" quốc gia mới"),
	)
}
