//go:build !js

package annotations

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/client/internal/feature/reader"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

func TestUndoAndRedo(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	d := devicetest.New(t, m.View("ngan"), agendatest.CommandTime)
	a := agenda.New(d)
	r := reader.New(d, a)
	c := New(d, a, r)
	d.SimulateSignIn()
	if err := r.OpenDocument("m", "1", "doc", 0, 2); err != nil {
		t.Fatalf("the document: %q", err)
	}

	to := c.Ink("m").Target
	if to.Page != 2 || to.IsShared || c.Ink("m").CanUndo {
		t.Fatalf("to write on: %+v", to)
	}

	kinds := func() (out []string) {
		for _, w := range d.TakeCommands() {
			out = append(out, w.Kind())
		}
		return out
	}

	add := meeting.AddStroke{}.Kind()
	erase := meeting.EraseStrokes{}.Kind()
	d.TakeCommands()

	for _, step := range []struct {
		name string
		do   func() error
		want []string
	}{
		{"one", func() error { return c.AddStroke("m", to, ink.Stroke{ID: "a"}) }, []string{add}},
		{"two", func() error { return c.AddStroke("m", to, ink.Stroke{ID: "b"}) }, []string{add}},
		{"undo", func() error {
			_, err := c.UndoInk("m", r.CurrentPosition("m"))
			return err
		}, []string{erase}},
		{"undo again", func() error {
			_, err := c.UndoInk("m", r.CurrentPosition("m"))
			return err
		}, []string{erase}},
		{"nothing left", func() error {
			_, err := c.UndoInk("m", r.CurrentPosition("m"))
			return err
		}, nil},
		{"redo", func() error {
			_, err := c.RedoInk("m", r.CurrentPosition("m"))
			return err
		}, []string{add}},
	} {
		if err := step.do(); err != nil {
			t.Errorf("%s: %q", step.name, err)
		}
		if got := kinds(); !slices.Equal(got, step.want) {
			t.Errorf("%s: wished %v, want %v", step.name, got, step.want)
		}
	}

	if v := c.Ink("m"); !v.CanUndo || !v.CanRedo {
		t.Errorf("in the middle: %+v", v)
	}
}
