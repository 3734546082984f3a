package screen

import (
	"testing"

	"phonghop/client/internal/ui/uitest"
)

// Everything must be readable and tappable for every window size, language and text scale.
func TestNoScreenIsClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, p := range screenCases(t) {
		if p.options.Projector {
			continue // the projector has a fixed size
		}
		for _, d := range uitest.Devices {
			t.Run(p.name+" "+d.String(), func(t *testing.T) {
				o := p.options
				o.Preferences.Language, o.Preferences.Scale = d.Language, d.Scale
				s := newHarness(t, p.fake(), o, d.Sizes[0])
				if p.setup != nil {
					p.setup(s)
				}
				d.CheckLayout(t, s.window.Canvas(), s.Update)
			})
		}
	}
}
