package a11y_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// show mirrors a window with the content that build returns. redraw builds the content again, as screens do.
func show(t *testing.T, build func() fyne.CanvasObject) (r *uitest.ScreenReader, c fyne.Canvas, redraw func()) {
	uitest.App(theme.Options{})
	root := container.NewStack(build())
	w := test.NewTempWindow(t, root)
	w.Resize(fyne.NewSize(600, 400))
	r = uitest.NewScreenReader(t, w.Canvas(), nil)

	return r, w.Canvas(), func() {
		root.Objects = []fyne.CanvasObject{build()}
		root.Refresh()
		r.Update()
	}
}

func button(label string, onTapped func()) *widget.Button {
	return widget.NewButton(label, widget.ButtonTinted, onTapped)
}

func assertFocus(t *testing.T, r *uitest.ScreenReader, want string) {
	t.Helper()
	if got := r.Focused(); got != want {
		t.Errorf("the focus is on %q, want %q", got, want)
	}
}

func TestRolesNamesAndStatesInReadingOrder(t *testing.T) {
	r, _, _ := show(t, func() fyne.CanvasObject {
		hidden := button("Hidden", nil)
		disabled := button("Disabled", nil)
		hidden.Hide()
		disabled.Disable()

		card := widget.CardData{
			Badge:    widget.Badge{Text: "2"},
			Title:    "Item",
			Subtitle: "Reporter",
			Chips:    []*widget.Chip{widget.NewChip("Running", widget.ChipAccent)},
		}

		middle := widget.NewScroll(widget.Column(
			0,
			hidden,
			disabled,
			widget.NewCard(card, func() {}),
			widget.NewCard(widget.CardData{Badge: widget.Badge{Text: "NA"}, Title: "Name"}, nil),
			input.NewChoice([]string{"Light", "Dark"}, 1, nil),
			widget.NewIconButton(icons.Pencil, "Write", nil).IconOnly(),
			widget.NewIconButton(icons.X, "", nil),
			widget.NewChip("Offline", widget.ChipOffline).IconOnly(),
		))

		return widget.NewTopMiddleBottomLayout(
			widget.NewText("Top", widget.StyleHeading),
			middle,
			widget.NewText("Bottom", widget.StyleBody),
		)
	})

	want := []string{
		"heading Title",
		"heading Top",
		"button Disabled",
		"button 2. Item, Reporter, Running",
		"text Name",
		"button Light",
		"button Dark",
		"button Write",
		"button " + i18n.T("common.close"),
		"text Offline",
		"text Bottom",
	}
	if got := r.Lines(); !slices.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}

	if !r.Find("button Disabled").Disabled || r.Find("button Light").Pressed != "false" || r.Find("button Dark").Pressed != "true" {
		t.Error("a state is missing")
	}
}

func TestSecretsAreMasked(t *testing.T) {
	r, _, _ := show(t, func() fyne.CanvasObject {
		password := input.NewPasswordField("Password", "")
		pad := input.NewPINPad(nil)
		password.SetText("hunter2")
		for _, digit := range "97531864" {
			pad.TypedRune(digit)
		}
		return widget.Column(0, password, pad)
	})

	data, err := json.Marshal(r.Tree)
	if err != nil || strings.Contains(string(data), "hunter2") || strings.Contains(string(data), "97531864") {
		t.Errorf("%s, %v", data, err)
	}
	if got := r.Find("password Password").Value + " " + r.Find("keypad").Value; got != "••••••• ••••••••" {
		t.Errorf("the values are %q", got)
	}
}

func TestFocusSurvivesRebuilding(t *testing.T) {
	label := "Ask"
	presses := 0
	r, c, redraw := show(t, func() fyne.CanvasObject {
		if label == "" {
			return widget.Column(0, button("First", nil), widget.NewText("Done", widget.StyleBody), button("Last", nil))
		}
		return widget.Column(0, button("First", nil), button(label, func() { presses++ }), button("Last", nil))
	})

	r.MoveTo("button Ask")
	id := r.Find("button Ask").ID
	old := c.Focused()
	redraw()
	if r.Find("button Ask").ID != id || c.Focused() == old || c.Focused() == nil {
		t.Error("the rebuilt button has another ID, or does not have the canvas's focus")
	}

	label = "Turn 1"
	redraw()
	assertFocus(t, r, "button Turn 1")
	id = r.Find("button Turn 1").ID
	label = ""
	redraw()
	assertFocus(t, r, "text Done")
	r.Press(id)
	if presses != 0 || c.Focused() != nil {
		t.Errorf("the removed button was pressed %d times; the canvas's focus is on %v", presses, c.Focused())
	}
}

func TestPointerUsersGetNoFocusRing(t *testing.T) {
	r, c, redraw := show(t, func() fyne.CanvasObject { return button("Ask", nil) })
	r.MoveTo("button Ask")
	r.Focus(0)
	c.Unfocus()
	redraw()
	if c.Focused() != nil {
		t.Error("the button got the focus back")
	}
}

func TestDialogIsModalAndReturnsTheFocus(t *testing.T) {
	presses := 0
	r, c, redraw := show(t, func() fyne.CanvasObject { return button("Delete", func() { presses++ }) })
	r.MoveTo("button Delete")
	covered := r.Find("button Delete").ID
	widget.NewConfirmDialog(widget.Confirmation{Title: "Sure?", YesLabel: "Yes", NoLabel: "No"}, nil).ShowOn(c)
	r.Press(covered)
	if presses != 0 {
		t.Error("a button behind the dialog was pressed")
	}

	got := r.Lines()
	want := []string{"heading Title", "dialog Sure?", "heading Sure?", "button No", "button Yes"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}

	assertFocus(t, r, "heading Sure?")
	redraw()
	r.PressButton("No")
	assertFocus(t, r, "button Delete")
}

func TestFocusScrollsIntoView(t *testing.T) {
	r, _, _ := show(t, func() fyne.CanvasObject {
		column := widget.Column(0)
		for i := range 40 {
			column.Add(button("Row "+strconv.Itoa(i), nil))
		}
		return widget.NewScroll(column)
	})

	r.MoveTo("button Row 39")
	if b := r.Find("button Row 39").Bounds; b[1] < 0 || b[1]+b[3] > 400 {
		t.Errorf("the focused row is at %v", b)
	}
}

func TestAnnouncements(t *testing.T) {
	uitest.App(theme.Options{})
	banner := ""
	field := input.NewTextField("Topic", "")

	r, _, redraw := show(t, func() fyne.CanvasObject {
		if banner == "" {
			return field
		}
		return widget.Column(0, widget.NewBanner(widget.BannerNotice, banner, "Finish", nil), field)
	})

	for _, banner = range []string{"30 s left", "29 s left", "Time is up"} {
		redraw()
	}

	field.SetError("Too long")
	redraw()
	a11y.Announce("Next speaker")
	redraw()
	redraw()
	if want := []string{"30 s left", "Time is up", "Too long", "Next speaker"}; !slices.Equal(r.Announced, want) {
		t.Errorf("got %q, want %q", r.Announced, want)
	}
}

func TestUncheckedOptionHasAState(t *testing.T) {
	for _, multiple := range []bool{false, true} {
		r, _, _ := show(t, func() fyne.CanvasObject {
			return form.NewOptionGroup(multiple, []string{"On", "Off"}, 0).Object("Label")
		})
		if on, off := r.Find("button On").Pressed, r.Find("button Off").Pressed; on != "true" || off != "false" {
			t.Errorf("the states are %q and %q", on, off)
		}
	}
}
