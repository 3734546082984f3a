package discovery

import (
	"bytes"
	"errors"
	"image"
	"image/color"
	"image/png"
	"strings"

	"rsc.io/qr"
)

// qrBorderModules is the width of the empty border around a QR code, measured in modules, the small squares of the code
// (ISO/IEC 18004, 9.1).
const qrBorderModules = 4

// QRStyle selects the kind of terminal that a QR code is drawn for.
type QRStyle int

// QR styles. Many scanners fail unless the dark modules are darker than the light ones.
const (
	// QRStyleColored sets black and white with escape sequences, and works on any colour terminal.
	QRStyleColored QRStyle = iota
	// OnDark draws the QR code without escape sequences, for a terminal with light text on a dark background.
	OnDark
	// OnLight draws the QR code without escape sequences, for dark text on a light background, such as a log opened in
	// an editor.
	OnLight
)

// ErrQRScale means that the scale of a QR image is out of range.
var ErrQRScale = errors.New("QR scale must be 1 to 64 pixels per module")

// TerminalQR renders text as a QR code of half-block characters, two module rows per line, including the quiet zone.
// Every line ends in a newline. A join address needs about 49 columns and 25 lines. It returns an error if text
// exceeds the QR capacity of 2,953 bytes.
func TerminalQR(text string, style QRStyle) (string, error) {
	code, err := qr.Encode(text, qr.L)
	if err != nil {
		return "", err
	}

	var b strings.Builder
	for y := -qrBorderModules; y < code.Size+qrBorderModules; y += 2 {
		if style == QRStyleColored {
			b.WriteString("\x1b[30;107m")
		}

		for x := -qrBorderModules; x < code.Size+qrBorderModules; x++ {
			top := code.Black(x, y)
			// A QR code has an odd number of rows, so the lower half of the last text line becomes part of the empty
			// border.
			bottom := code.Black(x, y+1)
			b.WriteString(halfBlockCharacter(top == (style != OnDark), bottom == (style != OnDark)))
		}

		if style == QRStyleColored {
			b.WriteString("\x1b[0m")
		}

		b.WriteByte('\n')
	}

	return b.String(), nil
}

// halfBlockCharacter returns the block character with the given halves filled.
func halfBlockCharacter(top, bottom bool) string {
	switch {
	case top && bottom:
		return "█"
	case top:
		return "▀"
	case bottom:
		return "▄"
	default:
		return " "
	}
}

// QRImage returns text as a black-on-white QR code with a blank border. scale is the side of one QR square in
// pixels; a value outside 1 to 64 returns ErrQRScale. The code stays readable with up to 15 % damage (level M).
func QRImage(text string, scale int) (image.Image, error) {
	if scale < 1 || scale > 64 {
		return nil, ErrQRScale
	}

	code, err := qr.Encode(text, qr.M)
	if err != nil {
		return nil, err
	}

	side := (code.Size + 2*qrBorderModules) * scale
	img := image.NewPaletted(image.Rect(0, 0, side, side), color.Palette{color.White, color.Black})
	for y := range side {
		for x := range side {
			if code.Black(x/scale-qrBorderModules, y/scale-qrBorderModules) {
				img.SetColorIndex(x, y, 1)
			}
		}
	}

	return img, nil
}

// QRPNG returns QRImage encoded as PNG.
func QRPNG(text string, scale int) ([]byte, error) {
	img, err := QRImage(text, scale)
	if err != nil {
		return nil, err
	}

	var b bytes.Buffer
	if err := png.Encode(&b, img); err != nil {
		return nil, err
	}

	return b.Bytes(), nil
}
