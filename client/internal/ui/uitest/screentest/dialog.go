package screentest

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
)

// TapInMenu opens the menu of the page's header and taps an entry.
func (s *Harness) TapInMenu(label string) {
	s.T.Helper()
	for _, b := range FindAll[*widget.IconButton](s) {
		if b.Icon() == icons.Ellipsis {
			b.Tapped(nil)
			break
		}
	}
	s.Tap(label)
}

// DialogFields returns the text fields of the open dialog, or nil if there is none.
func (s *Harness) DialogFields() (out []*input.TextField) {
	for _, o := range test.LaidOutObjects(s.Window.Canvas().Overlays().Top()) {
		if field, ok := o.(*input.TextField); ok {
			out = append(out, field)
		}
	}
	return out
}

// Choose opens the drop-down with the given label and taps each option. It closes a menu that stays open.
func (s *Harness) Choose(label string, options ...string) {
	s.T.Helper()
	s.OpenDropDown(label)
	for _, option := range options {
		s.Tap(option)
	}
	if s.Window.Canvas().Overlays().Top() != nil {
		s.Window.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	}
}

// OpenDropDown opens the drop-down with the given label.
func (s *Harness) OpenDropDown(label string) {
	s.T.Helper()
	for _, d := range FindAll[*input.DropDown](s) {
		if d.Label() == label {
			d.Tapped(nil)
			return
		}
	}
	s.T.Fatalf("no drop-down %q", label)
}
