package layer

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/mobile"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"
)

// field is a text entry that records whether it has the on-screen keyboard.
type field struct {
	widget.Entry
	hasKeyboard bool
}

func (f *field) OpenKeyboard()  { f.hasKeyboard = true }
func (f *field) CloseKeyboard() { f.hasKeyboard = false }

// panel is a layer with one field.
type panel struct {
	widget.BaseWidget
	name   string
	canvas fyne.Canvas
	field  *field
	keys   []fyne.KeyName
}

func (p *panel) Hide() { Remove(p.canvas, p) }

func (p *panel) CreateRenderer() fyne.WidgetRenderer { return widget.NewSimpleRenderer(p.field) }

func (p *panel) focus() {
	p.canvas.Focus(p.field)
	p.field.OpenKeyboard()
}

func show(c fyne.Canvas, name string, level Level) *panel {
	p := &panel{name: name, canvas: c, field: &field{}}
	p.field.ExtendBaseWidget(p.field)
	p.ExtendBaseWidget(p)
	test.WidgetRenderer(p) // Fyne focuses only what it has rendered
	Show(c, Layer{Level: level, Object: p, IsMenu: name == "menu", OnKey: func(e *fyne.KeyEvent) { p.keys = append(p.keys, e.Name) }})
	return p
}

func newCanvas(t *testing.T) fyne.Canvas {
	test.NewTempApp(t)
	return test.NewTempWindow(t, container.NewStack()).Canvas()
}

func assertOrder(t *testing.T, c fyne.Canvas, want ...string) {
	t.Helper()
	var got []string
	for _, o := range c.Overlays().List() {
		got = append(got, o.(*panel).name)
	}
	if !slices.Equal(got, want) {
		t.Fatalf("the layers are %q, want %q", got, want)
	}
}

func TestBallotStaysOnTopAndKeepsTheKeyboard(t *testing.T) {
	c := newCanvas(t)
	note := show(c, "note", Dialog)
	note.focus()
	ballot := show(c, "ballot", Ballot)
	if c.Focused() != nil || note.field.hasKeyboard {
		t.Error("the covered note still gets the keys")
	}

	ballot.focus()
	late := show(c, "late", Dialog)
	assertOrder(t, c, "note", "late", "ballot")
	late.Hide()
	assertOrder(t, c, "note", "ballot")
	c.OnTypedKey()(&fyne.KeyEvent{Name: mobile.KeyBack})
	if c.Focused() != ballot.field || !ballot.field.hasKeyboard || note.field.hasKeyboard {
		t.Error("a dialog below the ballot took the keyboard")
	}
	if !slices.Equal(ballot.keys, []fyne.KeyName{fyne.KeyEscape}) || len(note.keys) > 0 {
		t.Errorf("the ballot got %q, and the note %q", ballot.keys, note.keys)
	}

	ballot.Hide()
	if c.Focused() != note.field || !note.field.hasKeyboard {
		t.Error("the note did not get the keyboard back")
	}
}

func TestPageGetsItsKeysBackInAnyOrderOfClosing(t *testing.T) {
	c := newCanvas(t)
	pageKeys := 0
	c.SetOnTypedKey(func(*fyne.KeyEvent) { pageKeys++ })
	note := show(c, "note", Dialog)
	show(c, "question about the note", Dialog)
	ballot := show(c, "ballot", Ballot)

	note.Hide()
	assertOrder(t, c, "ballot")
	ballot.Hide()
	c.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyF1})
	if pageKeys != 1 || Top(c) != Page || Back(c) {
		t.Errorf("the page got %d keys, and the top level is %d", pageKeys, Top(c))
	}
}

func TestBallotOpensItsOwnDialogsAboveItself(t *testing.T) {
	c := newCanvas(t)
	ballot := show(c, "ballot", Ballot)
	var later func()
	OpenFrom(Ballot, func() { later = KeepLevel(func() { show(c, "own", Dialog) }) })
	later()
	show(c, "other", Dialog)
	assertOrder(t, c, "other", "ballot", "own")

	ballot.Hide()
	assertOrder(t, c, "other")
}

func TestBallotClosesMenusAndLockClosesEverything(t *testing.T) {
	c := newCanvas(t)
	show(c, "note", Dialog)
	show(c, "menu", Dialog)
	widget.ShowPopUp(widget.NewLabel("paste"), c)
	show(c, "ballot", Ballot)
	assertOrder(t, c, "note", "ballot")

	widget.ShowPopUp(widget.NewLabel("paste"), c)
	CloseBelow(c, Lock)
	assertOrder(t, c)
}
