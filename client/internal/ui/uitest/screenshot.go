package uitest

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
)

// AssertScreenshot compares a screen with its golden files (see AssertSnapshot), and then checks the screen's layout on
// all Devices. The show function builds the screen on a new canvas. The checks are skipped if screenshots are not
// compared in this run.
func AssertScreenshot(
	t *testing.T,
	name string,
	language i18n.Language,
	o theme.Options,
	size fyne.Size,
	show func(*testing.T, theme.Options, fyne.Size) fyne.Canvas,
) {
	t.Run(name, func(t *testing.T) {
		RequireScreenshots(t)
		i18n.SetLanguage(language)
		defer i18n.SetLanguage(i18n.Vietnamese)
		c := show(t, o, size)
		c.Unfocus() // hide the blinking cursor
		AssertSnapshot(t, name, c, nil)
		AssertSurvivesRendererDrop(t, c)
	})

	for _, d := range Devices {
		t.Run(name+" "+d.String(), func(t *testing.T) {
			RequireScreenshots(t)
			i18n.SetLanguage(d.Language)
			defer i18n.SetLanguage(i18n.Vietnamese)
			o.Scale = d.Scale
			d.CheckLayout(t, show(t, o, d.Sizes[0]), nil)
		})
	}
}
