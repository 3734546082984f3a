package screentest

import (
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
