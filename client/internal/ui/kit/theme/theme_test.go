package theme

import (
	"bytes"
	"image"
	"image/color"
	"math"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"
	fynetheme "fyne.io/fyne/v2/theme"

	"phonghop/assets/icons"
)

// luminance and contrast implement relative luminance and contrast ratio as defined in WCAG 2.1.
func luminance(c color.NRGBA) float64 {
	f := func(v uint8) float64 {
		s := float64(v) / 255
		if s <= 0.03928 {
			return s / 12.92
		}
		return math.Pow((s+0.055)/1.055, 2.4)
	}
	return 0.2126*f(c.R) + 0.7152*f(c.G) + 0.0722*f(c.B)
}

func contrast(a, b color.NRGBA) float64 {
	la, lb := luminance(a), luminance(b)
	return (max(la, lb) + 0.05) / (min(la, lb) + 0.05)
}

func TestContrast(t *testing.T) {
	grounds := []fyne.ThemeColorName{
		Background, CardBackground, AccentBackground, DisabledBackground, PositiveBackground, NegativeBackground,
		GreyBackground, NoticeBackground, SharedAnnotationBackground,
	}
	for mode, p := range map[string]palette{"light": lightPalette, "dark": darkPalette} {
		atLeast := func(text, ground fyne.ThemeColorName, want float64) {
			t.Helper()
			if got := contrast(p[text], p[ground]); got < want {
				t.Errorf("%s: %s on %s: %.2f, want %.1f", mode, text, ground, got, want)
			}
		}

		for _, g := range grounds {
			for _, text := range []fyne.ThemeColorName{
				Foreground, SecondaryTextColor, AccentColor, PositiveColor, NegativeColor, AbstainColor, NoticeColor,
				SharedAnnotationColor,
			} {
				atLeast(text, g, 7)
			}
		}

		for _, filled := range []fyne.ThemeColorName{
			AccentColor,
			PositiveColor,
			NegativeColor,
			AbstainColor,
			NoticeColor,
			SharedAnnotationColor,
		} {
			atLeast(TextOnAccent, filled, 7)
		}

		atLeast(TextOnPage, PageBackground, 7)
		for _, g := range []fyne.ThemeColorName{Background, CardBackground} {
			atLeast(BorderColor, g, 3)
		}
	}
}

func TestHighContrast(t *testing.T) {
	grounds := []fyne.ThemeColorName{
		Background, CardBackground, AccentBackground, DisabledBackground, PositiveBackground, NegativeBackground,
		GreyBackground, NoticeBackground, SharedAnnotationBackground,
	}
	for mode, p := range map[string]palette{"light": lightHighContrast, "dark": darkHighContrast} {
		atLeast := func(text, ground fyne.ThemeColorName, want float64) {
			t.Helper()
			if got := contrast(p[text], p[ground]); got < want {
				t.Errorf("%s: %s on %s: %.2f, want %.1f", mode, text, ground, got, want)
			}
		}

		for _, g := range grounds {
			for _, text := range []fyne.ThemeColorName{
				Foreground, SecondaryTextColor, AccentColor, PositiveColor, NegativeColor, AbstainColor, NoticeColor,
				SharedAnnotationColor,
			} {
				atLeast(text, g, 10)
			}
		}

		for _, filled := range []fyne.ThemeColorName{
			AccentColor,
			PositiveColor,
			NegativeColor,
			AbstainColor,
			NoticeColor,
			SharedAnnotationColor,
		} {
			atLeast(TextOnAccent, filled, 10)
		}

		for _, g := range []fyne.ThemeColorName{Background, CardBackground} {
			atLeast(BorderColor, g, 10)
			atLeast(SeparatorColor, g, 4.5)
		}
	}

	if got := New(Options{Mode: Dark, HighContrast: true}).Color(Background, fynetheme.VariantLight); got != darkHighContrast[Background] {
		t.Errorf("paper in the dark: %v", got)
	}
	if got := New(Options{HighContrast: true}).Color(BorderColor, fynetheme.VariantLight); got != lightHighContrast[BorderColor] {
		t.Errorf("edge in the light: %v", got)
	}
}

// A Fyne colour without a mapping would make Fyne's dialogs appear in the wrong colours.
func TestEveryFyneColorMapsToPalette(t *testing.T) {
	for from, to := range paletteNameByFyneColorName {
		if _, ok := lightPalette[to]; !ok {
			t.Errorf("%s leads to %s, which light does not have", from, to)
		}
	}

	for name := range alphaByColorName {
		if _, ok := paletteNameByFyneColorName[name]; !ok {
			t.Errorf("%s is translucent but no toolkit colour of ours", name)
		}
	}

	for name := range lightPalette {
		if _, ok := darkPalette[name]; !ok {
			t.Errorf("dark lacks %s", name)
		}
	}
}

func TestModeAndScale(t *testing.T) {
	for _, c := range []struct {
		o       Options
		variant fyne.ThemeVariant
		paper   color.NRGBA
		target  float32
	}{
		{Options{}, fynetheme.VariantLight, lightPalette[Background], 17},
		{Options{}, fynetheme.VariantDark, darkPalette[Background], 17},
		{Options{Mode: Light, Scale: 1.5}, fynetheme.VariantDark, lightPalette[Background], 25.5},
		{Options{Mode: Dark, Scale: 9}, fynetheme.VariantLight, darkPalette[Background], 34},
		{Options{Mode: Dark, Scale: -1}, fynetheme.VariantLight, darkPalette[Background], 17},
	} {
		th := New(c.o)
		if got := th.Color(Background, c.variant); got != c.paper {
			t.Errorf("%+v: paper %v, want %v", c.o, got, c.paper)
		}
		if got := th.Size(BodyTextSize); got != c.target {
			t.Errorf("%+v: body %v, want %v", c.o, got, c.target)
		}
	}
}

func TestScaledUsesCurrentAppTheme(t *testing.T) {
	app := test.NewTempApp(t)
	Apply(app, Options{Scale: 1.5})
	if got := Scaled(MinTouchTarget); got != 72 {
		t.Errorf("target at 150 %%: %v", got)
	}

	app.Settings().SetTheme(fynetheme.DefaultTheme())
	if got := Scaled(MinTouchTarget); got != MinTouchTarget {
		t.Errorf("target under a foreign theme: %v", got)
	}
}

func TestIconsAreColouredAndDrawn(t *testing.T) {
	app := test.NewTempApp(t)
	Apply(app, Options{Mode: Light})

	before := Icon(icons.Hand, AccentColor)
	if !bytes.Contains(before.Content(), []byte("#084c7a")) || bytes.Contains(before.Content(), []byte("currentColor")) {
		t.Errorf("not coloured: %s", before.Content())
	}

	name := before.Name()
	Apply(app, Options{Mode: Dark})
	if before.Name() == name {
		t.Error("the name stays when the colour changes: the toolkit would show the old drawing")
	}
	if got := DrawIcon(icons.Hand, Color(Foreground), 0, 10); !got.Bounds().Empty() {
		t.Errorf("an icon without width: %v", got.Bounds())
	}

	for _, n := range icons.Names() {
		if !hasOpaquePixel(DrawIcon(n, Color(Foreground), 40, 30)) {
			t.Errorf("%s: Draw leaves it empty", n)
		}
		img := canvas.NewImageFromResource(Icon(n, Foreground))
		img.Resize(fyne.NewSize(48, 48))
		img.Refresh()
		if img.Image == nil || !imageHasVisiblePixels(img) {
			t.Errorf("%s draws nothing", n)
		}
	}
}

func imageHasVisiblePixels(img *canvas.Image) bool { return hasOpaquePixel(img.Image) }

func hasOpaquePixel(img image.Image) bool {
	b := img.Bounds()
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for x := b.Min.X; x < b.Max.X; x++ {
			if _, _, _, a := img.At(x, y).RGBA(); a > 0x8000 {
				return true
			}
		}
	}

	return false
}
