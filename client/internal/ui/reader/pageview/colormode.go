package pageview

import (
	"image"
	"image/color"
)

// ColorMode is a colour transformation applied to displayed pages.
type ColorMode int

// Colour modes: the original colours, a warm tint for long reading, and light text on a dark background.
const (
	ColorModeNormal ColorMode = iota
	ColorModeSepia
	ColorModeNight
)

// Page background colours of the sepia and night modes.
var (
	sepiaBackground = color.NRGBA{R: 0xF9, G: 0xF1, B: 0xDE, A: 0xFF}
	nightBackground = color.NRGBA{R: nightBlackLevel, G: nightBlackLevel, B: nightBlackLevel, A: 0xFF}
)

// Night mode avoids pure black and pure white.
const nightBlackLevel, nightWhiteLevel = 24, 226

// Apply converts img to this colour mode. In normal mode it returns img unchanged, and in the other modes it returns a
// converted copy. Night mode inverts the lightness but keeps the hue, so a red stamp stays red.
func (p ColorMode) Apply(img *image.RGBA) *image.RGBA {
	out, _ := p.applyCancellable(img, func() bool { return true })
	return out
}

// applyCancellable is like Apply, but calls shouldContinue after each line and returns false if cancelled.
func (p ColorMode) applyCancellable(img *image.RGBA, shouldContinue func() bool) (*image.RGBA, bool) {
	if p == ColorModeNormal || img == nil {
		return img, true
	}

	b := img.Bounds()
	out := image.NewRGBA(b)
	for y := range b.Dy() {
		from := img.Pix[y*img.Stride : y*img.Stride+4*b.Dx()]
		to := out.Pix[y*out.Stride:]
		for i := 0; i+3 < len(from); i += 4 {
			to[i], to[i+1], to[i+2] = p.MapColor(from[i], from[i+1], from[i+2])
			to[i+3] = from[i+3]
		}
		if !shouldContinue() {
			return nil, false
		}
	}

	return out, true
}

// MapColor converts a document colour to this colour mode.
func (p ColorMode) MapColor(r, g, b uint8) (uint8, uint8, uint8) {
	switch p {
	case ColorModeNormal:
		return r, g, b
	case ColorModeSepia:
		return multiplyColorChannels(
			r,
			sepiaBackground.R,
		), multiplyColorChannels(g, sepiaBackground.G), multiplyColorChannels(b, sepiaBackground.B)
	}

	turn := 255 - int(max(r, g, b)) - int(min(r, g, b))
	return scaleToNightModeBrightness(int(r) + turn), scaleToNightModeBrightness(int(g) + turn), scaleToNightModeBrightness(int(b) + turn)
}

func multiplyColorChannels(v, by uint8) uint8 { return uint8((int(v)*int(by) + 127) / 255) } //nolint:gosec // at most 255

func scaleToNightModeBrightness(v int) uint8 {
	return uint8(nightBlackLevel + v*(nightWhiteLevel-nightBlackLevel)/255)
} //nolint:gosec // within 0 to 255
