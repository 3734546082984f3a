package settingsscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/screentest"
)

func TestHelp(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.ViOptions(1), screentest.Tablet)
	s.Window.Canvas().OnTypedRune()('?')
	h, ok := s.Top().(*helpPage)
	if !ok {
		t.Fatalf("top view = %T", s.Top())
	}
	if got := h.roles(); len(got) != 5 {
		t.Errorf("roles %v", got)
	}
	s.Window.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyF1})
	s.Pop()
	if _, twice := s.Top().(*helpPage); twice {
		t.Error("the help opened twice")
	}
	f.MeetingsView.Me.Desk = false
	f.MeetingsView.Running, f.MeetingsView.Coming = nil, nil
	if got := (&helpPage{Area: area(s)}).roles(); len(got) != 2 {
		t.Errorf("a delegate's roles: %v", got)
	}
}
